// Request and report types for protocol comparisons. The page and `npm run measure` show the same reports.
import type { Micros } from '../../../base/units.ts';
import { DEFAULT_CONFIG, type Config, type FieldName } from '../../../core/sim/config.ts';
import { deployedIn, DEPLOYMENTS, longerTimeouts } from '../../../core/sim/deployments.ts';

export const TOPICS = ['leader', 'costs', 'outages'] as const;
export type Topic = (typeof TOPICS)[number];

export const DEFAULT_SEEDS = 10;
export const MAX_SEEDS = 100;

export interface Comparison {
  readonly topic: Topic;
  readonly cluster: Config;
  /** Each case runs with seeds 1 through this number. */
  readonly seeds: number;
}

/** The settings that a comparison copies from a run. It sets load, faults and protocol options itself. */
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
] as const satisfies readonly FieldName[];

/** Builds the comparison's cluster from a run, with timeouts long enough for a stable leader. */
export function clusterOf(run: Partial<Config>): Config {
  const cluster = { ...DEFAULT_CONFIG, ...Object.fromEntries(CLUSTER_FIELDS.map((f) => [f, run[f] ?? DEFAULT_CONFIG[f]])) };
  return { ...cluster, ...longerTimeouts(cluster) };
}

export const standardComparison = (topic: Topic): Comparison => ({
  topic,
  cluster: clusterOf(topic === 'leader' ? { nodes: 3, ...deployedIn(DEPLOYMENTS[0].regions) } : {}),
  seeds: DEFAULT_SEEDS,
});

export interface Contender {
  readonly name: string;
  readonly settings: Partial<Config>;
}

export const MULTI_PAXOS: Contender = { name: 'Multi-Paxos', settings: { protocol: 'multi-paxos' } };
export const BLE: Contender = { name: 'Multi-Paxos with BLE', settings: { protocol: 'multi-paxos', election: 'ble' } };
export const RAFT: Contender = { name: 'Raft', settings: { protocol: 'raft' } };
export const CONTENDERS: readonly Contender[] = [MULTI_PAXOS, BLE, RAFT];

/** One of the runs behind a measurement, as a scenario. `at` is the time at which measuring began. */
export interface MeasuredRun {
  readonly title: string;
  readonly scenario: string;
  readonly at: Micros;
}

export interface Cell {
  readonly text: string;
  /** Secondary lines shown below the text. */
  readonly details?: readonly string[];
  readonly tone?: 'good' | 'mixed' | 'bad' | undefined;
  readonly run?: MeasuredRun;
}

export interface Table {
  readonly title: string;
  readonly head: readonly string[];
  /** The first cell of each row is its label. */
  readonly rows: readonly (readonly Cell[])[];
}

export interface Report {
  readonly question: string;
  /** A conclusion generated from the measurements. */
  readonly answer: string;
  readonly tables: readonly Table[];
  /** Notes on the method and on how to read the results. */
  readonly notes: readonly string[];
}
