import { describe, expect, it } from 'vitest';
import type { PaxosNodeEffect } from '../effects.ts';
import type { ReadMode } from '../../../../consensus/client-messages.ts';
import type { Message } from '../messages.ts';
import type { PaxosNode } from '../node.ts';
import { stepPaxosNode } from '../step.ts';
import {
  makeBallot,
  withDisabledRules,
  makeTestLeader,
  decisionsOfKind,
  makePutEntry,
  makePutRequest,
  deliverMessage,
  sentMessages,
  startTestNode,
} from '../testing.ts';

const read = (mode: ReadMode, session = 105_000): Message => ({
  type: 'Request',
  session,
  sequence: 1,
  operation: { op: 'get', key: 'x' },
  mode,
});
const deliverAt = (node: PaxosNode, now: number, from: number, message: Message): PaxosNodeEffect[] =>
  stepPaxosNode(node, { kind: 'message', from, message }, now);
const ack = (node: PaxosNode, now: number, from: number, round: number, sentAt: number): PaxosNodeEffect[] =>
  deliverAt(node, now, from, { type: 'HeartbeatAck', ballot: node.ballot, sentAt, round, appliedIndex: 0, checkpointIndex: 0 });
const vote = (node: PaxosNode, from: number, slot: number, now = 0): PaxosNodeEffect[] =>
  deliverAt(node, now, from, { type: 'Accepted', ballot: node.ballot, slot });

/** Returns a leader that has applied x = a. */
function leaderWithX(change: Parameters<typeof makeTestLeader>[0] = {}): PaxosNode {
  const n1 = makeTestLeader(change);
  deliverMessage(n1, 101, makePutRequest('a'));
  vote(n1, 1, 1);
  vote(n1, 2, 1);
  return n1;
}

describe('a read', () => {
  it('[Q1] in log mode is proposed like any other command', () => {
    expect(decisionsOfKind(deliverMessage(leaderWithX(), 105, read('log')), 'propose')).toHaveLength(1);
  });

  it('[Q2] waits for acknowledgments of a heartbeat sent after it arrived', () => {
    const n1 = leaderWithX();
    const out = deliverMessage(n1, 105, read('quorum'));
    const { round } = sentMessages(out, 'Heartbeat')[0]!.message;
    expect(sentMessages(out, 'Reply')).toEqual([]);
    expect(sentMessages(ack(n1, 0, 2, round - 1, 0), 'Reply')).toEqual([]); // This heartbeat was sent before the read arrived, so it cannot confirm the read.
    const answer = sentMessages(ack(n1, 0, 2, round, 0), 'Reply')[0]!.message;
    expect(answer).toMatchObject({ result: { version: 1, value: 'a' }, appliedIndex: 1, mode: 'quorum' });
  });

  it('[Q2] shares a heartbeat round with other pending reads', () => {
    const n1 = leaderWithX();
    const { round } = sentMessages(deliverMessage(n1, 105, read('quorum')), 'Heartbeat')[0]!.message;
    expect(sentMessages(deliverMessage(n1, 106, read('quorum', 106_000)), 'Heartbeat')).toEqual([]);
    expect(sentMessages(deliverMessage(n1, 107, read('quorum', 107_000)), 'Heartbeat')).toEqual([]);
    const out = ack(n1, 0, 2, round, 0);
    expect(sentMessages(out, 'Reply').map((r) => r.message.session)).toEqual([105_000]);
    expect(new Set(sentMessages(out, 'Heartbeat').map((h) => h.message.round))).toEqual(new Set([round + 1]));
    expect(sentMessages(ack(n1, 0, 3, round + 1, 0), 'Reply').map((r) => r.message.session)).toEqual([106_000, 107_000]);
  });

  it('[Q2] waits until the entries recovered in Phase 1 are chosen', () => {
    const n1 = makeTestLeader({}, [{ slot: 1, ballot: makeBallot(1, 2), entry: makePutEntry('x', 'old', 103_000) }]);
    const { round } = sentMessages(deliverMessage(n1, 105, read('quorum')), 'Heartbeat')[0]!.message;
    expect(sentMessages(ack(n1, 0, 2, round, 0), 'Reply')).toEqual([]);
    vote(n1, 1, 1);
    expect(sentMessages(vote(n1, 2, 1), 'Reply').map((r) => r.message.result)).toContainEqual({ version: 1, value: 'old' });
  });

  it('[Q2] with read-without-quorum is served without confirmation', () => {
    expect(sentMessages(deliverMessage(leaderWithX(withDisabledRules('read-without-quorum')), 105, read('quorum')), 'Reply')).toHaveLength(
      1,
    );
  });

  it('[Q5] in stale mode is served by any node and reports its lag', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, { type: 'Accept', ballot: makeBallot(1, 1), slot: 1, entry: makePutEntry('x', 'a'), commitIndex: 0 });
    const answer = sentMessages(deliverMessage(n2, 105, read('stale')), 'Reply')[0]!.message;
    expect(answer).toMatchObject({ result: { version: 0 }, appliedIndex: 0, behind: 1 });
  });
});

