// Page state for the model checker: options, progress and results. Each exploration runs in its own worker and continues if the drawer is
// closed. Loaded with the drawer.
import { create } from 'zustand';
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { ModelCheckerFault } from '../../../core/search/bounds.ts';
import type { ExplorationReport, ExploredPath } from '../job/explore-types.ts';
import { requestOrShowError, startPlayback } from '../../../ui/state/actions.ts';
import { openDrawer, useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import type { ExplorationOptions } from '../model/exploration-link.ts';

export interface ExplorationStartPoint {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** The data that a link needs to repeat an exploration. The run and the form may have changed since. */
export interface ExplorationLinkData {
  readonly trace: string;
  readonly event: EventNumber;
  readonly options: ExplorationOptions;
}

export interface ExplorationState {
  readonly explored: ExplorationLinkData | null;
  readonly options: ExplorationOptions;
  readonly stage: 'idle' | 'going' | 'exploring' | 'done' | 'failed';
  readonly from: ExplorationStartPoint | null;
  readonly frame: ExplorationReport | null;
  /** Error message if the exploration failed. */
  readonly error: string;
  /** True while a stop request is pending. */
  readonly stopping: boolean;
}

/** Maximum states per exploration in a browser, about 0.5 GB. */
const MAX_STATES = 1_500_000;

const DEFAULT_OPTIONS: ExplorationOptions = {
  faults: { candidacies: 1, crashes: 0, copies: 0, commands: 0, retries: 0, timers: 0, waits: 0 },
  condition: '',
};
const IDLE = { stage: 'idle', explored: null, from: null, frame: null, error: '', stopping: false } as const;

export const useExploration = create<ExplorationState>()(() => ({ options: DEFAULT_OPTIONS, ...IDLE }));

export const isExploring = ({ stage }: Pick<ExplorationState, 'stage'>): boolean => stage === 'going' || stage === 'exploring';

export const setExplorationFaultLimit = (fault: ModelCheckerFault, times: number): void =>
  useExploration.setState(({ options }) => ({ options: { ...options, faults: { ...options.faults, [fault]: times } } }));

export const setExplorationCondition = (condition: string): void =>
  useExploration.setState(({ options }) => ({ options: { ...options, condition } }));

const slot = new LatestJobController();

/** Pauses the run and explores from the displayed state. */
export function startExploring(): Promise<void> {
  useExploration.setState({ ...IDLE, stage: 'going' });
  return slot.run(async (signals) => {
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    signals.signal.throwIfAborted();
    const { frame, run } = useRunState.getState();
    const branch = run?.branches.find((b) => b.current)?.id;
    if (frame === null || branch === undefined) return fail('No run is open yet.');
    const { options } = useExploration.getState();
    const { event } = frame;
    useExploration.setState({ from: { branch, event, at: frame.at }, explored: { trace, event, options } });
    const condition = options.condition.trim() === '' ? null : options.condition;
    const request = { trace, branch, event, bounds: { ...options.faults, slots: null, states: MAX_STATES }, condition };
    const result = await runJob('explore', request, { ...signals, onProgress: showPartialResult });
    useExploration.setState({ stage: 'done', frame: result, stopping: false });
    notifyIfDrawerClosed(result);
  }, fail);
}

/** Stops the exploration and keeps the results found so far. Cancels an exploration that has no results yet. */
export function stopExploring(): void {
  if (useExploration.getState().stage === 'exploring') {
    useExploration.setState({ stopping: true });
    slot.stop();
  } else {
    slot.cancel();
    useExploration.setState(IDLE);
  }
}

const showPartialResult = (frame: ExplorationReport): void => useExploration.setState({ stage: 'exploring', frame });
const fail = (error: string): void => useExploration.setState({ stage: 'failed', error, stopping: false });

function notifyIfDrawerClosed({ histories }: ExplorationReport): void {
  if (useUiState.getState().drawer === 'explore') return;
  showNotice({
    id: 'explored',
    tone: 'info',
    title: 'What can still happen is known',
    text: histories.length === 1 ? 'One thing can still come.' : `${histories.length} things can still come.`,
    action: { label: 'Show them', run: () => openDrawer('explore') },
  });
}

/** Adds a path that the model checker found as a new branch and plays it from the fork. Resolves to true on success. */
export async function playExploredPath(history: ExploredPath, name: string): Promise<boolean> {
  const { from } = useExploration.getState();
  if (from === null) return false;
  const { branch, event } = from;
  const { journal, events: tip } = history;
  const reply = await requestOrShowError('The history is not played', () =>
    engine.request('add-branch', { branch, event, name, journal, tip }),
  );
  if (reply !== null) await startPlayback();
  return reply !== null;
}
