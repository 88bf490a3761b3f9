import { expect, it } from 'vitest';
import type { RaftEffect } from './effects.ts';
import { leaseUntil } from './leases.ts';
import { Cluster, notes, say, T } from './testing.ts';

const stages = (out: readonly RaftEffect[]): string[] => notes(out, 'hand-over').map((n) => n.stage);
const transfer = (c: Cluster, to: number): string[] => stages(c.tell(1, { kind: 'transfer', to }));

function write(c: Cluster): void {
  const message = { type: 'Request', session: 101_000, sequence: 1, operation: { op: 'put', key: 'x', value: '1' }, mode: 'log' } as const;
  c.tell(1, { kind: 'message', from: 101, message });
}

it('[RT1] replicates the log to the target first, and allows one transfer at a time and only to another member', () => {
  const c = new Cluster(4);
  c.cut = [2];
  write(c);
  c.cut = [];
  expect([1, 4, 2, 3].flatMap((to) => transfer(c, to))).toEqual(['refused', 'refused', 'begun', 'refused']);
  expect([stages(c.fire(1, 'resend', T / 2)), c.leaders()]).toEqual([['sent'], [2]]);
});

it('[RT2] pre-vote, the quorum check and leases do not delay the election, and a stale TimeoutNow is ignored', () => {
  const c = new Cluster(3, { preVote: true, checkQuorum: true, leaseMicros: T });
  transfer(c, 3);
  expect(c.leaders()).toEqual([3]);
  expect(notes(say(c.at(2), 1, { type: 'TimeoutNow', term: 1 }), 'start-election')).toEqual([]);
});

it('[RT1] [RT3] after a failed transfer, commands resume but the lease stays revoked', () => {
  const c = new Cluster(3, { leaseMicros: T });
  const lease = (): number => leaseUntil(c.at(1), c.at(1).leadership!, c.now);
  expect(lease()).toBe(T);
  c.cut = [2];
  transfer(c, 2);
  write(c);
  expect(c.at(1).log.last()).toBe(1);
  expect(stages(c.fire(1, 'heartbeat', T))).toEqual(['timed-out']);
  expect([c.at(1).commitIndex, lease()]).toEqual([2, 0]);
});

it('[RT4] the preferred leader takes over once it responds', () => {
  const c = new Cluster(3, { preferredLeader: 3 });
  c.cut = [3];
  expect(stages(c.fire(1, 'heartbeat', T))).toEqual([]);
  c.cut = [];
  for (let i = 0; i < 2; i++) c.fire(1, 'heartbeat');
  expect([c.leaders(), stages(c.fire(3, 'heartbeat', T))]).toEqual([[3], []]);
});

it('[RE9] an operator-forced election replaces a live leader unless a lease binds the voters', () => {
  for (const [leaseMicros, leader] of [
    [0, 3],
    [T, 1],
  ] as const) {
    const c = new Cluster(3, { preVote: true, checkQuorum: true, leaseMicros });
    c.cut = [3];
    c.fire(1, 'heartbeat', T / 2);
    c.cut = [1];
    c.now = T;
    c.tell(3, { kind: 'campaign' });
    expect(c.leaders().at(-1)).toBe(leader);
  }
});
