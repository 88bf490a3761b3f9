// Describes an event in sentences, with its reason and protocol rules, for the event list, screen readers, exports and scenarios. The
// sentences follow the order of what happened. Uses only the event record and the world state after the event.
import { formatAddress, formatPossessive, formatTime, groupBy, isClient, nodeName, USER_CLIENT_ID } from '../../base/index.ts';
import { clientOfSession, formatCommandId, type ClientRequest } from '../../consensus/index.ts';
import {
  isConfiguredWitness,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type AnyProtocol,
  type AnyProtocolDecision,
  type AnyWorld,
  type EventTrigger,
} from '../sim/index.ts';
import { describeInputEvent } from './describe-input.ts';
import { describeWorldNote } from './describe-world-notes.ts';
import { causingEventOf, explainRequestId, type DescribedEvent } from './described-event.ts';
import {
  ACTOR_PRONOUN_FORMS,
  actorSentence,
  eventFilterForMessage,
  eventFilterForMessageType,
  fixedSentence,
  formatClientAndVerb,
  formatMessageWithSender,
  makeRoutineDescription,
  messageSlotAndCommand,
  subjectFormsForAddress,
  narratorOf,
  type EventDescriptionPart,
  type NarrationContext,
} from './narration-helpers.ts';
import { recoveredNodes } from './recovery.ts';
import type { HasProtocolName } from '../sim/protocol/protocol-registry.ts';
import type { ClientReply } from './client-reply.ts';

const MAX_SENTENCES = 5;

/** Describes an event. `world` is the state after the event. */
export function describeEvent(record: AnyEventRecord, world: AnyWorld): DescribedEvent {
  const inOrder = collectSentences({ record, world });
  const parts = inOrder.toSorted((a, b) => b.weight - a.weight);
  const kept = parts.slice(0, MAX_SENTENCES);
  const first = parts[0]!;
  const recovered = recoveredNodes(nodeStateReaderOf(world).common(record));
  const command = parts.find((s) => s.command)?.command ?? '';
  const reply = findClientReply(record);
  const keptInOrder = inOrder.filter((part) => kept.includes(part));
  const text = joinSentences(keptInOrder, record);
  // An ID with a session number, such as `you/2#1`, cannot be understood without an explanation.
  const explainsId = record.actor === USER_CLIENT_ID && command.includes('/') && text.includes(command);
  return {
    event: record.number,
    at: record.at,
    actor: record.actor,
    text: explainsId ? `${text} ${explainRequestId(command)}` : text,
    rules: [...new Set(parts.flatMap((s) => s.rules).flatMap(narratorOf(world.config).rulesFor))],
    cause: causingEventOf(record),
    causeText: describeEventCause(record, world.config),
    interest: highestInterest(parts),
    topics: [...new Set(parts.flatMap((s) => s.topics))],
    command,
    slot: first.slot ?? parts.find((s) => s.slot !== undefined)?.slot ?? 0,
    ...(recovered.length === 0 ? {} : { recovered }),
    ...(reply && { reply }),
  };
}

function findClientReply({ worldNotes }: AnyEventRecord): ClientReply | undefined {
  const note = worldNotes.find((each) => each.kind === 'answered');
  return note && { operation: note.operation, result: note.result, ...(note.mode === 'stale' && { entriesBehind: note.behind }) };
}

/** Describes the event if it is an input that a node refused or ignored. Otherwise returns null. */
export function describeNodeRefusal(record: AnyEventRecord, world: AnyWorld): string | null {
  const { happening, notes, worldNotes } = record;
  if (happening.kind !== 'input' || worldNotes.some((n) => n.kind === 'refused')) return null;
  const reader = nodeStateReaderOf(world);
  const isRefused =
    happening.input.kind === 'campaign'
      ? !reader.common(record).notes.some((n) => n.kind === 'campaigned')
      : notes.some((n) => reader.isRefusal?.(n));
  return isRefused ? describeEvent(record, world).text : null;
}

