// What the claims of all topics share: their data, the phrases from which they are worded, and the result of wording them.
import {
  capitalize,
  formatInteger,
  formatWordList,
  majorityOf,
  formatAddress,
  USER_CLIENT_ID,
  groupBy,
  type Address,
  type Micros,
  type NodeId,
  type Slot,
  type Terms,
} from '../../base/index.ts';
import {
  formatBallot,
  formatStateItem,
  spellOperation,
  type Ballot,
  type Vote,
  type ReadMode,
  type CommandId,
  type Entry,
  type Operation,
} from '../../consensus/index.ts';
import type { AnyMessageType } from '../sim/messages/table.ts';
import type { AnyRuleSwitch } from '../sim/protocol/protocol-registry.ts';
import { formatNodeNames, formatSlotRanges } from '../narration/narration-helpers.ts';
import type { MessageContent } from '../sim/messages/content.ts';
import { nameEntryBriefly } from './entry-names.ts';
import type { ReplayProgress } from './replay-progress.ts';

export interface MessageRef {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  /** The alias, if one applies: a Raft AppendEntries without entries is a `Heartbeat`. */
  readonly type: AnyMessageType;
  readonly ballot: Ballot | null;
  /** The slot that the message refers to, or 0. */
  readonly slot: Slot;
  /** Set if a standing loss drops the message. */
  readonly isDropped?: true;
  /** This field and the next two are only for drawing the message. No sentence depends on them. */
  readonly content: MessageContent;
  /** The scheduled arrival, even if the message is lost. */
  readonly arrivesAt: Micros;
  /** Set if the network has lost the message, or is going to. */
  readonly isLostInTransit?: true;
}

export type LossReason = 'loss' | 'cut' | 'standing-loss' | 'down' | 'hand';

/** A set of members, and how many of them a decision needs. A decision can need several, as in a joint configuration. */
export interface Electorate {
  readonly members: readonly NodeId[];
  readonly needed: number;
  /** Set if the two phases need quorums of different sizes. */
  readonly phase?: 1 | 2;
}

/** Some nodes, and the electorates in which they are counted. Every node is a member of at least one of them. */
export interface Tally {
  readonly nodes: readonly NodeId[];
  readonly electorates: readonly Electorate[];
}

export const isQuorum = ({ nodes, electorates }: Tally): boolean =>
  electorates.every(({ members, needed }) => members.filter((m) => nodes.includes(m)).length >= needed);

export const membersOf = (electorates: readonly Electorate[]): NodeId[] =>
  [...new Set(electorates.flatMap((e) => e.members))].sort((a, b) => a - b);

export const makeTally = (electorates: readonly Electorate[], counts: (member: NodeId) => boolean): Tally => ({
  nodes: membersOf(electorates).filter(counts),
  electorates,
});

export interface SlotEntry {
  readonly slot: Slot;
  readonly entry: Entry;
}

export type SlotVote = SlotEntry & Vote;

/** Of some nodes that have synced a vote, those that can still lose it in a crash. An empty list is left out. */
export interface DurabilityRisks {
  /** A failed fsync has discarded the record. */
  readonly unwritten?: readonly NodeId[];
  /** The other nodes whose cache battery has failed. */
  readonly unprotected?: readonly NodeId[];
}

export interface ClientCommand extends CommandId {
  readonly client: Address;
  readonly operation: Operation;
  /** How the client asked to read. It can be left out for a command that uses the log. */
  readonly mode?: ReadMode;
}

/** A round of requests that needs replies from a quorum: the election of `node`, or its proposal in `slot`. */
export interface Round {
  readonly node: NodeId;
  readonly ballot: Ballot;
  readonly slot: Slot | null;
}

