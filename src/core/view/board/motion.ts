// The motion between two steps. It shows only states of the engine, in their order, so no effect can appear before its cause. This file
// decides how long each state stays on screen.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Frame } from '../frame.ts';
import { focusOfStep } from './board-frame.ts';
import type { BoardScene } from './board-scene.ts';
import { isRoutineStep } from './step.ts';
import { addChanges, listMovesAt, type Picture, type TimedChange } from './value-moves.ts';

export interface Motion {
  /** The displayed events before and after the move. `to` is the lower one for Back. */
  readonly from: EventNumber;
  readonly to: EventNumber;
  /** The visible states between the two events, in the order of time, without the later event. A long way starts with a cut. */
  readonly frames: readonly Frame[];
  /** The playhead's time before the move, which can lie between two events. */
  readonly fromTime?: Micros;
}

type MotionPicture = Pick<BoardScene, 'frame' | 'timeMicros' | 'delivery'>;

/** The screen time of a whole flight, fsync or replay, and of an election timeout, if the motion has room for it. */
const SECONDS = { message: 0.8, heartbeat: 0.6, disk: 0.4, timeout: 1.2, delivery: 0.25 } as const;
/** `waiting` limits the part of a motion in which only timers and heartbeats move. */
const MAX_SECONDS = { step: 2, routineStep: 1.5, waiting: 1 } as const;
const REVERSE_SPEED = 2;

/** The virtual times at which a flight, an fsync or a replay begins and ends. */
export type Span = readonly [from: Micros, to: Micros];

/** Returns the largest share of any span that passes during `state`. */
const largestShare = ([at, end]: Span, spans: readonly Span[]): number =>
  spans.reduce((largest, [from, to]) => Math.max(largest, (Math.min(end, to) - at) / Math.max(1, to - from)), 0);

/** Returns the screen time that a state needs so that the eye can follow its messages and disks. */
export const busySeconds = (state: Span, messages: readonly Span[], disks: readonly Span[]): number =>
  Math.max(SECONDS.message * largestShare(state, messages), SECONDS.disk * largestShare(state, disks));

/** A state's screen time: for its messages and disks, and for its timers and heartbeats. */
export interface ScreenTime {
  readonly busy: number;
  readonly waiting: number;
}

function measureState({ flights, nodes, config }: Frame, state: Span): ScreenTime {
  const spansOf = (isHeartbeat: boolean): Span[] =>
    flights.filter((f) => (f.shape === 'heartbeat') === isHeartbeat).map((f) => [f.sentAt, f.arrivesAt]);
  const disks = nodes.flatMap(({ disk }) => disk.sync ?? disk.replay ?? []).map(({ began, dueAt }): Span => [began, dueAt]);
  const timeoutShare = Math.min(1, (state[1] - state[0]) / config.electionTimeoutMicros);
  return {
    busy: busySeconds(state, spansOf(false), disks),
    waiting: Math.max(SECONDS.heartbeat * largestShare(state, spansOf(true)), SECONDS.timeout * timeoutShare),
  };
}

/** Returns the ID of a message that waits in `frame` and is due in `next`. Its delivery takes no virtual time. */
function findDelivery(frame: Frame, next: Frame): number | undefined {
  const isDue = (id: number): boolean => next.flights.some((f) => f.id === id && f.waits === undefined && f.arrivesAt === next.at);
  return frame.flights.find(({ id, waits }) => waits !== undefined && isDue(id))?.id;
}

export interface MotionSchedule {
  /** The frame that was shown before the move. */
  readonly origin: Frame;
  /** The duration of the events. It is 0 if no time passes between the two steps. */
  readonly seconds: number;
  /** The duration until the last value is in its place. */
  readonly totalSeconds: number;
  readonly changes: readonly TimedChange[];
  /** Returns the picture after `elapsed` seconds, or null if the motion has ended. */
  readonly pictureAt: (elapsed: number) => MotionPicture | null;
}

/** Returns the changes on the way to `destination`. `starts` has the screen time at which each of the frames appears, and then the destination. */
function scheduleChanges(origin: Frame, frames: readonly Frame[], destination: Frame, starts: readonly number[]): TimedChange[] {
  const pictures: Picture[] = [
    ...[origin, ...frames].map((frame) => ({ frame, step: origin.board?.recentStep ?? null })),
    { frame: destination, step: destination.board?.recentStep ?? null },
  ];
  return starts.reduce<TimedChange[]>((timed, start, i) => addChanges(timed, pictures[i]!, pictures[i + 1]!, start), []);
}

/** `origin` and `destination` are the frames at which the motion starts and ends. */
export function scheduleMotion({ from, to, frames, fromTime = 0 }: Motion, origin: Frame, destination: Frame): MotionSchedule {
  const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
  const spans = frames.map(({ at, nextAt }): Span => [to < from ? at : Math.min(nextAt!, Math.max(at, fromTime)), nextAt!]);
  const needs = frames.map((frame, i) => measureState(frame, spans[i]!));
  const waitingScale = Math.min(1, MAX_SECONDS.waiting / sum(needs.map(({ waiting }) => waiting)));
  const deliveries = frames.map((frame, i) => findDelivery(frame, frames[i + 1] ?? frame));
  const weights = needs.map(({ busy, waiting }, i) =>
    Math.max(busy, waiting * waitingScale, deliveries[i] === undefined ? 0 : SECONDS.delivery),
  );
  const total = sum(weights);
  const step = destination.board?.step;
  const limit = step && isRoutineStep(step) ? MAX_SECONDS.routineStep : MAX_SECONDS.step;
  const seconds = Math.min(limit, total) / (to < from ? REVERSE_SPEED : 1);
  const pictureAt = (elapsed: number): MotionPicture | null => {
    if (elapsed >= seconds) return null;
    let position = total * (to < from ? 1 - elapsed / seconds : elapsed / seconds);
    let i = 0;
    for (; i < frames.length - 1 && position >= weights[i]!; i++) position -= weights[i]!;
    const [start, end] = spans[i]!;
    const [flight, share] = [deliveries[i], Math.min(1, position / (weights[i]! || 1))];
    return { frame: frames[i]!, timeMicros: start + (end - start) * share, ...(flight !== undefined && { delivery: { flight, share } }) };
  };
  const starts = [...weights.map((_, i) => (seconds * sum(weights.slice(0, i))) / (total || 1)), seconds];
  const changes = to < from ? [] : scheduleChanges(origin, frames, destination, starts);
  return { origin, seconds, totalSeconds: Math.max(seconds, ...changes.map(({ end }) => end)), changes, pictureAt };
}

/** Returns the scene after `elapsed` seconds of a motion from the frame `origin` to the scene `destination`. */
export function sceneDuringMotion(schedule: MotionSchedule, destination: BoardScene, elapsed: number): BoardScene {
  const { origin } = schedule;
  const picture = schedule.pictureAt(elapsed);
  const moves = listMovesAt(schedule.changes, elapsed);
  if (picture === null) return moves.length === 0 ? destination : { ...destination, moves };
  return {
    ...destination,
    moves,
    ...picture,
    // The earlier of the two steps keeps its messages at their receivers.
    step: destination.step !== null && origin.event < destination.frame.event ? (origin.board?.recentStep ?? null) : destination.step,
    highlight: destination.highlight ?? { nodes: [], slots: focusOfStep(destination.step), clients: [] },
  };
}
