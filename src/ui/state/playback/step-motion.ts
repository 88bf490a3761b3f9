// The motion that the board plays after a move to another step. The other stores already describe the destination.
import { create } from 'zustand';
import { scheduleMotion, type Motion, type MotionSchedule } from '../../../core/view/board/motion.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { isMotionReduced } from '../../kit/reduced-motion.ts';

export interface PlayingMotion extends MotionSchedule {
  /** Real time in ms. */
  readonly startedAtMs: number;
}

interface StepMotionState {
  readonly motion: PlayingMotion | null;
  /** True until the picture has reached the state that the caption describes. */
  readonly isCaptionEarly: boolean;
}

export const useStepMotion = create<StepMotionState>()(() => ({ motion: null, isCaptionEarly: false }));

let arrivalTimer: ReturnType<typeof setTimeout> | undefined;

/** Whether the caption describes another state than the picture shows. */
export const useIsCaptionDimmed = (frame: Frame | null): boolean =>
  useStepMotion((s) => s.isCaptionEarly) || (frame?.board?.isCaptionPast === true && frame.openingCaption === undefined);

/** Starts, continues or ends the motion when `frame` replaces `origin` on screen. During playback, `origin` may be a few events behind. */
export function updateMotion(origin: Frame | null, frame: Frame, motion: Motion | undefined, wasPlaying = false): void {
  // A motion that starts elsewhere belongs to a move that the page did not show.
  if (motion === undefined || origin === null || (motion.from !== origin.event && !wasPlaying) || isMotionReduced()) {
    if (motion !== undefined || frame.event !== origin?.event || frame.at !== origin.at || frame.board === undefined) finishMotion();
    return;
  }
  const schedule = scheduleMotion(motion, origin, frame);
  useStepMotion.setState({ motion: { ...schedule, startedAtMs: performance.now() }, isCaptionEarly: schedule.seconds > 0 });
  clearTimeout(arrivalTimer);
  arrivalTimer = setTimeout(() => useStepMotion.setState({ isCaptionEarly: false }), 1000 * schedule.seconds);
}

/** Shows the destination at once. */
export function finishMotion(): void {
  if (useStepMotion.getState().motion !== null) useStepMotion.setState({ motion: null, isCaptionEarly: false });
}
