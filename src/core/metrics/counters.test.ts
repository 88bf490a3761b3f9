// `RunMetricsCollector`, `RunCounters` and `TrendCollector` must agree. A Reject counts in the phase of the message it rejects, and each
// command counts once.
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config.ts';
import { RunMetricsCollector } from './meter.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import { updateRunCounters, makeRunCounters } from './counters.ts';
import { TrendCollector } from './trend.ts';
import { PAXOS_STATE_READER } from '../../protocols/paxos/simulation/paxos-reader.ts';

const WORLDS: readonly (readonly [string, Partial<WorldConfig>])[] = [
  ['time-outs that are too short', { electionTimeoutMicros: 30_000 }],
  ['Basic Paxos under load', { election: 'basic', clients: 16, thinkMicros: 0 }],
  ['a network that loses and repeats', { lossPpm: 100_000, duplicatePpm: 100_000, clients: 8 }],
];

describe('messages and commands', () => {
  it.each(WORLDS)('are counted the same by all counters: %s', (_, change) => {
    const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, ...change } });
    const [meter, counters, trend] = [new RunMetricsCollector(), makeRunCounters(), new TrendCollector()];
    const rejects = { Prepare: 0, Accept: 0 };
    const others = { phase1: 0, phase2: 0 };
    const done = new Set<string>();
    while (world.now < 5_000_000) {
      const record = world.step()!;
      meter.observe(PAXOS_STATE_READER.common(record));
      updateRunCounters(counters, PAXOS_STATE_READER.common(record));
      trend.observe(record, world);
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
    const { bins } = trend.series();
    expect(bins.reduce((sum, b) => sum + b.phase1, 0)).toBe(phase1);
    expect(bins.reduce((sum, b) => sum + b.phase2, 0)).toBe(phase2);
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
