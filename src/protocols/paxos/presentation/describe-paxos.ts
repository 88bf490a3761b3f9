// The Multi-Paxos narrator: dispatches each note kind to its describer, and describes events that have no notes.
import { joinWords, plural } from '../../../base/format.ts';
import { formatAddress } from '../../../base/units.ts';
import type { Message } from '../algorithm/messages.ts';
import { formatBallot } from '../../common/ballot.ts';
import type { EventRecord, Flight, EventTrigger } from '../../../core/sim/events.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import {
  describeFollow,
  describeIgnoredMessage,
  describePromise,
  describeRejection,
  describeVote,
  type NotesOfKind,
} from './describe-acceptor.ts';
import { describeBallotElection } from './describe-ballot-election.ts';
import {
  describeCheckpoint,
  describeCheckpointInstall,
  describeCheckpointRequest,
  describeCheckpointOffer,
  describeTruncation,
} from './describe-checkpoint.ts';
import {
  describeAbdication,
  describeBackoff,
  describeCandidacy,
  describeLeaderElected,
  describeLeaderLost,
  describePromiseCounted,
  describeProposals,
  describeStepDown,
  describeThriftyQuorum,
} from './describe-election.ts';
import {
  describeApplied,
  describeCatchUpRequest,
  describeChosen,
  describeVoteCounted,
  describeDuplicateRequest,
  describeQueuedRequest,
  describeNodeRecovery,
  describeResend,
} from './describe-learning.ts';
import { describeConfigApplied, describeMembershipStages } from './describe-membership.ts';
import { messageSlotAndCommand, messageTypeTopicOf } from '../../../core/narration/describe-message.ts';
import { describePreVote } from './describe-pre-vote.ts';
import { describeLeaseEvent, describeReads } from './describe-reads.ts';
import { describeLeaderTransfer } from './describe-transfer.ts';
import { ownVoteCounts } from './own-vote.ts';
import type { NodeNoteKind, TimerName } from '../algorithm/effects.ts';
import {
  formatNodeNames,
  routineSentence,
  formatSlotRanges,
  type NarrationContext,
  type ProtocolNarrator,
  type EventSentence,
} from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** One describer per note kind, enforced by the type. Notes of the same kind are described together. */
const NOTE_DESCRIBERS: {
  readonly [K in NodeNoteKind]: (notes: NotesOfKind<K>, c: NarrationContext<MultiPaxos>) => EventSentence | readonly EventSentence[] | null;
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
  abdicate: describeAbdication,
  'lose-leader': describeLeaderLost,
  'back-off': describeBackoff,
  follow: describeFollow,
  propose: describeProposals,
  vote: describeVote,
  count: describeVoteCounted,
  chosen: describeChosen,
  apply: describeApplied,
  checkpoint: describeCheckpoint,
  'name-checkpoint': describeCheckpointRequest,
  truncate: describeTruncation,
  offer: describeCheckpointOffer,
  install: describeCheckpointInstall,
  configuration: describeConfigApplied,
  membership: describeMembershipStages,
  read: describeReads,
  lease: describeLeaseEvent,
  queue: describeQueuedRequest,
  known: describeDuplicateRequest,
  ask: describeCatchUpRequest,
  resend: describeResend,
  ignore: describeIgnoredMessage,
};

export const DESCRIBED_NOTE_KINDS = Object.keys(NOTE_DESCRIBERS) as readonly NodeNoteKind[];

export const PAXOS_NARRATOR: ProtocolNarrator<MultiPaxos> = {
  timerCause: (timer) => TIMER_CAUSES[timer],
  sentBeforeFailure: describeSentAccepts,
  notes: (notes, c) => (NOTE_DESCRIBERS[notes[0]!.kind] as ProtocolNarrator<MultiPaxos>['notes'])(notes, c),
  delivered: describeDelivery,
  sync: describeSync,
  timer: describeTimer,
  rulesFor: (code) => [code],
};

