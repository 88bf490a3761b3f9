import { describe, expect, it } from 'vitest';
import { stepPaxosNode } from './step.ts';
import {
  deliverMessage,
  fireTimer,
  makeBallot,
  makePutRequest,
  makeTestLeader,
  messagesAwaitingSync,
  sentMessages,
  startTestNode,
} from './testing.ts';
import type { PaxosNode } from './node.ts';

const resent = (n1: PaxosNode) => sentMessages(fireTimer(n1, 'resend'), 'Accept').map(({ to, message }) => `${message.slot} to n${to}`);

describe('resending Accept', () => {
  it('[L6] waits 1, 1, 2, 4 and then 8 intervals, until a silent node returns', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('a'));
    const intervals = Array.from({ length: 26 }, (_, i) => i).filter(() => resent(n1).length > 0);
    expect(intervals).toEqual([1, 2, 4, 8, 16, 24]);
    const message = { type: 'HeartbeatAck', ballot: n1.ballot, sentAt: 0, round: 1, appliedIndex: 0, checkpointIndex: 0 } as const;
    stepPaxosNode(n1, { kind: 'message', from: 2, message }, 200_000);
    expect(resent(n1)).toEqual([]);
    stepPaxosNode(n1, { kind: 'message', from: 2, message }, 400_001);
    expect(resent(n1)).toEqual(['1 to n2', '1 to n3']);
  });

  it('[L6] still waits one interval before the first resend when a silent node returns', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('a'));
    const message = { type: 'HeartbeatAck', ballot: n1.ballot, sentAt: 0, round: 1, appliedIndex: 0, checkpointIndex: 0 } as const;
    stepPaxosNode(n1, { kind: 'message', from: 2, message }, 200_001);
    expect([resent(n1), resent(n1)]).toEqual([[], ['1 to n2', '1 to n3']]);
  });

  it('[L6] skips a member that is still voting in earlier slots, but not a member that has voted in a later slot', () => {
    const n1 = makeTestLeader();
    for (const session of [101_000, 102_000, 103_000]) deliverMessage(n1, 101, makePutRequest('a', session));
    resent(n1);
    deliverMessage(n1, 2, { type: 'Accepted', ballot: n1.ballot, slot: 2 });
    expect(resent(n1)).toEqual(['1 to n2', '1 to n3', '2 to n3', '3 to n3']);
    expect(resent(n1)).toContain('3 to n2');
  });

  it('[L6] does not skip a member whose vote in an earlier slot belongs to an earlier ballot', () => {
    const n1 = startTestNode(1, {}, [{ type: 'promise', ballot: makeBallot(1, 1), commitIndex: 0 }]);
    const promise = messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message;
    for (const from of [1, 2]) deliverMessage(n1, from, promise); // n1 now leads in ballot 2.n1.
    for (const session of [101_000, 102_000]) deliverMessage(n1, 101, makePutRequest('a', session));
    resent(n1);
    deliverMessage(n1, 2, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 });
    expect(resent(n1)).toEqual(['1 to n2', '1 to n3', '2 to n2', '2 to n3']);
  });
});
