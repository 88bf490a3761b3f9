// The latencies of a bin in a bounded form, from which the median of several bins follows.
import type { Micros } from '../../../base/units.ts';

/** `count` replies took from `micros` up to `GROUP_WIDTH` times as long. One of them took exactly `micros`. */
export type LatencyGroup = readonly [micros: Micros, count: number];

const GROUP_WIDTH = 1.03;

/** `sorted` is in ascending order. */
export function groupLatencies(sorted: Iterable<Micros>): LatencyGroup[] {
  const groups: [Micros, number][] = [];
  for (const micros of sorted) {
    const last = groups.at(-1);
    if (last !== undefined && micros <= last[0] * GROUP_WIDTH) last[1]++;
    else groups.push([micros, 1]);
  }
  return groups;
}

/** Returns a latency that is at most 3% below the median, or null if there are none. */
export function findMedianLatency(groups: readonly LatencyGroup[]): Micros | null {
  let rank = groups.reduce((sum, [, count]) => sum + count, 0) >> 1;
  for (const [micros, count] of groups.toSorted((a, b) => a[0] - b[0])) {
    if (rank < count) return micros;
    rank -= count;
  }
  return null;
}
