// A violation is put into words when its event executes, and keyframes keep those words. The notation may have changed since, so the event
// is executed again for display.
import { currentNotation } from '../../../base/index.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { StepSource } from '../../../core/steps/step-index.ts';
import type { Violation } from '../../../core/sim/events.ts';

/** Caches the reworded violations of each timeline. A key combines the notation and the stored violation. */
const rewordedByTimeline = new WeakMap<Timeline, Map<string, Violation>>();

/** Returns the violation of a moment in the current notation. `source` is the moment's branch, by default the current one. */
export function rewordViolation(
  timeline: Timeline,
  { violation: stored }: Moment,
  source: StepSource = { journal: timeline.current.journal, momentAt: (event) => timeline.momentAt(event) },
): Violation | null {
  if (stored === null) return null;
  const reworded = rewordedByTimeline.get(timeline) ?? new Map<string, Violation>();
  rewordedByTimeline.set(timeline, reworded);
  const key = JSON.stringify([currentNotation(), stored]);
  if (!reworded.has(key)) {
    const replayed = source.momentAt(stored.event);
    replayed.step(source.journal);
    reworded.set(key, replayed.violation ?? stored);
  }
  return reworded.get(key)!;
}
