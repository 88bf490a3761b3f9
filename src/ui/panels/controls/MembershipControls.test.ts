import { describe, expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import type { World } from '../../../core/sim/world.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import '../../../app/features.ts';
import { formatRecordLabel, listDiskFaults } from './DiskFaults.tsx';
import { describePendingMemberChange, validateMemberChange } from '../cluster/member-changes.ts';
import { findMembersWithLostDisks, describeMember } from './MembershipControls.tsx';
import type { MultiPaxos } from '../../../protocols/paxos/simulation/multi-paxos.ts';

const frameOf = (world: World<MultiPaxos>) => buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '');
const startWorld = (change = {}): World<MultiPaxos> => {
  const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, nodes: 3, ...change } });
  for (let i = 0; i < 600; i++) world.step();
  return world;
};
const stepEvents = (world: World<MultiPaxos>, events: number): void => {
  for (let i = 0; i < events; i++) world.step();
};

describe('members', () => {
  test('rejects an invalid membership change with a reason', () => {
    const frame = frameOf(startWorld());
    expect(validateMemberChange([], frame)).toContain('at least one member');
    expect(validateMemberChange([1, 2, 3], frame)).toBe('These are the current members.');
    expect(validateMemberChange([1, 2], frame)).toBe('');
    expect(validateMemberChange([1, 2], { ...frame, leader: null })).toContain('needs a running leader');
  });

  test('adds a node as a learner, promotes it, and removes another', { tags: ['slow'] }, () => {
    const world = startWorld();
    world.apply({ kind: 'add-node' }, world.now);
    let frame = frameOf(world);
    expect(describeMember(frame.nodes[3]!, frame)).toMatch(/^learner: has applied 0 of \d+ slots$/);
    world.apply({ kind: 'reconfigure', members: [1, 2, 4], policy: 'alpha-window' }, world.now);
    frame = frameOf(world);
    expect(describePendingMemberChange(frame)).toContain('n4');
    expect(validateMemberChange([1, 2], frame)).toContain('Another membership change is in progress (rule M7)');
    stepEvents(world, 4_000);
    frame = frameOf(world);
    expect(frame.members).toEqual([1, 2, 4]);
    expect(describePendingMemberChange(frame)).toBe('');
    expect(describeMember(frame.nodes[3]!, frame)).toMatch(/^member/);
    expect(describeMember(frame.nodes[2]!, frame)).toMatch(/^removed/);
  });

  test('reports a member that lost its disk as replaceable', () => {
    const world = startWorld();
    const follower = frameOf(world).nodes.find((n) => n.role !== 'leader')!.id;
    world.apply({ kind: 'crash', node: follower }, world.now);
    world.apply({ kind: 'lose-disk', node: follower }, world.now);
    world.apply({ kind: 'restart', node: follower }, world.now);
    const frame = frameOf(world);
    expect(findMembersWithLostDisks(frame)).toEqual([follower]);
    expect(describeMember(frame.nodes[follower - 1]!, frame)).toContain('disk damaged or lost');
  });
});

describe('disk faults', () => {
  const disabledFaults = (world: World<MultiPaxos>, node: number) =>
    listDiskFaults(frameOf(world).nodes[node - 1]!)
      .filter((f) => f.disabled)
      .map((f) => f.label);

  test('are enabled only when applicable', () => {
    const world = startWorld();
    expect(disabledFaults(world, 2)).toEqual(['Fail battery', 'Lose disk']);
    world.apply({ kind: 'crash', node: 2 }, world.now);
    expect(disabledFaults(world, 2)).toEqual(['Fail battery', 'Crash at a write']);
    const backed = startWorld({ battery: true });
    expect(disabledFaults(backed, 2)).toEqual(['Lose disk']);
    backed.apply({ kind: 'battery-failure', node: 2 }, backed.now);
    expect(disabledFaults(backed, 2)).toEqual(['Fail battery', 'Lose disk']);
  });

  test('formats a short label for a stored row', () => {
    expect(formatRecordLabel({ lsn: 9, text: '{"type":"vote","ballot":{"round":1,"node":5},"slot":7,"entry":{"type":"noop"}}' })).toBe(
      '9: vote in slot 7',
    );
    expect(formatRecordLabel({ lsn: 1, text: '{"type":"identity","node":1,"incarnation":1}' })).toBe('1: identity');
  });

  test('offers to fail an fsync, until one is about to fail', () => {
    const world = startWorld();
    const isDisabled = (): boolean =>
      listDiskFaults(frameOf(world).nodes[1]!).find(({ label }) => label === 'Fail fsync')!.disabled === true;
    expect(isDisabled()).toBe(false);
    world.apply({ kind: 'fail-sync', node: 2 }, world.now);
    expect(isDisabled()).toBe(true);
  });

  test('offers to free a full disk', () => {
    const world = startWorld();
    world.apply({ kind: 'fill-disk', node: 2 }, world.now);
    expect(listDiskFaults(frameOf(world).nodes[1]!)[0]).toMatchObject({ label: 'Free disk space' });
  });
});
