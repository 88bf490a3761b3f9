// Plays two runs with a shared playhead. Their view data is fetched with one request at a time, and during playback only when either run
// reaches an event. Independent of the protocol and of the worker.
import { create } from 'zustand';
import type { Micros } from '../../../base/index.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { FrameSource, makeBrowserPaintDeps, makePaintScheduler } from '../../../ui/state/frame-source.ts';
import { reportDisplayError } from '../../../ui/state/run-state.ts';
import type { ComparisonFrames, ComparisonFramesRequest } from '../job/what-if-types.ts';

interface DualPlaybackState {
  /** View data of both runs for React components, which update less often than the animation. Null until loaded. */
  readonly frames: readonly [Frame | null, Frame | null];
  /** Virtual time that the view data in `frames` shows. */
  readonly at: Micros;
  readonly playing: boolean;
  readonly speed: number;
  readonly until: Micros;
}

const INITIAL_STATE: Omit<DualPlaybackState, 'speed'> = { frames: [null, null], at: 0, playing: false, until: 0 };
export const useDualPlayback = create<DualPlaybackState>()(() => ({ ...INITIAL_STATE, speed: 0.05 }));

export const dualFrameSources: readonly [FrameSource, FrameSource] = [new FrameSource(), new FrameSource()];

const MICROS_PER_MILLI = 1000;

/** `at` is the playhead's virtual time. During playback, `since` is the wall-clock time in ms when the playhead was at `at`. */
const playhead = { at: 0, since: 0 };

interface FrameProvider {
  ask: ((question: ComparisonFramesRequest) => void) | null;
  waits: boolean;
  next: ComparisonFramesRequest | null;
  last: ComparisonFrames | null;
}
const NO_PROVIDER: Readonly<FrameProvider> = { ask: null, waits: false, next: null, last: null };
const provider: FrameProvider = { ...NO_PROVIDER };

/** Shows two runs from time `at`. The caller answers each `fetchFrames` call by calling `receiveComparisonFrames`. */
export function startDualPlayback(
  until: Micros,
  at: Micros,
  speed: number,
  fetchFrames: (question: ComparisonFramesRequest) => void,
): void {
  dualFrameSources.forEach((source, i) =>
    source.connect({
      schedule: makePaintScheduler(makeBrowserPaintDeps()),
      now: () => performance.now(),
      publish: ({ frame }) => useDualPlayback.setState(({ frames: [a, b] }) => ({ frames: i === 0 ? [frame, b] : [a, frame] })),
      painted: () => undefined,
      onPaintError: reportDisplayError,
    }),
  );
  Object.assign(provider, NO_PROVIDER, { ask: fetchFrames });
  Object.assign(playhead, { at, since: 0 });
  useDualPlayback.setState({ ...INITIAL_STATE, until, speed });
  requestFrames({ type: 'show', at });
}

export function endDualPlayback(): void {
  Object.assign(provider, NO_PROVIDER);
  useDualPlayback.setState(INITIAL_STATE);
}

export function receiveComparisonFrames(pair: ComparisonFrames): void {
  if (provider.ask === null) return;
  provider.waits = false;
  provider.last = pair;
  if (!useDualPlayback.getState().playing) playhead.at = pair.at;
  useDualPlayback.setState({ at: pair.at });
  paint();
  const { next } = provider;
  provider.next = null;
  if (next !== null) requestFrames(next);
}

function dualPlayheadTime(): Micros {
  const { playing, speed, until } = useDualPlayback.getState();
  return playing ? Math.min(until, playhead.at + (performance.now() - playhead.since) * MICROS_PER_MILLI * speed) : playhead.at;
}

function playBothRuns(): void {
  const { until, playing } = useDualPlayback.getState();
  if (playing || provider.last === null) return;
  if (playhead.at >= until) playhead.at = 0;
  playhead.since = performance.now();
  useDualPlayback.setState({ playing: true });
  requestFrames({ type: 'show', at: playhead.at });
  requestAnimationFrame(onAnimationFrame);
}

function pauseBothRuns(): void {
  playhead.at = dualPlayheadTime();
  useDualPlayback.setState({ playing: false });
  paint();
}

export const toggleDualPlayback = (): void => (useDualPlayback.getState().playing ? pauseBothRuns() : playBothRuns());

export function seekBothRuns(at: Micros): void {
  const clamped = Math.max(0, Math.min(useDualPlayback.getState().until, Math.round(at)));
  Object.assign(playhead, { at: clamped, since: performance.now() });
  requestFrames({ type: 'show', at: clamped });
}

/** Steps to the next or previous event in either run. */
export function stepBothRuns(direction: 1 | -1): void {
  if (useDualPlayback.getState().playing) pauseBothRuns();
  requestFrames({ type: 'step', from: Math.round(playhead.at), direction });
}

export function setDualPlaybackSpeed(speed: number): void {
  Object.assign(playhead, { at: dualPlayheadTime(), since: performance.now() });
  useDualPlayback.setState({ speed });
  paint();
}

/** Keeps at most one request for view data in flight. Of the requests made meanwhile, only the newest is queued. */
function requestFrames(q: ComparisonFramesRequest): void {
  if (provider.waits) provider.next = q;
  else if (provider.ask !== null) {
    provider.waits = true;
    provider.ask(q);
  }
}

function onAnimationFrame(): void {
  const { playing, until } = useDualPlayback.getState();
  if (!playing || provider.last === null) return;
  const at = dualPlayheadTime();
  if (at >= until) {
    pauseBothRuns();
    return requestFrames({ type: 'show', at: until });
  }
  if (!provider.waits && at >= (provider.last.nextAt ?? until)) requestFrames({ type: 'show', at: Math.floor(at) });
  requestAnimationFrame(onAnimationFrame);
}

function paint(): void {
  const { last } = provider;
  if (last === null) return;
  const { playing, speed } = useDualPlayback.getState();
  const shownAt = Math.max(last.at, Math.min(dualPlayheadTime(), last.nextAt ?? last.at));
  last.frames.forEach((frame, i) => dualFrameSources[i]!.accept({ type: 'frame', frame, shownAt, playing, speed, live: false }));
}
