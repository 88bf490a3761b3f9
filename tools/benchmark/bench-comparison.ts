// Benchmarks the side-by-side comparison of two branches with a long shared past.
import { listFrames, openComparisonOf, replayTo } from '../../src/core/compare/testing.ts';
import type { FlattenedRun } from '../../src/core/trace/exports/replay-events.ts';
import { BENCH_CONFIG, type BenchMetric, type BenchParams } from './bench-sections.ts';

/** One branch crashes a node after `events` events, and the other does not. */
export function benchmarkComparison({ events, rounds }: BenchParams): BenchMetric[] {
  const run: FlattenedRun = { header: { config: BENCH_CONFIG }, journal: [], events };
  const { event, at } = replayTo(run, events);
  const branch: FlattenedRun = { ...run, journal: [{ event, at, input: { kind: 'crash', node: 1 } }] };
  const times = Array.from({ length: rounds }, () => {
    const startedAt = performance.now();
    const comparison = openComparisonOf([run, branch]);
    const openedAt = performance.now();
    const stops = listFrames(comparison).length;
    return { open: openedAt - startedAt, stop: (performance.now() - openedAt) / stops };
  });
  return [
    { name: `compare two branches after ${events} shared events`, value: Math.min(...times.map(({ open }) => open)), unit: 'ms' },
    { name: 'Next in that comparison, mean', value: Math.min(...times.map(({ stop }) => stop)), unit: 'ms' },
  ];
}
