// The statistical rule that decides whether two configurations differ. Compare, What if and Measure all use it. A sample holds one value
// per seed, and the samples of a comparison list the same seeds in the same order.
import { formatWordList } from '../../base/index.ts';

export type SeedSample = readonly number[];

/** With fewer seeds, values can agree by chance and so hide their spread. */
export const MIN_SEEDS = 5;
const SIGNIFICANCE_PERCENT = 1;
/** The simulator has so little noise that the test alone would report differences too small to matter. */
const MIN_DIFFERENCE_PERCENT = 3;

export const SEED_RULE_TEXT = `A difference is measurable if the means are at least ${MIN_DIFFERENCE_PERCENT} % apart and a paired t-test over at least ${MIN_SEEDS} seeds is significant at the ${SIGNIFICANCE_PERCENT} % level, corrected for the number of pairs compared.`;
export const TOO_FEW_SEEDS_TEXT = `At least ${MIN_SEEDS} seeds are needed to tell a difference from chance.`;

export type SampleOrder = 'lower' | 'higher' | 'no-difference' | 'too-few-seeds';

export const sampleMean = (sample: SeedSample): number => sample.reduce((sum, value) => sum + value, 0) / sample.length;

/** Whether two means are too close to count as different, whatever the spread of their samples. */
export const isNegligibleDifference = (a: number, b: number): boolean =>
  a === b || 100 * Math.abs(a - b) < MIN_DIFFERENCE_PERCENT * Math.max(a, b);

export const NOTABLE_RATIO = 1.15;

/** Whether the values are so far apart that a chart or the board shows it. For such values, a failed t-test is called inconclusive. */
export const isNotableDifference = (values: readonly number[]): boolean => Math.max(...values) > NOTABLE_RATIO * Math.min(...values);

/**
 * Returns the order of `a` relative to `b`. `groups` is the number of samples from which the two were picked: the significance level is
 * divided by the number of pairs among them (Bonferroni correction).
 */
export function compareSamples(a: SeedSample, b: SeedSample, groups = 2): SampleOrder {
  const n = a.length;
  if (n < MIN_SEEDS) return 'too-few-seeds';
  const differences = a.map((value, i) => value - b[i]!);
  const mean = sampleMean(differences);
  if (mean === 0 || isNegligibleDifference(sampleMean(a), sampleMean(b))) return 'no-difference';
  const variance = (sampleMean(differences.map((d) => (d - mean) * (d - mean))) * n) / (n - 1);
  const p = twoSidedPValue(Math.abs(mean) / Math.sqrt(variance / n), n - 1);
  const pairs = (groups * (groups - 1)) / 2;
  if (100 * p * pairs > SIGNIFICANCE_PERCENT) return 'no-difference';
  return mean < 0 ? 'lower' : 'higher';
}

/** The series below converges too slowly for a smaller t statistic, which is never significant at the 10 % level. */
const MIN_T = 1.6;
const SERIES_TERMS = 1_000;

// Student's t-distribution: the remainder of the series 26.7.3 and 26.7.4 in Abramowitz and Stegun. It needs no trigonometric functions,
// whose results differ between JavaScript engines. `t` may be infinite.
function twoSidedPValue(t: number, degrees: number): number {
  if (t < MIN_T) return 1;
  const cosSquared = degrees / (degrees + t * t);
  const isOdd = degrees % 2 === 1;
  let [sum, term] = [0, isOdd ? (2 / Math.PI) * Math.sqrt(cosSquared) : 1];
  for (let power = isOdd ? 1 : 0; power < degrees + 2 * SERIES_TERMS; power += 2) {
    if (power >= degrees) sum += term;
    term *= (cosSquared * (power + 1)) / (power + 2);
  }
  return Math.sqrt(1 - cosSquared) * sum;
}

/** Formats the lowest and the highest value, as in `20 to 31 ms`. */
export function formatSampleRange(sample: SeedSample, format: (value: number) => string): string {
  const [min, max] = [format(Math.min(...sample)), format(Math.max(...sample))];
  if (min === max) return `always ${min}`;
  const [number, unit] = min.split(' ');
  return `${unit !== undefined && max.endsWith(` ${unit}`) ? number! : min} to ${max}`;
}

export interface NamedSample {
  readonly name: string;
  readonly sample: SeedSample;
}

/** States the result for every pair, as in `higher in A than in B and C; no measurable difference between B and C`. */
export function describeSampleDifferences(all: readonly NamedSample[]): string {
  if (all[0]!.sample.length < MIN_SEEDS) return 'too few seeds to tell';
  const namesWithOrder = (a: NamedSample, others: readonly NamedSample[], order: SampleOrder): string[] =>
    others.filter((b) => compareSamples(a.sample, b.sample, all.length) === order).map((b) => b.name);
  const differences = all.flatMap((a) => {
    const lower = namesWithOrder(a, all, 'higher');
    return lower.length === 0 ? [] : [`higher in ${a.name} than in ${formatWordList(lower)}`];
  });
  if (differences.length === 0) return 'no measurable difference';
  const ties = all.flatMap((a, i) =>
    namesWithOrder(a, all.slice(i + 1), 'no-difference').map((name) => `no measurable difference between ${a.name} and ${name}`),
  );
  return [...differences, ...ties].join('; ');
}
