// The motion that the board plays after a move to another step. The other stores already describe the destination.
import { create } from 'zustand';
import { scheduleMotion, type Motion, type MotionSchedule } from '../../core/view/board/motion.ts';
import type { Frame } from '../../core/view/frame.ts';
import { isMotionReduced } from '../kit/reduced-motion.ts';

/** The motion that the board plays after a move to another step. The other stores already describe the destination. */
export interface PlayingMotion extends MotionSchedule {
  /** The frame that was shown before the move. */
  readonly origin: Frame;
  readonly destination: Frame;
  /** The number of events that the motion leaves out. */
  readonly skipped: number;
  /** Real time in ms. */
  readonly startedAt: number;
}

/** `motion` stays set while the step's new messages leave their senders. `isReplaying` ends before that, with the last event. */
export const useStepMotion = create<{ readonly motion: PlayingMotion | null; readonly isReplaying: boolean }>()(() => ({
  motion: null,
  isReplaying: false,
}));

let timer: ReturnType<typeof setTimeout> | undefined;

/** Starts, continues or ends the motion when `frame` replaces `origin` on screen. */
export function updateMotion(origin: Frame | null, frame: Frame, motion: Motion | undefined): void {
  // A motion that starts elsewhere belongs to a move that the page did not show.
  if (motion === undefined || motion.from !== origin?.event || isMotionReduced()) {
    if (motion !== undefined || frame.event !== origin?.event || frame.at !== origin.at || frame.board === undefined) finishMotion();
    return;
  }
  const schedule = scheduleMotion(motion, frame);
  const skipped = Math.abs(motion.to - motion.from) - motion.frames.length;
  clearTimeout(timer);
  // A timer also runs in a hidden window, such as the lecturer's behind the projector window.
  timer = setTimeout(() => useStepMotion.setState({ isReplaying: false }), 1000 * schedule.seconds);
  useStepMotion.setState({
    motion: { ...schedule, origin, destination: frame, skipped, startedAt: performance.now() },
    isReplaying: schedule.seconds > 0,
  });
}

/** Shows the destination at once. */
export function finishMotion(): void {
  if (useStepMotion.getState().motion !== null) useStepMotion.setState({ motion: null, isReplaying: false });
}

/** Returns the motion while it is on its way to a later step, whose explanation must wait. */
export const selectForwardMotion = ({ motion, isReplaying } = useStepMotion.getState()): PlayingMotion | null =>
  isReplaying && motion!.destination.event > motion!.origin.event ? motion : null;
