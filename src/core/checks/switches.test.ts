// Disables each protocol rule in turn. Every invariant listed for that rule must detect the resulting bug on its own.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import type { PaxosRuleSwitch } from '../../protocols/paxos/algorithm/switches.ts';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import type { EventRecord } from '../sim/events.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import { hasLongSearch } from '../../addons/verification/model/search/guided/guided-search.ts';
import { failingRunOf, PAXOS_SAFETY_SWITCHES, PAXOS_VIOLATION_SEEDS } from '../../addons/verification/model/search/known-seeds-testing.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import { paxosCheckTitles } from '../../protocols/paxos/checks/titles.ts';
import { PaxosChecks } from '../../protocols/paxos/checks/paxos-checks.ts';
import type { MultiPaxos } from '../../protocols/paxos/simulation/multi-paxos.ts';

it('[L3] skip-no-op causes a stall, and no violation', { tags: ['slow'] }, () => {
  expect(failingRunOf(18, { switches: ['skip-no-op'] })).toMatchObject({ kind: 'stuck', violation: null, illegalAction: null });
});

describe('every switch of a safety rule causes a detected violation', () => {
  for (const name of PAXOS_SAFETY_SWITCHES)
    for (const [id, seed] of Object.entries(PAXOS_VIOLATION_SEEDS[name].byInvariant))
      it(`${name}: detected by ${id} on its own, in seed ${seed}`, { tags: hasLongSearch(seed) ? ['slow'] : [] }, () => {
        expect(failingRunOf(seed, { switches: [name], only: [id] }).violation?.invariant).toBe(id);
      });

  it('no-drift-bound by I10: a read under an expired lease returns the state before an acknowledged write', { tags: ['slow'] }, () => {
    const found = Array.from({ length: 40 }, (_, i) => staleLeaseRead(i + 1, ['no-drift-bound'])).filter((id) => id === 'I10');
    expect(found.length).toBeGreaterThan(0);
    expect(Array.from({ length: 40 }, (_, i) => staleLeaseRead(i + 1, []))).toEqual(Array.from({ length: 40 }, () => null));
  });

  eachByTier(
    it,
    { slow: (name) => !hasLongSearch(PAXOS_VIOLATION_SEEDS[name].any[0]) },
    PAXOS_SAFETY_SWITCHES,
  )('%s: the first violation names its nodes and two facts in complete sentences', (name) => {
    const seed = PAXOS_VIOLATION_SEEDS[name].any[0];
    const v = failingRunOf(seed, { switches: [name] }).violation!;
    expect(Object.keys(paxosCheckTitles())).toContain(v.invariant);
    expect(v.nodes.length).toBeGreaterThan(0);
    for (const sentence of [v.says, ...v.facts]) expect(sentence).toMatch(/^\S.{10,200}\.$/);
    expect(v.facts[0]).not.toBe(v.facts[1]);
  });
});

/**
 * Partitions a leader with a lease from its peers but not from the client. A new leader acknowledges a write, and then the old leader gets
 * a read. Returns 'I10' if that invariant fired, and null otherwise.
 */
function staleLeaseRead(seed: number, switches: readonly PaxosRuleSwitch[]): string | null {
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
  const world = makePaxosWorld({ config });
  const checks = new PaxosChecks(world);
  let found: string | null = null;
  const observe = (record: EventRecord<MultiPaxos>): void => {
    checks.observe(record, world);
    if (checks.allFound(record.number).some((v) => v.invariant === 'I10')) found = 'I10';
  };
  const runUntil = (holds: () => boolean): void => {
    for (let i = 0; i < 20_000 && !holds(); i++) observe(world.step()!);
  };
  const applyInput = (input: SimulationInput): void => observe(world.apply(input, world.now));
  const idle = (): boolean => world.sessions.every((s) => s.state === 'idle');
  // The node with the slowest clock leads, because its lease lasts longest in real time.
  const slowest = world.nodes.reduce((a, b) => (b.clock.driftPpm < a.clock.driftPpm ? b : a)).id;
  applyInput({ kind: 'campaign', node: slowest });
  runUntil(() => world.nodes.some((n) => n.node.role === 'leader'));
  applyInput({ kind: 'command', operation: { op: 'put', key: 'x', value: 'old' } });
  runUntil(idle);
  const old = world.nodes.find((n) => n.node.role === 'leader')!.id;
  applyInput({ kind: 'partition', groups: [[old], world.nodes.map((n) => n.id).filter((n) => n !== old)] });
  runUntil(() => world.nodes.some((n) => n.id !== old && n.node.role === 'leader'));
  const next = world.nodes.find((n) => n.id !== old && n.node.role === 'leader')?.id ?? old;
  applyInput({ kind: 'command', operation: { op: 'put', key: 'x', value: 'new' }, to: next });
  runUntil(idle);
  applyInput({ kind: 'command', operation: { op: 'get', key: 'x' }, to: old, mode: 'leader-lease' });
  runUntil(idle);
  return found;
}
