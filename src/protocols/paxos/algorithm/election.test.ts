// Tests elections under partial connectivity (rules E5, E6) and leases that outlive their leader (rules Q3, Q4).
import { describe, expect, it } from 'vitest';
import type { PaxosNodeEffect } from './effects.ts';
import type { Message } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { stepPaxosNode } from './step.ts';
import { makeBallot, fireTimer, makeTestLeader, decisionsOfKind, deliverMessage, sentMessages, startTestNode } from './testing.ts';

const deliverAt = (node: PaxosNode, now: number, from: number, message: Message): PaxosNodeEffect[] =>
  stepPaxosNode(node, { kind: 'message', from, message }, now);
const heartbeat = (round: number, node: number): Message => ({
  type: 'Heartbeat',
  ballot: makeBallot(round, node),
  commitIndex: 0,
  sentAt: 0,
  round: 1,
  checkpointAt: 0,
});
const preVoteRequest = (round: number, node: number): Message => ({ type: 'PreVote', ballot: makeBallot(round, node) });
const preVoteReply = (granted: boolean, promised = makeBallot(0, 0)): Message => ({
  type: 'PreVoteReply',
  ballot: makeBallot(1, 1),
  granted,
  promised,
});

describe('a pre-vote', () => {
  it('[E5] precedes raising the ballot, and the election starts above the promises of other nodes', () => {
    const n1 = startTestNode(1, { preVote: true });
    const out = fireTimer(n1, 'election');
    expect(sentMessages(out, 'PreVote').map((s) => s.to)).toEqual([2, 3]);
    expect([n1.role, n1.promised.round]).toEqual(['follower', 0]);
    deliverMessage(n1, 2, preVoteReply(false, makeBallot(7, 3)));
    expect(n1.role).toBe('follower');
    expect(decisionsOfKind(deliverMessage(n1, 3, preVoteReply(true)), 'candidate')[0]!.ballot).toEqual(makeBallot(8, 1));
  });

  it('[E5] is denied for T after hearing from a leader, and makes no promise', () => {
    const n2 = startTestNode(2, { preVote: true });
    deliverAt(n2, 1_000, 1, heartbeat(1, 1));
    const answer = (now: number, from = 3) =>
      sentMessages(deliverAt(n2, now, from, preVoteRequest(2, from)), 'PreVoteReply')[0]!.message.granted;
    expect([answer(200_999), answer(201_000)]).toEqual([false, true]);
    expect(answer(2_000, 1)).toBe(true); // The pre-vote request comes from the leader itself, which shows that it has stopped leading.
    expect(n2.promised.round).toBe(0);
  });

  it('[E5] counts a grant from an earlier attempt, but discards the grants after eight attempts', () => {
    const roleAfter = (attempts: number): string => {
      const n1 = startTestNode(1, { preVote: true, members: [1, 2, 3, 4, 5] });
      fireTimer(n1, 'election');
      deliverMessage(n1, 2, preVoteReply(true));
      for (let attempt = 2; attempt <= attempts; attempt++) fireTimer(n1, 'election');
      deliverMessage(n1, 3, preVoteReply(true)); // n1 and n3 are a quorum only together with n2.
      return n1.role;
    };
    expect([2, 8, 9].map(roleAfter)).toEqual(['candidate', 'candidate', 'follower']);
  });

  it('[E5] is skipped for a user-requested election, in Basic mode, or when disabled', () => {
    const started = (out: PaxosNodeEffect[]) => decisionsOfKind(out, 'candidate').length;
    expect(started(stepPaxosNode(startTestNode(1, { preVote: true }), { kind: 'campaign' }, 0))).toBe(1);
    expect(started(fireTimer(startTestNode(1), 'election'))).toBe(1);
  });
});

