// Sweepable settings with their default values and metrics, the bounds of a sweep, and preset sweeps. Setting labels come from `fields.ts`.
import { errorResult, ok, type Result, type FragmentParams, type Terms } from '../../../../base/index.ts';
import { validateConfigField, DEFAULT_CONFIG, type WorldConfig, type ConfigFieldName } from '../../../../core/sim/config/config.ts';
import { CONFIG_FIELDS } from '../../../../core/sim/config/fields.ts';
import type { SettingValue, ParameterSweep } from './sweep.ts';
import { maxLinkDelay } from '../../../../core/sim/cluster/regions.ts';
import type { ProtocolHelp } from '../../../../core/sim/protocol/protocol-texts.ts';
import { printMicros, readMicros } from '../../../../core/syntax/token-reader.ts';
import { formatMeasurementUrlHash, invalidUrlParamError, parseLinkSettings, formatLinkSettings } from './measurement-link.ts';

export const MAX_SWEEP_VALUES = 16;
/** Allowed duration of the measured period, in microseconds. */
export const SWEEP_DURATION_BOUNDS = { min: 100_000, max: 120_000_000 } as const;
export const SWEEP_SEED_BOUNDS = { min: 1, max: 30 } as const;
export const WARM_UP_BOUNDS = { min: 0, max: 60_000_000 } as const;

type DefaultValues = readonly SettingValue[] | ((c: WorldConfig) => readonly SettingValue[]);

const millis = (...values: readonly number[]): readonly number[] => values.map((v) => v * 1000);
const percents = (...values: readonly number[]): readonly number[] => values.map((v) => v * 10_000);

/** Minimum workable election timeout: the heartbeat interval or a round trip plus a sync, whichever is longer. */
const minElectionTimeout = (c: WorldConfig): number => Math.max(c.heartbeatMicros, 2 * (maxLinkDelay(c) + c.jitterMicros) + c.syncMicros);

export type SweepMetricId = 'throughput' | 'messages' | 'p50' | 'p99' | 'phase1' | 'elections' | 'unsynced' | 'gone';

/** What a user wants to know about a setting, and what the cluster needs to show it. */
interface SweepQuestion {
  readonly values: DefaultValues;
  /** The metrics that answer the question, most important first. */
  readonly metrics: readonly SweepMetricId[];
  /** Set if the setting limits the capacity, and so matters only to a busy cluster. */
  readonly needsBusyClients?: true;
  /** Replaces the run's settings with which this one would have no effect, or another meaning. */
  readonly overrides?: Partial<WorldConfig>;
}

const CAPACITY = { metrics: ['throughput', 'p50'], needsBusyClients: true } as const;

