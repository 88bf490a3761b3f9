// Shared types and formatting helpers for event descriptions. Long lists are abbreviated, and the output uses typographic apostrophes.
import {
  formatAddress,
  formatPossessive,
  formatWordList,
  toRanges,
  USER_CLIENT_ID,
  type Address,
  type ClientId,
  type Slot,
} from '../../base/index.ts';
import { formatCommandId, formatShortEntry, type CommandId, type Entry, type ReadMode } from '../../consensus/index.ts';
import type { DescribedEvent, EventFilterCategory } from './described-event.ts';
import { ProtocolRegistry, type HasProtocolName } from '../sim/protocol/protocol-registry.ts';
import type { MessageKind } from '../sim/messages/spec.ts';
import { logEntryInMessage, messageKindOf, messageSlotOf, messageSpecOf, type AnyMessageType } from '../sim/messages/table.ts';
import type { AnyEventRecord, AnyMessage, AnyProtocol, EventRecord, EventTrigger, Flight, World } from '../sim/types.ts';

export interface NarrationContext<P extends AnyProtocol> {
  readonly record: EventRecord<P>;
  /** The world state after the event. */
  readonly world: World<P>;
}

/** The grammatical forms that refer to the acting node or client in an event description, by name or by pronoun. */
export interface SentenceSubjectForms {
  /** The subject as written at the start of a sentence: `n3` or `It`. */
  readonly start: string;
  /** The possessive form of the sentence's subject: `n3's` or `Its`. */
  readonly own: string;
}

export interface EventDescriptionPart {
  /** Importance. The heaviest sentences are kept in a long description, and they give the event its slot and command. */
  readonly weight: number;
  /** The node's note at which the described step happened. Defaults to the first note of its kind. */
  readonly note?: AnyProtocol['note'];
  readonly text: (s: SentenceSubjectForms) => string;
  readonly rules: readonly string[];
  readonly topics: readonly EventFilterCategory[];
  readonly interest: DescribedEvent['interest'];
  readonly slot?: Slot;
  readonly command?: string;
}

export const subjectFormsForAddress = (actor: Address): SentenceSubjectForms => ({
  start: formatAddress(actor),
  own: `${formatAddress(actor)}’s`,
});
export const ACTOR_PRONOUN_FORMS: SentenceSubjectForms = { start: 'It', own: 'Its' };

/** Formats a client and a verb in agreement: `c1 sends` or `You send`. */
export const formatClientAndVerb = (client: ClientId, thirdPerson: string, secondPerson: string): string =>
  client === USER_CLIENT_ID ? `You ${secondPerson}` : `${formatAddress(client)} ${thirdPerson}`;

/** Formats a sorted list of up to nine nodes: `n2, n3 and n4`. */
export const formatNodeNames = (nodes: readonly Address[]): string =>
  formatWordList([...nodes].sort((a, b) => a - b).map(formatAddress), 9);

/** Formats slot numbers: `slot 14`, `slots 13 and 15`, `slots 13–20`. */
export function formatSlotRanges(slots: readonly Slot[], noun = { singular: 'slot', plural: 'slots' }): string {
  const parts = toRanges(slots).flatMap(([a, b]) => (b === a ? [`${a}`] : b === a + 1 ? [`${a}`, `${b}`] : [`${a}–${b}`]));
  return `${slots.length === 1 ? noun.singular : noun.plural} ${formatWordList(parts, 5)}`;
}

/** Formats an entry for use in a sentence: `x=4` or `a no-op`. */
export const formatEntryPhrase = (entry: Entry): string => (entry.type === 'noop' ? 'a no-op' : formatShortEntry(entry));

/** Returns the ID of a log entry's first command, such as `c1#7`, or '' if the entry has no commands. */
export function firstCommandName(entry: Entry): string {
  if (entry.type !== 'commands') return '';
  const first = entry.commands[0]!;
  return formatCommandId(first.session, first.sequence);
}

/** Formats consecutive slots: `slot 14` or `slots 1–20`. Unlike `formatSlotRanges`, it needs no list, which could have millions of slots. */
export const formatSlotSpan = (first: Slot, last: Slot): string => (last <= first ? `slot ${first}` : `slots ${first}–${last}`);

/** What a sentence tells the event list and the stepping commands. By default, a sentence is routine and cites no rule. */
type SentenceMetadata = Pick<EventDescriptionPart, 'weight' | 'topics'> & Partial<Omit<EventDescriptionPart, 'text'>>;

export function makeSentence(text: EventDescriptionPart['text'], metadata: SentenceMetadata): EventDescriptionPart {
  return { text, rules: [], interest: 'routine', ...metadata };
}

