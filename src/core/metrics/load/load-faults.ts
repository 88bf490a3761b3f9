// The faults that are in effect, as far as they can slow a cluster under load.
import type { Micros, NodeId } from '../../../base/index.ts';
import type { StandingLoss } from '../../sim/cluster/standing-loss.ts';
import { syncLatencyOf } from '../../sim/config/disk-speeds.ts';
import type { AnySimNode, AnyWorld } from '../../sim/types.ts';

export type LoadFault =
  /** A disk is slow if its fsync takes longer than the default one. */
  | { readonly kind: 'crash' | 'pause' | 'damage' | 'slow-disk'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'loss'; readonly ppm: number }
  /** Messages of these types are dropped, on some or all links. */
  | { readonly kind: 'standing-loss'; readonly types: readonly StandingLoss['type'][] }
  /** The delay is longer than at the start of the run. */
  | { readonly kind: 'delay'; readonly micros: Micros }
  | { readonly kind: PlainFaultKind };

type PlainFaultKind =
  | 'partition'
  | 'blocking-fsync'
  | 'blocking-checkpoints'
  | 'disk-stalls'
  | 'heavy-tail'
  | 'duplicates'
  | 'manual-delivery'
  | 'broken-rule';

export function listLoadFaults({ config, header, nodes, network }: AnyWorld): LoadFault[] {
  const faults: LoadFault[] = [];
  const addNodes = (kind: 'crash' | 'pause' | 'damage' | 'slow-disk', isAffected: (node: AnySimNode) => boolean): void => {
    if (nodes.some(isAffected)) faults.push({ kind, nodes: nodes.filter(isAffected).map(({ id }) => id) });
  };
  addNodes('crash', ({ status }) => status === 'crashed');
  addNodes('pause', ({ status }) => status === 'paused');
  addNodes('damage', ({ status }) => status === 'damaged');
  if (network.cuts().length > 0) faults.push({ kind: 'partition' });
  if (network.standingLosses.length > 0)
    faults.push({ kind: 'standing-loss', types: [...new Set(network.standingLosses.map(({ type }) => type))] });
  if (config.byHand) faults.push({ kind: 'manual-delivery' });
  if (config.lossPpm > 0) faults.push({ kind: 'loss', ppm: config.lossPpm });
  if (config.delayMicros > header.config.delayMicros) faults.push({ kind: 'delay', micros: config.delayMicros });
  addNodes('slow-disk', ({ id, status }) => status === 'up' && !config.battery && syncLatencyOf(config, id) > config.syncMicros);
  if (config.blockingSync) faults.push({ kind: 'blocking-fsync' });
  if (config.checkpointMode === 'blocking' && config.checkpointEvery > 0) faults.push({ kind: 'blocking-checkpoints' });
  if (config.stallPpm > 0) faults.push({ kind: 'disk-stalls' });
  if (config.delayShape === 'heavy') faults.push({ kind: 'heavy-tail' });
  if (config.duplicatePpm > 0) faults.push({ kind: 'duplicates' });
  if (config.switches.length > 0) faults.push({ kind: 'broken-rule' });
  return faults;
}

export const hasSlowDisk = (faults: readonly LoadFault[], node: NodeId | null): boolean =>
  faults.some((fault) => fault.kind === 'slow-disk' && node !== null && fault.nodes.includes(node));