function describeDelivery({ from, to, message: m }: Flight<MultiPaxos>, c: NarrationContext<MultiPaxos>): EventSentence {
  const [nodeName, peer] = [formatAddress(to), formatAddress(from)];
  switch (m.type) {
    case 'Heartbeat':
      return routineSentence(
        `${nodeName} hears ${peer}’s heartbeat of ${formatBallot(m.ballot)}: its time-out starts anew.`,
        ['heartbeat'],
        ['A5', 'E1'],
      );
    case 'HeartbeatAck':
      return routineSentence(
        `${nodeName} has ${peer}’s answer to its heartbeat: ${isConfiguredWitness(c.world.config, from) ? 'learned' : 'applied'} up to slot ${m.appliedIndex}.`,
        ['heartbeat'],
        ['A5'],
      );
    case 'Probe':
    case 'ProbeReply':
      return routineSentence(
        m.type === 'Probe'
          ? `${nodeName} answers ${peer}’s probe.`
          : `${nodeName} has ${peer}’s answer to its probe: the link works both ways.`,
        ['heartbeat'],
        [c.world.config.election === 'ble' ? 'E7' : 'H3'],
      );
    case 'CheckpointAt':
      return routineSentence(
        `${nodeName} is to take a checkpoint at slot ${m.index}: it will when it has applied that.`,
        ['checkpoint'],
        ['C4'],
      );
    case 'CheckpointDone':
    case 'Installed':
      return routineSentence(
        `${nodeName} hears that ${peer} has a checkpoint of slot ${m.index}.`,
        ['checkpoint'],
        [m.type === 'Installed' ? 'R5' : isConfiguredWitness(c.world.config, to) ? 'W2' : 'C4'],
      );
    case 'Truncate':
      return routineSentence(
        `${nodeName} cuts nothing: its log is cut already, or it has no checkpoint of slot ${m.index}.`,
        ['checkpoint'],
        ['C4', 'D6'],
      );
    case 'Members':
      return routineSentence(
        `${nodeName} knows ${knowsNewer(c.record) ? `of newer members, and tells ${peer}` : 'already who the members are'}.`,
        ['membership'],
        ['A4'],
      );
    case 'CatchUpRequest':
      return describeCatchUpReply(nodeName, peer, m, c.record);
    default:
      return routineSentence(`${nodeName} has ${peer}’s ${m.type}: it changes nothing.`, [messageTypeTopicOf(m.type)]);
  }
}

const knowsNewer = (record: EventRecord<MultiPaxos>): boolean => record.sent.some((f) => f.message.type === 'Members');

function describeCatchUpReply(
  nodeName: string,
  peer: string,
  m: Extract<Message, { type: 'CatchUpRequest' }>,
  record: EventRecord<MultiPaxos>,
): EventSentence {
  const reply = record.sent.find((f) => f.message.type === 'CatchUpReply')?.message;
  const slots = reply?.type === 'CatchUpReply' ? reply.entries.map((_, i) => m.fromSlot + i) : [];
  return routineSentence(
    `${nodeName} sends ${peer} the ${slots.length === 1 ? 'entry' : 'entries'} of ${formatSlotRanges(slots)}: what is known to be chosen may be copied freely.`,
    ['catch-up'],
    ['R2'],
    { slot: m.fromSlot },
  );
}

/** Describes the records that a sync made durable and the messages that it released (D2, D3). */
function describeSync(h: Extract<EventTrigger<MultiPaxos>, { kind: 'sync' }>, c: NarrationContext<MultiPaxos>): EventSentence {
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
  return routineSentence(
    `${formatAddress(h.node)}’s sync is complete: ${plural(h.rows, 'record')} ${h.rows === 1 ? 'is' : 'are'} safe${describeSyncedCheckpoint(record)}.${releasedText}`,
    ['disk'],
    rules,
    first === undefined ? {} : messageSlotAndCommand(first),
  );
}

function describeSyncedCheckpoint(record: EventRecord<MultiPaxos>): string {
  const saved = record.sent.map((f) => f.message).find((m) => m.type === 'CheckpointSaved');
  return saved?.type === 'CheckpointSaved' ? `, its checkpoint of slot ${saved.checkpoint.index} among them` : '';
}

