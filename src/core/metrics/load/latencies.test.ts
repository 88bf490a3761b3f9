import { expect, it } from 'vitest';
import { makeRandomStream, randomBetween } from '../../../base/index.ts';
import { propertySeed } from '../../../base/seed-testing.ts';
import { findMedianLatency, groupLatencies } from './latencies.ts';

const ascending = (latencies: readonly number[]): number[] => latencies.toSorted((a, b) => a - b);

it('the median of uneven bins is at most 3% below that of all their replies', () => {
  const stream = makeRandomStream(propertySeed(1), 'latencies');
  for (let run = 0; run < 100; run++) {
    const bins = Array.from({ length: 8 }, () => {
      const scale = 10 ** randomBetween(stream, 3, 6);
      return Array.from({ length: randomBetween(stream, 1, 60) }, () => randomBetween(stream, scale, 2 * scale));
    });
    const all = ascending(bins.flat());
    const share = findMedianLatency(bins.flatMap((bin) => groupLatencies(ascending(bin))))! / all[all.length >> 1]!;
    expect(share).toBeGreaterThanOrEqual(1 / 1.03);
    expect(share).toBeLessThanOrEqual(1);
  }
});

it('there is no median without replies', () => {
  expect(findMedianLatency([])).toBeNull();
});
