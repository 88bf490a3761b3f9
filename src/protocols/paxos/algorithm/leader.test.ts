import { describe, expect, it } from 'vitest';
import { captureCheckpoint } from './checkpoint.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { NOOP } from '../../../consensus/entry.ts';
import type { PaxosNode } from './node.ts';
import {
  makeBallot,
  withDisabledRules,
  fireTimer,
  makeTestLeader,
  decisionsOfKind,
  makePutEntry,
  makePutRequest,
  deliverMessage,
  sentMessages,
  startTestNode,
  messagesAwaitingSync,
} from './testing.ts';

const promise = (votes: [number, number, string][] = [], chosenUpTo = 0, round = 1) => ({
  type: 'Promise' as const,
  ballot: makeBallot(round, 1),
  firstSlot: 1,
  votes: votes.map(([slot, r, value]) => ({ slot, ballot: makeBallot(r, 3), entry: makePutEntry('x', value) })),
  chosenUpTo,
  checkpointIndex: 0,
});
const accepted = (slot: number, round = 1) => ({ type: 'Accepted', ballot: makeBallot(round, 1), slot }) as const;

/** Makes n1 a candidate with ballot 5.n1 in a five-node cluster and delivers the promises. */
function elected(...promises: ReturnType<typeof promise>[]): { n1: PaxosNode; out: PaxosNodeEffect[] } {
  const n1 = startTestNode(1, { members: [1, 2, 3, 4, 5] });
  n1.roundSeen = 4;
  const own = messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message;
  deliverMessage(n1, 1, own);
  const out = promises.map((p, i) => deliverMessage(n1, 2 + i, { ...p, ballot: makeBallot(5, 1) })).flat();
  return { n1, out };
}

