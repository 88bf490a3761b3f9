// The motion that the board plays after a move to another step. The other stores already describe the destination.
import { create } from 'zustand';
import { scheduleMotion, type Motion, type MotionSchedule } from '../../core/view/board/motion.ts';
import type { Frame } from '../../core/view/frame.ts';
import { isMotionReduced } from '../kit/reduced-motion.ts';

export interface PlayingMotion extends MotionSchedule {
  /** The frame that was shown before the move. */
  readonly origin: Frame;
  /** Real time in ms. */
  readonly startedAt: number;
}

export const useStepMotion = create<{ readonly motion: PlayingMotion | null }>()(() => ({ motion: null }));

/** Starts, continues or ends the motion when `frame` replaces `origin` on screen. During playback, `origin` may be a few events behind. */
export function updateMotion(origin: Frame | null, frame: Frame, motion: Motion | undefined, wasPlaying = false): void {
  // A motion that starts elsewhere belongs to a move that the page did not show.
  if (motion === undefined || origin === null || (motion.from !== origin.event && !wasPlaying) || isMotionReduced()) {
    if (motion !== undefined || frame.event !== origin?.event || frame.at !== origin.at || frame.board === undefined) finishMotion();
    return;
  }
  useStepMotion.setState({ motion: { ...scheduleMotion(motion, frame), origin, startedAt: performance.now() } });
}

/** Shows the destination at once. */
export function finishMotion(): void {
  if (useStepMotion.getState().motion !== null) useStepMotion.setState({ motion: null });
}
