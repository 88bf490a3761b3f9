// Tests snapshots, request deduplication and reads that bypass the log.
import { describe, expect, it } from 'vitest';
import type { ReadMode } from '../../../consensus/client-messages.ts';
import { raftLeaseExpiry } from './leases.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftServer } from './server.ts';
import {
  makeAppendMessage,
  runElection,
  fireTimer,
  makeAppendAck,
  makeLogWithTerms,
  decisionsOfKind,
  makeRaftRecords,
  deliverMessage,
  sentMessages,
  logTerms,
  startTestServer,
  messagesAwaitingSync,
  writtenRecords,
  type RaftSettingsOverrides,
} from './testing.ts';

const request = (op: 'put' | 'get', mode: ReadMode = 'log', sequence = 1): RaftMessage => ({
  type: 'Request',
  session: 102_000,
  sequence,
  operation: op === 'get' ? { op, key: 'x' } : { op, key: 'x', value: '7' },
  mode,
});

/** Returns a leader whose first entry is committed. */
function leader(change: RaftSettingsOverrides = {}): RaftServer {
  const s = startTestServer(1, change);
  runElection(s);
  deliverMessage(s, 1, { type: 'Appended', term: 1, index: 1 });
  deliverMessage(s, 2, makeAppendAck(s, 1));
  return s;
}

/** Returns a server that has applied three entries and saved a snapshot of them. */
function compacted(change: RaftSettingsOverrides = {}): RaftServer {
  const s = startTestServer(2, { checkpointEvery: 3, ...change }, makeRaftRecords(2, 1, 1, 1, 1, 1));
  deliverMessage(s, 1, makeAppendMessage(1, 4, 1, [], 3));
  deliverMessage(s, 2, messagesAwaitingSync(fireTimer(s, 'checkpoint'), 'SnapshotSaved')[0]!.message);
  return s;
}

describe('a snapshot', () => {
  it('[RS1] replaces the log prefix once it is on disk, and is used for recovery', () => {
    const s = startTestServer(2, { checkpointEvery: 3 }, makeRaftRecords(2, 1, 1, 1, 1, 1));
    expect(decisionsOfKind(deliverMessage(s, 1, makeAppendMessage(1, 4, 1, [], 3)), 'checkpoint')[0]).toMatchObject({
      index: 3,
      stage: 'begun',
    });
    const out = fireTimer(s, 'checkpoint');
    expect(s.log.floor).toBe(0);
    expect(decisionsOfKind(deliverMessage(s, 2, messagesAwaitingSync(out, 'SnapshotSaved')[0]!.message), 'truncate')).toEqual([
      { kind: 'truncate', index: 3 },
    ]);
    expect([s.log.floor, logTerms(s)]).toEqual([3, [1]]);
    const restarted = startTestServer(2, {}, [
      makeRaftRecords(2, 1)[0]!,
      makeRaftRecords(2, 1, 1, 1, 1, 1).at(-1)!,
      ...writtenRecords(out),
    ]);
    expect([restarted.appliedIndex, restarted.log.floor, restarted.log.last(), restarted.machine.digest()]).toEqual([
      3,
      3,
      4,
      s.machine.digest(),
    ]);
  });

  it('[RS1] [RS2] does not replace a newer snapshot that was installed during its sync', () => {
    const s = startTestServer(3, { checkpointEvery: 2 }, makeRaftRecords(3, 1, 1, 1));
    deliverMessage(s, 1, makeAppendMessage(1, 2, 1, [], 2));
    const saved = messagesAwaitingSync(fireTimer(s, 'checkpoint'), 'SnapshotSaved')[0]!.message;
    deliverMessage(s, 1, { type: 'InstallSnapshot', term: 1, round: 1, sentAt: 0, snapshot: compacted().snapshot! });
    deliverMessage(s, 3, saved);
    expect([saved.snapshot.index, s.snapshot!.index]).toEqual([2, 3]);
  });

  it.each(['blocking', 'background'] as const)('[RS2] takes time in proportion to its size to install in %s mode', (checkpointMode) => {
    const snapshot = compacted().snapshot!;
    const s = startTestServer(3, { checkpointMode, serialiseMicrosPerKib: 2 * 1024 });
    const out = deliverMessage(s, 1, { type: 'InstallSnapshot', term: 1, round: 1, sentAt: 0, snapshot });
    expect(out.filter((e) => e.kind === 'busy')).toEqual([{ kind: 'busy', micros: 2 * snapshot.bytes }]);
  });

  it('[RS2] is sent to a follower that needs a truncated entry; the follower keeps a matching log and discards a conflicting log', () => {
    const s = compacted({ members: [1, 2, 3] });
    runElection(s, [3]);
    const refused = { prevIndex: 4, hint: 1, hintTerm: 1 };
    const sent = sentMessages(deliverMessage(s, 3, { ...makeAppendAck(s, 0), refused } as RaftMessage), 'InstallSnapshot')[0]!.message;
    const fresh = startTestServer(3, {}, makeRaftRecords(3, 1, 1));
    expect(messagesAwaitingSync(deliverMessage(fresh, 2, sent), 'AppendReply')[0]!.message.match).toBe(3);
    expect([fresh.appliedIndex, fresh.log.last(), fresh.machine.digest()]).toEqual([3, 3, s.machine.digest()]);
    const longer = startTestServer(3, {}, makeRaftRecords(3, 1, 1, 1, 1, 1));
    deliverMessage(longer, 2, sent);
    expect(longer.log.last()).toBe(4);
    const other = startTestServer(3, {}, makeRaftRecords(3, 1, 0, 0, 0, 0));
    deliverMessage(other, 2, sent);
    expect(other.log.last()).toBe(3);
  });
});

