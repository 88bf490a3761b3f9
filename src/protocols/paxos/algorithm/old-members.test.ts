// Tests that no quorum of former members is trusted (rules M3, M4, M7, Q2–Q4, H2), by driving one node directly.
import { describe, expect, it } from 'vitest';
import { isPhase1Complete } from './leader.ts';
import { stepPaxosNode } from './step.ts';
import {
  decisionsOfKind,
  deliverMessage,
  fireTimer,
  makeBallot,
  makePutEntry,
  makePutRequest,
  messagesAwaitingSync,
  sentMessages,
  startTestNode,
} from './testing.ts';
import type { Ballot } from '../../../consensus/ballot.ts';
import type { Entry } from '../../../consensus/entry.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { Message, ReportedVote } from './messages.ts';
import type { PaxosNode } from './node.ts';

/** A change that takes effect in the next slot, as with α = 1. */
const change = (...members: number[]): Entry => ({ type: 'configuration', members, after: 1 });
const Y = makePutEntry('y', '2', 102_000);
const Z = makePutEntry('z', '3', 103_000);
const promise = (n1: PaxosNode, votes: ReportedVote[] = [], chosenUpTo = 0): Message => ({
  type: 'Promise',
  ballot: n1.ballot,
  firstSlot: 1,
  votes,
  chosenUpTo,
  checkpointIndex: 0,
});
const learn = (n1: PaxosNode, ...entries: Entry[]) =>
  deliverMessage(n1, 2, { type: 'CatchUpReply', fromSlot: 1, entries, commitIndex: entries.length });
const proposals = (out: PaxosNodeEffect[]) => decisionsOfKind(out, 'propose').map((p) => [p.slot, p.entry]);

/** Elects n1 in round 9 with n2's promise. Returns the node and the effects of its election. */
function elect(votes: ReportedVote[], chosenUpTo = 0, settings = {}) {
  const n1 = startTestNode(1, { alpha: 1, ...settings });
  deliverMessage(n1, 1, messagesAwaitingSync(stepPaxosNode(n1, { kind: 'campaign', round: 9 }, 0), 'Promise')[0]!.message);
  return [n1, deliverMessage(n1, 2, promise(n1, votes, chosenUpTo))] as const;
}

describe('a leader that does not know the members of a slot', () => {
  it('[M3] [L4] proposes there only after it has applied the slot that is α earlier', () => {
    const reported = { slot: 1, ballot: makeBallot(2, 2), entry: change(1, 2) };
    const [n1, out] = elect([reported, { slot: 2, ballot: makeBallot(3, 3), entry: Y }]);
    expect(proposals(out)).toEqual([[1, reported.entry]]);
    deliverMessage(n1, 1, { type: 'Accepted', ballot: n1.ballot, slot: 1 });
    expect(proposals(deliverMessage(n1, 2, { type: 'Accepted', ballot: n1.ballot, slot: 1 }))).toEqual([[2, Y]]);
  });

  it('[M3] [L2] queues a command while it learns the chosen slots', () => {
    const [n1] = elect([], 1);
    expect(proposals(deliverMessage(n1, 101, makePutRequest('a')))).toEqual([]);
    expect(sentMessages(learn(n1, change(1, 2)), 'Accept')).toMatchObject([{ to: 2, message: { slot: 2 } }]);
  });
});

