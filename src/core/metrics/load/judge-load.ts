// Decides the state of the load at the end of each bin, and whether that is news.
import type { NodeId } from '../../../base/index.ts';
import type { AnyWorld, WorldConfig } from '../../sim/types.ts';
import { findLimits, findOutageLimits } from './find-limits.ts';
import { canElect, explainOutage, hasLostLeader, isStalled, outlastsElection } from './find-outage.ts';
import { findMedianLatency } from './latencies.ts';
import { hasElection, LOAD_BIN_MICROS, sumForNode, sumOverBins, type LoadBin } from './load-bin.ts';
import { listLoadFaults } from './load-faults.ts';
import type { LoadJudgment } from './load-judgment.ts';
import type { LoadReport, LoadState } from './load-report.ts';
import { completesOffered, findSteadyState, isOverload, MIN_QUEUE, MIN_TREND_BINS, TREND_BINS } from './steady-state.ts';
import { isSaturated, measureUsage, type Usage } from './utilization.ts';

/** The figures come from at most this many bins. */
const MAX_EVIDENCE_BINS = 16;
/** Up to this many bins, a report waits for more replies, or for the replies to match the load. */
const PATIENCE_BINS = 8;
/** Elections recur if they start in this many of the last `MAX_EVIDENCE_BINS`, and until a pause is much longer than the earlier ones. */
const MIN_ELECTION_BINS = 3;
/** The wait for a run's first leader is no outage, unless it lasts longer than this. */
const STARTUP_BINS = 3;
const MIN_BACKLOG = 32;

export interface LoadEvidence {
  readonly bins: readonly LoadBin[];
  /** The number of the bin after the last of `bins`. */
  readonly endBin: number;
  readonly world: AnyWorld;
}

export interface LoadReportUpdate {
  readonly report: LoadReport;
  readonly isUpdate: boolean;
}

/** A state, and the latest bins, which show it. */
interface Finding {
  readonly state: LoadState;
  readonly usage: Usage;
}

/** The part of a report that decides whether it is news. */
type Diagnosis = Pick<LoadReport, 'state' | 'to' | 'unsent' | 'limits' | 'lagging' | 'outage' | 'awaitedDisk'>;

const QUEUED_STATES: readonly (LoadState | undefined)[] = ['overloaded', 'retrying', 'unavailable', 'unstable', 'draining'];

const waitingBefore = (bins: readonly LoadBin[], binCount: number): number => bins.at(-1 - binCount)?.waiting ?? 0;

function electionsRecur(bins: readonly LoadBin[], world: AnyWorld, wasUnstable: boolean): boolean {
  if (!wasUnstable && (bins.length === 0 || !hasElection(bins.at(-1)!))) return false;
  const positions = bins.flatMap((bin, i) => (hasElection(bin) ? [i] : []));
  const longestGap = Math.max(0, ...positions.map((position, i) => position - (positions[i - 1] ?? position)));
  const calmBins = bins.length - 1 - (positions.at(-1) ?? -Infinity);
  const recent = positions.filter((position) => position >= bins.length - MAX_EVIDENCE_BINS);
  const recurs = wasUnstable
    ? calmBins <= TREND_BINS + 3 * longestGap
    : recent.length >= MIN_ELECTION_BINS && bins.length - recent[0]! > TREND_BINS;
  return recurs && canElect(world);
}

/** Returns the number of the latest bins over which the queue has clearly shrunk, or 0. */
function countShrinkingBins(bins: readonly LoadBin[], binsSinceInput: number): number {
  const { waiting } = bins.at(-1)!;
  const before = waitingBefore(bins, 1);
  if (before - waiting >= Math.max(MIN_QUEUE / 2, before / 4)) return 1;
  if (binsSinceInput < TREND_BINS) return 0;
  const trend = bins.slice(-TREND_BINS);
  const shrinkage = waitingBefore(bins, TREND_BINS) - waiting;
  return waiting >= MIN_QUEUE && shrinkage >= Math.max(MIN_QUEUE, 0.2 * sumOverBins(trend, (bin) => bin.done)) ? TREND_BINS : 0;
}

/** Drops the first bins until the replies come at about the same rate in both halves of the rest. */
function trimToSteadyRate(bins: readonly LoadBin[]): readonly LoadBin[] {
  const isSteadyFrom = (first: number): boolean => {
    const half = (bins.length - first) >> 1;
    const [early, late] = [bins.slice(first, first + half), bins.slice(bins.length - half)].map((part) =>
      sumOverBins(part, (bin) => bin.done),
    );
    const most = Math.max(early!, late!);
    return bins[first]!.done > 0 && Math.abs(early! - late!) <= most / 5 + 2 * Math.sqrt(most);
  };
  const first = bins.findIndex((_, i) => isSteadyFrom(i));
  // Slow replies come in bursts. They count from the first bin in which the leader had work.
  return bins.slice(
    first >= 0
      ? first
      : Math.max(
          0,
          bins.findIndex(({ leader }) => leader.windowUsed > 0),
        ),
  );
}