describe('a leader’s lease', () => {
  const leased = { leaseMicros: 100_000, driftBoundPpm: 100_000 };

  it('[Q3] starts at the send time of a heartbeat that a quorum acknowledged, and is shortened by ε', () => {
    const n1 = leaderWithX(leased);
    ack(n1, 10_000, 2, 1, 5_000);
    expect(sentMessages(deliverAt(n1, 94_999, 105, read('leader-lease')), 'Reply')).toHaveLength(1); // The lease expires at 5,000 + 0.9 × 100,000 µs, allowing for clock drift.
    expect(sentMessages(deliverAt(n1, 95_000, 105, read('leader-lease', 106_000)), 'Reply')).toEqual([]);
    const careless = leaderWithX({ ...leased, ...withDisabledRules('no-drift-bound') });
    ack(careless, 10_000, 2, 1, 5_000);
    expect(sentMessages(deliverAt(careless, 104_999, 105, read('leader-lease')), 'Reply')).toHaveLength(1);
  });

  it('[Q3] stops a grantor from promising other candidates or campaigning, for a period lengthened by ε', () => {
    const n2 = startTestNode(2, leased);
    deliverAt(n2, 1_000, 1, { type: 'Heartbeat', ballot: makeBallot(1, 1), commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 });
    const prepare = { type: 'Prepare', ballot: makeBallot(2, 3), firstSlot: 1 } as const;
    expect(decisionsOfKind(deliverAt(n2, 110_999, 3, prepare), 'promise')).toEqual([]); // The granted lease expires at 1,000 + 1.1 × 100,000 µs, allowing for clock drift.
    expect(decisionsOfKind(stepPaxosNode(n2, { kind: 'timer', timer: 'election' }, 110_999), 'candidate')).toEqual([]);
    expect(decisionsOfKind(deliverAt(n2, 111_000, 3, prepare), 'promise')).toHaveLength(1);
  });

  it('[Q3] blocks promises for a full period after a restart, even with no promise on disk', () => {
    const n2 = startTestNode(2, leased);
    stepPaxosNode(n2, { kind: 'start', isNew: false }, 0);
    const prepare = { type: 'Prepare', ballot: makeBallot(2, 3), firstSlot: 1 } as const;
    expect(decisionsOfKind(deliverAt(n2, 109_999, 3, prepare), 'promise')).toEqual([]);
    expect(decisionsOfKind(deliverAt(n2, 110_000, 3, prepare), 'promise')).toHaveLength(1);
  });
});

