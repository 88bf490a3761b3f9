import type { Slot } from '../../../base/units.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { World } from '../../../core/sim/world.ts';
import { lastSlotOnDisk } from './stored-votes.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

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
