// Runs the simulation for a scenario: executes events with invariant checks, applies inputs at the scenario's current time and journals
// them. Prints nothing; an optional listener gets each event. Stops at a violation.
import { formatInteger, type EventNumber, type Micros } from '../../base/index.ts';
import { hasFailedBattery } from '../sim/cluster/disk.ts';
import { isUnsafeConfig } from '../sim/config/unsafe-config.ts';
import { isOldEngine } from '../sim/engines.ts';
import { makeInvariantChecks, type InvariantChecks } from '../sim/invariant-checks.ts';
import type { Violation, AnyEventRecord, SimulationInput, InputJournalEntry, RunHeader } from '../sim/types.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { conditionHolds, type ScenarioCondition } from './condition.ts';

/** Default event limit for a whole scenario. `MAX_EVENTS_PER_WAIT` limits a single waiting directive, such as `run until`. */
const MAX_EVENTS = 1_000_000;
export const MAX_EVENTS_PER_WAIT = 100_000;

/** The start of the error for a run that needs more events than it may have. */
export const describeEventLimit = (maxEvents = MAX_EVENTS): string => `The run exceeds the limit of ${formatInteger(maxEvents)} events`;

export type EventRecordListener = (record: AnyEventRecord, world: AnyWorld) => void;

/** The reason why execution stopped early: a violation, the event limit, no pending events, or the time limit. */
export type RunnerStopReason = 'violation' | 'bound' | 'nothing' | 'time';

const isBugOfOldEngine = (world: AnyWorld): boolean =>
  isOldEngine(world.config.engine) && !isUnsafeConfig(world.config) && !hasFailedBattery(world);

export class ScenarioRunner {
  readonly header: RunHeader;
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  readonly journal: InputJournalEntry[] = [];
  violation: Violation | null = null;
  private continuedPastViolation = false;
  /** The most recently executed event. */
  last: AnyEventRecord | null = null;
  /** The scenario's current time, at or after the last event. */
  clock: Micros = 0;
  listen: EventRecordListener | null;
  readonly maxEvents: number;

  constructor(header: RunHeader, listen: EventRecordListener | null, maxEvents = MAX_EVENTS) {
    this.header = header;
    this.world = makeAnyWorld(header);
    this.checks = makeInvariantChecks(this.world);
    this.listen = listen;
    this.maxEvents = maxEvents;
  }

  get events(): EventNumber {
    return this.world.events;
  }

  /** Whether a violation keeps the run from executing further events. */
  get isStopped(): boolean {
    return this.violation !== null && !this.continuedPastViolation;
  }

  /** Keeps violations from stopping the run, without an input in the journal. */
  ignoreViolations(): void {
    this.continuedPastViolation = true;
  }

  /** Applies an input at the current time. Returns the rejection reason, or null on success. */
  input(input: SimulationInput): string | null {
    const at = this.clock;
    this.journal.push({ event: this.world.events, at, input });
    const record = this.world.apply(input, at);
    this.observe(record);
    this.continuedPastViolation ||= input.kind === 'go-on';
    return record.worldNotes.find((n) => n.kind === 'refused')?.why ?? null;
  }

  /** Executes all events in the next `micros` microseconds. */
  runFor(micros: Micros): RunnerStopReason | null {
    const end = this.clock + micros;
    let stop: RunnerStopReason | null = null;
    for (let next = this.world.nextAt(); stop === null && next !== null && next <= end; next = this.world.nextAt()) stop = this.step();
    if (stop === null) this.clock = end;
    return stop;
  }

  /** Whether the condition holds now. Event conditions are matched against `record`. */
  holds(condition: ScenarioCondition, record = this.last): boolean {
    return conditionHolds(condition, record, this.world, this.violation, this.checks);
  }

  /** Executes events until the condition holds. Executes none if it already holds. */
  runUntil(condition: ScenarioCondition, within: Micros | null): RunnerStopReason | null {
    if (this.holds(condition, null)) return null;
    return this.runUntilRecord(() => this.holds(condition), within);
  }

  step(): RunnerStopReason | null {
    if (this.isStopped) return 'violation';
    if (this.world.events >= this.maxEvents) return 'bound';
    const record = this.world.step();
    if (record === null) return 'nothing';
    this.clock = this.world.now;
    this.observe(record);
    return null;
  }

  runUntilRecord(predicate: (record: AnyEventRecord) => boolean, within: Micros | null = null): RunnerStopReason | null {
    const end = within === null ? Infinity : this.clock + within;
    for (let n = 0; n < MAX_EVENTS_PER_WAIT; n++) {
      if ((this.world.nextAt() ?? 0) > end) return 'time';
      const stop = this.step();
      if (stop !== null) return stop;
      if (predicate(this.last!)) return null;
    }
    return 'bound';
  }

  private observe(record: AnyEventRecord): void {
    this.last = record;
    const found = this.checks.observe(record, this.world);
    // An earlier release may have lacked the check that finds its own bug, so the rest of its text must still run.
    if (found !== null && this.violation === null && isBugOfOldEngine(this.world)) this.continuedPastViolation = true;
    this.violation ??= found;
    this.listen?.(record, this.world);
  }
}
