// Table cells that summarize a metric over seeds.
import { capitalize } from '../../../base/format.ts';
import {
  describeSampleDifferences,
  formatSampleRange,
  sampleMean,
  type NamedSample,
  type SeedSample,
} from '../../../core/metrics/seed-statistics.ts';
import type { ReportCell } from './comparison.ts';

/** Shows the mean, with the range below it. */
export const sampleCell = (sample: SeedSample, format: (value: number) => string): ReportCell => ({
  text: format(sampleMean(sample)),
  details: sample.length > 1 ? [formatSampleRange(sample, format)] : [],
});

export const resultCell = (samples: readonly NamedSample[]): ReportCell => ({
  text: capitalize(describeSampleDifferences(samples)),
  isProse: true,
});
