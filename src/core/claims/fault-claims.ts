// Claims about the user's actions, and about what they change for the cluster.
import type { LoadSettings } from '../sim/config/client-load.ts';
import { wordLoad, wordSyncPolicyInput } from './setting-wordings.ts';
import {
  articleAOr,
  capitalize,
  formatAddress,
  formatDuration,
  formatExactDuration,
  formatWordList,
  groupBy,
  isClient,
  nodeName,
  pluralize,
  type Micros,
  type NodeId,
  type Slot,
  type Terms,
} from '../../base/index.ts';
import { describeAppliedInput } from '../narration/describe-input.ts';
import { formatClientAndVerb, formatNodeNames } from '../narration/narration-helpers.ts';
import type { InFlightMessageAction, SimulationInput } from '../sim/types.ts';
import {
  isQuorum,
  describeShortfall,
  draw,
  nameMessage,
  nameReceivedMessage,
  nameQuorum,
  nameRemovedLine,
  nameSlots,
  nodesAndVerb,
  quorumNoun,
  sentenceCase,
  type LossReason,
  type MessageRef,
  type Tally,
} from './parts.ts';
import { isFaultOf, traitsOf } from '../sim/input-kinds.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { NEW_MEMBERS_EPISODE } from './episodes.ts';

export type QuorumPurpose = 'election' | 'write' | 'read';

export interface Outlook {
  /** Set if a change of the members or an election that is under way could end the lack of a quorum. The claim then predicts nothing. */
  readonly isProvisional?: true;
}

export interface FaultClaims {
  /** The run begins with this many nodes, none of which leads. Of the `members`, an election and a write each need this many. */
  start: { nodes: number; members: number; election: number; write: number; isBasic: boolean };
  /** The event applies this input. */
  input: { input: SimulationInput };
  /** The event's input sets one of these settings, and they have these values after it. */
  'load-set': LoadSettings;
  /** The simulator rejects the event's input for this reason, or (null) the node that gets it reports nothing. */
  'input-refused': { why: string | null };
  /** The node had proposed in these slots as the leader, and had not learned that they are chosen. */
  unfinished: { node: NodeId; slots: readonly Slot[] };
  /**
   * `tally` has the members that are up and with which `node` can exchange messages, itself included: neither direction is cut, and no
   * standing loss drops the requests or replies that `goal` needs. An election needs those of Phase 1, a write those of replication, and
   * a read counts no standing loss. `isLogRead` if the step is about a read through the log, which needs the same as a write.
   * `repliesEarly` if the switch `reply-early` lets a leader answer without a quorum. If `tally` is no quorum, the node does not achieve
   * its goal before the next input, unless `isProvisional`.
   */
  reach: { node: NodeId; isLeader: boolean; goal: QuorumPurpose; tally: Tally; isLogRead?: true; repliesEarly?: true } & Outlook;
  /** The nodes of `tally` are a quorum, and each reaches all the others, for an election and for a write. */
  connected: { tally: Tally };
  /**
   * No leader reaches a quorum for a write, and no other node for both an election and a write.
   * `tally` has the members that are up. `hasLeader` if a leader is up. `repliesEarly` is as in `reach`.
   * No new write completes before the next input, unless `isProvisional`.
   */
  'no-quorum': { tally: Tally; hasLeader: boolean; repliesEarly?: true } & Outlook;
  /** The event's input ends at least one standing loss. */
  'losses-end': object;
  /** These messages were sent while their link was cut or dropped their type. The link works again, but they will still be lost. */
  'sent-while-blocked': { messages: readonly MessageRef[] };
  /** The node is paused and has the role of leader. */
  'leader-paused': { node: NodeId };
  /** The event adds this node, which is not a member. */
  'node-added': { node: NodeId };
  /** These running nodes have applied fewer slots than `leader`, which is up and has applied up to `upTo`. */
  behind: { nodes: readonly NodeId[]; leader: NodeId; upTo: Slot };
  /** By the configured fsync latencies, the `needed` fastest of the members that are up sync within `micros`. It was `before` before. */
  'quorum-fsync': { micros: Micros; before: Micros; tally: Tally };
  /** The user dropped these messages at this instant. */
  dropped: { messages: readonly MessageRef[] };
  /** The user changes the delivery of a message. `micros` is the added delay. */
  'delivery-changed': { action: 'delay' | 'hold' | 'duplicate'; message: MessageRef; micros: Micros };
  /** The sender had sent the same election request to the same node before. */
  'resent-copy': { message: MessageRef };
  /** The receiver handles this message in this event. It arrived in the claim's first event, while the receiver was paused. */
  'was-queued': { message: MessageRef };
  /** The message does not reach its receiver in this event. */
  'message-lost': { message: MessageRef; why: LossReason };
  /**
   * The receiver handles the message in this event, with this result. It is null if the receiver reports none of these.
   * `repeated` means that a request makes it write nothing. `action` is how the user had changed the delivery, if at all.
   * `isKnown` if the receiver writes a vote for a slot that it already knew to be chosen.
   */
  handled: {
    message: MessageRef;
    action?: InFlightMessageAction['kind'];
    outcome: 'ignored' | 'repeated' | 'refused' | 'promised' | 'voted' | 'counted' | null;
    isKnown?: true;
  };
}

