// Definitions of the trend charts: the metrics that each plots, and their text form.
import { formatDuration, formatInteger, type Micros } from '../../../base/index.ts';
import type { MetricsTimeBucket, TrendSeries } from '../../../core/metrics/trend.ts';
import type { LeaderSpan } from '../../../runtime/host/protocol.ts';
import { formatRate } from './model-comparison.ts';

export type TimestampedTrendSeries = TrendSeries & { readonly at: Micros };
type BinMetric = (bin: MetricsTimeBucket, spanMicros: Micros) => number | null;

export interface TrendChartSpec {
  readonly id: 'rate' | 'latency' | 'unanswered' | 'messages';
  readonly title: string;
  /** The chart's lines, main line first. `name` is set only if the chart has several lines. */
  readonly lines: readonly { readonly name: string; readonly of: BinMetric }[];
  readonly format: (y: number) => string;
}

/** Fraction of the last time bin that must have elapsed before the bin's values are shown. */
const MIN_ELAPSED_FRACTION = 0.25;

const perAnswer = (n: number, { answered }: MetricsTimeBucket): number | null => (answered === 0 ? null : n / answered);

export const TREND_CHARTS: readonly TrendChartSpec[] = [
  {
    id: 'rate',
    title: 'Throughput (per second)',
    lines: [
      { name: 'done', of: (b, span) => (b.answered * 1_000_000) / span },
      { name: 'offered', of: (b, span) => (b.offered * 1_000_000) / span },
    ],
    format: formatRate,
  },
  {
    id: 'latency',
    title: 'Latency',
    lines: [
      { name: 'median', of: (b) => b.p50Micros },
      { name: 'p99', of: (b) => b.p99Micros },
    ],
    format: (y) => (y === 0 ? '0' : formatDuration(y)),
  },
  {
    id: 'unanswered',
    title: 'Unanswered commands',
    lines: [
      { name: 'all', of: (b) => b.unanswered },
      { name: 'leader’s queue', of: (b) => b.queued },
    ],
    format: formatInteger,
  },
  {
    id: 'messages',
    title: 'Messages per command',
    lines: [{ name: '', of: (b) => perAnswer(b.phase1 + b.phase2, b) }],
    format: formatRate,
  },
];

/** Virtual time elapsed within a time bin, or null if it is less than `MIN_ELAPSED_FRACTION` of the bin. */
function elapsedInBin({ binMicros, at }: TimestampedTrendSeries, bin: number): Micros | null {
  const span = Math.min(binMicros, at - bin * binMicros);
  return span < MIN_ELAPSED_FRACTION * binMicros ? null : span;
}

/** A metric's value for each bin, with null where there is no data. */
export const metricValuesPerBin = (trend: TimestampedTrendSeries, of: BinMetric): readonly (number | null)[] =>
  trend.bins.map((bin, i) => {
    const span = elapsedInBin(trend, i);
    return span === null ? null : of(bin, span);
  });

/** Index of the bin containing a time, or null if there are no bins. */
export const trendBinAt = ({ bins, binMicros }: TrendSeries, at: Micros): number | null =>
  bins.length === 0 ? null : Math.max(0, Math.min(bins.length - 1, Math.floor(at / binMicros)));

/** Formats a chart's values for one bin, such as `40 ms · p99 45 ms`. */
export function formatTrendBin({ lines, format }: TrendChartSpec, trend: TimestampedTrendSeries, bin: number): string {
  if (elapsedInBin(trend, bin) === null) return 'no data yet';
  const parts = lines.flatMap(({ name, of }, i) => {
    const y = metricValuesPerBin(trend, of)[bin] ?? null;
    return y === null ? [] : [i === 0 ? format(y) : `${name} ${format(y)}`];
  });
  return parts.length === 0 ? 'no replies' : parts.join(' · ');
}

/** The last leader within a time range, or 0 if there was none. */
export function lastLeaderInRange(leaderSpans: readonly LeaderSpan[], from: Micros, to: Micros): number {
  return leaderSpans.findLast((r) => r.from < to && (r.to ?? Infinity) > from)?.node ?? 0;
}
