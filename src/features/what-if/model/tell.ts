// Derives a what-if script by replaying a run's journal. For each action, it finds a condition that held at the action and had not held
// earlier since the previous action. Each interval is executed twice: once to get the state at the action, and once to find when the
// candidate conditions became true.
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

/** Longer runs would take too long to process (over about ten seconds). */
export const MOST_EVENTS = 600_000;
/** A leadership condition is preferred as a trigger only if it became true within this many round trips. */
const ROUND_TRIPS = 10;
const PIECE = 500;

/** Yields the number of events executed. Rejected inputs changed nothing and are omitted. */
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

/**
 * Lists the candidates in order of preference: each single condition, each activity condition combined with the reply count, then the reply
 * count alone.
 */
function candidatesOf(act: ActDirective, { world }: Moment): readonly Condition[] {
  const { underWay, led } = momentWords(act, world);
  const progress = progressOf(world);
  const alone = led === null ? underWay : [...underWay, led];
  if (progress === null) return alone;
  return [...alone, ...underWay.map((c): Condition => ({ kind: 'all', of: [progress, c] })), progress];
}

/** The interval between two actions. */
interface Stretch {
  readonly start: Moment;
  readonly from: Micros;
  readonly entry: JournalEntry;
  readonly candidates: readonly Condition[];
  /** Maximum age of a leadership condition when another trigger is available. */
  readonly near: Micros;
  /** Whether a condition may already hold at the start of the interval. */
  readonly already: boolean;
}

interface Found {
  readonly when: Condition | null;
  readonly since: Micros;
  readonly then: number;
}

/** Returns the first candidate that became true once and still holds at the end of the interval. Falls back to the elapsed time. */
function* whenOf(
  { start, from, entry, candidates, near, already }: Stretch,
  journal: readonly JournalEntry[],
): Generator<EventNumber, Found> {
  const moment = start.clone();
  /** Number of events so far at the action's timestamp. */
  let instant = 0;
  let left = candidates
    .map((when) => ({ when, is: holds(when, null, moment.world, moment.violation), since: from, instant: 0 }))
    .filter((c) => already || !c.is);
  while (moment.event < entry.event) {
    const record = moment.step(journal);
    if (moment.at === entry.at) instant++;
    for (const c of left) {
      const is = holds(c.when, record, moment.world, moment.violation);
      // Discard a condition that held and then stopped holding: it would trigger too early.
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
