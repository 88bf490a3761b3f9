// Decides whether a cluster with a stable leader keeps up with its load. Each state is harder to enter than to keep, so that random
// arrivals do not make a steady load change its state.
import type { WorldConfig } from '../../sim/types.ts';
import type { LoadState } from './load-report.ts';
import {
  compareReplyRateToOffered,
  estimateCapacityRatio,
  FULLY_SATURATED,
  isSaturated,
  measureUsage,
  NEARLY_SATURATED,
  type Usage,
} from './utilization.ts';

/** A trend needs this many bins, and is judged by no more than the latest `TREND_BINS`. */
export const MIN_TREND_BINS = 3;
export const TREND_BINS = 4;
const MIN_REPLIES = 6;
/** An open loop keeps up only if it completes this share of the offered commands. */
const MIN_COMPLETED_SHARE = 0.9;
/** Under open-loop load, fewer waiting commands than this are no queue. */
export const MIN_QUEUE = 24;
/** With this many commands waiting, the leader's batches are assumed to be full. */
const LONG_QUEUE = 128;
/** A saturated cluster is overloaded if it completes fewer commands than are offered over this many bins, however small the difference. */
const LONG_BINS = 12;

/** The bins since the last disturbance, and what was reported before them. */
interface SteadyEvidence {
  readonly steady: Usage;
  readonly config: WorldConfig;
  readonly previous: LoadState | undefined;
  /** Whether `previous` was reported after the last input. The load has then not changed, and another state needs more evidence. */
  readonly isSameLoad: boolean;
  /** Whether the last input, outage or change of state is long past. */
  readonly isSettled: boolean;
  /** Whether the report can wait for more bins. */
  readonly canWaitForMoreBins: boolean;
}

type QueueState = Extract<LoadState, 'keeping-up' | 'overloaded' | 'draining'>;

export const isOverload = (state: LoadState | undefined): boolean => state === 'overloaded' || state === 'retrying';

export const completesOffered = ({ offered, done }: Pick<Usage, 'offered' | 'done'>): boolean => done >= MIN_COMPLETED_SHARE * offered;

const measureTrend = ({ bins }: Usage, config: WorldConfig): Usage => measureUsage(bins.slice(-TREND_BINS), config);

const isNearCapacity = (steady: Usage, trend: Usage): boolean =>
  isSaturated(trend, NEARLY_SATURATED) || isSaturated(steady, NEARLY_SATURATED);

function judgeClosedLoop({ steady, config, previous, isSameLoad, canWaitForMoreBins }: SteadyEvidence): QueueState | null {
  if (isSameLoad && previous === 'keeping-up')
    return !canWaitForMoreBins && isSaturated(steady, FULLY_SATURATED) ? 'overloaded' : 'keeping-up';
  const trend = measureTrend(steady, config);
  if (isSameLoad && isOverload(previous)) return isNearCapacity(steady, trend) ? 'overloaded' : 'keeping-up';
  if (isSaturated(trend)) return 'overloaded';
  return canWaitForMoreBins && isSaturated(measureUsage(steady.bins.slice(-2), config)) ? null : 'keeping-up';
}

/** Near its capacity, a cluster has a queue that comes and goes. Only the rate of its replies shows whether it keeps up. */
function judgeOpenLoop({ steady, config, previous, isSameLoad, isSettled, canWaitForMoreBins }: SteadyEvidence): QueueState | null {
  const trend = measureTrend(steady, config);
  if (trend.unsent > 0) return canWaitForMoreBins && compareReplyRateToOffered(trend) === 'faster' ? null : 'overloaded';
  const { waiting } = trend.bins.at(-1)!;
  const isFull = isSaturated(trend);
  const hasPace = (pace: 'slower' | 'faster'): boolean =>
    [trend, steady].some((usage) => isSaturated(usage) && compareReplyRateToOffered(usage) === pace);
  const hasQueue = isFull && waiting >= MIN_QUEUE;
  const hasKeptUp = isSameLoad && previous === 'keeping-up';
  if (hasQueue && hasPace('slower') && (estimateCapacityRatio(trend, config) < 1 || waiting >= LONG_QUEUE)) return 'overloaded';
  // A small deficit is established only by a long interval.
  if (isSaturated(steady) && estimateCapacityRatio(steady, config) < 1) {
    const hasLastingQueue = waiting >= 3 * MIN_QUEUE && steady.bins.every((bin) => bin.waiting >= MIN_QUEUE);
    const isLong = steady.bins.length >= LONG_BINS;
    if (isLong && hasQueue && (!hasKeptUp || hasLastingQueue)) return 'overloaded';
    if (!isLong && !isOverload(previous)) return null;
  }
  const isSameOverload = isSameLoad && isOverload(previous);
  // Throughput fluctuates, so a queue that shrinks briefly during a long overload does not count as draining.
  if (hasQueue && !hasKeptUp && !(isSameOverload && isSettled) && hasPace('faster')) {
    if (waiting < trend.bins[0]!.waiting) return 'draining';
    if (previous === 'draining') return null;
  }
  const hadQueue = isSaturated(steady) || (isNearCapacity(steady, trend) && steady.bins.some((bin) => bin.waiting >= MIN_QUEUE));
  if ((isOverload(previous) && hasQueue) || (isSameOverload && hadQueue)) return 'overloaded';
  // A fault can make the queue grow while no resource is busy.
  const hasGrown = !completesOffered(steady) && steady.offered - steady.done >= MIN_QUEUE;
  const lacksCapacity = !canWaitForMoreBins && estimateCapacityRatio(steady, config) < 1;
  if (hasGrown && (lacksCapacity || !isNearCapacity(steady, trend))) return 'overloaded';
  return canWaitForMoreBins && (isFull || isSameOverload || !completesOffered(trend)) ? null : 'keeping-up';
}

/** Returns the state of the load, or null if more bins are needed to decide it. */
export function findSteadyState(evidence: SteadyEvidence): LoadState | null {
  const { steady, config, previous, isSameLoad, canWaitForMoreBins } = evidence;
  if (canWaitForMoreBins && steady.done < MIN_REPLIES) return null;
  const state = config.load === 'open' ? judgeOpenLoop(evidence) : judgeClosedLoop(evidence);
  if (state !== 'overloaded') return state;
  const hasRetries = ({ timeouts, done }: Usage, share: number): boolean => timeouts > share * done;
  const trend = measureTrend(steady, config);
  if (previous !== 'retrying') return hasRetries(trend, 0.25) ? 'retrying' : 'overloaded';
  return hasRetries(trend, 0.02) || (isSameLoad && hasRetries(steady, 0.02)) ? 'retrying' : 'overloaded';
}
