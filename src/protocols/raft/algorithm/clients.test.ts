// Tests snapshots, request deduplication and reads that bypass the log.
import { describe, expect, it } from 'vitest';
import type { ReadMode } from '../../paxos/algorithm/messages.ts';
import type { RaftMessage } from './messages.ts';
import type { Server } from './server.ts';
import { append, elect, fire, has, logOf, notes, recordsOf, say, sends, termsIn, up, waits, writes, type Change } from './testing.ts';

const request = (op: 'put' | 'get', mode: ReadMode = 'log', sequence = 1): RaftMessage => ({
  type: 'Request',
  session: 102_000,
  sequence,
  operation: op === 'get' ? { op, key: 'x' } : { op, key: 'x', value: '7' },
  mode,
});

/** Returns a leader whose first entry is committed. */
function leader(change: Change = {}): Server {
  const s = up(1, change);
  elect(s);
  say(s, 1, { type: 'Appended', term: 1, index: 1 });
  say(s, 2, has(s, 1));
  return s;
}

/** Returns a server that has applied three entries and saved a snapshot of them. */
function compacted(change: Change = {}): Server {
  const s = up(2, { checkpointEvery: 3, ...change }, recordsOf(2, 1, 1, 1, 1, 1));
  say(s, 1, append(1, 4, 1, [], 3));
  say(s, 2, waits(fire(s, 'checkpoint'), 'SnapshotSaved')[0]!.message);
  return s;
}

describe('a snapshot', () => {
  it('[RS1] replaces the log prefix once it is on disk, and is used for recovery', () => {
    const s = up(2, { checkpointEvery: 3 }, recordsOf(2, 1, 1, 1, 1, 1));
    expect(notes(say(s, 1, append(1, 4, 1, [], 3)), 'checkpoint')[0]).toMatchObject({ index: 3, stage: 'begun' });
    const out = fire(s, 'checkpoint');
    expect(s.log.floor).toBe(0);
    expect(notes(say(s, 2, waits(out, 'SnapshotSaved')[0]!.message), 'truncate')).toEqual([{ kind: 'truncate', index: 3 }]);
    expect([s.log.floor, termsIn(s)]).toEqual([3, [1]]);
    const again = up(2, {}, [recordsOf(2, 1)[0]!, recordsOf(2, 1, 1, 1, 1, 1).at(-1)!, ...writes(out)]);
    expect([again.appliedIndex, again.log.floor, again.log.last(), again.machine.digest()]).toEqual([3, 3, 4, s.machine.digest()]);
  });

  it('[RS2] is sent to a follower that needs a truncated entry; the follower keeps a matching log and discards a conflicting log', () => {
    const s = compacted({ members: [1, 2, 3] });
    elect(s, [3]);
    const refused = { prevIndex: 4, hint: 1, hintTerm: 1 };
    const sent = sends(say(s, 3, { ...has(s, 0), refused } as RaftMessage), 'InstallSnapshot')[0]!.message;
    const fresh = up(3, {}, recordsOf(3, 1, 1));
    expect(waits(say(fresh, 2, sent), 'AppendReply')[0]!.message.match).toBe(3);
    expect([fresh.appliedIndex, fresh.log.last(), fresh.machine.digest()]).toEqual([3, 3, s.machine.digest()]);
    const longer = up(3, {}, recordsOf(3, 1, 1, 1, 1, 1));
    say(longer, 2, sent);
    expect(longer.log.last()).toBe(4);
    const other = up(3, {}, recordsOf(3, 1, 0, 0, 0, 0));
    say(other, 2, sent);
    expect(other.log.last()).toBe(3);
  });
});

describe('a request', () => {
  it('[RQ1] is redirected to the leader by other servers', () => {
    const s = up(2);
    expect(sends(say(s, 102, request('put')), 'Redirect')[0]!.message.leader).toBe(0);
    say(s, 1, append(1, 0, 0));
    expect(sends(say(s, 102, request('put')), 'Redirect')[0]!.message.leader).toBe(1);
  });

  it('[RQ2] takes effect once and gets the same reply when retried', () => {
    const s = leader();
    say(s, 102, request('put'));
    expect(notes(say(s, 102, request('put')), 'known')).toHaveLength(1);
    say(s, 1, { type: 'Appended', term: 1, index: 2 });
    const first = sends(say(s, 3, has(s, 2)), 'Reply');
    expect(first).toHaveLength(1);
    expect(sends(say(s, 102, request('put')), 'Reply')).toEqual(first);
    expect(s.log.last()).toBe(2);
  });
});

describe('a read that bypasses the log', () => {
  it('[RR1] is served once a majority acknowledges a heartbeat sent after it arrived', () => {
    const s = leader();
    const out = say(s, 102, request('get', 'quorum'));
    const { round } = sends(out, 'AppendEntries')[0]!.message;
    expect(sends(out, 'Reply')).toEqual([]);
    expect(sends(say(s, 2, has(s, 1, round - 1)), 'Reply')).toEqual([]);
    expect(sends(say(s, 2, has(s, 0, round)), 'Reply')[0]!.message.mode).toBe('quorum');
  });

  it('[RR1] waits until the leader has committed an entry of its own term', () => {
    const s = up(1, {}, recordsOf(1, 1, 1));
    elect(s);
    const { round } = sends(say(s, 102, request('get', 'quorum')), 'AppendEntries')[0]!.message;
    expect(sends(say(s, 2, has(s, 0, round)), 'Reply')).toEqual([]);
    say(s, 1, { type: 'Appended', term: 2, index: 2 });
    expect(sends(say(s, 2, has(s, 2, round)), 'Reply')).toHaveLength(1);
  });

  it('[RR2] needs no messages under a lease, and a follower grants no vote during the lease or just after a restart', () => {
    const s = leader({ leaseMicros: 100_000, driftBoundPpm: 100_000 });
    say(s, 2, has(s, 1));
    expect(sends(say(s, 102, request('get', 'leader-lease'), 89_999), 'Reply')).toHaveLength(1);
    expect(sends(say(s, 102, request('get', 'leader-lease', 2), 90_000), 'Reply')).toEqual([]);
    const follower = up(2, { leaseMicros: 100_000, driftBoundPpm: 100_000 }, recordsOf(2, 1, 1));
    const ask: RaftMessage = { type: 'RequestVote', term: 5, pre: false, lastIndex: 9, lastTerm: 4 };
    const votes = (now: number): boolean => notes(say(follower, 3, ask, now), 'ballot')[0]!.granted;
    expect(votes(109_999)).toBe(false);
    say(follower, 1, append(1, 0, 0), 150_000);
    expect([votes(259_999), votes(260_000)]).toEqual([false, true]);
  });

  it('[RR3] in stale mode is served by any server and reports its lag', () => {
    const s = up(2);
    say(s, 1, append(1, 0, 0, logOf(1, 1), 1));
    expect(sends(say(s, 102, request('get', 'stale')), 'Reply')[0]!.message).toMatchObject({ behind: 1, result: { value: '1.1' } });
  });
});
