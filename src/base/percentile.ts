// The single percentile definition used for every displayed latency.

/** Requires ascending order. Returns null for an empty sample. */
export const percentileOf = (sorted: readonly number[], percent: number): number | null =>
  sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * percent) / 100))] ?? null;