function findState(judgment: LoadJudgment, { bins, endBin, world }: LoadEvidence): Finding | null {
  const { config } = world;
  const shownBy = (state: LoadState, binCount: number): Finding => ({ state, usage: measureUsage(bins.slice(-binCount), config) });
  // Basic Paxos has no stable leader by design.
  const hasStableLeader = config.election !== 'basic';
  const since = (first: number): readonly LoadBin[] => (first < endBin ? bins.slice(first - endBin) : []);
  const sinceInput = since(judgment.inputBin);
  const lastElection = endBin - bins.length + bins.findLastIndex(({ leader }) => leader.absent > 0);
  const undisturbed = since(Math.max(judgment.steadyBin, endBin - MAX_EVIDENCE_BINS, hasStableLeader ? lastElection + 1 : 0));
  const previous = judgment.report?.state;
  if (isStalled(sinceInput, hasStableLeader)) return shownBy('unavailable', TREND_BINS);
  if (hasStableLeader && electionsRecur(sinceInput, world, previous === 'unstable'))
    return shownBy('unstable', Math.min(MAX_EVIDENCE_BINS, sinceInput.length));
  // In an overload, clients that time out together all try another node, which soon redirects them.
  const isSameOverload = isOverload(previous) && !judgment.isOutdated && undisturbed.length > 0 && bins.at(-1)!.leaderId !== null;
  if (hasStableLeader && endBin > STARTUP_BINS && !isSameOverload && hasLostLeader(bins)) return shownBy('unavailable', 1);
  if (!judgment.isOutdated && outlastsElection(judgment.report, bins, world)) return shownBy('unavailable', 1);
  // A queue near its limit also shrinks by chance, so only an input or the end of an outage starts a drain within one bin.
  const mayDrain = QUEUED_STATES.includes(previous) && (judgment.isOutdated || !isOverload(previous));
  const shrinkingBins = mayDrain ? countShrinkingBins(bins, sinceInput.length) : 0;
  if (shrinkingBins > 0) return shownBy('draining', shrinkingBins);
  // Without clients, the rest of a queue is neither an overload nor a steady load.
  if (config.clients === 0) return shownBy('draining', 1);
  const steadyBins = trimToSteadyRate(undisturbed);
  if (steadyBins.length < MIN_TREND_BINS) return null;
  const steady = measureUsage(steadyBins, config);
  const state = findSteadyState({
    steady,
    config,
    previous,
    isSettled: endBin - judgment.steadyBin > MAX_EVIDENCE_BINS,
    isSameLoad: !judgment.isOutdated,
    canWaitForMoreBins: undisturbed.length < PATIENCE_BINS,
  });
  if (state === null) return null;
  if (state === 'draining') return shownBy(state, Math.min(steadyBins.length, TREND_BINS) - 1);
  // The bins in which a queue was still full or draining say nothing about the load that is being kept up with.
  const hasQueue = (bin: LoadBin): boolean =>
    bin.unsent > 0 || (bin.done - bin.offered >= MIN_QUEUE / 2 && isSaturated(measureUsage([bin], config)));
  const calmBins = steadyBins.length - (state === 'keeping-up' ? 1 + steadyBins.findLastIndex(hasQueue) : 0);
  if (calmBins < MIN_TREND_BINS) return null;
  const binCount = state === previous && !judgment.isOutdated ? calmBins : Math.min(calmBins, PATIENCE_BINS);
  return binCount === steadyBins.length ? { state, usage: steady } : shownBy(state, binCount);
}

/** The evidence for a state can lie in more bins than its report covers. Only a state that the report's own figures show is reported. */
function agreesWithFigures({ state, usage }: Finding, config: WorldConfig): boolean {
  const { offered, unsent, done, timeouts, bins } = usage;
  const isOpenLoop = config.load === 'open';
  const hasQueue = !isOpenLoop || unsent > 0 || bins.at(-1)!.waiting >= MIN_QUEUE;
  switch (state) {
    case 'keeping-up':
      return isOpenLoop ? unsent === 0 && completesOffered(usage) && offered - done < MIN_QUEUE : done > 0;
    case 'overloaded':
      return hasQueue;
    case 'retrying':
      return hasQueue && timeouts > 0;
    case 'draining':
      return unsent === 0 && done > offered;
    case 'unavailable':
    case 'unstable':
      return true;
  }
}

function findLagging(bins: readonly LoadBin[], deciding: NodeId | null, before: readonly NodeId[]): NodeId[] {
  const backlogOf = (bin: LoadBin, id: NodeId): number => bin.nodes[id - 1]?.backlog ?? 0;
  const last = bins.at(-1)!;
  if (deciding === null || bins.length < MIN_TREND_BINS) return [];
  const threshold = MIN_BACKLOG + 2 * backlogOf(last, deciding);
  // One stalled fsync is no trend.
  const grows = (id: NodeId): boolean => {
    const [a, b, c] = bins.slice(-MIN_TREND_BINS).map((bin) => backlogOf(bin, id));
    return MIN_BACKLOG / 4 < a! && a! < b! && b! < c! && threshold < c!;
  };
  const lags = (id: NodeId): boolean => (before.includes(id) ? backlogOf(last, id) > threshold / 2 : grows(id));
  return last.nodes.map((_, i) => i + 1).filter(lags);
}

