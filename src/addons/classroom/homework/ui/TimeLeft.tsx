import { Timer } from 'lucide-react';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { describeTimeLeft } from '../model/time-limit.ts';
import { useAssignmentBookmark } from '../state/active-assignment.ts';

/** The simulated time from the displayed moment to the open assignment's deadline. Renders nothing without a time limit. */
export function TimeLeft() {
  const by = useAssignmentBookmark()?.assignment?.by ?? null;
  const text = useRunState(({ frame }) => (by === null || frame === null ? null : describeTimeLeft(frame.at, by)));
  if (text === null) return null;
  return (
    <span className="assignment-time" role="timer">
      <Timer className="kit-icon" aria-hidden />
      {text}
    </span>
  );
}