/** Why `node` has not replied, or why its reply has not been handled. In a step that sends a request again, the new copy is ignored. */
export type MissingReply = { readonly node: NodeId } & (
  | {
      /**
       * `message` is the request or the reply. It is `in-flight` (also while it waits at a busy or paused receiver), `held` for manual
       * delivery, was `lost`, or came when the node was crashed or damaged (`was-down`), and no later copy is on its way.
       */
      readonly reason: 'in-flight' | 'held' | 'lost' | 'was-down';
      readonly message: MessageRef;
      /** Set if the message has arrived at a busy or blocked node, and waits in its inbox. */
      readonly isQueued?: true;
    }
  /** A standing loss now drops every message of this type on the link. */
  | { readonly reason: 'standing-loss'; readonly type: AnyMessageType }
  /**
   * `fsync`: the reply is held until a sync. `down`: the node is crashed. `damaged`: it takes no part, because of its disk. `cut`: the link
   * to the node is cut. `cut-back`: only the link from the node is cut. `refused` and
   * `lease`: the node refused the last request that it handled, in the second case because of a lease.
   * `refusal-lost`: it refused, and the message that says so was lost. `erased`: it wrote the round's entry, and lost it in a crash.
   */
  | { readonly reason: 'fsync' | 'down' | 'damaged' | 'paused' | 'cut' | 'cut-back' | 'refused' | 'refusal-lost' | 'lease' | 'erased' }
);

export const isReplyStillExpected = ({ reason }: MissingReply): boolean =>
  reason === 'in-flight' || reason === 'held' || reason === 'fsync';

/** A run's terms, with the options for wording its claims. */
export interface Vocabulary extends Terms {
  readonly oneValue?: true;
  /** Leaves out the numbers of ballots and terms, for the first lessons. */
  readonly hidesBallots?: true;
  /** Leaves the measured rates and latency to the load chart. */
  readonly isBesideChart?: true;
  /** Returns the line of pseudocode that a rule switch removes. */
  readonly findRemovedLine?: (ruleSwitch: AnyRuleSwitch) => string | undefined;
}

/** A message to draw. `late` marks one that is still in flight and that the step's decision did not wait for. */
export interface DrawnMessage {
  readonly message: MessageRef;
  readonly fate: 'sent' | 'arrived' | 'late' | 'lost';
}

/** Phase 1 as a new leader saw it. */
export interface Phase1 {
  readonly leader: NodeId;
  readonly ballot: Ballot;
  /** The first slot that the promises cover. */
  readonly firstSlot: Slot;
  /** The promises that the leader has counted, with every vote that each reported. */
  readonly promises: readonly { readonly message: MessageRef; readonly votes: readonly SlotVote[] }[];
}

/** A claim in words, and what the board highlights for it. */
export interface Wording {
  /** One or two sentences. The first sentence of a step is its headline. */
  readonly text: string | readonly string[];
  /** One to three words for the step's marker, if the claim comes first. */
  readonly label?: string;
  /** The episode that begins if the claim comes first, or how it follows from the current one. Without it, the current one continues. */
  readonly episode?: string | ((current: string) => string);
  readonly nodes?: readonly NodeId[];
  readonly slots?: readonly Slot[];
  readonly messages?: readonly DrawnMessage[];
  readonly captions?: Readonly<Partial<Record<NodeId, string>>>;
  readonly takeover?: Phase1 & { readonly proposals: readonly (SlotEntry & { readonly reason: string })[] };
  /** The nodes that are partway through their recovery. */
  readonly replay?: readonly ReplayProgress[];
}

/** Chooses the verb form that agrees with the number of subjects. */
export const agree = (subjects: readonly unknown[], singular: string, plural: string): string =>
  subjects.length === 1 ? singular : plural;

/** `n1 is`, or `n1 and n2 are`. */
export const nodesAndVerb = (nodes: readonly Address[], singular: string, plural: string): string =>
  `${formatNodeNames(nodes)} ${agree(nodes, singular, plural)}`;