/** A rate above zero is not rounded to zero. */
const perSecond = (count: number, { bins }: Usage): number =>
  Math.max(Math.min(1, count), Math.round((count * 1_000_000) / (bins.length * LOAD_BIN_MICROS)));

function diagnose({ state, usage }: Finding, { endBin, world }: LoadEvidence, previous: LoadReport | null): Diagnosis {
  const faults = listLoadFaults(world);
  // Under loss, any follower falls behind and catches up by chance.
  const canLag = (state === 'keeping-up' || isOverload(state)) && world.config.lossPpm === 0;
  const { outage, awaitedDisk } = state === 'unavailable' ? explainOutage(usage.bins, world) : { outage: null, awaitedDisk: null };
  return {
    state,
    to: endBin * LOAD_BIN_MICROS,
    unsent: perSecond(usage.unsent, usage),
    limits: state === 'unavailable' ? findOutageLimits(outage, world, faults) : findLimits({ usage, world, state, faults }),
    lagging: canLag ? findLagging(usage.bins, usage.deciding, previous?.lagging ?? []) : [],
    outage,
    awaitedDisk,
  };
}

function measureDisk({ bins, deciding: node }: Usage): LoadReport['disk'] {
  const syncs = node === null ? 0 : sumForNode(bins, node, 'syncs');
  if (node === null || syncs === 0) return null;
  return {
    node,
    syncMicros: Math.round(sumForNode(bins, node, 'syncMicros') / syncs),
    recordsPerSync: sumForNode(bins, node, 'synced') / syncs,
  };
}

function makeReport(diagnosis: Diagnosis, usage: Usage, allBins: readonly LoadBin[]): LoadReport {
  const { bins } = usage;
  return {
    ...diagnosis,
    from: diagnosis.to - bins.length * LOAD_BIN_MICROS,
    offered: perSecond(usage.offered, usage),
    done: perSecond(usage.done, usage),
    timeouts: perSecond(usage.timeouts, usage),
    waitingBefore: waitingBefore(allBins, bins.length),
    waiting: bins.at(-1)!.waiting,
    medianMicros: findMedianLatency(bins.flatMap((bin) => bin.latencies)),
    campaigns: sumOverBins(bins, (bin) => bin.campaigns),
    lostMessages: sumOverBins(bins, (bin) => bin.lostMessages),
    disk: measureDisk(usage),
  };
}

/** Returns `same` if the earlier report still describes the load. */
function compareWithReport(now: Diagnosis, earlier: LoadReport, hasRetried: boolean): 'same' | 'update' | 'change' {
  const hasNewLaggard = now.lagging.some((node) => !earlier.lagging.includes(node));
  // A limit completes a recent step that had only the figures. Later, it is an update.
  const isRecent = now.to - earlier.to <= MAX_EVIDENCE_BINS * LOAD_BIN_MICROS;
  const hasFirstLimit = isRecent && now.state !== 'keeping-up' && earlier.limits.length === 0 && now.limits.length > 0;
  const isSameState = now.state === earlier.state || (hasRetried && isOverload(now.state));
  if (!isSameState || hasNewLaggard || hasFirstLimit) return 'change';
  const [limit] = now.limits;
  const hasOtherLimit = limit !== undefined && !earlier.limits.includes(limit);
  const hasFilled = now.state !== 'unavailable' && now.unsent > 0 && earlier.unsent === 0;
  const hasOtherDetails = now.state !== earlier.state || now.outage !== earlier.outage || now.lagging.length !== earlier.lagging.length;
  return hasOtherLimit || hasOtherDetails || hasFilled ? 'update' : 'same';
}

export function judgeLoad(judgment: LoadJudgment, evidence: LoadEvidence): { judgment: LoadJudgment; news: LoadReportUpdate | null } {
  const finding = findState(judgment, evidence);
  if (finding === null || !agreesWithFigures(finding, evidence.world.config))
    return { judgment: { ...judgment, isConfirmed: false }, news: null };
  const { state, usage } = finding;
  const { report: earlier, isOutdated } = judgment;
  const { bins, endBin } = evidence;
  const diagnosis = diagnose(finding, evidence, earlier);
  const difference = earlier === null || isOutdated ? 'change' : compareWithReport(diagnosis, earlier, judgment.hasRetried);
  const news = difference === 'same' ? null : { report: makeReport(diagnosis, usage, bins), isUpdate: difference === 'update' };
  let { steadyBin } = judgment;
  if (state === 'unavailable' || (state === 'draining' && usage.bins.length === 1)) steadyBin = endBin;
  else if (!isOutdated && earlier?.state !== state && state !== 'unstable') steadyBin = Math.max(steadyBin, endBin - TREND_BINS);
  const hasRetried = state === 'retrying' || (judgment.hasRetried && state === 'overloaded');
  return { judgment: { ...judgment, report: news?.report ?? earlier, isOutdated: false, isConfirmed: true, steadyBin, hasRetried }, news };
}
