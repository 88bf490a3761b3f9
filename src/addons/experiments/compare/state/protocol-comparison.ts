// State of the protocol comparison: the request and report of each tab. One comparison at a time runs in a worker.
import { create } from 'zustand';
import { errorResult, ok, type Result } from '../../../../base/index.ts';
import { openScenarioAtTime } from '../../../../ui/state/runs/open-run.ts';
import {
  comparisonClusterOfRun,
  defaultProtocolComparison,
  comparisonFragment,
  parseComparisonFragment,
  type ProtocolComparison,
  type ComparisonReport,
  type ComparisonTopicId,
  type ReportCell,
} from '../model/comparison.ts';
import { hasRegions } from '../../../../core/sim/cluster/regions.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { makeMeasurementLinkHandler } from '../../sweep/state/measurement-links.ts';

export type CompareTab = ComparisonTopicId | 'words';

interface TopicState {
  readonly comparison: ProtocolComparison;
  readonly report: Result<ComparisonReport> | null;
}

interface ComparisonState {
  readonly tab: CompareTab;
  readonly topics: Readonly<Partial<Record<ComparisonTopicId, TopicState>>>;
  readonly measuring: ProtocolComparison | null;
  /** Number of completed runs in the current measurement. */
  readonly runs: number;
  /** The open run's cluster settings, serialized at the last leader placement comparison. Used to detect changes. */
  readonly seenCluster: string;
}

const NO_REPORTS = { topics: {}, measuring: null, runs: 0, seenCluster: '' } as const;

export const useProtocolComparison = create<ComparisonState>()(() => ({ tab: 'leader', ...NO_REPORTS }));

const slot = new LatestJobController();

const runScope = scopeToRun(() => {
  slot.cancel();
  useProtocolComparison.setState(NO_REPORTS);
});

/** Opens a run from a report. The reports stay, so that their other runs can be opened. */
export function openComparedRun({ title, scenario, at }: NonNullable<ReportCell['run']>): void {
  void runScope.keepDuring(() => openScenarioAtTime(title, scenario, at));
}

/** Returns the leader placement comparison for the open run, if the run has regions. */
function leaderComparisonForRun(): ProtocolComparison | null {
  const run = useRunState.getState().frame?.config;
  return run !== undefined && hasRegions(run) ? { ...defaultProtocolComparison('leader'), cluster: comparisonClusterOfRun(run) } : null;
}

const keyOf = (comparison: ProtocolComparison | null): string => (comparison === null ? '' : comparisonFragment(comparison));

/** Selects a tab and measures its comparison if needed. The leader tab is measured again when the run's regions have changed. */
export function showComparisonTab(tab: CompareTab): void {
  useProtocolComparison.setState({ tab });
  if (tab === 'words') return;
  const { topics, measuring, seenCluster } = useProtocolComparison.getState();
  const runComparison = leaderComparisonForRun();
  if (tab === 'leader' && runComparison !== null && keyOf(runComparison) !== seenCluster) startComparison(runComparison);
  else if (topics[tab]?.report?.ok !== true && measuring?.topic !== tab)
    startComparison(topics[tab]?.comparison ?? defaultProtocolComparison(tab));
}

/** Starts a comparison and cancels any comparison in progress. */
export function startComparison(comparison: ProtocolComparison): void {
  const { topic } = comparison;
  useProtocolComparison.setState(({ topics, seenCluster }) => ({
    tab: topic,
    topics: { ...topics, [topic]: { comparison, report: null } },
    measuring: comparison,
    runs: 0,
    seenCluster: topic === 'leader' ? keyOf(leaderComparisonForRun()) : seenCluster,
  }));
  const finish = (report: Result<ComparisonReport>): void =>
    useProtocolComparison.setState(({ topics }) => ({ topics: { ...topics, [topic]: { comparison, report } }, measuring: null }));
  const onProgress = (runs: number): void => useProtocolComparison.setState({ runs });
  void slot.run(
    async ({ signal }) => finish(ok(await runJob('compareProtocols', comparison, { signal, onProgress }))),
    (error) => finish(errorResult(error)),
  );
}

export const openComparisonLink = makeMeasurementLinkHandler(parseComparisonFragment, (comparison) => {
  startComparison(comparison);
  openDialog('compare');
});
