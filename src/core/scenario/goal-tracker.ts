// Records when each assignment goal first holds during a run. Used to show the student's progress and to grade submissions.
import type { EventNumber, Micros } from '../../base/index.ts';
import type { Violation, AnyEventRecord, AnyWorld, ChosenValueLookup } from '../sim/types.ts';
import { conditionHolds, type ScenarioCondition } from './condition.ts';

export interface TrackedGoal {
  readonly text: string;
  readonly condition: ScenarioCondition;
}

export interface GoalProgress {
  readonly goal: string;
  /** The event after which the goal first held, and its time. Null if the goal has not been reached. */
  readonly event: EventNumber | null;
  readonly at: Micros | null;
  /** The result of a level goal, which has no event. `message` says why the level is not passed. */
  readonly level?: { readonly passed: boolean; readonly message: string };
}

/** Tracks the goals of one run. Mutable; do not share. */
export class GoalTracker {
  private readonly goals: readonly TrackedGoal[];
  private readonly from: EventNumber;
  private readonly by: Micros | null;
  state: readonly GoalProgress[];
  private violated = false;
  /** True once later events cannot change the results. */
  finished = false;

  /** `from` is the event count when the assignment starts; goals that already hold then count. `by` is the virtual-time deadline. */
  constructor(goals: readonly TrackedGoal[], from: EventNumber, by: Micros | null) {
    this.goals = goals;
    this.from = from;
    this.by = by;
    this.state = goals.map((g) => ({ goal: g.text, event: null, at: null }));
  }

  /** Call after every event, in order. `violation` is the run's first invariant violation, if any. */
  observe(record: AnyEventRecord, world: AnyWorld, violation: Violation | null, checks: ChosenValueLookup): void {
    if (this.finished) return;
    this.finished = this.by !== null && record.at > this.by;
    // A violation condition holds only at the event where the violation first occurs.
    const newViolation = this.violated ? null : violation;
    this.violated ||= violation !== null;
    if (this.finished || world.events < this.from) return;
    this.state = this.state.map((r, i) =>
      r.event === null && conditionHolds(this.goals[i]!.condition, record, world, newViolation, checks)
        ? { ...r, event: record.number, at: record.at }
        : r,
    );
    this.finished = this.state.every((r) => r.event !== null);
  }
}
