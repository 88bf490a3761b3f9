import { formatDuration, pluralize } from '../../../base/format.ts';
import { selectForwardMotion, useStepMotion } from '../../state/step-motion.ts';

/** Hides its siblings, a step's text, until the board has shown the step. Screen readers get the text at once. */
export function MotionNote() {
  const motion = useStepMotion(selectForwardMotion);
  if (motion === null) return null;
  const { origin, destination, skipped } = motion;
  const events = destination.event - origin.event;
  const part =
    skipped === 0
      ? `the next ${formatDuration(destination.at - origin.at)}`
      : `the last ${events - skipped} of ${pluralize(events, 'event')}`;
  return (
    <span className="motion-note" aria-hidden>
      Playing {part}. Press Next to skip.
    </span>
  );
}
