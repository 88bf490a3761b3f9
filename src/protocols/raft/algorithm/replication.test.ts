// Tests log replication and commitment, including Figure 8 of the Raft paper.
import { describe, expect, it } from 'vitest';
import { NOOP } from '../../../consensus/entry.ts';
import type { AppendEntries, RaftMessage } from './messages.ts';
import type { RaftServer } from './server.ts';
import {
  makeAppendMessage,
  RaftTestCluster,
  runElection,
  fireTimer,
  makeAppendAck,
  makeLogWithTerms,
  decisionsOfKind,
  makeRaftPutEntry,
  makeRaftRecords,
  deliverMessage,
  sentMessages,
  logTerms,
  startTestServer,
  messagesAwaitingSync,
  writtenRecords,
} from './testing.ts';

const request = (value: string, sequence = 1, session = 101_000): RaftMessage => ({
  type: 'Request',
  session,
  sequence,
  operation: { op: 'put', key: 'x', value },
  mode: 'log',
});

/** Exchanges messages between the leader and a follower with instant syncs until none remain. Returns the number of rejections. */
function reconcile(leader: RaftServer, follower: RaftServer, first: readonly AppendEntries[]): number {
  let refused = 0;
  for (let messages = first; messages.length > 0;) {
    const out = messages.flatMap((m) => deliverMessage(follower, leader.id, m));
    const answers = [...sentMessages(out, 'AppendReply'), ...messagesAwaitingSync(out, 'AppendReply')].map((o) => o.message);
    refused += answers.filter((a) => a.refused !== null).length;
    messages = answers
      .flatMap((a) => sentMessages(deliverMessage(leader, follower.id, a), 'AppendEntries'))
      .filter((o) => o.to === follower.id)
      .map((o) => o.message);
  }
  return refused;
}

describe('the leader', () => {
  it('[RL1] appends commands, writes and sends them in parallel, and respects its window', () => {
    const s = startTestServer(1, { window: 2 });
    const first = runElection(s);
    expect(sentMessages(first, 'AppendEntries')[0]!.message.entries).toEqual([{ term: 1, entry: NOOP }]);
    const out = deliverMessage(s, 101, request('a'));
    expect(writtenRecords(out)).toEqual([{ type: 'append', index: 2, term: 1, entry: makeRaftPutEntry('a') }]);
    expect(sentMessages(out, 'AppendEntries').map((o) => [o.to, o.message.prevIndex, o.message.entries.length])).toEqual([
      [2, 1, 1],
      [3, 1, 1],
    ]);
    expect(decisionsOfKind(deliverMessage(s, 102, request('b', 1, 102_000)), 'queue')).toHaveLength(1);
    expect(s.log.last()).toBe(2);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    deliverMessage(s, 1, { type: 'Appended', term: 1, index: 1 });
    expect([s.commitIndex, s.log.last()]).toEqual([1, 3]);
  });

  it('[RL2] resends unacknowledged entries', () => {
    const s = startTestServer(1);
    runElection(s);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    expect(sentMessages(fireTimer(s, 'resend', 10_000), 'AppendEntries')).toEqual([]);
    expect(sentMessages(fireTimer(s, 'resend', 70_000), 'AppendEntries').map((o) => [o.to, o.message.entries.length])).toEqual([[3, 1]]);
  });

  it('[RL2] sends no new entry after a resend, until the follower replies', () => {
    const s = startTestServer(1);
    runElection(s);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    const now = s.settings.resendMicros;
    fireTimer(s, 'resend', now);
    const request = { type: 'Request', session: 101_000, sequence: 1, operation: { op: 'get', key: 'x' }, mode: 'log' } as const;
    expect(sentMessages(deliverMessage(s, 101, request, now), 'AppendEntries')).toMatchObject([{ to: 2 }]);
    expect(sentMessages(deliverMessage(s, 3, makeAppendAck(s, 1), now), 'AppendEntries')).toMatchObject([{ to: 3 }]);
  });

  it('[RL2] waits 1, 1, 2, 4 and then 8 intervals between resends to a follower that answers only heartbeats', () => {
    const s = startTestServer(1);
    runElection(s);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    const resends = Array.from({ length: 25 }, (_, interval) => {
      const now = interval * s.settings.resendMicros;
      deliverMessage(s, 3, makeAppendAck(s, 0), now);
      return decisionsOfKind(fireTimer(s, 'resend', now), 'resend').map(({ to }) => `${interval}: n${to}`);
    });
    expect(resends.flat()).toEqual(['1: n3', '2: n3', '4: n3', '8: n3', '16: n3', '24: n3']);
  });

  it('[RL4] repairs a follower’s log once, although the rejection arrives twice', () => {
    const s = startTestServer(1, {}, makeRaftRecords(1, 1, 1, 1));
    runElection(s);
    const rejection = { ...makeAppendAck(s, 0), refused: { prevIndex: 2, hint: 0, hintTerm: 0 } } as RaftMessage;
    const repairs = (): number[] => sentMessages(deliverMessage(s, 2, rejection), 'AppendEntries').map((o) => o.message.prevIndex);
    expect([repairs(), repairs()]).toEqual([[0], []]);
  });

  it('[RC1] commits entries synced on a majority, even if that excludes its own disk', () => {
    const s = startTestServer(1);
    runElection(s);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    expect(s.commitIndex).toBe(0);
    deliverMessage(s, 3, makeAppendAck(s, 1));
    expect(s.commitIndex).toBe(1);
  });
});

