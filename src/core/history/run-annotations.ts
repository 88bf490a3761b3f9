// User-written annotations of a run: title, author, notes, bookmarks and notation. They are stored and exported with the run but never
// affect the simulation.
import type { EventNumber } from '../../base/index.ts';
import type { Conclusion } from './question-conclusions.ts';

/** The content of the board: the cluster and the log, one of them, the space-time diagram, or a chart. */
export const BOARD_VIEWS = ['both', 'cluster', 'log', 'space-time', 'chart'] as const;
export type BoardView = (typeof BOARD_VIEWS)[number];

/** Marks the point after `event` events of a branch. */
export interface Bookmark {
  /** Branch ID. If several branches share the bookmarked event, this is the oldest branch. */
  readonly branch: number;
  readonly event: EventNumber;
  /** The bookmark's title, which the audience sees during a lecture. */
  readonly title: string;
  /** The bookmark's body, which serves as presenter notes during a lecture. */
  readonly text: string;
  readonly question?: BookmarkQuestion;
  /** The board's content at this bookmark. Defaults to `both`. */
  readonly view?: BoardView;
  /** Which of the event's steps the board draws. If absent, the board draws the plain state. */
  readonly step?: number;
}

/** A question asked at a bookmark, before the run continues. */
export interface BookmarkQuestion {
  readonly ask: string;
  /** Answer choices. Empty for an open-ended question. */
  readonly answers: readonly BookmarkAnswer[];
  /** Explanation shown with the correct answer. For an open-ended question, the answer itself. */
  readonly why: string;
  /** What the board hides until the answer is revealed. `hiddenByQuestion` supplies the default. */
  readonly hide?: readonly Conclusion[];
}

export interface BookmarkAnswer {
  readonly text: string;
  readonly right: boolean;
}

export interface RunAnnotations {
  readonly title: string;
  readonly author: string;
  readonly notes: string;
  /** Sorted by branch and event. At most one bookmark per point. */
  readonly bookmarks: readonly Bookmark[];
  /** The notation in which the run is displayed, in the syntax of `parseNotation`. */
  readonly notation?: string;
}

/** Maximum lengths in characters. `bookmarks` and `answers` are maximum counts. */
export const ANNOTATION_LIMITS = {
  title: 200,
  author: 200,
  notes: 20_000,
  bookmarks: 200,
  bookmarkTitle: 120,
  bookmarkText: 2_000,
  ask: 200,
  answers: 6,
  answer: 120,
  why: 300,
} as const;

export const makeRunAnnotations = (title: string, notation = ''): RunAnnotations =>
  pickAnnotations({ title, author: '', notes: '', bookmarks: [], notation });

/** Copies only the annotation fields from a larger object. */
export const pickAnnotations = ({ title, author, notes, bookmarks, notation = '' }: RunAnnotations): RunAnnotations => ({
  title,
  author,
  notes,
  bookmarks,
  ...(notation !== '' && { notation }),
});

/** Copies only the bookmark fields from a larger object. */
export const pickBookmarkFields = ({ branch, event, title, text, question, view, step }: Bookmark): Bookmark => ({
  branch,
  event,
  title,
  text,
  ...(question === undefined ? {} : { question }),
  ...(view === undefined ? {} : { view }),
  ...(step === undefined ? {} : { step }),
});

/** Formats a bookmark's question and answers as one line. Returns '' if there is no question. */
export function formatBookmarkQuestion({ question }: Bookmark): string {
  if (question === undefined) return '';
  const answers = question.answers.map((a) => `${a.text}${a.right ? ' (right)' : ''}`).join(' · ');
  return [question.ask, answers, question.why].filter(Boolean).join(' — ');
}

/** Returns the notes with the text of bookmarks whose event no longer exists, as far as it fits. */
export function appendBookmarksToNotes(notes: string, orphaned: readonly Bookmark[]): string {
  let extended = notes;
  for (const b of orphaned) {
    const body = [b.text, formatBookmarkQuestion(b)].filter(Boolean).join('\n');
    const paragraph = `${extended === '' ? '' : '\n\n'}Bookmark at event ${b.event}, “${b.title}”${body === '' ? '.' : `: ${body}`}`;
    if (extended.length + paragraph.length <= ANNOTATION_LIMITS.notes) extended += paragraph;
  }
  return extended;
}
