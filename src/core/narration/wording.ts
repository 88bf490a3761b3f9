// What all wording shares: names, times, lists, and the shape of one thing said about an event. Bounded: a list of any length becomes a
// few words. Typographic apostrophes throughout.
import { joinWords } from '../../base/words.ts';
import type { Address, ClientId, EventNumber, Slot } from '../../base/units.ts';
import { grouped, nameOf, YOU } from '../../base/units.ts';
import { governing } from '../../protocols/paxos/algorithm/configuration.ts';
import { commandName, entryText, type Entry } from '../../protocols/common/entry.ts';
import type { EventRecord, Flight, Happening } from '../sim/events.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { World } from '../sim/world.ts';
import type { DescribedEvent, EventTopic } from './described.ts';

/** What a sentence is made from. */
export interface Context<P extends AnyProtocol = MultiPaxos> {
  readonly record: EventRecord<P>;
  /** Just after the event. */
  readonly world: World<P>;
}

/** M1, R1: whether the event’s node is a member in the slot, so that its own vote counts there. A leader that was removed is none (M6). */
export function countsIn(c: Context, slot: Slot): boolean {
  const node = c.world.nodes[c.record.actor - 1]?.node;
  return node === undefined || governing(node, slot).members.includes(node.id);
}

/** How a sentence names its subject: by name in the first sentence, by pronoun after it. */
export interface Subject {
  /** `n3` or `It`, at the start of a sentence. */
  readonly start: string;
  /** `n3` or `it`, within one. */
  readonly inner: string;
  /** `n3’s` or `Its`. */
  readonly own: string;
}

/** One thing said about an event. */
export interface Wording {
  /** The heaviest is said first. */
  readonly weight: number;
  readonly text: (s: Subject) => string;
  readonly rules: readonly string[];
  readonly topics: readonly EventTopic[];
  readonly interest: DescribedEvent['interest'];
  readonly slot?: Slot;
  readonly command?: string;
}

export const byName = (actor: Address): Subject => ({ start: nameOf(actor), inner: nameOf(actor), own: `${nameOf(actor)}’s` });
export const BY_PRONOUN: Subject = { start: 'It', inner: 'it', own: 'Its' };

/** A client as the subject of a verb: `c1 sends`, `You send`. */
export const clientDoes = (client: ClientId, does: string, youDo: string): string =>
  client === YOU ? `You ${youDo}` : `${nameOf(client)} ${does}`;

/** `c1’s`, `your`. */
export const clientOwn = (client: ClientId): string => (client === YOU ? 'your' : `${nameOf(client)}’s`);

/** `event 1,203`. */
export const eventName = (n: EventNumber): string => `event ${grouped(n)}`;

/** `n2, n3 and n4`; up to nine nodes are named. */
export const names = (nodes: readonly Address[]): string => joinWords([...nodes].sort((a, b) => a - b).map(nameOf), 9);

/** `slot 14`, `slots 13 and 15`, `slots 13–20`. */
export const slotsNamed = (slots: readonly Slot[]): string => `${slots.length === 1 ? 'slot' : 'slots'} ${ranges(slots)}`;

function ranges(slots: readonly Slot[]): string {
  const sorted = [...slots].sort((a, b) => a - b);
  const runs: [Slot, Slot][] = [];
  for (const s of sorted) {
    const last = runs.at(-1);
    if (last !== undefined && s <= last[1] + 1) last[1] = s;
    else runs.push([s, s]);
  }
  return joinWords(
    runs.flatMap(([a, b]) => (b === a ? [`${a}`] : b === a + 1 ? [`${a}`, `${b}`] : [`${a}–${b}`])),
    5,
  );
}

/** As the subject of a sentence: `x=4`, `a no-op`. */
export const entryNamed = (entry: Entry): string => (entry.type === 'noop' ? 'a no-op' : entryText(entry));

/** The command of an entry: its only one, or the first of a batch; '' where it has none. */
export function commandOf(entry: Entry): string {
  if (entry.type !== 'commands') return '';
  const first = entry.commands[0]!;
  return commandName(first.session, first.sequence);
}

/** `first`, `second`, … `9th`. */
export const ordinal = (n: number): string => ['zeroth', 'first', 'second', 'third', 'fourth', 'fifth', 'sixth'][n] ?? `${n}th`;

export const routine = (
  text: string,
  topics: readonly EventTopic[],
  rules: readonly string[] = [],
  more: Partial<Wording> = {},
): Wording => ({
  weight: 20,
  text: () => text,
  rules,
  topics,
  interest: 'routine',
  ...more,
});

/** How a protocol tells what its nodes do. What clients, disks, the network and people do is told the same way for all. */
export interface Narrator<P extends AnyProtocol> {
  /** The notes of one kind that an event has. */
  notes(notes: readonly P['note'][], c: Context<P>): Wording | readonly Wording[] | null;
  /** These three tell an event that has no notes. */
  delivered(flight: Flight<P>, c: Context<P>): Wording;
  sync(h: Extract<Happening, { kind: 'sync' }>, c: Context<P>): Wording;
  timer(h: Extract<Happening<P>, { kind: 'timer' }>, c: Context<P>): Wording;
  /** Its own rules for one of Multi-Paxos that a shared sentence quotes. */
  rulesFor(code: string): readonly string[];
}
