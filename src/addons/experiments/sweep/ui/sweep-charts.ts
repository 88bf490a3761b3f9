// Builds the chart data of a sweep (measured values, model, previous sweep and Basic Paxos reference), and selects those that lead.
import type { SweepResult } from '../state/sweep-store.ts';
import { sweepQuestionOf } from '../model/sweep-options.ts';
import type { SettingValue, SweepPoint } from '../model/sweep.ts';
import { protocolUsesSetting, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { sampleMean } from '../../../../core/metrics/seed-statistics.ts';
import { hasMeasurableDifference, listMetricSamples, risksWrites, sampleOfPoint, sweepMetrics, type MetricSpec } from './sweep-metrics.ts';

export type SweepChartPoint = readonly [value: SettingValue, y: number | null];

export interface SweepChartData extends Pick<MetricSpec, 'id' | 'title' | 'format' | 'integerTicks'> {
  /** The mean over seeds. */
  readonly measured: readonly SweepChartPoint[];
  /** The lowest and the highest value over seeds, where they differ. */
  readonly ranges: readonly (readonly [value: SettingValue, min: number, max: number])[];
  /** The performance model's prediction, or null if there is none for this metric. */
  readonly model: readonly SweepChartPoint[] | null;
  readonly before: readonly SweepChartPoint[] | null;
  readonly reference: { readonly label: string; readonly places: readonly SweepChartPoint[] } | null;
  /** Upper limit of the y axis. Larger values are drawn at the top edge, labeled with their number. */
  readonly cap: number;
  /** Whether the metric differs measurably between two values of the swept setting. */
  readonly differs: boolean;
}

function meanOfPoint(point: SweepPoint, of: MetricSpec['of']): number | null {
  const sample = sampleOfPoint(point, of);
  return sample.length === 0 ? null : sampleMean(sample);
}

function rangeOfPoint(point: SweepPoint, of: MetricSpec['of']): SweepChartData['ranges'] {
  const sample = sampleOfPoint(point, of);
  const [min, max] = [Math.min(...sample), Math.max(...sample)];
  return min < max ? [[point.value, min, max]] : [];
}

/** The y axis of the message count chart is capped at this multiple of the Basic Paxos message count. */
const MESSAGE_CAP_FACTOR = 3;

export function buildSweepCharts({ sweep, points }: SweepResult, before: SweepResult | null): readonly SweepChartData[] {
  const basic: readonly SweepChartPoint[] = points.map((p) => [p.value, basicMessages(nodesAt(sweep, p.value))]);
  const highest = Math.max(0, ...basic.map(([, y]) => y ?? 0));
  return sweepMetrics(termsOf(sweep.base)).map(({ id, title, format, integerTicks = false, of, model }) => ({
    id,
    title,
    format,
    integerTicks,
    differs: hasMeasurableDifference(listMetricSamples(points, of)),
    measured: points.map((p) => [p.value, meanOfPoint(p, of)] as const),
    ranges: points.flatMap((p) => rangeOfPoint(p, of)),
    model: model === undefined ? null : nullIfNoValues(points.map((p) => [p.value, model(p)] as const)),
    before: before === null ? null : before.points.map((p) => [p.value, meanOfPoint(p, of)] as const),
    reference:
      id === 'messages' && highest > 0 && protocolUsesSetting(sweep.base, 'election') ? { label: 'Basic Paxos', places: basic } : null,
    cap: id === 'messages' && highest > 0 ? MESSAGE_CAP_FACTOR * highest : Infinity,
  }));
}

/** Messages per command in Basic Paxos: two phases, each with a request to and a reply from every other node. */
const basicMessages = (nodes: number): number => 4 * (nodes - 1);
const nodesAt = ({ base, field }: SweepResult['sweep'], value: SettingValue): number =>
  field === 'nodes' ? (value as number) : base.nodes;
const nullIfNoValues = (places: readonly SweepChartPoint[]): readonly SweepChartPoint[] | null =>
  places.some(([, y]) => y !== null) ? places : null;

export interface ChartSelection {
  /** The charts that answer the question about the swept setting. */
  readonly leading: readonly SweepChartData[];
  /** The remaining charts. Those with a measurable difference come first. */
  readonly folded: readonly SweepChartData[];
}

/**
 * Leads with those of the question's charts that have a measurable difference, and with any risk to acknowledged writes. All of the
 * question's charts lead if none of them has a difference, and while the sweep is incomplete, so that they do not move.
 */
export function selectSweepCharts(charts: readonly SweepChartData[], { sweep, points }: SweepResult): ChartSelection {
  const asked = sweepQuestionOf(sweep.field).metrics.map((id) => charts.find((chart) => chart.id === id)!);
  const isComplete = points.length === sweep.values.length;
  const answering = isComplete && asked.some(({ differs }) => differs) ? asked.filter(({ differs }) => differs) : asked;
  const risk = points.some(risksWrites) ? charts.filter(({ id }) => id === 'gone') : [];
  const leading = [...new Set([...answering, ...risk])];
  const folded = charts.filter((chart) => !leading.includes(chart));
  return { leading, folded: folded.toSorted((a, b) => Number(b.differs) - Number(a.differs)) };
}

/** Describes a chart as text, for its accessible label. */
export function describeSweepChart({ title, format, measured }: SweepChartData, formatSetting: (value: SettingValue) => string): string {
  return `${title}: ${measured.map(([value, y]) => `${formatSetting(value)} ${y === null ? 'no value' : format(y)}`).join('; ')}.`;
}
