// Decides which changes of the page add an entry to the browser's history, and which entries Back skips.
import * as v from 'valibot';

/** The parts of the page's state that Back and Forward restore. */
const PagePlace = v.object({
  /** ID of the open run. */
  run: v.string(),
  /** ID of the open lesson, or ''. */
  lesson: v.string(),
  /** Name of the open dialog, or null. */
  dialog: v.nullable(v.string()),
  /** Name of the drawer that covers the page on a phone, or null. */
  sheet: v.nullable(v.string()),
});
export type PagePlace = v.InferOutput<typeof PagePlace>;

/** The value of `history.state`. It survives a reload, so another version of Synod may have written it. */
const HistoryEntry = v.object({
  /** Increases by one with each entry, and so gives the direction of a traversal. */
  index: v.number(),
  /** Identifies the page load that wrote the entry. */
  pageLoad: v.number(),
  openedBy: v.picklist(['link', 'run', 'dialog', 'sheet']),
  place: PagePlace,
  /** URL fragment of the run and playhead. The address bar differs from it in a lesson, an exercise or a course item. */
  position: v.string(),
});
export type HistoryEntry = v.InferOutput<typeof HistoryEntry>;

export const parseHistoryEntry = (state: unknown): HistoryEntry | null => (v.is(HistoryEntry, state) ? state : null);

/** A lesson counts as one place, although its steps replace the run. */
export const isSameRunOrLesson = (a: PagePlace, b: PagePlace): boolean => a.lesson === b.lesson && (a.lesson !== '' || a.run === b.run);

/** Whether the entry was added for a dialog or sheet that is closed in `place`. */
const isObsolete = ({ openedBy }: HistoryEntry, place: PagePlace): boolean =>
  (openedBy === 'dialog' || openedBy === 'sheet') && place[openedBy] === null;

function findOpened(before: PagePlace, now: PagePlace): HistoryEntry['openedBy'] | null {
  if (!isSameRunOrLesson(before, now)) return 'run';
  if (before.dialog === null && now.dialog !== null) return 'dialog';
  return before.sheet === null && now.sheet !== null ? 'sheet' : null;
}

/**
 * Returns the entry for a new place. A higher index means that the entry must be pushed. Closing a dialog does not call `history.back()`,
 * which would race with whatever the dialog opens. Its entry becomes obsolete instead, and the next place reuses it.
 */
export function nextHistoryEntry(entry: HistoryEntry, place: PagePlace): HistoryEntry {
  const openedBy = findOpened(entry.place, place);
  if (openedBy === null) return { ...entry, place };
  const isReusable = isObsolete(entry, entry.place) || isObsolete(entry, place);
  return { ...entry, place, openedBy, index: isReusable ? entry.index : entry.index + 1 };
}

/** Whether Back from an obsolete entry must go further, because `to` would change nothing or would reopen a closed sheet. */
export function shouldSkipHistoryEntry(from: HistoryEntry, to: HistoryEntry, place: PagePlace): boolean {
  const closesSheet = place.sheet !== null && to.place.sheet === null;
  return to.index < from.index && isObsolete(from, place) && isSameRunOrLesson(place, to.place) && !closesSheet;
}
