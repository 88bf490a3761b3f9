import { runGuidedSearch, type ExhaustiveExplorer } from './guided/guided-search.ts';
import { runFuzzSeed, type FuzzOptions } from './run-seed.ts';
import { addSeedOutcome, emptyFuzzTotals, mergeFuzzTotals, type FuzzTotals } from './search-totals.ts';

/** Searches one seed: a random run of a busy cluster, then a guided search of a quiet cluster. Stops at the first failure. */
export function searchSeed(seed: number, options: FuzzOptions, explore?: ExhaustiveExplorer): FuzzTotals {
  const totals = emptyFuzzTotals();
  addSeedOutcome(totals, runFuzzSeed(seed, options));
  return totals.worst === null ? mergeFuzzTotals([totals, runGuidedSearch(seed, options, explore)]) : totals;
}
