import type { BookmarkWithTime } from '../../../core/history/annotation-store.ts';
import { findAssignment } from '../../../core/scenario/find-assignment.ts';
import type { BookmarkViewModel } from '../protocol.ts';

/** Bookmarks are immutable, and every update of a playing run sends all of them. */
const viewModels = new WeakMap<BookmarkWithTime, BookmarkViewModel>();

export function toBookmarkViewModel(bookmark: BookmarkWithTime): BookmarkViewModel {
  if (!viewModels.has(bookmark)) {
    const assignment = findAssignment(bookmark.text);
    viewModels.set(bookmark, assignment === null ? bookmark : { ...bookmark, assignment });
  }
  return viewModels.get(bookmark)!;
}
