// Exercise questions for an acceptor that receives a Prepare, an Accept or a heartbeat: its reply, what it must persist first, which votes
// it reports and which slots it may treat as chosen (rules A1-A5, D2-D4, R2).
import { nodeName, phrase, type Slot } from '../../../../base/index.ts';
import { compareBallots, formatBallot, sameBallot, type Ballot } from '../../../../consensus/index.ts';
import type { MessageType } from '../../../../protocols/paxos/algorithm/messages.ts';
import type { PaxosNode } from '../../../../protocols/paxos/algorithm/node.ts';
import type { DiskRecord } from '../../../../protocols/paxos/algorithm/records.ts';
import { beginDiskReplay } from '../../../../protocols/paxos/algorithm/recovery.ts';
import {
  labelEntry,
  NONE_OF_THESE_CHOICE,
  simulateNodeStep,
  incomingMessage,
  messagesToSend,
  incomingSender,
  type PracticeChoice,
  type QuestionLister,
  type PracticeQuestion,
  type MessageToSend,
  type PracticeDecisionPoint,
} from './decision.ts';
import { paxosAlgorithmOf } from '../../../../protocols/paxos/simulation/multi-paxos.ts';
import type { PaxosNodeEffect } from '../../../../protocols/paxos/algorithm/effects.ts';

/** Exercise questions that involve more log slots than this are omitted. */
const MAX_SLOTS = 7;
/** Number of extra slots offered as choices, below the first slot that the Prepare requests. */
const SLOTS_BELOW = 2;

const REPLY_TYPES: readonly MessageType[] = ['Promise', 'Accepted', 'Reject', 'HeartbeatAck'];

/** Handling a Prepare (rules A1, A2, D2). */
export const prepareQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Prepare');
  if (m === null) return null;
  const record: DiskRecord = { type: 'promise', ballot: m.ballot, commitIndex: s.node.commitIndex };
  const slots = votedFrom(s.node, m.firstSlot - SLOTS_BELOW);
  return [
    replyQuestion(s, ['Promise', 'Accepted', 'Reject'], 'A1'),
    writeQuestion(s, { promise: record }),
    sendTimingQuestion(s),
    ...(slots.length > 0 && slots.length <= MAX_SLOTS ? [reportedVotesQuestion(s, slots)] : []),
  ];
};

/** Handling an Accept (rules A3, D3). */
export const acceptQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Accept');
  if (m === null) return null;
  const { ballot, slot, entry } = m;
  const { commitIndex } = s.node;
  return [
    replyQuestion(s, ['Promise', 'Accepted', 'Reject'], 'A3'),
    writeQuestion(s, { promise: { type: 'promise', ballot, commitIndex }, vote: { type: 'vote', ballot, slot, entry, commitIndex } }),
    sendTimingQuestion(s),
  ];
};

/** Questions about a heartbeat (rules A5, R2). Asked only if the node learns of chosen slots or must reject the heartbeat. */
export const heartbeatQuestions: QuestionLister = (s) => {
  const m = incomingMessage(s, 'Heartbeat');
  if (m === null) return null;
  const { node } = s;
  const slots = slotsBetween(node.commitIndex + 1, Math.max(m.commitIndex, node.log.last())).filter(
    (n) => node.log.chosen(n) === undefined,
  );
  const learns = m.commitIndex > node.commitIndex && slots.length > 0 && slots.length <= MAX_SLOTS;
  if (!learns && !isStaleBallot(node, m.ballot)) return null;
  return [replyQuestion(s, ['HeartbeatAck', 'Reject'], 'A5'), ...(learns ? [chosenSlotsQuestion(s, slots, m.commitIndex)] : [])];
};

const isStaleBallot = (node: PaxosNode, ballot: Ballot): boolean =>
  compareBallots(ballot, node.promised) < 0 || compareBallots(ballot, node.leaderBallot) < 0;

const isReply = ({ message }: MessageToSend): boolean => REPLY_TYPES.includes(message.type);

function replyQuestion(s: PracticeDecisionPoint, replyTypes: readonly MessageType[], rule: string): PracticeQuestion {
  return {
    id: 'answer',
    prompt: `How does ${nodeName(s.node.id)} reply?`,
    choices: replyTypes.map((id) => ({ id, text: id })),
    decided: (effects) => {
      const sent = messagesToSend(effects).find((l) => l.to === incomingSender(s) && isReply(l));
      return sent === undefined ? [] : [sent.message.type];
    },
    rule: () => rule,
  };
}

/** Returns the rule that determines what must be on disk before the reply is sent. */
const durabilityRule = (answered: readonly string[] | undefined): string =>
  answered?.includes('Promise') === true ? 'D2' : answered?.includes('Accepted') === true ? 'D3' : 'D4';

