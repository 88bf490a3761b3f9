// The jobs of the side-by-side view. They run in one worker, which holds the open comparison.
import { currentNotation, printNotation } from '../../../base/index.ts';
import type { ComparedRun, ComparisonFrame, Pair } from '../../../core/compare/comparison.ts';
import { RunComparison } from '../../../core/compare/run-comparison.ts';
import { unwrapOrReject, UserFacingError } from '../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';

interface OpenComparison {
  readonly runs: Pair<ComparedRun>;
  /** The notation in which the steps are worded. */
  readonly notation: string;
  readonly comparison: RunComparison;
}

let open: OpenComparison | null = null;

async function compareRuns(runs: Pair<ComparedRun>, context: JobContext<number>): Promise<OpenComparison> {
  const result = await context.drive(RunComparison.open(runs), (share) => context.report(() => share));
  return { runs, notation: printNotation(currentNotation()), comparison: unwrapOrReject(result) };
}

/** Returns the stop at which the runs part. The progress goes from 0 to 1. */
export async function openSideBySide(runs: Pair<ComparedRun>, context: JobContext<number>): Promise<ComparisonFrame> {
  open = await compareRuns(runs, context);
  return showSideBySideStop(0, context);
}

/** Returns a stop of the open comparison, or the nearest one that exists. */
export async function showSideBySideStop(stop: number, context: JobContext<number>): Promise<ComparisonFrame> {
  if (open === null) throw new UserFacingError('No comparison is open.');
  if (open.notation !== printNotation(currentNotation())) open = await compareRuns(open.runs, context);
  const { comparison } = open;
  return comparison.frameAt(await context.drive(comparison.reach(stop)));
}
