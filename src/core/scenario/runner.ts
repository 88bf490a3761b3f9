// Drives a world for a scenario: executes events with invariant checks, applies inputs at the scenario's clock and records them in a
// journal. Prints nothing; an optional listener receives every event record. Stops at a violation.
import type { EventNumber, Micros } from '../../base/units.ts';
import { makeChecks, type AnyChecks } from '../checks/any-checks.ts';
import type { Violation, AnyFlight, AnyRecord } from '../sim/events.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { holds, type Condition } from './condition.ts';
import { fits, type Pattern } from './pattern.ts';

/** Default event limit for a whole scenario. `MAX_WAIT_EVENTS` is the limit for a single wait. */
const MAX_EVENTS = 1_000_000;
export const MAX_WAIT_EVENTS = 100_000;

export type Listener = (record: AnyRecord, world: AnyWorld) => void;

/** The reason why execution stopped early: a violation, the event limit, no pending events, or the time limit. */
export type Stop = 'violation' | 'bound' | 'nothing' | 'time';

export class Runner {
  readonly header: RunHeader;
  readonly world: AnyWorld;
  readonly checks: AnyChecks;
  readonly journal: JournalEntry[] = [];
  violation: Violation | null = null;
  private wentOn = false;
  /** The most recently executed event. */
  last: AnyRecord | null = null;
  /** The scenario's current time, at or after the last event. */
  clock: Micros = 0;
  private readonly listen: Listener | null;
  readonly maxEvents: number;

  constructor(header: RunHeader, listen: Listener | null, maxEvents = MAX_EVENTS) {
    this.header = header;
    this.world = makeAnyWorld(header);
    this.checks = makeChecks(this.world);
    this.listen = listen;
    this.maxEvents = maxEvents;
  }

  get events(): EventNumber {
    return this.world.events;
  }

  /** Applies an input at the current time. Returns the rejection reason, or null on success. */
  input(input: Input): string | null {
    const at = this.clock;
    this.journal.push({ event: this.world.events, at, input });
    const record = this.world.apply(input, at);
    this.observe(record);
    this.wentOn ||= input.kind === 'go-on' && this.violation !== null;
    const refused = record.worldNotes.find((n) => n.kind === 'refused');
    return refused?.kind === 'refused' ? refused.why : null;
  }

  /** Executes all events in the next `micros` microseconds. */
  runFor(micros: Micros): Stop | null {
    const end = this.clock + micros;
    let stop: Stop | null = null;
    for (let next = this.world.nextAt(); stop === null && next !== null && next <= end; next = this.world.nextAt()) stop = this.step();
    if (stop === null) this.clock = end;
    return stop;
  }

  /** Executes events until the condition holds. Executes none if it already holds. */
  runUntil(condition: Condition, within: Micros | null): Stop | null {
    return this.until(
      within,
      () => holds(condition, this.last, this.world, this.violation),
      holds(condition, null, this.world, this.violation),
    );
  }

  /** Executes events until an event record satisfies the predicate. */
  runUntilRecord(is: (record: AnyRecord) => boolean): Stop | null {
    return this.until(null, () => is(this.last!), false);
  }

  /** Executes events until a matching message is sent, and returns that message. */
  runUntilSent(pattern: Pattern): AnyFlight | Stop {
    let found: AnyFlight | undefined;
    const stop = this.runUntilRecord((r) => (found = r.sent.find((f) => f.from !== f.to && fits(pattern, f))) !== undefined);
    return stop ?? found!;
  }

  step(): Stop | null {
    if (this.violation !== null && !this.wentOn) return 'violation';
    if (this.world.events >= this.maxEvents) return 'bound';
    const record = this.world.step();
    if (record === null) return 'nothing';
    this.clock = this.world.now;
    this.observe(record);
    return null;
  }

  private until(within: Micros | null, is: () => boolean, already: boolean): Stop | null {
    if (already) return null;
    const end = within === null ? Infinity : this.clock + within;
    for (let n = 0; n < MAX_WAIT_EVENTS; n++) {
      if ((this.world.nextAt() ?? 0) > end) return 'time';
      const stop = this.step();
      if (stop !== null) return stop;
      if (is()) return null;
    }
    return 'bound';
  }

  private observe(record: AnyRecord): void {
    this.last = record;
    const found = this.checks.observe(record, this.world);
    this.violation ??= found;
    this.listen?.(record, this.world);
  }
}
