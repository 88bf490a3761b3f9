// Pure functions over a lesson and the progress stored on this device.
import { findFinishingStop, turnOf, type Lesson, type LessonAnswerOption, type LessonQuestion, type LessonTask } from '../model/lesson.ts';
import type { ContentItem, LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { isUserLessonId } from '../../../../ui/state/content/user-lessons.ts';

export const EMPTY_LESSON_PROGRESS: LessonProgress = { stop: 0, answers: {}, done: false };

export interface LessonAnswer {
  readonly question: LessonQuestion;
  readonly option: LessonAnswerOption;
}

/** The answer given at a lesson stop. Null if there is none, or if an edit to the lesson removed that option. */
export function answerAtLessonStop(lesson: Lesson, progress: LessonProgress, stop: number): LessonAnswer | null {
  const question = lesson.stops[stop]?.question ?? null;
  const option = question?.options[progress.answers[String(stop)] ?? -1];
  return question === null || option === undefined ? null : { question, option };
}

/** Returns the prediction made at the previous lesson stop. Its feedback is shown now that the run has revealed the outcome. */
export function findPredictionFeedback(lesson: Lesson, progress: LessonProgress, stop: number): LessonAnswer | null {
  const before = stop === 0 ? null : answerAtLessonStop(lesson, progress, stop - 1);
  return before?.question.answered === 'as-it-happens' ? before : null;
}

/** Whether the question at this lesson stop must still be answered before the lesson can continue. */
export const isAwaitingAnswer = (lesson: Lesson, progress: LessonProgress, stop: number): boolean =>
  (lesson.stops[stop]?.question ?? null) !== null && answerAtLessonStop(lesson, progress, stop) === null;

/** Returns the stop's turn, once its question is answered. */
export const findOpenTurn = (lesson: Lesson, progress: LessonProgress, stop: number): LessonTask | null =>
  stop >= lesson.stops.length || isAwaitingAnswer(lesson, progress, stop) ? null : turnOf(lesson.stops[stop]!);

/** Whether the student has finished the lesson, but not its optional stops or those that a later version has added. */
export const hasStopsLeft = (lesson: Lesson, progress: LessonProgress): boolean =>
  progress.done && (progress.stop < lesson.stops.length - 1 || isAwaitingAnswer(lesson, progress, progress.stop));

/** Whether Next finishes the lesson at this stop, once its question is answered. */
export const canFinishAt = (lesson: Lesson, progress: LessonProgress, stop: number): boolean =>
  stop >= lesson.stops.length - 1 || (stop === findFinishingStop(lesson, stop) && !progress.done);

/** Whether the stop's question or Finish still comes before the lesson's summary. */
export const isFinishPending = (lesson: Lesson, progress: LessonProgress, stop: number, hasNewAnswer: boolean): boolean =>
  canFinishAt(lesson, progress, stop) && (!progress.done || hasNewAnswer || isAwaitingAnswer(lesson, progress, stop));

const listAnswers = (lesson: Lesson, progress: LessonProgress): readonly LessonAnswer[] =>
  lesson.stops.map((_, i) => answerAtLessonStop(lesson, progress, i)).filter((a) => a !== null);

export const countWrongAnswers = (lesson: Lesson, progress: LessonProgress): number =>
  listAnswers(lesson, progress).filter((a) => !a.option.right).length;

/** Returns the number of correct answers as `right`, and the number of questions that the student has answered or gone past as `of`. */
export function scoreLesson(lesson: Lesson, progress: LessonProgress): { readonly right: number; readonly of: number } {
  const answers = listAnswers(lesson, progress);
  return { right: answers.filter((a) => a.option.right).length, of: answers.length + listPassedQuestions(lesson, progress).length };
}

/** Lists the stops before the furthest one whose question has no answer. */
const listPassedQuestions = (lesson: Lesson, progress: LessonProgress): readonly number[] =>
  [...lesson.stops.keys()].filter((i) => i < progress.stop && isAwaitingAnswer(lesson, progress, i));

/**
 * Returns the first stop whose question the student must go back to before finishing, as after a correction. A built-in lesson has none:
 * its questions do not change, and a teacher may assign only its later steps.
 */
export const findReopenedStop = (lesson: Lesson, progress: LessonProgress): number | undefined =>
  isUserLessonId(lesson.id) ? listPassedQuestions(lesson, progress)[0] : undefined;

/** Returns the stop at which the lesson continues. `position` is where the student left it. */
export function findResumeStop(lesson: Lesson, progress: LessonProgress, position: ContentItem<'position'> | null): number {
  const reopened = findReopenedStop(lesson, progress);
  // Releases up to 0.5.0 let a student finish without answering a changed question.
  const canReturn = position !== null && (progress.done ? reopened === undefined : !hasSkippedTo(progress, position.at.stop));
  return Math.min(canReturn ? position.at.stop : (reopened ?? progress.stop), lesson.stops.length - 1);
}

/** A position from which the lesson continues in a new run. */
export const positionWithoutRun = (stop: number): ContentItem<'position'> => ({ run: '', at: { stop, place: null, left: null } });

export function withLessonAnswer(progress: LessonProgress, stop: number, option: number): LessonProgress {
  return { ...progress, answers: { ...progress.answers, [String(stop)]: option } };
}

/** Records that a lesson stop was reached. Progress never moves backward, and a completed lesson stays completed. */
export function withLessonStopReached(lesson: Lesson, progress: LessonProgress, stop: number): LessonProgress {
  return { ...progress, stop: Math.min(lesson.stops.length - 1, Math.max(progress.stop, stop)) };
}

/** Whether the student got to this stop from a search result, without passing all earlier stops. */
export const hasSkippedTo = (progress: LessonProgress, stop: number): boolean => !progress.done && stop > progress.stop;

/** The total includes the optional stops only after the student has entered them. */
export const formatLessonProgress = (lesson: Lesson, { stop }: Pick<LessonProgress, 'stop'>): string =>
  `step ${Math.min(stop, lesson.stops.length - 1) + 1} of ${findFinishingStop(lesson, stop) + 1}`;
