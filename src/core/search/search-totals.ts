import type { ProtocolName } from '../../protocols/catalog.ts';
import type { FuzzSeedOutcome } from './run-seed.ts';
import { bugSearchAdapterOf } from '../../protocols/search.ts';

/** Mutable running totals of a fuzzing session. Totals from several processes can be merged. */
export interface FuzzTotals {
  seeds: number;
  events: number;
  /** Number of faults and other inputs applied. */
  inputs: number;
  chosen: number;
  tried: Record<string, number>;
  /** How often each coverage point (a named protocol situation) was reached, over all seeds. */
  coverage: Record<string, number>;
  /** Count of failing seeds and the lowest such seed, keyed by invariant ID, or by the outcome kind (`stuck` or `failed`). */
  found: Record<string, { count: number; seed: number }>;
  /** The outcome of the failing fuzzing seed with the lowest number, or null if no seed failed. */
  worst: FuzzSeedOutcome | null;
}

export const emptyFuzzTotals = (): FuzzTotals => ({
  seeds: 0,
  events: 0,
  inputs: 0,
  chosen: 0,
  tried: {},
  coverage: {},
  found: {},
  worst: null,
});

/** Adds a seed's outcome. `broken` means a protocol rule is disabled; the cluster may then stall, so only violations are failures. */
export function addSeedOutcome(t: FuzzTotals, o: FuzzSeedOutcome, broken: boolean): void {
  const failed = o.kind === 'violation' || (o.kind !== 'held' && !broken);
  const found = failed ? { [o.violation?.invariant ?? o.kind]: { count: 1, seed: o.seed } } : {};
  const { events, chosen, tried, coverage } = o;
  addTotals(t, { seeds: 1, events, inputs: o.journal.length, chosen, tried, coverage, found, worst: failed ? o : null });
}

function addTotals(all: FuzzTotals, t: FuzzTotals): void {
  all.seeds += t.seeds;
  all.events += t.events;
  all.inputs += t.inputs;
  all.chosen += t.chosen;
  add(all.tried, t.tried);
  add(all.coverage, t.coverage);
  for (const [by, f] of Object.entries(t.found))
    all.found[by] = { count: (all.found[by]?.count ?? 0) + f.count, seed: Math.min(all.found[by]?.seed ?? f.seed, f.seed) };
  if (t.worst !== null && (all.worst === null || t.worst.seed < all.worst.seed)) all.worst = t.worst;
}

function add(to: Record<string, number>, more: Readonly<Record<string, number>>): void {
  for (const [name, n] of Object.entries(more)) to[name] = (to[name] ?? 0) + n;
}

export function mergeFuzzTotals(totals: readonly FuzzTotals[]): FuzzTotals {
  const all = emptyFuzzTotals();
  for (const t of totals) addTotals(all, t);
  return all;
}

/** Returns every coverage point (a protocol situation that the fuzzer should reach) with its hit count, rarest first. */
export const coverageRarestFirst = (t: FuzzTotals, protocol: ProtocolName): readonly (readonly [mark: string, count: number])[] =>
  bugSearchAdapterOf({ protocol })
    .coveragePoints.map((mark) => [mark, t.coverage[mark] ?? 0] as const)
    .sort((a, b) => a[1] - b[1]);
