// Replays a run and transcribes it into scenario lines that reproduce the same events. Each input follows a line that determines its timing
// ("run until election n2"), and messages are identified by pattern.
import type { EventNumber } from '../../base/units.ts';
import type { AnyRecord } from '../sim/events.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { readerOf } from '../sim/reader.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { toDirective } from './name-flight.ts';
import { printDirective, printInput } from './print-directive.ts';
import { Stretch } from './stretch.ts';
import { unfit } from './words.ts';

/** Transcribes one run. Throws a `ParseError` for anything that the scenario language cannot express. */
export class Retelling {
  readonly world: AnyWorld;
  private readonly hear: (record: AnyRecord, world: AnyWorld) => void;
  private written: string[] = [];
  private stretch = new Stretch(0);

  constructor(header: RunHeader, hear: (record: AnyRecord, world: AnyWorld) => void = () => undefined) {
    this.world = makeAnyWorld(header);
    this.hear = hear;
  }

  /** Executes one event. Returns false if no event is pending. */
  step(): boolean {
    const record = this.world.step();
    if (record === null) return false;
    this.stretch.saw(readerOf(this.world).common(record));
    this.hear(record, this.world);
    return true;
  }

  /** Executes events until the event count reaches `events`. */
  to(events: EventNumber): void {
    while (this.world.events < events && this.step());
  }

  // A rejected input changes nothing, so it is omitted.
  input({ input, at }: JournalEntry): void {
    const { world } = this;
    const act = toDirective(input, world);
    const line = act?.kind === 'message' ? printDirective(act) : printInput(input);
    const record = world.apply(input, at);
    this.hear(record, world);
    if (record.worldNotes.some((n) => n.kind === 'refused') || isNothing(input)) return;
    this.written.push(...this.stretch.lines(at, world), line ?? unfit(`the input “${input.kind}”`, 'one that a scenario has words for'));
    this.stretch = new Stretch(at);
  }

  /** Returns and clears the lines that lead from the previous call to the current state. */
  take(): readonly string[] {
    const lines = [...this.written, ...this.stretch.lines(this.world.now, this.world)];
    this.written = [];
    this.stretch = new Stretch(this.world.now);
    return lines;
  }

  /** Like `take`, but stops at the last input. */
  takeInputs(): readonly string[] {
    const lines = this.written;
    this.written = [];
    return lines;
  }
}

const isNothing = (i: Input): boolean => (i.kind === 'cut' || i.kind === 'mend') && i.from === i.to;
