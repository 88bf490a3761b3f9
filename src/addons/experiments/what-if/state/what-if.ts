// State of the what-if dialog: the run's actions, and the settings to change. The side-by-side view shows the result. A worker runs while the dialog is
// open. Loaded with the dialog.
import { create } from 'zustand';
import { errorMessageOf, type EventNumber } from '../../../../base/index.ts';
import { printCondition, asDefaultCondition } from '../../../../core/scenario/condition.ts';
import { canApplyWithoutRestart, type ConfigChange } from '../../../../core/scenario/config-change.ts';
import { copyWithNotice } from '../../../../ui/state/sharing/clipboard.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { setUrlParam, useUrlParams } from '../../../../ui/state/sharing/url-params.ts';
import { printComparisonSpec, parseComparisonSpec } from '../model/comparison-spec.ts';
import type { WhatIfProgress } from '../model/what-if.ts';
import type { WhatIfActionDescription, WhatIfReport } from '../job/what-if.ts';
import { closeDialog, openDialog } from '../../../../ui/state/ui-state.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { JobWorker } from '../../../../runtime/jobs/run-job.ts';
import { closeComparison, openComparison } from '../../../../features/side-by-side/state/open-comparison.ts';
import { copyRunLink } from '../../../../ui/state/sharing/share.ts';
import { nameWhatIfRuns } from './name-runs.ts';
import { saveOpenBranch } from './open-branch.ts';

interface WhatIfState {
  readonly change: ConfigChange;
  /** The event that the user has chosen for the change, or null for the start of the run. Read it with `startEventOf`. */
  readonly from: EventNumber | null;
  /** Last event of the run when the comparison was requested. */
  readonly to: EventNumber | null;
  /** Trigger conditions edited by the user, as typed, keyed by the action's index. */
  readonly conditionOverrides: Readonly<Record<number, string>>;
  readonly actions: readonly WhatIfActionDescription[] | null;
  /** While `loading`, the worker is extracting the actions to replay, such as crashes, from the current run. */
  readonly stage: 'loading' | 'choosing' | 'comparing';
  readonly progress: WhatIfProgress | null;
  /** Error message, or ''. */
  readonly error: string;
}

const INITIAL_STATE: WhatIfState = {
  change: {},
  from: null,
  to: null,
  conditionOverrides: {},
  actions: null,
  stage: 'loading',
  progress: null,
  error: '',
};

export const useWhatIf = create<WhatIfState>()(() => INITIAL_STATE);

const slot = new LatestJobController();
/** This worker holds the loaded run while the what-if dialog is open. */
let worker: JobWorker | null = null;
/** True if the form opens from the comparison, and so keeps its settings. */
let keepsForm = false;

/** The event from which the change applies. A change that needs a restart applies from the start, whatever the user has chosen. */
export function startEventOf({ change, from }: Pick<WhatIfState, 'change' | 'from'>): EventNumber | null {
  const config = useRunState.getState().frame?.config;
  return config === undefined || canApplyWithoutRestart(config, change) ? from : null;
}

/** Pauses the run and extracts its actions. Also starts the comparison if the URL specifies one. */
export function openWhatIf(): Promise<void> {
  worker = null;
  const requestText = specInUrl();
  const { change, from, to, conditionOverrides } = keepsForm ? useWhatIf.getState() : INITIAL_STATE;
  useWhatIf.setState({
    ...INITIAL_STATE,
    change,
    from,
    to,
    conditionOverrides,
    ...(requestText === '' ? {} : parseRequestOptions(requestText)),
  });
  return slot.run(async ({ signal }) => {
    const source = await saveOpenBranch();
    signal.throwIfAborted();
    keepsForm = false;
    useWhatIf.setState(({ to }) => ({ to: to ?? useRunState.getState().run!.tipEvent }));
    worker = new JobWorker(signal);
    const actions = await worker.run('loadWhatIf', source, { onProgress });
    useWhatIf.setState({ actions, stage: 'choosing', progress: null });
    if (specInUrl() !== '' && useWhatIf.getState().error === '') startWhatIfComparison();
  }, fail);
}

