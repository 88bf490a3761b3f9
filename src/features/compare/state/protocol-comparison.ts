// State of the protocol comparison: the request and report of each tab. One comparison at a time runs in the measurement worker.
import { create } from 'zustand';
import { refuse, type Result } from '../../../base/result.ts';
import { clusterOf, standardComparison, type Comparison, type Report, type Topic } from '../model/comparison.ts';
import { comparisonFragment } from '../model/links.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import type { FromMeasure, ToMeasure } from '../../sweep/job/measure-protocol.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeMeasureWorker } from '../../../ui/state/side-workers.ts';

export type CompareTab = Topic | 'words';

interface Asked {
  readonly comparison: Comparison;
  /** Null until the measurement has finished. */
  readonly report: Result<Report> | null;
}

interface ComparisonState {
  readonly tab: CompareTab;
  readonly topics: Readonly<Partial<Record<Topic, Asked>>>;
  readonly measuring: Comparison | null;
  /** Number of completed runs in the current measurement. */
  readonly runs: number;
  /** Serialized cluster of the open run when the leader tab was last measured, used to detect changes. */
  readonly seenCluster: string;
}

export const useComparison = create<ComparisonState>()(() => ({ tab: 'leader', topics: {}, measuring: null, runs: 0, seenCluster: '' }));

/** The worker is considered dead after this many seconds without a message. */
const PATIENCE = 60;

const job = new SideJob<ToMeasure, FromMeasure>(hear, (why) => finish(refuse(`The measurement failed: ${why}.`)), PATIENCE);

/** Returns the leader comparison for the open run, if the run has regions. */
function questionOfRun(): { readonly comparison: Comparison | null; readonly text: string } {
  const run = useRunState.getState().frame?.config;
  if (run === undefined || !hasRegions(run)) return { comparison: null, text: '' };
  const comparison = { ...standardComparison('leader'), cluster: clusterOf(run) };
  return { comparison, text: comparisonFragment(comparison) };
}

/** Selects a tab and measures its comparison if needed. The leader tab is measured again when the run's regions have changed. */
export function showTab(tab: CompareTab): void {
  useComparison.setState({ tab });
  if (tab === 'words') return;
  const { topics, measuring, seenCluster } = useComparison.getState();
  const ofRun = questionOfRun();
  if (tab === 'leader' && ofRun.comparison !== null && ofRun.text !== seenCluster) startComparison(ofRun.comparison);
  else if (topics[tab]?.report?.ok !== true && measuring?.topic !== tab)
    startComparison(topics[tab]?.comparison ?? standardComparison(tab));
}

/** Starts a comparison and cancels any comparison in progress. */
export function startComparison(comparison: Comparison): void {
  const { topic } = comparison;
  useComparison.setState(({ topics, seenCluster }) => ({
    tab: topic,
    topics: { ...topics, [topic]: { comparison, report: null } },
    measuring: comparison,
    runs: 0,
    seenCluster: topic === 'leader' ? questionOfRun().text : seenCluster,
  }));
  job.begin(makeMeasureWorker, comparison);
}

function hear(message: FromMeasure): void {
  if (message.type === 'runs') useComparison.setState({ runs: message.runs });
  if (message.type === 'report') finish(message.report);
}

function finish(report: Result<Report>): void {
  job.end();
  useComparison.setState(({ topics, measuring }) => ({
    topics: { ...topics, [measuring!.topic]: { comparison: measuring!, report } },
    measuring: null,
  }));
}
