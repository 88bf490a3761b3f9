// The metrics of a sweep, and their samples over seeds.
import { formatDuration, type Terms } from '../../../../base/index.ts';
import { compareSamples, sampleMean, type SeedSample } from '../../../../core/metrics/seed-statistics.ts';
import { formatRate } from '../../../../ui/panels/numbers/model-comparison.ts';
import type { SweepMetricId } from '../model/sweep-options.ts';
import { runsOfPoint, type SettingValue, type SweepPoint } from '../model/sweep.ts';

export interface MetricSpec {
  readonly id: SweepMetricId;
  readonly title: string;
  /** The metric as the singular subject of a sentence. */
  readonly subject: string;
  /** Follows the first figure of a sentence, if `format` gives no unit. */
  readonly unit?: string;
  readonly of: (p: SweepPoint) => number | null;
  readonly model?: (p: SweepPoint) => number | null;
  /** Formats a y value with its unit. */
  readonly format: (y: number) => string;
  /** Whether the y axis shows only integer ticks. */
  readonly integerTicks?: boolean;
}

const formatLatency = (micros: number): string => (micros === 0 ? '0' : formatDuration(micros));
const percent = (share: number): string => `${Number((share * 100).toPrecision(3))} %`;
const messages = ({ phase1, phase2 }: SweepPoint): number | null => (phase1 === null || phase2 === null ? null : phase1 + phase2);
const modelMessages = ({ model }: SweepPoint): number | null =>
  model.phase1 === null || model.phase2 === null ? null : model.phase1 + model.phase2;

function modelPhase1Share({ model }: SweepPoint): number | null {
  const { phase1, phase2 } = model;
  if (phase1 === null) return null;
  if (phase2 === null) return phase1 === 0 ? 0 : null;
  return phase1 + phase2 === 0 ? null : phase1 / (phase1 + phase2);
}

export const sweepMetrics = (t: Terms): readonly MetricSpec[] => [
  {
    id: 'throughput',
    title: 'Throughput (replies/s)',
    subject: 'throughput',
    unit: 'replies per second',
    of: (p) => p.perSecond,
    model: (p) => p.model.perSecond,
    format: formatRate,
  },
  {
    id: 'messages',
    title: 'Messages per command',
    subject: 'the cost of a command',
    unit: 'messages',
    of: messages,
    model: modelMessages,
    format: formatRate,
  },
  {
    id: 'p50',
    title: 'Median latency',
    subject: 'the median latency',
    of: (p) => p.p50Micros,
    model: (p) => p.model.latencyMicros,
    format: formatLatency,
  },
  { id: 'p99', title: '99th percentile latency', subject: 'the 99th percentile latency', of: (p) => p.p99Micros, format: formatLatency },
  {
    id: 'phase1',
    title: `${t.phase1} share of messages`,
    subject: `the ${t.phase1} share of messages`,
    of: (p) => p.phase1Share,
    model: modelPhase1Share,
    format: percent,
  },
  {
    id: 'elections',
    title: 'Leaders elected',
    subject: 'the number of new leaders',
    of: (p) => p.elections,
    format: formatRate,
    integerTicks: true,
  },
  { id: 'unsynced', title: 'Unsynced records', subject: 'the number of unsynced records', of: (p) => p.unsynced, format: formatRate },
  {
    id: 'gone',
    title: 'Acknowledged writes at risk',
    subject: 'the number of acknowledged writes at risk',
    of: (p) => p.gone,
    format: formatRate,
    integerTicks: true,
  },
];

/** Returns a metric's value for each seed that has one. */
export const sampleOfPoint = (point: SweepPoint, of: MetricSpec['of']): SeedSample => runsOfPoint(point).flatMap((run) => of(run) ?? []);

/** Whether a power failure could have lost an acknowledged write with any seed. */
export const risksWrites = (point: SweepPoint): boolean => runsOfPoint(point).some(({ gone }) => gone > 0);

/** A metric at one value of the swept setting. */
export interface MetricSample {
  readonly value: SettingValue;
  readonly sample: SeedSample;
  readonly mean: number;
}

/** Omits a point at which a seed lacks the metric, because samples are compared seed by seed. */
export const listMetricSamples = (points: readonly SweepPoint[], of: MetricSpec['of']): readonly MetricSample[] =>
  points.flatMap((point) => {
    const sample = sampleOfPoint(point, of);
    return sample.length === runsOfPoint(point).length ? { value: point.value, sample, mean: sampleMean(sample) } : [];
  });

/** Whether two of the samples `all` differ measurably. */
export function areDifferent(a: MetricSample, b: MetricSample, all: readonly MetricSample[]): boolean {
  const order = compareSamples(a.sample, b.sample, all.length);
  return order === 'lower' || order === 'higher';
}

export const hasMeasurableDifference = (all: readonly MetricSample[]): boolean =>
  all.some((a, i) => all.slice(i + 1).some((b) => areDifferent(a, b, all)));
