// The steps of a run that Share presents, and the statement of what a copy contains.
import { pluralize, type EventNumber } from '../../../base/index.ts';
import type { Bookmark } from '../../history/run-annotations.ts';
import type { StepMarker } from './board-frame.ts';
import { captionOf, QUESTION_CAPTION } from './sequence.ts';
import { compareStepPositions, type StepPosition } from './step.ts';

export interface StepRange {
  readonly first: StepPosition;
  readonly last: StepPosition;
}

export const isInRange = ({ first, last }: StepRange, position: StepPosition): boolean =>
  compareStepPositions(first, position) <= 0 && compareStepPositions(position, last) <= 0;

export interface CaptionedStep extends StepPosition {
  readonly caption: string;
}

export const nameQuestionStep = ({ ask }: NonNullable<Bookmark['question']>): string => `${QUESTION_CAPTION}: ${ask}`;

/** Names a step without a caption of the teacher's by its question, because the generated caption often states the answer. */
export const sharedCaptionOf = (step: StepMarker | null, stop: Bookmark | null): string =>
  stop?.question !== undefined && stop.generatedTitle ? nameQuestionStep(stop.question) : captionOf(step, stop);

export interface LectureCounts {
  /** Null if the run is too long to count its steps. */
  readonly stepCount: number | null;
  readonly questionCount: number;
}

/** The part of a run that a link, a file or an export presents. */
export interface SharedExtent extends LectureCounts {
  readonly branch: number;
  readonly first: CaptionedStep;
  readonly last: CaptionedStep;
  /** The event from which the run is presented. It lies after the first step if a scenario opens later. */
  readonly startEvent: EventNumber;
  /** The scenario's caption, if the run is presented from there. */
  readonly opening?: Bookmark | undefined;
  /** Lies after the last step if the run has been played further. */
  readonly endEvent: EventNumber;
  /** Whether the teacher's selection sets the first and the last step. */
  readonly isSelection: boolean;
  /** Whether this is only a branch of the run, and no prepared lecture. */
  readonly isPlain: boolean;
}

export interface SharedSteps {
  readonly steps: readonly StepMarker[];
  /** True if the extent is too long to list. The steps are then those near the playhead. */
  readonly isPartial: boolean;
}

export const countQuestions = (stops: readonly (Pick<Bookmark, 'question'> | null)[]): number =>
  stops.filter((stop) => stop?.question !== undefined).length;

export const nameAnswers = (questionCount: number): string =>
  `the ${questionCount === 1 ? 'answer' : 'answers'} to ${pluralize(questionCount, 'question')}`;

/** Describes a copy that includes the answers, such as a link, a video or a lesson. */
export const describeLectureCounts = ({ stepCount, questionCount }: LectureCounts): string =>
  [stepCount !== null && `${pluralize(stepCount, 'step')}.`, questionCount > 0 && `Includes ${nameAnswers(questionCount)}.`]
    .filter(Boolean)
    .join(' ');