/** The step concludes the substeps in which the nodes recover, so it is in the perfect tense. */
const POWER_FAILURE_TEXT = [
  'The power has failed, and every node has restarted from its disk.',
  'All memory, write caches and messages in flight are lost.',
];

function wordInput(input: SimulationInput, t: Terms): string[] {
  if (input.kind === 'power-failure') return POWER_FAILURE_TEXT;
  // The step of a network fault goes on to say what changes in this run, which replaces the general description.
  return describeAppliedInput(input, t).slice(0, isFaultOf(input, 'link', 'traffic') ? 1 : 2);
}

const LOSS_REASONS = {
  loss: 'is lost',
  hand: 'is lost',
  cut: 'is lost on the cut link',
  'standing-loss': 'is dropped, as are all such messages on that link',
  down: 'is lost, because its receiver is down',
} as const;

const EARLY_REPLY_CLAUSE = ', although the broken rule lets a leader reply anyway';

const DELIVERIES = { delay: 'delayed', hold: 'held', duplicate: 'duplicated', deliver: '', drop: '' } as const;

const OUTCOMES = {
  ignored: ' and ignores it',
  repeated: ', and has nothing new to write',
  refused: ' and refuses it',
  promised: ' and supports that election',
  voted: ' and adds the entry to its log',
  counted: ' and counts it',
} as const;

const describeOutcome = (outcome: FaultClaims['handled']['outcome']): string => (outcome === null ? '' : OUTCOMES[outcome]);

function describeNoQuorum({ tally, hasLeader, repliesEarly, isProvisional }: FaultClaims['no-quorum']): string {
  const quorum = nameQuorum(tally.electorates);
  if (isProvisional)
    return `At this moment, ${isQuorum(tally) ? `no ${hasLeader ? 'node' : 'possible leader'} reaches enough nodes for a write` : `too few nodes are available for ${quorum}`}.`;
  if (repliesEarly) return `No node reaches a quorum, so no new entry can be chosen${EARLY_REPLY_CLAUSE}.`;
  if (!isQuorum(tally))
    return `Too few nodes are available for ${quorum}, so ${tally.electorates[0]!.phase === 1 ? 'no leader can be elected, and ' : ''}no new write can complete.`;
  return hasLeader
    ? 'No node can get the replies that it needs to complete a new write.'
    : 'No possible leader can reach enough nodes, so no new write can complete.';
}

