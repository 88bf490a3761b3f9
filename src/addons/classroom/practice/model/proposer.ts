// Exercise questions for a candidate or leader: its ballot, when it sends Prepares, whether it is elected, what it proposes, when it steps
// down, and which slots are chosen and can be applied.
import { nodeName, phrase, type NodeId, type Slot } from '../../../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  sameBallot,
  formatEntry,
  nodeBit,
  formatOperation,
  type Ballot,
  type ClientRequest,
} from '../../../../consensus/index.ts';
import { activeMembers } from '../../../../protocols/paxos/algorithm/configuration.ts';
import type { PaxosNodeEffect } from '../../../../protocols/paxos/algorithm/effects.ts';
import type { PromiseMessage, ReportedVote } from '../../../../protocols/paxos/algorithm/messages.ts';
import { slotsBetween, toSlotChoiceIds, makeSlotAnswerChoice } from './acceptor.ts';
import {
  incomingMessage,
  messagesToSend,
  incomingSender,
  quoteCommand,
  labelEntry,
  NONE_OF_THESE_CHOICE,
  type QuestionLister,
  type PracticeQuestion,
  type PracticeDecisionPoint,
  type PracticeChoice,
} from './decision.ts';
import { paxosAlgorithmOf } from '../../../../protocols/paxos/simulation/multi-paxos.ts';
import type { LeaderState } from '../../../../protocols/paxos/algorithm/node.ts';

/** An exercise omits situations in which the new leader must propose in more slots than this. */
const MAX_PROPOSED_SLOTS = 4;
const MAX_APPLIED_SLOTS = 6;

const yesNoChoices = (noText: string): readonly PracticeChoice[] => [
  { id: 'yes', text: 'Yes' },
  { id: 'no', text: noText },
];

/** The election timer fires (rules E1, D1). */
export const timeoutQuestions: QuestionLister = (s) => {
  const { input, node } = s;
  if (input.kind !== 'timer' || input.timer !== 'election' || node.role !== 'follower') return null;
  if (!paxosAlgorithmOf(node.settings).isMember(node) || node.settings.preVote) return null;
  const round = node.roundSeen + 1;
  const other = activeMembers(node).find((m) => m !== node.id)!;
  const ballots: readonly Ballot[] = [
    { round: round - 1, node: node.id },
    { round, node: node.id },
    { round, node: node.promised.node === node.id || node.promised.node === 0 ? other : node.promised.node },
  ];
  // The round varies the position of the correct choice.
  const rotated = ballots.map((_, i) => ballots[(i + round) % ballots.length]!);
  return [
    {
      id: 'ballot',
      prompt: `${nodeName(node.id)} has not heard from a leader within its election timeout, so it starts an election in a new round. Which ${phrase('ballot')} does it use?`,
      choices: rotated.filter((b) => b.round > 0).map((b) => ({ id: formatBallot(b), text: formatBallot(b) })),
      decided: (effects) => effects.flatMap((e) => (e.kind === 'candidate' ? [formatBallot(e.ballot)] : [])),
      rule: () => 'E1',
    },
    {
      id: 'leave',
      prompt: `How early can ${nodeName(node.id)} send Prepare?`,
      choices: [
        { id: 'now', text: 'Immediately' },
        { id: 'synced', text: 'After fsync of its own promise' },
      ],
      decided: (effects) => {
        const sent = messagesToSend(effects).find((l) => l.message.type === 'Prepare');
        return sent === undefined ? [] : [sent.waitsForSync ? 'synced' : 'now'];
      },
      rule: () => 'D1',
    },
  ];
};

