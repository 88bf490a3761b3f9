// Time series of a run's commands, latencies, messages and queues, binned by virtual time. Memory is bounded: adjacent bins are
// merged when there are too many, and latency samples are halved when a bin is full.
import type { Micros } from '../../base/index.ts';
import { listWaitingSessions } from '../sim/cluster/clients.ts';
import { countUnsentCommands, listNewCommands } from '../sim/event-facts.ts';
import { findCurrentLeader, nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../sim/index.ts';
import { computeRecentMetrics, latencyPercentiles, makeRunCounters, updateRunCounters, type LatencyPercentiles } from './counters.ts';
import type { EventTotals } from './totals.ts';

/** The messages that were sent for some number of commands. */
type MessageCost = Readonly<Pick<EventTotals, 'phase1' | 'phase2' | 'commands'>>;

/** The metrics that describe one moment. A frame has them too, so the page can show them exactly at the playhead. */
export interface MomentMetrics {
  /** Commands without a reply. */
  readonly unanswered: number;
  /** Requests that wait for a slot at the leader. */
  readonly queued: number;
  readonly cost: MessageCost;
}

/** The cost of the latest replies or, if there are too few, that of the whole run. A bin is too short to hold a command's messages and its reply. */
export function selectMessageCost(recent: MessageCost | null, totals: MessageCost): MessageCost {
  const { phase1, phase2, commands } = recent ?? totals;
  return { phase1, phase2, commands };
}

interface BinCounts {
  /** New commands, including those that the clients could not send. */
  offered: number;
  answered: number;
  /** The state at the end of the bin. */
  end: MomentMetrics;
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
  private readonly counters = makeRunCounters();
  /** The time of the last event, and the queues after it. */
  private at: Micros = 0;
  private queued = 0;
  private unanswered = 0;

  /** `world` is the state after the event. */
  observe(record: AnyEventRecord, world: AnyWorld): void {
    const bin = this.binAt(record.at);
    const reader = nodeStateReaderOf(world);
    updateRunCounters(this.counters, reader.common(record));
    const leader = findCurrentLeader(world);
    this.at = record.at;
    this.queued = leader === null ? 0 : reader.queuedRequestCount(leader.node);
    const newCommands = listNewCommands(record).length;
    const reply = record.worldNotes.find((note) => note.kind === 'answered');
    if (newCommands > 0 || reply !== undefined) this.unanswered = listWaitingSessions(world).length;
    bin.offered += newCommands + countUnsentCommands(record);
    if (reply === undefined) return;
    bin.answered++;
    bin.latencies.push(reply.afterMicros);
    if (bin.latencies.length > MAX_LATENCY_SAMPLES) bin.latencies = halveSamples(bin.latencies);
  }

  /** Returns the time series for display. Merges time bins while there are too many, or while they average too few replies. */
  series(): TrendSeries {
    this.updateLastBin();
    let { bins, binMicros } = this;
    const answered = bins.reduce((sum, b) => sum + b.answered, 0);
    while (bins.length > MAX_SHOWN_BINS || (bins.length > 2 * MIN_BINS && answered < MIN_REPLIES_PER_BIN * bins.length)) {
      bins = mergeAdjacentBins(bins);
      binMicros *= 2;
    }
    return { binMicros, bins: bins.map(summarizeBin) };
  }

  /** Call before the event at `time` is counted. */
  private binAt(time: Micros): Bin {
    if (time < this.bins.length * this.binMicros) return this.bins.at(-1)!;
    const end = this.updateLastBin();
    while (Math.floor(time / this.binMicros) >= MAX_STORED_BINS) {
      this.bins = mergeAdjacentBins(this.bins);
      this.binMicros *= 2;
    }
    // The state carries over into time bins without events.
    while (this.bins.length * this.binMicros <= time) this.bins.push({ offered: 0, answered: 0, latencies: [], end });
    return this.bins.at(-1)!;
  }

  /** Stores the current state in the last bin, and returns it. */
  private updateLastBin(): MomentMetrics {
    const { counters, unanswered, queued } = this;
    const end = { unanswered, queued, cost: selectMessageCost(computeRecentMetrics(counters, this.at), counters) };
    const last = this.bins.at(-1);
    if (last !== undefined) last.end = end;
    return end;
  }
}

const mergeAdjacentBins = (bins: readonly Bin[]): Bin[] =>
  bins.flatMap((bin, i) => (i % 2 === 1 ? [] : i + 1 < bins.length ? mergeBins(bin, bins[i + 1]!) : bin));

function mergeBins(a: Bin, b: Bin): Bin {
  const both = [...a.latencies, ...b.latencies];
  return {
    offered: a.offered + b.offered,
    answered: a.answered + b.answered,
    latencies: both.length > MAX_LATENCY_SAMPLES ? halveSamples(both) : both,
    end: b.end,
  };
}

/** Drops every second sample in sorted order, which preserves the percentiles. */
const halveSamples = (latencies: readonly Micros[]): Micros[] => [...latencies].sort((a, b) => a - b).filter((_, i) => i % 2 === 0);

const summarizeBin = ({ latencies, ...counts }: Bin): MetricsTimeBucket => ({ ...counts, ...latencyPercentiles(latencies) });
