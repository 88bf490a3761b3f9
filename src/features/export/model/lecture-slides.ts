// Decides which slides the items of a sequence become, in a presentation and in a student copy.
import type { Audience } from '../../../core/documents/student-copy.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { composeSlide, type LectureSlideContent } from '../../../core/view/board/draw-slide.ts';
import { listLectureSteps, type SequenceItem } from '../../../core/view/board/sequence.ts';
import type { SharedExtent } from '../../../core/view/board/shared-steps.ts';
import { readingSeconds, stepSeconds, type Step } from '../../../core/view/board/step.ts';

/** A slide, and how long a video shows it. */
interface Still {
  readonly shown: LectureSlideContent;
  readonly seconds: number;
}

/** A position at which slides or a video pause. A question has a second still for its answer. */
export interface LecturePause extends SequenceItem<Bookmark, Step> {
  readonly stills: readonly Still[];
}

/** With `isSelection`, exactly the bookmarks are listed. */
export function listLectureItems<T extends StepMarker>(
  steps: readonly T[],
  bookmarks: readonly Bookmark[],
  isSelection = false,
): SequenceItem<Bookmark, T>[] {
  return listLectureSteps(steps, bookmarks).filter(({ stop }) => !isSelection || stop !== null);
}

/**
 * Returns the item with which the slides of a run begin: the one that is displayed at `startEvent` (see `findRunStart`). A plain run that
 * opens at its end has no steps after that, so its slides begin with the first item.
 */
export function findOpeningItem<T extends SequenceItem>(
  items: readonly T[],
  { startEvent, isPlain }: Pick<SharedExtent, 'startEvent' | 'isPlain'>,
): T | undefined {
  const goesOn = !isPlain || items.some(({ event, step }) => event > startEvent && step?.kind !== 'summary');
  const displayed = goesOn ? items.findLast(({ event }) => event <= startEvent) : undefined;
  return items.find(({ event }) => event === displayed?.event) ?? items[0];
}

/** A student copy has no answer slides. */
export function listLecturePauses(
  steps: readonly Step[],
  bookmarks: readonly Bookmark[],
  audience: Audience,
  isSelection = false,
): LecturePause[] {
  return listLectureItems(steps, bookmarks, isSelection).map((item) => ({
    ...item,
    stills: listStills(item).slice(0, audience === 'students' ? 1 : undefined),
  }));
}

export function listStills({ step, stop }: SequenceItem<Bookmark, Step>): Still[] {
  const shown = composeSlide(step, stop, false);
  const { sentence, reason = '', question } = shown;
  if (question === null)
    return [{ shown, seconds: stop === null ? stepSeconds(step!) : readingSeconds([sentence, reason].filter(Boolean)) }];
  const answer = composeSlide(step, stop, true);
  return [
    { shown, seconds: readingSeconds([sentence, question.ask, ...question.answers.map((a) => a.text)]) },
    { shown: answer, seconds: readingSeconds([question.why, answer.reason ?? ''].filter(Boolean)) },
  ];
}
