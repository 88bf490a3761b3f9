import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../base/index.ts';
import {
  ANNOTATION_LIMITS,
  pickBookmarkFields,
  pickAnnotations,
  appendBookmarksToNotes,
  type RunAnnotations,
  type Bookmark,
} from './run-annotations.ts';

/** A bookmark with its virtual time, which is known once its event has been executed. */
export interface BookmarkWithTime extends Bookmark {
  readonly at: Micros;
}

const keyOf = (branch: number, event: EventNumber): string => `${branch} ${event}`;

/** The editable title, author, notes and bookmarks of a run. Owned by the timeline. */
export class AnnotationStore {
  title: string;
  author: string;
  notes: string;
  notation: string;
  private readonly placed = new Map<string, BookmarkWithTime>();
  /** Bookmarks whose event has not been executed yet. */
  private readonly pending = new Map<string, Bookmark>();

  constructor({ title, author, notes, bookmarks, notation = '' }: RunAnnotations) {
    this.title = title;
    this.author = author;
    this.notes = notes;
    this.notation = notation;
    for (const b of bookmarks) this.pending.set(keyOf(b.branch, b.event), b);
    for (const b of bookmarks) this.resolveTime(b.branch, 0, 0);
  }

  /** Returns the annotations as plain data, with bookmarks sorted by branch and event. */
  about(): RunAnnotations {
    const { title, author, notes, notation } = this;
    const bookmarks = [...this.placed.values(), ...this.pending.values()].sort(compareBookmarks).map(pickBookmarkFields);
    return pickAnnotations({ title, author, notes, notation, bookmarks });
  }

  /** Returns the bookmarks whose time is known, sorted by branch and event. */
  bookmarks(): readonly BookmarkWithTime[] {
    return [...this.placed.values()].sort(compareBookmarks);
  }

  at(branch: number, event: EventNumber): BookmarkWithTime | undefined {
    return this.placed.get(keyOf(branch, event));
  }

  /** Adds a bookmark, or replaces the bookmark at the same point. */
  put(bookmark: BookmarkWithTime): Result<null> {
    const key = keyOf(bookmark.branch, bookmark.event);
    if (!this.placed.has(key) && this.placed.size >= ANNOTATION_LIMITS.bookmarks)
      return errorResult(`The run has ${ANNOTATION_LIMITS.bookmarks} bookmarks; remove one before you add another.`);
    this.placed.set(key, bookmark);
    return ok(null);
  }

  remove(branch: number, event: EventNumber): Result<BookmarkWithTime> {
    const found = this.at(branch, event);
    if (found === undefined) return errorResult(`There is no bookmark at event ${event} of branch ${branch}.`);
    this.placed.delete(keyOf(branch, event));
    return ok(found);
  }

  /** Records the time of any pending bookmark at this event. Called for every newly executed event, so it must be cheap. */
  resolveTime(branch: number, event: EventNumber, time: Micros): void {
    const found = this.pending.size === 0 ? undefined : this.pending.get(keyOf(branch, event));
    if (found === undefined) return;
    this.pending.delete(keyOf(branch, event));
    this.placed.set(keyOf(branch, event), { ...found, at: time });
  }

  /** Returns the bookmarks whose event has not been executed yet. */
  unplaced(): readonly Bookmark[] {
    return [...this.pending.values()];
  }

  /** Drops the bookmarks of a deleted branch. */
  forget(branch: number): void {
    for (const bookmarks of [this.placed, this.pending]) for (const [key, b] of bookmarks) if (b.branch === branch) bookmarks.delete(key);
  }

  /** Call after restoring a run. Moves bookmarks whose event was never executed into the run's notes. */
  settle(): void {
    this.notes = appendBookmarksToNotes(this.notes, [...this.pending.values()].sort(compareBookmarks));
    this.pending.clear();
  }
}

const compareBookmarks = (a: Bookmark, b: Bookmark): number => a.branch - b.branch || a.event - b.event;