/** A candidate receives a promise for its ballot, possibly its own (rules L1, L3). */
export const promiseQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Promise');
  const { candidacy } = s.node;
  if (m === null || candidacy === null || !sameBallot(m.ballot, candidacy.ballot) || candidacy.promises.has(incomingSender(s))) return null;
  const promises = [...candidacy.promises.values(), m];
  const slots = slotsToPropose(s, promises);
  if (slots.length > MAX_PROPOSED_SLOTS) return null;
  const ballot = formatBallot(m.ballot);
  return [
    {
      id: 'lead',
      prompt: `Is ${nodeName(s.node.id)} now the leader ${phrase('in ballot')} ${ballot}?`,
      choices: yesNoChoices('No, it needs more promises'),
      decided: (effects) => [effects.some((e) => e.kind === 'lead') ? 'yes' : 'no'],
      rule: () => 'L1',
    },
    ...slots.map((slot) => proposalQuestion(slot, reportedVotesIn(s, slot))),
  ];
};

/** The slots that are not known to be chosen, up to the highest reported vote (rule L3). */
function slotsToPropose({ node }: PracticeDecisionPoint, promises: readonly PromiseMessage[]): readonly Slot[] {
  const chosen = Math.max(node.commitIndex, ...promises.map((p) => p.chosenUpTo));
  const last = Math.max(chosen, ...promises.flatMap((p) => p.votes.map((v) => v.slot)));
  const reach = node.commitIndex + node.settings.alpha;
  return slotsBetween(chosen + 1, Math.min(last, reach)).filter((slot) => node.log.chosen(slot) === undefined);
}

export interface VoteReport extends ReportedVote {
  readonly from: NodeId;
}

/** The votes for a slot in the promises that a candidate has received, including the incoming promise. */
export const reportedVotesIn = (s: PracticeDecisionPoint, slot: Slot): readonly VoteReport[] =>
  [...s.node.candidacy!.promises, [incomingSender(s), incomingMessage(s, 'Promise')!] as const].flatMap(([from, { votes }]) =>
    votes.filter((vote) => vote.slot === slot).map((vote) => ({ ...vote, from })),
  );

function proposalQuestion(slot: Slot, reported: readonly ReportedVote[]): PracticeQuestion {
  // The vote with the highest ballot usually arrives last, so the order of arrival would give the answer away.
  const commands = [...new Set(reported.flatMap(({ entry }) => (entry.type === 'noop' ? [] : [formatEntry(entry)])))].sort();
  return {
    id: `slot-${slot}`,
    prompt: `What does the new leader propose in slot ${slot}?`,
    choices: [{ id: '∅', text: 'A no-op (∅)' }, ...commands.map((id) => ({ id, text: id })), { id: 'new', text: 'The next new command' }],
    after: { questionId: 'lead', choice: 'yes' },
    decided: (effects) => effects.flatMap((e) => (e.kind === 'propose' && e.slot === slot ? [entryOf(e)] : [])),
    rule: () => 'L3',
  };
}

const entryOf = (e: Extract<PaxosNodeEffect, { kind: 'propose' }>): string => (e.why === 'new' ? 'new' : formatEntry(e.entry));

/** A leader or candidate receives a Reject (rules L7, E2). */
export const rejectQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Reject');
  const { role, ballot } = s.node;
  // Skip a late Reject of an earlier ballot that reports a higher ballot: the spec allows both continuing and stepping down.
  if (m === null || role === 'follower' || sameBallot(m.refused, ballot) !== compareBallots(m.promised, ballot) > 0) return null;
  const activity = role === 'leader' ? 'lead' : 'ask for promises';
  return [
    {
      id: 'stay',
      prompt: `Does ${nodeName(s.node.id)} continue to ${activity} ${phrase('in ballot')} ${formatBallot(ballot)}?`,
      choices: yesNoChoices('No, it becomes a follower'),
      decided: (effects) => [effects.some((e) => e.kind === 'step-down') ? 'no' : 'yes'],
      rule: () => (role === 'leader' ? 'L7' : 'E2'),
    },
  ];
};