describe('a follower’s lease', () => {
  const leased = { leaseMicros: 100_000, followerLeaseMicros: 20_000 };

  it('[Q4] is granted only if the leader’s lease outlasts it, and blocks slots until the holder votes', () => {
    const n1 = leaderWithX(leased);
    ack(n1, 0, 2, 1, 0);
    const leaseRequest = { type: 'LeaseRequest', ballot: n1.ballot, sentAt: 7 } as const;
    expect(sentMessages(deliverAt(n1, 80_001, 3, leaseRequest), 'LeaseGrant')[0]!.message).toMatchObject({ lastsMicros: 0 }); // The leader's own lease would expire before the requested follower lease.
    expect(sentMessages(deliverAt(n1, 10_000, 3, leaseRequest), 'LeaseGrant')[0]!.message).toMatchObject({
      sentAt: 7,
      lastsMicros: 20_000,
      upTo: 1,
    });
    deliverAt(n1, 10_000, 101, { ...makePutRequest('b', 101_000, 2) });
    vote(n1, 1, 2, 11_000);
    expect(decisionsOfKind(vote(n1, 2, 2, 11_000), 'chosen')).toEqual([]); // A quorum has voted, but the follower that holds the lease has not.
    expect(decisionsOfKind(vote(n1, 3, 2, 12_000), 'chosen')).toHaveLength(1);
  });

  it('[Q4] is denied if follower leases are disabled, although the leader holds its own lease', () => {
    const n1 = leaderWithX({ ...leased, followerLeaseMicros: 0 });
    ack(n1, 0, 2, 1, 0);
    const out = deliverAt(n1, 10_000, 3, { type: 'LeaseRequest', ballot: n1.ballot, sentAt: 7 });
    expect(decisionsOfKind(out, 'lease')).toMatchObject([{ what: 'refused', whose: 'follower', node: 3 }]);
    expect(sentMessages(out, 'LeaseGrant')).toMatchObject([{ to: 3, message: { lastsMicros: 0 } }]);
  });

  it('[Q4] stops blocking the leader when it expires', () => {
    const n1 = leaderWithX(leased);
    ack(n1, 0, 2, 1, 0);
    deliverAt(n1, 10_000, 3, { type: 'LeaseRequest', ballot: n1.ballot, sentAt: 7 });
    deliverAt(n1, 10_000, 101, { ...makePutRequest('b', 101_000, 2) });
    vote(n1, 1, 2, 11_000);
    vote(n1, 2, 2, 11_000);
    expect(decisionsOfKind(stepPaxosNode(n1, { kind: 'timer', timer: 'lease' }, 30_000), 'chosen')).toHaveLength(1);
  });

  it('[Q4] blocks a configuration entry until it expires, although the holder has voted', () => {
    const n1 = leaderWithX(leased);
    ack(n1, 0, 2, 1, 0);
    deliverAt(n1, 10_000, 3, { type: 'LeaseRequest', ballot: n1.ballot, sentAt: 7 });
    stepPaxosNode(n1, { kind: 'reconfigure', members: [1, 2], policy: 'stop-the-world' }, 10_000);
    ack(n1, 10_000, 2, n1.leadership!.round, 0);
    const votes = [1, 2, 3].flatMap((from) => vote(n1, from, 2, 11_000));
    expect(decisionsOfKind(votes, 'chosen')).toEqual([]);
    expect(decisionsOfKind(stepPaxosNode(n1, { kind: 'timer', timer: 'lease' }, 30_000), 'chosen')).toHaveLength(1);
  });

  it('[Q4] [F4] makes a thrifty leader send Accept to the holder as well as to the fastest quorum', () => {
    const n1 = leaderWithX({ ...leased, thrifty: true });
    const recipients = (session: number): number[] =>
      sentMessages(deliverMessage(n1, 101, makePutRequest('b', session)), 'Accept').map((s) => s.to);
    expect(recipients(102_000)).toEqual([2]);
    ack(n1, 0, 2, 1, 0);
    deliverMessage(n1, 3, { type: 'LeaseRequest', ballot: n1.ballot, sentAt: 0 });
    expect(recipients(103_000)).toEqual([2, 3]);
  });

  it('[Q4] lets the follower serve a read once it has applied the slots that it voted for', () => {
    const n3 = startTestNode(3, leased);
    const accept = (slot: number, commitIndex: number) =>
      ({ type: 'Accept', ballot: makeBallot(1, 1), slot, entry: makePutEntry('x', String(slot), 101_000, slot), commitIndex }) as const;
    deliverMessage(n3, 1, accept(1, 0));
    deliverMessage(n3, 1, accept(2, 1));
    const readEffects = deliverAt(n3, 5_000, 105, read('follower-lease'));
    expect(sentMessages(readEffects, 'LeaseRequest')[0]).toMatchObject({ to: 1, message: { sentAt: 5_000 } });
    const granted = deliverAt(n3, 9_000, 1, { type: 'LeaseGrant', ballot: makeBallot(1, 1), sentAt: 5_000, lastsMicros: 20_000, upTo: 1 });
    expect(sentMessages(granted, 'Reply')).toEqual([]); // n3 has voted for slot 2 but not applied it.
    const out = deliverAt(n3, 10_000, 1, {
      type: 'Heartbeat',
      ballot: makeBallot(1, 1),
      commitIndex: 2,
      sentAt: 0,
      round: 2,
      checkpointAt: 0,
    });
    expect(sentMessages(out, 'Reply')[0]!.message).toMatchObject({ result: { value: '2' }, mode: 'follower-lease' });
    expect(sentMessages(deliverAt(n3, 25_000, 106, read('follower-lease', 106_000)), 'LeaseRequest')).toHaveLength(1); // The follower's lease expired at 5,000 + 20,000 µs.
  });
});