describe('a leader that learns of changes after its election', () => {
  it('[M4] needs promises from every configuration that governs an unchosen slot', () => {
    const [n1] = elect([], 4, { alpha: 2 });
    const [first, second] = [
      [4, 5, 6],
      [1, 2, 3],
    ].map((members): Entry => ({ type: 'configuration', members, after: 2 }));
    const out = learn(n1, first!, second!);
    expect(new Set(sentMessages(out, 'Prepare').map((p) => p.to))).toEqual(new Set([4, 5, 6]));
    expect(sentMessages(fireTimer(n1, 'resend'), 'Prepare').map((p) => p.to)).toEqual([4, 5, 6]);
  });

  it('[M4] [L2] re-proposes a chosen slot from the promises of the new members', () => {
    const [n1] = elect([{ slot: 2, ballot: makeBallot(1, 3), entry: Y }], 2);
    learn(n1, change(1, 4, 5));
    deliverMessage(n1, 4, promise(n1, [{ slot: 2, ballot: makeBallot(2, 4), entry: Z }]));
    expect(proposals(fireTimer(n1, 'learn'))).toEqual([[2, Z]]);
  });

  it('[Q4] completes Phase 1 only with promises from a configuration that is not in effect yet', () => {
    const [n1] = elect([], 1, { alpha: 8 });
    learn(n1, { type: 'configuration', members: [1, 4, 5], after: 8 });
    expect(isPhase1Complete(n1, n1.leadership!)).toBe(false);
    deliverMessage(n1, 4, promise(n1));
    expect(isPhase1Complete(n1, n1.leadership!)).toBe(true);
  });

  it('[M6] completes its handover although a new member has already reported the removal', () => {
    const [n1] = elect([], 1);
    learn(n1, change(4, 5, 6));
    deliverMessage(n1, 4, { type: 'Members', slot: 1, members: [4, 5, 6] });
    const ack: Message = { type: 'HeartbeatAck', ballot: n1.ballot, sentAt: 0, round: 1, appliedIndex: 1, checkpointIndex: 0 };
    deliverMessage(n1, 4, ack);
    expect(n1.role).toBe('leader');
    expect(decisionsOfKind(deliverMessage(n1, 5, ack), 'membership')).toMatchObject([{ stage: 'handed-over' }]);
  });

  it('[M6] [W1] does not hand over to a quorum that consists of witnesses', () => {
    const [n1] = elect([], 1, { members: [1, 2, 3, 4, 5], witnesses: 2, quorum1: 2, quorum2: 4 });
    learn(n1, change(3, 4, 5));
    const ack: Message = { type: 'HeartbeatAck', ballot: n1.ballot, sentAt: 0, round: 1, appliedIndex: 1, checkpointIndex: 0 };
    for (const witness of [4, 5]) deliverMessage(n1, witness, ack);
    expect(n1.role).toBe('leader');
    expect(decisionsOfKind(deliverMessage(n1, 3, ack), 'membership')).toMatchObject([{ stage: 'handed-over' }]);
  });

  it('[M7] cancels a requested change when a late promise reveals an earlier one', () => {
    const [n1] = elect([], 1);
    learn(n1, change(1, 4, 5));
    stepPaxosNode(n1, { kind: 'reconfigure', members: [1, 4], policy: 'stop-the-world' }, 0);
    const earlier: ReportedVote = {
      slot: 2,
      ballot: makeBallot(2, 4),
      entry: { type: 'configuration', members: [4, 5], after: 1 },
    };
    expect(decisionsOfKind(deliverMessage(n1, 4, promise(n1, [earlier])), 'membership').map((n) => n.stage)).toContain('cancelled');
  });
});

describe('a granted lease', () => {
  const heartbeat = (ballot: Ballot): Message => ({ type: 'Heartbeat', ballot, commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 });
  const promises = (node: PaxosNode, message: Message, now: number) =>
    messagesAwaitingSync(stepPaxosNode(node, { kind: 'message', from: 3, message }, now), 'Promise');

  it('[Q3] outlasts the heartbeat of a leader with a higher ballot', () => {
    const n2 = startTestNode(2, { leaseMicros: 1000 });
    deliverMessage(n2, 1, heartbeat(makeBallot(1, 1)));
    stepPaxosNode(n2, { kind: 'message', from: 3, message: heartbeat(makeBallot(2, 3)) }, 500);
    const prepare = { type: 'Prepare', ballot: makeBallot(2, 3), firstSlot: 1 } as const;
    expect(promises(n2, prepare, 999)).toHaveLength(0);
    expect(promises(n2, prepare, 1000)).toHaveLength(1);
  });

  it('[H2] is released only by the resignation of its holder', () => {
    const n2 = startTestNode(2, { leaseMicros: 1000 });
    deliverMessage(n2, 1, heartbeat(makeBallot(1, 1)));
    const prepare = { type: 'Prepare', ballot: makeBallot(6, 3), firstSlot: 1 } as const;
    expect(promises(n2, { ...prepare, resigned: makeBallot(5, 4) }, 0)).toHaveLength(0);
    expect(promises(n2, { ...prepare, resigned: makeBallot(1, 1) }, 0)).toHaveLength(1);
  });
});
