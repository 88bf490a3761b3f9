// A violation is put into words when its event executes, and keyframes keep those words. The notation may have changed since, so the event
// is executed again for display.
import { currentNotation } from '../../base/index.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { Violation } from '../../core/sim/events.ts';

/** Caches the reworded violations of each timeline. A key combines the notation and the stored violation. */
const rewordedByTimeline = new WeakMap<Timeline, Map<string, Violation>>();

function reword(timeline: Timeline, moment: Moment, read: (moment: Moment) => Violation | null): Violation | null {
  const stored = read(moment);
  if (stored === null) return null;
  const reworded = rewordedByTimeline.get(timeline) ?? new Map<string, Violation>();
  rewordedByTimeline.set(timeline, reworded);
  const key = JSON.stringify([currentNotation(), stored]);
  if (!reworded.has(key)) {
    const replayed = timeline.momentAt(stored.event);
    replayed.step(timeline.current.journal);
    reworded.set(key, read(replayed) ?? stored);
  }
  return reworded.get(key)!;
}

/** Returns the violations of a moment of the current branch in the current notation. */
export function rewordViolations(timeline: Timeline, moment: Moment): { violation: Violation | null; missedViolation?: Violation } {
  const missedViolation = reword(timeline, moment, ({ checks }) => checks.missed ?? null);
  return { violation: reword(timeline, moment, ({ violation }) => violation), ...(missedViolation && { missedViolation }) };
}