/** Returns a clause such as `it never reached the disk of n2`, or '' if there is no doubt. */
export function describeDurabilityRisks({ unwritten, unprotected }: DurabilityRisks): string {
  const clauses = [
    unwritten && `it never reached the ${agree(unwritten, 'disk', 'disks')} of ${formatNodeNames(unwritten)}`,
    unprotected && `${formatNodeNames(unprotected)} may have it only in a cache whose battery has failed`,
  ];
  return clauses.filter(Boolean).join(', and ');
}

export const nameBallot = (ballot: Ballot, t: Vocabulary): string =>
  t.hidesBallots ? t.ballot.withArticle : t.nameBallot(formatBallot(ballot));

/** `the higher ballot 2.n1`, or `a higher ballot` without its number. */
export function nameOtherBallot(order: 'higher' | 'earlier', ballot: Ballot, t: Vocabulary): string {
  if (t.hidesBallots) return `${order === 'higher' ? 'a' : 'an'} ${order} ${t.ballot.singular}`;
  return `the ${order} ${nameBallot(ballot, t)}`;
}

/** `in ballot 2.n1`, `with proposal number 2.n1` or `in term 2`. */
export const inBallot = (ballot: Ballot, t: Vocabulary): string => `${t.ballotPreposition} ${nameBallot(ballot, t)}`;

/** `the rule “wait for fsync”`. The switch of a rule that the current engine lacks has no line. */
export function nameRemovedLine(ruleSwitch: AnyRuleSwitch, t: Vocabulary): string {
  const line = t.findRemovedLine?.(ruleSwitch);
  return line === undefined ? 'one of their rules' : `the rule “${line}”`;
}

/** `slots 7–9`, or `indexes 7–9`. */
export const nameSlots = (slots: readonly Slot[], t: Terms): string => formatSlotRanges(slots, t.slot);

/** `in slots 7–9`, or `at indexes 7–9`. */
export const inSlots = (slots: readonly Slot[], t: Vocabulary): string => `${t.slotPreposition} ${nameSlots(slots, t)}`;

export const slotsOf = (entries: readonly { readonly slot: Slot }[]): Slot[] => entries.map((e) => e.slot);

export const MAX_NAMED_ENTRIES = 4;

/** Adjacent no-ops are counted. By default, a write's condition is left out, because it matters only when the write is executed. */
export function nameEntries(slots: readonly SlotEntry[], name: (entry: Entry) => string = nameEntryBriefly): string {
  const entries = slots.map(({ entry }) => entry);
  const isNoop = (i: number): boolean => entries[i]?.type === 'noop';
  if (entries.length > 1 && entries.every((_, i) => isNoop(i))) return 'no-ops';
  const starts = [...entries.keys()].filter((i) => !(isNoop(i) && isNoop(i - 1)));
  const names = starts.map((start, i) => {
    const count = (starts[i + 1] ?? entries.length) - start;
    return count > 1 ? `${count} no-ops` : name(entries[start]!);
  });
  if (names.length <= MAX_NAMED_ENTRIES) return formatWordList(names);
  const rest = entries.length - starts[MAX_NAMED_ENTRIES - 1]!;
  return formatWordList([...names.slice(0, MAX_NAMED_ENTRIES - 1), `${formatInteger(rest)} more`]);
}

/** `n1 is paused, and n5 is down`. Unlike a list of words, it has a comma before the last clause. */
export const joinClauses = (clauses: readonly string[]): string =>
  clauses.map((clause, i) => (i > 0 && i === clauses.length - 1 ? `and ${clause}` : clause)).join(', ');

/** Capitalizes a sentence, unless it starts with a name or a user's value, such as `n1`, `x=1` or `a`. */
export const sentenceCase = (text: string): string =>
  /^(?:a (?:no-op|batch|read)\b|(?:the|you|your) )/.test(text) ? capitalize(text) : text;

