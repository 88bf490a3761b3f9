// Tracks the goals of an assignment in a copy of its start, so that the editor can try many sequences of actions.
import type { Micros } from '../../../base/units.ts';
import type { InvariantChecks } from '../../../core/sim/invariant-checks.ts';
import type { ScenarioCondition } from '../../../core/scenario/condition.ts';
import { GoalTracker } from '../../../core/scenario/goal-tracker.ts';
import type { AnyEventRecord, Violation } from '../../../core/sim/events.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';

/** The state at the start of an assignment. `record` is the last event before the start, if there is such an event. */
export interface StartState {
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  readonly record: AnyEventRecord | null;
  readonly violation: Violation | null;
}

interface Attempt {
  readonly world: AnyWorld;
  /** Consumes events that advance `world`, until later events cannot change the result. */
  follow(events: Iterable<AnyEventRecord>): void;
  /** Returns whether each goal has been reached. */
  listReached(): readonly boolean[];
}

export function beginAttempt(start: StartState, goals: readonly ScenarioCondition[], by: Micros | null): Attempt {
  const world = start.world.clone();
  const checks = start.checks.clone();
  const tracked = goals.map((condition) => ({ text: '', condition }));
  const tracker = new GoalTracker(tracked, world.events, by);
  let { violation } = start;
  if (start.record !== null) tracker.observe(start.record, world, violation, checks);
  return {
    world,
    follow(events) {
      if (tracker.finished) return;
      for (const record of events) {
        const found = checks.observe(record, world);
        violation ??= found;
        tracker.observe(record, world, violation, checks);
        if (tracker.finished) return;
      }
    },
    listReached: () => tracker.state.map(({ event }) => event !== null),
  };
}
