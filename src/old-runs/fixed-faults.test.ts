// Each fault of engine 4 is run on every engine. Engine 4 must keep the fault, and the later engines must not have it.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { runScenario } from '../core/scenario/testing.ts';
import { replayJournal } from '../core/history/replay-journal.ts';
import { makeAnyWorld } from '../core/sim/world.ts';

function run(engine: number, script: string) {
  const result = runScenario(`engine ${engine}\n${script.replaceAll('; ', '\n').replace('\n', '\ntrace none\n')}`);
  if (!result.ok) throw new Error(result.error);
  const { header, journal, events, stuck, violation } = result.value;
  const notes = [...replayJournal(makeAnyWorld(header), journal, events)].flatMap((record) => record.notes);
  return {
    stuck,
    violation,
    elections: notes.filter((n) => n.kind === 'lead').length,
  };
}

const ADD_THREE = 'timeout n1; run until leader n1; command x=1 to n1; add-node; add-node; add-node; run 200ms';
const REPLACE_ALL = `${ADD_THREE}; reconfigure n4 n5 n6 by stop-the-world; run until chosen 2 on n1; partition n1 n2 n3 | n4 n5 n6; run 1s; crash n1; restart n1; run 1s; heal`;

describe('stalls of engine 4', () => {
  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['M6', 'stop-announcing-members', `cluster 3 exact; ${REPLACE_ALL}; run until leader within 5s`],
    [
      'M6',
      'lead-after-removal',
      'cluster 3 load=open rate=200 reads=0%; timeout n1; run 300ms; reconfigure n2 n3; run until leader n2 or leader n3 within 1s',
    ],
    [
      'E6',
      'check-new-members-early',
      `cluster 3 exact; ${ADD_THREE}; reconfigure n2 n4 n5 by stop-the-world; run until proposal 2; run 11ms; crash n1; timeout n2; run until leader n2; run 150ms; expect leader n2`,
    ],
    [
      'RL2',
      'lose-repair',
      'cluster 3 protocol=raft clients=4; timeout n1; run 1s; drop next AppendEntries 70 n1 -> n3; drop next AppendEntries 70 n1 -> n3; run until applied 80 on n3 within 400ms',
    ],
    [
      'RT1',
      'starve-heartbeat-timer',
      'cluster 3 protocol=raft clients=4 reads=100% read-mode=quorum; timeout n1; run 1s; crash n3; transfer to n3; command x=1 to n1; run until acknowledged x=1 within 500ms',
    ],
    ['E9', 'reelect-stuck-candidate', 'cluster 5 election=ble; run 1s; stall n4 10s; crash n5; run until leader within 1600ms'],
    [
      'H1',
      'transfer-without-quorum',
      'cluster 5 quorum1=4 quorum2=2; timeout n1; run 1s; crash n4; crash n5; run 1s; transfer to n2; run 1s; expect leader n1',
    ],
    ['L6', 'flood-resends', 'cluster 5 clients=8 reads=0% bandwidth=10; timeout n1; run until applied 180 on n1 within 3s'],
    ['RE7', 'short-check-quorum', 'cluster 5 protocol=raft delay=110ms client-timeout=2s; run until acknowledged 10 within 10s'],
  ])('[%s] %s', (_rule, _fault, script) => {
    expect(run(4, script)).toMatchObject({ stuck: expect.any(String) });
    for (const engine of [5, 7]) expect(run(engine, script)).toMatchObject({ stuck: null, violation: null });
  });

  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['H3', 'cluster 5 clients=0; timeout n1; run 1s; set sync.n3=500ms; set preferred-leader=3; run 12s'],
    [
      'RT4',
      `cluster 5 protocol=raft clients=0; timeout n1; run 1s; partition n2 | n3 | n4 | n5; ${['n2', 'n3', 'n4', 'n5'].map((n) => `mend n1 -> ${n}; mend ${n} -> n1`).join('; ')}; set preferred-leader=3; run 12s`,
    ],
  ])('[%s] a preferred leader that cannot take over backs off', (_, script) => {
    const before = run(4, script);
    expect(before.elections).toBeGreaterThan(8);
    for (const engine of [5, 7]) expect(run(engine, script).elections).toBeLessThanOrEqual(5);
  });

  it(
    '[H1] a transfer right after two crashes keeps the leader, although the crashed nodes still count as responsive',
    { tags: ['slow'] },
    () => {
      const script = 'cluster 5 quorum1=4 quorum2=2; timeout n1; run 1s; crash n4; crash n5; transfer to n2; run 1s; expect leader n1';
      for (const engine of [5, 7]) expect(run(engine, script).stuck).toBeNull();
    },
  );

  it.each(['lazy', 'basic', 'ble'])('[M6] new members take over in election mode %s', (mode) => {
    const start = 'command x=1 to n1; run until acknowledged x=1; add-node; add-node; add-node; timeout n1; run until leader n1';
    const change = 'reconfigure n4 n5 n6 by stop-the-world; run until chosen 2; partition n1 n2 n3 | n4 n5 n6; run 1s; power failure';
    const script = `cluster 3 exact election=${mode}; ${start}; ${change}; run 1s; heal; command x=2 to n4; run until acknowledged x=2 within 10s`;
    for (const engine of [5, 7]) expect(run(engine, script)).toMatchObject({ stuck: null, violation: null });
  });

  it.each([
    ['the old members stop after the handover', 'command y=1 to n1 7 times; run until handover; crash n1; crash n2; crash n3'],
    ['only one old member is left', 'partition n1 n2 n3 | n4 n5 n6; command y=1 to n1 7 times; run 1s; crash n2; crash n3; heal'],
  ])('[M6] new members learn the slots of an α-window and take over if %s', (_, faults) => {
    const script = `cluster 3 exact; ${ADD_THREE}; reconfigure n4 n5 n6; run 500ms; ${faults}; run until leader within 3s`;
    expect(run(4, script).stuck).not.toBeNull();
    expect(run(5, script)).toMatchObject({ stuck: null, violation: null });
  });

  it('[RT1] Raft transfers the leadership to a new member during a joint configuration', () => {
    const script =
      'cluster 3 exact protocol=raft; timeout n1; run until applied 1 everywhere; add-node; reconfigure n2 n3 n4; run until stored 2 on n4; transfer to n4; run 1s; expect leader n4 and removed n1';
    for (const engine of [5, 7]) expect(run(engine, script).stuck).toBeNull();
  });
});

