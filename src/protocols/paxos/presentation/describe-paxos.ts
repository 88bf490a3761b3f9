// Describes Multi-Paxos events in English, including the state changes that nodes report.
import { formatWordList, pluralize } from '../../../base/format.ts';
import { formatAddress, type Address } from '../../../base/units.ts';
import type { Message, CatchUpRequest } from '../algorithm/messages.ts';
import { formatBallot } from '../../common/ballot.ts';
import type { EventRecord, Flight, EventTrigger } from '../../../core/sim/events.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { describeNewLeaderSeen, describeIgnoredMessage, describePromise, describeRejection, describeVote } from './describe-acceptor.ts';
import { type DecisionsOfKind, isOwnVoteCounted, type PaxosEventContext } from './narration.ts';
import {
  describeBallotElection,
  describeBasicPaxosStepDown,
  describeBackoff,
  describeCandidacy,
  describeLeaderElected,
  describeLeaderLost,
  describePromiseCounted,
  describeProposals,
  describeStepDown,
  describeThriftyQuorum,
  describePreVote,
} from './describe-election.ts';
import {
  describeCheckpoint,
  describeCheckpointInstall,
  describeCheckpointRequest,
  describeCheckpointOffer,
  describeTruncation,
} from './describe-checkpoint.ts';
import {
  describeAppliedSlots,
  describeCatchUpRequest,
  describeChosenSlots,
  describeVoteCounted,
  describeDuplicateRequest,
  describeQueuedRequest,
  describeNodeRecovery,
  describeResend,
} from './describe-learning.ts';
import { describeConfigApplied, describeMembershipProgress } from './describe-membership.ts';
import { describeLeaseEvent, describeReads } from './describe-reads.ts';
import { describeLeaderTransfer } from './describe-transfer.ts';
import type { PaxosDecisionKind, TimerName } from '../algorithm/effects.ts';
import {
  formatNodeNames,
  makeRoutineDescription,
  formatSlotRanges,
  messageSlotAndCommand,
  eventFilterForMessageType,
  type ProtocolNarrator,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import { describeNoElection } from '../../../core/narration/describe-input.ts';

/** One function per kind of state change that a node reports. Changes of the same kind are described together. */
const NOTE_DESCRIBERS: {
  readonly [K in PaxosDecisionKind]: (
    notes: DecisionsOfKind<K>,
    c: PaxosEventContext,
  ) => EventDescriptionPart | readonly EventDescriptionPart[] | null;
} = {
  recover: describeNodeRecovery,
  promise: describePromise,
  refuse: describeRejection,
  'pre-vote': describePreVote,
  candidate: describeCandidacy,
  promised: describePromiseCounted,
  lead: describeLeaderElected,
  'step-down': describeStepDown,
  transfer: describeLeaderTransfer,
  ble: describeBallotElection,
  thrifty: describeThriftyQuorum,
  abdicate: describeBasicPaxosStepDown,
  'lose-leader': describeLeaderLost,
  'back-off': describeBackoff,
  follow: describeNewLeaderSeen,
  propose: describeProposals,
  vote: describeVote,
  count: describeVoteCounted,
  chosen: describeChosenSlots,
  apply: describeAppliedSlots,
  checkpoint: describeCheckpoint,
  'name-checkpoint': describeCheckpointRequest,
  truncate: describeTruncation,
  offer: describeCheckpointOffer,
  install: describeCheckpointInstall,
  configuration: describeConfigApplied,
  membership: describeMembershipProgress,
  read: describeReads,
  lease: describeLeaseEvent,
  queue: describeQueuedRequest,
  known: describeDuplicateRequest,
  'known-fault': () => null,
  ask: describeCatchUpRequest,
  resend: describeResend,
  ignore: describeIgnoredMessage,
};

export const DESCRIBED_DECISION_KINDS = Object.keys(NOTE_DESCRIBERS) as readonly PaxosDecisionKind[];

export const PAXOS_NARRATOR: ProtocolNarrator<MultiPaxos> = {
  timerCause: (timer) => TIMER_CAUSES[timer],
  sentBeforeFailure: describeSentAccepts,
  notes: (notes, c) => (NOTE_DESCRIBERS[notes[0]!.kind] as ProtocolNarrator<MultiPaxos>['notes'])(notes, c),
  delivered: describeDelivery,
  sync: describeSync,
  timer: describeTimer,
  rulesFor: (code) => [code],
};

const nodeSentence = (node: Address, topic: EventFilterCategory, rules: readonly string[], phrase: string): EventDescriptionPart =>
  makeRoutineDescription(`${formatAddress(node)} ${phrase}.`, [topic], rules);

function describeDelivery({ from, to, message: m }: Flight<MultiPaxos>, c: PaxosEventContext): EventDescriptionPart {
  const peer = formatAddress(from);
  const { config } = c.world;
  switch (m.type) {
    case 'Heartbeat':
      return nodeSentence(
        to,
        'heartbeat',
        ['A5', 'E1'],
        `hears ${peer}’s heartbeat of ${formatBallot(m.ballot)}: its time-out starts anew`,
      );
    case 'HeartbeatAck': {
      const verb = isConfiguredWitness(config, from) ? 'learned' : 'applied';
      return nodeSentence(to, 'heartbeat', ['A5'], `has ${peer}’s answer to its heartbeat: ${verb} up to slot ${m.appliedIndex}`);
    }
    case 'Probe':
    case 'ProbeReply': {
      const phrase = m.type === 'Probe' ? `answers ${peer}’s probe` : `has ${peer}’s answer to its probe: the link works both ways`;
      return nodeSentence(to, 'heartbeat', [config.election === 'ble' ? 'E7' : 'H3'], phrase);
    }
    case 'CheckpointAt':
      return nodeSentence(to, 'checkpoint', ['C4'], `is to take a checkpoint at slot ${m.index}: it will when it has applied that`);
    case 'CheckpointDone':
    case 'Installed': {
      const rule = m.type === 'Installed' ? 'R5' : isConfiguredWitness(config, to) ? 'W2' : 'C4';
      return nodeSentence(to, 'checkpoint', [rule], `hears that ${peer} has a checkpoint of slot ${m.index}`);
    }
    case 'Truncate':
      return nodeSentence(
        to,
        'checkpoint',
        ['C4', 'D6'],
        `cuts nothing: its log is cut already, or it has no checkpoint of slot ${m.index}`,
      );
    case 'Members': {
      if (m.confirms === true) return nodeSentence(to, 'membership', ['M6'], `learns that ${peer} has stored the new members`);
      const knowsNewer = c.record.sent.some((f) => f.message.type === 'Members' && f.message.slot > m.slot);
      return nodeSentence(
        to,
        'membership',
        ['A4'],
        `knows ${knowsNewer ? `of newer members, and tells ${peer}` : 'already who the members are'}`,
      );
    }
    case 'CatchUpRequest':
      return describeCatchUpReply(formatAddress(to), peer, m, c);
    default:
      return nodeSentence(to, eventFilterForMessageType(m.type), [], `has ${peer}’s ${m.type}: it changes nothing`);
  }
}

function describeCatchUpReply(nodeName: string, peer: string, m: CatchUpRequest, { record }: PaxosEventContext): EventDescriptionPart {
  const reply = record.sent.find((f) => f.message.type === 'CatchUpReply')?.message;
  const slots = reply?.type === 'CatchUpReply' ? reply.entries.map((_, i) => m.fromSlot + i) : [];
  return makeRoutineDescription(
    `${nodeName} sends ${peer} the ${slots.length === 1 ? 'entry' : 'entries'} of ${formatSlotRanges(slots)}: what is known to be chosen may be copied freely.`,
    ['catch-up'],
    ['R2'],
    { slot: m.fromSlot },
  );
}

/** Describes the records that a sync made durable and the messages that it released (rules D2, D3). */
function describeSync(h: Extract<EventTrigger<MultiPaxos>, { kind: 'sync' }>, c: PaxosEventContext): EventDescriptionPart {
  const { record } = c;
  const releasedText = describeReleasedMessages(c);
  const types = new Set(record.sent.map((f) => f.message.type));
  const rules = [
    ...(types.has('Prepare') ? ['D1'] : []),
    ...(types.has('Promise') ? ['D2'] : []),
    ...(types.has('Accepted') ? ['D3'] : []),
    ...(types.has('CheckpointSaved') ? ['D6'] : []),
  ];
  const first = record.sent[0]?.message;
  return makeRoutineDescription(
    `${formatAddress(h.node)}’s sync is complete: ${pluralize(h.rows, 'record')} ${h.rows === 1 ? 'is' : 'are'} safe${describeSyncedCheckpoint(record)}.${releasedText}`,
    ['disk'],
    rules,
    first === undefined ? {} : messageSlotAndCommand(first),
  );
}

function describeSyncedCheckpoint(record: EventRecord<MultiPaxos>): string {
  const saved = record.sent.map((f) => f.message).find((m) => m.type === 'CheckpointSaved');
  return saved?.type === 'CheckpointSaved' ? `, its checkpoint of slot ${saved.checkpoint.index} among them` : '';
}

function describeReleasedMessages(c: PaxosEventContext): string {
  const { record } = c;
  const own = record.sent.filter((f) => f.to === record.actor);
  const out = record.sent.filter((f) => f.to !== record.actor);
  const parts: string[] = [];
  for (const type of new Set(out.map((f) => f.message.type))) {
    const flights = out.filter((f) => f.message.type === type);
    parts.push(`${type}${formatSlotSuffix(flights)} to ${formatNodeNames([...new Set(flights.map((f) => f.to))])}`);
  }
  const sentText = parts.length === 0 ? '' : ` What waited for it leaves: ${formatWordList(parts, 4)}.`;
  return sentText + describeOwnVotes(own, c);
}

// Describes the node's own promise and votes, which count once they are synced.
function describeOwnVotes(own: readonly Flight<MultiPaxos>[], c: PaxosEventContext): string {
  const of = (type: Message['type']): Flight<MultiPaxos>[] => own.filter((f) => f.message.type === type);
  const votes = of('Accepted').filter(({ message: m }) => m.type === 'Accepted' && isOwnVoteCounted(c, m.slot));
  const promise = of('Promise').length > 0 ? ' Its own promise can be counted now.' : '';
  if (votes.length === 0) return promise;
  return `${promise} Its own ${votes.length === 1 ? 'vote' : 'votes'}${formatSlotSuffix(votes)} can be counted now.`;
}

function formatSlotSuffix(flights: readonly Flight<MultiPaxos>[]): string {
  const slots = flights.flatMap((f) => ('slot' in f.message ? [f.message.slot] : []));
  return slots.length === 0 ? '' : ` for ${formatSlotRanges([...new Set(slots)])}`;
}

function describeTimer(h: Extract<EventTrigger<MultiPaxos>, { kind: 'timer' }>, c: PaxosEventContext): EventDescriptionPart {
  const nodeName = formatAddress(h.node);
  const node = c.world.nodes[h.node - 1]?.node;
  switch (h.timer) {
    case 'heartbeat': {
      const ballot = node?.leadership ? ` ${formatBallot(node.leadership.ballot)}` : '';
      return nodeSentence(
        h.node,
        'heartbeat',
        ['E1', 'R2'],
        `tells the others that it leads${ballot}; its commit index is ${node?.commitIndex ?? 0}`,
      );
    }
    case 'resend':
      return nodeSentence(h.node, 'phase2', ['L6'], 'looks for messages to send again: none has been open for long enough');
    case 'catch-up':
      return nodeSentence(h.node, 'catch-up', ['R2'], 'has the entries by now, and need not ask for them');
    case 'probe':
      return nodeSentence(h.node, 'heartbeat', ['E7'], 'ends a round of probes, and starts the next');
    case 'learn':
      return nodeSentence(h.node, 'catch-up', ['L2'], 'has learned every slot that its quorum knew to be chosen');
    case 'batch':
      return nodeSentence(h.node, 'phase2', ['B1'], 'has waited for a batch to fill: nothing waits any more');
    case 'checkpoint':
      return nodeSentence(h.node, 'checkpoint', ['C5'], 'has serialised a checkpoint that a newer one has replaced');
    case 'checkpoint-idle':
    case 'checkpoint-bound': {
      const round = node?.leadership?.checkpointRound;
      if (round) return nodeSentence(h.node, 'checkpoint', ['C4'], `waits on: no quorum has a checkpoint of slot ${round.index} yet`);
      return nodeSentence(h.node, 'checkpoint', ['C5'], 'takes no checkpoint: one is being written, or nothing was applied since the last');
    }
    case 'lease':
      return makeRoutineDescription(
        `A lease that ${nodeName} had granted is over: no slot waits for its holder any more.`,
        ['read'],
        ['Q4'],
      );
    case 'election':
      return makeRoutineDescription(`${nodeName} times out. ${describeNoElection(h.node, c.world)}`, ['election'], ['E1']);
    case 'candidacy':
      return makeRoutineDescription(`${nodeName}’s time-out as a candidate ends without effect.`, ['election'], ['E1']);
  }
}

const TIMER_CAUSES: Readonly<Record<TimerName, string>> = {
  election: 'its election time-out',
  candidacy: 'its time-out as a candidate',
  heartbeat: 'its heartbeat timer',
  probe: 'the round of probes that it began',
  resend: 'its resend timer',
  'catch-up': 'its catch-up timer',
  learn: 'its wait for what is chosen',
  batch: 'the batch that it began',
  checkpoint: 'the checkpoint that it began',
  'checkpoint-idle': 'its wait for a quiet moment',
  'checkpoint-bound': 'its wait for the others’ checkpoints',
  lease: 'the lease that it had noted',
};

function describeSentAccepts({ record }: PaxosEventContext): string {
  const slots = record.sent.flatMap(({ message: m }) => (m.type === 'Accept' ? [m.slot] : []));
  return slots.length === 0 ? '' : `Its Accepts for ${formatSlotRanges([...new Set(slots)])} have left: they do not wait for its own vote.`;
}
