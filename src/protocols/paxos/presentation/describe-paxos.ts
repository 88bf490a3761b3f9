// Describes Multi-Paxos events in English, including the state changes that nodes report.
import { formatWordList, pluralize, formatAddress, phrase, type Address } from '../../../base/index.ts';
import type { Message, CatchUpRequest } from '../algorithm/messages.ts';
import { formatBallot } from '../../../consensus/index.ts';
import { isConfiguredWitness, type EventRecord, type EventTrigger, type Flight } from '../../../core/sim/index.ts';
import { ACCEPTOR_DESCRIBERS } from './describe-acceptor.ts';
import { type NoteDescribers, isOwnVoteCounted, type PaxosEventContext } from './narration.ts';
import { describeLeaderTransfer, ELECTION_DESCRIBERS } from './describe-election.ts';
import { CHECKPOINT_DESCRIBERS } from './describe-checkpoint.ts';
import { LEARNING_DESCRIBERS } from './describe-learning.ts';
import { MEMBERSHIP_DESCRIBERS } from './describe-membership.ts';
import { READ_DESCRIBERS } from './describe-reads.ts';
import type { PaxosDecisionKind, TimerName } from '../algorithm/effects.ts';
import {
  eventFilterForMessageType,
  formatNodeNames,
  formatSlotRanges,
  makeRoutineDescription,
  messageSlotAndCommand,
  type ProtocolNarrator,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import { describeNoElection } from '../../../core/narration/describe-input.ts';
import { ONE_VALUE_DESCRIBERS } from './describe-one-value.ts';
import { messageSlotOf } from '../../../core/sim/messages/table.ts';
import { ruleCodeSupport } from '../../../consensus/rule-sandbox.ts';

const NOTE_DESCRIBERS: NoteDescribers = {
  ...ACCEPTOR_DESCRIBERS,
  ...CHECKPOINT_DESCRIBERS,
  ...ELECTION_DESCRIBERS,
  ...LEARNING_DESCRIBERS,
  ...MEMBERSHIP_DESCRIBERS,
  ...READ_DESCRIBERS,
  transfer: describeLeaderTransfer,
  'rule-call': () => null,
};

declare module '../../../consensus/rule-sandbox.ts' {
  interface RuleCodeSupport {
    readonly describers: Partial<NoteDescribers>;
  }
}

export const DESCRIBED_DECISION_KINDS = Object.keys(NOTE_DESCRIBERS) as readonly PaxosDecisionKind[];

export const PAXOS_NARRATOR: ProtocolNarrator<MultiPaxos> = {
  timerCause: (timer) => TIMER_CAUSES[timer],
  sentBeforeFailure: describeSentAccepts,
  notes(notes, c) {
    const { kind } = notes[0]!;
    const { rules, oneValue } = c.world.config;
    const describe =
      (rules && ruleCodeSupport().describers[kind]) ?? (oneValue ? ONE_VALUE_DESCRIBERS[kind] : undefined) ?? NOTE_DESCRIBERS[kind];
    return (describe as ProtocolNarrator<MultiPaxos>['notes'])(notes, c);
  },
  delivered: describeDelivery,
  sync: describeSync,
  timer: describeTimer,
  rulesFor: (code) => [code],
};

const nodeSentence = (node: Address, topic: EventFilterCategory, rules: readonly string[], clause: string): EventDescriptionPart =>
  makeRoutineDescription(`${formatAddress(node)} ${clause}.`, [topic], rules);

function describeDelivery({ from, to, message: m }: Flight<MultiPaxos>, c: PaxosEventContext): EventDescriptionPart {
  const peer = formatAddress(from);
  const { config } = c.world;
  switch (m.type) {
    case 'Heartbeat':
      return nodeSentence(
        to,
        'heartbeat',
        ['A5', 'E1'],
        `receives ${peer}’s heartbeat (${phrase('ballot')} ${formatBallot(m.ballot)}) and resets its election timer`,
      );
    case 'HeartbeatAck': {
      const verb = isConfiguredWitness(config, from) ? 'learned' : 'applied';
      return nodeSentence(
        to,
        'heartbeat',
        ['A5'],
        `receives ${peer}’s heartbeat reply. ${peer} has ${verb} ${m.appliedIndex === 0 ? 'no slots' : `the log up to slot ${m.appliedIndex}`}`,
      );
    }
    case 'Probe':
    case 'ProbeReply': {
      const clause =
        m.type === 'Probe' ? `replies to ${peer}’s probe` : `receives ${peer}’s probe reply, so the link works in both directions`;
      return nodeSentence(to, 'heartbeat', [config.election === 'ble' ? 'E7' : 'H3'], clause);
    }
    case 'CheckpointAt':
      return nodeSentence(to, 'checkpoint', ['C4'], `is asked to take a checkpoint once it has applied slot ${m.index}`);
    case 'CheckpointDone':
    case 'Installed': {
      const rule = m.type === 'Installed' ? 'R5' : isConfiguredWitness(config, to) ? 'W2' : 'C4';
      return nodeSentence(to, 'checkpoint', [rule], `learns that ${peer} has a checkpoint at slot ${m.index}`);
    }
    case 'Truncate':
      return nodeSentence(
        to,
        'checkpoint',
        ['C4', 'D6'],
        isConfiguredWitness(config, to)
          ? `ignores ${peer}’s Truncate, because a witness truncates its log only after every replica has reported a checkpoint`
          : `ignores ${peer}’s Truncate, because its log is already truncated or it has no checkpoint at slot ${m.index}`,
      );
    case 'Members': {
      if (m.confirms === true) return nodeSentence(to, 'membership', ['M6'], `learns that ${peer} has stored the new membership`);
      const knowsNewer = c.record.sent.some((f) => f.message.type === 'Members' && f.message.slot > m.slot);
      return nodeSentence(
        to,
        'membership',
        ['A4'],
        knowsNewer ? `knows a newer membership and sends it to ${peer}` : `already knows the membership that ${peer} reports`,
      );
    }
    case 'CatchUpRequest':
      return describeCatchUpReply(formatAddress(to), peer, m, c);
    default:
      return nodeSentence(to, eventFilterForMessageType(m.type), [], `receives ${peer}’s ${m.type}, which has no effect`);
  }
}

function describeCatchUpReply(self: string, peer: string, m: CatchUpRequest, { record }: PaxosEventContext): EventDescriptionPart {
  const reply = record.sent.find((f) => f.message.type === 'CatchUpReply')?.message;
  const slots = reply?.type === 'CatchUpReply' ? reply.entries.map((_, i) => m.fromSlot + i) : [];
  return makeRoutineDescription(
    `${self} sends ${peer} the chosen ${slots.length === 1 ? 'entry' : 'entries'} in ${formatSlotRanges(slots)}.`,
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
    `${formatAddress(h.node)} completes an fsync of ${pluralize(h.rows, 'record')}${describeSyncedCheckpoint(record)}.${releasedText}`,
    ['disk'],
    rules,
    first === undefined ? {} : messageSlotAndCommand(first),
  );
}

function describeSyncedCheckpoint(record: EventRecord<MultiPaxos>): string {
  const saved = record.sent.map((f) => f.message).find((m) => m.type === 'CheckpointSaved');
  return saved?.type === 'CheckpointSaved' ? `, including its checkpoint at slot ${saved.checkpoint.index}` : '';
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
  const sentText = parts.length === 0 ? '' : ` It now sends ${formatWordList(parts, 4)}.`;
  return sentText + describeOwnVotes(own, c);
}

// Describes the node's own promise and votes, which count once they are synced.
function describeOwnVotes(own: readonly Flight<MultiPaxos>[], c: PaxosEventContext): string {
  const of = (type: Message['type']): Flight<MultiPaxos>[] => own.filter((f) => f.message.type === type);
  const votes = of('Accepted').filter(({ message: m }) => m.type === 'Accepted' && isOwnVoteCounted(c, m.slot));
  const promise = of('Promise').length > 0 ? ' It can now count its own promise.' : '';
  if (votes.length === 0) return promise;
  return `${promise} It can now count its own ${votes.length === 1 ? phrase('vote:counted') : phrase('votes:counted')}${formatSlotSuffix(votes)}.`;
}

function formatSlotSuffix(flights: readonly Flight<MultiPaxos>[]): string {
  const slots = flights.flatMap((f) => ('slot' in f.message ? messageSlotOf(f.message) || [] : []));
  return slots.length === 0 ? '' : ` for ${formatSlotRanges([...new Set(slots)])}`;
}

function describeTimer(h: Extract<EventTrigger<MultiPaxos>, { kind: 'timer' }>, c: PaxosEventContext): EventDescriptionPart {
  const self = formatAddress(h.node);
  const node = c.world.nodes[h.node - 1]?.node;
  if (c.world.config.oneValue) return nodeSentence(h.node, 'phase1', ['V4'], 'ignores its timer, because messages are delivered by hand');
  switch (h.timer) {
    case 'heartbeat': {
      const ballot = node?.leadership ? `${phrase('ballot')} ${formatBallot(node.leadership.ballot)}, ` : '';
      return nodeSentence(h.node, 'heartbeat', ['E1', 'R2'], `sends heartbeats (${ballot}commit index ${node?.commitIndex ?? 0})`);
    }
    case 'resend':
      return nodeSentence(h.node, 'phase2', ['L6'], 'has no messages that are due for a resend');
    case 'catch-up':
      return nodeSentence(h.node, 'catch-up', ['R2'], 'has received the missing entries, so it sends no catch-up request');
    case 'probe':
      return nodeSentence(h.node, 'heartbeat', ['E7'], 'starts a new round of probes');
    case 'learn':
      return nodeSentence(h.node, 'catch-up', ['L2'], 'has learned every slot that its quorum reported as chosen');
    case 'batch':
      return nodeSentence(h.node, 'phase2', ['B1'], 'reaches its batch timeout and has no batch to propose');
    case 'checkpoint':
      return nodeSentence(h.node, 'checkpoint', ['C5'], 'discards a serialized checkpoint, because a newer checkpoint has replaced it');
    case 'checkpoint-idle':
    case 'checkpoint-bound': {
      const round = node?.leadership?.checkpointRound;
      if (round)
        return nodeSentence(h.node, 'checkpoint', ['C4'], `keeps waiting, because no quorum has a checkpoint at slot ${round.index} yet`);
      return nodeSentence(
        h.node,
        'checkpoint',
        ['C5'],
        'skips a checkpoint, because another is in progress or nothing was applied since the last checkpoint',
      );
    }
    case 'lease':
      return makeRoutineDescription(
        `A follower lease that ${self} granted has expired, so writes no longer wait for that follower’s ${phrase('vote:counted')}.`,
        ['read'],
        ['Q4'],
      );
    case 'election':
      return makeRoutineDescription(`${self} times out. ${describeNoElection(h.node, c.world)}`, ['election'], ['E1']);
    case 'candidacy':
      return makeRoutineDescription(`${self}’s candidate timeout expires without effect.`, ['election'], ['E1']);
  }
}

const TIMER_CAUSES: Readonly<Record<TimerName, string>> = {
  election: 'its election timeout',
  candidacy: 'its candidate timeout',
  heartbeat: 'its heartbeat timer',
  probe: 'its probe timer',
  resend: 'its resend timer',
  'catch-up': 'its catch-up timer',
  learn: 'its Phase 1 catch-up timeout',
  batch: 'its batch timer',
  checkpoint: 'the start of its checkpoint',
  'checkpoint-idle': 'its idle timer',
  'checkpoint-bound': 'its checkpoint timeout',
  lease: 'its lease timer',
};

function describeSentAccepts({ record }: PaxosEventContext): string {
  const slots = record.sent.flatMap(({ message: m }) => (m.type === 'Accept' ? messageSlotOf(m) || [] : []));
  return slots.length === 0
    ? ''
    : `Its Accepts for ${formatSlotRanges([...new Set(slots)])} were already sent, because they do not wait for its own write.`;
}
