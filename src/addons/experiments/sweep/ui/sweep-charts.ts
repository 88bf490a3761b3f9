// Builds the chart data of a sweep (measured values, model, previous sweep and Basic Paxos reference), and its text summaries.
import { formatWordList, formatDuration, type Terms } from '../../../../base/index.ts';
import type { SweepResult } from '../state/sweep-store.ts';
import { runsOfPoint, type SettingValue, type SweepPoint } from '../model/sweep.ts';
import { formatRate } from '../../../../ui/panels/numbers/model-comparison.ts';
import { protocolUsesSetting, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import {
  compareSamples,
  formatSampleRange,
  MIN_SEEDS,
  sampleMean,
  TOO_FEW_SEEDS_TEXT,
  type SeedSample,
} from '../../../../core/metrics/seed-statistics.ts';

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
}

interface MetricSpec {
  readonly id: string;
  readonly title: string;
  readonly of: (p: SweepPoint) => number | null;
  readonly model?: (p: SweepPoint) => number | null;
  /** Formats a y value with its unit. */
  readonly format: (y: number) => string;
  /** Whether the y axis shows only integer ticks. */
  readonly integerTicks?: boolean;
}

/** Returns a metric's value for each seed that has one. */
export const sampleOfPoint = (point: SweepPoint, of: MetricSpec['of']): SeedSample => runsOfPoint(point).flatMap((run) => of(run) ?? []);

function meanOfPoint(point: SweepPoint, of: MetricSpec['of']): number | null {
  const sample = sampleOfPoint(point, of);
  return sample.length === 0 ? null : sampleMean(sample);
}

function rangeOfPoint(point: SweepPoint, of: MetricSpec['of']): SweepChartData['ranges'] {
  const sample = sampleOfPoint(point, of);
  const [min, max] = [Math.min(...sample), Math.max(...sample)];
  return min < max ? [[point.value, min, max]] : [];
}

const formatLatency = (micros: number): string => (micros === 0 ? '0' : formatDuration(micros));
const percent = (share: number): string => `${Number((share * 100).toPrecision(3))} %`;
const messages = ({ phase1, phase2 }: SweepPoint): number | null => (phase1 === null || phase2 === null ? null : phase1 + phase2);
const modelMessages = ({ model }: SweepPoint): number | null =>
  model.phase1 === null || model.phase2 === null ? null : model.phase1 + model.phase2;

const sweepMetrics = (t: Terms): readonly MetricSpec[] => [
  { id: 'throughput', title: 'Throughput (replies/s)', of: (p) => p.perSecond, model: (p) => p.model.perSecond, format: formatRate },
  { id: 'messages', title: 'Messages per command', of: messages, model: modelMessages, format: formatRate },
  { id: 'p50', title: 'Median latency', of: (p) => p.p50Micros, model: (p) => p.model.latencyMicros, format: formatLatency },
  { id: 'p99', title: '99th percentile latency', of: (p) => p.p99Micros, format: formatLatency },
  { id: 'phase1', title: `${t.phase1} share of messages`, of: (p) => p.phase1Share, model: (p) => modelPhase1Share(p), format: percent },
  { id: 'elections', title: 'Leaders elected', of: (p) => p.elections, format: formatRate, integerTicks: true },
  { id: 'unsynced', title: 'Unsynced records', of: (p) => p.unsynced, format: formatRate },
  { id: 'gone', title: 'Acknowledged writes at risk', of: (p) => p.gone, format: formatRate, integerTicks: true },
];

function modelPhase1Share({ model }: SweepPoint): number | null {
  const { phase1, phase2 } = model;
  if (phase1 === null) return null;
  if (phase2 === null) return phase1 === 0 ? 0 : null;
  return phase1 + phase2 === 0 ? null : phase1 / (phase1 + phase2);
}

/** The y axis of the message count chart is capped at this multiple of the Basic Paxos message count. */
const MESSAGE_CAP_FACTOR = 3;

export function buildSweepCharts({ sweep, points }: SweepResult, before: SweepResult | null): readonly SweepChartData[] {
  const basic: readonly SweepChartPoint[] = points.map((p) => [p.value, basicMessages(nodesAt(sweep, p.value))]);
  const highest = Math.max(0, ...basic.map(([, y]) => y ?? 0));
  return sweepMetrics(termsOf(sweep.base)).map(({ id, of, model, ...style }) => ({
    id,
    ...style,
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

/** The summary names the values at which election messages reach this share of the Phase 1 and Phase 2 messages. */
const CHURN_PHASE1_PERCENT = 40;

/** Summarizes a sweep's results in a few sentences. `format` formats a value of the swept setting. */
export function summarizeSweep({ points }: SweepResult, format: (value: SettingValue) => string): string {
  if (points.length < 2) return '';
  const valuesOf = (some: readonly SweepPoint[]): string => formatWordList(some.map((p) => format(p.value)));
  const churned = points.filter((p) => 100 * (meanOfPoint(p, (run) => run.phase1Share) ?? 0) >= CHURN_PHASE1_PERCENT);
  const atRisk = points.filter((p) => runsOfPoint(p).some((run) => run.gone > 0));
  const sentences = [describeThroughput(points, format)];
  if (churned.length > 0)
    sentences.push(
      `At ${valuesOf(churned)}, elections account for at least ${CHURN_PHASE1_PERCENT} % of the election and replication messages.`,
    );
  if (atRisk.length > 0) sentences.push(`At ${valuesOf(atRisk)}, a power failure could have lost acknowledged writes.`);
  return sentences.join(' ');
}

/** Compares the throughput at each value with the highest mean throughput. */
function describeThroughput(points: readonly SweepPoint[], format: (value: SettingValue) => string): string {
  if (points.flatMap(runsOfPoint).every((run) => run.perSecond === 0)) return 'No command was answered with any of these values.';
  const all = points.map((p) => ({ name: format(p.value), sample: sampleOfPoint(p, (run) => run.perSecond) }));
  const describeRates = (some: typeof all): string => {
    const means = some.map(({ sample }) => sampleMean(sample));
    return `${formatSampleRange(means, formatRate).replace('always ', '')} replies per second`;
  };
  if (all[0]!.sample.length < MIN_SEEDS) return `Throughput: ${describeRates(all)}. ${TOO_FEW_SEEDS_TEXT}`;
  const top = all.reduce((a, b) => (sampleMean(b.sample) > sampleMean(a.sample) ? b : a));
  const lower = all.filter(({ sample }) => compareSamples(sample, top.sample, all.length) === 'lower');
  if (lower.length === 0) return `There is no measurable difference in throughput (${describeRates(all)}).`;
  const namesOf = (some: typeof all): string => formatWordList(some.map(({ name }) => name));
  const tied = all.filter((a) => a !== top && !lower.includes(a));
  const ties = tied.length === 0 ? '' : ` There is no measurable difference from ${top.name} at ${namesOf(tied)}.`;
  return `Throughput is higher at ${top.name} (${describeRates([top])}) than at ${namesOf(lower)} (${describeRates(lower)}).${ties}`;
}

/** Describes a chart as text, for its accessible label. */
export function describeSweepChart({ title, format, measured }: SweepChartData, formatSetting: (value: SettingValue) => string): string {
  return `${title}: ${measured.map(([value, y]) => `${formatSetting(value)} ${y === null ? 'no value' : format(y)}`).join('; ')}.`;
}