const SWEEP_QUESTIONS: Readonly<Partial<Record<ConfigFieldName, SweepQuestion>>> = {
  electionTimeoutMicros: {
    values: (c) => percentagesOf(minElectionTimeout(c), [40, 50, 60, 70, 80, 100, 150, 200, 400], 5_000, 10_000_000),
    metrics: ['throughput', 'elections'],
  },
  heartbeatMicros: {
    values: (c) => percentagesOf(c.electionTimeoutMicros, [5, 10, 25, 50, 75, 100, 125, 150], 1_000, 5_000_000),
    metrics: ['throughput', 'elections'],
  },
  syncMicros: { ...CAPACITY, values: millis(0.1, 0.5, 1, 2, 5, 10, 20), overrides: { battery: false, nodeSyncMicros: [] } },
  syncPolicy: { ...CAPACITY, values: ['each', 'group', 'early', 'background'], metrics: ['throughput', 'gone'] },
  groupSize: { ...CAPACITY, values: [1, 2, 4, 8, 16, 32], overrides: { syncPolicy: 'group' } },
  groupMicros: { ...CAPACITY, values: millis(0, 1, 2, 5, 10, 20), overrides: { syncPolicy: 'group', groupSize: 32 } },
  delayMicros: { values: millis(0.1, 1, 5, 10, 20, 50), metrics: ['p50', 'throughput'] },
  jitterMicros: { values: millis(0, 1, 2, 5, 10, 20), metrics: ['p50', 'p99'] },
  lossPpm: { values: percents(0, 1, 2, 5, 10, 20), metrics: ['throughput', 'p99'] },
  bandwidthKibPerSecond: { ...CAPACITY, values: [10, 20, 50, 100, 200, 500] },
  cardKibPerSecond: { ...CAPACITY, values: [50, 100, 200, 500, 1_000] },
  diskKibPerSecond: { ...CAPACITY, values: [50, 100, 200, 500, 1_000], overrides: { battery: false } },
  window: { ...CAPACITY, values: [1, 2, 4, 8, 16, 32] },
  // Without a batch delay, a batch forms only while the window is full.
  batchSize: { ...CAPACITY, values: [1, 2, 4, 8, 16], metrics: ['throughput', 'messages'], overrides: { window: 1 } },
  nodes: {
    values: [3, 5, 7, 9],
    metrics: ['messages', 'p50'],
    overrides: { quorum1: 0, quorum2: 0, witnesses: 0, preferredLeader: 0 },
  },
  election: { values: ['eager', 'lazy', 'basic', 'ble'], metrics: ['throughput', 'messages'] },
  sendMicros: { ...CAPACITY, values: [0, 50, 100, 200, 500] },
  receiveMicros: { ...CAPACITY, values: [0, 50, 100, 200, 500] },
  checkpointEvery: { values: [0, 10, 50, 100, 500], metrics: ['throughput', 'p99'] },
  clients: { values: [1, 2, 4, 8, 16, 32], metrics: ['throughput', 'p50'] },
  thinkMicros: { values: millis(0, 5, 10, 20, 50, 100), metrics: ['throughput', 'p50'], overrides: { load: 'closed' } },
  readPercent: { values: [0, 20, 50, 80, 100], metrics: ['throughput', 'p50'] },
};

export const SWEEPABLE_FIELDS = Object.keys(SWEEP_QUESTIONS) as readonly ConfigFieldName[];

/** `field` must be sweepable. */
export const sweepQuestionOf = (field: ConfigFieldName): SweepQuestion => SWEEP_QUESTIONS[field]!;

export function defaultSweepValues(field: ConfigFieldName, config: WorldConfig): readonly SettingValue[] {
  const { values } = sweepQuestionOf(field);
  return typeof values === 'function' ? values(config) : values;
}

/** Returns the given percentages of `base`, rounded to two significant digits, clamped and deduplicated. */
function percentagesOf(base: number, percents: readonly number[], min: number, max: number): readonly number[] {
  const rounded = percents.map((p) => Math.min(max, Math.max(min, Number(((base * p) / 100).toPrecision(2)))));
  return [...new Set(rounded)];
}

/** Validates and deduplicates the values of a sweep, and sorts numeric values. */
export function checkSweepValues(field: ConfigFieldName, values: readonly unknown[]): Result<readonly SettingValue[]> {
  if (!SWEEPABLE_FIELDS.includes(field)) return errorResult(`${field} cannot be varied; expected one of ${SWEEPABLE_FIELDS.join(', ')}.`);
  if (values.length === 0 || values.length > MAX_SWEEP_VALUES)
    return errorResult(`Found ${values.length} values for ${field}; expected 1 to ${MAX_SWEEP_VALUES}.`);
  for (const value of values) {
    const checked = validateConfigField(field, value);
    if (!checked.ok) return checked;
  }
  const unique = [...new Set(values as readonly SettingValue[])];
  return ok(CONFIG_FIELDS[field].type === 'number' ? (unique as number[]).sort((a, b) => a - b) : unique);
}

/** Client workload that saturates the cluster, to measure peak throughput. */
export const SATURATING_WORKLOAD: Partial<WorldConfig> = { clients: 16, thinkMicros: 0, load: 'closed' };

/** A predefined sweep that answers one performance question. */
export interface SweepPreset {
  readonly id: 'churn' | 'sync' | 'window' | 'nodes' | 'group';
  readonly title: string;
  readonly subtitle: (t: Terms) => string;
  /** Shown until the sweep has results. */
  readonly description: (t: Terms, help: ProtocolHelp) => string;
  readonly field: ConfigFieldName;
  readonly usesSaturatingWorkload: boolean;
  /** Settings that override the current run's configuration. */
  readonly overrides?: Partial<WorldConfig>;
}

