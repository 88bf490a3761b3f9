// The job of the migration that recognizes the runs which release 0.2.0 opened from a course.
import { listWorkOnAssignment } from '../../../../core/documents/assignment-work.ts';
import { fingerprintOf, listWork } from '../../../../core/documents/work.ts';
import type { Run } from '../../../../core/history/run.ts';
import { readSiteRuns, type SiteRunSource } from '../../../../runtime/storage/read-site-runs.ts';
import { nullIfRejected } from '../../homework/job/load-assignment.ts';
import { containsHistory, isAtSamePosition } from '../model/merge-run.ts';
import { findTask, readCourseTrace, startingTraceOf } from './correct-run.ts';
import { hasSameTask } from './match-attempts.ts';

interface PublishedTrace {
  readonly id: string;
  readonly text: string;
}

interface FoundCopy {
  readonly run: string;
  readonly item: string;
  readonly hasWork: boolean;
  /** False if the copy may have an earlier version. */
  readonly isSameVersion: boolean;
}

/** Returns null if the run is not a copy. */
function matchCopy(run: Run, published: Run): Pick<FoundCopy, 'hasWork' | 'isSameVersion'> | null {
  const [own, task] = [findTask(run), findTask(published)];
  if (own !== null && task !== null) {
    const evidence = [hasSameTask(run, published), own.bookmark.title === task.bookmark.title];
    const hasWork = listWorkOnAssignment(run, own.bookmark).length > 0;
    return evidence.includes(true) ? { hasWork, isSameVersion: !evidence.includes(false) } : null;
  }
  // The teacher's original has private notes in the published bookmarks.
  const isOriginal = run.bookmarks.some((b) => b.text !== '' && published.bookmarks.some((other) => isAtSamePosition(b, other)));
  if (own !== task || run.title !== published.title || isOriginal || !containsHistory(run, published)) return null;
  const hasWork = listWork(fingerprintOf(run), fingerprintOf(published)).length > 0;
  return { hasWork, isSameVersion: !hasWork };
}

/** A run that matches several items belongs to none. */
export function matchCopies(runs: ReadonlyMap<string, Run>, items: readonly PublishedTrace[]): readonly FoundCopy[] {
  const copies = [...runs].flatMap(([runId, run]) => {
    const matches = items.flatMap(({ id, text }) => {
      const published = nullIfRejected(() => readCourseTrace(startingTraceOf(text, run.header.student)).run);
      const match = published && matchCopy(run, published);
      return match === null ? [] : [{ run: runId, item: id, ...match }];
    });
    return matches.length === 1 ? matches : [];
  });
  // Each visit made a new copy, and an untouched one must not hide the student's work.
  return copies.filter((copy) => copy.hasWork || !copies.some((other) => other.item === copy.item && other.hasWork));
}

interface CopySearch extends SiteRunSource {
  /** The IDs of the runs to leave out. */
  readonly recorded: readonly string[];
  readonly items: readonly PublishedTrace[];
}

export async function findUnrecordedCopies({ recorded, items, ...source }: CopySearch): Promise<readonly FoundCopy[]> {
  const { runs } = await readSiteRuns(source);
  return matchCopies(new Map([...runs].filter(([id]) => !recorded.includes(id))), items);
}
