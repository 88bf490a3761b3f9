// Page state for the model checker: options, progress and results. Each exploration runs in its own worker and continues if the drawer is
// closed. Loaded with the drawer.
import { create } from 'zustand';
import { asDefaultCondition } from '../../../../core/scenario/condition.ts';
import { pluralize, type EventNumber, type Micros } from '../../../../base/index.ts';
import { MODEL_CHECKER_FAULTS, ZERO_FAULT_COUNTS, type ExplorationBoundName, type ModelCheckerFault } from '../../model/search/bounds.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import type { ExplorationReport } from '../job/explore.ts';
import type { ReproducedFinding } from '../model/replay.ts';
import { requestOrShowError } from '../../../../ui/state/controls/actions.ts';
import { openDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { requestSolver } from '../../../../ui/state/controls/solver-access.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController, type TaskSignals } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { type ExplorationOptions, explorationFragment, parseExplorationFragment } from '../model/exploration-link.ts';
import { downloadCopy, listPrivateTraceContent, omitsWork, traceForAudience } from '../../../../ui/state/sharing/shared-copy.ts';
import { buildAssignmentLink, compressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { makeMeasurementLinkHandler } from '../../../experiments/sweep/state/measurement-links.ts';
import type { WorldConfig } from '../../../../core/sim/types.ts';
import { openNewCluster } from '../../../../ui/state/runs/open-run.ts';
import type { SuggestedBounds } from '../model/suggested-bounds.ts';
import { startPlayback } from '../../../../ui/state/playback/playback.ts';
import { formatRunTitleFromConfig } from '../../../../core/scenario/default-title.ts';

/** What an exploration started from. The run and the form may have changed since. */
export interface ExplorationStart {
  readonly trace: string;
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
  readonly options: ExplorationOptions;
}

export interface ExplorationState {
  readonly options: ExplorationOptions;
  /** Whether the bounds have been set for the open run, by the user or from its rule switch. */
  readonly hasBoundsForRun: boolean;
  /** Whether the form shows the bounds that are not in `BASIC_FAULTS`. A bound counts as chosen if it is visible or above 0. */
  readonly showsAllBounds: boolean;
  readonly stage: 'idle' | 'loading' | 'exploring' | 'done' | 'failed';
  readonly from: ExplorationStart | null;
  readonly report: ExplorationReport | null;
  /** Error message if the exploration failed. */
  readonly error: string;
  /** True while a stop request is pending. */
  readonly isStopping: boolean;
}

/** The default state limit in a browser. */
const PAGE_STATE_LIMIT = 1_500_000;

export const BASIC_FAULTS: readonly ModelCheckerFault[] = ['candidacies', 'crashes', 'commands'];

const DEFAULT_OPTIONS: ExplorationOptions = { faults: { ...ZERO_FAULT_COUNTS, candidacies: 1 }, condition: '' };
const IDLE = { stage: 'idle', from: null, report: null, error: '', isStopping: false } as const;

export const useExploration = create<ExplorationState>()(() => ({
  options: DEFAULT_OPTIONS,
  hasBoundsForRun: false,
  showsAllBounds: false,
  ...IDLE,
}));

export const isExploring = ({ stage }: Pick<ExplorationState, 'stage'>): boolean => stage === 'loading' || stage === 'exploring';

export const setExplorationFaultLimit = (fault: ModelCheckerFault, times: number): void =>
  useExploration.setState(({ options }) => ({
    options: { ...options, faults: { ...options.faults, [fault]: times } },
    hasBoundsForRun: true,
  }));

/** Starts from the bounds that the run's rule switch needs. A run without one keeps the previous bounds, so that the two can be compared. */
export function applySuggestedBounds({ faults }: SuggestedBounds): void {
  const hasAdvanced = MODEL_CHECKER_FAULTS.some((fault) => faults[fault] > 0 && !BASIC_FAULTS.includes(fault));
  useExploration.setState(({ options: { condition }, showsAllBounds }) => ({
    options: { faults, condition },
    hasBoundsForRun: true,
    showsAllBounds: showsAllBounds || hasAdvanced,
  }));
}

export const setExplorationCondition = (condition: string): void =>
  useExploration.setState(({ options }) => ({ options: { ...options, condition } }));

const slot = new LatestJobController();

function discardExploration(): void {
  slot.cancel();
  useExploration.setState(IDLE);
}
scopeToRun(() => {
  discardExploration();
  useExploration.setState({ hasBoundsForRun: false });
});

/** Pauses the run and explores from the displayed state. `limits` replaces the default slot and state bounds. */
export function startExploring(limits: Pick<ExplorationOptions, 'slots' | 'states'> = {}): Promise<void> {
  useExploration.setState(({ options: { faults, condition } }) => ({
    ...IDLE,
    stage: 'loading',
    options: { ...limits, faults, condition },
  }));
  return slot.run(async (signals) => {
    if (!(await requestSolver('model-checker'))) return useExploration.setState(IDLE);
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    signals.signal.throwIfAborted();
    const { frame, run } = useRunState.getState();
    const branch = run?.branches.find((b) => b.current)?.id;
    if (frame === null || branch === undefined) return fail('No run is open yet.');
    await explore({ trace, branch, event: frame.event, at: frame.at }, signals);
  }, fail);
}

/** Repeats the last exploration from the same event, with one bound raised. */
export function raiseExplorationBound(name: ExplorationBoundName, value: number): Promise<void> {
  const from = useExploration.getState().from!;
  const before = from.options;
  const raised = name === 'slots' || name === 'states' ? { [name]: value } : { faults: { ...before.faults, [name]: value } };
  useExploration.setState({ ...IDLE, stage: 'loading', options: { ...before, ...raised } });
  return slot.run((signals) => explore(from, signals), fail);
}

/** Repeats the search, with the same bounds, from the start of a new run. */
export async function exploreNewCluster(config: WorldConfig): Promise<void> {
  const { options } = useExploration.getState();
  const opened = await openNewCluster(formatRunTitleFromConfig(config), config, { paused: true });
  if (!opened.ok) return;
  // Nothing happens in a new cluster without an election.
  const faults = { ...options.faults, candidacies: Math.max(1, options.faults.candidacies) };
  useExploration.setState({ options: { ...options, faults }, hasBoundsForRun: true });
  await startExploring();
}

async function explore(from: Omit<ExplorationStart, 'options'>, signals: TaskSignals): Promise<void> {
  const { options, showsAllBounds } = useExploration.getState();
  const { faults, slots = null, states = PAGE_STATE_LIMIT } = options;
  const { trace, branch, event } = from;
  useExploration.setState({ from: { ...from, options } });
  const chosenFaults = MODEL_CHECKER_FAULTS.filter((f) => showsAllBounds || BASIC_FAULTS.includes(f) || faults[f] > 0);
  const chosenBounds = slots === null ? chosenFaults : [...chosenFaults, 'slots' as const];
  const condition = options.condition.trim() === '' ? null : asDefaultCondition(options.condition);
  const request = { trace, branch, event, bounds: { ...faults, slots, states }, chosenBounds, condition };
  const report = await runJob('explore', request, { ...signals, onProgress: showPartialResult });
  useExploration.setState({ stage: 'done', report, isStopping: false });
  if (useUiState.getState().drawer === 'explore') return;
  const text = `It found ${pluralize(report.shown.length, 'possible outcome')}.`;
  const action = { label: 'Show the results', run: () => openDrawer('explore') };
  showNotice({ id: 'explored', title: 'The model checker has finished', text, action });
}

/** Stops the exploration and keeps the results found so far. Cancels an exploration that has no results yet. */
export function stopExploring(): void {
  if (useExploration.getState().stage === 'exploring') {
    useExploration.setState({ isStopping: true });
    slot.stop();
  } else discardExploration();
}

const showPartialResult = (report: ExplorationReport): void => useExploration.setState({ stage: 'exploring', report });
const fail = (error: string): void => useExploration.setState({ stage: 'failed', error, isStopping: false });

/** Adds a path that the model checker found as a new branch and plays it from the fork. Resolves to true on success. */
export async function playExploredPath({ journal, events: tip }: ReproducedFinding, name: string): Promise<boolean> {
  const { branch, event } = useExploration.getState().from!;
  const reply = await requestOrShowError('The execution could not be played', () =>
    engine.request('add-branch', { branch, event, name, journal, tip }),
  );
  if (reply !== null) await startPlayback();
  return reply !== null;
}

export const copyExplorationLink = ({ trace, event, options }: ExplorationStart): Promise<void> =>
  copyShareLink({
    subject: 'exploration',
    description: 'The link contains the run, the starting event and the bounds, so it explores the same states.',
    listPrivateContent: () => listPrivateTraceContent(trace, 'branch'),
    build: async (copy) => {
      const shared = await traceForAudience(copy, trace, 'branch');
      if (omitsWork(copy)) return buildAssignmentLink(shared);
      return { title: 'Exploration', fragment: explorationFragment(await compressLinkPayload(shared), event, options) };
    },
    saveFile: async (copy) => downloadCopy(`explored-from-event-${event}.synod.json`, await traceForAudience(copy, trace, 'branch'), copy),
  });

export const openExplorationLink = makeMeasurementLinkHandler(parseExplorationFragment, (options) => {
  useExploration.setState({ options, hasBoundsForRun: true });
  openDrawer('explore');
  void startExploring(options);
});
