import { runSeed, SEARCH_DEFAULTS, type SeedOutcome } from '../../../core/search/run-seed.ts';
import { shrinkIncrementally, type FailingRun } from '../../../core/search/shrink.ts';
import { addSeedOutcome, emptySearchTotals, coverageRarestFirst } from '../../../core/search/search-totals.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { describeFinding, counterexampleSizeOf, toPlayableFinding } from './search-findings.ts';
import type { SearchProgress, SearchResult, SearchUpdate, ViolationSearchRequest } from './search-types.ts';

/** Runs the seeds in order until one has a finding, then shrinks the finding. If stopped, returns the counts or smallest history so far. */
export async function searchForViolation(
  { protocol, switchName, first, last }: ViolationSearchRequest,
  context: JobContext<SearchUpdate>,
): Promise<SearchResult> {
  const options = { ...SEARCH_DEFAULTS, protocol, switches: switchName === null ? [] : [switchName] };
  const totals = emptySearchTotals();
  const currentProgress = (): SearchProgress => {
    const { seeds, events, inputs, chosen } = totals;
    return { seeds, events, inputs, chosen, millis: context.elapsedMs(), marks: coverageRarestFirst(totals, protocol) };
  };
  for (let seed = first; seed <= last && !context.isStopRequested() && totals.worst === null; seed++) {
    addSeedOutcome(totals, runSeed(seed, options), switchName !== null);
    context.report(() => ({ type: 'progress', progress: currentProgress() }));
    await context.yieldIfDue();
  }
  const progress = currentProgress();
  const { worst } = totals;
  if (worst === null) return { stopped: totals.seeds <= last - first, progress, found: null, small: null, play: null };
  const found = describeFinding(worst);
  context.emit({ type: 'found', progress, found });
  const playable = toPlayableFinding(worst, await shrink(worst, context));
  return { stopped: context.isStopRequested(), progress, found, ...playable };
}

/** Minimizes the failing run. Returns null if the run has no invariant violation. */
async function shrink({ header, journal, violation }: SeedOutcome, context: JobContext<SearchUpdate>): Promise<FailingRun | null> {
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
