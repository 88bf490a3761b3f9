// State of the protocol comparison: the request and report of each tab. One comparison at a time runs in the measurement worker.
import { create } from 'zustand';
import { errorResult, type Result } from '../../../base/result.ts';
import {
  toComparisonCluster,
  defaultComparison,
  type ProtocolComparison,
  type ComparisonReport,
  type ComparisonTopic,
} from '../model/comparison.ts';
import { comparisonFragment } from '../model/links.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import type { MeasureWorkerMessage, MeasureWorkerRequest } from '../../sweep/job/measure-protocol.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { BackgroundJob } from '../../../ui/state/background-job.ts';
import { makeMeasureWorker } from '../../../ui/state/worker-factories.ts';

export type CompareTab = ComparisonTopic | 'words';

interface TopicState {
  readonly comparison: ProtocolComparison;
  /** Null until the measurement has finished. */
  readonly report: Result<ComparisonReport> | null;
}

interface ComparisonState {
  readonly tab: CompareTab;
  readonly topics: Readonly<Partial<Record<ComparisonTopic, TopicState>>>;
  readonly measuring: ProtocolComparison | null;
  /** Number of completed runs in the current measurement. */
  readonly runs: number;
  /** Serialized cluster of the open run when the leader tab was last measured, used to detect changes. */
  readonly seenCluster: string;
}

export const useComparison = create<ComparisonState>()(() => ({ tab: 'leader', topics: {}, measuring: null, runs: 0, seenCluster: '' }));

/** The worker is considered dead after this many seconds without a message. */
const WORKER_TIMEOUT_SECONDS = 60;

const job = new BackgroundJob<MeasureWorkerRequest, MeasureWorkerMessage>(
  handleWorkerMessage,
  (reason) => finish(errorResult(`The measurement failed: ${reason}.`)),
  WORKER_TIMEOUT_SECONDS,
);

/** Returns the leader comparison for the open run, if the run has regions. */
function leaderComparisonForRun(): { readonly comparison: ProtocolComparison | null; readonly text: string } {
  const run = useRunState.getState().frame?.config;
  if (run === undefined || !hasRegions(run)) return { comparison: null, text: '' };
  const comparison = { ...defaultComparison('leader'), cluster: toComparisonCluster(run) };
  return { comparison, text: comparisonFragment(comparison) };
}

/** Selects a tab and measures its comparison if needed. The leader tab is measured again when the run's regions have changed. */
export function showComparisonTab(tab: CompareTab): void {
  useComparison.setState({ tab });
  if (tab === 'words') return;
  const { topics, measuring, seenCluster } = useComparison.getState();
  const ofRun = leaderComparisonForRun();
  if (tab === 'leader' && ofRun.comparison !== null && ofRun.text !== seenCluster) startComparison(ofRun.comparison);
  else if (topics[tab]?.report?.ok !== true && measuring?.topic !== tab) startComparison(topics[tab]?.comparison ?? defaultComparison(tab));
}

/** Starts a comparison and cancels any comparison in progress. */
export function startComparison(comparison: ProtocolComparison): void {
  const { topic } = comparison;
  useComparison.setState(({ topics, seenCluster }) => ({
    tab: topic,
    topics: { ...topics, [topic]: { comparison, report: null } },
    measuring: comparison,
    runs: 0,
    seenCluster: topic === 'leader' ? leaderComparisonForRun().text : seenCluster,
  }));
  job.start(makeMeasureWorker, comparison);
}

function handleWorkerMessage(message: MeasureWorkerMessage): void {
  if (message.type === 'runs') useComparison.setState({ runs: message.runs });
  if (message.type === 'report') finish(message.report);
}

function finish(report: Result<ComparisonReport>): void {
  job.end();
  useComparison.setState(({ topics, measuring }) => ({
    topics: { ...topics, [measuring!.topic]: { comparison: measuring!, report } },
    measuring: null,
  }));
}
