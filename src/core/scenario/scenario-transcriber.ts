// Replays a run and transcribes it into scenario lines that reproduce the same events. Each input follows a line that determines its timing
// ("run until election n2"), and messages are identified by pattern.
import { isClient, type EventNumber, type Micros } from '../../base/index.ts';
import {
  makeAnyWorld,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyWorld,
  type InputJournalEntry,
  type NormalizedEventRecord,
  type RunHeader,
  type SimulationInput,
} from '../sim/index.ts';
import { printDirective, inputToDirective } from './print-directive.ts';
import { printCondition } from './condition.ts';
import { matchesEventCondition, type EventCondition, type EventConditionName } from './occurrences.ts';
import { throwUnexpectedToken, printMicros } from '../syntax/token-reader.ts';
import { makeMessagePattern } from './message-pattern.ts';
import { printInputDirective } from './input-lines.ts';
import { traitsOf } from '../sim/input-kinds.ts';

/** Above this number of events, the generated scenario line uses a duration instead of a `run until` condition. */
const MAX_EVENTS_FOR_CONDITION = 20_000;

/**
 * Returns the lines that start at the time `from`, run exactly `records`, and reach the time `at`. `world` is the state then, or one input
 * later. Prefers a stop condition, then a duration, then an event count.
 */
function printWait(from: Micros, records: readonly NormalizedEventRecord[], at: Micros, world: AnyWorld): readonly string[] {
  const last = records.at(-1);
  if (last === undefined) return at > from ? [`run ${printMicros(at - from)}`] : [];
  const candidates = at === last.at && records.length <= MAX_EVENTS_FOR_CONDITION ? candidateOccurrences(last) : [];
  const moment = candidates.find((m) => matchesEventCondition(m, last) && records.find((r) => matchesEventCondition(m, r)) === last);
  if (moment !== undefined) return [`run until ${printCondition({ kind: 'moment', moment })}`];
  if (at > from && (world.nextAt() ?? Infinity) > at) return [`run ${printMicros(at - from)}`];
  const steps = printDirective({ kind: 'step', events: records.length });
  return at > last.at ? [steps, `run ${printMicros(at - last.at)}`] : [steps];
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
    candidates.push({ ...blank, name: 'arrival', pattern: makeMessagePattern(message.type, from, to) });
  }
  return candidates.filter((m) => m.who === null || !isClient(m.who));
}

/** Transcribes one run. Throws a `ParseError` for anything that the scenario language cannot express. */
export class ScenarioTranscriber {
  readonly world: AnyWorld;
  private readonly onEvent: (record: AnyEventRecord, world: AnyWorld) => void;
  private readonly lines: string[] = [];
  /** The events since the time `waitStart`, which no line has run yet. */
  private eventsSinceWaitStart: NormalizedEventRecord[] = [];
  private waitStart: Micros = 0;

  constructor(header: RunHeader, onEvent: (record: AnyEventRecord, world: AnyWorld) => void = () => undefined) {
    this.world = makeAnyWorld(header);
    this.onEvent = onEvent;
  }

  /** Executes one event. Returns false if no event is pending. */
  step(): boolean {
    const record = this.world.step();
    if (record === null) return false;
    this.eventsSinceWaitStart.push(nodeStateReaderOf(this.world).common(record));
    this.onEvent(record, this.world);
    return true;
  }

  /** Executes events until the event count reaches `events`. */
  advanceTo(events: EventNumber): void {
    while (this.world.events < events && this.step());
  }

  // A rejected input changes nothing, so it is omitted.
  transcribeInput({ input, at }: InputJournalEntry): void {
    const { world } = this;
    // A story fires an election timer just when it is due. A wait until that time fires it too, so a line would start a second election.
    if (input.kind === 'election-timer' && world.nextAt() === at) {
      const { happening } = world.clone().step()!;
      const timer = nodeStateReaderOf(world).electionTimer?.(world.node(input.node).node);
      if (happening.kind === 'timer' && happening.node === input.node && happening.timer === timer) return void this.step();
    }
    const directive = inputToDirective(input, world);
    const line = directive?.kind === 'message' ? printDirective(directive) : printInputDirective(input, world.config);
    const record = world.apply(input, at);
    this.onEvent(record, world);
    if (record.worldNotes.some((n) => n.kind === 'refused') || isSelfLinkInput(input)) return;
    this.endWait(at);
    this.lines.push(line ?? throwUnexpectedToken(`the input “${input.kind}”`, 'an input that the scenario language supports'));
  }

  private endWait(at: Micros): void {
    this.lines.push(...printWait(this.waitStart, this.eventsSinceWaitStart, at, this.world));
    [this.waitStart, this.eventsSinceWaitStart] = [at, []];
  }

  /** Returns the scenario lines transcribed since the previous call, up to the current state, and clears the buffer. */
  takeLines(): readonly string[] {
    this.endWait(this.world.now);
    return this.takeInputs();
  }

  /** Returns the buffered scenario lines up to the last input, and clears the buffer. */
  takeInputs(): readonly string[] {
    return this.lines.splice(0);
  }
}

const isSelfLinkInput = (i: SimulationInput): boolean => traitsOf(i).subject === 'link' && 'from' in i && i.from === i.to;
