import { describe, expect, it } from 'vitest';
import type { PaxosNodeEffect, TimerName } from './effects.ts';
import { stepPaxosNode } from './step.ts';
import {
  makeBallot,
  withDisabledRules,
  fireTimer,
  makeTestLeader,
  decisionsOfKind,
  makePutRequest,
  deliverMessage,
  sentMessages,
  startTestNode,
  messagesAwaitingSync,
  makePutEntry,
} from './testing.ts';

const timer = (out: readonly PaxosNodeEffect[], name: TimerName): { min: number; max: number } | undefined => {
  const found = out.find((e) => e.kind === 'timer' && e.timer === name);
  return found?.kind === 'timer' ? { min: found.min, max: found.max } : undefined;
};
const reject = (round: number) => ({ type: 'Reject', refused: makeBallot(round, 1), promised: makeBallot(round + 1, 3) }) as const;

describe('an election', () => {
  it('[D1] sends no Prepare before the candidate’s own promise is synced', () => {
    const out = fireTimer(startTestNode(1), 'election');
    expect(sentMessages(out, 'Prepare')).toEqual([]);
    expect(messagesAwaitingSync(out, 'Prepare').map((w) => [w.to, w.record?.type])).toEqual([
      [2, 'promise'],
      [3, 'promise'],
    ]);
    expect(sentMessages(fireTimer(startTestNode(1, withDisabledRules('reuse-ballot')), 'election'), 'Prepare')).toHaveLength(2);
  });

  it('[D1] never reuses a ballot after a restart', () => {
    const record = { type: 'promise', ballot: makeBallot(3, 1), commitIndex: 0 } as const;
    expect(decisionsOfKind(fireTimer(startTestNode(1, {}, [record]), 'election'), 'candidate')[0]!.ballot).toEqual(makeBallot(4, 1));
  });

  it('[E1] uses a timeout in [T, 2T) that a promise restarts, and a round one above the highest seen', () => {
    const n1 = startTestNode(1);
    const out = deliverMessage(n1, 3, { type: 'Prepare', ballot: makeBallot(7, 3), firstSlot: 1 });
    expect(timer(out, 'election')).toEqual({ min: 200_000, max: 399_999 });
    expect(decisionsOfKind(fireTimer(n1, 'election'), 'candidate')[0]).toMatchObject({ ballot: makeBallot(8, 1), why: 'timeout' });
  });

  it('[E2] a rejected candidate backs off for an increasing but bounded time', () => {
    const n1 = startTestNode(1);
    const ranges: number[] = [];
    for (let i = 0; i < 7; i++) {
      fireTimer(n1, 'election');
      const out = deliverMessage(n1, 3, reject(n1.ballot.round));
      expect(decisionsOfKind(out, 'back-off')).toHaveLength(1);
      ranges.push(timer(out, 'election')!.max);
    }
    expect(ranges[1]).toBeGreaterThan(ranges[0]!);
    expect(ranges[6]).toBe(ranges[5]);
  });

  it('[E2] a candidate that times out without a quorum also backs off', () => {
    const n1 = startTestNode(1);
    fireTimer(n1, 'election');
    expect(decisionsOfKind(fireTimer(n1, 'candidacy'), 'back-off')).toHaveLength(1);
    expect(n1.role).toBe('follower');
    expect(decisionsOfKind(fireTimer(n1, 'election'), 'candidate')[0]!.why).toBe('retry');
  });

  it('[E3] in lazy mode starts on a request, not on a timeout', () => {
    const n1 = startTestNode(1, { election: 'lazy' });
    expect(decisionsOfKind(fireTimer(n1, 'election'), 'candidate')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 101, makePutRequest('v')), 'candidate')[0]!.why).toBe('request');
  });

  it('[E3] in lazy mode a node that has promised waits one timeout for the candidate, then campaigns to serve the request', () => {
    const n1 = startTestNode(1, { election: 'lazy' });
    deliverMessage(n1, 2, { type: 'Prepare', ballot: makeBallot(3, 2), firstSlot: 1 });
    expect(decisionsOfKind(deliverMessage(n1, 101, makePutRequest('v')), 'queue')).toMatchObject([{ why: 'no-leader' }]);
    expect(n1.role).toBe('follower');
    expect(decisionsOfKind(fireTimer(n1, 'election'), 'candidate')).toMatchObject([{ ballot: makeBallot(4, 1) }]);
  });

  it('[E3] queued requests are redirected once the candidate becomes leader', () => {
    const n1 = startTestNode(1, { election: 'lazy' });
    deliverMessage(n1, 2, { type: 'Prepare', ballot: makeBallot(3, 2), firstSlot: 1 });
    deliverMessage(n1, 101, makePutRequest('v'));
    const out = deliverMessage(n1, 2, {
      type: 'Heartbeat',
      ballot: makeBallot(3, 2),
      commitIndex: 0,
      sentAt: 0,
      round: 1,
      checkpointAt: 0,
    });
    expect(sentMessages(out, 'Redirect')).toMatchObject([{ to: 101, message: { leader: 2 } }]);
  });

  it('[E2] a request during backoff is queued until the backoff ends', () => {
    for (const election of ['lazy', 'basic'] as const) {
      const n1 = startTestNode(1, { election });
      deliverMessage(n1, 101, makePutRequest('v'));
      deliverMessage(n1, 2, { type: 'Reject', refused: makeBallot(1, 1), promised: makeBallot(7, 2) });
      expect(decisionsOfKind(deliverMessage(n1, 102, makePutRequest('w', 102_000)), 'queue')).toMatchObject([
        { why: 'no-leader', length: 2 },
      ]);
      expect(n1.role).toBe('follower');
      expect(decisionsOfKind(fireTimer(n1, 'election'), 'candidate')).toMatchObject([{ ballot: makeBallot(8, 1) }]);
    }
  });

  it('[E4] a Basic leader keeps leading until it has learned the chosen entries below its command', () => {
    const n1 = startTestNode(1, { election: 'basic' });
    const own = messagesAwaitingSync(deliverMessage(n1, 101, makePutRequest('v')), 'Promise')[0]!.message;
    deliverMessage(n1, 1, own);
    deliverMessage(n1, 2, {
      ...own,
      chosenUpTo: 1,
      votes: [{ slot: 1, ballot: makeBallot(0, 2), entry: makePutEntry('x', '0', 102_000) }],
    });
    deliverMessage(n1, 1, { type: 'Accepted', ballot: n1.ballot, slot: 2 });
    deliverMessage(n1, 2, { type: 'Accepted', ballot: n1.ballot, slot: 2 });
    expect(n1.role).toBe('leader');
    const out = deliverMessage(n1, 2, { type: 'CatchUpReply', fromSlot: 1, entries: [makePutEntry('x', '0', 102_000)], commitIndex: 1 });
    expect(decisionsOfKind(out, 'abdicate')).toHaveLength(1);
    expect(sentMessages(out, 'Heartbeat')[0]!.message.commitIndex).toBe(2);
  });

  it('[E4] in Basic mode a leader steps down after one command', () => {
    const n1 = startTestNode(1, { election: 'basic' });
    const own = messagesAwaitingSync(deliverMessage(n1, 101, makePutRequest('v')), 'Promise')[0]!.message;
    deliverMessage(n1, 1, own);
    deliverMessage(n1, 2, { ...own, votes: [] });
    expect(n1.role).toBe('leader');
    deliverMessage(n1, 1, { type: 'Accepted', ballot: n1.ballot, slot: 1 });
    const out = deliverMessage(n1, 2, { type: 'Accepted', ballot: n1.ballot, slot: 1 });
    expect(decisionsOfKind(out, 'abdicate')).toHaveLength(1);
    expect(n1.role).toBe('follower');
    expect(decisionsOfKind(deliverMessage(n1, 102, makePutRequest('w', 102_000)), 'candidate')[0]!.ballot.round).toBe(2);
  });

  it('[L6] resends Prepare to nodes that have not promised, after the ballot is synced', () => {
    const n1 = startTestNode(1);
    fireTimer(n1, 'election');
    expect(messagesAwaitingSync(fireTimer(n1, 'resend'), 'Prepare').map((w) => [w.to, w.record])).toEqual([
      [2, null],
      [3, null],
    ]);
  });

  it('[L6] reports no resend while only the candidate’s own promise is missing', () => {
    const n1 = startTestNode(1, { members: [1] });
    fireTimer(n1, 'election');
    expect(decisionsOfKind(fireTimer(n1, 'resend'), 'resend')).toEqual([]);
  });

  it('[L7] a candidate redirects queued requests when it learns of a leader', () => {
    const n1 = startTestNode(1);
    fireTimer(n1, 'election');
    deliverMessage(n1, 101, makePutRequest('v'));
    const out = deliverMessage(n1, 3, {
      type: 'Heartbeat',
      ballot: makeBallot(9, 3),
      commitIndex: 0,
      sentAt: 0,
      round: 1,
      checkpointAt: 0,
    });
    expect(sentMessages(out, 'Redirect')[0]!.message.leader).toBe(3);
  });

  it('small-quorum requires one vote fewer than a majority', () => {
    const n1 = startTestNode(1, withDisabledRules('small-quorum'));
    const own = messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message;
    expect(decisionsOfKind(deliverMessage(n1, 1, own), 'lead')).toHaveLength(1);
    expect(makeTestLeader().role).toBe('leader');
  });
});

it('[V1] a proposer for one value remembers the round of a Reject after an attempt with a lower one', () => {
  const n1 = startTestNode(1, { oneValue: true });
  stepPaxosNode(n1, { kind: 'propose', value: 'x' }, 0);
  deliverMessage(n1, 2, { type: 'Reject', refused: makeBallot(1, 1), promised: makeBallot(5, 2) });
  stepPaxosNode(n1, { kind: 'propose', value: 'x', round: 2 }, 0);
  expect(n1.ballot).toEqual(makeBallot(2, 1));
  stepPaxosNode(n1, { kind: 'propose', value: 'x' }, 0);
  expect(n1.ballot).toEqual(makeBallot(6, 1));
});
