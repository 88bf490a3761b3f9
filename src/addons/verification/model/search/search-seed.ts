import { runGuidedSearch, type ExhaustiveExplorer } from './guided/guided-search.ts';
import { runFuzzSeed, type FuzzOptions } from './run-seed.ts';
import { addSeedOutcome, addStorageRun, addTotals, emptyFuzzTotals, type FuzzTotals } from './search-totals.ts';
import { runTriggeredFaults } from './triggered-faults.ts';
import { runStorageFaults } from './storage-faults.ts';
import { searchOneValueSeed } from './one-value-search.ts';

/**
 * Searches one seed: a random run of a busy cluster, a guided search of a quiet cluster, triggered faults, then storage faults. Stops at
 * the first failure.
 */
export function searchSeed(seed: number, options: FuzzOptions, explore?: ExhaustiveExplorer): FuzzTotals {
  if (options.oneValue === true) return searchOneValueSeed(seed, options);
  const totals = emptyFuzzTotals();
  addSeedOutcome(totals, runFuzzSeed(seed, options));
  if (totals.worst === null) addTotals(totals, runGuidedSearch(seed, options, explore));
  // Triggered faults only look for stalls. A run with a disabled rule is allowed to stall, so it skips them.
  if (totals.worst === null && options.switches.length === 0) addTotals(totals, runTriggeredFaults(seed, options));
  // Only the storage faults include fsync errors, so only `retry-fsync` needs them.
  const hasStorageRun = options.switches.every((name) => name === 'retry-fsync');
  if (totals.worst === null && hasStorageRun) addStorageRun(totals, runStorageFaults(seed, options));
  return totals;
}