describe('a follower', () => {
  it('[RL3] accepts entries only after a matching entry, replacing conflicts and keeping matches', () => {
    const s = startTestServer(2, {}, makeRaftRecords(2, 2, 1, 1, 2, 2));
    const refused = deliverMessage(s, 1, makeAppendMessage(3, 5, 2, [{ term: 3, entry: NOOP }]));
    expect(sentMessages(refused, 'AppendReply')[0]!.message.refused).toEqual({ prevIndex: 5, hint: 4, hintTerm: 2 });
    // A repeated old message must not remove later entries.
    deliverMessage(s, 1, makeAppendMessage(3, 0, 0, makeLogWithTerms(1)));
    expect(logTerms(s)).toEqual([1, 1, 2, 2]);
    const out = deliverMessage(s, 1, makeAppendMessage(3, 2, 1, [{ term: 3, entry: NOOP }]));
    expect(decisionsOfKind(out, 'append')[0]).toMatchObject({ index: 3, removed: 2 });
    expect(logTerms(s)).toEqual([1, 1, 3]);
  });

  it('[RP1] acknowledges entries after they are synced', () => {
    const out = deliverMessage(startTestServer(2), 1, makeAppendMessage(1, 0, 0, makeLogWithTerms(1)));
    expect(sentMessages(out, 'AppendReply')).toEqual([]);
    expect(messagesAwaitingSync(out, 'AppendReply')[0]!.message.match).toBe(1);
  });

  it('[RC3] applies committed entries only as far as its log matches the leader’s', () => {
    const s = startTestServer(2, {}, makeRaftRecords(2, 1, 1, 1, 1));
    expect(decisionsOfKind(deliverMessage(s, 1, makeAppendMessage(2, 2, 1, [], 9)), 'apply').map((n) => n.slot)).toEqual([1, 2]);
  });
});

