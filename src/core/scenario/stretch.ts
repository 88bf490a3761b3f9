// The events between two inputs, and the scenario line that advances exactly to their end. Prefers an occurrence that first happens at the
// last event, then a duration, then an event count.
import { nameOf, type Micros } from '../../base/units.ts';
import type { CommonRecord } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';
import { printCondition, type Condition } from './condition.ts';
import { occurs, type Occurrence, type OccurrenceName } from './occurrences.ts';
import { printMicros } from './words.ts';

/** Longer intervals are expressed as a duration instead of an occurrence. */
const MOST_EVENTS = 20_000;

export class Stretch {
  private readonly from: Micros;
  private readonly records: CommonRecord[] = [];

  /** `from` is the scenario time at which the interval begins. */
  constructor(from: Micros) {
    this.from = from;
  }

  saw(record: CommonRecord): void {
    this.records.push(record);
  }

  /** Returns the lines that execute all recorded events and reach time `at`. `world` is at that point, or one input later. */
  lines(at: Micros, world: AnyWorld): readonly string[] {
    const { records } = this;
    const last = records.at(-1);
    if (last === undefined) return at > this.from ? [`run ${printMicros(at - this.from)}`] : [];
    const moment = at === last.at && records.length <= MOST_EVENTS ? this.moment(last) : null;
    if (moment !== null) return [`run until ${printCondition(moment)}`];
    const next = world.nextAt();
    const isExact = at > this.from && (next === null || next > at);
    return isExact ? [`run ${printMicros(at - this.from)}`] : this.counted(at, last.at);
  }

  private counted(at: Micros, lastAt: Micros): readonly string[] {
    const { length } = this.records;
    const steps = `step${length === 1 ? '' : ` ${length}`}`;
    return at > lastAt ? [steps, `run ${printMicros(at - lastAt)}`] : [steps];
  }

  // Returns the first occurrence of the last event that no earlier event in the interval also caused.
  private moment(last: CommonRecord): Condition | null {
    for (const moment of momentsOf(last))
      if (occurs(moment, last) && !this.records.some((r) => r !== last && occurs(moment, r))) return { kind: 'moment', moment };
    return null;
  }
}

const WORTH_NAMING: readonly OccurrenceName[] = [
  'election',
  'step-down',
  'candidacy',
  'installed',
  'removal',
  'truncation',
  'checkpointed',
  'recovery',
];

function momentsOf(r: CommonRecord): Occurrence[] {
  const blank = { who: null, slot: null, pattern: null };
  const who = r.actor;
  const found: Occurrence[] = WORTH_NAMING.map((name) => ({ ...blank, name, who }));
  for (const n of r.notes) {
    if (n.kind === 'propose' && n.why !== 'new')
      found.push({ ...blank, name: n.why === 'filled' ? 'filling' : 'adoption', slot: n.slot, who });
    if (n.kind === 'propose') found.push({ ...blank, name: 'proposal', slot: n.slot, who });
    if (n.kind === 'vote') found.push({ ...blank, name: 'vote', slot: n.slot, who });
    if (n.kind === 'chosen') found.push({ ...blank, name: 'choice', slot: n.slot, who });
    if (n.kind === 'apply') found.push({ ...blank, name: 'application', slot: n.slot, who });
  }
  for (const name of ['promise', 'write', 'sync'] as const) found.push({ ...blank, name, who });
  if (r.happening.kind === 'deliver') {
    const { from, to, message } = r.happening.flight;
    found.push({ ...blank, name: 'arrival', pattern: { type: message.type, slot: null, ballot: null, content: null, from, to } });
  }
  return found.filter((m) => m.who === null || nameOf(m.who).startsWith('n'));
}
