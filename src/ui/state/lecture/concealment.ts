// Decides which steps the page may name while a lecture has unanswered questions. The editor, the timeline and Export follow it.
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { compareToPlayhead, positionOfStop } from '../../../core/view/board/sequence.ts';
import { nameQuestionStep, type CaptionedStep } from '../../../core/view/board/shared-steps.ts';
import { compareStepPositions, type StepPosition } from '../../../core/view/board/step.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { isOnCurrentBranchPath } from './bookmark-queries.ts';
import { useEditorShowsAnswers } from './lecture-mode.ts';
import { HIDDEN_BY_QUESTION_MESSAGE, isUnanswered } from './open-question.ts';
import { useBookmarkResponses } from './responses.ts';

/** The questions of a lecture that currently hide steps from the user. */
export interface Concealment<B extends Bookmark = Bookmark> {
  /** The unanswered questions, whose captions and answers are hidden. Empty while the editor shows the answers. */
  readonly questions: readonly B[];
  /** The first unanswered question that the playhead has not passed. All steps after it are hidden. */
  readonly next: B | undefined;
}

/** A question that is not on the current branch counts as not passed, wherever the playhead is. */
const findNext = <B extends Bookmark>(questions: readonly B[], { run, frame }: RunState): B | undefined =>
  questions.find(
    (stop) => run === null || frame === null || !isOnCurrentBranchPath(run, stop) || compareToPlayhead(positionOfStop(stop), frame) >= 0,
  );

/** `stops` are the bookmarks of the branch whose steps are named, in order. */
export function useConcealment<B extends Bookmark>(stops: readonly B[]): Concealment<B> {
  const responses = useBookmarkResponses();
  const questions = useEditorShowsAnswers() ? [] : stops.filter((stop) => !stop.skipped && isUnanswered(stop, responses));
  return { questions, next: useRunState((state) => findNext(questions, state)) };
}

const findConcealedQuestion = ({ questions }: Concealment, position: StepPosition): Bookmark['question'] =>
  questions.find((stop) => compareStepPositions(positionOfStop(stop), position) === 0)?.question;

export const isConcealedQuestion = (concealment: Concealment, position: StepPosition): boolean =>
  findConcealedQuestion(concealment, position) !== undefined;

export const isAfterNextQuestion = ({ next }: Concealment, position: StepPosition): boolean =>
  next !== undefined && compareStepPositions(position, positionOfStop(next)) > 0;

export function visibleCaptionOf(concealment: Concealment, step: CaptionedStep): string {
  if (isAfterNextQuestion(concealment, step)) return HIDDEN_BY_QUESTION_MESSAGE;
  const question = findConcealedQuestion(concealment, step);
  return question === undefined ? step.caption : nameQuestionStep(question);
}
