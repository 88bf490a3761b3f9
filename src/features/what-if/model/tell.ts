// The story of a run, derived from its journal: the run is executed again, and for each act a condition is looked for that held when it was done and
// had not held since the act before. Each stretch is executed twice: to see the moment of the act, and to see when its conditions began to hold.
import type { EventNumber, Micros } from '../../../base/units.ts';
import { Moment } from '../../../core/history/moment.ts';
import { holds, type Condition } from '../../../core/scenario/condition.ts';
import { lastSlot, leadingNode } from '../../../core/scenario/facts.ts';
import { toDirective, type ActDirective } from '../../../core/scenario/name-flight.ts';
import type { JournalEntry } from '../../../core/sim/inputs.ts';
import { longestDelay } from '../../../core/sim/regions.ts';
import type { Course } from '../../../core/trace/exports/executed.ts';
import { allAtOnce } from './all-at-once.ts';
import { momentWords, progressOf } from './moment-words.ts';
import type { Step, Story } from './story.ts';

/** A longer run would take more than some ten seconds. */
export const MOST_EVENTS = 600_000;
/** Who leads tells a moment if that is new: for so many round trips at most. */
const ROUND_TRIPS = 10;
/** Events between two yields. */
const PIECE = 500;

/** Yields how many events are executed. Acts that could not take effect changed nothing, and are left out. */
export function* tellStory({ header, journal, events }: Course): Generator<EventNumber, Story> {
  const story: Step[] = [];
  const moment = Moment.first(header);
  const entries = journal.filter((e) => e.event < events);
  let start = moment.clone();
  let from: Micros = 0;
  let slot = 0;
  let reached = 0;
  for (let i = 0; i < entries.length;) {
    const entry = entries[i]!;
    while (moment.event < entry.event) {
      moment.step(journal);
      if (moment.event % PIECE === 0) yield moment.event;
    }
    const { world } = moment;
    if (entry.at > from) slot = reached;
    const known = { slot, leader: leadingNode(world)?.id ?? 0, nodes: world.nodes.length, scripted: i < (header.scripted ?? 0) };
    const all = allAtOnce(entries, i, world);
    const act = all?.act ?? toDirective(entry.input, world);
    const candidates = act === null ? [] : candidatesOf(act, moment);
    const count = all?.count ?? 1;
    const refused = moment.step(journal)!.worldNotes.some((n) => n.kind === 'refused');
    for (let more = 1; more < count; more++) moment.step(journal);
    i += count;
    if (act === null || refused) continue;
    const near = ROUND_TRIPS * 2 * longestDelay(world.config);
    const { when, since, then } = yield* whenOf({ start, from, entry, candidates, near, already: act.kind === 'message' }, journal);
    const { event, at } = entry;
    story.push({ when, after: at - since, then, act, event, at, waited: at - from, ...known });
    start = moment.clone();
    from = at;
    reached = lastSlot(moment.world);
  }
  return story;
}

/** Each alone; then what is under way together with what had been reached; then that alone. */
function candidatesOf(act: ActDirective, { world }: Moment): readonly Condition[] {
  const { underWay, led } = momentWords(act, world);
  const progress = progressOf(world);
  const alone = led === null ? underWay : [...underWay, led];
  if (progress === null) return alone;
  return [...alone, ...underWay.map((c): Condition => ({ kind: 'all', of: [progress, c] })), progress];
}

/** What lies between an act and the next. */
interface Stretch {
  readonly start: Moment;
  readonly from: Micros;
  readonly entry: JournalEntry;
  readonly candidates: readonly Condition[];
  /** Who leads must not have led for longer, where something else tells the moment. */
  readonly near: Micros;
  /** The condition may have held from the beginning. */
  readonly already: boolean;
}

interface Found {
  readonly when: Condition | null;
  readonly since: Micros;
  readonly then: number;
}

/** The first candidate that holds at the end for the first time since the beginning; where there is none, the time since then counts. */
function* whenOf(
  { start, from, entry, candidates, near, already }: Stretch,
  journal: readonly JournalEntry[],
): Generator<EventNumber, Found> {
  const moment = start.clone();
  /** Events so far of the instant at which the act came. */
  let instant = 0;
  let left = candidates
    .map((when) => ({ when, is: holds(when, null, moment.world, moment.violation), since: from, instant: 0 }))
    .filter((c) => already || !c.is);
  while (moment.event < entry.event) {
    const record = moment.step(journal);
    if (moment.at === entry.at) instant++;
    for (const c of left) {
      const is = holds(c.when, record, moment.world, moment.violation);
      // One that has held and ended cannot come for the first time.
      if (!is && c.is) left = left.filter((other) => other !== c);
      else if (is && !c.is) Object.assign(c, { is, since: moment.at, instant });
    }
    if (moment.event % PIECE === 0) yield moment.event;
  }
  const holding = left.filter((c) => c.is);
  const found = holding.find(({ when, since }) => !isLed(when) || entry.at - since <= near) ?? holding[0];
  if (found === undefined) return { when: null, since: from, then: instant };
  return { when: found.when, since: found.since, then: instant - found.instant };
}

const isLed = ({ kind }: Condition): boolean => kind === 'leader' || kind === 'no-leader';
