// Definitions of the trend charts: the metrics that each plots, and their text form.
import { formatDuration, formatInteger, type Micros } from '../../../base/index.ts';
import { selectMessageCost, type MetricsTimeBucket, type MomentMetrics, type TrendSeries } from '../../../core/metrics/trend.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LeaderSpan } from '../../../runtime/host/protocol.ts';
import { formatRate } from './model-comparison.ts';

export type TimestampedTrendSeries = TrendSeries & { readonly at: Micros };

/** `of` reads the value from a bin that has lasted for `spanMicros`, and `at` reads it from one moment. */
type TrendLine = { readonly name: string } & (
  | { readonly of: (bin: MetricsTimeBucket, spanMicros: Micros) => number | null }
  | { readonly at: (moment: MomentMetrics) => number | null }
);

export interface TrendChartSpec {
  readonly id: 'rate' | 'latency' | 'unanswered' | 'messages';
  readonly title: string;
  /** The chart's lines, main line first. */
  readonly lines: readonly TrendLine[];
  readonly format: (y: number) => string;
}

/** Fraction of the last time bin that must have elapsed before the bin's values are shown. */
const MIN_ELAPSED_FRACTION = 0.25;

const perCommand = (messages: number, commands: number): number | null => (commands === 0 ? null : messages / commands);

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
      { name: 'all', at: (m) => m.unanswered },
      { name: 'leader’s queue', at: (m) => m.queued },
    ],
    format: formatInteger,
  },
  {
    id: 'messages',
    title: 'Messages per command',
    lines: [
      { name: 'replication', at: ({ cost }) => perCommand(cost.phase2, cost.commands) },
      { name: 'with elections', at: ({ cost }) => perCommand(cost.phase1 + cost.phase2, cost.commands) },
    ],
    format: formatRate,
  },
];

/** Virtual time elapsed within a time bin, or null if it is less than `MIN_ELAPSED_FRACTION` of the bin. */
function elapsedInBin({ binMicros, at }: TimestampedTrendSeries, bin: number): Micros | null {
  const span = Math.min(binMicros, at - bin * binMicros);
  return span < MIN_ELAPSED_FRACTION * binMicros ? null : span;
}

/** `moment` replaces the state at the end of the bin. */
function readLine(line: TrendLine, trend: TimestampedTrendSeries, bin: number, moment = trend.bins[bin]!.end): number | null {
  if ('at' in line) return line.at(moment);
  const span = elapsedInBin(trend, bin);
  return span === null ? null : line.of(trend.bins[bin]!, span);
}

/** A line's value for each bin, with null where there is no data. */
export const metricValuesPerBin = (trend: TimestampedTrendSeries, line: TrendLine): readonly (number | null)[] =>
  trend.bins.map((_, bin) => readLine(line, trend, bin));

export function momentMetricsOf({ clients, nodes, leader, counters }: Frame): MomentMetrics {
  const { phase1, phase2, commands = 0, recent = null } = counters;
  return {
    unanswered: clients.filter(({ state }) => state !== 'idle').length,
    queued: nodes.find(({ id }) => id === leader?.node)?.queued ?? 0,
    cost: selectMessageCost(recent, { phase1, phase2, commands }),
  };
}

/** Index of the bin containing a time, or null if there are no bins. */
export const trendBinAt = ({ bins, binMicros }: TrendSeries, at: Micros): number | null =>
  bins.length === 0 ? null : Math.max(0, Math.min(bins.length - 1, Math.floor(at / binMicros)));

/** Formats a chart's values for one bin, such as `40 ms · p99 45 ms`. `moment` replaces the state at the end of the bin. */
export function formatTrendBin(
  { lines, format }: TrendChartSpec,
  trend: TimestampedTrendSeries,
  bin: number,
  moment?: MomentMetrics,
): string {
  const parts = lines.flatMap((line, i) => {
    const y = readLine(line, trend, bin, moment);
    return y === null ? [] : [i === 0 ? format(y) : `${line.name} ${format(y)}`];
  });
  if (parts.length > 0) return parts.join(' · ');
  return elapsedInBin(trend, bin) === null ? 'no data yet' : 'no replies';
}

/** The last leader within a time range, or 0 if there was none. */
export function lastLeaderInRange(leaderSpans: readonly LeaderSpan[], from: Micros, to: Micros): number {
  return leaderSpans.findLast((r) => r.from < to && (r.to ?? Infinity) > from)?.node ?? 0;
}