function writeQuestion(s: PracticeDecisionPoint, records: Readonly<Partial<Record<'promise' | 'vote', DiskRecord>>>): PracticeQuestion {
  const choices: readonly PracticeChoice[] = [
    { id: 'nothing', text: 'Nothing' },
    ...Object.entries(records).map(([id, record]) => ({ id, text: recordText(record) })),
  ];
  return {
    id: 'write',
    prompt: `What does ${nodeName(s.node.id)} write to disk before it replies?`,
    choices,
    decided: (effects) => [firstDiskRecordWritten(effects)?.type ?? 'nothing'],
    rule: (_, answers) => durabilityRule(answers['answer']),
    // A redundant disk write is an acceptable answer, but a rejection must not write a promise (rule D4).
    allows: ([chosen], answers) =>
      answers['answer']?.includes('Reject') !== true &&
      recoveredState(s.node, records[chosen as 'promise' | 'vote'] ?? null) ===
        recoveredState(s.node, firstDiskRecordWritten(simulateNodeStep(s))),
  };
}

/** Returns the first disk record in a node's outputs, ignoring writes marked `lazy`, whose sync may be deferred. */
export function firstDiskRecordWritten(effects: readonly PaxosNodeEffect[]): DiskRecord | null {
  for (const e of effects) if (e.kind === 'write' && e.record !== null && e.lazy !== true) return e.record;
  return null;
}

function recordText(r: DiskRecord): string {
  if (r.type === 'vote') return `Its ${phrase('vote')}: slot ${r.slot}, ${formatBallot(r.ballot)}, ${labelEntry(r.entry)}`;
  return r.type === 'promise' ? `Its promise of ${formatBallot(r.ballot)}` : r.type;
}

/** Summarizes the state that recovery would produce if this record were appended (rule D7). */
function recoveredState(node: PaxosNode, record: DiskRecord | null): string {
  const found = { ...beginDiskReplay(), promised: node.promised, log: node.log.clone() };
  if (record !== null) paxosAlgorithmOf(node.settings).replayRecord(found, record);
  const slots = slotsBetween(found.log.floor + 1, found.log.lastVote());
  return [formatBallot(found.promised), ...slots.map((n) => formatBallot(found.log.vote(n)?.ballot ?? { round: 0, node: 0 }))].join();
}

function sendTimingQuestion(s: PracticeDecisionPoint): PracticeQuestion {
  return {
    id: 'leave',
    prompt: `How early can ${nodeName(s.node.id)} send the reply?`,
    choices: [
      { id: 'now', text: 'Immediately' },
      { id: 'synced', text: 'After fsync (flush to disk)' },
    ],
    decided: (effects) =>
      messagesToSend(effects)
        .filter((l) => l.to === incomingSender(s) && isReply(l))
        .map((l) => (l.waitsForSync ? 'synced' : 'now')),
    rule: (_, answers) => durabilityRule(answers['answer']),
    // Replying at once is allowed if the promise or vote is already synced.
    allows: ([chosen]) => chosen === 'now' && isSynced(s),
  };
}

/** Whether the requested promise or vote is already synced (rules D2, D3). */
export function isSynced(s: PracticeDecisionPoint): boolean {
  const prepareMessage = incomingMessage(s, 'Prepare');
  if (prepareMessage !== null) return compareBallots(s.syncedPromise, prepareMessage.ballot) >= 0;
  const { slot, ballot } = incomingMessage(s, 'Accept')!;
  const vote = s.node.log.vote(slot);
  return vote !== undefined && sameBallot(vote.ballot, ballot) && !s.unsynced.some((r) => r.type === 'vote' && r.slot === slot);
}

function reportedVotesQuestion(s: PracticeDecisionPoint, slots: readonly Slot[]): PracticeQuestion {
  return {
    id: 'reports',
    prompt: `Which ${phrase('votes')} does the Promise report?`,
    choices: [...slots.map(makeSlotAnswerChoice), NONE_OF_THESE_CHOICE],
    multiple: true,
    after: { questionId: 'answer', choice: 'Promise' },
    decided: (effects) => {
      for (const { to, message } of messagesToSend(effects))
        if (message.type === 'Promise' && to === incomingSender(s)) return toSlotChoiceIds(message.votes.map((v) => v.slot));
      return [];
    },
    rule: () => 'A2',
  };
}

function chosenSlotsQuestion(s: PracticeDecisionPoint, slots: readonly Slot[], upTo: Slot): PracticeQuestion {
  return {
    id: 'chosen',
    prompt: `The leader says that all slots up to ${upTo} are chosen. In which slots can ${nodeName(s.node.id)} conclude that the entry it ${phrase('voted for')} is the chosen entry?`,
    choices: [...slots.map(makeSlotAnswerChoice), NONE_OF_THESE_CHOICE],
    multiple: true,
    after: { questionId: 'answer', choice: 'HeartbeatAck' },
    decided: (effects) => toSlotChoiceIds(effects.flatMap((e) => (e.kind === 'chosen' ? [e.slot] : []))),
    rule: () => 'R2',
  };
}

const votedFrom = (node: PaxosNode, from: Slot): readonly Slot[] =>
  slotsBetween(Math.max(from, node.log.floor + 1), node.log.lastVote()).filter((n) => node.log.vote(n) !== undefined);

/** Lists the slots from `from` to `to`, inclusive. */
export const slotsBetween = (from: Slot, to: Slot): readonly Slot[] =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

export const makeSlotAnswerChoice = (slot: Slot): PracticeChoice => ({ id: String(slot), text: `Slot ${slot}` });

export const toSlotChoiceIds = (slots: readonly Slot[]): readonly string[] =>
  slots.length === 0 ? [NONE_OF_THESE_CHOICE.id] : slots.map(String);
