// Replays a run and transcribes it into scenario lines that reproduce the same events. Each input follows a line that determines its timing
// ("run until election n2"), and messages are identified by pattern.
import type { EventNumber } from '../../base/units.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import type { SimulationInput, InputJournalEntry, RunHeader } from '../sim/inputs.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { inputToDirective } from './input-to-directive.ts';
import { printDirective, printInputDirective } from './print-directive.ts';
import { EventsBetweenInputs } from './event-interval.ts';
import { throwUnexpectedToken } from './token-reader.ts';

/** Transcribes one run. Throws a `ParseError` for anything that the scenario language cannot express. */
export class ScenarioTranscriber {
  readonly world: AnyWorld;
  private readonly onEvent: (record: AnyEventRecord, world: AnyWorld) => void;
  private written: string[] = [];
  private interval = new EventsBetweenInputs(0);

  constructor(header: RunHeader, onEvent: (record: AnyEventRecord, world: AnyWorld) => void = () => undefined) {
    this.world = makeAnyWorld(header);
    this.onEvent = onEvent;
  }

  /** Executes one event. Returns false if no event is pending. */
  step(): boolean {
    const record = this.world.step();
    if (record === null) return false;
    this.interval.records.push(nodeStateReaderOf(this.world).common(record));
    this.onEvent(record, this.world);
    return true;
  }

  /** Executes events until the event count reaches `events`. */
  to(events: EventNumber): void {
    while (this.world.events < events && this.step());
  }

  // A rejected input changes nothing, so it is omitted.
  input({ input, at }: InputJournalEntry): void {
    const { world } = this;
    const directive = inputToDirective(input, world);
    const line = directive?.kind === 'message' ? printDirective(directive) : printInputDirective(input);
    const record = world.apply(input, at);
    this.onEvent(record, world);
    if (record.worldNotes.some((n) => n.kind === 'refused') || isSelfLinkInput(input)) return;
    this.written.push(
      ...this.interval.lines(at, world),
      line ?? throwUnexpectedToken(`the input “${input.kind}”`, 'one that a scenario has words for'),
    );
    this.interval = new EventsBetweenInputs(at);
  }

  /** Returns the scenario lines transcribed since the previous call, up to the current state, and clears the buffer. */
  take(): readonly string[] {
    const lines = [...this.takeInputs(), ...this.interval.lines(this.world.now, this.world)];
    this.interval = new EventsBetweenInputs(this.world.now);
    return lines;
  }

  /** Returns the buffered scenario lines up to the last input, and clears the buffer. */
  takeInputs(): readonly string[] {
    const lines = this.written;
    this.written = [];
    return lines;
  }
}

const isSelfLinkInput = (i: SimulationInput): boolean => (i.kind === 'cut' || i.kind === 'mend') && i.from === i.to;
