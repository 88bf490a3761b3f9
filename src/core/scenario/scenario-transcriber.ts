// Replays a run and transcribes it into scenario lines that reproduce the same events. Each input follows a line that determines its timing
// ("run until election n2"), and messages are identified by pattern.
import { formatAddress, type EventNumber, type Micros } from '../../base/index.ts';
import { makeAnyWorld, nodeStateReaderOf } from '../sim/index.ts';
import type { AnyEventRecord, AnyWorld, InputJournalEntry, NormalizedEventRecord, RunHeader, SimulationInput } from '../sim/index.ts';
import { inputToDirective } from './input-to-directive.ts';
import { printDirective, printInputDirective } from './print-directive.ts';
import { printCondition, type ScenarioCondition } from './condition.ts';
import { matchesEventCondition, type EventCondition, type EventConditionName } from './occurrences.ts';
import { throwUnexpectedToken, printMicros } from '../syntax/token-reader.ts';

/** Above this number of events, the generated scenario line uses a duration instead of a `run until` condition. */
const MAX_EVENTS_FOR_CONDITION = 20_000;

/**
 * Collects the events between two inputs and writes the scenario line that runs exactly those events. Prefers a stop condition, then a
 * duration, then an event count.
 */
class EventsBetweenInputs {
  private readonly from: Micros;
  readonly records: NormalizedEventRecord[] = [];

  /** `from` is the virtual time at which the interval between two inputs begins. */
  constructor(from: Micros) {
    this.from = from;
  }

  /** Returns scenario lines that run all recorded events and reach time `at`. `world` is the state then, or one input later. */
  lines(at: Micros, world: AnyWorld): readonly string[] {
    const { records } = this;
    const last = records.at(-1);
    if (last === undefined) return at > this.from ? [`run ${printMicros(at - this.from)}`] : [];
    const moment = at === last.at && records.length <= MAX_EVENTS_FOR_CONDITION ? this.moment(last) : null;
    if (moment !== null) return [`run until ${printCondition(moment)}`];
    const next = world.nextAt();
    const isExact = at > this.from && (next === null || next > at);
    if (isExact) return [`run ${printMicros(at - this.from)}`];
    const steps = records.length === 1 ? 'step' : `step ${records.length}`;
    return at > last.at ? [steps, `run ${printMicros(at - last.at)}`] : [steps];
  }

  // Returns a condition that matches the last event and no earlier event in the interval, or null.
  private moment(last: NormalizedEventRecord): ScenarioCondition | null {
    for (const moment of candidateOccurrences(last))
      if (matchesEventCondition(moment, last) && !this.records.some((r) => r !== last && matchesEventCondition(moment, r)))
        return { kind: 'moment', moment };
    return null;
  }
}

const PREFERRED_OCCURRENCES: readonly EventConditionName[] = [
  'election',
  'step-down',
  'candidacy',
  'installed',
  'removal',
  'truncation',
  'checkpointed',
  'recovery',
];

function candidateOccurrences(r: NormalizedEventRecord): EventCondition[] {
  const blank = { who: null, slot: null, pattern: null };
  const who = r.actor;
  const candidates: EventCondition[] = PREFERRED_OCCURRENCES.map((name) => ({ ...blank, name, who }));
  for (const n of r.notes) {
    if (n.kind === 'propose' && n.why !== 'new')
      candidates.push({ ...blank, name: n.why === 'filled' ? 'filling' : 'adoption', slot: n.slot, who });
    if (n.kind === 'propose') candidates.push({ ...blank, name: 'proposal', slot: n.slot, who });
    if (n.kind === 'vote') candidates.push({ ...blank, name: 'vote', slot: n.slot, who });
    if (n.kind === 'chosen') candidates.push({ ...blank, name: 'choice', slot: n.slot, who });
    if (n.kind === 'apply') candidates.push({ ...blank, name: 'application', slot: n.slot, who });
  }
  for (const name of ['promise', 'write', 'sync'] as const) candidates.push({ ...blank, name, who });
  if (r.happening.kind === 'deliver') {
    const { from, to, message } = r.happening.flight;
    candidates.push({ ...blank, name: 'arrival', pattern: { type: message.type, slot: null, ballot: null, content: null, from, to } });
  }
  return candidates.filter((m) => m.who === null || formatAddress(m.who).startsWith('n'));
}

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
    const line = directive?.kind === 'message' ? printDirective(directive) : printInputDirective(input, world.config);
    const record = world.apply(input, at);
    this.onEvent(record, world);
    if (record.worldNotes.some((n) => n.kind === 'refused') || isSelfLinkInput(input)) return;
    this.written.push(
      ...this.interval.lines(at, world),
      line ?? throwUnexpectedToken(`the input “${input.kind}”`, 'an input that the scenario language supports'),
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
