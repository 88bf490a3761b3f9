// Describes an event in sentences, with its reason and rules, for the event list, screen readers, exports and scenarios. The most important
// sentence comes first. Uses only the record and the world state after the event.
import type { ProtocolName } from '../sim/config.ts';
import type { AnyNote, AnyRecord } from '../sim/events.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { termsOf } from '../sim/terms.ts';
import type { AnyWorld } from '../sim/world.ts';
import { causeOf, causeText } from './cause.ts';
import type { DescribedEvent, EventTopic } from './described.ts';
import { sayWorldNote } from './say-clients.ts';
import { sayHappening } from './say-happening.ts';
import { PAXOS_NARRATOR } from '../../protocols/paxos/presentation/say-paxos.ts';
import { RAFT_NARRATOR } from '../../protocols/raft/presentation/say-raft.ts';
import { isRecovery, recoveredNodes } from '../../protocols/paxos/presentation/say-recovery.ts';
import { BY_PRONOUN, byName, type Context, type Narrator, type Wording } from './wording.ts';
import { isClient } from '../../base/units.ts';

export { describeInput } from './say-input.ts';
export { marksOf } from './marks.ts';

/** Maximum number of sentences per event. */
const MAX_SAID = 5;

const NARRATORS: Readonly<Record<ProtocolName, Narrator<AnyProtocol>>> = { 'multi-paxos': PAXOS_NARRATOR, raft: RAFT_NARRATOR };
const narratorOf = (world: AnyWorld): Narrator<AnyProtocol> => NARRATORS[world.config.protocol];

/** Describes an event. `world` is the state after the event. */
export function describe(record: AnyRecord, world: AnyWorld): DescribedEvent {
  const said = allSaid({ record, world });
  const first = said[0]!;
  const recovered = recoveredNodes(record);
  return {
    event: record.number,
    at: record.at,
    actor: record.actor,
    text: textOf(said, record),
    rules: [...new Set(said.flatMap((s) => s.rules).flatMap(narratorOf(world).rulesFor))],
    cause: causeOf(record),
    causeText: causeText(record, termsOf(world.config)),
    interest: strongest(said),
    topics: topicsOf(said),
    command: said.find((s) => s.command)?.command ?? '',
    slot: first.slot ?? said.find((s) => s.slot !== undefined)?.slot ?? 0,
    ...(recovered.length === 0 ? {} : { recovered }),
  };
}

function allSaid(c: Context<AnyProtocol>): Wording[] {
  // A node whose write failed loses the other effects of the event.
  const stopped = c.record.worldNotes.some((n) => n.kind === 'disk-full');
  const said = [...(stopped ? [] : sayNotes(c)), ...c.record.worldNotes.flatMap((n) => sayWorldNote(n, c) ?? [])];
  const happening = sayHappening(c.record.happening, c, narratorOf(c.world), said.length > 0);
  if (happening !== null) said.push(happening);
  if (said.length === 0) said.push(NOTHING_TO_SAY);
  return said.sort((a, b) => b.weight - a.weight); // The sort is stable, so ties stay in chronological order.
}

const NOTHING_TO_SAY: Wording = {
  weight: 0,
  text: (s) => `${s.start} does nothing that can be seen.`,
  rules: [],
  topics: [],
  interest: 'routine',
};

// Joins the sentences. The actor becomes "it" if it was also the subject of the previous sentence.
function textOf(said: readonly Wording[], record: AnyRecord): string {
  const named = byName(record.actor);
  const mayBeIt = record.actor !== 0 && !isClient(record.actor);
  let subject = named;
  const sentences: string[] = [];
  for (const s of said.slice(0, MAX_SAID)) {
    const text = s.text(subject);
    sentences.push(text);
    subject = mayBeIt && (text.startsWith(named.start) || text.startsWith(BY_PRONOUN.start)) ? BY_PRONOUN : named;
  }
  return sentences.join(' ');
}

function strongest(said: readonly Wording[]): DescribedEvent['interest'] {
  if (said.some((s) => s.interest === 'landmark')) return 'landmark';
  return said.some((s) => s.interest === 'notable') ? 'notable' : 'routine';
}

const topicsOf = (said: readonly Wording[]): readonly EventTopic[] => [...new Set(said.flatMap((s) => s.topics))];

function sayNotes(c: Context<AnyProtocol>): Wording[] {
  const groups = new Map<AnyNote['kind'], AnyNote[]>();
  for (const note of c.record.notes) {
    const group = groups.get(note.kind);
    if (group === undefined) groups.set(note.kind, [note]);
    else group.push(note);
  }
  const said: Wording[] = [];
  for (const notes of groups.values()) {
    if (c.record.noteActors !== null && !isRecovery(notes[0]!)) continue; // When many nodes act in one event, describe only their recovery.
    said.push(...[narratorOf(c.world).notes(notes, c) ?? []].flat());
  }
  return said;
}
