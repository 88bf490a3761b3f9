// The bookmark at the playhead, whether its question has been answered, and what an unanswered question hides. Self-study and lectures
// share this state, and every view that could give away the answer reads it.
import { create } from 'zustand';
import type { Bookmark } from '../../core/history/run-annotations.ts';
import { sequenceAround } from '../../core/view/board/sequence.ts';
import type { BookmarkViewModel } from '../../runtime/host/protocol.ts';
import { bookmarksOnBranchPath } from './bookmark-queries.ts';
import { latestSimFrame } from './frame-source.ts';
import { useRunState, type RunState } from './run-state.ts';
import { refersToGlobalView } from '../../core/view/board/without-answers.ts';

/** `explanation` stands for the step's text and rule, "Why?" and the steps ahead. `global-view` includes the board's other conclusions. */
export type AnswerSource = 'explanation' | 'global-view' | 'events' | 'checks' | 'inspector';

export const HIDDEN_EXPLANATION = 'The explanation is hidden until the question is answered.';

interface OpenQuestion {
  /** The question and the text that leads to it. If it mentions the global view, that row stays. */
  readonly text: string;
  /** The panels at which the author points. They stay too. */
  readonly needs: readonly AnswerSource[];
}

/** A lesson's question, until it is answered or left. A bookmark's question follows from the playhead. */
export const useLessonQuestion = create<{ readonly question: OpenQuestion | null }>()(() => ({ question: null }));

function hides(source: AnswerSource, lessonQuestion: OpenQuestion | null, current: CurrentBookmark | null): boolean {
  const question = current?.isOpen === true ? { text: current.bookmark.question!.ask, needs: [] } : lessonQuestion;
  if (question === null || question.needs.some((needed) => needed === source)) return false;
  return source !== 'global-view' || !refersToGlobalView(question.text);
}

export const isHiddenByQuestion = (source: AnswerSource): boolean =>
  hides(source, useLessonQuestion.getState().question, getCurrentBookmark());

export const useIsHiddenByQuestion = (source: AnswerSource): boolean => hides(source, useLessonQuestion().question, useCurrentBookmark());

export function findCurrentBookmark({ run, frame }: Pick<RunState, 'run' | 'frame'>): BookmarkViewModel | null {
  if (run === null || frame === null || run.bookmarks.length === 0) return null;
  return sequenceAround(frame, bookmarksOnBranchPath(run)).current?.stop ?? null;
}

/** The index of the chosen answer, or `revealed` if the answer was shown without a choice. */
export type BookmarkResponse = number | 'revealed';

/** A key includes the question, so that an edited question is open again. */
export const useBookmarkResponses = create<Readonly<Partial<Record<string, BookmarkResponse>>>>()(() => ({}));

const keyOf = ({ branch, event, question }: Bookmark): string => JSON.stringify([branch, event, question]);

export const respondToBookmark = (bookmark: Bookmark, response: BookmarkResponse | undefined): void =>
  useBookmarkResponses.setState({ [keyOf(bookmark)]: response });

/** Whether the bookmark has a question whose answer is still hidden. */
export const isUnanswered = (bookmark: Bookmark, responses = useBookmarkResponses.getState()): boolean =>
  bookmark.question !== undefined && responses[keyOf(bookmark)] === undefined;

export interface CurrentBookmark {
  readonly bookmark: BookmarkViewModel;
  readonly response: BookmarkResponse | undefined;
  readonly isOpen: boolean;
}

export function getCurrentBookmark(
  bookmark = findCurrentBookmark({ run: useRunState.getState().run, frame: latestSimFrame() }),
  responses = useBookmarkResponses.getState(),
): CurrentBookmark | null {
  return bookmark && { bookmark, response: responses[keyOf(bookmark)], isOpen: isUnanswered(bookmark, responses) };
}

export const useCurrentBookmark = (): CurrentBookmark | null =>
  getCurrentBookmark(useRunState(findCurrentBookmark), useBookmarkResponses());

/** Reveals the answer to the open question. Returns false if there is none. */
export function revealAnswer(): boolean {
  const current = getCurrentBookmark();
  if (current?.isOpen === true) respondToBookmark(current.bookmark, 'revealed');
  return current?.isOpen === true;
}
