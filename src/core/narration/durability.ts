// Decides whether a sentence may call a synced record durable.
import type { NodeId } from '../../base/index.ts';
import type { AnyProtocol, AnyWorld } from '../sim/types.ts';
import type { NarrationContext } from './narration-helpers.ts';

export const canLoseSyncedRows = (world: AnyWorld, node: NodeId): boolean =>
  world.node(node).disk.batteryFailed || world.config.switches.includes('retry-fsync');

/** Describes a record that the acting node has synced. If a crash can still lose the record, only the report of fsync is certain. */
export const describeDurability = ({ world, record }: NarrationContext<AnyProtocol>): string =>
  canLoseSyncedRows(world, record.actor) ? 'reported as durable' : 'durable';
