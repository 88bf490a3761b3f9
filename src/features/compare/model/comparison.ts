// What a comparison of protocols asks, and the form of its answer. The page and `npm run measure` show the same reports.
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
  /** Each case runs with the seeds from 1 to this. */
  readonly seeds: number;
}

/** What a comparison takes from a run. Load, faults and the protocol's options are the comparison's own. */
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

/** With time-outs that are long enough for a stable leader. */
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

/** One of the runs behind a figure, as a scenario. `at`: where measuring began. */
export interface MeasuredRun {
  readonly title: string;
  readonly scenario: string;
  readonly at: Micros;
}

export interface Cell {
  readonly text: string;
  /** Smaller lines under it. */
  readonly details?: readonly string[];
  readonly tone?: 'good' | 'mixed' | 'bad' | undefined;
  readonly run?: MeasuredRun;
}

export interface Table {
  readonly title: string;
  readonly head: readonly string[];
  /** The first cell of a row names it. */
  readonly rows: readonly (readonly Cell[])[];
}

export interface Report {
  readonly question: string;
  /** Made from the figures. */
  readonly answer: string;
  readonly tables: readonly Table[];
  /** How it was measured, and how to read it. */
  readonly notes: readonly string[];
}