/** Names a message without its receiver: `the Accept from n1`, or `your delayed Request`. */
export function nameReceivedMessage({ type, from }: MessageRef, adjective = ''): string {
  const name = adjective === '' ? type : `${adjective} ${type}`;
  return from === USER_CLIENT_ID ? `your ${name}` : `the ${name} from ${formatAddress(from)}`;
}

/** `the Accept from n1 to n2`, or `your Request to n1`. */
export const nameMessage = (message: MessageRef): string => `${nameReceivedMessage(message)} to ${formatAddress(message.to)}`;

export const draw = (messages: readonly MessageRef[], fate: DrawnMessage['fate']): DrawnMessage[] =>
  messages.map((message) => ({ message, fate }));

export const captionEachNode = (nodes: readonly NodeId[], caption: string): NonNullable<Wording['captions']> =>
  Object.fromEntries(nodes.map((n) => [n, caption]));

/** Returns `lead` followed by the keys and values, such as `x=1 and y=2`, or '' if there are no values to show. */
export function describeValues(values: readonly (readonly [string, string])[] | null, lead: string): string {
  if (values === null || values.length === 0) return '';
  if (values.length === 1) return `${lead} ${formatStateItem(...values[0]!)}`;
  // Among other keys, a plain value keeps its key.
  return `${lead} ${formatWordList(values.map(([key, value]) => spellOperation({ op: 'put', key, value })))}`;
}

export const quorumNoun = ({ members, needed, phase }: Electorate): string =>
  phase !== undefined ? `Phase ${phase} quorum` : needed === majorityOf(members.length) ? 'majority' : 'quorum';

/** `a majority of the 5 members`. The members are listed unless they are the first nodes. */
function nameQuorumOf(electorate: Electorate): string {
  const { members } = electorate;
  if (members.length === 1) return 'the only member';
  const isPlain = members.every((m) => m <= members.length);
  const noun = quorumNoun(electorate);
  const names = isPlain ? `${members.length} members` : `members ${formatNodeNames(members)}`;
  return noun === 'majority' ? `a majority of the ${names}` : `a ${noun} (${electorate.needed} of the ${names})`;
}

/** `a majority of the 5 members`, or `a majority of n1, n2 and n3, and a majority of n3, n4 and n5`. */
export const nameQuorum = (electorates: readonly Electorate[]): string =>
  electorates.length === 1
    ? nameQuorumOf(electorates[0]!)
    : electorates.map((e) => `a ${quorumNoun(e)} of ${formatNodeNames(e.members)}`).join(', and ');

/** `a majority`, if that is all that a decision needs. */
export const nameQuorumBriefly = (electorates: readonly Electorate[]): string =>
  electorates.length === 1 && quorumNoun(electorates[0]!) === 'majority' ? 'a majority' : nameQuorum(electorates);

/** A clause such as `n1 and n3 are a majority of the 3 members`, with one part for each electorate. */
export function describeQuorum({ nodes, electorates }: Tally): string {
  const part = (e: Electorate): string => {
    const counted = e.members.filter((m) => nodes.includes(m));
    return `${nodesAndVerb(counted, 'is', 'are')} ${electorates.length === 1 ? nameQuorumOf(e) : `a ${quorumNoun(e)} of ${formatNodeNames(e.members)}`}`;
  };
  return electorates.map(part).join(', and ');
}

/** A caption for a tally that is a quorum: `3 of 5: a majority`. */
export const captionQuorum = ({ nodes, electorates }: Tally): string =>
  electorates.length > 1
    ? 'both majorities'
    : `${nodes.length} of ${electorates[0]!.members.length}: a ${electorates[0]!.phase === undefined ? quorumNoun(electorates[0]!) : 'quorum'}`;

