// Executes a new run and records its inputs. It continues past a violation, because a comparison includes the consequences.
import type { EventNumber, Micros } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import type { InputJournalEntry, SimulationInput } from '../../../../core/sim/types.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';

export const EVENTS_PER_YIELD = 500;
const MAX_WAIT_EVENTS = 300_000;

/** Returns the state of a recorded run after `events` events. */
export function* replayRunTo({ header, journal }: FlattenedRun, events: EventNumber): Generator<EventNumber, Moment> {
  const moment = Moment.first(header);
  while (moment.event < events && moment.step(journal) !== null) if (moment.event % EVENTS_PER_YIELD === 0) yield moment.event;
  return moment;
}

/** A state to which a `RunBuilder` can return once. */
interface SavePoint {
  readonly moment: Moment;
  readonly at: Micros;
  readonly inputCount: number;
}

/** How a wait ended. `idle` means that the run has no more events. */
export type WaitResult = { readonly kind: 'done' | 'idle' } | { readonly kind: 'timeout'; readonly afterMicros: Micros };

/** The generators yield the number of events executed, for progress reporting. */
export class RunBuilder {
  readonly journal: InputJournalEntry[];
  moment: Moment;
  /** The virtual time of the next input, which may be later than the last event of `moment`. */
  at: Micros;

  constructor(moment: Moment, journal: readonly InputJournalEntry[] = [], at: Micros = 0) {
    this.moment = moment.clone();
    this.journal = [...journal];
    this.at = at;
  }

  save(): SavePoint {
    return { moment: this.moment.clone(), at: this.at, inputCount: this.journal.length };
  }

  restore({ moment, at, inputCount }: SavePoint): void {
    this.moment = moment;
    this.at = at;
    this.journal.length = inputCount;
  }

  /** Records and applies the input. Returns the reason if the simulator refuses it. */
  act(input: SimulationInput): string | null {
    if (input.kind !== 'go-on') this.continuePastViolation();
    this.journal.push({ event: this.moment.event, at: this.at, input });
    return this.moment.step(this.journal)!.worldNotes.find((note) => note.kind === 'refused')?.why ?? null;
  }

  /** Executes events until `isDone`, which is told whether this wait has executed an event yet. */
  *runUntil(isDone: (hasStepped: boolean) => boolean, timeoutMicros: Micros): Generator<EventNumber, WaitResult> {
    const [from, first] = [this.at, this.moment.event];
    while (!isDone(this.moment.event > first)) {
      const next = this.moment.world.nextAt();
      if (next === null) return { kind: 'idle' };
      if (next > from + timeoutMicros || this.moment.event - first >= MAX_WAIT_EVENTS)
        return { kind: 'timeout', afterMicros: Math.min(timeoutMicros, next - from) };
      yield* this.step();
    }
    return { kind: 'done' };
  }

  /** Like `runUntil`, but returns to the present state and returns false if `isDone` never holds. */
  *tryRunUntil(isDone: (hasStepped: boolean) => boolean, timeoutMicros: Micros): Generator<EventNumber, boolean> {
    if (isDone(false)) return true;
    const start = this.save();
    if ((yield* this.runUntil(isDone, timeoutMicros)).kind === 'done') return true;
    this.restore(start);
    return false;
  }

  /** Advances time by `micros`, and executes at most `eventsAtEnd` events at that time. Stops before `holds` turns false. */
  *runFor(micros: Micros, eventsAtEnd: number, holds?: () => boolean): Generator<EventNumber, void> {
    const start = holds === undefined ? null : this.save();
    const end = this.at + micros;
    for (let remaining = eventsAtEnd; ;) {
      const next = this.moment.world.nextAt();
      if (next === null || next > end || (next === end && remaining-- === 0)) break;
      const { event } = this.moment;
      yield* this.step();
      if (start !== null && holds?.() === false) {
        this.restore(start);
        while (this.moment.event < event) yield* this.step();
        return;
      }
    }
    this.at = Math.max(this.at, Math.min(end, this.moment.world.nextAt() ?? end));
  }

  private *step(): Generator<EventNumber, void> {
    this.continuePastViolation();
    this.moment.step(this.journal);
    this.at = this.moment.at;
    if (this.moment.event % EVENTS_PER_YIELD === 0) yield this.moment.event;
  }

  private continuePastViolation(): void {
    if (this.moment.stops(this.journal)) this.act({ kind: 'go-on' });
  }
}
