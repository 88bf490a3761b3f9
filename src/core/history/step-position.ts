// The position of a step in a run, and the order of positions.
import type { EventNumber } from '../../base/index.ts';

/** The step shows the state after `event` events. One event can have several steps, which `index` counts from 0. */
export interface StepPosition {
  readonly event: EventNumber;
  readonly index: number;
  /** Counts from 1. A position without it is the whole step, which follows its substeps and concludes them. */
  readonly substep?: number | undefined;
}

/** A position within an event that is known from elsewhere. */
export type PositionInEvent = Omit<StepPosition, 'event'>;

/** The highest substep that a bookmark or a lesson can store. A step has no more than this. */
export const MAX_SUBSTEPS = 99;

/** Copies only the position from a larger object, such as a step. */
export const positionOf = ({ event, index, substep }: StepPosition): StepPosition => ({
  event,
  index,
  ...(substep !== undefined && { substep }),
});

/** Identifies a position, as in a React key. */
export const positionKeyOf = (position: StepPosition): string => Object.values(positionOf(position)).join(' ');

const substepRankOf = ({ substep }: StepPosition): number => substep ?? Number.MAX_SAFE_INTEGER;

export const compareStepPositions = (a: StepPosition, b: StepPosition): number =>
  a.event - b.event || a.index - b.index || substepRankOf(a) - substepRankOf(b);

export const isSamePosition = (a: StepPosition, b: StepPosition): boolean => compareStepPositions(a, b) === 0;

/** A position as bookmarks store it. */
export interface StopPosition {
  readonly event: EventNumber;
  /** The step's index. The default is the event's first step. */
  readonly step?: number;
  readonly substep?: number;
}

export const positionOfStop = ({ event, step = 0, substep }: StopPosition): StepPosition => positionOf({ event, index: step, substep });

export function toStopPosition({ event, index, substep }: StepPosition): StopPosition & { readonly step: number } {
  return { event, step: index, ...(substep !== undefined && { substep }) };
}

/** A stop that names neither a step nor a substep shows the state after its event. */
export const showsPlainState = ({ step, substep }: StopPosition): boolean => step === undefined && substep === undefined;
