// The comparison of protocols as the page keeps it: what each tab asks, and its report. One is measured at a time, in the worker that measures.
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
  /** Null: not measured yet. */
  readonly report: Result<Report> | null;
}

interface ComparisonState {
  readonly tab: CompareTab;
  readonly topics: Readonly<Partial<Record<Topic, Asked>>>;
  readonly measuring: Comparison | null;
  /** Runs finished of the one that is being measured. */
  readonly runs: number;
  /** The run's cluster when the leader's tab last looked at it, as text. */
  readonly seenCluster: string;
}

export const useComparison = create<ComparisonState>()(() => ({ tab: 'leader', topics: {}, measuring: null, runs: 0, seenCluster: '' }));

/** Seconds without a word: then the worker is taken for dead. */
const PATIENCE = 60;

const job = new SideJob<ToMeasure, FromMeasure>(hear, (why) => finish(refuse(`The measurement failed: ${why}.`)), PATIENCE);

/** The leader's question for the run shown, where that has regions. */
function questionOfRun(): { readonly comparison: Comparison | null; readonly text: string } {
  const run = useRunState.getState().frame?.config;
  if (run === undefined || !hasRegions(run)) return { comparison: null, text: '' };
  const comparison = { ...standardComparison('leader'), cluster: clusterOf(run) };
  return { comparison, text: comparisonFragment(comparison) };
}

/** Shows the tab, and measures what it still lacks. The leader's tab follows the run when that has new regions. */
export function showTab(tab: CompareTab): void {
  useComparison.setState({ tab });
  if (tab === 'words') return;
  const { topics, measuring, seenCluster } = useComparison.getState();
  const ofRun = questionOfRun();
  if (tab === 'leader' && ofRun.comparison !== null && ofRun.text !== seenCluster) startComparison(ofRun.comparison);
  else if (topics[tab]?.report?.ok !== true && measuring?.topic !== tab)
    startComparison(topics[tab]?.comparison ?? standardComparison(tab));
}

/** One that is under way ends. */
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
