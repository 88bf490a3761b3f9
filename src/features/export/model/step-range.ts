// The positions at which an export can start and end, and its default range.
import type { EventNumber } from '../../../base/index.ts';
import { findFirstQuestion } from '../../../core/history/lecture.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { listLectureSteps, positionOfStop } from '../../../core/view/board/sequence.ts';
import { compareStepPositions, positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import {
  sharedCaptionOf,
  type CaptionedStep,
  type SharedExtent,
  type SharedSteps,
  type StepRange,
} from '../../../core/view/board/shared-steps.ts';
import { findOpeningItem } from './lecture-slides.ts';
import { MAX_EXPORTED_STEPS } from './video-timing.ts';

/** `steps`: a slide for each step. `events`: output for each event or message. `history`: a format that needs all earlier events. */
export type RangeKind = 'steps' | 'events' | 'history';

export interface RangeSource extends SharedSteps {
  readonly extent: SharedExtent;
  readonly stops: readonly Bookmark[];
  /** Null if the page shows another branch. */
  readonly shownEvent: EventNumber | null;
}

/** An export by events covers a run of up to this length by default. */
const MAX_WHOLE_RUN_EVENTS = 500;
/** Of a longer run, it covers this many events before the playhead, which are few enough to review by hand. */
const RECENT_EVENTS = 120;

export const isAmongListedSteps = ({ steps }: SharedSteps, event: EventNumber): boolean =>
  steps.length > 0 && steps[0]!.event <= event && event <= steps.at(-1)!.event;

/** Only heartbeats follow a summary, so the events after it do not count. */
const isLong = ({ extent: { first, last, endEvent }, steps }: RangeSource): boolean =>
  (steps.at(-1)?.kind === 'summary' ? last.event : endEvent) - first.event > MAX_WHOLE_RUN_EVENTS;

function findRecentRange({ extent: { first, endEvent }, shownEvent }: RangeSource): StepRange {
  const event = Math.min(endEvent, Math.max(shownEvent ?? endEvent, first.event + RECENT_EVENTS));
  return { first: { event: Math.max(first.event, event - RECENT_EVENTS), index: 0 }, last: { event, index: 0 } };
}

export interface RangeBound extends CaptionedStep {
  /** The step's number in the lecture. Absent for a position between steps, and if the list has only a part of the lecture. */
  readonly number?: number;
}

/** Lists the steps in order. Steps can lie far apart, so an export by events can also use the playhead and the end of the run. */
export function listRangeBounds(source: RangeSource, kind: RangeKind): RangeBound[] {
  const { extent, steps, stops, shownEvent, isPartial } = source;
  const bounds = listLectureSteps(steps, stops, extent.last).map(({ step, stop, ...position }, i): RangeBound => ({
    ...position,
    caption: sharedCaptionOf(step, stop),
    ...(!isPartial && { number: i + 1 }),
  }));
  const add = (position: StepPosition, caption: string): void => {
    const isInExtent = compareStepPositions(position, extent.first) >= 0 && position.event <= extent.endEvent;
    if (isInExtent && !bounds.some((other) => compareStepPositions(other, position) === 0)) bounds.push({ ...position, caption });
  };
  for (const step of [extent.first, extent.last]) add(step, step.caption);
  if (kind !== 'steps') {
    add({ event: extent.endEvent, index: 0 }, 'The end of the run');
    if (shownEvent !== null) add({ event: shownEvent, index: 0 }, 'The current moment');
  }
  if (kind === 'events' && isLong(source)) {
    const { first, last } = findRecentRange(source);
    add(last, 'Shortly after the start');
    add(first, last.event === shownEvent ? 'Shortly before the current moment' : 'Shortly before the end');
  }
  return bounds.sort(compareStepPositions);
}

/** Leaves out the steps that lead up to a scenario's opening. Slides, video and lessons take their default range from the rest. */
export function startAtOpening(source: RangeSource): RangeSource {
  const { extent, steps, stops } = source;
  const opening = findOpeningItem(listLectureSteps(steps, stops, extent.last), extent);
  if (opening === undefined || opening.event > extent.startEvent) return source;
  const first = { ...positionOf(opening), caption: sharedCaptionOf(opening.step, opening.stop) };
  return { ...source, extent: { ...extent, first }, steps: steps.filter((step) => compareStepPositions(step, first) >= 0) };
}

/** Returns the whole extent, or a part around the playhead if the whole is too long for the format. */
export function findDefaultRange(source: RangeSource, kind: RangeKind): StepRange {
  const { extent, isPartial, shownEvent } = source;
  const whole = { first: extent.first, last: listRangeBounds(source, kind).at(-1)! };
  if (kind === 'history') return whole;
  if (kind === 'events') {
    if (isLong(source)) return findRecentRange(source);
    return extent.endEvent - extent.first.event > MAX_WHOLE_RUN_EVENTS ? extent : whole;
  }
  const listed = listRangeBounds(source, kind).filter(({ event }) => !isPartial || isAmongListedSteps(source, event));
  if (listed.length === 0 || (!isPartial && listed.length <= MAX_EXPORTED_STEPS)) return whole;
  const shown = listed.findLastIndex(({ event }) => event <= (shownEvent ?? 0));
  const start = Math.max(0, Math.min(shown - MAX_EXPORTED_STEPS / 2, listed.length - MAX_EXPORTED_STEPS));
  return { first: listed[start]!, last: listed.slice(start, start + MAX_EXPORTED_STEPS).at(-1)! };
}

/** Ends a range at `last` if it goes further. */
export function endRangeAt(range: StepRange, last: StepPosition): StepRange {
  const earlierOf = (position: StepPosition): StepPosition => (compareStepPositions(position, last) <= 0 ? position : last);
  return { first: earlierOf(range.first), last: earlierOf(range.last) };
}

/**
 * Returns the default range of an export without answers. It ends at the first question, and cannot be extended. An export by events cannot hide that step's
 * answer, so it ends one step earlier.
 */
export function findRangeWithoutAnswers(source: RangeSource, kind: RangeKind): StepRange {
  const question = findFirstQuestion(source.stops);
  if (question === undefined) return findDefaultRange(source, kind);
  const range = findDefaultRange({ ...source, shownEvent: question.event }, kind);
  if (kind === 'steps') return endRangeAt(range, positionOfStop(question));
  const before = listRangeBounds(source, kind).findLast(({ event }) => range.first.event <= event && event < question.event);
  return endRangeAt(range, before ?? { event: Math.max(0, question.event - 1), index: 0 });
}
