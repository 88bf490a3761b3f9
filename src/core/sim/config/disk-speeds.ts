// The configured fsync latencies, and the inputs that change them.
import type { Micros, NodeId } from '../../../base/index.ts';
import type { SimulationInput, WorldConfig } from '../types.ts';

/** Time for a battery-backed cache to make a record durable, without waiting for the disk behind it. */
export const BATTERY_CACHE_SYNC_MICROS: Micros = 50;

export type DiskSpeeds = Pick<WorldConfig, 'syncMicros' | 'nodeSyncMicros'>;

/** Returns the node's latency, or the default one for null. */
export const syncLatencyOf = ({ syncMicros, nodeSyncMicros }: DiskSpeeds, node: NodeId | null): Micros =>
  node === null ? syncMicros : (nodeSyncMicros[node - 1] ?? syncMicros);

export const changesDiskSpeed = (input: SimulationInput): boolean =>
  input.kind === 'set-node-sync' || (input.kind === 'set' && input.field === 'syncMicros');