/** For a tally that is no quorum, `2 of the 3 that it needs`. Of several electorates, it names the first that falls short. */
export function describeShortfall({ nodes, electorates }: Tally, noun: string, { addsOnly = false } = {}): string {
  const count = (e: Electorate): number => e.members.filter((m) => nodes.includes(m)).length;
  const short = electorates.find((e) => count(e) < e.needed) ?? electorates[0]!;
  const isPlain = electorates.length === 1 && short.members.every((m) => m <= short.members.length);
  const amount = count(short) === 0 ? 'none' : `${addsOnly ? 'only ' : ''}${count(short)}`;
  return `${amount} of the ${`${short.needed} ${noun}`.trim()} that it needs${isPlain ? '' : ` from ${formatNodeNames(short.members)}`}`;
}

const NODE_STATES = {
  fsync: ['is waiting for fsync', 'are waiting for fsync', 'waits for fsync'],
  down: ['is down', 'are down', ''],
  damaged: ['takes no part because of its disk', 'take no part because of their disks', 'disk damaged'],
  'cut-back': ['cannot reply over its cut link', 'cannot reply over their cut links', 'cannot reply'],
  paused: ['is paused', 'are paused', ''],
  refused: ['has refused the request', 'have refused the request', 'refused'],
  'refusal-lost': ['sent a refusal that was lost', 'sent refusals that were lost', 'refusal lost'],
  erased: ['lost its new record in a crash', 'lost their new records in a crash', 'record lost'],
  lease: ['is bound by a lease', 'are bound by a lease', 'bound by a lease'],
} as const;

const MESSAGE_STATES = {
  'in-flight': ['is in flight', 'are in flight'],
  held: ['is held', 'are held'],
  lost: ['was lost', 'were lost'],
  queued: ['has arrived, but is still queued', 'have arrived, but are still queued'],
} as const;

/** Returns a clause for replies that are missing for the same reason, such as `n1 and n2 are down`. */
export function describeMissingGroup(group: readonly MissingReply[]): string {
  const [missing, nodes] = [group[0]!, group.map((m) => m.node)];
  const names = formatNodeNames(nodes);
  if (missing.reason === 'standing-loss') return `the network drops every ${missing.type} of ${names}`;
  if (missing.reason === 'cut') return `the ${agree(nodes, 'link', 'links')} to ${names} ${agree(nodes, 'is', 'are')} cut`;
  if (!('message' in missing)) return nodesAndVerb(nodes, NODE_STATES[missing.reason][0], NODE_STATES[missing.reason][1]);
  const { type, from, to } = missing.message;
  if (missing.reason === 'was-down') return `${nodesAndVerb(nodes, 'was', 'were')} down and missed the ${type}`;
  const direction = from === missing.node ? 'from' : 'to';
  const [singular, plural] = MESSAGE_STATES[missing.isQueued === true ? 'queued' : missing.reason];
  return `the ${agree(nodes, type, `${type} messages`)} ${from === to ? 'of' : direction} ${names} ${agree(nodes, singular, plural)}`;
}

/** Words the reasons for missing replies as one sentence, such as `n1 is paused, and n5 is down.` `ending` comes before the period. */
export function wordMissingReplies(missing: readonly MissingReply[], ending = ''): Wording {
  const keyOf = (m: MissingReply): string =>
    `${m.reason} ${'message' in m ? `${m.message.type} ${m.isQueued === true}` : 'type' in m ? m.type : ''}`;
  const clauses = [...groupBy(missing, keyOf).values()].map(describeMissingGroup);
  const captions = missing.flatMap((m) =>
    'message' in m || 'type' in m || m.reason === 'cut' ? [] : [[m.node, NODE_STATES[m.reason][2]] as const],
  );
  return {
    text: clauses.length === 0 ? [] : [sentenceCase(`${joinClauses(clauses)}${ending}.`)],
    // A lost message has ended before this step, so only the sentence names it.
    messages: missing.flatMap((m) => (m.reason === 'in-flight' || m.reason === 'held' ? draw([m.message], 'late') : [])),
    captions: Object.fromEntries(captions.filter(([, caption]) => caption !== '')),
  };
}