/** Stops the worker when the dialog closes. */
export function disposeWhatIf(): void {
  slot.cancel();
  worker = null;
}

scopeToRun(() => {
  disposeWhatIf();
  useWhatIf.setState(INITIAL_STATE);
});

/** Runs a task on the worker. Resolves to null if it fails. Errors are ignored if the dialog has closed in the meantime. */
async function withWorker<T>(task: (worker: JobWorker) => Promise<T>, onError: (message: string) => void = fail): Promise<T | null> {
  const current = worker;
  try {
    return current && (await task(current));
  } catch (error) {
    if (worker === current) onError(errorMessageOf(error));
    return null;
  }
}

const onProgress = (progress: WhatIfProgress): void => useWhatIf.setState({ progress });

export function dismissWhatIfDialog(): void {
  setUrlParam('what-if', null);
  closeDialog();
}

export function updateWhatIfOptions(change: Partial<Pick<WhatIfState, 'change' | 'from' | 'conditionOverrides'>>): void {
  useWhatIf.setState({ ...change, error: '' });
}

export function startWhatIfComparison(): void {
  const requestText = serializeRequest(useWhatIf.getState());
  const read = parseComparisonSpec(requestText);
  if (!read.ok) return useWhatIf.setState({ error: read.error });
  useWhatIf.setState({ stage: 'comparing', progress: null, error: '' });
  setUrlParam('what-if', requestText || null);
  const names = nameWhatIfRuns(read.value.change);
  void withWorker(async (w) => showComparison(await w.run('compareWhatIf', { spec: requestText, names }, { onProgress })));
}

/** Serializes the comparison for the URL. Empty or unchanged conditions are omitted and use the derived default. */
function serializeRequest({ change, from, to, conditionOverrides, actions }: WhatIfState): string {
  const edited = Object.entries(conditionOverrides)
    .map(([index, text]) => [Number(index), asDefaultCondition(text)] as const)
    .filter(([index, text]) => text.trim() !== '' && text.trim() !== actions?.[index]?.when);
  return printComparisonSpec(change, startEventOf({ change, from }), to, edited);
}

/** Copies the actions as a scenario, or saves it if the clipboard is blocked. */
export async function copyWhatIfScenario(): Promise<void> {
  const file = await withWorker(
    (w) => w.run('writeWhatIfScenario', null),
    (text) => showNotice({ id: 'what-if', tone: 'error', title: 'The export failed', text }),
  );
  if (file === null) return;
  if (!(await copyWithNotice(file.text, 'what-if', 'The scenario is copied', 'Paste it into a file, or onto this page to run it.')))
    downloadText(file.name, file.text, 'text/plain');
}

function showComparison({ otherRunFile, ...report }: WhatIfReport): void {
  closeDialog();
  openComparison({
    ...report,
    sideButtons: [null, { label: 'Open this run', run: () => openTraceFile(otherRunFile) }],
    buttons: [
      { label: 'Change settings', run: returnToForm },
      { label: 'Copy a link', run: copyRunLink },
    ],
    onClose: () => setUrlParam('what-if', null),
  });
}

function returnToForm(): void {
  keepsForm = true;
  closeComparison();
  openDialog('what-if');
}

function fail(error: string): void {
  useWhatIf.setState(({ actions }) => ({ stage: actions === null ? 'loading' : 'choosing', progress: null, error }));
}

function parseRequestOptions(requestText: string): Partial<WhatIfState> {
  const read = parseComparisonSpec(requestText);
  if (!read.ok) return { error: read.error };
  const { change, from, to, triggers } = read.value;
  const conditionOverrides = Object.fromEntries([...triggers].map(([i, when]) => [i, printCondition(when)]));
  return { change, from: from === 0 ? null : from, to, conditionOverrides };
}

const specInUrl = (): string => useUrlParams.getState()['what-if'] ?? '';
