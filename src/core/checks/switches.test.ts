// For every rule switch, each listed invariant must detect the bug on its own.
import { describe, expect, it } from 'vitest';
import { SWITCH_NAMES, type SwitchName } from '../../protocols/paxos/algorithm/switches.ts';
import { DEFAULT_CONFIG } from '../sim/config.ts';
import type { EventRecord } from '../sim/events.ts';
import type { Input } from '../sim/inputs.ts';
import { PAXOS_SEEDS } from '../search/known-seeds-testing.ts';
import { runSeed, SEARCH_DEFAULTS } from '../search/run-seed.ts';
import { makeWorld } from '../sim/world.ts';
import { CHECK_TITLES, Checks } from '../../protocols/paxos/checks/checks.ts';

describe('every switch is caught', () => {
  for (const name of SWITCH_NAMES)
    it.each(Object.entries(PAXOS_SEEDS[name].byInvariant))(`${name}: by %s alone, in seed %i`, (id, seed) => {
      expect(runSeed(seed, { ...SEARCH_DEFAULTS, switches: [name], only: [id] }).violation?.invariant).toBe(id);
    });

  it('no-drift-bound by I10: a read under an expired lease returns the state before an acknowledged write', () => {
    const found = Array.from({ length: 40 }, (_, i) => staleLeaseRead(i + 1, ['no-drift-bound'])).filter((id) => id === 'I10');
    expect(found.length).toBeGreaterThan(0);
    expect(Array.from({ length: 40 }, (_, i) => staleLeaseRead(i + 1, []))).toEqual(Array.from({ length: 40 }, () => null));
  });

  it('the first violation names its nodes and two facts in complete sentences', () => {
    for (const name of SWITCH_NAMES) {
      const seed = PAXOS_SEEDS[name].any[0];
      const v = runSeed(seed, { ...SEARCH_DEFAULTS, switches: [name] }).violation!;
      expect(Object.keys(CHECK_TITLES)).toContain(v.invariant);
      expect(v.nodes.length).toBeGreaterThan(0);
      for (const sentence of [v.says, ...v.facts]) expect(sentence).toMatch(/^\S.{10,200}\.$/);
      expect(v.facts[0]).not.toBe(v.facts[1]);
    }
  });
});

/**
 * Partitions a leader with a lease from its peers but not from the client. A new leader acknowledges a write, and then the old leader gets
 * a read. Returns 'I10' if that invariant fired, and null otherwise.
 */
function staleLeaseRead(seed: number, switches: readonly SwitchName[]): string | null {
  const config = {
    ...DEFAULT_CONFIG,
    seed,
    switches,
    nodes: 3,
    clients: 0,
    driftPpm: 400_000,
    leaseMicros: 300_000,
    heartbeatMicros: 20_000,
    electionTimeoutMicros: 30_000,
    checkQuorum: false, // Otherwise the leader would step down before its lease expires.
  };
  const world = makeWorld({ config });
  const checks = new Checks(world);
  let found: string | null = null;
  const see = (record: EventRecord): void => {
    checks.observe(record, world);
    if (checks.allFound(record.number).some((v) => v.invariant === 'I10')) found = 'I10';
  };
  const until = (holds: () => boolean): void => {
    for (let i = 0; i < 20_000 && !holds(); i++) see(world.step()!);
  };
  const say = (input: Input): void => see(world.apply(input, world.now));
  const idle = (): boolean => world.sessions.every((s) => s.state === 'idle');
  // The node with the slowest clock leads, because its lease lasts longest in real time.
  const slowest = world.nodes.reduce((a, b) => (b.clock.driftPpm < a.clock.driftPpm ? b : a)).id;
  say({ kind: 'campaign', node: slowest });
  until(() => world.nodes.some((n) => n.node.role === 'leader'));
  say({ kind: 'command', operation: { op: 'put', key: 'x', value: 'old' } });
  until(idle);
  const old = world.nodes.find((n) => n.node.role === 'leader')!.id;
  say({ kind: 'partition', groups: [[old], world.nodes.map((n) => n.id).filter((n) => n !== old)] });
  until(() => world.nodes.some((n) => n.id !== old && n.node.role === 'leader'));
  const next = world.nodes.find((n) => n.id !== old && n.node.role === 'leader')?.id ?? old;
  say({ kind: 'command', operation: { op: 'put', key: 'x', value: 'new' }, to: next });
  until(idle);
  say({ kind: 'command', operation: { op: 'get', key: 'x' }, to: old, mode: 'leader-lease' });
  until(idle);
  return found;
}
