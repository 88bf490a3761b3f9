import { expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import { makePaxosWorld } from '../../protocols/paxos/simulation/paxos-world.ts';
import { TrendCollector } from './trend.ts';

function collectTrend(until: number, readTimes: readonly number[] = []) {
  const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, clients: 6, thinkMicros: 0, window: 2 } });
  const trend = new TrendCollector();
  let answered = 0;
  for (let pendingReads = [...readTimes]; (world.nextAt() ?? Infinity) <= until;) {
    const record = world.step()!;
    trend.observe(record, world);
    for (const n of record.worldNotes) if (n.kind === 'answered') answered++;
    if (record.at >= (pendingReads[0] ?? Infinity)) {
      trend.series();
      pendingReads = pendingReads.slice(1);
    }
  }
  return { seen: trend.series(), answered };
}

test('limits the number of bins without losing replies', { tags: ['slow'] }, () => {
  for (const until of [200_000, 1_500_000, 9_000_000]) {
    const { seen, answered } = collectTrend(until);
    expect(seen.bins.length).toBeLessThanOrEqual(100);
    expect(seen.bins.reduce((sum, b) => sum + b.answered, 0)).toBe(answered);
    expect(seen.bins.length * seen.binMicros).toBeGreaterThan(until - 100_000);
  }
});

test('is not affected by intermediate reads', { tags: ['slow'] }, () => {
  expect(collectTrend(3_000_000, [100_000, 900_000, 2_000_000]).seen).toEqual(collectTrend(3_000_000).seen);
});

test("reports the offered and unanswered commands, the leader's queue, messages per command and latency", () => {
  const { bins } = collectTrend(4_000_000).seen;
  const bin = bins.at(-2)!;
  expect(bin.end.queued).toBeGreaterThanOrEqual(3);
  expect(bin.end.unanswered).toBe(6);
  expect(Math.abs(bin.offered! - bin.answered)).toBeLessThanOrEqual(6);
  expect(bin.p50Micros).toBeGreaterThan(40_000);
  expect(bin.p99Micros).toBeGreaterThanOrEqual(bin.p50Micros!);
  expect(bin.end.cost.phase2 / bin.end.cost.commands).toBeCloseTo(8, 0);
  expect(bins[0]).toMatchObject({ answered: 0, p50Micros: null, p99Micros: null });
});