function describeReleasedMessages(c: NarrationContext<MultiPaxos>): string {
  const { record } = c;
  const own = record.sent.filter((f) => f.to === record.actor);
  const out = record.sent.filter((f) => f.to !== record.actor);
  const parts: string[] = [];
  for (const type of new Set(out.map((f) => f.message.type))) {
    const flights = out.filter((f) => f.message.type === type);
    parts.push(`${type}${formatSlotSuffix(flights)} to ${formatNodeNames([...new Set(flights.map((f) => f.to))])}`);
  }
  const sentText = parts.length === 0 ? '' : ` What waited for it leaves: ${joinWords(parts, 4)}.`;
  return sentText + describeOwnVotes(own, c);
}

// Describes the node's own promise and votes, which count once they are synced.
function describeOwnVotes(own: readonly Flight<MultiPaxos>[], c: NarrationContext<MultiPaxos>): string {
  const of = (type: Message['type']): Flight<MultiPaxos>[] => own.filter((f) => f.message.type === type);
  const votes = of('Accepted').filter(({ message: m }) => m.type === 'Accepted' && ownVoteCounts(c, m.slot));
  const parts = [
    ...(of('Promise').length > 0 ? [' Its own promise can be counted now.'] : []),
    ...(votes.length > 0 ? [` Its own ${votes.length === 1 ? 'vote' : 'votes'}${formatSlotSuffix(votes)} can be counted now.`] : []),
  ];
  return parts.join('');
}

function formatSlotSuffix(flights: readonly Flight<MultiPaxos>[]): string {
  const slots = flights.flatMap((f) => ('slot' in f.message ? [f.message.slot] : []));
  return slots.length === 0 ? '' : ` for ${formatSlotRanges([...new Set(slots)])}`;
}

function describeTimer(h: Extract<EventTrigger<MultiPaxos>, { kind: 'timer' }>, c: NarrationContext<MultiPaxos>): EventSentence {
  const nodeName = formatAddress(h.node);
  const node = c.world.nodes[h.node - 1]?.node;
  switch (h.timer) {
    case 'heartbeat':
      return routineSentence(
        `${nodeName} tells the others that it leads${node?.leadership ? ` ${formatBallot(node.leadership.ballot)}` : ''}; its commit index is ${node?.commitIndex ?? 0}.`,
        ['heartbeat'],
        ['E1', 'R2'],
      );
    case 'resend':
      return routineSentence(`${nodeName} looks for messages to send again: none has been open for long enough.`, ['phase2'], ['L6']);
    case 'catch-up':
      return routineSentence(`${nodeName} has the entries by now, and need not ask for them.`, ['catch-up'], ['R2']);
    case 'probe':
      return routineSentence(`${nodeName} ends a round of probes, and starts the next.`, ['heartbeat'], ['E7']);
    case 'learn':
      return routineSentence(`${nodeName} has learned every slot that its quorum knew to be chosen.`, ['catch-up'], ['L2']);
    case 'batch':
      return routineSentence(`${nodeName} has waited for a batch to fill: nothing waits any more.`, ['phase2'], ['B1']);
    case 'checkpoint':
      return routineSentence(`${nodeName} has serialised a checkpoint that a newer one has replaced.`, ['checkpoint'], ['C5']);
    case 'checkpoint-idle':
    case 'checkpoint-bound':
      return routineSentence(
        node?.leadership?.checkpointRound
          ? `${nodeName} waits on: no quorum has a checkpoint of slot ${node.leadership.checkpointRound.index} yet.`
          : `${nodeName} takes no checkpoint: one is being written, or nothing was applied since the last.`,
        ['checkpoint'],
        [node?.leadership?.checkpointRound ? 'C4' : 'C5'],
      );
    case 'lease':
      return routineSentence(`A lease that ${nodeName} had granted is over: no slot waits for its holder any more.`, ['read'], ['Q4']);
    case 'election':
    case 'candidacy':
      return routineSentence(
        `${nodeName}’s ${h.timer === 'election' ? 'election time-out' : 'time-out as a candidate'} ends without effect.`,
        ['election'],
        ['E1'],
      );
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

function describeSentAccepts({ record }: NarrationContext<MultiPaxos>): string {
  const slots = record.sent.flatMap(({ message: m }) => (m.type === 'Accept' ? [m.slot] : []));
  return slots.length === 0 ? '' : `Its Accepts for ${formatSlotRanges([...new Set(slots)])} have left: they do not wait for its own vote.`;
}
