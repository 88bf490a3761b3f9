// A private copy of the world, on which a script tries its inputs and waits for their effects.
import type { EventNumber, Micros, NodeId, Slot } from '../../base/index.ts';
import {
  nodeStateReaderOf,
  type AnyWorld,
  type AnyEventRecord,
  type InputJournalEntry,
  type InvariantChecks,
  isUnsafeConfig,
  type NodeEvent,
  type SimulationInput,
} from '../sim/index.ts';
import type { ScriptMark } from '../sim/script-mark.ts';
import { validateInput } from '../sim/validate-input.ts';
import { makeDistinctWrite } from './distinct-write.ts';

/** Bounds the time that planning takes, however busy the cluster is. */
const MAX_EVENTS = 6_000;

/** The state from which a script is planned. The world is not modified. */
export interface ScriptOrigin {
  readonly world: AnyWorld;
  /** The branch's inputs, including those after this state. */
  readonly journal: readonly InputJournalEntry[];
  /** The playhead's time, which can lie between two events. */
  readonly at: Micros;
  /** With these checks of the world, a script in an unsafe run ends at the first violation. */
  readonly checks?: InvariantChecks | undefined;
}

export const appliedInputsOf = ({ world, journal }: ScriptOrigin): InputJournalEntry[] =>
  journal.filter(({ event }) => event < world.events);

export interface RehearsalOptions {
  readonly isChapter: boolean;
  /** What the setup may repair: only the faults that prevent a quorum, these and the load, all faults, or also the load and the settings. */
  readonly repairs: 'needed' | 'load' | 'faults' | 'settings';
  /** Counts from 0. Each attempt starts a little later, so that it does not repeat the bad luck of the last. */
  readonly attempt: number;
}

/** Receives the node events of the last event, or none before the first. */
type Condition = (events: readonly NodeEvent[], actor: NodeId) => boolean;

export class Rehearsal {
  readonly world: AnyWorld;
  readonly options: RehearsalOptions;
  readonly inputs: (InputJournalEntry & Pick<ScriptMark, 'role'>)[] = [];
  /** The role that the next inputs get. */
  role: ScriptMark['role'] = 'setup';
  /** The node and the slot that the script is about. They are the only state that one stage passes to the next. */
  node: NodeId = 0;
  slot: Slot = 0;
  /** The number of elections that have started since the setup. */
  campaigns = 0;
  /** Set by a stage that completes with another result than the one that the script is meant to show. */
  hasOtherOutcome = false;
  /** After a violation, no further event is executed. */
  isViolated = false;
  readonly earlierInputs: readonly InputJournalEntry[];
  private readonly checks: InvariantChecks | undefined;
  private readonly lastEvent: EventNumber;
  private earliestInputAt: Micros;

  constructor(origin: ScriptOrigin, options: RehearsalOptions) {
    const { world, at, checks } = origin;
    this.checks = isUnsafeConfig(world.config) ? checks?.clone() : undefined;
    this.world = world.clone();
    this.options = options;
    this.earlierInputs = appliedInputsOf(origin);
    this.lastEvent = world.events + MAX_EVENTS;
    this.earliestInputAt = Math.min(at, world.nextAt() ?? at);
  }

  get now(): Micros {
    return Math.max(this.world.now, this.earliestInputAt);
  }

  /** A time in which a healthy cluster with these settings completes several elections and retries. */
  get patienceMicros(): Micros {
    const { electionTimeoutMicros, clientTimeoutMicros, leaseMicros, syncMicros, nodeSyncMicros, delayMicros } = this.world.config;
    const slowestSync = Math.max(syncMicros, ...nodeSyncMicros.map((micros) => micros ?? 0));
    return 12 * (electionTimeoutMicros + slowestSync + delayMicros) + 4 * (clientTimeoutMicros + leaseMicros);
  }

  /** Applies the input, unless it is invalid. `at` must not lie after the next event. */
  apply(input: SimulationInput, at: Micros = this.now): boolean {
    if (this.isViolated || validateInput(this.world, input) !== null) return false;
    const entry = { event: this.world.events, at: Math.max(at, this.now), input, role: this.role };
    this.inputs.push(entry);
    const record = this.world.apply(input, entry.at);
    this.observe(record);
    return record.worldNotes.every(({ kind }) => kind !== 'refused');
  }

  private observe(record: AnyEventRecord): readonly NodeEvent[] {
    const { notes } = nodeStateReaderOf(this.world).common(record);
    if (this.role === 'main' && notes.some(({ kind }) => kind === 'campaigned')) this.campaigns++;
    if (this.checks?.observe(record, this.world)) this.isViolated = true;
    return notes;
  }

  sendCommand(to: NodeId): boolean {
    return this.apply({ kind: 'command', operation: makeDistinctWrite(this.world, [...this.earlierInputs, ...this.inputs]), to });
  }

  /** Executes events until the condition holds. Returns false if it does not hold in time. */
  waitFor(condition: Condition, micros: Micros = this.patienceMicros): boolean {
    const { world } = this;
    const deadline = this.now + micros;
    if (condition([], 0)) return true;
    while (!this.isViolated && world.events < this.lastEvent && (world.nextAt() ?? Infinity) <= deadline) {
      const record = world.step()!;
      if (condition(this.observe(record), record.actor)) return true;
    }
    return false;
  }

  wait(micros: Micros): void {
    const until = this.now + micros;
    this.waitFor(() => false, micros);
    this.earliestInputAt = Math.min(until, this.world.nextAt() ?? until);
  }
}
