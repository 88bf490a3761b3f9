// Finds a run's bookmarks by branch and position.
import type { EventNumber } from '../../base/index.ts';
import type { BookmarkViewModel, BranchViewModel, RunViewModel } from '../../runtime/host/protocol.ts';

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

/** Returns the bookmarks on the current branch and on its ancestors up to each fork, in event order. */
export function bookmarksOnBranchPath({ bookmarks, branches }: Run): readonly BookmarkViewModel[] {
  const path = currentPathOf(branches);
  return bookmarks.filter((b) => b.event <= (path.get(b.branch) ?? -1)).sort((a, b) => a.event - b.event);
}

/** Returns the bookmarks that are only on other branches. */
export function bookmarksOnOtherBranches(run: Run): readonly BookmarkViewModel[] {
  const onPath = new Set(bookmarksOnBranchPath(run));
  return run.bookmarks.filter((b) => !onPath.has(b));
}

export const bookmarkAt = (run: Run, event: EventNumber): BookmarkViewModel | undefined =>
  bookmarksOnBranchPath(run).find((b) => b.event === event);

/** Returns the next or previous bookmark in the current branch's history, relative to `event`. */
export function findAdjacentBookmark(run: Run, event: EventNumber, direction: 1 | -1): BookmarkViewModel | undefined {
  const path = bookmarksOnBranchPath(run);
  return direction === 1 ? path.find((b) => b.event > event) : path.findLast((b) => b.event < event);
}

/** Returns the bookmark that appears to hold an assignment. Only `parseAssignment` can tell for certain. */
export const assignedBookmark = (run: RunViewModel | null): BookmarkViewModel | undefined =>
  run?.bookmarks.find((b) => /^goal +\S/m.test(b.text));
