import { describe, expect, it } from 'vitest';
import { formatEntry } from '../../../consensus/entry.ts';
import type { RaftEffect } from './effects.ts';
import type { RaftServer } from './server.ts';
import { stepRaftServer } from './step.ts';
import {
  RaftTestCluster,
  runElection,
  makeAppendAck,
  decisionsOfKind,
  deliverMessage,
  fireTimer,
  sentMessages,
  TEST_ELECTION_TIMEOUT,
  startTestServer,
} from './testing.ts';

const stages = (out: readonly RaftEffect[]): string[] => decisionsOfKind(out, 'change').map((n) => n.stage);
const entries = (s: RaftServer): string[] => s.log.from(s.log.floor + 1, 99).map((e) => formatEntry(e.entry));

describe('[RM1] a configuration', () => {
  it('takes effect before it is committed, and is reverted if its entry is overwritten', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [1];
    c.reconfigure([1, 2]);
    expect([c.at(1).commitIndex, c.at(1).log.configuration().members]).toEqual([1, [1, 2]]);
    expect(startTestServer(1, {}, c.disks[0]).log.configuration().members).toEqual([1, 2]);
    c.isolated = [];
    expect(decisionsOfKind(c.fire(2, 'election'), 'use-configuration')).toMatchObject([{ members: [1, 2, 3], reverted: true }]);
    expect(startTestServer(1, {}, c.disks[0]).log.configuration().members).toEqual([1, 2, 3]);
  });

  it('is recovered and installed with a snapshot', () => {
    const c = new RaftTestCluster(4, { checkpointEvery: 2 });
    c.isolated = [3];
    c.reconfigure([1, 2, 3, 4]);
    c.fire(1, 'checkpoint');
    c.isolated = [];
    expect(decisionsOfKind(c.fire(1, 'resend', TEST_ELECTION_TIMEOUT), 'install')).toHaveLength(1);
    for (const s of [c.at(1), c.at(3), startTestServer(3, {}, c.disks[2])])
      expect([entries(s), s.log.configuration().members]).toEqual([[], [1, 2, 3, 4]]);
  });
});

describe('a membership change', () => {
  it('[RM2] takes one log entry if it affects a single server', () => {
    const c = new RaftTestCluster(4);
    expect(c.fire(4, 'election')).toEqual([]);
    expect(stages(c.reconfigure([1, 2, 3, 4]))).toEqual(['asked', 'caught-up', 'done']);
    expect(entries(c.at(4))).toEqual(['∅', '{n1 n2 n3 n4}']);
  });

  it('[RM3] of several servers needs both majorities, and the next leader completes it', () => {
    const c = new RaftTestCluster(5, { members: [1, 2, 3, 4, 5] });
    c.isolated = [3, 4, 5];
    c.reconfigure([1, 2]);
    c.fire(2, 'election');
    expect([c.at(1).commitIndex, c.leaders()]).toEqual([1, []]);
    c.isolated = [1];
    c.fire(2, 'election');
    expect(c.leaders()).toEqual([]);
    c.isolated = [];
    expect(stages(c.fire(2, 'election'))).toEqual(['done', 'removed', 'removed', 'removed']);
    expect(entries(c.at(1))).toEqual(['∅', '{n1 n2 n3 n4 n5}+{n1 n2}', '∅', '{n1 n2}']);
  });

  it('[RM4] is rejected if it changes nothing or the previous change is not committed', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [1];
    expect([[3, 2, 1], [1, 2], [1]].flatMap((members) => stages(c.reconfigure(members)))).toEqual(['refused', 'asked', 'refused']);
    expect(stages(c.deliver(1, { kind: 'cancel-reconfigure' }))).toEqual(['not-cancelled']);
  });

  it('[RM5] waits until the leader has committed an entry of its term', () => {
    const s = startTestServer(1);
    runElection(s);
    stepRaftServer(s, { kind: 'reconfigure', members: [1, 2], policy: 'alpha-window' }, 0);
    expect(entries(s)).toEqual(['∅']);
    for (const from of [2, 3]) deliverMessage(s, from, makeAppendAck(s, 1));
    expect(entries(s)).toEqual(['∅', '{n1 n2}']);
  });

  it('[RM5] sends a new server nothing until the leader has committed an entry of its term', () => {
    const s = startTestServer(1);
    runElection(s);
    const asked = stepRaftServer(s, { kind: 'reconfigure', members: [1, 2, 3, 4], policy: 'alpha-window' }, 0);
    const receivers = (out: readonly RaftEffect[]): number[] => sentMessages(out, 'AppendEntries').map(({ to }) => to);
    expect(receivers([...asked, ...fireTimer(s, 'resend', TEST_ELECTION_TIMEOUT)])).toEqual([2, 3]);
    deliverMessage(s, 2, makeAppendAck(s, 1));
    expect(receivers(deliverMessage(s, 3, makeAppendAck(s, 1)))).toEqual([4]);
  });

  it('[RM6] does not count a member that has not replied since the election', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [1];
    c.fire(2, 'election');
    c.reconfigure([1, 2], 2);
    expect(entries(c.at(2))).toEqual(['∅', '∅']);
    c.isolated = [];
    expect(stages(c.fire(2, 'resend', TEST_ELECTION_TIMEOUT))).toContain('done');
  });

  it('[RM6] with an unresponsive new server can be canceled, and is eventually aborted', () => {
    const c = new RaftTestCluster(3);
    c.reconfigure([1, 2, 3, 4]);
    expect(stages(c.deliver(1, { kind: 'cancel-reconfigure' }))).toEqual(['cancelled']);
    c.reconfigure([1, 2, 3, 4]);
    expect([9 * TEST_ELECTION_TIMEOUT, TEST_ELECTION_TIMEOUT].map((after) => stages(c.fire(1, 'heartbeat', after)))).toEqual([
      [],
      ['aborted'],
    ]);
    expect([entries(c.at(1)), [...c.at(1).leadership!.followers.keys()]]).toEqual([['∅'], [2, 3]]);
  });

  it('[RM6] waits for a majority of the new members', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [2];
    c.fire(1, 'heartbeat', 2 * TEST_ELECTION_TIMEOUT + 1);
    c.reconfigure([1, 2]);
    expect(entries(c.at(1))).toEqual(['∅']);
    c.isolated = [];
    expect(stages(c.fire(1, 'heartbeat'))).toContain('done');
  });
});

