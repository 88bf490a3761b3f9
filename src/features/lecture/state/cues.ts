// Queries for lecture steps, which are stored as the run's bookmarks.
import type { BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import type { EventNumber } from '../../../base/units.ts';
import type { BookmarkViewModel, RunViewModel } from '../../../runtime/host/protocol.ts';
import { bookmarksOnBranchPath } from '../../../ui/state/bookmark-path.ts';

type Run = Pick<RunViewModel, 'bookmarks' | 'branches'>;

export const lectureStepKey = ({ branch, event }: Pick<BookmarkViewModel, 'branch' | 'event'>): string => `${branch} ${event}`;

/** Returns the latest lecture step at or before `event` on the current branch. Its question stays visible until the next step. */
export const findCurrentLectureStep = (run: Run, event: EventNumber): BookmarkViewModel | undefined =>
  bookmarksOnBranchPath(run).findLast((b) => b.event <= event);

/**
 * Returns the next lecture step. If the lecturer has forked a branch with no further steps, falls back to `planned`, the branch that the
 * lecture was following.
 */
export function findNextLectureStep(run: Run, event: EventNumber, planned: number | null): BookmarkViewModel | undefined {
  const next = bookmarksOnBranchPath(run).find((b) => b.event > event);
  const last = findCurrentLectureStep(run, event);
  if (next !== undefined || last === undefined) return next;
  const plannedCues = bookmarksOnBranchPath({ ...run, branches: run.branches.map((b) => ({ ...b, current: b.id === planned })) });
  const index = plannedCues.findIndex((b) => lectureStepKey(b) === lectureStepKey(last));
  return index < 0 ? undefined : plannedCues[index + 1];
}

/** The text that the audience sees next to the cluster. */
export interface AudienceContent {
  /** The lecture step's title if the playhead is exactly at that step. If null, the current step or event is explained. */
  readonly sentence: string | null;
  readonly question: BookmarkQuestion | null;
  /** Character count including the answer, so that the font size does not change when it is revealed. */
  readonly length: number;
  readonly revealed: boolean;
  /** Set at a bookmark that shows the plain state, so that the board does not reveal a step. */
  readonly plain?: true;
  /** Hides the board from the audience. */
  readonly blank?: true;
}

export const EMPTY_AUDIENCE_CONTENT: AudienceContent = { sentence: null, question: null, length: 0, revealed: false };
export const LOADING_AUDIENCE_CONTENT: AudienceContent = { ...EMPTY_AUDIENCE_CONTENT, sentence: 'The cluster is starting.', blank: true };

/** Builds the audience content. The answer is omitted until it is revealed. */
export function buildAudienceContent(run: Run, event: EventNumber, revealed: readonly string[]): AudienceContent {
  const cue = findCurrentLectureStep(run, event);
  if (cue === undefined) return EMPTY_AUDIENCE_CONTENT;
  const shown = revealed.includes(lectureStepKey(cue));
  const { question = null } = cue;
  return {
    sentence: cue.event === event ? cue.title : null,
    question:
      question === null || shown
        ? question
        : { ask: question.ask, answers: question.answers.map((a) => ({ ...a, right: false })), why: '' },
    length: question === null ? 0 : lengthOf(question),
    revealed: shown,
    ...(cue.event === event && cue.step === undefined && { plain: true }),
  };
}

const lengthOf = ({ ask, answers, why }: BookmarkQuestion): number => [ask, why, ...answers.map((a) => a.text)].join('').length;