describe('a late Accept for a chosen slot', () => {
  const script = [
    'cluster 7 exact timeout=5s resend=5s; cut n3 -> n1; timeout n3; run until leader n3; command a=0 to n3; run until chosen 1 on n3',
    'partition n3 | n1 n2 n4 n5 n6 n7; command x=1 to n3; run 30ms',
    // n1 recovers x=1 in slot 2, and only n2 votes for it. n1's request for slot 1 is delayed.
    'partition n1 n2 n3 n5 | n4 n6 n7; timeout n1 ballot 2; run until leader n1; hold CatchUpRequest n1 -> n3',
    'drop Accept 2 n1 -> n3; drop Accept 2 n1 -> n5; run 15ms',
    // n4 proposes y=2 in slot 2, and n5 then gets x=1 chosen there.
    'partition n1 n2 | n3 | n4 n5 n6 n7; timeout n4 ballot 3; run until leader n4; run 30ms',
    'partition n1 n2 n4 | n3 n5 n6 n7; cut n1 -> n4; cut n2 -> n4; cut n4 -> n1; command y=2 to n4; hold next Accept 2 n4 -> n2; cut n4 -> n2',
    'timeout n5 ballot 4; run until applied 2 on n3',
    // n1 learns that its own entry is chosen, and announces the commit index to n2.
    'mend n1 -> n3; mend n3 -> n1; deliver CatchUpRequest n1 -> n3; run 1ms; cut n1 -> n3; run until applied 2 on n2',
    'mend n4 -> n2; deliver Accept 2 n4 -> n2; run 5ms; crash n2; restart n2; run 10ms',
  ].join('; ');

  it('[D7] does not change the entry that a node applies after a restart', () => {
    expect(run(4, script)).toMatchObject({ violation: { invariant: 'I6' } });
    for (const engine of [5, 7]) expect(run(engine, script)).toMatchObject({ stuck: null, violation: null });
  });
});

describe('a follower lease from a leader that is installing a checkpoint', () => {
  const script = [
    'cluster 3 exact checkpoint=1 lease=96ms follower-lease=80ms delay=1ms; timeout n1; run 20ms',
    // n3 misses slot 1, and n2 never learns that its own vote there is chosen.
    'cut n1 -> n3; command x=1 to n1; run until applied 1 on n1; cut n1 -> n2; run 150ms',
    // n3 is elected by all nodes, and installs n1's checkpoint just before n2 asks for a lease.
    'heal; crash n1; restart n1; run 100ms; cut n2 -> n3; timeout n3; run until election n3; mend n2 -> n3',
    'command get x follower-lease to n2; run 50ms',
  ].join('; ');

  it('[Q4] covers the slots in that checkpoint', () => {
    expect(run(4, script)).toMatchObject({ violation: { invariant: 'I10' } });
    for (const engine of [5, 7]) expect(run(engine, script)).toMatchObject({ stuck: null, violation: null });
  });
});
