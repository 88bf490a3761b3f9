// The extent of the log and its configurations, combined from all nodes.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { SimNode, World } from '../../../core/sim/types.ts';
import { configurationForSlot, type Configuration } from '../../../consensus/index.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { lastSlotOnDisk } from './stored-votes.ts';

/** Returns the node whose commit index is displayed: the leader, or else the running node with the highest commit index. */
export function findLeaderOrMostCaughtUp(world: World<MultiPaxos>): SimNode<MultiPaxos> | null {
  let best: SimNode<MultiPaxos> | null = null;
  for (const n of world.nodes) if (n.status !== 'crashed' && (best === null || outranks(n, best))) best = n;
  return best;
}

function outranks(a: SimNode<MultiPaxos>, b: SimNode<MultiPaxos>): boolean {
  const leaderRank = (n: SimNode<MultiPaxos>): number => (n.node.role === 'leader' ? n.node.ballot.round * 100 + n.node.ballot.node : 0);
  return leaderRank(a) !== leaderRank(b) ? leaderRank(a) > leaderRank(b) : a.node.commitIndex > b.node.commitIndex;
}

/** Returns the highest slot known to any node. */
export function clusterLastSlot(world: World<MultiPaxos>): Slot {
  return Math.max(0, ...world.nodes.map((n) => (n.status === 'crashed' ? lastSlotOnDisk(n) : nodeLastSlot(n))));
}

export const nodeLastSlot = (n: SimNode<MultiPaxos>): Slot =>
  Math.max(n.node.log.last(), n.node.behind?.upTo ?? 0, n.node.leadership?.chosenUpTo ?? 0);

// Cluster membership per slot, combined from all nodes (rule M1). Configurations that every node has discarded are not needed, because
// their slots are already chosen.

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