describe('[RL4] figure 7: follower logs that a new leader may encounter', () => {
  const LEADER = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const FOLLOWERS: readonly (readonly [string, readonly number[], number])[] = [
    ['a', [1, 1, 1, 4, 4, 5, 5, 6, 6], 1],
    ['b', [1, 1, 1, 4], 1],
    ['c', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 0],
    ['d', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 0],
    ['e', [1, 1, 1, 4, 4, 4, 4], 1],
    ['f', [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 1],
  ];
  it.each(FOLLOWERS)('(%s) converges to the leader’s log after few rejections', (_, terms, rejections) => {
    const leader = startTestServer(1, {}, makeRaftRecords(1, 7, ...LEADER));
    const first = runElection(leader);
    const follower = startTestServer(2, {}, makeRaftRecords(2, 7, ...terms));
    const toFollower = sentMessages(first, 'AppendEntries').filter((o) => o.to === 2);
    expect(
      reconcile(
        leader,
        follower,
        toFollower.map((o) => o.message),
      ),
    ).toBe(rejections);
    expect(logTerms(follower)).toEqual([...LEADER, 8]);
    expect(follower.log.from(1, 99)).toEqual(leader.log.from(1, 99));
  });
});

describe('[RC2] figure 8: an entry of an earlier term on a majority of servers', () => {
  const members = [1, 2, 3, 4, 5];
  const voteRequest: RaftMessage = { type: 'RequestVote', term: 5, pre: false, lastIndex: 2, lastTerm: 3 };
  /** S1 leads in term 4 with an entry from term 2, which S2 already has and S3 receives here. */
  const begin = (broken: readonly 'commit-earlier-terms'[] = []): { s1: RaftServer; s2: RaftServer; s3: RaftServer } => {
    const s1 = startTestServer(1, { members, broken }, makeRaftRecords(1, 3, 1, 2));
    runElection(s1, [2, 3]);
    const s2 = startTestServer(2, { members }, makeRaftRecords(2, 4, 1, 2));
    const s3 = startTestServer(3, { members }, makeRaftRecords(3, 4, 1));
    deliverMessage(s3, 1, makeAppendMessage(4, 1, 1, makeLogWithTerms(1, 2).slice(1)));
    deliverMessage(s1, 1, { type: 'Appended', term: 4, index: 3 });
    for (const by of [2, 3]) deliverMessage(s1, by, makeAppendAck(s1, 2));
    return { s1, s2, s3 };
  };

  it('(c, d) is not committed, so S5 can still be elected and overwrite it', () => {
    const { s1, s2, s3 } = begin();
    expect([s1.term, s1.commitIndex]).toEqual([4, 0]);
    for (const s of [s2, s3]) expect(decisionsOfKind(deliverMessage(s, 5, voteRequest), 'ballot')[0]!.granted).toBe(true);
    deliverMessage(s3, 5, makeAppendMessage(5, 1, 1, [{ term: 3, entry: NOOP }]));
    expect(logTerms(s3)).toEqual([1, 3]);
  });

  it('(e) is committed with the first entry of the leader’s own term, so S5 cannot be elected', () => {
    const { s1, s2, s3 } = begin();
    for (const s of [s2, s3]) {
      deliverMessage(s, 1, makeAppendMessage(4, 2, 2, [{ term: 4, entry: NOOP }]));
      deliverMessage(s1, s.id, makeAppendAck(s1, 3));
      expect(decisionsOfKind(deliverMessage(s, 5, voteRequest), 'ballot')[0]!.why).toBe('log-behind');
    }
    expect(s1.commitIndex).toBe(3);
  });

  it('is committed prematurely when the rule is disabled', () => expect(begin(['commit-earlier-terms']).s1.commitIndex).toBe(2));
});

it('[RS2] a follower whose log differs at the last index of the leader’s snapshot gets the snapshot', () => {
  const c = new RaftTestCluster(3, { checkpointEvery: 2 });
  c.fire(2, 'election');
  c.fire(2, 'checkpoint');
  const leader = startTestServer(2, {}, c.disks[1]);
  const first = sentMessages(runElection(leader, [3]), 'AppendEntries')[0]!.message;
  expect([leader.log.floor, first.prevIndex, first.prevTerm]).toEqual([2, 2, 2]);
  const rejection = sentMessages(deliverMessage(startTestServer(1, {}, makeRaftRecords(1, 1, 1, 1)), 2, first), 'AppendReply')[0]!.message;
  expect(sentMessages(deliverMessage(leader, 1, rejection), 'InstallSnapshot').map((o) => o.to)).toEqual([1]);
});

it('[RR1] the reply to a heartbeat from an earlier term confirms no round and no lease', () => {
  const out = deliverMessage(startTestServer(2, {}, makeRaftRecords(2, 3)), 1, makeAppendMessage(1, 0, 0));
  expect(sentMessages(out, 'AppendReply')[0]!.message).toMatchObject({ term: 3, round: 0, sentAt: -1 });
});
