// What an unanswered question hides. Every view that could give away the answer reads it.
import { create } from 'zustand';
import { refersToGlobalView } from '../../core/view/board/board-scene.ts';
import { getCurrentBookmark, useCurrentBookmark, type CurrentBookmark } from './open-question.ts';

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