// The trigger comes first. The simulator acts before the node, as when it discards a torn record before a recovery.
function collectSentences(c: NarrationContext<AnyProtocol>): EventDescriptionPart[] {
  // A node stops when a disk write fails, so the actions that it reported in this event are not described.
  const stopped = c.record.worldNotes.some((n) => n.kind === 'disk-full');
  const parts = [...c.record.worldNotes.flatMap((n) => describeWorldNote(n, c) ?? []), ...(stopped ? [] : describeNotes(c))];
  const happening = describeEventTrigger(c, parts.length > 0);
  if (happening !== null) parts.unshift(happening);
  return parts.length === 0 ? [NO_VISIBLE_EFFECT] : parts;
}

const NO_VISIBLE_EFFECT = actorSentence('has nothing to do.', { weight: 0, topics: [] });

// Joins an event's sentences. The acting node's name becomes "it" if the node was also the previous sentence's subject.
function joinSentences(parts: readonly EventDescriptionPart[], record: AnyEventRecord): string {
  const named = subjectFormsForAddress(record.actor);
  const allowsPronoun = record.actor !== 0 && !isClient(record.actor);
  let subject = named;
  const sentences: string[] = [];
  for (const s of parts) {
    const text = s.text(subject);
    sentences.push(text);
    subject = allowsPronoun && (text.startsWith(named.start) || text.startsWith(ACTOR_PRONOUN_FORMS.start)) ? ACTOR_PRONOUN_FORMS : named;
  }
  return sentences.join(' ');
}

function highestInterest(parts: readonly EventDescriptionPart[]): DescribedEvent['interest'] {
  if (parts.some((s) => s.interest === 'landmark')) return 'landmark';
  return parts.some((s) => s.interest === 'notable') ? 'notable' : 'routine';
}

const isRecovery = (notes: readonly AnyProtocolDecision[], { record, world }: NarrationContext<AnyProtocol>): boolean =>
  nodeStateReaderOf(world).common({ ...record, notes, noteActors: null }).notes[0]?.kind === 'recovered';

function describeNotes(c: NarrationContext<AnyProtocol>): EventDescriptionPart[] {
  const groups = groupBy(c.record.notes, (note) => note.kind);
  const parts: { readonly part: EventDescriptionPart; readonly position: number }[] = [];
  for (const notes of groups.values()) {
    if (c.record.noteActors !== null && !isRecovery(notes, c)) continue; // When many nodes act in one event, describe only their recovery.
    for (const part of [narratorOf(c.world.config).notes(notes, c) ?? []].flat())
      parts.push({ part, position: c.record.notes.indexOf(part.note ?? notes[0]!) });
  }
  return parts.sort((a, b) => a.position - b.position).map(({ part }) => part);
}

/** `hasSentences` is true if other sentences already describe the event. Returns null if there is nothing to add. */
function describeEventTrigger(c: NarrationContext<AnyProtocol>, hasSentences: boolean): EventDescriptionPart | null {
  const [h, narrator] = [c.record.happening, narratorOf(c.world.config)];
  if (h.kind === 'lose') return describeLostMessage(h, c);
  if (h.kind === 'input') return c.record.worldNotes.some((n) => n.kind === 'refused') ? null : describeInputEvent(h.input, c);
  if (hasSentences) return null;
  switch (h.kind) {
    case 'deliver':
      return describeDelivery(h.flight, c) ?? narrator.delivered(h.flight, c);
    case 'group':
      return makeRoutineDescription(`${nodeName(h.node)}’s group commit timer expires, but no records need an fsync.`, ['disk']);
    case 'sync':
      return narrator.sync(h, c);
    case 'timer':
      return narrator.timer(h, c);
    case 'client':
      return makeRoutineDescription(`${formatAddress(h.client)} stops sending requests, because the workload was reduced.`, ['client']);
  }
}

