// Time series of a run's commands, latencies, messages and queues, binned by virtual time. Memory is bounded: adjacent bins are
// merged when there are too many, and latency samples are halved when a bin is full.
import type { Micros } from '../../base/index.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../sim/index.ts';
import { latencyPercentiles, type LatencyPercentiles } from './counters.ts';
import { countFirstAttempts, countUnsent } from './load/offered-commands.ts';
import { addEventToTotals, makeEventTotals } from './totals.ts';

interface BinCounts {
  /** New commands, including those that the clients could not send. */
  offered: number;
  answered: number;
  /** Peak number of commands without a reply. */
  unanswered: number;
  /** Peak number of requests waiting for a slot at a leader. */
  queued: number;
  phase1: number;
  phase2: number;
}

export type MetricsTimeBucket = Readonly<BinCounts> & LatencyPercentiles;

export interface TrendSeries {
  readonly binMicros: Micros;
  readonly bins: readonly MetricsTimeBucket[];
}

const MAX_STORED_BINS = 256;
const MAX_SHOWN_BINS = 100;
/** Initial bin width. It doubles whenever bins are merged. */
const INITIAL_BIN_MICROS: Micros = 5_000;
/** Time buckets are merged for display while they average fewer client replies than this. */
const MIN_REPLIES_PER_BIN = 3;
/** Merging sparse bins never reduces the number of bins below this value. */
const MIN_BINS = 12;
const MAX_LATENCY_SAMPLES = 4096;

type Bin = BinCounts & { latencies: Micros[] };

/** Accumulates the time series for one run. */
export class TrendCollector {
  private binMicros = INITIAL_BIN_MICROS;
  private bins: Bin[] = [];
  private queued = 0;
  private unanswered = 0;
  private readonly totals = makeEventTotals();

  /** `world` is the state after the event. */
  observe(record: AnyEventRecord, world: AnyWorld): void {
    const bin = this.binAt(record.at);
    this.queued = leaderQueueLength(world);
    bin.queued = Math.max(bin.queued, this.queued);
    const { phase1, phase2 } = this.totals;
    const event = nodeStateReaderOf(world).common(record);
    const reply = addEventToTotals(this.totals, event);
    const sent = countFirstAttempts(event);
    bin.offered += sent + countUnsent(event);
    this.unanswered += sent - (reply === null ? 0 : 1);
    bin.unanswered = Math.max(bin.unanswered, this.unanswered);
    bin.phase1 += this.totals.phase1 - phase1;
    bin.phase2 += this.totals.phase2 - phase2;
    if (reply === null) return;
    bin.answered++;
    bin.latencies.push(reply.afterMicros);
    if (bin.latencies.length > MAX_LATENCY_SAMPLES) bin.latencies = halveSamples(bin.latencies);
  }

  /** Returns the time series for display. Merges time bins while there are too many, or while they average too few replies. */
  series(): TrendSeries {
    let { bins, binMicros } = this;
    const answered = bins.reduce((sum, b) => sum + b.answered, 0);
    while (bins.length > MAX_SHOWN_BINS || (bins.length > 2 * MIN_BINS && answered < MIN_REPLIES_PER_BIN * bins.length)) {
      bins = mergeAdjacentBins(bins);
      binMicros *= 2;
    }
    return { binMicros, bins: bins.map(summarizeBin) };
  }

  private binAt(time: Micros): Bin {
    while (Math.floor(time / this.binMicros) >= MAX_STORED_BINS) {
      this.bins = mergeAdjacentBins(this.bins);
      this.binMicros *= 2;
    }
    const index = Math.floor(time / this.binMicros);
    // The queues carry over into time bins without events.
    const { queued, unanswered } = this;
    while (this.bins.length <= index) this.bins.push({ offered: 0, answered: 0, unanswered, latencies: [], queued, phase1: 0, phase2: 0 });
    return this.bins[index]!;
  }
}

function leaderQueueLength(world: AnyWorld): number {
  let max = 0;
  for (const n of world.nodes)
    if (n.status !== 'crashed' && n.node.role === 'leader') max = Math.max(max, nodeStateReaderOf(world).queuedRequestCount(n.node));
  return max;
}

const mergeAdjacentBins = (bins: readonly Bin[]): Bin[] =>
  bins.flatMap((bin, i) => (i % 2 === 1 ? [] : i + 1 < bins.length ? mergeBins(bin, bins[i + 1]!) : bin));

function mergeBins(a: Bin, b: Bin): Bin {
  const both = [...a.latencies, ...b.latencies];
  return {
    offered: a.offered + b.offered,
    answered: a.answered + b.answered,
    unanswered: Math.max(a.unanswered, b.unanswered),
    latencies: both.length > MAX_LATENCY_SAMPLES ? halveSamples(both) : both,
    queued: Math.max(a.queued, b.queued),
    phase1: a.phase1 + b.phase1,
    phase2: a.phase2 + b.phase2,
  };
}

/** Drops every second sample in sorted order, which preserves the percentiles. */
const halveSamples = (latencies: readonly Micros[]): Micros[] => [...latencies].sort((a, b) => a - b).filter((_, i) => i % 2 === 0);

const summarizeBin = ({ latencies, ...counts }: Bin): MetricsTimeBucket => ({ ...counts, ...latencyPercentiles(latencies) });