export const SWEEP_PRESETS: readonly SweepPreset[] = [
  {
    id: 'churn',
    title: 'Election timeout',
    subtitle: () => 'The cost of a timeout that is too short',
    description: (_, help) =>
      `If the timeout is too short for the network, followers can suspect a working leader. Throughput then falls, and ${help.churnCost}.`,
    field: 'electionTimeoutMicros',
    usesSaturatingWorkload: false,
    overrides: { election: 'eager', preVote: false },
  },
  {
    id: 'sync',
    title: 'fsync latency',
    subtitle: () => 'The cost of a slower disk',
    description: (t) => `Every ${t.records.vote} waits for fsync. How does a slower disk affect latency and throughput?`,
    field: 'syncMicros',
    usesSaturatingWorkload: true,
  },
  {
    id: 'window',
    title: 'Window',
    subtitle: (t) => `The effect of more ${t.entry.plural} in flight`,
    description: (t) =>
      `With more ${t.entry.plural} in flight, fewer requests wait at the leader. At which window does throughput stop rising?`,
    field: 'window',
    usesSaturatingWorkload: true,
  },
  {
    id: 'nodes',
    title: 'Nodes',
    subtitle: () => 'The cost of each additional node',
    description: () => 'Each node adds two messages per command. Does it also add latency?',
    field: 'nodes',
    usesSaturatingWorkload: true,
  },
  {
    id: 'group',
    title: 'Group commit',
    subtitle: () => 'One fsync per record, or one per group',
    description: () =>
      'Compares one fsync per record with one fsync per group, on a spinning disk and a fast network. Two unsafe policies show the data that a crash would lose.',
    field: 'syncPolicy',
    usesSaturatingWorkload: true,
    overrides: { syncMicros: 8_000, battery: false, delayMicros: 1_000, jitterMicros: 0 },
  },
];

// Example: `#measure=window&values=1,4&warm-up=1s&span=1s&with=protocol=raft`.
export const formatSweepUrlHash = ({ field, values, warmUpMicros, spanMicros, base, seeds = 1 }: ParameterSweep): string =>
  formatMeasurementUrlHash({
    measure: field,
    values: values.join(),
    'warm-up': printMicros(warmUpMicros),
    span: printMicros(spanMicros),
    seeds: seeds === 1 ? null : seeds,
    // A sweep starts new clusters, which do not include nodes that the run added later.
    with: formatLinkSettings({ ...base, nodeSyncMicros: base.nodeSyncMicros.slice(0, 9) }),
  });

export function parseSweepUrlHash(params: FragmentParams): Result<ParameterSweep> {
  const field = (params.get('measure') ?? '').slice(0, 40) as ConfigFieldName;
  const words = params.get('values')?.split(',') ?? [];
  const typed = words.map((word) => (/^\d+$/.test(word) ? Number(word) : word));
  const values = checkSweepValues(field, typed);
  if (!values.ok) return values;
  const warmUp = readTime(params, 'warm-up', WARM_UP_BOUNDS);
  if (!warmUp.ok) return warmUp;
  const span = readTime(params, 'span', SWEEP_DURATION_BOUNDS);
  if (!span.ok) return span;
  const seeds = Number(params.get('seeds') ?? 1);
  const { min, max } = SWEEP_SEED_BOUNDS;
  if (!Number.isInteger(seeds) || seeds < min || seeds > max) return invalidUrlParamError(params, 'seeds', `${min} to ${max}`);
  const base = parseLinkSettings(params, DEFAULT_CONFIG);
  if (!base.ok) return base;
  const times = { warmUpMicros: warmUp.value, spanMicros: span.value };
  return ok({ base: base.value, field, values: values.value, ...times, ...(seeds > 1 && { seeds }) });
}

function readTime(params: FragmentParams, name: string, { min, max }: { readonly min: number; readonly max: number }): Result<number> {
  const micros = readMicros(params.get(name) ?? '');
  return micros !== null && micros >= min && micros <= max
    ? ok(micros)
    : invalidUrlParamError(params, name, `${printMicros(min)} to ${printMicros(max)}`);
}
