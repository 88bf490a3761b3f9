// Goals looked at while a run goes on: when did each first hold? The lights of a task sheet and the grades of hand-ins are both had here.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Violation, AnyRecord } from '../sim/events.ts';
import type { AnyWorld } from '../sim/world.ts';
import { holds, type Condition } from './condition.ts';

export interface WatchedGoal {
  readonly text: string;
  readonly condition: Condition;
}

export interface ReachedGoal {
  readonly goal: string;
  /** The event after which it first held, and its time; null: it has not. */
  readonly event: EventNumber | null;
  readonly at: Micros | null;
}

/** One owner. */
export class GoalWatch {
  private readonly goals: readonly WatchedGoal[];
  private readonly from: EventNumber;
  private readonly by: Micros | null;
  private reached: readonly ReachedGoal[];
  private violated = false;
  /** Nothing that comes can change what was reached. */
  over = false;

  /** `from`: how many events lie before the work begins; what holds then counts. `by`: the virtual time at which it ends. */
  constructor(goals: readonly WatchedGoal[], from: EventNumber, by: Micros | null) {
    this.goals = goals;
    this.from = from;
    this.by = by;
    this.reached = goals.map((g) => ({ goal: g.text, event: null, at: null }));
  }

  get state(): readonly ReachedGoal[] {
    return this.reached;
  }

  /** After every event of the run, in order. `violation`: what the checks found first, if anything. */
  see(record: AnyRecord, world: AnyWorld, violation: Violation | null): void {
    if (this.over) return;
    this.over = this.by !== null && record.at > this.by;
    // It comes about at one event, and holds there only.
    const found = this.violated ? null : violation;
    this.violated ||= violation !== null;
    if (this.over || world.events < this.from) return;
    this.reached = this.reached.map((r, i) =>
      r.event === null && holds(this.goals[i]!.condition, record, world, found) ? { ...r, event: record.number, at: record.at } : r,
    );
    this.over = this.reached.every((r) => r.event !== null);
  }
}
