// Cluster configurations, and sets of nodes as bit masks.
import type { NodeId, Slot } from '../base/index.ts';

export interface Configuration {
  /** The first log slot for which this cluster configuration is in effect. */
  readonly from: Slot;
  /** The slot that contains the configuration entry; 0 for the initial configuration. */
  readonly slot: Slot;
  readonly members: readonly NodeId[];
}

/** Returns the last configuration known to this node that starts at or before `slot`. */
export function configurationForSlot(node: { readonly configurations: readonly Configuration[] }, slot: Slot): Configuration {
  const { configurations } = node;
  let i = configurations.length - 1;
  while (i > 0 && configurations[i]!.from > slot) i--;
  return configurations[i]!;
}

export const nodeBit = (node: NodeId): number => 1 << node;

export function nodeBitmask(nodes: Iterable<NodeId>): number {
  let bits = 0;
  for (const n of nodes) bits |= nodeBit(n);
  return bits;
}

export function countMembersInMask(members: readonly NodeId[], bits: number): number {
  let n = 0;
  for (const m of members) if ((bits & nodeBit(m)) !== 0) n++;
  return n;
}