/** A sentence whose subject is the acting node. The predicate includes the final period. */
export const actorSentence = (predicate: string, metadata: SentenceMetadata): EventDescriptionPart =>
  makeSentence((s) => `${s.start} ${predicate}`, metadata);

/** A sentence that names its own subject. */
export const fixedSentence = (text: string, metadata: SentenceMetadata): EventDescriptionPart => makeSentence(() => text, metadata);

export const makeRoutineDescription = (
  text: string,
  topics: readonly EventFilterCategory[],
  rules: readonly string[] = [],
  more: Partial<EventDescriptionPart> = {},
): EventDescriptionPart => fixedSentence(text, { weight: 20, rules, topics, ...more });

/** Describes the node events of one protocol. Client, disk, network and user events are described by shared code. */
export interface ProtocolNarrator<P extends AnyProtocol> {
  /** Describes all state changes of one kind that a node reported in one simulation event. */
  notes(notes: readonly P['note'][], c: NarrationContext<P>): EventDescriptionPart | readonly EventDescriptionPart[] | null;
  /** `delivered`, `sync` and `timer` provide fallback descriptions for events in which the node reported no state change. */
  delivered(flight: Flight<P>, c: NarrationContext<P>): EventDescriptionPart;
  sync(h: Extract<EventTrigger<AnyProtocol>, { kind: 'sync' }>, c: NarrationContext<P>): EventDescriptionPart;
  timer(h: Extract<EventTrigger<P>, { kind: 'timer' }>, c: NarrationContext<P>): EventDescriptionPart;
  /** Names a timer as the cause of an event: "its election timeout". */
  timerCause(timer: P['timer']): string;
  /** Describes the messages that a node sent in the same event as a failed disk write. Returns '' if there is nothing to say. */
  sentBeforeFailure?(c: NarrationContext<P>): string;
  /** Translates a Multi-Paxos specification rule ID into this protocol's equivalent rule IDs. */
  rulesFor(code: string): readonly string[];
}

/** Names a message with its sender: "n1's Accept (14, 2.n1, x=4)". */
export const formatMessageWithSender = (m: AnyMessage, sender: Address): string => formatSentBy(messageNameOf(m), sender);

export const messageNameOf = (m: AnyMessage): string => messageSpecOf(m).name?.(m) ?? m.type;

export const formatSentBy = (messageName: string, sender: Address): string =>
  `${sender === USER_CLIENT_ID ? 'Your' : formatPossessive(sender)} ${messageName}`;

export function messageSlotAndCommand(m: AnyMessage): Partial<EventDescriptionPart> {
  if ('session' in m) return { command: formatCommandId(m.session, m.sequence) };
  const entry = logEntryInMessage(m);
  return messageKindOf(m) === 'phase2' ? { slot: messageSlotOf(m), ...(entry && { command: firstCommandName(entry) }) } : {};
}

const topicOfKind = (kind: MessageKind): EventFilterCategory => (kind === 'lease' ? 'read' : kind);

export const eventFilterForMessage = (m: AnyMessage): EventFilterCategory => topicOfKind(messageKindOf(m));
export const eventFilterForMessageType = (type: AnyMessageType): EventFilterCategory => topicOfKind(messageSpecOf({ type }).kind);

export const READ_MODE_RULES: Readonly<Record<ReadMode, string>> = {
  log: 'Q1',
  quorum: 'Q2',
  'leader-lease': 'Q3',
  'follower-lease': 'Q4',
  stale: 'Q5',
};

/** Display names of the read modes. Empty for reads through the log. */
export const READ_MODE_LABELS: Readonly<Record<ReadMode, string>> = {
  log: '',
  quorum: 'quorum read',
  'leader-lease': 'leader lease read',
  'follower-lease': 'follower lease read',
  stale: 'stale read',
};

export const PROTOCOL_NARRATORS = new ProtocolRegistry<ProtocolNarrator<AnyProtocol>>('narrator');

export const narratorOf = ({ protocol }: HasProtocolName): ProtocolNarrator<AnyProtocol> => PROTOCOL_NARRATORS.get(protocol);

/** Whether the event sends a Reply to the command. */
export const repliesTo = ({ sent }: AnyEventRecord, { session, sequence }: CommandId): boolean =>
  sent.some(({ message }) => message.type === 'Reply' && message.session === session && message.sequence === sequence);

export const describeOutdatedRequest = (command: string): string =>
  `discards the old request ${command} without a reply, because it has applied a later command of that session`;