function describeClientRequest(receiver: string, m: ClientRequest, { record, world }: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const command = formatCommandId(m.session, m.sequence);
  const redirect = record.sent.find((f) => f.message.type === 'Redirect')?.message;
  if (redirect?.type !== 'Redirect') return makeRoutineDescription(`${receiver} receives ${command}.`, ['client'], [], { command });
  if (world.node(record.actor).node.role === 'leader')
    return makeRoutineDescription(`${receiver} rejects ${command}, because its request queue is full.`, ['client'], [], { command });
  const client = formatAddress(clientOfSession(m.session));
  const action = redirect.leader === 0 ? `tells ${client} that it knows no leader` : `redirects ${client} to ${nodeName(redirect.leader)}`;
  const [reason, rule] = isConfiguredWitness(world.config, record.actor)
    ? [`is a witness and cannot answer ${command}`, 'W1']
    : [`receives ${command} but is not the leader`, 'L7'];
  return makeRoutineDescription(`${receiver} ${reason}, so it ${action}.`, ['client'], [rule], { command });
}

type LossTrigger = Extract<EventTrigger<AnyProtocol>, { kind: 'lose' }>;

function describeLostMessage({ flight, why }: LossTrigger, { record, world }: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const { from, to, message: m } = flight;
  const isReplayingLog = !isClient(to) && world.node(to).status !== 'crashed' && record.at < world.node(to).readyAt;
  const reason = {
    loss: 'is lost in the network',
    cut: 'is lost, because the link is down',
    'standing-loss': 'is lost, because messages of its type were dropped on this link',
    down: `is lost, because ${formatAddress(to)} ${isReplayingLog ? 'is still replaying its log' : 'is down'}`,
    hand: 'is dropped manually',
  }[why];
  const text = `${formatMessageWithSender(m, from)} to ${formatAddress(to)} ${reason}.`;
  return fixedSentence(text, {
    weight: 80,
    topics: ['network', eventFilterForMessage(m)],
    interest: why === 'loss' && eventFilterForMessage(m) !== 'heartbeat' ? 'notable' : 'routine',
    ...messageSlotAndCommand(m),
  });
}

function describeDelivery({ from, to, message: m }: AnyInFlightMessage, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  const receiver = formatAddress(to);
  const node = c.world.nodes[to - 1];
  if (node?.status === 'damaged' && node.disk.full) {
    const text = `${receiver} ignores ${formatPossessive(from)} ${m.type}, because a full disk has stopped the node.`;
    return makeRoutineDescription(text, [eventFilterForMessageType(m.type), 'disk']);
  }
  if (m.type === 'Request') return describeClientRequest(receiver, m, c);
  if (m.type !== 'Reply' && m.type !== 'Redirect') return null;
  const command = formatCommandId(m.session, m.sequence);
  const text = `${formatClientAndVerb(to, 'ignores', 'ignore')} a late reply to ${command}.`;
  return makeRoutineDescription(text, ['client'], ['S1'], { command });
}

/** Describes the earlier event that caused `record`, such as "n1's Prepare at 402.730", or returns '' if there is none. */
function describeEventCause(record: AnyEventRecord, run: HasProtocolName): string {
  const { happening: h } = record;
  const cause = causingEventOf(record);
  if (cause === null) return '';
  switch (h.kind) {
    case 'deliver':
      return h.flight.from === h.flight.to ? `its own fsync at ${formatTime(h.flight.sentAt)}` : sentText(h.flight);
    case 'lose':
      return sentText(h.flight);
    case 'sync':
      return `the fsync that started at ${formatTime(h.began)}`;
    case 'group':
      return 'an earlier disk write';
    case 'timer':
      return run.oneValue === true ? 'its timer' : narratorOf(run).timerCause(h.timer);
    case 'client':
      return h.what === 'timeout' ? `${formatPossessive(h.client)} request timeout` : `${formatPossessive(h.client)} timer`;
    case 'input':
      return '';
  }
}

const sentText = (f: AnyInFlightMessage): string => `${formatPossessive(f.from)} ${f.message.type} at ${formatTime(f.sentAt)}`;
