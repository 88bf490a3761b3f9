// Two runs under one time: one playhead, and a frame source for each picture. Whoever knows the runs is asked for moments, one at a time; while it
// plays, a new one is asked for when something has happened in either. Knows no protocol and no worker.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { FrameSource } from '../../../ui/state/frame-source.ts';
import { reportDisplayError } from '../../../ui/state/run-state.ts';
import { browserFrames, pacedFrames } from '../../../ui/state/paced-frames.ts';

/** Both runs at one time; until `nextAt` nothing happens in either. Null: they are at their end. */
export interface TwoMoments {
  readonly at: Micros;
  readonly nextAt: Micros | null;
  readonly frames: readonly [Frame, Frame];
}

export type MomentQuestion =
  | { readonly type: 'show'; readonly at: Micros }
  | { readonly type: 'step'; readonly from: Micros; readonly direction: 1 | -1 };

interface TwoRunsState {
  /** For React, less often than they are painted. Null: not there yet. */
  readonly frames: readonly [Frame | null, Frame | null];
  /** The moment that they are of. */
  readonly at: Micros;
  readonly playing: boolean;
  readonly speed: number;
  readonly until: Micros;
}

const NOTHING: Omit<TwoRunsState, 'speed'> = { frames: [null, null], at: 0, playing: false, until: 0 };
export const useTwoRuns = create<TwoRunsState>()(() => ({ ...NOTHING, speed: 0.05 }));

export const sources: readonly [FrameSource, FrameSource] = [new FrameSource(), new FrameSource()];

const MICROS_PER_MILLI = 1000;

/** The playhead stands at `at`, or was there at `since` (real ms) and plays. */
const head = { at: 0, since: 0 };
const talk: { ask: ((question: MomentQuestion) => void) | null; waits: boolean; next: MomentQuestion | null; last: TwoMoments | null } = {
  ask: null,
  waits: false,
  next: null,
  last: null,
};

/** Shows two runs from `at` on. `ask`: gets the questions; each is answered by `showMoments`. */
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

/** The answer to the last question. */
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

/** Where the playhead is. */
export function headNow(): Micros {
  const { playing, speed, until } = useTwoRuns.getState();
  return playing ? Math.min(until, head.at + (performance.now() - head.since) * MICROS_PER_MILLI * speed) : head.at;
}

export function playBoth(): void {
  const { until, playing } = useTwoRuns.getState();
  if (playing || talk.last === null) return;
  // From the end it begins again.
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

/** To just after the next event of either run, or after the one before. */
export function stepBoth(direction: 1 | -1): void {
  if (useTwoRuns.getState().playing) pauseBoth();
  question({ type: 'step', from: Math.round(head.at), direction });
}

export function setBothSpeed(speed: number): void {
  Object.assign(head, { at: headNow(), since: performance.now() });
  useTwoRuns.setState({ speed });
  paint();
}

/** One at a time; of those that come meanwhile the newest is asked next. */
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
