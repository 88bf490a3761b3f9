import { DEFAULT_FUZZ_OPTIONS, type FuzzSeedOutcome } from '../../../core/search/run-seed.ts';
import { shrinkIncrementally, type FailingRun } from '../../../core/search/shrink.ts';
import { addTotals, emptyFuzzTotals, coverageRarestFirst, unexercisedOptionPairs } from '../../../core/search/search-totals.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { summarizeFailingSeed, counterexampleSizeOf, toReplayableCounterexample } from './search-findings.ts';
import type { RandomSearchProgress, RandomSearchResult, RandomSearchUpdate, ViolationSearchRequest } from './search-types.ts';
import { searchSeedWithExplorer } from '../model/search-with-explorer.ts';

/** Runs the seeds in order until a run fails, then minimizes that run. If stopped, returns the counts or the smallest run so far. */
export async function searchForViolation(
  { protocol, switchName, first, last }: ViolationSearchRequest,
  context: JobContext<RandomSearchUpdate>,
): Promise<RandomSearchResult> {
  const options = { ...DEFAULT_FUZZ_OPTIONS, protocol, switches: switchName === null ? [] : [switchName] };
  const totals = emptyFuzzTotals();
  const currentProgress = (): RandomSearchProgress => {
    const { seeds, events, inputs, chosen } = totals;
    const coverage = { marks: coverageRarestFirst(totals, protocol), unexercisedPairs: unexercisedOptionPairs(totals, protocol) };
    return { seeds, events, inputs, chosen, millis: context.elapsedMs(), ...coverage };
  };
  for (let seed = first; seed <= last && !context.isStopRequested() && totals.worst === null; seed++) {
    addTotals(totals, searchSeedWithExplorer(seed, options));
    context.report(() => ({ type: 'progress', progress: currentProgress() }));
    await context.yieldIfDue();
  }
  const progress = currentProgress();
  const { worst } = totals;
  if (worst === null) return { stopped: totals.seeds <= last - first, progress, found: null, small: null, play: null };
  const found = summarizeFailingSeed(worst);
  context.emit({ type: 'found', progress, found });
  const playable = toReplayableCounterexample(worst, await shrink(worst, context));
  return { stopped: context.isStopRequested(), progress, found, ...playable };
}

/** Minimizes the failing run. Returns null if the run has no invariant violation. */
async function shrink(
  { header, journal, violation }: FuzzSeedOutcome,
  context: JobContext<RandomSearchUpdate>,
): Promise<FailingRun | null> {
  if (violation === null) return null;
  const work = shrinkIncrementally({ header, journal, violation });
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    const { attempts, most, best } = step.value;
    context.report(() => ({ type: 'smaller', attempts, most, size: counterexampleSizeOf(best) }));
    await context.yieldIfDue();
    if (context.isStopRequested()) return best;
  }
}
