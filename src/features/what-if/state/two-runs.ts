// Plays two runs with a shared playhead and a frame source each. Frames are requested from a provider one at a time, and during playback
// only when either run reaches an event. Independent of protocol and worker.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { FrameSource } from '../../../ui/state/frame-source.ts';
import { reportDisplayError } from '../../../ui/state/run-state.ts';
import { browserFrames, pacedFrames } from '../../../ui/state/paced-frames.ts';

/** Frames of both runs at time `at`. `nextAt` is the time of the next event in either run, or null at the end. */
export interface TwoMoments {
  readonly at: Micros;
  readonly nextAt: Micros | null;
  readonly frames: readonly [Frame, Frame];
}

export type MomentQuestion =
  | { readonly type: 'show'; readonly at: Micros }
  | { readonly type: 'step'; readonly from: Micros; readonly direction: 1 | -1 };

interface TwoRunsState {
  /** Frames for React, updated less often than they are painted. Null until loaded. */
  readonly frames: readonly [Frame | null, Frame | null];
  /** Virtual time of `frames`. */
  readonly at: Micros;
  readonly playing: boolean;
  readonly speed: number;
  readonly until: Micros;
}

const NOTHING: Omit<TwoRunsState, 'speed'> = { frames: [null, null], at: 0, playing: false, until: 0 };
export const useTwoRuns = create<TwoRunsState>()(() => ({ ...NOTHING, speed: 0.05 }));

export const sources: readonly [FrameSource, FrameSource] = [new FrameSource(), new FrameSource()];

const MICROS_PER_MILLI = 1000;

/** Playhead position `at`. During playback, `since` is the real time in ms at which the playhead was there. */
const head = { at: 0, since: 0 };
const talk: { ask: ((question: MomentQuestion) => void) | null; waits: boolean; next: MomentQuestion | null; last: TwoMoments | null } = {
  ask: null,
  waits: false,
  next: null,
  last: null,
};

/** Shows two runs from time `at`. The caller answers each `fetchFrames` call by calling `receiveFramePair`. */
export function beginTwoRuns(until: Micros, at: Micros, speed: number, ask: (question: MomentQuestion) => void): void {
  sources.forEach((source, i) =>
    source.connect({
      schedule: pacedFrames(browserFrames()),
      now: () => performance.now(),
      publish: ({ frame }) => useTwoRuns.setState(({ frames: [a, b] }) => ({ frames: i === 0 ? [frame, b] : [a, frame] })),
      painted: () => undefined,
      onPaintError: reportDisplayError,
    }),
  );
  Object.assign(talk, { ask, waits: false, next: null, last: null });
  Object.assign(head, { at, since: 0 });
  useTwoRuns.setState({ ...NOTHING, until, speed });
  question({ type: 'show', at });
}

export function endTwoRuns(): void {
  Object.assign(talk, { ask: null, waits: false, next: null, last: null });
  useTwoRuns.setState(NOTHING);
}

/** Delivers the reply to the pending frame request. */
export function showMoments(moments: TwoMoments): void {
  if (talk.ask === null) return;
  talk.waits = false;
  talk.last = moments;
  if (!useTwoRuns.getState().playing) head.at = moments.at;
  useTwoRuns.setState({ at: moments.at });
  paint();
  const { next } = talk;
  talk.next = null;
  if (next !== null) question(next);
}

export function headNow(): Micros {
  const { playing, speed, until } = useTwoRuns.getState();
  return playing ? Math.min(until, head.at + (performance.now() - head.since) * MICROS_PER_MILLI * speed) : head.at;
}

export function playBoth(): void {
  const { until, playing } = useTwoRuns.getState();
  if (playing || talk.last === null) return;
  // Restart from the beginning when at the end.
  if (head.at >= until) head.at = 0;
  head.since = performance.now();
  useTwoRuns.setState({ playing: true });
  question({ type: 'show', at: head.at });
  requestAnimationFrame(goOn);
}

export function pauseBoth(): void {
  head.at = headNow();
  useTwoRuns.setState({ playing: false });
  paint();
}

export const toggleBoth = (): void => (useTwoRuns.getState().playing ? pauseBoth() : playBoth());

export function seekBoth(at: Micros): void {
  const within = Math.max(0, Math.min(useTwoRuns.getState().until, Math.round(at)));
  Object.assign(head, { at: within, since: performance.now() });
  question({ type: 'show', at: within });
}

/** Steps to the next or previous event in either run. */
export function stepBoth(direction: 1 | -1): void {
  if (useTwoRuns.getState().playing) pauseBoth();
  question({ type: 'step', from: Math.round(head.at), direction });
}

export function setBothSpeed(speed: number): void {
  Object.assign(head, { at: headNow(), since: performance.now() });
  useTwoRuns.setState({ speed });
  paint();
}

/** Keeps one request in flight and queues only the newest of the others. */
function question(q: MomentQuestion): void {
  if (talk.waits) talk.next = q;
  else if (talk.ask !== null) {
    talk.waits = true;
    talk.ask(q);
  }
}

function goOn(): void {
  const { playing, until } = useTwoRuns.getState();
  if (!playing || talk.last === null) return;
  const at = headNow();
  if (at >= until) {
    pauseBoth();
    return question({ type: 'show', at: until });
  }
  if (!talk.waits && at >= (talk.last.nextAt ?? until)) question({ type: 'show', at: Math.floor(at) });
  requestAnimationFrame(goOn);
}

function paint(): void {
  const { last } = talk;
  if (last === null) return;
  const { playing, speed } = useTwoRuns.getState();
  const shownAt = Math.max(last.at, Math.min(headNow(), last.nextAt ?? last.at));
  last.frames.forEach((frame, i) => sources[i]!.accept({ type: 'frame', frame, shownAt, playing, speed, live: false }));
}
