// `RunMetricsCollector` and `RunCounters` must agree. A Reject counts in the phase of the message it rejects, and each
// command counts once.
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config/config.ts';
import { RunMetricsCollector } from './meter.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import { cloneCounters, computeRecentMetrics, makeRunCounters, MAX_REPLY_SAMPLES, updateRunCounters } from './counters.ts';
import { PAXOS_STATE_READER } from '../../protocols/paxos/simulation/paxos-reader.ts';

const WORLDS: readonly (readonly [string, Partial<WorldConfig>])[] = [
  ['time-outs that are too short', { electionTimeoutMicros: 30_000 }],
  ['Basic Paxos under load', { election: 'basic', clients: 16, thinkMicros: 0 }],
  ['a network that loses and repeats', { lossPpm: 100_000, duplicatePpm: 100_000, clients: 8 }],
];

describe('messages and commands', () => {
  it.each(WORLDS)('are counted the same by all counters: %s', { tags: ['slow'] }, (_, change) => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, ...change } });
    const [meter, counters] = [new RunMetricsCollector(), makeRunCounters()];
    const rejects = { Prepare: 0, Accept: 0 };
    const others = { phase1: 0, phase2: 0 };
    const done = new Set<string>();
    while (world.now < 5_000_000) {
      const record = world.step()!;
      meter.observe(PAXOS_STATE_READER.common(record));
      updateRunCounters(counters, PAXOS_STATE_READER.common(record));
      for (const n of record.notes)
        if (n.kind === 'apply') for (const r of n.results) if (!r.repeated) done.add(`${r.session}#${r.sequence}`);
      for (const f of record.sent) {
        if (f.from === f.to) continue;
        const { type } = f.message;
        if (/^(PreVote|PreVoteReply|Prepare|Promise)$/.test(type)) others.phase1++;
        else if (type === 'Accept' || type === 'Accepted') others.phase2++;
        else if (type === 'Reject' && record.happening.kind === 'deliver') {
          const refused = record.happening.flight.message.type;
          if (refused === 'Prepare' || refused === 'Accept') rejects[refused]++;
        }
      }
    }
    const { phase1, phase2 } = meter.messages;
    expect([counters.phase1, counters.phase2]).toEqual([phase1, phase2]);
    expect([phase1, phase2]).toEqual([others.phase1 + rejects.Prepare, others.phase2 + rejects.Accept]);
    expect(counters.messages).toBe(Object.values(meter.messages).reduce((a, b) => a + b, 0));
    expect([counters.commands, meter.totals.commands]).toEqual([done.size, done.size]);
  });

  it('Rejects occur in both phases', () => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, electionTimeoutMicros: 30_000, preVote: false } });
    const refused = new Set<string>();
    while (world.now < 5_000_000) {
      const { happening: h, sent } = world.step()!;
      if (h.kind === 'deliver' && sent.some((f) => f.message.type === 'Reject')) refused.add(h.flight.message.type);
    }
    expect([...refused]).toEqual(expect.arrayContaining(['Prepare', 'Accept']));
  });
});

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
  it('are null before any reply', () => {
    const { world, counters } = run(50);
    expect(computeRecentMetrics(counters, world.now)).toBeNull();
  });

  it('messages, round trips and latency of a stable leader', () => {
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

  it.each(['stop-the-world', 'alpha-window'] as const)('M2, M3: measure how long a reconfiguration pauses commands: %s', (policy) => {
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
    expect(counters.pause?.end).not.toBeNull();
  });

  it('retain the previous samples for comparison when a setting changes', () => {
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

  it('exclude requests that waited for the first election, or that were sent before a setting changed', () => {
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

  it('use a bounded number of samples, and clones are independent', { tags: ['slow'] }, () => {
    const { counters, go: advance } = run(60_000);
    expect(counters.acknowledged).toBeGreaterThan(MAX_REPLY_SAMPLES);
    expect(counters.answers).toHaveLength(MAX_REPLY_SAMPLES);
    const copy = cloneCounters(counters);
    const before = copy.answers.at(-1);
    advance(2_000);
    expect(copy.answers.at(-1)).toBe(before);
    expect(counters.answers.at(-1)).not.toBe(before);
  });

  it('are reset by a setting change', () => {
    const { world, counters } = run(6_000);
    updateRunCounters(counters, PAXOS_STATE_READER.common(world.apply({ kind: 'set', field: 'syncMicros', value: 8_000 }, world.now)));
    expect(computeRecentMetrics(counters, world.now)).toBeNull();
    expect(counters.acknowledged).toBeGreaterThan(0);
  });
});