describe('a leader', () => {
  it('[L1] needs promises from a quorum and counts each node once', () => {
    const n1 = startTestNode(1, { members: [1, 2, 3, 4, 5] });
    const own = messagesAwaitingSync(fireTimer(n1, 'election'), 'Promise')[0]!.message;
    deliverMessage(n1, 1, own);
    deliverMessage(n1, 2, promise());
    deliverMessage(n1, 2, promise());
    expect(n1.role).toBe('candidate');
    expect(decisionsOfKind(deliverMessage(n1, 3, promise()), 'lead')[0]!.quorum).toEqual([1, 2, 3]);
  });

  it('[L1] leads without any promise if skip-phase-1 is set', () => {
    const n1 = startTestNode(1, withDisabledRules('skip-phase-1'));
    expect(decisionsOfKind(fireTimer(n1, 'election'), 'lead')[0]!.quorum).toEqual([]);
  });

  it('[L2] learns already chosen slots instead of proposing them, and re-proposes them after a timeout', () => {
    const { n1, out } = elected(
      promise(
        [
          [1, 2, 'a'],
          [2, 3, 'b'],
        ],
        2,
      ),
      promise(),
    );
    expect(sentMessages(out, 'CatchUpRequest')).toEqual([{ to: 2, message: { type: 'CatchUpRequest', fromSlot: 1 } }]);
    expect(decisionsOfKind(out, 'propose')).toEqual([]);
    const later = fireTimer(n1, 'learn');
    expect(decisionsOfKind(later, 'propose').map((p) => [p.slot, p.why, p.entry])).toEqual([
      [1, 'adopted', makePutEntry('x', 'a')],
      [2, 'adopted', makePutEntry('x', 'b')],
    ]);
  });

  it('[L3] adopts the highest-ballot vote per slot and fills gaps with no-ops up to the highest reported slot', () => {
    const { out } = elected(
      promise([
        [1, 2, 'old'],
        [3, 2, 'c'],
      ]),
      promise([[1, 3, 'new']]),
    );
    expect(decisionsOfKind(out, 'propose').map((p) => [p.slot, p.why, p.entry, p.reporters])).toEqual([
      [1, 'adopted', makePutEntry('x', 'new'), [3]],
      [2, 'filled', NOOP, undefined],
      [3, 'adopted', makePutEntry('x', 'c'), [2]],
    ]);
  });

  it('[L3] does not re-propose a reported slot that it has learned in the meantime', () => {
    const entries = [makePutEntry('x', 'a'), makePutEntry('x', 'b', 102_000)];
    const votes = entries.map((entry, i) => ({ slot: i + 1, ballot: makeBallot(0, 3), entry }));
    const n1 = makeTestLeader({ alpha: 1, window: 1 }, votes);
    expect([...n1.leadership!.proposals.keys()]).toEqual([1]);
    const out = deliverMessage(n1, 2, { type: 'CatchUpReply', fromSlot: 1, entries, commitIndex: 2 });
    expect([n1.role, decisionsOfKind(out, 'propose')]).toEqual(['leader', []]);
  });

  it('[L2] closes a proposal whose slot it learns from a peer', () => {
    const entry = makePutEntry('x', 'a');
    const n1 = makeTestLeader({}, [{ slot: 1, ballot: makeBallot(0, 3), entry }]);
    deliverMessage(n1, 2, { type: 'CatchUpReply', fromSlot: 1, entries: [entry], commitIndex: 1 });
    expect([...n1.leadership!.proposals.keys()]).toEqual([]);
  });

  it('[L4] proposes in the next free slots, at most α beyond the commit index', () => {
    const n1 = makeTestLeader({ window: 2 });
    for (let i = 1; i <= 3; i++) deliverMessage(n1, 100 + i, makePutRequest('v', (100 + i) * 1000));
    expect([...n1.leadership!.proposals.keys()]).toEqual([1, 2]);
    expect(n1.queue).toHaveLength(1);
    deliverMessage(n1, 1, accepted(1));
    const out = deliverMessage(n1, 2, accepted(1));
    expect(decisionsOfKind(out, 'propose').map((p) => p.slot)).toEqual([3]);
  });

  it('[L5] proposes a repeated request only once', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('v'));
    const out = deliverMessage(n1, 101, makePutRequest('v'));
    expect(decisionsOfKind(out, 'known')[0]!.why).toBe('in-flight');
    expect(n1.leadership!.proposals.size).toBe(1);
  });

  it('[L6] resends proposals that have been open for an interval to nodes that have not replied', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('v'));
    deliverMessage(n1, 1, accepted(1));
    expect(sentMessages(fireTimer(n1, 'resend'), 'Accept')).toEqual([]);
    expect(sentMessages(fireTimer(n1, 'resend'), 'Accept').map((s) => s.to)).toEqual([2, 3]);
  });

  it('[L7] steps down on a higher ballot, redirects queued requests and leaves proposed requests unanswered', () => {
    const n1 = makeTestLeader({ window: 1 });
    deliverMessage(n1, 101, makePutRequest('a', 101_000));
    deliverMessage(n1, 102, makePutRequest('b', 102_000));
    const out = deliverMessage(n1, 2, { type: 'Reject', refused: makeBallot(1, 1), promised: makeBallot(2, 3) });
    expect(decisionsOfKind(out, 'step-down')[0]).toMatchObject({ was: 'leader', seen: makeBallot(2, 3) });
    expect(sentMessages(out, 'Redirect').map((s) => s.to)).toEqual([102]);
    expect(sentMessages(out, 'Reply')).toEqual([]);
  });

  it('[L7] [R2] steps down on learning an entry chosen by a higher ballot, so that followers do not commit the wrong votes', () => {
    const reply = (second: string) =>
      ({ type: 'CatchUpReply', fromSlot: 1, entries: [makePutEntry('x', 'old'), makePutEntry('x', second)], commitIndex: 2 }) as const;
    const n1 = makeTestLeader({}, [], 1);
    const { message } = sentMessages(deliverMessage(n1, 101, makePutRequest('mine')), 'Accept')[0]!;
    expect(message.slot).toBe(2); // The leader is still learning slot 1.
    const out = deliverMessage(n1, 2, reply('theirs'));
    expect(decisionsOfKind(out, 'step-down')).toHaveLength(1);
    expect(sentMessages(fireTimer(n1, 'heartbeat'), 'Heartbeat')).toEqual([]);
    expect(n1.commitIndex).toBe(2);
  });

  it('[L7] [C6] steps down when a checkpoint covers slots not seen in Phase 1, and ignores one that covers its open proposals', () => {
    const checkpoint = { ...captureCheckpoint(startTestNode(2)), index: 2 };
    const offered = (n1: PaxosNode): PaxosNodeEffect[] => deliverMessage(n1, 2, { type: 'InstallCheckpoint', checkpoint });
    const overtaken = makeTestLeader({}, [], 1);
    expect(decisionsOfKind(offered(overtaken), 'step-down')).toHaveLength(1);
    expect(overtaken.appliedIndex).toBe(2);
    const proposing = makeTestLeader({}, [{ slot: 2, ballot: makeBallot(0, 3), entry: makePutEntry('x', 'found') }], 1);
    expect(proposing.leadership!.proposals.has(2)).toBe(true);
    expect(decisionsOfKind(offered(proposing), 'ignore')[0]!.why).toBe('proposing');
    expect(proposing.appliedIndex).toBe(0);
  });

  it('[L2] [L7] steps down when its quorum reports no vote for a slot known to be chosen', () => {
    const n1 = makeTestLeader({}, [], 1);
    expect(decisionsOfKind(fireTimer(n1, 'learn'), 'step-down')).toHaveLength(1);
  });

  it('[R1] chooses a slot with a quorum of votes in one ballot, counting each node once', () => {
    const n1 = makeTestLeader();
    deliverMessage(n1, 101, makePutRequest('v'));
    expect(decisionsOfKind(deliverMessage(n1, 2, accepted(1)), 'chosen')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 2, accepted(1)), 'chosen')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 3, { type: 'Accepted', ballot: makeBallot(9, 9), slot: 1 }), 'chosen')).toEqual([]);
    expect(decisionsOfKind(deliverMessage(n1, 3, accepted(1)), 'chosen')).toHaveLength(1);
  });

  it('[D3] sends Accept immediately and counts its own vote after the sync', () => {
    const n1 = makeTestLeader();
    const out = deliverMessage(n1, 101, makePutRequest('v'));
    expect(sentMessages(out, 'Accept').map((s) => s.to)).toEqual([2, 3]);
    expect(messagesAwaitingSync(out, 'Accepted').map((w) => w.to)).toEqual([1]);
    expect(n1.leadership!.proposals.get(1)!.votes).toBe(0);
  });

  it('[D5] answers the client when a quorum has voted, not before', () => {
    const n1 = makeTestLeader();
    expect(sentMessages(deliverMessage(n1, 101, makePutRequest('v')), 'Reply')).toEqual([]);
    deliverMessage(n1, 1, accepted(1));
    expect(sentMessages(deliverMessage(n1, 2, accepted(1)), 'Reply')).toHaveLength(1);
    expect(sentMessages(deliverMessage(makeTestLeader(withDisabledRules('reply-early')), 101, makePutRequest('v')), 'Reply')).toHaveLength(
      1,
    );
  });
});
