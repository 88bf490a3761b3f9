// State of the what-if dialog: the run's actions, the settings to change, and the comparison result. A worker runs while the dialog is
// open. Loaded with the dialog.
import { create } from 'zustand';
import { errorMessageOf, type EventNumber } from '../../../../base/index.ts';
import { printCondition, asDefaultCondition } from '../../../../core/scenario/condition.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import { copyWithNotice } from '../../../../ui/state/sharing/clipboard.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { setUrlParam, useUrlParams } from '../../../../ui/state/sharing/url-params.ts';
import { printComparisonSpec, parseComparisonSpec } from '../model/comparison-spec.ts';
import type { WhatIfProgress } from '../model/what-if.ts';
import type { WhatIfActionDescription, WhatIfViewModel } from '../job/what-if.ts';
import { closeDialog } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { JobWorker } from '../../../../runtime/jobs/run-job.ts';
import { startDualPlayback, endDualPlayback } from './dual-playback.ts';

interface WhatIfState {
  readonly change: ConfigChange;
  /** Event at which the changed settings take effect. Null means the start of the run. */
  readonly from: EventNumber | null;
  /** Last event of the run when the comparison was requested. */
  readonly to: EventNumber | null;
  /** Trigger conditions edited by the user, as typed, keyed by the action's index. */
  readonly conditionOverrides: Readonly<Record<number, string>>;
  readonly actions: readonly WhatIfActionDescription[] | null;
  /** While `loading`, the worker is extracting the actions to replay, such as crashes, from the current run. */
  readonly stage: 'loading' | 'choosing' | 'comparing' | 'ready';
  readonly progress: WhatIfProgress | null;
  readonly result: WhatIfViewModel | null;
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
  result: null,
  error: '',
};

export const useWhatIf = create<WhatIfState>()(() => INITIAL_STATE);

const slot = new LatestJobController();
/** This worker holds the loaded run and the latest comparison while the what-if dialog is open. */
let worker: JobWorker | null = null;

/** Pauses the run and extracts its actions. Also starts the comparison if the URL specifies one. */
export function openWhatIf(): Promise<void> {
  worker = null;
  const requestText = specInUrl();
  useWhatIf.setState({ ...INITIAL_STATE, ...(requestText === '' ? {} : parseRequestOptions(requestText)) });
  return slot.run(async ({ signal }) => {
    await engine.request('pause');
    const { text: trace } = await engine.request('save');
    signal.throwIfAborted();
    const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id;
    if (branch === undefined) return fail('No run is open yet.');
    useWhatIf.setState(({ to }) => ({ to: to ?? useRunState.getState().run!.tipEvent }));
    worker = new JobWorker(signal);
    const actions = await worker.run('loadWhatIf', { trace, branch }, { onProgress });
    useWhatIf.setState({ actions, stage: 'choosing', progress: null });
    if (specInUrl() !== '' && useWhatIf.getState().error === '') startWhatIfComparison();
  }, fail);
}

/** Stops the worker and playback when the dialog closes. */
export function disposeWhatIf(): void {
  slot.cancel();
  worker = null;
  endDualPlayback();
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

/** Discards the comparison and returns to the settings form. */
export function returnToWhatIfForm(): void {
  endDualPlayback();
  setUrlParam('what-if', null);
  useWhatIf.setState({ stage: 'choosing', result: null, error: '' });
}

export function startWhatIfComparison(): void {
  const requestText = serializeRequest(useWhatIf.getState());
  const read = parseComparisonSpec(requestText);
  if (!read.ok) return useWhatIf.setState({ error: read.error });
  useWhatIf.setState({ stage: 'comparing', progress: null, error: '' });
  setUrlParam('what-if', requestText || null);
  void withWorker((w) => w.run('compareWhatIf', requestText, { onProgress }).then(showComparison));
}

/** Serializes the comparison for the URL. Empty or unchanged conditions are omitted and use the derived default. */
function serializeRequest({ change, from, to, conditionOverrides, actions }: WhatIfState): string {
  const edited = Object.entries(conditionOverrides)
    .map(([index, text]) => [Number(index), asDefaultCondition(text)] as const)
    .filter(([index, text]) => text.trim() !== '' && text.trim() !== actions?.[index]?.when);
  return printComparisonSpec(change, from, to, edited);
}

/** Copies the actions as a scenario, or saves it if the clipboard is blocked, or opens the alternative run as a separate run. */
export async function exportWhatIf(format: 'trace' | 'scenario'): Promise<void> {
  const file = await withWorker(
    (w) => w.run('writeWhatIf', format),
    (text) => showNotice({ id: 'what-if', tone: 'error', title: 'The export failed', text }),
  );
  if (file === null) return;
  if (format === 'trace') {
    dismissWhatIfDialog();
    await openTraceFile(file);
  } else if (!(await copyWithNotice(file.text, 'what-if', 'The scenario is copied', 'Paste it into a file, or onto this page to run it.')))
    downloadText(file.name, file.text, 'text/plain');
}

/** Opens the comparison at the first difference, or at the main view's playback position if the runs do not differ. */
function showComparison(result: WhatIfViewModel): void {
  const { frame: shown, speed } = useRunState.getState();
  useWhatIf.setState({ result, stage: 'ready', progress: null });
  startDualPlayback(result.until, result.difference?.at ?? shown?.at ?? 0, speed, (request) =>
    withWorker((w) => w.run('seekWhatIf', request)),
  );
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