describe('a removed server', () => {
  it('[RM7] does not count itself while it leads, and transfers leadership after the commit', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [3];
    c.reconfigure([2, 3]);
    expect([c.at(1).commitIndex, c.leaders()]).toEqual([1, [1]]);
    c.isolated = [];
    c.fire(1, 'resend', TEST_ELECTION_TIMEOUT);
    expect([c.leaders(), c.fire(1, 'election')]).toEqual([[2], []]);
  });

  it('[RM7] is re-elected if no other server has the configuration entry', () => {
    const c = new RaftTestCluster(2, { members: [1, 2] });
    c.isolated = [2];
    c.reconfigure([2]);
    c.servers[0] = startTestServer(1, { members: [1, 2] }, c.disks[0]);
    c.isolated = [];
    expect(decisionsOfKind(c.fire(1, 'election'), 'lead').map((n) => n.quorum)).toEqual([[2], [2]]);
    expect(c.leaders()).toEqual([2]);
  });

  it('[RM8] that missed its removal is notified and stops campaigning without deposing the leader', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [3];
    c.reconfigure([1, 2]);
    c.isolated = [];
    expect(stages(c.fire(3, 'election'))).toEqual(['removed']);
    expect([c.leaders(), c.at(2).term, c.fire(3, 'election')]).toEqual([[1], 1, []]);
  });

  it('[RM8] is not notified of a removal that is not committed', () => {
    const c = new RaftTestCluster(3);
    c.isolated = [2, 3];
    c.reconfigure([1, 2]);
    const out = deliverMessage(c.at(1), 3, { type: 'RequestVote', term: 2, pre: false, lastIndex: 1, lastTerm: 1 });
    expect(decisionsOfKind(out, 'ballot')).toMatchObject([{ granted: false, why: 'not-member' }]);
    expect(sentMessages(out, 'Vote')[0]!.message).not.toHaveProperty('removed');
  });

  it('[RM8] is not confused with a server that a later leader added', () => {
    const out = deliverMessage(new RaftTestCluster(3).at(1), 4, { type: 'RequestVote', term: 3, pre: false, lastIndex: 3, lastTerm: 2 });
    expect(decisionsOfKind(out, 'ballot')[0]!.granted).toBe(true);
  });
});
