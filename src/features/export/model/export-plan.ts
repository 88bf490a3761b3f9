// What slides, a video or a lesson will contain. The dialog lists, previews and describes it before the job runs.
import { pluralize } from '../../../base/index.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { Audience } from '../../../core/documents/student-copy.ts';
import { positionOfStop, type SequenceItem } from '../../../core/view/board/sequence.ts';
import { countQuestions, isInRange, nameAnswers, type StepRange } from '../../../core/view/board/shared-steps.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import { listLectureItems } from './lecture-slides.ts';
import { isAmongListedSteps, type RangeSource } from './step-range.ts';

export interface ExportPlan {
  readonly items: readonly SequenceItem<Bookmark>[];
  /** False if the range reaches beyond the listed steps of a long run. `items` then lacks some steps. */
  readonly isComplete: boolean;
}

/** Without a range, the export has exactly the selected steps. */
export function planExport(source: RangeSource, range: StepRange | null): ExportPlan {
  const isIncluded = (position: StepPosition): boolean => range === null || isInRange(range, position);
  const steps = source.steps.filter(isIncluded);
  const stops = source.stops.filter((stop) => isIncluded(positionOfStop(stop)));
  return {
    items: listLectureItems(steps, stops, range === null),
    isComplete: range === null || !source.isPartial || [range.first, range.last].every(({ event }) => isAmongListedSteps(source, event)),
  };
}

/** Returns the number of slides of a step. With answers, a question has a second one. */
export const countSlides = ({ stop }: Pick<SequenceItem<Bookmark>, 'stop'>, audience: Audience): number =>
  stop?.question !== undefined && audience === 'teacher' ? 2 : 1;

export function describeSlides({ items, isComplete }: ExportPlan, audience: Audience): string {
  const slideCount = items.reduce((sum, item) => sum + countSlides(item, audience), 0);
  const size = isComplete ? `${pluralize(slideCount, 'slide')} from ${pluralize(items.length, 'step')}.` : '';
  return `${size} ${describeQuestions(items, audience)}`.trim();
}

/** Says whether the slides have the answers. Returns '' if they have no question. */
export function describeQuestions(items: ExportPlan['items'], audience: Audience): string {
  const questionCount = countQuestions(items.map(({ stop }) => stop));
  return questionCount === 0 ? '' : `${audience === 'teacher' ? 'Includes' : 'Leaves out'} ${nameAnswers(questionCount)}.`;
}

export const STOPS_AT_QUESTION = 'Stops at the first question, because the later steps can show its answer.';
