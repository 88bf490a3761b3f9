import type { Micros } from '../../base/units.ts';

/** p50 and p99 are null if there are no latency samples. */
export interface LatencyPercentiles {
  readonly p50Micros: Micros | null;
  readonly p99Micros: Micros | null;
}

/** Percentile p of n latencies is the value at zero-based rank floor(n × p / 100), without interpolation. */
export function latencyPercentiles(latencies: readonly Micros[]): LatencyPercentiles {
  const sorted = [...latencies].sort((a, b) => a - b);
  const percentile = (p: number): Micros | null => sorted[Math.floor((sorted.length * p) / 100)] ?? null;
  return { p50Micros: percentile(50), p99Micros: percentile(99) };
}
