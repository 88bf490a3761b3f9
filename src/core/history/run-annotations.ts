// User-written annotations of a run: title, author, notes, the lecture and notation. They are stored and exported with the run but never
// affect the simulation.
import type { EventNumber } from '../../base/index.ts';
import type { Conclusion } from './question-conclusions.ts';
import { compareStepPositions, positionOfStop } from './step-position.ts';

/** The content of the board: the cluster and the log, one of them, the space-time diagram, or a chart. */
export const BOARD_VIEWS = ['both', 'records', 'cluster', 'log', 'space-time', 'chart'] as const;
export type BoardView = (typeof BOARD_VIEWS)[number];

/** Whether the view has the cluster beside the disks. Under load, it zooms out. */
export const isSplitView = (view: BoardView): boolean => view === 'both' || view === 'records';

/** What a lecture shows: only the bookmarks, or also the steps between them. */
export const LECTURE_CONTENTS = ['bookmarks', 'steps'] as const;
export type LectureContent = (typeof LECTURE_CONTENTS)[number];

/** A selected step of the run's lecture, or the plain state after `event` events of a branch. */
export interface Bookmark {
  /** Branch ID. If several branches share the bookmarked event, this is the oldest branch. */
  readonly branch: number;
  readonly event: EventNumber;
  /** The caption, which the class sees. */
  readonly title: string;
  /** Set until the teacher edits the title. The step's headline is then shown instead, so that it follows the notation. */
  readonly generatedTitle?: true;
  /** Public text below the caption. It replaces the step's explanation, even if it is empty. */
  readonly explanation?: string;
  /** The teacher's private note, or an assignment. */
  readonly text: string;
  readonly question?: BookmarkQuestion;
  /** The board's content at this bookmark. Defaults to `both`. */
  readonly view?: BoardView;
  /** Which of the event's steps the board draws. If absent, the board draws the plain state. */
  readonly step?: number;
  /** One of that step's substeps, counted from 1. If absent, the board draws the whole step. */
  readonly substep?: number;
  /** Set if the teacher has deselected the step. Only the editor shows such a bookmark. */
  readonly skipped?: true;
}

/** The state after `event` events of a branch. */
export type BranchPoint = Pick<Bookmark, 'branch' | 'event'>;

/**
 * Ties a lecture to a branch, whichever branch is current. While the lecture is a draft, it has no `event`, and grows with that branch.
 * The event is stored once the lecture is presented or made a part. From then on, an action on that branch forks.
 */
export interface LectureEnd {
  readonly branch: number;
  readonly event?: EventNumber;
}

export type BookmarkLocation = Pick<Bookmark, 'branch' | 'event' | 'step' | 'substep'>;

/** Orders the bookmarks of one branch path. */
export const compareBookmarkPositions = (a: Omit<BookmarkLocation, 'branch'>, b: Omit<BookmarkLocation, 'branch'>): number =>
  compareStepPositions(positionOfStop(a), positionOfStop(b));

/** A run has at most one bookmark with each key. */
export const bookmarkKeyOf = ({ branch, event, step = 0, substep }: BookmarkLocation): string =>
  [branch, event, ...(substep !== undefined ? [step, substep] : step === 0 ? [] : [step])].join('.');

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

/** The prose of the scenario from which a run was opened. */
export interface Introduction {
  /** The event of the first branch at which the scenario opens. */
  readonly event: EventNumber;
  /** The caption at that event. May be empty. */
  readonly description: string;
  readonly suggestions: readonly string[];
}

export interface RunAnnotations {
  readonly title: string;
  readonly author: string;
  readonly notes: string;
  /** The text of bookmarks whose event no longer exists. It is private, because it has their notes and answers. */
  readonly privateNotes?: string;
  /** A student's rule code for an assignment of levels. The run's nodes do not execute it. */
  readonly submittedCode?: string;
  /** Sorted by branch and position. */
  readonly bookmarks: readonly Bookmark[];
  /** Set once the teacher has selected steps. The run then opens at its first bookmark. Without it, a lecture shows all steps. */
  readonly lecture?: LectureContent;
  /** Read it with `findLecture`. */
  readonly lectureEnd?: LectureEnd | undefined;
  /** The notation in which the run is displayed, in the syntax of `parseNotation`. */
  readonly notation?: string;
  readonly introduction?: Introduction | undefined;
}

/** Maximum lengths in characters. `bookmarks`, `answers` and `suggestions` are maximum counts. */
export const ANNOTATION_LIMITS = {
  title: 200,
  author: 200,
  notes: 20_000,
  submittedCode: 20_000,
  bookmarks: 200,
  bookmarkTitle: 120,
  bookmarkText: 2_000,
  explanation: 400,
  ask: 200,
  answers: 6,
  answer: 120,
  why: 300,
  introductionText: 2_000,
  suggestions: 50,
} as const;

export const makeRunAnnotations = (title: string, notation = ''): RunAnnotations =>
  pickAnnotations({ title, author: '', notes: '', bookmarks: [], notation });

/** Copies only the annotation fields from a larger object. */
export const pickAnnotations = ({
  title,
  author,
  notes,
  privateNotes,
  submittedCode,
  bookmarks,
  lecture,
  lectureEnd,
  notation = '',
  introduction,
}: RunAnnotations): RunAnnotations => ({
  title,
  author,
  notes,
  bookmarks,
  ...(notation !== '' && { notation }),
  ...(lecture && { lecture }),
  ...(lectureEnd && { lectureEnd }),
  ...(privateNotes && { privateNotes }),
  ...(submittedCode && { submittedCode }),
  ...(introduction && { introduction }),
});

/** Copies only the bookmark fields from a larger object. */
export const pickBookmarkFields = ({
  branch,
  event,
  title,
  text,
  question,
  view,
  step,
  substep,
  generatedTitle,
  explanation,
  skipped,
}: Bookmark): Bookmark => ({
  branch,
  event,
  title,
  text,
  ...(question === undefined ? {} : { question }),
  ...(view === undefined ? {} : { view }),
  ...(step === undefined ? {} : { step }),
  ...(substep === undefined ? {} : { substep }),
  ...(generatedTitle && { generatedTitle }),
  ...(explanation === undefined ? {} : { explanation }),
  ...(skipped && { skipped }),
});

/** Formats a bookmark's question and answers as one line. Returns '' if there is no question. */
export function formatBookmarkQuestion({ question }: Bookmark): string {
  if (question === undefined) return '';
  const answers = question.answers.map((a) => `${a.text}${a.right ? ' (right)' : ''}`).join(' · ');
  return [question.ask, answers, question.why].filter(Boolean).join(' — ');
}

/** Returns the private notes with the text of bookmarks whose event no longer exists, as far as it fits. */
export function appendBookmarksToNotes(notes: string | undefined, orphaned: readonly Bookmark[]): string {
  let extended = notes ?? '';
  for (const b of orphaned) {
    const body = [b.explanation, b.text, formatBookmarkQuestion(b)].filter(Boolean).join('\n');
    const paragraph = `${extended === '' ? '' : '\n\n'}Lecture step at event ${b.event}, “${b.title}”${body === '' ? '.' : `: ${body}`}`;
    if (extended.length + paragraph.length <= ANNOTATION_LIMITS.notes) extended += paragraph;
  }
  return extended;
}

/** A browser may draw a line separator without any width. */
export const formatRunTitle = (title: string): string => title.replace(/[\p{Cc}\u2028\u2029]/gu, ' ') || 'Untitled run';
