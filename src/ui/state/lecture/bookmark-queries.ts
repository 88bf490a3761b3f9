// Finds a run's bookmarks by branch and position.
import type { EventNumber } from '../../../base/index.ts';
import type { BookmarkViewModel, RunViewModel } from '../../../runtime/host/protocol.ts';
import {
  branchPathOf,
  findLecture,
  findRunStart,
  isOnBranchPath,
  isPlainRun,
  listPathBookmarks,
  listStops,
  type Lecture,
} from '../../../core/history/lecture.ts';
import type { BookmarkLocation, BranchPoint } from '../../../core/history/run-annotations.ts';
import { compareToPlayhead, positionOfStop, sequenceAround, type SequenceFrame } from '../../../core/view/board/sequence.ts';

type Run = Pick<RunViewModel, 'bookmarks' | 'branches'>;

export const currentBranchOf = ({ branches }: Run): number => branches.find(({ current }) => current)!.id;

const currentPathOf = (run: Run): ReadonlyMap<number, EventNumber> => branchPathOf(run.branches, currentBranchOf(run));

export const isOnCurrentBranchPath = (run: Run, point: BranchPoint): boolean => isOnBranchPath(run.branches, currentBranchOf(run), point);

/** Returns the oldest branch on the current path that has the event. */
export const branchOfEvent = (run: Run, event: EventNumber): number => [...currentPathOf(run)].findLast(([, last]) => event <= last)![0];

/** Returns the bookmarks on the current branch and on its ancestors up to each fork, in order. */
export const bookmarksOnBranchPath = (run: Run, { includeSkipped = false } = {}): readonly BookmarkViewModel[] =>
  listPathBookmarks(run, currentBranchOf(run)).filter(({ skipped }) => includeSkipped || !skipped);

export const lectureOf = (run: RunViewModel): Lecture<BookmarkViewModel> => findLecture({ ...run, current: currentBranchOf(run) });

export const startOf = (run: RunViewModel): BookmarkLocation => findRunStart({ ...run, current: currentBranchOf(run) });

/** Returns the selected steps of any branch, in order. */
export const listStopsOfBranch = (run: Run | null, branch: number): readonly BookmarkViewModel[] =>
  run === null ? [] : listStops(run, branch);

export const bookmarkAt = (run: Run, frame: SequenceFrame): BookmarkViewModel | undefined =>
  sequenceAround(frame, bookmarksOnBranchPath(run)).current?.stop ?? undefined;

/** Returns the next or previous bookmark in the current branch's history, relative to the displayed step. */
export function findAdjacentBookmark(run: Run, frame: SequenceFrame, direction: 1 | -1): BookmarkViewModel | undefined {
  const order = (bookmark: BookmarkViewModel): number => compareToPlayhead(positionOfStop(bookmark), frame);
  const bookmarks = bookmarksOnBranchPath(run);
  return direction === 1 ? bookmarks.find((b) => order(b) > 0) : bookmarks.findLast((b) => order(b) < 0);
}

/** Returns the next selected step. At the end of a detour, that is the first step of the lecture that the detour has left out. */
export const findUpcomingStop = (run: RunViewModel, frame: SequenceFrame): BookmarkViewModel | undefined =>
  findAdjacentBookmark(run, frame, 1) ?? lectureOf(run).stops.find((stop) => !isOnCurrentBranchPath(run, stop));

/** Returns where the class starts, or undefined if the run is no lecture. */
export function findLectureStart(run: RunViewModel | null): BookmarkLocation | undefined {
  if (run === null || assignedBookmark(run) !== undefined) return undefined;
  return isPlainRun(lectureOf(run)) ? undefined : startOf(run);
}

/** Lists the selected steps that are not on the lecture's branch. */
export function listUnreachedSteps(run: RunViewModel | null): readonly BookmarkViewModel[] {
  if (run === null || (run.lecture ?? run.lectureEnd) === undefined) return [];
  const { stops } = lectureOf(run);
  return run.bookmarks.filter((bookmark) => !bookmark.skipped && !stops.includes(bookmark));
}

/** Returns the bookmark that holds the run's assignment. */
export const assignedBookmark = (run: RunViewModel | null): BookmarkViewModel | undefined =>
  run?.bookmarks.find((b) => b.assignment !== undefined);
