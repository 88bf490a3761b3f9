// Builds the chart data of a sweep (measured values, model, previous sweep and Basic Paxos reference), and its text summaries.
import { formatWordList, formatDuration } from '../../../base/format.ts';
import type { SweepResult } from '../state/sweep-store.ts';
import type { SettingValue, SweepPoint } from '../model/sweep.ts';
import { formatInteger } from '../../../base/units.ts';
import { formatRate } from '../../../ui/panels/numbers/model-comparison.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { protocolUiTextsOf, protocolUsesSetting } from '../../../protocols/catalog.ts';

export type SweepChartPoint = readonly [value: SettingValue, y: number | null];

export interface SweepChartData {
  readonly id: string;
  readonly title: string;
  /** Formats a y value with its unit. */
  readonly format: (y: number) => string;
  readonly measured: readonly SweepChartPoint[];
  /** The performance model's prediction, or null if there is none for this metric. */
  readonly model: readonly SweepChartPoint[] | null;
  readonly before: readonly SweepChartPoint[] | null;
  readonly reference: { readonly label: string; readonly places: readonly SweepChartPoint[] } | null;
  /** Upper limit of the y axis. Larger values are drawn at the top edge, labeled with their number. */
  readonly cap: number;
  /** Whether the y axis shows only integer ticks. */
  readonly integerTicks: boolean;
}

interface MetricSpec {
  readonly id: string;
  readonly title: string;
  readonly of: (p: SweepPoint) => number | null;
  readonly model?: (p: SweepPoint) => number | null;
  readonly format: (y: number) => string;
  readonly integerTicks?: boolean;
}

const formatLatency = (micros: number): string => (micros === 0 ? '0' : formatDuration(micros));
const percent = (share: number): string => `${Number((share * 100).toPrecision(3))} %`;
const messages = ({ phase1, phase2 }: SweepPoint): number | null => (phase1 === null || phase2 === null ? null : phase1 + phase2);
const modelMessages = ({ model }: SweepPoint): number | null =>
  model.phase1 === null || model.phase2 === null ? null : model.phase1 + model.phase2;

const sweepMetrics = (t: ProtocolUiStrings): readonly MetricSpec[] => [
  { id: 'throughput', title: 'Answers per second', of: (p) => p.perSecond, model: (p) => p.model.perSecond, format: formatRate },
  { id: 'messages', title: 'Messages per command', of: messages, model: modelMessages, format: formatRate },
  { id: 'p50', title: 'Latency, half within', of: (p) => p.p50Micros, model: (p) => p.model.latencyMicros, format: formatLatency },
  { id: 'p99', title: 'Latency, 99 % within', of: (p) => p.p99Micros, format: formatLatency },
  { id: 'phase1', title: `${t.phase1} share of messages`, of: (p) => p.phase1Share, model: (p) => modelPhase1Share(p), format: percent },
  { id: 'elections', title: 'Leaders elected', of: (p) => p.elections, format: formatInteger, integerTicks: true },
  { id: 'unsynced', title: 'A crash takes, records', of: (p) => p.unsynced, format: formatRate },
  { id: 'gone', title: 'Answered, and gone', of: (p) => p.gone, format: formatInteger, integerTicks: true },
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
  return sweepMetrics(protocolUiTextsOf(sweep.base)).map(({ id, title, of, model, format, integerTicks = false }) => ({
    id,
    title,
    format,
    integerTicks,
    measured: points.map((p) => [p.value, of(p)] as const),
    model: model === undefined ? null : nullIfNoValues(points.map((p) => [p.value, model(p)] as const)),
    before: before === null ? null : before.points.map((p) => [p.value, of(p)] as const),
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

/** If Phase 1 reaches this share of all messages, elections are considered to cost as much as commands. */
const CHURN_PHASE1_SHARE = 0.4;

/** Summarizes a sweep's results in a few sentences. `format` formats a value of the swept setting. */
export function summarizeSweep({ sweep, points }: SweepResult, format: (value: SettingValue) => string): string {
  if (points.length < 2) return '';
  const byRate = [...points].sort((a, b) => b.perSecond - a.perSecond);
  const [highest, lowest] = [byRate[0]!, byRate.at(-1)!];
  const churned = points.filter((p) => (p.phase1Share ?? 0) >= CHURN_PHASE1_SHARE);
  const gone = points.filter((p) => p.gone > 0);
  const sentences = [
    highest.perSecond < lowest.perSecond * 1.05
      ? `Throughput hardly changes: ${formatRate(lowest.perSecond)} to ${formatRate(highest.perSecond)} answers a second.`
      : `Most answers at ${format(highest.value)}: ${formatRate(highest.perSecond)} a second; fewest at ${format(lowest.value)}: ${formatRate(lowest.perSecond)}.`,
  ];
  if (churned.length > 0)
    sentences.push(
      `At ${formatWordList(churned.map((p) => format(p.value)))} elections cost as much as commands, or more${!protocolUsesSetting(sweep.base, 'election') ? '' : ': Phase 1 is paid again and again, as in Basic Paxos'}.`,
    );
  if (gone.length > 0)
    sentences.push(
      `At ${formatWordList(gone.map((p) => format(p.value)))} a power failure would have taken back what clients had been told.`,
    );
  return sentences.join(' ');
}

/** Describes a chart as text, for its accessible label. */
export function describeSweepChart({ title, format, measured }: SweepChartData, formatSetting: (value: SettingValue) => string): string {
  return `${title}: ${measured.map(([value, y]) => `${formatSetting(value)} ${y === null ? 'nothing' : format(y)}`).join('; ')}.`;
}
