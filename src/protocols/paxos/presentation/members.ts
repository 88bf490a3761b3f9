// Cluster membership per slot, combined from all nodes (rule M1). Configurations that every node has discarded are not needed, because
// their slots are already chosen.
import type { NodeId, Slot } from '../../../base/units.ts';
import { configurationForSlot, type Configuration } from '../../common/members.ts';
import type { World } from '../../../core/sim/world.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** Returns the members whose votes count in the slot. */
export const membersAtSlot = (world: World<MultiPaxos>, slot: Slot): readonly NodeId[] =>
  configurationForSlot({ configurations: knownConfigurations(world) }, slot).members;

/** Returns every configuration known to any node, sorted by starting slot. */
export function collectConfigurations(world: World<MultiPaxos>): readonly Configuration[] {
  const all = new Map<Slot, Configuration>();
  for (const { node } of world.nodes) for (const c of node.configurations) all.set(c.from, c);
  return [...all.values()].sort((a, b) => a.from - b.from);
}

// The first configuration also covers earlier slots. Avoids allocating a list if membership never changed.
function knownConfigurations(world: World<MultiPaxos>): readonly Configuration[] {
  const { configurations } = world.nodes[0]!.node;
  const { from } = configurations[0]!;
  const same = world.nodes.every((n) => n.node.configurations.length === 1 && n.node.configurations[0]!.from === from);
  return same ? configurations : collectConfigurations(world);
}
