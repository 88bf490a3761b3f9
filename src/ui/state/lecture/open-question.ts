// The bookmark at the playhead, whether its question has been answered, and what an unanswered question hides. Self-study and lectures
// share this state, and every view that could give away the answer reads it.
import { create } from 'zustand';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { bookmarkAt } from './bookmark-queries.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { selectDisplayedRun, useRunState, type RunState } from '../engine/run-state.ts';
import { hiddenByQuestion } from '../../../core/view/board/conclusions.ts';
import type { Conclusion } from '../../../core/history/question-conclusions.ts';
import { getBookmarkResponses, respondToBookmark, useBookmarkResponses, type BookmarkResponse } from './responses.ts';
import { questionKeyOf } from '../../../core/documents/question-key.ts';

/**
 * `explanation` stands for the step's text and rule, "Why?" and the steps ahead. `global-view` stands for the views that cannot hide
 * one conclusion alone, such as the log panel.
 */
export type AnswerSource = 'explanation' | 'global-view' | 'events' | 'checks' | 'inspector';

export const HIDDEN_BY_QUESTION_MESSAGE = 'Hidden until the question is answered';
export const HIDDEN_EXPLANATION_MESSAGE = 'The explanation is hidden until the question is answered.';

export interface OpenQuestion {
  readonly hidden: readonly Conclusion[];
  /** The panels at which the author points. They stay visible. */
  readonly needs: readonly AnswerSource[];
}

/** A lesson's question, until it is answered or left. A bookmark's question follows from the playhead. */
export const useLessonQuestion = create<{ readonly question: OpenQuestion | null }>()(() => ({ question: null }));

const findOpenQuestion = (lessonQuestion: OpenQuestion | null, current: CurrentBookmark | null): OpenQuestion | null =>
  current?.isOpen === true ? { hidden: hiddenByQuestion(current.bookmark.question!), needs: [] } : lessonQuestion;

const useOpenQuestion = (): OpenQuestion | null => findOpenQuestion(useLessonQuestion().question, useCurrentBookmark());

function hides(source: AnswerSource, question: OpenQuestion | null): boolean {
  if (question === null || question.needs.includes(source)) return false;
  return source !== 'global-view' || question.hidden.length > 0;
}

export const isHiddenByQuestion = (source: AnswerSource): boolean =>
  hides(source, findOpenQuestion(useLessonQuestion.getState().question, getCurrentBookmark()));

export const useIsHiddenByQuestion = (source: AnswerSource): boolean => hides(source, useOpenQuestion());

/** Returns what the open question hides on the board, or null if no question is open. */
export const useHiddenConclusions = (): readonly Conclusion[] | null => useOpenQuestion()?.hidden ?? null;

export function findCurrentBookmark(state: Pick<RunState, 'run' | 'frame' | 'held'>): BookmarkViewModel | null {
  const [run, { frame }] = [selectDisplayedRun(state), state];
  if (run === null || frame === null || run.bookmarks.length === 0) return null;
  return bookmarkAt(run, frame) ?? null;
}

/** Whether the bookmark has a question whose answer is still hidden. */
export const isUnanswered = (bookmark: Bookmark, responses = getBookmarkResponses()): boolean =>
  bookmark.question !== undefined && responses[questionKeyOf(bookmark)] === undefined;

export interface CurrentBookmark {
  readonly bookmark: BookmarkViewModel;
  readonly response: BookmarkResponse | undefined;
  readonly isOpen: boolean;
}

export function getCurrentBookmark(
  bookmark = findCurrentBookmark({ ...useRunState.getState(), frame: latestSimFrame() }),
  responses = getBookmarkResponses(),
): CurrentBookmark | null {
  return bookmark && { bookmark, response: responses[questionKeyOf(bookmark)], isOpen: isUnanswered(bookmark, responses) };
}

export const useCurrentBookmark = (): CurrentBookmark | null =>
  getCurrentBookmark(useRunState(findCurrentBookmark), useBookmarkResponses());

/** Reveals the answer to the open question. Returns false if there is none. */
export function revealAnswer(): boolean {
  const current = getCurrentBookmark();
  if (current?.isOpen === true) respondToBookmark(current.bookmark, 'revealed');
  return current?.isOpen === true;
}

/** A question with more characters than this, including its answers and its explanation, needs a taller caption. */
const MAX_SHORT_QUESTION_LENGTH = 520;

/** The caption reserves room for the run's longest question, so that the board keeps its size when one appears. */
export function findQuestionRoom(state: RunState): 'short' | 'long' | undefined {
  const lengths = (selectDisplayedRun(state)?.bookmarks ?? []).flatMap(({ question }) =>
    question === undefined ? [] : [question.ask, question.why, ...question.answers.map(({ text }) => text)].join('').length,
  );
  if (lengths.length === 0) return undefined;
  return Math.max(...lengths) > MAX_SHORT_QUESTION_LENGTH ? 'long' : 'short';
}
