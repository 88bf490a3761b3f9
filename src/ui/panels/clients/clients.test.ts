import { describe, expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { describeEvent } from '../../../core/narration/describe.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import {
  parseCommandFields,
  validateKey,
  validateValue,
  validateCasVersion,
  describeMissingLease,
  updateRecentCommands,
  MAX_RECENT_COMMANDS,
  describeCommandStatus,
  type RecentCommand,
} from './CommandForm.tsx';
import type { ClientReply } from '../../../core/narration/client-reply.ts';

describe('command form input', () => {
  test('parses into an operation', () => {
    expect(parseCommandFields({ op: 'put', key: 'x', value: '4', expect: '' })).toEqual({
      ok: true,
      value: { op: 'put', key: 'x', value: '4' },
    });
    expect(parseCommandFields({ op: 'get', key: 'x', value: '', expect: '' })).toEqual({ ok: true, value: { op: 'get', key: 'x' } });
    expect(parseCommandFields({ op: 'cas', key: 'x', value: '4', expect: '2' })).toEqual({
      ok: true,
      value: { op: 'cas', key: 'x', value: '4', expect: 2 },
    });
  });

  test('is rejected with a description of valid input', () => {
    expect(validateKey('')).toBe('Enter a key of 1 to 16 characters.');
    expect(validateKey('a'.repeat(17))).toBe('Enter a key of at most 16 characters. This one has 17.');
    expect(validateKey('a b')).toBe('Enter a key without spaces.');
    expect(validateValue('v'.repeat(65))).toBe('Enter a value of at most 64 characters. This one has 65.');
    expect(validateCasVersion('two')).toContain('a whole number');
    expect(validateCasVersion('0')).toBe('');
    expect(parseCommandFields({ op: 'cas', key: 'x', value: '4', expect: '-1' }).ok).toBe(false);
  });
});

describe('recent commands', () => {
  test('go from waiting to answered, and are dropped after seeking back before them', () => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, clients: 0 } });
    for (let i = 0; i < 300; i++) world.step();
    const early = buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '');
    let recent: readonly RecentCommand[] = [];
    const refresh = (): void => {
      recent = updateRecentCommands(recent, buildViewFrame(world, { firstSlot: null, slots: 8 }, null, ''));
    };
    world.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: '4' } }, world.now);
    refresh();
    expect(recent).toMatchObject([{ operation: 'x=4', state: 'waiting' }]);
    for (let i = 0; i < 400; i++) world.step();
    refresh();
    expect(recent.map(describeCommandStatus)).toEqual(['done, version 1']);
    world.apply({ kind: 'command', operation: { op: 'get', key: 'x' } }, world.now);
    refresh();
    expect(recent.map((r) => r.operation)).toEqual(['x?', 'x=4']);
    for (let i = 0; i < 400; i++) world.step();
    refresh();
    expect(describeCommandStatus(recent[0]!)).toBe('x is 4, version 1');
    expect(updateRecentCommands(recent, early)).toEqual([]);
  });

  test('reports the mode of a read, and the age of a stale read', () => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, clients: 0 } });
    for (let i = 0; i < 300; i++) world.step();
    world.apply({ kind: 'command', operation: { op: 'get', key: 'x' }, to: 2, mode: 'stale' }, world.now);
    let reply: ClientReply | undefined;
    for (let i = 0; i < 100 && reply === undefined; i++) reply = describeEvent(world.step()!, world).reply;
    const read = updateRecentCommands([], buildViewFrame(world, { firstSlot: null, slots: 8 }, null, ''))[0]!;
    expect(read).toMatchObject({ operation: 'x?', state: 'answered', mode: 'stale', reply: undefined });
    expect(describeCommandStatus({ ...read, reply })).toBe('x is absent, according to that node’s local copy');
    reply = { operation: { op: 'get', key: 'x' }, result: { value: 'Dr. No', version: 1 }, entriesBehind: 1 };
    expect(describeCommandStatus({ ...read, reply })).toBe('x is Dr. No, version 1; at least 1 slot behind');
  });

  test('explains the fallback when the world has no leases', () => {
    expect(describeMissingLease('leader-lease', false, false)).toContain('Leases are off');
    expect(describeMissingLease('follower-lease', true, false)).toContain('Follower leases are off');
    expect(describeMissingLease('follower-lease', true, true)).toBe('');
    expect(describeMissingLease('quorum', false, false)).toBe('');
  });

  test('returns the same array if nothing changed', () => {
    const world = makePaxosWorld({ config: DEFAULT_CONFIG });
    const frame = buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '');
    const recent: readonly RecentCommand[] = [];
    expect(updateRecentCommands(recent, frame)).toBe(recent);
  });

  test('are limited in number and have a status text', () => {
    const makeCommand = (n: number): RecentCommand => ({
      id: `you#${n}`,
      operation: 'x?',
      state: 'answered',
      since: n,
      to: 1,
      attempt: 1,
      session: 1,
      reply: undefined,
    });
    const many = Array.from({ length: 20 }, (_, i) => makeCommand(20 - i));
    expect(updateRecentCommands(many, { clients: [], at: 100 })).toHaveLength(MAX_RECENT_COMMANDS);
    expect(describeCommandStatus({ ...makeCommand(1), state: 'unknown', to: 2, attempt: 3 })).toBe(
      'outcome unknown: timed out, retrying at n2 (attempt 3)',
    );
  });
});
