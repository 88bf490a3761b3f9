// The cues of a lecture are the run's bookmarks: which one the class sees at a moment, and which comes next. Questions only.
import type { BookmarkQuestion } from '../../../core/history/about.ts';
import type { EventNumber } from '../../../base/units.ts';
import type { BookmarkFrame, RunFrame } from '../../../runtime/host/protocol.ts';
import { bookmarksOnWay } from '../../../ui/state/bookmarks-on-way.ts';

type Run = Pick<RunFrame, 'bookmarks' | 'branches'>;

export const keyOf = ({ branch, event }: Pick<BookmarkFrame, 'branch' | 'event'>): string => `${branch} ${event}`;

/** The last one that has been come to on the way that is shown: its question stands until the next. */
export const cueAt = (run: Run, event: EventNumber): BookmarkFrame | undefined => bookmarksOnWay(run).findLast((b) => b.event <= event);

/**
 * The next one. Where the lecturer has acted in the past, a branch has begun that has none: then those of `planned`, the branch that the lecture
 * follows, go on after the last one shown.
 */
export function cueAfter(run: Run, event: EventNumber, planned: number | null): BookmarkFrame | undefined {
  const next = bookmarksOnWay(run).find((b) => b.event > event);
  const last = cueAt(run, event);
  if (next !== undefined || last === undefined) return next;
  const way = bookmarksOnWay({ ...run, branches: run.branches.map((b) => ({ ...b, current: b.id === planned })) });
  const place = way.findIndex((b) => keyOf(b) === keyOf(last));
  return place < 0 ? undefined : way[place + 1];
}

/** What the class reads beside the cluster. */
export interface ClassView {
  /** Of the cue, at its own moment; otherwise null: what happens is told. */
  readonly sentence: string | null;
  readonly question: BookmarkQuestion | null;
  /** How many characters it has with its answer: its letters are as large before the answer is shown as after. */
  readonly length: number;
  readonly revealed: boolean;
  /** The cluster is not shown. */
  readonly blank?: true;
}

export const NOTHING_ASKED: ClassView = { sentence: null, question: null, length: 0, revealed: false };
export const BETWEEN_RUNS: ClassView = { ...NOTHING_ASKED, sentence: 'The cluster is starting.', blank: true };

/** Until it is revealed, nothing of the answer is in it. */
export function classView(run: Run, event: EventNumber, revealed: readonly string[]): ClassView {
  const cue = cueAt(run, event);
  if (cue === undefined) return NOTHING_ASKED;
  const shown = revealed.includes(keyOf(cue));
  const { question = null } = cue;
  return {
    sentence: cue.event === event ? cue.title : null,
    question:
      question === null || shown
        ? question
        : { ask: question.ask, answers: question.answers.map((a) => ({ ...a, right: false })), why: '' },
    length: question === null ? 0 : lengthOf(question),
    revealed: shown,
  };
}

const lengthOf = ({ ask, answers, why }: BookmarkQuestion): number => [ask, why, ...answers.map((a) => a.text)].join('').length;
