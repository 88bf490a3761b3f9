// Time series of a run's replies, latencies, messages and leader queue length, binned by virtual time. Memory is bounded: adjacent bins are
// merged when there are too many, and latency samples are halved when a bin is full.
import { percentileOf } from '../../base/percentile.ts';
import type { Micros } from '../../base/units.ts';
import type { AnyRecord } from '../sim/events.ts';
import { classOf } from './message-class.ts';
import { readerOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';

export interface TrendBin {
  readonly answered: number;
  /** Null if the bin has no replies. */
  readonly p50Micros: Micros | null;
  readonly p99Micros: Micros | null;
  /** Peak number of requests waiting for a slot at a leader. */
  readonly queued: number;
  readonly phase1: number;
  readonly phase2: number;
}

export interface TrendSeen {
  readonly binMicros: Micros;
  readonly bins: readonly TrendBin[];
}

const MOST_KEPT = 256;
const MOST_SHOWN = 100;
/** Initial bin width. It doubles whenever bins are merged. */
const FIRST_WIDTH: Micros = 5_000;
/** Bins are merged for display while they average fewer replies than this. */
const LEAST_ANSWERS = 3;
/** Sparse bins are never merged below this count. */
const FEWEST = 12;
/** Maximum number of latency samples per bin. */
const MOST_LATENCIES = 4096;

interface Bin {
  answered: number;
  latencies: Micros[];
  queued: number;
  phase1: number;
  phase2: number;
}

/** Accumulates the time series for one run. */
export class Trend {
  private width = FIRST_WIDTH;
  private bins: Bin[] = [];
  private queued = 0;

  /** `world` is the state after the event. */
  observe(record: AnyRecord, world: AnyWorld): void {
    const bin = this.at(record.at);
    this.queued = waiting(world);
    bin.queued = Math.max(bin.queued, this.queued);
    for (const f of record.sent) {
      const phase = classOf(f, record);
      if (phase === 'phase1' || phase === 'phase2') bin[phase]++;
    }
    for (const n of record.worldNotes) {
      if (n.kind !== 'answered') continue;
      bin.answered++;
      bin.latencies.push(n.afterMicros);
      if (bin.latencies.length > MOST_LATENCIES) bin.latencies = everySecond(bin.latencies);
    }
  }

  /** Returns the series for display, merging bins until they are few and full enough. */
  seen(): TrendSeen {
    let { bins, width } = this;
    const answered = bins.reduce((sum, b) => sum + b.answered, 0);
    while (bins.length > MOST_SHOWN || (bins.length > 2 * FEWEST && answered < LEAST_ANSWERS * bins.length)) {
      bins = joined(bins);
      width *= 2;
    }
    return { binMicros: width, bins: bins.map(figures) };
  }

  private at(time: Micros): Bin {
    while (Math.floor(time / this.width) >= MOST_KEPT) {
      this.bins = joined(this.bins);
      this.width *= 2;
    }
    const place = Math.floor(time / this.width);
    // The queue length carries over into bins without events.
    while (this.bins.length <= place) this.bins.push({ answered: 0, latencies: [], queued: this.queued, phase1: 0, phase2: 0 });
    return this.bins[place]!;
  }
}

/** Returns the longest request queue of any leader. */
function waiting(world: AnyWorld): number {
  let most = 0;
  for (const n of world.nodes)
    if (n.status !== 'crashed' && n.node.role === 'leader') most = Math.max(most, readerOf(world).queued(n.node));
  return most;
}

function joined(bins: readonly Bin[]): Bin[] {
  const out: Bin[] = [];
  for (let i = 0; i < bins.length; i += 2) {
    const [a, b] = [bins[i]!, bins[i + 1]];
    out.push(b === undefined ? { ...a, latencies: [...a.latencies] } : join(a, b));
  }
  return out;
}

function join(a: Bin, b: Bin): Bin {
  const both = [...a.latencies, ...b.latencies];
  return {
    answered: a.answered + b.answered,
    latencies: both.length > MOST_LATENCIES ? everySecond(both) : both,
    queued: Math.max(a.queued, b.queued),
    phase1: a.phase1 + b.phase1,
    phase2: a.phase2 + b.phase2,
  };
}

/** Drops every second sample in sorted order, which preserves the percentiles. */
const everySecond = (latencies: readonly Micros[]): Micros[] => [...latencies].sort((a, b) => a - b).filter((_, i) => i % 2 === 0);

function figures({ answered, latencies, queued, phase1, phase2 }: Bin): TrendBin {
  const sorted = [...latencies].sort((a, b) => a - b);
  return { answered, p50Micros: percentileOf(sorted, 50), p99Micros: percentileOf(sorted, 99), queued, phase1, phase2 };
}
