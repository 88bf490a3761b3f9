// The sequence of a run: its steps, with a teacher's stops attached. The step bar, lectures, lessons and exports all move through it.
import { verbatim, type EventNumber } from '../../../base/index.ts';
import type { BoardFrame, StepMarker } from './board-frame.ts';
import { compareStepPositions, type StepPosition } from './step.ts';

/** A place in the sequence with a teacher's caption or question, such as a bookmark or a page of a lesson. */
export interface Stop {
  readonly event: EventNumber;
  /** Which of the event's steps has the stop. The default is the first, and an index beyond the last means the last. */
  readonly step?: number;
  readonly title: string;
  readonly generatedTitle?: true | undefined;
}

/** Returns the teacher's caption, or else the step's headline. */
export function captionOf(step: Pick<StepMarker, 'headline'> | null, stop: Pick<Stop, 'title' | 'generatedTitle'> | null): string {
  return step !== null && (stop === null || stop.generatedTitle) ? step.headline : verbatim(stop?.title ?? '');
}

/** A step, a stop, or both. A stop at an event without steps is a position of its own. */
export interface SequenceItem<S extends Stop = Stop, T extends StepPosition = StepMarker> extends StepPosition {
  readonly step: T | null;
  readonly stop: S | null;
}

/** Merges steps and stops in order. If several stops share a position, the last one counts. */
export function attachStops<S extends Stop, T extends StepPosition>(steps: readonly T[], stops: readonly S[]): SequenceItem<S, T>[] {
  const items = steps.map((step): SequenceItem<S, T> => ({ event: step.event, index: step.index, step, stop: null }));
  for (const stop of stops) {
    const at = items.findLastIndex(
      ({ event, index, step }) => event === stop.event && (step === null ? index === (stop.step ?? 0) : index <= (stop.step ?? 0)),
    );
    if (at >= 0) items[at] = { ...items[at]!, stop };
    else items.push({ event: stop.event, index: stop.step ?? 0, step: null, stop });
  }
  return items.sort(compareStepPositions);
}

/** The part of the sequence around the playhead. `current` is null between two items. */
export interface NearbySequence<S extends Stop = Stop> {
  readonly earlier: readonly SequenceItem<S>[];
  readonly current: SequenceItem<S> | null;
  readonly later: readonly SequenceItem<S>[];
}

export interface SequenceFrame {
  readonly event: EventNumber;
  /** Absent in All panels and on engine 3. The sequence then has only the stops. */
  readonly board?: Pick<BoardFrame, 'earlier' | 'later'> & { readonly step: StepMarker | null };
}

export function sequenceAround<S extends Stop>({ event, board }: SequenceFrame, stops: readonly S[]): NearbySequence<S> {
  const { earlier = [], step = null, later = [] } = board ?? {};
  // A frame lists only nearby steps. A stop beyond them is left out, because unlisted steps may lie in between.
  const isNearby = (stop: S): boolean => stop.event >= (earlier[0]?.event ?? 0) && stop.event <= (later.at(-1)?.event ?? Infinity);
  const items = attachStops([...earlier, ...(step === null ? [] : [step]), ...later], stops.filter(isNearby));
  const order = (item: StepPosition): number => (step === null ? item.event - event : compareStepPositions(item, step));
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
  const masked = stops.map((stop) => (isUnanswered(stop) ? { ...stop, title: 'Question', generatedTitle: undefined } : stop));
  const sequence = sequenceAround(frame, masked);
  const last = sequence.later.findIndex(({ stop }) => stop !== null && isUnanswered(stop));
  return last < 0 ? sequence : { ...sequence, later: sequence.later.slice(0, last + 1) };
}

/** False only if the frame lists its steps, and neither a step nor a chapter follows. */
export const mayHaveNextStep = (board: BoardFrame | undefined): boolean =>
  !board?.recentStep || board.later.length > 0 || typeof board.story?.next === 'number';