/** Handling an Accepted message (rules R1, R3). */
export const acceptedQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Accepted');
  const { leadership: l, log, appliedIndex } = s.node;
  if (m === null || l === null || !sameBallot(m.ballot, l.ballot)) return null;
  const open = l.proposals.get(m.slot);
  if (open === undefined || (open.votes & nodeBit(incomingSender(s))) !== 0) return null;
  const slots = slotsBetween(appliedIndex + 1, Math.max(m.slot, log.last()));
  return [
    {
      id: 'chosen',
      prompt: `Does ${nodeName(s.node.id)} now know that ${open.entry.type === 'noop' ? 'the no-op' : quoteCommand(labelEntry(open.entry))} is chosen in slot ${m.slot}?`,
      choices: yesNoChoices('Not yet'),
      decided: (effects) => [effects.some((e) => e.kind === 'chosen' && e.slot === m.slot) ? 'yes' : 'no'],
      rule: () => 'R1',
    },
    ...(slots.length > MAX_APPLIED_SLOTS ? [] : [appliedSlotsQuestion(slots)]),
  ];
};

function appliedSlotsQuestion(slots: readonly Slot[]): PracticeQuestion {
  return {
    id: 'applied',
    prompt: 'Which slots can it apply now?',
    choices: [...slots.map(makeSlotAnswerChoice), NONE_OF_THESE_CHOICE],
    multiple: true,
    after: { questionId: 'chosen', choice: 'yes' },
    decided: (effects) => toSlotChoiceIds(effects.flatMap((e) => (e.kind === 'apply' ? [e.slot] : []))),
    rule: () => 'R3',
  };
}

/** Handling a client request (rules L4, L5, S2). */
export const requestQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Request');
  const { leadership: l } = s.node;
  if (m === null || l === null || l.nextSlot <= l.recoverTo) return null;
  const last = s.node.machine.session(m.session)?.sequence ?? 0;
  return [
    {
      id: 'place',
      prompt: `What does ${nodeName(s.node.id)} do with ${formatOperation(m.operation)}?`,
      choices: requestChoices(l),
      decided: (effects) => {
        const proposed = effects.find((e) => e.kind === 'propose');
        if (proposed !== undefined) return [String(proposed.slot)];
        if (messagesToSend(effects).some((o) => o.message.type === 'Reply')) return ['answer'];
        return [effects.some((e) => e.kind === 'known') ? 'known' : 'wait'];
      },
      rule: ([chosen]) => {
        if (m.sequence <= last) return 'S2';
        if (chosen === 'answer') return 'D5';
        return l.proposals.has(Number(chosen)) ? 'L5' : 'L4';
      },
      // Rule S2: a command takes effect only once even if proposed twice, so the student may also treat a pending duplicate as new.
      allows: ([chosen]) => {
        if (m.sequence <= last) return chosen === 'answer';
        const hasRoom = l.nextSlot <= s.node.commitIndex + s.node.settings.window;
        return isPendingCommand(s, m) && (chosen === 'known' || chosen === (hasRoom ? String(l.nextSlot) : 'wait'));
      },
    },
  ];
};

/** Whether the command is queued, or is in the log but not yet applied. */
export function isPendingCommand({ node }: PracticeDecisionPoint, m: ClientRequest): boolean {
  const isSameCommand = (c: Pick<ClientRequest, 'session' | 'sequence'>): boolean => c.session === m.session && c.sequence === m.sequence;
  const open = slotsBetween(node.appliedIndex + 1, node.log.last()).map((slot) => node.log.chosen(slot) ?? node.log.vote(slot)?.entry);
  return node.queue.some(isSameCommand) || open.some((entry) => entry?.type === 'commands' && entry.commands.some(isSameCommand));
}

function requestChoices(l: LeaderState): readonly PracticeChoice[] {
  const open = Math.min(l.nextSlot, ...l.proposals.keys());
  const slots: readonly Slot[] = open < l.nextSlot ? [open, l.nextSlot] : [l.nextSlot, l.nextSlot + 1];
  return [
    ...slots.map((slot) => ({ id: String(slot), text: `Proposes it in slot ${slot}` })),
    { id: 'wait', text: 'Queues it until the window has a free slot' },
    { id: 'known', text: 'Nothing, because the command is already in progress' },
    { id: 'answer', text: 'Replies, because the command is already applied' },
  ];
}
