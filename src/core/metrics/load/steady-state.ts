// Decides whether a cluster with a stable leader keeps up with its load. Each state is harder to enter than to keep, so that random
// arrivals do not make a steady load change its state.
import type { WorldConfig } from '../../sim/types.ts';
import { sumOverBins, type LoadBin } from './load-bin.ts';
import type { LoadState } from './load-report.ts';
import { compareReplyRateToOffered, estimateCapacityRatio, FULLY_SATURATED, isSaturated, NEARLY_SATURATED } from './utilization.ts';

/** A trend needs this many bins, and is judged by no more than the latest `TREND_BINS`. */
export const MIN_TREND_BINS = 3;
export const TREND_BINS = 4;
const MIN_REPLIES = 6;
/** Under open-loop load, fewer waiting commands than this are no queue. */
export const MIN_QUEUE = 24;
/** With this many commands waiting, the leader's batches are assumed to be full. */
const LONG_QUEUE = 128;
/** A saturated cluster is overloaded if it completes fewer commands than are offered over this many bins, however small the difference. */
const LONG_BINS = 12;

/** The bins since the last disturbance, and what was reported before them. */
interface SteadyEvidence {
  readonly steadyBins: readonly LoadBin[];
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

const isNearCapacity = (steady: readonly LoadBin[], config: WorldConfig): boolean =>
  [steady.slice(-TREND_BINS), steady].some((bins) => isSaturated(bins, config, NEARLY_SATURATED));

function judgeClosedLoop({ steadyBins, config, previous, isSameLoad, canWaitForMoreBins }: SteadyEvidence): QueueState | null {
  const trend = steadyBins.slice(-TREND_BINS);
  if (isSameLoad && isOverload(previous)) return isNearCapacity(steadyBins, config) ? 'overloaded' : 'keeping-up';
  if (isSameLoad && previous === 'keeping-up')
    return !canWaitForMoreBins && isSaturated(steadyBins, config, FULLY_SATURATED) ? 'overloaded' : 'keeping-up';
  if (isSaturated(trend, config)) return 'overloaded';
  return canWaitForMoreBins && isSaturated(trend.slice(-2), config) ? null : 'keeping-up';
}

/** Near its capacity, a cluster has a queue that comes and goes. Only the rate of its replies shows whether it keeps up. */
function judgeOpenLoop({ steadyBins, config, previous, isSameLoad, isSettled, canWaitForMoreBins }: SteadyEvidence): QueueState | null {
  const trend = steadyBins.slice(-TREND_BINS);
  const total = (figure: 'offered' | 'unsent' | 'done'): number => sumOverBins(trend, (bin) => bin[figure]);
  if (total('unsent') > 0) return canWaitForMoreBins && compareReplyRateToOffered(trend, config) === 'faster' ? null : 'overloaded';
  const { waiting } = trend.at(-1)!;
  const isFull = isSaturated(trend, config);
  const hasPace = (pace: 'slower' | 'faster'): boolean =>
    [trend, steadyBins].some((bins) => isSaturated(bins, config) && compareReplyRateToOffered(bins, config) === pace);
  const hasQueue = isFull && waiting >= MIN_QUEUE;
  const hasKeptUp = isSameLoad && previous === 'keeping-up';
  if (hasQueue && hasPace('slower') && (estimateCapacityRatio(trend, config) < 1 || waiting >= LONG_QUEUE)) return 'overloaded';
  // A small deficit is established only by a long interval.
  if (isSaturated(steadyBins, config) && estimateCapacityRatio(steadyBins, config) < 1) {
    const hasLastingQueue = waiting >= 3 * MIN_QUEUE && steadyBins.every((bin) => bin.waiting >= MIN_QUEUE);
    const isLong = steadyBins.length >= LONG_BINS;
    if (isLong && hasQueue && (!hasKeptUp || hasLastingQueue)) return 'overloaded';
    if (!isLong && !isOverload(previous)) return null;
  }
  const isSameOverload = isSameLoad && isOverload(previous);
  // Throughput fluctuates, so a queue that shrinks briefly during a long overload does not count as draining.
  if (hasQueue && !hasKeptUp && !(isSameOverload && isSettled) && hasPace('faster')) {
    if (waiting < trend[0]!.waiting) return 'draining';
    if (previous === 'draining') return null;
  }
  const hadQueue =
    isSaturated(steadyBins, config) || (isNearCapacity(steadyBins, config) && steadyBins.some((bin) => bin.waiting >= MIN_QUEUE));
  if ((isOverload(previous) && hasQueue) || (isSameOverload && hadQueue)) return 'overloaded';
  return canWaitForMoreBins && (isFull || total('done') < 0.85 * total('offered')) ? null : 'keeping-up';
}

/** Returns the state of the load, or null if more bins are needed to decide it. */
export function findSteadyState(evidence: SteadyEvidence): LoadState | null {
  const { steadyBins, config, previous, isSameLoad, canWaitForMoreBins } = evidence;
  if (steadyBins.length < MIN_TREND_BINS || (canWaitForMoreBins && sumOverBins(steadyBins, (bin) => bin.done) < MIN_REPLIES)) return null;
  const state = config.load === 'open' ? judgeOpenLoop(evidence) : judgeClosedLoop(evidence);
  if (state !== 'overloaded') return state;
  const hasRetries = (bins: readonly LoadBin[], share: number): boolean =>
    sumOverBins(bins, (bin) => bin.timeouts) > share * sumOverBins(bins, (bin) => bin.done);
  const trend = steadyBins.slice(-TREND_BINS);
  if (previous !== 'retrying') return hasRetries(trend, 0.25) ? 'retrying' : 'overloaded';
  return hasRetries(trend, 0.02) || (isSameLoad && hasRetries(steadyBins, 0.02)) ? 'retrying' : 'overloaded';
}
