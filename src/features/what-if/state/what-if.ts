// State of the what-if dialog: the run's actions, the settings to change, and the comparison result. A worker runs while the dialog is
// open. Loaded with the dialog.
import { create } from 'zustand';
import { errorMessageOf, type EventNumber } from '../../../base/index.ts';
import { printCondition, withDefaultNotation } from '../../../core/scenario/condition.ts';
import { type ConfigChange } from '../../../core/scenario/config-change.ts';
import { printComparisonSpec, parseComparisonSpec } from '../model/comparison-spec.ts';
import type { ScriptActionDescription, WhatIfExportFile, WhatIfViewModel, WhatIfProgress } from '../job/what-if-types.ts';
import { closeDialog, setUrlParam, useUrlParams } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { downloadText, openTraceFile } from '../../../ui/state/run-files.ts';
import { scopeToRun } from '../../../ui/state/run-scope.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { JobWorker } from '../../../runtime/jobs/run-job.ts';
import { startDualPlayback, endDualPlayback, receiveComparisonFrames } from './dual-playback.ts';
import { copyWithNotice } from '../../../ui/state/share.ts';

export interface WhatIfState {
  readonly change: ConfigChange;
  /** Event at which the changed settings take effect. Null means the start of the run. */
  readonly from: EventNumber | null;
  /** Last event of the run when the comparison was requested. */
  readonly to: EventNumber | null;
  /** Trigger conditions edited by the user, as typed, keyed by the action's index in the script. */
  readonly conditionOverrides: Readonly<Record<number, string>>;
  readonly story: readonly ScriptActionDescription[] | null;
  /** In the 'telling' state, the worker is extracting the actions to replay, such as crashes, from the current run. */
  readonly stage: 'telling' | 'choosing' | 'comparing' | 'ready';
  readonly progress: WhatIfProgress | null;
  readonly frame: WhatIfViewModel | null;
  /** Error message, or ''. */
  readonly error: string;
}

const INITIAL_STATE: WhatIfState = {
  change: {},
  from: null,
  to: null,
  conditionOverrides: {},
  story: null,
  stage: 'telling',
  progress: null,
  frame: null,
  error: '',
};

export const useWhatIf = create<WhatIfState>()(() => INITIAL_STATE);

const slot = new LatestJobController();
/** This worker holds the loaded run and the latest comparison while the what-if dialog is open. */
let worker: JobWorker | null = null;

/** Pauses the run and extracts its script of actions. Also starts the comparison if the URL specifies one. */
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
    const script = await worker.run('loadWhatIf', { trace, branch }, { onProgress });
    useWhatIf.setState({ story: script, stage: 'choosing', progress: null });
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

/** Runs a task on the worker. Errors are ignored if the dialog has closed in the meantime. */
function withWorker(task: (worker: JobWorker) => Promise<void>, onError: (message: string) => void = fail): void {
  const current = worker;
  if (current !== null) task(current).catch((error: unknown) => worker === current && onError(errorMessageOf(error)));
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
  useWhatIf.setState({ stage: 'choosing', frame: null, error: '' });
}

export function startWhatIfComparison(): void {
  const requestText = serializeRequest(useWhatIf.getState());
  const read = parseComparisonSpec(requestText);
  if (!read.ok) return useWhatIf.setState({ error: read.error });
  useWhatIf.setState({ stage: 'comparing', progress: null, error: '' });
  setUrlParam('what-if', requestText || null);
  withWorker((w) => w.run('compareWhatIf', requestText, { onProgress }).then(showComparison));
}

/** Serializes the comparison for the URL. Empty or unchanged conditions are omitted and use the derived default. */
function serializeRequest({ change, from, to, conditionOverrides, story }: WhatIfState): string {
  const edited = Object.entries(conditionOverrides)
    .map(([index, text]) => [Number(index), withDefaultNotation(text)] as const)
    .filter(([index, text]) => text.trim() !== '' && text.trim() !== story?.[index]?.when);
  return printComparisonSpec(change, from, to, edited);
}

/** Exports the script as a scenario (to the clipboard or a file), or opens the alternative run as a separate run. */
export const exportWhatIf = (format: 'trace' | 'scenario'): void =>
  withWorker(
    (w) => w.run('writeWhatIf', format).then(format === 'trace' ? openAlternativeRun : copyScenario),
    (text) => showNotice({ id: 'what-if', tone: 'error', title: 'The export failed', text }),
  );

/** Opens the comparison at the first difference, or at the main view's playback position if the runs do not differ. */
function showComparison(frame: WhatIfViewModel): void {
  const { frame: shown, speed } = useRunState.getState();
  useWhatIf.setState({ frame, stage: 'ready', progress: null });
  startDualPlayback(frame.until, frame.difference?.at ?? shown?.at ?? 0, speed, (request) =>
    withWorker((w) => w.run('seekWhatIf', request).then(receiveComparisonFrames)),
  );
}

function fail(error: string): void {
  useWhatIf.setState(({ story }) => ({ stage: story === null ? 'telling' : 'choosing', progress: null, error }));
}

async function openAlternativeRun({ name, text }: WhatIfExportFile): Promise<void> {
  dismissWhatIfDialog();
  await openTraceFile({ name, text });
}

async function copyScenario({ name, text }: WhatIfExportFile): Promise<void> {
  const copied = await copyWithNotice(text, 'what-if', 'The scenario is copied', 'Paste it into a file, or onto this page to run it.');
  if (!copied) downloadText(name, text, 'text/plain');
}

function parseRequestOptions(requestText: string): Partial<WhatIfState> {
  const read = parseComparisonSpec(requestText);
  if (!read.ok) return { error: read.error };
  const { change, from, to, whens } = read.value;
  const conditionOverrides = Object.fromEntries([...whens].map(([i, when]) => [i, printCondition(when)]));
  return { change, from: from === 0 ? null : from, to, conditionOverrides };
}

const specInUrl = (): string => useUrlParams.getState()['what-if'] ?? '';
