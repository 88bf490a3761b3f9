// Queries for bookmarks on the current path: the current branch, plus each ancestor up to the fork.
import type { EventNumber } from '../../base/units.ts';
import type { BookmarkFrame, BranchFrame, RunFrame } from '../../runtime/host/protocol.ts';

type Run = Pick<RunFrame, 'bookmarks' | 'branches'>;

/** Maps each branch on the current path to its last event on that path. */
function wayOf(branches: readonly BranchFrame[]): ReadonlyMap<number, EventNumber> {
  const way = new Map<number, EventNumber>();
  let limit = Infinity;
  for (let b = branches.find((x) => x.current); b !== undefined; b = branches.find((x) => x.id === b!.parent)) {
    if (way.has(b.id)) break;
    way.set(b.id, limit);
    limit = Math.min(limit, b.forkEvent);
  }
  return way;
}

export const isOnWay = ({ branches }: Run, { branch, event }: Pick<BookmarkFrame, 'branch' | 'event'>): boolean =>
  event <= (wayOf(branches).get(branch) ?? -1);

/** Returns the bookmarks on the current path, in event order. */
export function bookmarksOnWay({ bookmarks, branches }: Run): readonly BookmarkFrame[] {
  const way = wayOf(branches);
  return bookmarks.filter((b) => b.event <= (way.get(b.branch) ?? -1)).sort((a, b) => a.event - b.event);
}

/** Returns the bookmarks that are only on other branches. */
export function bookmarksElsewhere(run: Run): readonly BookmarkFrame[] {
  const here = new Set(bookmarksOnWay(run));
  return run.bookmarks.filter((b) => !here.has(b));
}

export const bookmarkAt = (run: Run, event: EventNumber): BookmarkFrame | undefined => bookmarksOnWay(run).find((b) => b.event === event);

/** Returns the next or previous bookmark on the current path, relative to `event`. */
export function bookmarkAfter(run: Run, event: EventNumber, direction: 1 | -1): BookmarkFrame | undefined {
  const way = bookmarksOnWay(run);
  return direction === 1 ? way.find((b) => b.event > event) : way.findLast((b) => b.event < event);
}
