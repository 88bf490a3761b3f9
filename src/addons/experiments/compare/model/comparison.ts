// Requests, reports, links and Markdown of protocol comparisons. The page and `npm run measure` show the same reports.
import { ok, errorResult, type Result, type Micros, type FragmentParams } from '../../../../base/index.ts';
import { changedConfigFields } from '../../../../core/scenario/config-change.ts';
import { DEFAULT_CONFIG, type WorldConfig, type ConfigFieldName } from '../../../../core/sim/config/config.ts';
import { settingsForRegions, DEPLOYMENT_PRESETS, suggestLongerTimeouts } from '../../../../core/sim/config/deployments.ts';
import { toMeasurableConfig } from '../../sweep/model/measurable-config.ts';
import {
  describeHowToRemeasure,
  formatLinkSettings,
  formatMeasurementUrlHash,
  invalidUrlParamError,
  parseLinkSettings,
} from '../../sweep/model/measurement-link.ts';

export const COMPARISON_TOPIC_IDS = ['leader', 'costs', 'outages'] as const;
export type ComparisonTopicId = (typeof COMPARISON_TOPIC_IDS)[number];

const DEFAULT_COMPARISON_SEEDS = 10;
export const MAX_COMPARISON_SEEDS = 100;

export interface ProtocolComparison {
  readonly topic: ComparisonTopicId;
  readonly cluster: WorldConfig;
  /** Each compared configuration is simulated with seeds 1 through this number. */
  readonly seeds: number;
}

/** The settings that a comparison copies from a run. The comparison sets its own load, faults and protocol options. */
const CLUSTER_FIELDS = [
  'nodes',
  'regions',
  'clientRegions',
  'roundTrips',
  'delayMicros',
  'jitterMicros',
  'syncMicros',
  'electionTimeoutMicros',
  'heartbeatMicros',
  'resendMicros',
  'clientTimeoutMicros',
] as const satisfies readonly ConfigFieldName[];

/** Builds the comparison's cluster from a run, with timeouts long enough for a stable leader. */
export function toComparisonCluster(run: Partial<WorldConfig>): WorldConfig {
  const cluster = { ...DEFAULT_CONFIG, ...Object.fromEntries(CLUSTER_FIELDS.map((f) => [f, run[f] ?? DEFAULT_CONFIG[f]])) };
  return { ...cluster, ...suggestLongerTimeouts(cluster) };
}

/** A failover needs a majority without the leader. */
export const MIN_COMPARISON_NODES = 3;

/** Copies the cluster of the open run, as far as a comparison can use it. */
export const comparisonClusterOfRun = (run: WorldConfig): WorldConfig =>
  toComparisonCluster({ ...toMeasurableConfig(run), nodes: Math.max(run.nodes, MIN_COMPARISON_NODES) });

export const defaultProtocolComparison = (topic: ComparisonTopicId): ProtocolComparison => ({
  topic,
  cluster: toComparisonCluster(topic === 'leader' ? { nodes: 3, ...settingsForRegions(DEPLOYMENT_PRESETS[0].regions) } : {}),
  seeds: DEFAULT_COMPARISON_SEEDS,
});

export interface ComparedProtocol {
  readonly name: string;
  readonly settings: Partial<WorldConfig>;
}

export const COMPARED_MULTI_PAXOS: ComparedProtocol = { name: 'Multi-Paxos', settings: { protocol: 'multi-paxos' } };
export const COMPARED_PAXOS_BLE: ComparedProtocol = {
  name: 'Multi-Paxos with BLE',
  settings: { protocol: 'multi-paxos', election: 'ble' },
};
export const COMPARED_RAFT: ComparedProtocol = { name: 'Raft', settings: { protocol: 'raft' } };
export const COMPARED_PROTOCOLS: readonly ComparedProtocol[] = [COMPARED_MULTI_PAXOS, COMPARED_PAXOS_BLE, COMPARED_RAFT];

/** A scenario that reproduces one measured simulation run. `at` is the time at which measuring began. */
export interface MeasuredRun {
  readonly title: string;
  readonly scenario: string;
  readonly at: Micros;
}

export interface ReportCell {
  readonly text: string;
  /** Secondary lines shown below the table cell's main text. */
  readonly details?: readonly string[];
  /** True if the text is a sentence, which may wrap. */
  readonly isProse?: true;
  readonly tone?: 'good' | 'mixed' | 'bad' | undefined;
  readonly run?: MeasuredRun;
}

export interface ComparisonTable {
  readonly title: string;
  readonly head: readonly string[];
  /** The first cell of each row is its label. */
  readonly rows: readonly (readonly ReportCell[])[];
}

export interface ComparisonReport {
  readonly question: string;
  /** A conclusion generated from the measurements. */
  readonly answer: string;
  readonly tables: readonly ComparisonTable[];
  /** Notes on the method and on how to read the results. */
  readonly notes: readonly string[];
}

/** Example: `#compare=costs&seeds=20&with=nodes=3+delay=5ms`. */
export const comparisonFragment = ({ topic, seeds, cluster }: ProtocolComparison): string =>
  formatMeasurementUrlHash({ compare: topic, seeds, with: formatLinkSettings(cluster) });

export function parseComparisonFragment(params: FragmentParams): Result<ProtocolComparison> {
  const topic = COMPARISON_TOPIC_IDS.find((t) => t === params.get('compare'));
  if (topic === undefined) return invalidUrlParamError(params, 'compare', `one of ${COMPARISON_TOPIC_IDS.join(', ')}`);
  const seeds = Number(params.get('seeds') ?? DEFAULT_COMPARISON_SEEDS);
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_COMPARISON_SEEDS)
    return invalidUrlParamError(params, 'seeds', `1 to ${MAX_COMPARISON_SEEDS}`);
  const settings = parseLinkSettings(params, defaultProtocolComparison(topic).cluster);
  if (!settings.ok) return settings;
  const cluster = toComparisonCluster(topic === 'outages' ? {} : settings.value);
  const [unused] = changedConfigFields(DEFAULT_CONFIG, settings.value).filter((name) => cluster[name] === DEFAULT_CONFIG[name]);
  return unused === undefined
    ? ok({ topic, seeds, cluster })
    : errorResult(`The link sets ${unused}, which this comparison chooses itself.`);
}

export function reportAsMarkdown(comparison: ProtocolComparison, { question, answer, tables, notes }: ComparisonReport): string {
  const instructions = describeHowToRemeasure(comparisonFragment(comparison));
  return `${[`## ${question}`, answer, ...tables.map(tableText), ...notes, instructions].join('\n\n')}\n`;
}

const cellText = ({ text, details = [] }: ReportCell): string => (details.length === 0 ? text : `${text} (${details.join('. ')})`);

function tableText({ title, head, rows }: ComparisonTable): string {
  const body = rows.map((row) => row.map(cellText));
  const widths = head.map((name, i) => Math.max(name.length, ...body.map((row) => row[i]!.length)));
  const line = (cells: readonly string[]): string => `| ${cells.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |`;
  return [`${title}:`, '', ...[head, widths.map((width) => '-'.repeat(width)), ...body].map(line)].join('\n');
}
