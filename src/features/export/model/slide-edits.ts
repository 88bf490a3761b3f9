// Converts the slide edits of version 0.2.0 to bookmarks.
import type { EventNumber } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, type Bookmark } from '../../../core/history/run-annotations.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { attachStops } from '../../../core/view/board/sequence.ts';
import { positionKeyOf, type StepPosition } from '../../../core/view/board/step.ts';
import { applyBookmarkEdits, makeStepBookmark } from '../../bookmarks/model/edit-bookmark.ts';

/** A key is an event, the index of its step, and the step's kind, separated by spaces. */
export interface SlideEdits {
  readonly skipped: readonly string[];
  readonly captions: Readonly<Record<string, string>>;
}

export function parseSlideKey(key: string): StepPosition {
  const [event = 0, index = 0] = key.split(' ').map(Number);
  return { event, index };
}

/** Returns the bookmarks to store. If steps were skipped, every other step is selected. A caption whose step is gone marks its event. */
export function slideEditsToBookmarks(
  { skipped, captions }: SlideEdits,
  steps: readonly StepMarker[],
  bookmarks: readonly Bookmark[],
  branchOf: (event: EventNumber) => number,
): Bookmark[] {
  const skippedIds = new Set(skipped.map(parseSlideKey).map(positionKeyOf));
  const converted = new Map<string, Bookmark>();
  for (const { step, stop, ...position } of attachStops(steps, bookmarks)) {
    const isSelected =
      skipped.length > 0 && !skippedIds.has(positionKeyOf(position)) && step?.foldedInto === undefined && position.substep === undefined;
    if (stop !== null || isSelected) converted.set(positionKeyOf(position), stop ?? makeStepBookmark(branchOf(position.event), step!));
  }
  for (const [key, title] of Object.entries(captions).filter(([, caption]) => caption.trim() !== '')) {
    const { event, index } = parseSlideKey(key);
    const bookmark = converted.get(positionKeyOf({ event, index })) ?? { branch: branchOf(event), event, step: index, title, text: '' };
    converted.set(positionKeyOf({ event, index }), withCaption(bookmark, title));
  }
  return [...converted].map(([id, bookmark]) =>
    skippedIds.has(id) && parseAssignment(bookmark.text) === null ? { ...bookmark, skipped: true } : bookmark,
  );
}

/** A title that the caption replaces moves to the private note. */
function withCaption(bookmark: Bookmark, title: string): Bookmark {
  const text = `${bookmark.text}\nEarlier caption: ${bookmark.title}`.trim();
  const keepsTitle =
    !bookmark.generatedTitle &&
    bookmark.title !== title &&
    parseAssignment(bookmark.text) === null &&
    text.length <= ANNOTATION_LIMITS.bookmarkText;
  return applyBookmarkEdits(bookmark, { title, ...(keepsTitle && { text }) }, bookmark);
}
