// Moves through a run's sequence of steps and stops, one at a time or at reading speed.
import { create } from 'zustand';
import type { Bookmark } from '../../core/history/run-annotations.ts';
import type { Violation } from '../../core/sim/types.ts';
import { sequenceAround } from '../../core/view/board/sequence.ts';
import { LAST_STEP_INDEX, stepSeconds } from '../../core/view/board/step.ts';
import { notifyForked, pausePlayback, requestOrShowError, seekToEvent, stepPlayhead, switchBranch } from './actions.ts';
import { bookmarksOnBranchPath, isOnCurrentBranchPath } from './bookmark-queries.ts';
import { engine } from './engine-client.ts';
import { latestSimFrame } from './frame-source.ts';
import { dismissNotice } from './notices.ts';
import { getCurrentBookmark, revealAnswer } from './open-question.ts';
import { scopeToRun } from './run-scope.ts';
import { isOnFrozenEngine, useRunState } from './run-state.ts';
import { useSequenceGuide, type StepTarget } from './sequence-guide.ts';
import { selectForwardMotion, finishMotion } from './step-motion.ts';
import { afterTransitions, isInTransition } from './transitions.ts';

/** `hasControls` is true while the page shows the step controls, so that the arrow keys and Space move by steps. */
export const useStepPlayback = create<{ readonly isPlaying: boolean; readonly hasControls: boolean }>()(() => ({
  isPlaying: false,
  hasControls: false,
}));

/** Whether the step's rule is shown as pseudocode. The rule stays open from step to step, and closes when another run opens. */
export const useShownRule = create<{ readonly isShown: boolean }>()(() => ({ isShown: false }));
scopeToRun(() => useShownRule.setState({ isShown: false }));

export const toggleRule = (): void => useShownRule.setState(({ isShown }) => ({ isShown: !isShown }));

const DEFAULT_STEP_SECONDS = 3;

const playback = {
  timer: undefined as ReturnType<typeof setTimeout> | undefined,
  generation: 0,
  lastMove: Promise.resolve(true),
};

/**
 * Moves to the adjacent step or stop, or to a position, without asking the guide. Resolves to false if there is none.
 * At an open question, 'next' reveals the answer instead.
 */
export async function moveInSequence(to: StepTarget): Promise<boolean> {
  // Each move starts from the frame that the previous one produced, so that fast presses cannot pass a stop.
  playback.lastMove = playback.lastMove.then(async () => (to === 'next' && revealAnswer()) || moveTo(await preferAdjacentStop(to)));
  return playback.lastMove;
}

/** Returns the position of the stop that comes before the adjacent step, or else `to`. */
async function preferAdjacentStop(to: StepTarget): Promise<StepTarget> {
  const { run, playing } = useRunState.getState();
  const stops = run === null ? [] : bookmarksOnBranchPath(run);
  if (typeof to !== 'string' || stops.length === 0) return to;
  if (playing) await pausePlayback(); // The frames of a playing run list no steps.
  const frame = latestSimFrame();
  if (frame === null) return to;
  const { earlier, later } = sequenceAround(frame, stops);
  const item = to === 'next' ? later[0] : earlier.at(-1);
  return item?.step === null ? { event: item.event, index: item.index } : to;
}

async function moveTo(to: StepTarget): Promise<boolean> {
  // Engine 3 has no steps. Its sequence has the stops, and beyond them the key events.
  if (isOnFrozenEngine()) {
    const before = latestSimFrame()?.event;
    await (typeof to === 'string' ? stepPlayhead('landmark', to === 'next' ? 1 : -1) : seekToEvent(to.event));
    return latestSimFrame()?.event !== before;
  }
  const reply = await requestOrShowError('Could not show that step', () => engine.request('show-step', { to }), 'info');
  return reply?.moved === true;
}

/** During a motion, Next only finishes it. A press that came before the motion began still moves. */
function moveWithGuide(to: StepTarget): Promise<boolean> {
  dismissNotice('forked');
  const skipsMotion = to === 'next' && selectForwardMotion() !== null && !isInTransition();
  if (!skipsMotion) return afterTransitions(() => (useSequenceGuide.getState().guide?.move ?? moveInSequence)(to));
  finishMotion();
  return Promise.resolve(true);
}

/** Does what Next, Back or a marker of the step bar does. Resolves to false if there is nowhere to go. */
export function showStep(to: StepTarget): Promise<boolean> {
  stopStepPlayback();
  return moveWithGuide(to);
}

export type BookmarkLocation = Pick<Bookmark, 'branch' | 'event' | 'step'>;

/** Moves to a bookmark, switching branches if necessary. */
export async function goToBookmark({ branch, event, step }: BookmarkLocation): Promise<void> {
  const { run } = useRunState.getState();
  stopStepPlayback();
  if (run !== null && !isOnCurrentBranchPath(run, { branch, event })) await switchBranch(branch);
  await (step === undefined ? seekToEvent(event) : moveTo({ event, index: step }));
}

export function goToViolation({ event }: Violation): Promise<boolean> {
  stopStepPlayback();
  return moveInSequence({ event: event + 1, index: LAST_STEP_INDEX });
}

export function stopStepPlayback(): void {
  clearTimeout(playback.timer);
  playback.generation++;
  useStepPlayback.setState({ isPlaying: false });
}

/** Starts or stops showing the steps one after another, up to the next bookmark. Also pauses playback at a fixed speed. */
export async function toggleStepPlayback(): Promise<void> {
  if (useRunState.getState().playing) return pausePlayback();
  if (useStepPlayback.getState().isPlaying) return stopStepPlayback();
  useStepPlayback.setState({ isPlaying: true });
  const { generation } = playback;
  await afterTransitions(async () => {
    if (generation === playback.generation) await playNextStep(generation, useRunState.getState().run?.session);
  });
}

async function playNextStep(generation: number, session: string | undefined): Promise<void> {
  const { run, playing } = useRunState.getState();
  const before = getCurrentBookmark()?.bookmark;
  const moved = run?.session === session && !playing && (await moveWithGuide('next'));
  if (generation !== playback.generation) return;
  const bookmark = getCurrentBookmark()?.bookmark;
  if (!moved || (bookmark !== undefined && bookmark.event !== before?.event)) return stopStepPlayback();
  const step = latestSimFrame()?.board?.step ?? null;
  const shownSession = useRunState.getState().run?.session; // A guide may have opened another run.
  playback.timer = setTimeout(
    () => void playNextStep(generation, shownSession),
    1000 * ((selectForwardMotion()?.seconds ?? 0) + (step === null ? DEFAULT_STEP_SECONDS : stepSeconds(step))),
  );
}

export async function crashLeaderMidWrite(): Promise<void> {
  stopStepPlayback();
  const reply = await requestOrShowError('Could not crash the leader mid-write', () => engine.request('crash-mid-write'), 'info');
  if (typeof reply?.forked === 'number') notifyForked();
}
