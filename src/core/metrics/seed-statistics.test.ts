import { expect, it } from 'vitest';
import { propertySeed } from '../../base/seed-testing.ts';
import { formatDuration } from '../../base/format.ts';
import { makeRandomStream, randomBetween } from '../../base/prng.ts';
import { compareSamples, describeSampleDifferences, formatSampleRange } from './seed-statistics.ts';

/** Returns a constant sample of `n` values, and a second sample whose paired differences have the t statistic `t`. */
function samplesWithT(n: number, t: number): readonly [number[], number[]] {
  const noise = Array.from({ length: n }, (_, i) => [1, -1][i] ?? 0);
  const shift = t * Math.sqrt(2 / (n - 1) / n);
  return [noise.map((value) => 1 + value + shift), noise.map(() => 1)];
}

// Critical values of Student's t for a two-sided test. Five groups have ten pairs, so their level is 0.1 %.
it.each([
  [5, 2, 4.604],
  [6, 2, 4.032],
  [10, 2, 3.25],
  [31, 2, 2.75],
  [10, 5, 4.781],
])('with %i seeds and %i groups, a difference is measurable from t = %f', (n, groups, critical) => {
  expect(compareSamples(...samplesWithT(n, critical - 0.005), groups)).toBe('no-difference');
  const [higher, lower] = samplesWithT(n, critical + 0.005);
  expect([compareSamples(higher, lower, groups), compareSamples(lower, higher, groups)]).toEqual(['higher', 'lower']);
});

it('rarely reports a difference between samples of the same distribution', () => {
  const stream = makeRandomStream(propertySeed(1), 'samples');
  const draw = (): number[] => Array.from({ length: 10 }, () => randomBetween(stream, 200, 400));
  const orders = Array.from({ length: 2_000 }, () => compareSamples(draw(), draw()));
  expect(orders.filter((order) => order !== 'no-difference').length).toBeLessThan(40);
});

const constant = (value: number, seeds = 5): number[] => Array.from({ length: seeds }, () => value);

it('needs five seeds and a difference of 3 %, even without any spread', () => {
  expect(compareSamples(constant(1, 4), constant(9, 4))).toBe('too-few-seeds');
  expect(compareSamples(constant(98), constant(100))).toBe('no-difference');
  expect(compareSamples(constant(0), constant(0))).toBe('no-difference');
  expect(compareSamples(constant(96), constant(100))).toBe('lower');
});

it('describes the spread, and the result for every pair', () => {
  const named = (...values: number[]) => values.map((value, i) => ({ name: 'ABC'[i]!, sample: constant(value) }));
  expect(describeSampleDifferences(named(100, 101, 100))).toBe('no measurable difference');
  expect(describeSampleDifferences(named(100, 200, 101))).toBe('higher in B than in A and C; no measurable difference between A and C');
  expect([formatSampleRange([3, 1, 2], String), formatSampleRange([2, 2], String)]).toEqual(['1 to 3', 'always 2']);
  expect(
    [
      [2_000, 3_000],
      [900, 3_000],
    ].map((sample) => formatSampleRange(sample, formatDuration)),
  ).toEqual(['2 to 3 ms', '900 µs to 3 ms']);
});
