// Recognizes copies that have no record of their origin: those that release 0.2.0 opened from a course, and attempts at an assignment that
// releases up to 0.5.0 opened from a file or a link.
import { withoutPlaybackInputs, type Run } from '../../../../core/history/run.ts';
import { printAssignment } from '../../../../core/scenario/assignment.ts';
import { openBrowserRunLibrary } from '../../../../runtime/storage/browser.ts';
import { nullIfRejected } from '../../homework/job/load-assignment.ts';
import { containsHistory, containsPoint, hasOwnWork, isAtSamePosition } from '../model/merge-run.ts';
import { findTask, readCourseTrace, startingTraceOf } from './correct-run.ts';

interface PublishedTrace {
  readonly id: string;
  readonly text: string;
}

export interface FoundCopy {
  readonly run: string;
  readonly item: string;
  readonly hasWork: boolean;
  readonly matchedBy: 'content' | 'title';
}

/** Returns null if the run is not a copy. */
function matchCopy(run: Run, published: Run): FoundCopy['matchedBy'] | null {
  const [own, task] = [findTask(run), findTask(published)];
  if (own !== null && task !== null) {
    // The use of a solver is recorded in the student's bookmark.
    const [ownText, text] = [own, task].map(({ solversUsed: _solversUsed, ...assignment }) => printAssignment(assignment));
    const hasSameTask = ownText === text && containsPoint(published, run, own.bookmark);
    if (hasSameTask) return 'content';
    return own.bookmark.title === task.bookmark.title ? 'title' : null;
  }
  // The teacher's original has private notes in the published bookmarks.
  const isOriginal = run.bookmarks.some((b) => b.text !== '' && published.bookmarks.some((other) => isAtSamePosition(b, other)));
  return own === task && run.title === published.title && !isOriginal && containsHistory(run, published) ? 'content' : null;
}

function hasWork(run: Run, published: Run): boolean {
  if (findTask(run) === null) return hasOwnWork(run, published);
  return (
    run.author !== '' || run.notes !== '' || [...withoutPlaybackInputs(run).journal.values()].flat().length > (run.header.scripted ?? 0)
  );
}

/** A run that matches several items belongs to none. */
export function matchCopies(runs: ReadonlyMap<string, Run>, items: readonly PublishedTrace[]): readonly FoundCopy[] {
  const copies = [...runs].flatMap(([runId, run]) => {
    const matches = items.flatMap(({ id, text }) => {
      const published = nullIfRejected(() => readCourseTrace(startingTraceOf(text, run.header.student)).run);
      if (published === null) return [];
      const matchedBy = matchCopy(run, published);
      return matchedBy === null ? [] : [{ run: runId, item: id, hasWork: hasWork(run, published), matchedBy }];
    });
    return matches.length === 1 ? matches : [];
  });
  // Each visit made a new copy, and an untouched one must not hide the student's work.
  return copies.filter((copy) => copy.hasWork || !copies.some((other) => other.item === copy.item && other.hasWork));
}

interface CopySearch {
  readonly home: string;
  readonly runs: readonly string[];
  readonly items: readonly PublishedTrace[];
}

export async function findCourseCopies({ home, runs, items }: CopySearch): Promise<readonly FoundCopy[]> {
  const library = openBrowserRunLibrary(home);
  const readable = new Map<string, Run>();
  for (const id of runs) {
    const run = await library.read(id).catch(() => null);
    if (run !== null) readable.set(id, { ...run, current: run.cut.branch });
  }
  return matchCopies(readable, items);
}
