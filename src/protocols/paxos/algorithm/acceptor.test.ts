import { describe, expect, it } from 'vitest';
import {
  makeBallot,
  withDisabledRules,
  decisionsOfKind,
  makePutEntry,
  deliverMessage,
  sentMessages,
  startTestNode,
  messagesAwaitingSync,
} from './testing.ts';

const prepare = (round: number, node: number, firstSlot = 1) => ({ type: 'Prepare', ballot: makeBallot(round, node), firstSlot }) as const;
const accept = (round: number, node: number, slot: number, value: string, commitIndex = 0) =>
  ({ type: 'Accept', ballot: makeBallot(round, node), slot, entry: makePutEntry('x', value), commitIndex }) as const;

describe('an acceptor', () => {
  it('[A1] promises a higher ballot, repeats the promise for an equal ballot, and rejects a lower ballot', () => {
    const n2 = startTestNode(2);
    expect(messagesAwaitingSync(deliverMessage(n2, 1, prepare(2, 1)), 'Promise')).toHaveLength(1);
    expect(n2.promised).toEqual(makeBallot(2, 1));
    expect(messagesAwaitingSync(deliverMessage(n2, 1, prepare(2, 1)), 'Promise')).toHaveLength(1);
    const refused = sentMessages(deliverMessage(n2, 3, prepare(1, 3)), 'Reject')[0]!;
    expect(refused.message).toEqual({ type: 'Reject', refused: makeBallot(1, 3), promised: makeBallot(2, 1) });
    expect(n2.promised).toEqual(makeBallot(2, 1));
  });

  it('[A1] orders ballots by round, then by node', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 3, prepare(1, 3));
    expect(sentMessages(deliverMessage(n2, 1, prepare(1, 1)), 'Reject')).toHaveLength(1);
    expect(messagesAwaitingSync(deliverMessage(n2, 1, prepare(2, 1)), 'Promise')).toHaveLength(1);
  });

  it('[A2] reports every vote from firstSlot onward and its commit index', () => {
    const n2 = startTestNode(2);
    for (const [slot, value] of [
      [1, 'a'],
      [2, 'b'],
      [4, 'd'],
    ] as const)
      deliverMessage(n2, 1, accept(1, 1, slot, value, 1));
    const { message } = messagesAwaitingSync(deliverMessage(n2, 3, prepare(2, 3, 2)), 'Promise')[0]!;
    expect(message.votes.map((v) => [v.slot, v.ballot])).toEqual([
      [2, makeBallot(1, 1)],
      [4, makeBallot(1, 1)],
    ]);
    expect(message.chosenUpTo).toBe(1);
  });

  it('[A3] votes at or above its promise, and the vote raises the promise', () => {
    const n2 = startTestNode(2);
    expect(messagesAwaitingSync(deliverMessage(n2, 1, accept(3, 1, 5, 'a')), 'Accepted')[0]!.message).toEqual({
      type: 'Accepted',
      ballot: makeBallot(3, 1),
      slot: 5,
    });
    expect(n2.promised).toEqual(makeBallot(3, 1));
    expect(sentMessages(deliverMessage(n2, 3, accept(2, 3, 5, 'b')), 'Reject')).toHaveLength(1);
    expect(n2.log.vote(5)!.ballot).toEqual(makeBallot(3, 1));
  });

  it('[A3] keeps votes per slot; a higher ballot replaces the vote of its slot only', () => {
    const n2 = startTestNode(2);
    deliverMessage(n2, 1, accept(1, 1, 1, 'a'));
    deliverMessage(n2, 1, accept(1, 1, 2, 'b'));
    deliverMessage(n2, 3, accept(2, 3, 2, 'c'));
    expect([n2.log.vote(1)!.ballot, n2.log.vote(2)!.ballot]).toEqual([makeBallot(1, 1), makeBallot(2, 3)]);
  });

  it('[A5] learns the leader from a heartbeat without raising its promise', () => {
    const n2 = startTestNode(2);
    const beat = { type: 'Heartbeat', ballot: makeBallot(4, 3), commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 } as const;
    const out = deliverMessage(n2, 3, beat);
    expect(sentMessages(out, 'HeartbeatAck')).toHaveLength(1);
    expect(decisionsOfKind(out, 'follow')).toEqual([{ kind: 'follow', leader: 3, ballot: makeBallot(4, 3) }]);
    expect([n2.leader, n2.promised.round]).toEqual([3, 0]);
    deliverMessage(n2, 1, prepare(5, 1));
    expect(sentMessages(deliverMessage(n2, 3, beat), 'Reject')).toHaveLength(1);
  });

  it('[A5] does not acknowledge a heartbeat from an earlier ballot of its current leader', () => {
    const n2 = startTestNode(2);
    const beat = { type: 'Heartbeat', ballot: makeBallot(2, 1), commitIndex: 0, sentAt: 0, round: 1, checkpointAt: 0 } as const;
    deliverMessage(n2, 1, beat);
    expect(sentMessages(deliverMessage(n2, 1, { ...beat, ballot: makeBallot(1, 1) }), 'HeartbeatAck')).toEqual([]);
  });

  it('[D2] holds a Promise until its record is synced', () => {
    const out = deliverMessage(startTestNode(2), 1, prepare(1, 1));
    expect(sentMessages(out, 'Promise')).toEqual([]);
    expect(messagesAwaitingSync(out, 'Promise')[0]!.record).toMatchObject({ type: 'promise', ballot: makeBallot(1, 1) });
    const early = deliverMessage(startTestNode(2, withDisabledRules('promise-before-sync')), 1, prepare(1, 1));
    expect(sentMessages(early, 'Promise')).toHaveLength(1);
  });

  it('[D3] holds an Accepted until the vote is synced, and a repeated Accepted until pending writes are synced', () => {
    const n2 = startTestNode(2);
    const out = deliverMessage(n2, 1, accept(1, 1, 1, 'a'));
    expect(sentMessages(out, 'Accepted')).toEqual([]);
    expect(messagesAwaitingSync(out, 'Accepted')[0]!.record).toMatchObject({ type: 'vote', slot: 1 });
    expect(messagesAwaitingSync(deliverMessage(n2, 1, accept(1, 1, 1, 'a')), 'Accepted')[0]!.record).toBeNull();
    expect(
      sentMessages(deliverMessage(startTestNode(2, withDisabledRules('vote-before-sync')), 1, accept(1, 1, 1, 'a')), 'Accepted'),
    ).toHaveLength(1);
  });

  it('[D4] sends a Reject without waiting for a sync', () => {
    const n2 = startTestNode(2);
    const out = [...deliverMessage(n2, 1, prepare(2, 1)), ...deliverMessage(n2, 3, prepare(1, 3))];
    expect(sentMessages(out, 'Reject')).toHaveLength(1);
    expect(messagesAwaitingSync(out, 'Reject')).toEqual([]);
  });
});
