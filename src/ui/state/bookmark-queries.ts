// Finds a run's bookmarks by branch and position.
import type { EventNumber } from '../../base/index.ts';
import type { BookmarkViewModel, BranchViewModel, RunViewModel } from '../../runtime/host/protocol.ts';
import { compareBookmarkPositions, type BookmarkLocation } from '../../core/history/run-annotations.ts';
import { compareToPlayhead, sequenceAround, type SequenceFrame } from '../../core/view/board/sequence.ts';

type Run = Pick<RunViewModel, 'bookmarks' | 'branches'>;

/** The current path is the current branch, plus each ancestor up to the fork. Maps each branch on it to its last event on that path. */
function currentPathOf(branches: readonly BranchViewModel[]): ReadonlyMap<number, EventNumber> {
  const path = new Map<number, EventNumber>();
  let limit = Infinity;
  for (let b = branches.find((x) => x.current); b !== undefined; b = branches.find((x) => x.id === b!.parent)) {
    if (path.has(b.id)) break;
    path.set(b.id, limit);
    limit = Math.min(limit, b.forkEvent);
  }
  return path;
}

export const isOnCurrentBranchPath = ({ branches }: Run, { branch, event }: Pick<BookmarkViewModel, 'branch' | 'event'>): boolean =>
  event <= (currentPathOf(branches).get(branch) ?? -1);

/** Returns the oldest branch on the current path that has the event. */
export const branchOfEvent = ({ branches }: Run, event: EventNumber): number =>
  [...currentPathOf(branches)].findLast(([, last]) => event <= last)![0];

/** Returns the bookmarks on the current branch and on its ancestors up to each fork, in order. */
export function bookmarksOnBranchPath({ bookmarks, branches }: Run, { includeSkipped = false } = {}): readonly BookmarkViewModel[] {
  const path = currentPathOf(branches);
  return bookmarks.filter((b) => b.event <= (path.get(b.branch) ?? -1) && (includeSkipped || !b.skipped)).sort(compareBookmarkPositions);
}

export const bookmarkAt = (run: Run, frame: SequenceFrame): BookmarkViewModel | undefined =>
  sequenceAround(frame, bookmarksOnBranchPath(run)).current?.stop ?? undefined;

/** Returns the next or previous bookmark in the current branch's history, relative to the displayed step. */
export function findAdjacentBookmark(run: Run, frame: SequenceFrame, direction: 1 | -1): BookmarkViewModel | undefined {
  const order = ({ event, step = 0 }: BookmarkViewModel): number => compareToPlayhead({ event, index: step }, frame);
  const bookmarks = bookmarksOnBranchPath(run);
  return direction === 1 ? bookmarks.find((b) => order(b) > 0) : bookmarks.findLast((b) => order(b) < 0);
}

/** Returns where the class starts, or undefined if the run is no lecture. A run with questions must not open on their answers. */
export function findLectureStart(run: RunViewModel | null): BookmarkLocation | undefined {
  if (run === null || assignedBookmark(run) !== undefined) return undefined;
  const bookmarks = bookmarksOnBranchPath(run);
  if (run.lecture !== undefined) return bookmarks[0];
  return bookmarks.some(({ question }) => question !== undefined) ? { branch: branchOfEvent(run, 0), event: 0 } : undefined;
}

/** Lists the lecture's selected steps that are not on the current branch, for example after Undo or an action at an earlier step. */
export const listUnreachedSteps = (run: RunViewModel | null): readonly BookmarkViewModel[] =>
  run?.lecture === undefined ? [] : run.bookmarks.filter((bookmark) => !bookmark.skipped && !isOnCurrentBranchPath(run, bookmark));

/** Returns the bookmark that holds the run's assignment. */
export const assignedBookmark = (run: RunViewModel | null): BookmarkViewModel | undefined =>
  run?.bookmarks.find((b) => b.assignment !== undefined);
