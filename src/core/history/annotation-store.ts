import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../base/index.ts';
import {
  type LectureContent,
  type LectureEnd,
  type BookmarkLocation,
  compareBookmarkPositions,
  bookmarkKeyOf,
  ANNOTATION_LIMITS,
  pickBookmarkFields,
  pickAnnotations,
  appendBookmarksToNotes,
  type Introduction,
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
  privateNotes: string;
  submittedCode: string;
  notation: string;
  lecture: LectureContent | undefined;
  lectureEnd: LectureEnd | undefined;
  readonly introduction: Introduction | undefined;
  private readonly timedBookmarks = new Map<string, BookmarkWithTime>();
  /** Bookmarks whose event has not been executed yet, by branch and event. */
  private readonly pendingBookmarks = new Map<string, readonly Bookmark[]>();

  constructor({
    title,
    author,
    notes,
    privateNotes = '',
    submittedCode = '',
    bookmarks,
    lecture,
    lectureEnd,
    notation = '',
    introduction,
  }: RunAnnotations) {
    this.title = title;
    this.author = author;
    this.notes = notes;
    this.privateNotes = privateNotes;
    this.submittedCode = submittedCode;
    this.notation = notation;
    this.lecture = lecture;
    this.lectureEnd = lectureEnd;
    this.introduction = introduction;
    for (const b of bookmarks) {
      const key = keyOf(b.branch, b.event);
      this.pendingBookmarks.set(key, [...(this.pendingBookmarks.get(key) ?? []), b]);
    }
    for (const b of bookmarks) this.resolveTime(b.branch, 0, 0);
  }

  /** Returns the annotations as plain data, with bookmarks sorted by branch and event. */
  toAnnotations(): RunAnnotations {
    const { title, author, notes, privateNotes, submittedCode, notation, lecture, lectureEnd, introduction } = this;
    const bookmarks = [...this.timedBookmarks.values(), ...this.listPendingBookmarks()].sort(compareBookmarks).map(pickBookmarkFields);
    return pickAnnotations({
      title,
      author,
      notes,
      privateNotes,
      submittedCode,
      notation,
      lectureEnd,
      introduction,
      bookmarks,
      ...(lecture && { lecture }),
    });
  }

  /** Returns the bookmarks whose time is known, sorted by branch and event. */
  bookmarks(): readonly BookmarkWithTime[] {
    return [...this.timedBookmarks.values()].sort(compareBookmarks);
  }

  bookmarkAt(branch: number, event: EventNumber): BookmarkWithTime | undefined {
    return [...this.timedBookmarks.values()].find((b) => b.branch === branch && b.event === event);
  }

  /** Adds a bookmark, or replaces the bookmark at the same point. */
  put(bookmark: BookmarkWithTime): Result<null> {
    const key = bookmarkKeyOf(bookmark);
    if (!this.timedBookmarks.has(key) && this.timedBookmarks.size >= ANNOTATION_LIMITS.bookmarks)
      return errorResult(`The run has ${ANNOTATION_LIMITS.bookmarks} lecture steps; remove one before you add another.`);
    this.timedBookmarks.set(key, bookmark);
    return ok(null);
  }

  remove(location: BookmarkLocation): Result<BookmarkWithTime> {
    const { branch, event } = location;
    const found = this.timedBookmarks.get(bookmarkKeyOf(location));
    if (found === undefined) return errorResult(`There is no lecture step at event ${event} of branch ${branch}.`);
    this.timedBookmarks.delete(bookmarkKeyOf(location));
    return ok(found);
  }

  /** Records the time of any pending bookmark at this event. Called for every newly executed event, so it must be cheap. */
  resolveTime(branch: number, event: EventNumber, time: Micros): void {
    const found = this.pendingBookmarks.size === 0 ? undefined : this.pendingBookmarks.get(keyOf(branch, event));
    if (found === undefined) return;
    this.pendingBookmarks.delete(keyOf(branch, event));
    for (const bookmark of found) this.timedBookmarks.set(bookmarkKeyOf(bookmark), { ...bookmark, at: time });
  }

  /** Returns the bookmarks whose event has not been executed yet. */
  listPendingBookmarks(): readonly Bookmark[] {
    return [...this.pendingBookmarks.values()].flat();
  }

  /** Drops the bookmarks of a deleted branch. */
  removeBranchBookmarks(branch: number): void {
    for (const [key, b] of this.timedBookmarks) if (b.branch === branch) this.timedBookmarks.delete(key);
    for (const b of this.listPendingBookmarks()) if (b.branch === branch) this.pendingBookmarks.delete(keyOf(branch, b.event));
  }

  /** Call after restoring a run. Moves bookmarks whose event was never executed into the run's private notes. */
  movePendingToNotes(): void {
    this.privateNotes = appendBookmarksToNotes(this.privateNotes, this.listPendingBookmarks().toSorted(compareBookmarks));
    this.pendingBookmarks.clear();
  }
}

const compareBookmarks = (a: Bookmark, b: Bookmark): number => a.branch - b.branch || compareBookmarkPositions(a, b);
