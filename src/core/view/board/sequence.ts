// The sequence of a run: its steps, with a teacher's stops attached. The step bar, lectures, lessons and exports all move through it.
import { sameJson, type EventNumber } from '../../../base/index.ts';
import { isAtViolation, type BoardFrame, type StepMarker } from './board-frame.ts';
import { compareStepPositions, isSamePosition, isSteppedStep, positionOf, type StepPosition } from './step.ts';
import { positionOfStop, type StopPosition } from '../../history/step-position.ts';

export { positionOfStop, toStopPosition } from '../../history/step-position.ts';

/** A place in the sequence with a teacher's caption or question, such as a bookmark or a page of a lesson. */
export interface Stop extends StopPosition {
  readonly title: string;
  readonly generatedTitle?: true | undefined;
  readonly question?: unknown;
  readonly skipped?: true;
}

/** Takes the place of a caption that could answer an open question. */
export const QUESTION_CAPTION = 'Question';

/** Returns the teacher's caption, or else the step's headline. */
export function captionOf(step: Pick<StepMarker, 'headline'> | null, stop: Pick<Stop, 'title' | 'generatedTitle'> | null): string {
  return step !== null && (stop === null || stop.generatedTitle) ? step.headline : (stop?.title ?? '');
}

/** A step, a stop, or both. A stop whose step does not exist is a position of its own, which shows the event's state. */
export interface SequenceItem<S extends Stop = Stop, T extends StepPosition = StepMarker> extends StepPosition {
  readonly step: T | null;
  readonly stop: S | null;
}

/** Merges steps and stops in order. A stop never moves to another step, where it could hide that step's own stop. */
export function attachStops<S extends Stop, T extends StepPosition>(steps: readonly T[], stops: readonly S[]): SequenceItem<S, T>[] {
  const items = steps.map((step): SequenceItem<S, T> => ({ ...positionOf(step), step, stop: null }));
  for (const stop of stops) {
    const position = positionOfStop(stop);
    const at = items.findIndex((item) => isSamePosition(item, position));
    if (at >= 0) items[at] = { ...items[at]!, stop };
    else items.push({ ...position, step: null, stop });
  }
  return items.sort(compareStepPositions);
}

/** Whether this whole step, or a later one of its event, has a question. Its substeps could give the answer away, so they are skipped. */
export const leadsToQuestion = ({ event, index }: StepPosition, stops: readonly Stop[]): boolean =>
  stops.some(
    (stop) =>
      stop.question !== undefined && !stop.skipped && stop.substep === undefined && stop.event === event && (stop.step ?? 0) >= index,
  );

/**
 * The steps of a lecture, which every list, count and export uses: the stops, the steps at which Next stops, and the `last` position,
 * which under load can be a reminder. The default of `last` is the end of the given steps and stops.
 */
export function listLectureSteps<S extends Stop, T extends StepMarker>(
  steps: readonly T[],
  stops: readonly S[],
  last?: StepPosition,
): SequenceItem<S, T>[] {
  const items = attachStops(steps, stops);
  const isStepped = (step: T): boolean => isSteppedStep(step) && (step.substep === undefined || !leadsToQuestion(step, stops));
  return items.filter((item) => item.stop !== null || isStepped(item.step!) || isSamePosition(item, last ?? items.at(-1)!));
}

/** The part of the sequence around the playhead. `current` is null between two items. */
export interface NearbySequence<S extends Stop = Stop> {
  readonly earlier: readonly SequenceItem<S>[];
  readonly current: SequenceItem<S> | null;
  readonly later: readonly SequenceItem<S>[];
}

export interface SequenceFrame {
  readonly event: EventNumber;
  /** Absent in All panels. The sequence then has only the stops. */
  readonly board?: Pick<BoardFrame, 'earlier' | 'later' | 'missingStep'> & { readonly step: StepMarker | null };
}

/** Returns the playhead's position, or undefined in a frame without steps. */
export function findDisplayedPosition(frame: SequenceFrame | null): StepPosition | undefined {
  const position = frame?.board?.step ?? frame?.board?.missingStep;
  return position && positionOf(position);
}

/** Returns the playhead's position. In a frame without steps, that is the event's first step. */
export const displayedPositionOf = (frame: SequenceFrame): StepPosition => findDisplayedPosition(frame) ?? { event: frame.event, index: 0 };

/** Whether two frames have the playhead at different positions. */
export const hasPlayheadMoved = (before: SequenceFrame | null, now: SequenceFrame | null): boolean =>
  before?.event !== now?.event || !sameJson(findDisplayedPosition(before), findDisplayedPosition(now));

/** Orders a position relative to the playhead. In a frame without steps, only the events count. */
export const compareToPlayhead = (position: StepPosition, frame: SequenceFrame): number =>
  compareStepPositions(position, findDisplayedPosition(frame) ?? { ...position, event: frame.event });

export function sequenceAround<S extends Stop>(frame: SequenceFrame, stops: readonly S[]): NearbySequence<S> {
  const { earlier = [], step = null, later = [] } = frame.board ?? {};
  // A frame lists only nearby steps. A stop beyond them is left out, because unlisted steps may lie in between.
  const isNearby = (stop: S): boolean => stop.event >= (earlier[0]?.event ?? 0) && stop.event <= (later.at(-1)?.event ?? Infinity);
  const items = attachStops([...earlier, ...(step === null ? [] : [step]), ...later], stops.filter(isNearby));
  const order = (item: StepPosition): number => compareToPlayhead(item, frame);
  return {
    earlier: items.filter((item) => order(item) < 0),
    current: items.find((item) => order(item) === 0) ?? null,
    later: items.filter((item) => order(item) > 0),
  };
}

/** Ends the sequence at the next unanswered question, and hides that stop's title. Both could give the answer away. */
export function sequenceUpToQuestion<S extends Stop>(
  frame: SequenceFrame,
  stops: readonly S[],
  isUnanswered: (stop: S) => boolean,
): NearbySequence<S> {
  const masked = stops.map((stop) => (isUnanswered(stop) ? { ...stop, title: QUESTION_CAPTION, generatedTitle: undefined } : stop));
  const sequence = sequenceAround(frame, masked);
  const last = sequence.later.findIndex(({ stop }) => stop !== null && isUnanswered(stop));
  return last < 0 ? sequence : { ...sequence, later: sequence.later.slice(0, last + 1) };
}

/** False only if the frame lists its steps, and neither a step nor a chapter follows. The steps after a violation are listed only once the run goes on. */
export const mayHaveNextStep = (board: BoardFrame | undefined): boolean =>
  !board?.recentStep ||
  board.omitsLaterSteps === true ||
  board.later.length > 0 ||
  board.story?.status === 'waiting' ||
  isAtViolation(board);
