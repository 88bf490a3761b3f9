// Shared types and formatting helpers for event descriptions. Long lists are abbreviated, and the output uses typographic apostrophes.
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

/** The event being described. */
export interface Context<P extends AnyProtocol = MultiPaxos> {
  readonly record: EventRecord<P>;
  /** The world state after the event. */
  readonly world: World<P>;
}

/** True if the acting node is a member for the slot, so that its own vote counts (M1, R1). A removed leader is not (M6). */
export function countsIn(c: Context, slot: Slot): boolean {
  const node = c.world.nodes[c.record.actor - 1]?.node;
  return node === undefined || governing(node, slot).members.includes(node.id);
}

/** The grammatical forms of a sentence's subject, as either a name or a pronoun. */
export interface Subject {
  /** At the start of a sentence: `n3` or `It`. */
  readonly start: string;
  /** Within a sentence: `n3` or `it`. */
  readonly inner: string;
  /** Possessive: `n3's` or `Its`. */
  readonly own: string;
}

/** One sentence of an event description, with its metadata. */
export interface Wording {
  /** Sentences are ordered by descending weight. */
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

/** Formats a client and a verb in agreement: `c1 sends` or `You send`. */
export const clientDoes = (client: ClientId, does: string, youDo: string): string =>
  client === YOU ? `You ${youDo}` : `${nameOf(client)} ${does}`;

/** Formats a client's possessive: `c1's` or `your`. */
export const clientOwn = (client: ClientId): string => (client === YOU ? 'your' : `${nameOf(client)}’s`);

/** Formats an event number: `event 1,203`. */
export const eventName = (n: EventNumber): string => `event ${grouped(n)}`;

/** Formats a sorted list of up to nine nodes: `n2, n3 and n4`. */
export const names = (nodes: readonly Address[]): string => joinWords([...nodes].sort((a, b) => a - b).map(nameOf), 9);

/** Formats slot numbers: `slot 14`, `slots 13 and 15`, `slots 13–20`. */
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

/** Formats an entry for use in a sentence: `x=4` or `a no-op`. */
export const entryNamed = (entry: Entry): string => (entry.type === 'noop' ? 'a no-op' : entryText(entry));

/** Returns the name of an entry's first command, or '' if it has none. */
export function commandOf(entry: Entry): string {
  if (entry.type !== 'commands') return '';
  const first = entry.commands[0]!;
  return commandName(first.session, first.sequence);
}

/** Formats an ordinal: words up to `sixth`, then `7th` and so on. */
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

/** Describes the node events of one protocol. Client, disk, network and user events are described by shared code. */
export interface Narrator<P extends AnyProtocol> {
  /** Describes all notes of one kind from an event. */
  notes(notes: readonly P['note'][], c: Context<P>): Wording | readonly Wording[] | null;
  /** `delivered`, `sync` and `timer` describe events that have no notes. */
  delivered(flight: Flight<P>, c: Context<P>): Wording;
  sync(h: Extract<Happening, { kind: 'sync' }>, c: Context<P>): Wording;
  timer(h: Extract<Happening<P>, { kind: 'timer' }>, c: Context<P>): Wording;
  /** Maps a Multi-Paxos rule ID cited by a shared sentence to this protocol's rule IDs. */
  rulesFor(code: string): readonly string[];
}
