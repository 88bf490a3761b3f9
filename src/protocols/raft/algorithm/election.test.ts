import { describe, expect, it } from 'vitest';
import type { RaftMessage } from './messages.ts';
import { append, elect, fire, has, notes, recordsOf, say, sends, T, up, waits, writes } from './testing.ts';

const ask = (term: number, lastIndex = 0, lastTerm = 0, pre = false): RaftMessage => ({
  type: 'RequestVote',
  term,
  pre,
  lastIndex,
  lastTerm,
});

describe('a candidate', () => {
  it('[RE1] [RP1] starts the next term and holds its own vote and its vote requests until the sync', () => {
    const s = up(1);
    const out = fire(s, 'election');
    expect(writes(out)).toEqual([{ type: 'term', term: 1, votedFor: 1 }]);
    expect(sends(out, 'RequestVote')).toEqual([]);
    expect(waits(out, 'RequestVote').map((o) => o.to)).toEqual([2, 3]);
    expect(out).toContainEqual({ kind: 'timer', timer: 'election', min: T, max: 2 * T - 1 });
    fire(s, 'election');
    expect(s.term).toBe(2);
  });

  it('[RE2] resends its request to servers that have not voted for it', () => {
    const s = up(1, { members: [1, 2, 3, 4, 5] });
    elect(s, [2]);
    expect(sends(fire(s, 'resend'), 'RequestVote').map((o) => o.to)).toEqual([3, 4, 5]);
  });

  it('[RE5] becomes leader only with a majority, counting its own vote', () => {
    const s = up(1, { members: [1, 2, 3, 4, 5] });
    elect(s, [2, 2]);
    expect(s.role).toBe('candidate');
    say(s, 3, { type: 'Vote', term: 1, election: 1, pre: false, granted: true });
    expect(s.role).toBe('leader');
  });
});

describe('a voter', () => {
  it('[RE3] votes once per term and replies after the vote is synced', () => {
    const s = up(3);
    const out = say(s, 1, ask(1));
    expect(waits(out, 'Vote')).toEqual([{ to: 1, message: { type: 'Vote', term: 1, election: 1, pre: false, granted: true } }]);
    expect(writes(out).at(-1)).toEqual({ type: 'term', term: 1, votedFor: 1 });
    expect(notes(say(s, 2, ask(1)), 'ballot')[0]).toMatchObject({ granted: false, why: 'voted' });
    expect(notes(say(s, 1, ask(1)), 'ballot')[0]).toMatchObject({ granted: true });
    expect(notes(say(s, 2, ask(2)), 'ballot')[0]).toMatchObject({ granted: true });
    expect(sends(say(s, 1, ask(1)), 'Vote')[0]!.message).toMatchObject({ granted: false, term: 2 });
  });

  it('[RE4] rejects a candidate whose log is behind its own', () => {
    const s = (): ReturnType<typeof up> => up(3, {}, recordsOf(3, 2, 1, 1, 2));
    const why = (lastIndex: number, lastTerm: number): string => notes(say(s(), 1, ask(3, lastIndex, lastTerm)), 'ballot')[0]!.why;
    expect([why(9, 1), why(2, 2), why(3, 2), why(1, 3)]).toEqual(['log-behind', 'log-behind', 'granted', 'granted']);
  });
});

describe('disruptive elections', () => {
  it('[RE6] start with a pre-vote that changes no state and needs a majority', () => {
    const s = up(1, { preVote: true });
    const out = fire(s, 'election');
    expect([s.term, s.role, writes(out)]).toEqual([0, 'follower', []]);
    expect(sends(out, 'RequestVote')[0]!.message).toMatchObject({ pre: true, term: 1 });
    const voter = up(2, { preVote: true });
    say(voter, 3, append(0, 0, 0), 1000);
    expect(notes(say(voter, 1, ask(1, 0, 0, true), T), 'ballot')[0]).toMatchObject({ granted: false, why: 'hears-leader' });
    const yes = sends(say(voter, 1, ask(1, 0, 0, true), 1000 + T), 'Vote')[0]!.message;
    expect([yes.granted, voter.term]).toEqual([true, 0]);
    say(s, 2, yes);
    expect([s.term, s.role]).toEqual([1, 'candidate']);
  });

  it('[RE8] get no vote from the leader or its followers, and do not change their term', () => {
    const s = up(2, { checkQuorum: true });
    say(s, 3, append(1, 0, 0), 1000);
    expect(notes(say(s, 1, ask(9), T), 'ballot')[0]!.why).toBe('hears-leader');
    expect(s.term).toBe(1);
    expect(notes(say(s, 1, ask(9), 1000 + T), 'ballot')[0]!.why).toBe('granted');
    const leader = up(1, { checkQuorum: true });
    elect(leader);
    expect(notes(say(leader, 3, ask(9)), 'ballot')[0]!.why).toBe('hears-leader');
    expect(leader.role).toBe('leader');
  });
});

describe('a leader', () => {
  it('[RE3] steps down on seeing a higher term', () => {
    const s = up(1);
    elect(s);
    say(s, 3, { ...has(s, 0), term: 5 } as RaftMessage);
    expect([s.role, s.term, s.votedFor]).toEqual(['follower', 5, 0]);
  });

  it('[RE7] steps down after a timeout without replies from a majority', () => {
    const s = up(1, { checkQuorum: true });
    elect(s);
    say(s, 2, has(s, 0), 10_000);
    fire(s, 'heartbeat', T);
    expect(s.role).toBe('leader');
    expect(notes(fire(s, 'heartbeat', T + 10_000), 'resign')).toEqual([{ kind: 'resign', term: 1, why: 'no-quorum' }]);
  });
});

describe('a disk', () => {
  it('[RP1] restores the term, vote and log, including overwritten entries', () => {
    const s = up(2, {}, [
      ...recordsOf(2, 3, 1, 1, 2),
      { type: 'term', term: 4, votedFor: 3 },
      { type: 'append', index: 2, term: 4, entry: { type: 'noop' } },
    ]);
    expect([s.term, s.votedFor, s.log.last(), s.log.termAt(2)]).toEqual([4, 3, 2, 4]);
    expect(notes(say(s, 1, ask(4, 9, 9)), 'ballot')[0]!.why).toBe('voted');
  });

  it('[RP2] that is wiped or belongs to another server stops the server from participating', () => {
    for (const records of [[], recordsOf(1, 5, 1)]) {
      const s = up(2, {}, records);
      expect(s.damage).not.toBeNull();
      expect(say(s, 1, ask(9, 9, 9))).toEqual([{ kind: 'ignore', what: 'RequestVote', why: 'damaged' }]);
    }
  });
});
