import { describe, expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '../sim/config.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import { cloneCounters, updateRunCounters, makeRunCounters, MAX_REPLY_SAMPLES } from './counters.ts';
import { computeRecentMetrics } from './recent-metrics.ts';
import { PAXOS_STATE_READER } from '../../protocols/paxos/simulation/paxos-reader.ts';

const run = (events: number) => {
  const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, thinkMicros: 0, jitterMicros: 0 } });
  const counters = makeRunCounters();
  const advance = (more: number): void => {
    for (let i = 0; i < more; i++) updateRunCounters(counters, PAXOS_STATE_READER.common(world.step()!));
  };
  advance(events);
  return { world, counters, go: advance };
};

describe('recent performance metrics', () => {
  test('are null before any reply', () => {
    const { world, counters } = run(50);
    expect(computeRecentMetrics(counters, world.now)).toBeNull();
  });

  test('messages, round trips and latency of a stable leader', () => {
    const { world, counters } = run(6_000);
    const f = computeRecentMetrics(counters, world.now)!;
    expect(f.answers).toBe(Math.min(MAX_REPLY_SAMPLES, counters.acknowledged));
    expect(f.phase1).toBe(0);
    expect(f.phase2 / f.commands).toBeCloseTo(2 * (DEFAULT_CONFIG.nodes - 1), 0);
    expect(f.phase2Rounds).toBe(f.commands);
    // Commit latency includes a client round trip, a replication round trip and one disk sync.
    expect(f.p50Micros).toBeGreaterThan(40_000);
    expect(f.p99Micros).toBeGreaterThanOrEqual(f.p50Micros);
    expect(f.reads.map((r) => r.mode)).toEqual(['log']);
  });

  test.each(['stop-the-world', 'alpha-window'] as const)('M2, M3: measure how long a reconfiguration pauses commands: %s', (policy) => {
    const { world, counters, go: advance } = run(2_000);
    expect(counters.pauseMicros).toBeNull();
    updateRunCounters(counters, PAXOS_STATE_READER.common(world.apply({ kind: 'add-node' }, world.now)));
    updateRunCounters(
      counters,
      PAXOS_STATE_READER.common(world.apply({ kind: 'reconfigure', members: [1, 2, 3, 4, 5, 6], policy }, world.now)),
    );
    advance(2_000);
    if (policy === 'alpha-window') expect(counters.pauseMicros).toBe(0);
    // Requests are blocked for at least the round trip that commits the new configuration.
    else expect(counters.pauseMicros).toBeGreaterThan(2 * DEFAULT_CONFIG.delayMicros);
    expect(counters.drainingSince).toBeNull();
  });

  test('retain the previous samples for comparison when a setting changes', () => {
    const { world, counters, go: advance } = run(4_000);
    const set = (value: number): void => {
      updateRunCounters(counters, PAXOS_STATE_READER.common(world.apply({ kind: 'set', field: 'syncMicros', value }, world.now)));
    };
    const previous = computeRecentMetrics(counters, world.now)!;
    set(20_000);
    set(40_000);
    expect([counters.answers.length, counters.changedAt]).toEqual([0, world.now]);
    expect(computeRecentMetrics({ answers: counters.before }, counters.changedAt)).toEqual(previous);
    advance(2_000);
    expect(computeRecentMetrics(counters, world.now)!.p50Micros).toBeGreaterThan(previous.p50Micros + 30_000);
  });

  test('exclude requests that waited for the first election, or that were sent before a setting changed', () => {
    const { world, counters, go: advance } = run(2_000);
    const setDelay = (value: number): void =>
      updateRunCounters(counters, PAXOS_STATE_READER.common(world.apply({ kind: 'set', field: 'delayMicros', value }, world.now)));
    const longestLatency = (): number => Math.max(...counters.answers.map((a) => a.afterMicros));
    expect(longestLatency()).toBeGreaterThan(DEFAULT_CONFIG.electionTimeoutMicros);
    expect(computeRecentMetrics(counters, world.now)!.p99Micros).toBeLessThan(70_000);
    setDelay(1_000);
    advance(500);
    expect(longestLatency()).toBeGreaterThan(10_000);
    expect(computeRecentMetrics(counters, world.now)!.p99Micros).toBeLessThan(10_000);
  });

  test('use a bounded number of samples, and clones are independent', () => {
    const { counters, go: advance } = run(60_000);
    expect(counters.acknowledged).toBeGreaterThan(MAX_REPLY_SAMPLES);
    expect(counters.answers).toHaveLength(MAX_REPLY_SAMPLES);
    const copy = cloneCounters(counters);
    const before = copy.answers.at(-1);
    advance(2_000);
    expect(copy.answers.at(-1)).toBe(before);
    expect(counters.answers.at(-1)).not.toBe(before);
  });

  test('are reset by a setting change', () => {
    const { world, counters } = run(6_000);
    updateRunCounters(counters, PAXOS_STATE_READER.common(world.apply({ kind: 'set', field: 'syncMicros', value: 8_000 }, world.now)));
    expect(computeRecentMetrics(counters, world.now)).toBeNull();
    expect(counters.acknowledged).toBeGreaterThan(0);
  });
});
