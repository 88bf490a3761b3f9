// Tells by their content which stored attempts are attempts at a given version of an assignment.
import type { Run } from '../../../../core/history/run.ts';
import { printAssignment } from '../../../../core/scenario/assignment.ts';
import { openBrowserRunLibrary } from '../../../../runtime/storage/browser.ts';
import { containsPoint } from '../model/merge-run.ts';
import { findTask, readCourseTrace, startingTraceOf } from './correct-run.ts';
import { nullIfRejected } from '../../homework/job/load-assignment.ts';

type StoredRun = Omit<Run, 'current'>;

/** Ignores the title. `published` is the run from which this student starts. */
export function hasSameTask(run: StoredRun, published: Run): boolean {
  const [own, task] = [findTask(run), findTask(published)];
  if (own === null || task === null) return false;
  // The use of a solver is recorded in the student's bookmark.
  const [ownText, text] = [own, task].map(({ solversUsed: _solversUsed, ...assignment }) => printAssignment(assignment));
  return ownText === text && containsPoint(published, run, own.bookmark);
}

const isAttemptAt = (run: StoredRun, published: Run): boolean =>
  hasSameTask(run, published) && findTask(run)!.bookmark.title === findTask(published)!.bookmark.title;

interface AttemptSearch {
  readonly home: string;
  readonly runs: readonly string[];
  readonly trace: string;
}

export async function matchAttempts({ home, runs, trace }: AttemptSearch): Promise<string[]> {
  const library = openBrowserRunLibrary(home);
  const matching: string[] = [];
  for (const id of runs) {
    const run = await library.read(id).catch(() => null);
    const published = run && nullIfRejected(() => readCourseTrace(startingTraceOf(trace, run.header.student)).run);
    if (run !== null && published !== null && isAttemptAt(run, published)) matching.push(id);
  }
  return matching;
}
