// A run executed again and told as lines of a scenario that lead to the same events: every input at a moment that says when (“run until election n2”), a
// message named by what it is.
import type { EventNumber } from '../../base/units.ts';
import type { AnyRecord } from '../sim/events.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { readerOf } from '../sim/reader.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { toDirective } from './name-flight.ts';
import { printDirective, printInput } from './print-directive.ts';
import { Stretch } from './stretch.ts';
import { unfit } from './words.ts';

/** One run. What the language has no words for is a `ParseError`. */
export class Retelling {
  readonly world: AnyWorld;
  private readonly hear: (record: AnyRecord, world: AnyWorld) => void;
  private written: string[] = [];
  private stretch = new Stretch(0);

  constructor(header: RunHeader, hear: (record: AnyRecord, world: AnyWorld) => void = () => undefined) {
    this.world = makeAnyWorld(header);
    this.hear = hear;
  }

  /** Executes one event; whether there was one. */
  step(): boolean {
    const record = this.world.step();
    if (record === null) return false;
    this.stretch.saw(readerOf(this.world).common(record));
    this.hear(record, this.world);
    return true;
  }

  /** Up to where so many events have happened. */
  to(events: EventNumber): void {
    while (this.world.events < events && this.step());
  }

  // One that could not take effect changed nothing, and is left out.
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

  /** The lines that lead from where they were taken last to this moment. */
  take(): readonly string[] {
    const lines = [...this.written, ...this.stretch.lines(this.world.now, this.world)];
    this.written = [];
    this.stretch = new Stretch(this.world.now);
    return lines;
  }

  /** The same without what came after the last input. */
  takeInputs(): readonly string[] {
    const lines = this.written;
    this.written = [];
    return lines;
  }
}

const isNothing = (i: Input): boolean => (i.kind === 'cut' || i.kind === 'mend') && i.from === i.to;
