// Moves through a run by its steps, one at a time or at reading speed.
import { create } from 'zustand';
import { stepSeconds, type StepPosition } from '../../core/view/board/step.ts';
import { notifyForked, pausePlayback, requestOrShowError, stepPlayhead } from './actions.ts';
import { engine } from './engine-client.ts';
import { latestSimFrame } from './frame-source.ts';
import { isOnFrozenEngine, useRunState } from './run-state.ts';

/** `hasControls` is true while the page shows the step controls, so that the arrow keys and Space move by steps. */
export const useStepPlayback = create<{ readonly isPlaying: boolean; readonly hasControls: boolean }>()(() => ({
  isPlaying: false,
  hasControls: false,
}));

/** Limits pending requests, so that holding down a key does not build a long queue. */
const MAX_PENDING = 3;
const DEFAULT_STEP_SECONDS = 3;

const playback = { timer: undefined as ReturnType<typeof setTimeout> | undefined, generation: 0, pending: 0 };

async function moveTo(to: 'next' | 'previous' | StepPosition): Promise<boolean> {
  if (isOnFrozenEngine()) {
    const before = latestSimFrame()?.event;
    await stepPlayhead('landmark', to === 'previous' ? -1 : 1);
    return latestSimFrame()?.event !== before;
  }
  if (playback.pending >= MAX_PENDING) return true;
  playback.pending++;
  const reply = await requestOrShowError('Could not show that step', () => engine.request('show-step', { to }), 'info');
  playback.pending--;
  return reply?.moved === true;
}

/** Shows a step. Resolves to false if there is none. */
export function showStep(to: 'next' | 'previous' | StepPosition): Promise<boolean> {
  stopStepPlayback();
  return moveTo(to);
}

export function stopStepPlayback(): void {
  clearTimeout(playback.timer);
  playback.generation++;
  useStepPlayback.setState({ isPlaying: false });
}

/** Starts or stops showing the steps one after another. Also pauses playback at a fixed speed. */
export async function toggleStepPlayback(): Promise<void> {
  if (useRunState.getState().playing) return pausePlayback();
  if (useStepPlayback.getState().isPlaying) return stopStepPlayback();
  useStepPlayback.setState({ isPlaying: true });
  await playNextStep(playback.generation, useRunState.getState().run?.session);
}

async function playNextStep(generation: number, session: string | undefined): Promise<void> {
  const { run, playing } = useRunState.getState();
  const moved = run?.session === session && !playing && (await moveTo('next'));
  if (generation !== playback.generation) return;
  if (!moved) return stopStepPlayback();
  const step = latestSimFrame()?.board?.step ?? null;
  playback.timer = setTimeout(
    () => void playNextStep(generation, session),
    1000 * (step === null ? DEFAULT_STEP_SECONDS : stepSeconds(step)),
  );
}

export async function crashLeaderMidWrite(): Promise<void> {
  stopStepPlayback();
  const reply = await requestOrShowError('Could not crash the leader mid-write', () => engine.request('crash-mid-write'), 'info');
  if (typeof reply?.forked === 'number') notifyForked();
}
