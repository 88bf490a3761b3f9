// What people have written about a run: its title, who made it, notes, and bookmarks: moments with a title, a text and perhaps a question. Nothing
// of it changes what happens; everything of it is kept, saved and opened with the run. Values, and the bounds that they have everywhere.
import type { EventNumber } from '../../base/units.ts';

/** A moment that is worth showing: the one after `event` events of the branch. */
export interface Bookmark {
  /** The branch that the event is of; for a moment that several branches share, the eldest. */
  readonly branch: number;
  readonly event: EventNumber;
  /** In a lecture, the sentence that the class reads. */
  readonly title: string;
  /** In a lecture, the lecturer’s notes. */
  readonly text: string;
  readonly question?: BookmarkQuestion;
}

/** What is asked at the moment, before it is seen what happens. */
export interface BookmarkQuestion {
  readonly ask: string;
  /** None: the question is open. */
  readonly answers: readonly BookmarkAnswer[];
  /** The reason, which is told with the right answer; to an open question, the answer itself. */
  readonly why: string;
}

export interface BookmarkAnswer {
  readonly text: string;
  readonly right: boolean;
}

export interface About {
  readonly title: string;
  readonly author: string;
  readonly notes: string;
  /** By branch and event; no two at one moment. */
  readonly bookmarks: readonly Bookmark[];
}

/** In characters, and for bookmarks how many. */
export const ABOUT_LIMITS = {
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

/** A run about which only its title is known. */
export const onlyTitle = (title: string): About => ({ title, author: '', notes: '', bookmarks: [] });

/** That part of whatever has it. */
export const aboutOf = ({ title, author, notes, bookmarks }: About): About => ({ title, author, notes, bookmarks });

/** The bookmark alone, of whatever has more. */
export const bookmarkOf = ({ branch, event, title, text, question }: Bookmark): Bookmark => ({
  branch,
  event,
  title,
  text,
  ...(question === undefined ? {} : { question }),
});

/** The question in one line, with its answers; '' where there is none. */
export function questionLine({ question }: Bookmark): string {
  if (question === undefined) return '';
  const answers = question.answers.map((a) => `${a.text}${a.right ? ' (right)' : ''}`).join(' · ');
  return [question.ask, answers, question.why].filter(Boolean).join(' — ');
}

/**
 * Bookmarks whose moments are not there any more go into the notes, each as a paragraph, as far as there is room: what was written stays.
 * `left`: how many found none.
 */
export function intoNotes(about: About, homeless: readonly Bookmark[]): { readonly about: About; readonly left: number } {
  let { notes } = about;
  let left = 0;
  for (const b of homeless) {
    const words = [b.text, questionLine(b)].filter(Boolean).join('\n');
    const paragraph = `${notes === '' ? '' : '\n\n'}Bookmark at event ${b.event}, “${b.title}”${words === '' ? '.' : `: ${words}`}`;
    if (notes.length + paragraph.length > ABOUT_LIMITS.notes) left++;
    else notes += paragraph;
  }
  return { about: { ...about, notes, bookmarks: about.bookmarks.filter((b) => !homeless.includes(b)) }, left };
}
