import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../base/index.ts';
import { ANNOTATION_LIMITS, pickBookmarkFields, pickAnnotations, appendBookmarksToNotes } from './run-annotations.ts';
import type { RunAnnotations, Bookmark } from './run-annotations.ts';

/** A bookmark with its virtual time, which is known once its event has been executed. */
export interface BookmarkWithTime extends Bookmark {
  readonly at: Micros;
}

type ByBranchAndEvent<T> = Map<number, Map<EventNumber, T>>;

/** The editable title, author, notes and bookmarks of a run. Owned by the timeline. */
export class AnnotationStore {
  title: string;
  author: string;
  notes: string;
  notation: string;
  private readonly placed: ByBranchAndEvent<BookmarkWithTime> = new Map();
  /** Bookmarks whose event has not been executed yet. */
  private readonly pending: ByBranchAndEvent<Bookmark> = new Map();

  constructor({ title, author, notes, bookmarks, notation = '' }: RunAnnotations) {
    this.title = title;
    this.author = author;
    this.notes = notes;
    this.notation = notation;
    for (const b of bookmarks) {
      if (b.event === 0) at(this.placed, b.branch).set(0, { ...b, at: 0 });
      else at(this.pending, b.branch).set(b.event, b);
    }
  }

  /** Returns the annotations as plain data, with bookmarks sorted by branch and event. */
  about(): RunAnnotations {
    const { title, author, notes, notation } = this;
    const all = [...allValues<Bookmark>(this.placed), ...allValues(this.pending)].sort(compareBookmarks);
    return pickAnnotations({ title, author, notes, notation, bookmarks: all.map(pickBookmarkFields) });
  }

  /** Returns the bookmarks whose time is known, sorted by branch and event. */
  bookmarks(): readonly BookmarkWithTime[] {
    return allValues(this.placed).sort(compareBookmarks);
  }

  at(branch: number, event: EventNumber): BookmarkWithTime | undefined {
    return this.placed.get(branch)?.get(event);
  }

  /** Adds a bookmark, or replaces the bookmark at the same point. */
  put(bookmark: BookmarkWithTime): Result<null> {
    const { branch, event } = bookmark;
    const isNew = this.at(branch, event) === undefined;
    if (isNew && allValues(this.placed).length >= ANNOTATION_LIMITS.bookmarks)
      return errorResult(`The run has ${ANNOTATION_LIMITS.bookmarks} bookmarks; remove one before you add another.`);
    at(this.placed, branch).set(event, bookmark);
    return ok(null);
  }

  remove(branch: number, event: EventNumber): Result<BookmarkWithTime> {
    const found = this.at(branch, event);
    if (found === undefined) return errorResult(`There is no bookmark at event ${event} of branch ${branch}.`);
    this.placed.get(branch)!.delete(event);
    return ok(found);
  }

  /** Records the time of any pending bookmark at this event. Called for every newly executed event, so it must be cheap. */
  resolveTime(branch: number, event: EventNumber, time: Micros): void {
    const found = this.pending.size === 0 ? undefined : this.pending.get(branch)?.get(event);
    if (found === undefined) return;
    this.pending.get(branch)!.delete(event);
    at(this.placed, branch).set(event, { ...found, at: time });
  }

  /** Returns the bookmarks whose event has not been executed yet. */
  unplaced(): readonly Bookmark[] {
    return allValues(this.pending);
  }

  /** Drops the bookmarks of a deleted branch. */
  forget(branch: number): void {
    this.placed.delete(branch);
    this.pending.delete(branch);
  }

  /** Call after restoring a run. Moves bookmarks whose event was never executed into the run's notes. */
  settle(): void {
    this.notes = appendBookmarksToNotes(this.notes, allValues(this.pending).sort(compareBookmarks));
    this.pending.clear();
  }
}

const compareBookmarks = (a: Bookmark, b: Bookmark): number => a.branch - b.branch || a.event - b.event;

const allValues = <T>(byBranch: ByBranchAndEvent<T>): T[] => [...byBranch.values()].flatMap((events) => [...events.values()]);

function at<T>(byBranch: ByBranchAndEvent<T>, branch: number): Map<EventNumber, T> {
  let events = byBranch.get(branch);
  if (events === undefined) byBranch.set(branch, (events = new Map()));
  return events;
}
