// Exercise questions for an acceptor that receives a Prepare, an Accept or a heartbeat: its reply, what it must persist first, which votes
// it reports and which slots it may treat as chosen (A1-A5, D2-D4, R2).
import type { Slot } from '../../../base/units.ts';
import { compareBallots, printBallot, sameBallot, type Ballot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import type { MessageType } from '../../../protocols/paxos/algorithm/messages.ts';
import type { Node } from '../../../protocols/paxos/algorithm/node.ts';
import type { DiskRecord } from '../../../protocols/paxos/algorithm/records.ts';
import { beginReplay, replayRecord } from '../../../protocols/paxos/algorithm/recovery.ts';
import { NONE, type Choice, type Decision, type Part } from './decision.ts';
import { effectsOf, incoming, leaving, recordIn, senderOf, type Leaving, type Situation } from './situation.ts';

/** Questions with more slots than this are omitted. */
const MOST_SLOTS = 7;
/** Also offer this many slots below the first slot that the Prepare requests. */
const SLOTS_BELOW = 2;

const ANSWERS: readonly MessageType[] = ['Promise', 'Accepted', 'Reject', 'HeartbeatAck'];

/** Handling a Prepare [A1, A2, D2]. */
export const prepare: Decision = {
  id: 'prepare',
  parts: (s) => {
    const m = incoming(s, 'Prepare');
    if (m === null) return null;
    const record: DiskRecord = { type: 'promise', ballot: m.ballot, commitIndex: s.node.commitIndex };
    const slots = votedFrom(s.node, m.firstSlot - SLOTS_BELOW);
    return [
      answer(s, ['Promise', 'Accepted', 'Reject'], 'A1'),
      writes(s, { promise: record }),
      leaves(s),
      ...(slots.length > 0 && slots.length <= MOST_SLOTS ? [reports(s, slots)] : []),
    ];
  },
};

/** Handling an Accept [A3, D3]. */
export const accept: Decision = {
  id: 'accept',
  parts: (s) => {
    const m = incoming(s, 'Accept');
    if (m === null) return null;
    const { ballot, slot, entry } = m;
    const { commitIndex } = s.node;
    return [
      answer(s, ['Promise', 'Accepted', 'Reject'], 'A3'),
      writes(s, { promise: { type: 'promise', ballot, commitIndex }, vote: { type: 'vote', ballot, slot, entry, commitIndex } }),
      leaves(s),
    ];
  },
};

/** Handling a heartbeat [A5, R2]. Asked only if the node has something to learn or must reject the heartbeat. */
export const heartbeat: Decision = {
  id: 'heartbeat',
  parts: (s) => {
    const m = incoming(s, 'Heartbeat');
    if (m === null) return null;
    const { node } = s;
    const slots = range(node.commitIndex + 1, Math.max(m.commitIndex, node.log.last())).filter((n) => node.log.chosen(n) === undefined);
    const learns = m.commitIndex > node.commitIndex && slots.length > 0 && slots.length <= MOST_SLOTS;
    if (!learns && !isOld(node, m.ballot)) return null;
    return [answer(s, ['HeartbeatAck', 'Reject'], 'A5'), ...(learns ? [takesAsChosen(s, slots, m.commitIndex)] : [])];
  },
};

const isOld = (node: Node, ballot: Ballot): boolean =>
  compareBallots(ballot, node.promised) < 0 || compareBallots(ballot, node.leaderBallot) < 0;

const isAnswer = ({ message }: Leaving): boolean => ANSWERS.includes(message.type);

function answer(s: Situation, among: readonly MessageType[], rule: string): Part {
  return {
    id: 'answer',
    ask: `What does n${s.node.id} answer?`,
    choices: among.map((id) => ({ id, text: id })),
    decided: (effects) => {
      const sent = leaving(effects).find((l) => l.to === senderOf(s) && isAnswer(l));
      return sent === undefined ? [] : [sent.message.type];
    },
    rule: () => rule,
  };
}

/** Returns the rule that determines what must be on disk before the reply is sent. */
const beforeLeaving = (answered: readonly string[] | undefined): string =>
  answered?.includes('Promise') === true ? 'D2' : answered?.includes('Accepted') === true ? 'D3' : 'D4';

function writes(s: Situation, records: Readonly<Partial<Record<'promise' | 'vote', DiskRecord>>>): Part {
  const choices: readonly Choice[] = [
    { id: 'nothing', text: 'Nothing' },
    ...Object.entries(records).map(([id, record]) => ({ id, text: recordText(record) })),
  ];
  return {
    id: 'write',
    ask: 'What does it write to its disk first?',
    choices,
    decided: (effects) => [recordIn(effects)?.type ?? 'nothing'],
    rule: (_, move) => beforeLeaving(move['answer']),
    // Rewriting what the disk already holds is allowed, but a rejection must not write a promise [D4].
    allows: ([chosen], move) =>
      move['answer']?.includes('Reject') !== true &&
      givesBack(s.node, records[chosen as 'promise' | 'vote'] ?? null) === givesBack(s.node, recordIn(effectsOf(s))),
  };
}

function recordText(r: DiskRecord): string {
  if (r.type === 'vote') return `Its vote: slot ${r.slot}, ${printBallot(r.ballot)}, ${printEntry(r.entry)}`;
  return r.type === 'promise' ? `Its promise of ${printBallot(r.ballot)}` : r.type;
}

/** [D7] Summarizes the state that recovery would produce if this record were appended. */
function givesBack(node: Node, record: DiskRecord | null): string {
  const found = { ...beginReplay(), promised: node.promised, log: node.log.clone() };
  if (record !== null) replayRecord(found, record);
  const slots = range(found.log.floor + 1, found.log.lastVote());
  return [printBallot(found.promised), ...slots.map((n) => printBallot(found.log.vote(n)?.ballot ?? { round: 0, node: 0 }))].join();
}

function leaves(s: Situation): Part {
  return {
    id: 'leave',
    ask: 'When does the answer leave?',
    choices: [
      { id: 'now', text: 'At once' },
      { id: 'synced', text: 'After the sync' },
    ],
    decided: (effects) =>
      leaving(effects)
        .filter((l) => l.to === senderOf(s) && isAnswer(l))
        .map((l) => (l.waits ? 'synced' : 'now')),
    rule: (_, move) => beforeLeaving(move['answer']),
    // Replying at once is allowed if the promise or vote is already synced.
    allows: ([chosen]) => chosen === 'now' && isSynced(s),
  };
}

/** [D2, D3] Whether the requested promise or vote is already synced. */
function isSynced(s: Situation): boolean {
  const asked = incoming(s, 'Prepare');
  if (asked !== null) return compareBallots(s.syncedPromise, asked.ballot) >= 0;
  const { slot, ballot } = incoming(s, 'Accept')!;
  const vote = s.node.log.vote(slot);
  return vote !== undefined && sameBallot(vote.ballot, ballot) && !s.unsynced.some((r) => r.type === 'vote' && r.slot === slot);
}

function reports(s: Situation, slots: readonly Slot[]): Part {
  return {
    id: 'reports',
    ask: 'Which of its votes does the Promise report?',
    choices: [...slots.map(slotChoice), NONE],
    many: true,
    after: { part: 'answer', choice: 'Promise' },
    decided: (effects) => {
      for (const { to, message } of leaving(effects))
        if (message.type === 'Promise' && to === senderOf(s)) return orNone(message.votes.map((v) => v.slot));
      return [];
    },
    rule: () => 'A2',
  };
}

function takesAsChosen(s: Situation, slots: readonly Slot[], upTo: Slot): Part {
  return {
    id: 'chosen',
    ask: `The leader says: chosen up to slot ${upTo}. In which slots may n${s.node.id} take its own vote for the chosen entry?`,
    choices: [...slots.map(slotChoice), NONE],
    many: true,
    after: { part: 'answer', choice: 'HeartbeatAck' },
    decided: (effects) => orNone(effects.flatMap((e) => (e.kind === 'chosen' ? [e.slot] : []))),
    rule: () => 'R2',
  };
}

const votedFrom = (node: Node, from: Slot): readonly Slot[] =>
  range(Math.max(from, node.log.floor + 1), node.log.lastVote()).filter((n) => node.log.vote(n) !== undefined);

/** Lists the slots from `from` to `to`, inclusive. */
export const range = (from: Slot, to: Slot): readonly Slot[] => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

export const slotChoice = (slot: Slot): Choice => ({ id: String(slot), text: `Slot ${slot}` });

export const orNone = (slots: readonly Slot[]): readonly string[] => (slots.length === 0 ? [NONE.id] : slots.map(String));
