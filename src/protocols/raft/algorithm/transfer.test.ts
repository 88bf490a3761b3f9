import { expect, it } from 'vitest';
import type { RaftEffect } from './effects.ts';
import { raftLeaseExpiry } from './leases.ts';
import { RaftTestCluster, decisionsOfKind, deliverMessage, startTestServer, TEST_ELECTION_TIMEOUT } from './testing.ts';

const stages = (out: readonly RaftEffect[]): string[] => decisionsOfKind(out, 'hand-over').map((n) => n.stage);
const transfer = (c: RaftTestCluster, to: number): string[] => stages(c.deliver(1, { kind: 'transfer', to }));

function write(c: RaftTestCluster): void {
  const message = { type: 'Request', session: 101_000, sequence: 1, operation: { op: 'put', key: 'x', value: '1' }, mode: 'log' } as const;
  c.deliver(1, { kind: 'message', from: 101, message });
}

it('[RT1] replicates the log to the target first, and allows one transfer at a time and only to another member', () => {
  const c = new RaftTestCluster(4);
  c.isolated = [2];
  write(c);
  c.isolated = [];
  expect([1, 4, 2, 3].flatMap((to) => transfer(c, to))).toEqual(['refused', 'refused', 'begun', 'refused']);
  expect([stages(c.fire(1, 'resend', TEST_ELECTION_TIMEOUT / 2)), c.leaders()]).toEqual([['sent'], [2]]);
});

it('[RT2] pre-vote, the quorum check and leases do not delay the election, and a stale TimeoutNow is ignored', () => {
  const c = new RaftTestCluster(3, { preVote: true, checkQuorum: true, leaseMicros: TEST_ELECTION_TIMEOUT });
  transfer(c, 3);
  expect(c.leaders()).toEqual([3]);
  expect(decisionsOfKind(deliverMessage(c.at(2), 1, { type: 'TimeoutNow', term: 1 }), 'start-election')).toEqual([]);
});

it('[RT1] [RT3] after a failed transfer, commands resume but the lease stays revoked', () => {
  const c = new RaftTestCluster(3, { leaseMicros: TEST_ELECTION_TIMEOUT });
  const lease = (): number => raftLeaseExpiry(c.at(1), c.at(1).leadership!, c.now);
  expect(lease()).toBe(TEST_ELECTION_TIMEOUT);
  c.isolated = [2];
  transfer(c, 2);
  write(c);
  expect(c.at(1).log.last()).toBe(1);
  expect(stages(c.fire(1, 'heartbeat', TEST_ELECTION_TIMEOUT))).toEqual(['timed-out']);
  expect([c.at(1).commitIndex, lease()]).toEqual([2, 0]);
});

it('[RT4] the preferred leader takes over once it responds', () => {
  const c = new RaftTestCluster(3, { preferredLeader: 3 });
  c.isolated = [3];
  expect(stages(c.fire(1, 'heartbeat', TEST_ELECTION_TIMEOUT))).toEqual([]);
  c.isolated = [];
  for (let i = 0; i < 2; i++) c.fire(1, 'heartbeat');
  expect([c.leaders(), stages(c.fire(3, 'heartbeat', TEST_ELECTION_TIMEOUT))]).toEqual([[3], []]);
});

it('[RT4] a failed takeover delays the next automatic transfer, but not an operator’s transfer', () => {
  const s = startTestServer(3, { preferredLeader: 3 });
  const elections = (preferred: boolean): number =>
    decisionsOfKind(deliverMessage(s, 1, { type: 'TimeoutNow', term: s.term, ...(preferred && { preferred }) }), 'start-election').length;
  expect([elections(true), elections(true), elections(false)]).toEqual([1, 0, 1]);
});

it('[RT4] failed transfers requested by an operator do not double the wait for the preferred leader', () => {
  const c = new RaftTestCluster(3, { preferredLeader: 3 });
  c.isolated = [2];
  for (let attempt = 0; attempt < 2; attempt++) {
    transfer(c, 2);
    expect(stages(c.fire(1, 'heartbeat', TEST_ELECTION_TIMEOUT))).toEqual(['timed-out']);
  }
  const leaders = Array.from({ length: 20 }, () => {
    c.fire(1, 'heartbeat', TEST_ELECTION_TIMEOUT / 2);
    return c.leaders()[0];
  });
  expect(leaders.slice(-2)).toEqual([1, 3]); // The transfer starts 10 election timeouts after the last failure.
});

it('[RE9] an operator-forced election replaces a live leader unless a lease binds the voters', () => {
  for (const [leaseMicros, leader] of [
    [0, 3],
    [TEST_ELECTION_TIMEOUT, 1],
  ] as const) {
    const c = new RaftTestCluster(3, { preVote: true, checkQuorum: true, leaseMicros });
    c.isolated = [3];
    c.fire(1, 'heartbeat', TEST_ELECTION_TIMEOUT / 2);
    c.isolated = [1];
    c.now = TEST_ELECTION_TIMEOUT;
    c.deliver(3, { kind: 'campaign' });
    expect(c.leaders().at(-1)).toBe(leader);
  }
});
