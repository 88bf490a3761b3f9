// The queries that are timed in a long run. This file loads no engine, so that it can measure the engine of any checkout.
import type { Timeline } from '../../src/core/history/timeline.ts';
import type * as BenchSections from './bench-sections.ts';

type LongRunSections = Pick<typeof BenchSections, 'limitSamples' | 'measureRandomSeeks' | 'measureNextStep' | 'measureWhy'>;

export const describeRunLength = ({ tipEvent }: Timeline): string => `${(tipEvent / 1e6).toFixed(1)} million events`;

export function measureLongRunQueries(
  { limitSamples, measureRandomSeeks, measureNextStep, measureWhy }: LongRunSections,
  timeline: Timeline,
  params: BenchSections.BenchParams,
): BenchSections.BenchMetric[] {
  const length = describeRunLength(timeline);
  return [
    ...measureRandomSeeks(timeline, length, limitSamples(400, params)),
    ...measureNextStep(timeline, length, limitSamples(400, params)),
    ...measureWhy(timeline, length, limitSamples(60, params)),
  ];
}