describe('a request', () => {
  it('[RQ1] is redirected to the leader by other servers', () => {
    const s = startTestServer(2);
    expect(sentMessages(deliverMessage(s, 102, request('put')), 'Redirect')[0]!.message.leader).toBe(0);
    deliverMessage(s, 1, makeAppendMessage(1, 0, 0));
    expect(sentMessages(deliverMessage(s, 102, request('put')), 'Redirect')[0]!.message.leader).toBe(1);
  });

  it('[RQ2] takes effect once and gets the same reply when retried', () => {
    const s = leader();
    deliverMessage(s, 102, request('put'));
    expect(decisionsOfKind(deliverMessage(s, 102, request('put')), 'known')).toHaveLength(1);
    deliverMessage(s, 1, { type: 'Appended', term: 1, index: 2 });
    const first = sentMessages(deliverMessage(s, 3, makeAppendAck(s, 2)), 'Reply');
    expect(first).toHaveLength(1);
    expect(sentMessages(deliverMessage(s, 102, request('put')), 'Reply')).toEqual(first);
    expect(s.log.last()).toBe(2);
  });
});

describe('a read that bypasses the log', () => {
  it('[RR1] is served once a majority acknowledges a heartbeat sent after it arrived', () => {
    const s = leader();
    const out = deliverMessage(s, 102, request('get', 'quorum'));
    const { round } = sentMessages(out, 'AppendEntries')[0]!.message;
    expect(sentMessages(out, 'Reply')).toEqual([]);
    expect(sentMessages(deliverMessage(s, 2, makeAppendAck(s, 1, round - 1)), 'Reply')).toEqual([]);
    expect(sentMessages(deliverMessage(s, 2, makeAppendAck(s, 0, round)), 'Reply')[0]!.message.mode).toBe('quorum');
  });

  it('[RR1] is reported as confirmed only after that acknowledgment', () => {
    const s = leader();
    const out = deliverMessage(s, 102, request('get', 'quorum'));
    expect(decisionsOfKind(out, 'read')).toMatchObject([{ stage: 'asked' }]);
    const ack = makeAppendAck(s, 0, sentMessages(out, 'AppendEntries')[0]!.message.round);
    expect(decisionsOfKind(deliverMessage(s, 2, ack), 'read')).toMatchObject([{ stage: 'confirmed', by: 'quorum' }, { stage: 'answered' }]);
  });

  it('[RR1] waits until the leader has committed an entry of its own term', () => {
    const s = startTestServer(1, {}, makeRaftRecords(1, 1, 1));
    runElection(s);
    const { round } = sentMessages(deliverMessage(s, 102, request('get', 'quorum')), 'AppendEntries')[0]!.message;
    expect(sentMessages(deliverMessage(s, 2, makeAppendAck(s, 0, round)), 'Reply')).toEqual([]);
    deliverMessage(s, 1, { type: 'Appended', term: 2, index: 2 });
    expect(sentMessages(deliverMessage(s, 2, makeAppendAck(s, 2, round)), 'Reply')).toHaveLength(1);
  });

  it('[RR2] needs no messages under a lease, and a follower grants no vote during the lease or just after a restart', () => {
    const s = leader({ leaseMicros: 100_000, driftBoundPpm: 100_000 });
    deliverMessage(s, 2, makeAppendAck(s, 1));
    expect(sentMessages(deliverMessage(s, 102, request('get', 'leader-lease'), 89_999), 'Reply')).toHaveLength(1);
    expect(sentMessages(deliverMessage(s, 102, request('get', 'leader-lease', 2), 90_000), 'Reply')).toEqual([]);
    const follower = startTestServer(2, { leaseMicros: 100_000, driftBoundPpm: 100_000 }, makeRaftRecords(2, 1, 1));
    const voteRequest: RaftMessage = { type: 'RequestVote', term: 5, pre: false, lastIndex: 9, lastTerm: 4 };
    const votes = (now: number): boolean => decisionsOfKind(deliverMessage(follower, 3, voteRequest, now), 'ballot')[0]!.granted;
    expect(votes(109_999)).toBe(false);
    deliverMessage(follower, 1, makeAppendMessage(1, 0, 0), 150_000);
    expect([votes(259_999), votes(260_000)]).toEqual([false, true]);
  });

  it('[RR2] finds no lease on the leader if leases are disabled', () => {
    const s = leader();
    deliverMessage(s, 2, makeAppendAck(s, 1, 1, 5_000), 6_000);
    expect(raftLeaseExpiry(s, s.leadership!, 6_000)).toBe(0);
  });

  it('[RR3] in stale mode is served by any server and reports its lag', () => {
    const s = startTestServer(2);
    deliverMessage(s, 1, makeAppendMessage(1, 0, 0, makeLogWithTerms(1, 1), 1));
    expect(sentMessages(deliverMessage(s, 102, request('get', 'stale')), 'Reply')[0]!.message).toMatchObject({
      behind: 1,
      result: { value: '1.1' },
    });
  });
});