export const FAULT_CLAIMS = {
  start: temporary(
    'overview',
    'neutral',
    (_claim, now) => now.leaders(),
    ({ nodes, members, election, write, isBasic }, t) => ({
      label: 'Start',
      episode: 'Start',
      text: [
        `${pluralize(nodes, 'node starts', 'nodes start')} without a leader.`,
        `${isBasic ? 'Basic Paxos' : t.title} makes them agree on one log of commands${election === write ? `, and every decision needs a quorum: ${write} of ${members}` : `, here with quorums of ${election} for an election (Phase 1) and ${write} for a write (Phase 2)`}.`,
      ],
    }),
  ),
  input: lasting('fault', 'neutral', ({ input }, t) => ({
    label: traitsOf(input).label,
    episode: (current) => (input.kind === 'checkpoint' ? capitalize(t.checkpoint.singular) : (traitsOf(input).episode ?? current)),
    text: wordInput(input, t),
    nodes: 'node' in input ? [input.node] : [],
    ...wordSyncPolicyInput(input),
    ...(input.kind === 'break-rule' && { text: `From here on, the nodes skip ${nameRemovedLine(input.name, t)}.` }),
  })),
  'load-set': lasting('event', 'neutral', (settings) => ({ label: 'Load', text: wordLoad(settings) })),
  'input-refused': lasting('event', 'neutral', ({ why }) => ({
    label: 'No effect',
    text: ['The action changes nothing.', ...(why === null ? [] : [why])],
  })),
  unfinished: lasting('detail', 'built-in', ({ node, slots }, t) => ({
    text: `${nodeName(node)} had not yet learned the outcome of its ${slots.length === 1 ? 'entry' : 'entries'} for ${nameSlots(slots, t)}.`,
    slots,
  })),
  reach: temporary(
    'detail',
    'built-in',
    ({ node, isProvisional }, now) => [now.role(node), isProvisional && now.nodes.map(now.progress)],
    ({ node, isLeader, goal, tally, isLogRead, repliesEarly, isProvisional }, t) => {
      const others = tally.nodes.filter((n) => n !== node);
      const subject = `${isLeader ? 'The leader ' : ''}${nodeName(node)}`;
      if (isQuorum(tally)) {
        const partners = `can ${goal === 'election' ? 'hold an election with' : 'exchange messages with'} ${formatNodeNames(others)}, and together they are`;
        return { text: `${subject} ${others.length === 0 ? 'alone is' : partners} ${nameQuorum(tally.electorates)}.` };
      }
      const replies = { election: t.promise.plural, write: 'acknowledgments', read: 'confirmations' }[goal];
      const sources = formatWordList([...(tally.nodes.includes(node) ? ['itself'] : []), ...others.map(formatAddress)]);
      const offer = sources === '' ? `no ${replies}` : `${replies} only from ${sources}, ${describeShortfall(tally, '')}`;
      if (isProvisional) return { text: `${subject} can get ${offer}.` };
      if (repliesEarly) return { text: `${subject} can get ${offer}, so it cannot get an entry chosen${EARLY_REPLY_CLAUSE}.` };
      return {
        text: `${subject} can get ${offer}, so it cannot ${goal === 'election' ? 'win for now' : `complete a ${isLogRead ? 'read through the log' : goal}`}.`,
      };
    },
  ),
  connected: lasting('detail', 'built-in', ({ tally }) => ({
    text: `${formatNodeNames(tally.nodes)} can ${tally.nodes.length > 2 ? 'all ' : ''}exchange messages, and they are ${nameQuorum(tally.electorates)}.`,
  })),
  'no-quorum': temporary(
    'event',
    'built-in',
    ({ isProvisional }, now) => [now.leaders(), isProvisional && now.nodes.map(now.progress)],
    (claim) => ({ label: 'No quorum', text: describeNoQuorum(claim) }),
  ),
  'losses-end': lasting('reason', 'neutral', () => ({ text: 'The network also stops dropping messages by their type.' })),
  'sent-while-blocked': lasting('reason', 'neutral', ({ messages }) => ({
    text:
      messages.length === 1
        ? sentenceCase(`${nameMessage(messages[0]!)} was blocked before this repair, and will not arrive.`)
        : `The ${formatWordList([...new Set(messages.map(({ type }) => type))])} messages that were blocked before this repair will not arrive.`,
    messages: draw(messages, 'sent'),
  })),
  'leader-paused': lasting('reason', 'built-in', ({ node }) => ({ text: `${nodeName(node)} is the leader, so its heartbeats stop.` })),
  'node-added': lasting('node-start', 'built-in', ({ node }) => ({
    label: 'New node',
    episode: NEW_MEMBERS_EPISODE,
    text: [`${nodeName(node)} is added, with an empty disk.`, 'It is not a member yet, so it counts toward no quorum.'],
    nodes: [node],
  })),
  behind: temporary(
    'detail',
    'built-in',
    ({ nodes, leader }, now) => [...nodes, leader].map((id) => [now.applied(id), now.logEnd(id)]),
    ({ nodes, leader, upTo }, t) => ({
      text: `${nodesAndVerb(nodes, 'is', 'are')} behind ${nodeName(leader)}, which has applied the log up to ${t.slot.singular} ${upTo}.`,
    }),
  ),
  'quorum-fsync': lasting('reason', 'built-in', ({ micros, before, tally }) => ({
    text:
      micros === before
        ? `${articleAOr('Each')} write waits only for the fastest ${quorumNoun(tally.electorates[0]!)}, and that wait is unchanged: ${nodesAndVerb(tally.nodes, 'syncs', 'sync')} within ${formatDuration(micros)}.`
        : `${articleAOr('Each')} write waits for the fsync of a ${quorumNoun(tally.electorates[0]!)}, now about ${formatDuration(micros)}.`,
  })),
  dropped: lasting('message-fault', 'neutral', ({ messages }) => {
    const first = messages[0]!;
    const type = messages.every((m) => m.type === first.type) ? `${first.type} ` : '';
    const routes = [...groupBy(messages, (m) => m.from)].map(
      ([from, sent]) => `from ${formatNodeNames([from])} to ${formatNodeNames([...new Set(sent.map((m) => m.to))])}`,
    );
    return {
      label: 'Lost',
      text: `The network loses ${messages.length === 1 ? nameMessage(first) : `${messages.length} ${type}messages, ${routes.join(', and ')}`}.`,
      slots: [...new Set(messages.map((m) => m.slot))].filter((slot) => slot > 0),
      messages: draw(messages, 'lost'),
    };
  }),
  'delivery-changed': lasting('message-fault', 'neutral', ({ action, message, micros }) => {
    const [label, effect] = {
      delay: ['Delay', `is delayed by ${formatExactDuration(micros)}`],
      hold: ['Hold', 'is held for later delivery'],
      duplicate: ['Duplicate', 'is duplicated'],
    }[action];
    return { label: label!, text: sentenceCase(`${nameMessage(message)} ${effect!}.`), messages: draw([message], 'sent') };
  }),
  'resent-copy': lasting('reason', 'built-in', ({ message: { from, to } }) => ({
    text: `That is a repeated request: ${nodeName(from)} has asked ${nodeName(to)} before.`,
  })),
  'was-queued': lasting('detail', 'built-in', ({ message }) => ({
    text: `${nodeName(message.to)} is handling ${nameReceivedMessage(message)}, which was queued during its pause.`,
  })),
  'message-lost': lasting('message-fault', 'neutral', ({ message, why }) => ({
    label: 'Lost',
    text: sentenceCase(`${nameMessage(message)} ${LOSS_REASONS[why]}.`),
    messages: draw([message], 'lost'),
  })),
  handled: lasting('event', 'built-in', ({ message, action = 'deliver', outcome, isKnown }, t) => ({
    label: message.type,
    text: `${formatClientAndVerb(message.to, 'receives', 'receive')} ${nameReceivedMessage(message, DELIVERIES[action])}${isKnown ? `, but already knows that ${nameSlots([message.slot], t)} is ${t.choose.participle}` : describeOutcome(outcome)}.`,
    nodes: isClient(message.to) ? [] : [message.to],
    slots: message.slot === 0 ? [] : [message.slot],
    messages: draw([message], 'arrived'),
  })),
} satisfies ClaimRows<FaultClaims>;