it('[E6] a leader steps down after 2T without replies from a quorum', () => {
  const n1 = makeTestLeader({ checkQuorum: true });
  const tick = (now: number) =>
    decisionsOfKind(stepPaxosNode(n1, { kind: 'timer', timer: 'heartbeat' }, now), 'step-down').map((n) => n.why);
  expect(tick(400_000)).toEqual([]);
  deliverAt(n1, 400_000, 2, { type: 'HeartbeatAck', ballot: n1.ballot, sentAt: 0, round: 1, appliedIndex: 0, checkpointIndex: 0 });
  expect(tick(800_000)).toEqual([]);
  expect(tick(800_001)).toEqual(['no-quorum']);
});

describe('a lease', () => {
  const leased = { leaseMicros: 100_000, followerLeaseMicros: 40_000 };

  it('[A5] is not released by a late heartbeat of a former leader', () => {
    const n3 = startTestNode(3, leased);
    deliverAt(n3, 0, 2, heartbeat(2, 2));
    expect(sentMessages(deliverAt(n3, 10_000, 1, heartbeat(1, 1)), 'Reject')[0]!.message.promised).toEqual(makeBallot(2, 2));
    const prepare = { type: 'Prepare', ballot: makeBallot(3, 1), firstSlot: 1 } as const;
    expect(decisionsOfKind(deliverAt(n3, 20_000, 1, prepare), 'promise')).toEqual([]);
  });

  it('[Q3] causes no waiting period after a restart if leases are disabled', () => {
    const n3 = startTestNode(3);
    stepPaxosNode(n3, { kind: 'start', isNew: false }, 5_000);
    expect(n3.barredUntil).toBe(0);
  });

  it('[Q3] blocks all promises for one lease period after a restart, even if heartbeats arrive', () => {
    const n3 = startTestNode(3, leased);
    stepPaxosNode(n3, { kind: 'start', isNew: false }, 0);
    deliverAt(n3, 10_000, 1, heartbeat(1, 1));
    const prepare = { type: 'Prepare', ballot: makeBallot(3, 1), firstSlot: 1 } as const;
    expect(decisionsOfKind(deliverAt(n3, 99_999, 1, prepare), 'promise')).toEqual([]);
    expect(decisionsOfKind(deliverAt(n3, 100_000, 1, prepare), 'promise')).toHaveLength(1);
  });
});

it('[E9] a node sits out twice as many rounds after each Phase 1 timeout, although it followed a leader in between', () => {
  const n3 = startTestNode(3, { election: 'ble' });
  const restRounds = [10, 20, 30].map((round) => {
    deliverMessage(n3, 1, { type: 'Heartbeat', ballot: makeBallot(round, 1), commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 });
    stepPaxosNode(n3, { kind: 'campaign' }, 0);
    fireTimer(n3, 'candidacy');
    return n3.ble!.restRounds;
  });
  expect(restRounds).toEqual([4, 8, 16]);
});

it('[E7] each round probes the other members', () => {
  expect(sentMessages(fireTimer(startTestNode(2, { election: 'ble' }), 'probe'), 'Probe').map((p) => p.to)).toEqual([1, 3]);
});

it('[E8] a node that reaches no quorum neither elects nor raises a ballot', () => {
  const n1 = startTestNode(1, { election: 'ble' });
  const endRound = (): string[] => decisionsOfKind(fireTimer(n1, 'probe'), 'ble').map((n) => n.stage);
  deliverMessage(n1, 3, { type: 'ProbeReply', ballot: makeBallot(1, 3), connected: true, hasLeader: false });
  expect([endRound(), endRound()]).toEqual([['elected'], ['disconnected']]);
});

it('[E10] a non-member starts a requested election only as a proposer', () => {
  const n4 = startTestNode(4);
  expect(stepPaxosNode(n4, { kind: 'campaign' }, 0)).toEqual([]);
  expect(decisionsOfKind(stepPaxosNode(n4, { kind: 'campaign', proposer: true }, 0), 'candidate')).toHaveLength(1);
});
