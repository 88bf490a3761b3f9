// Which nodes can currently form a quorum. This is the observer's knowledge; no node has it.
import type { NodeId } from '../../base/units.ts';
import { configuredQuorumSize } from '../sim/quorums.ts';
import type { AnyWorld } from '../sim/world.ts';
import { frameBuilderOf } from '../view/protocol-view.ts';

export interface QuorumReach {
  /** The running members with which a node can exchange messages in both directions, including itself. */
  readonly reached: readonly NodeId[];
  readonly members: number;
  readonly needed: number;
}

export const hasQuorum = ({ reached, needed }: QuorumReach): boolean => reached.length >= needed;

export const canExchangeMessages = (world: AnyWorld, a: NodeId, b: NodeId): boolean =>
  world.node(b).status === 'up' && (a === b || (!world.isCut(a, b) && !world.isCut(b, a)));

export function quorumReachOf(world: AnyWorld, node: NodeId): QuorumReach {
  const commitIndex = Math.max(...world.nodes.map((n) => n.node.commitIndex));
  const members = frameBuilderOf(world).members(world, commitIndex + 1);
  const { status, node: state } = world.node(node);
  return {
    reached: status === 'up' ? members.filter((m) => canExchangeMessages(world, node, m)) : [],
    members: members.length,
    // A sitting leader needs only votes. Any other node must first be elected.
    needed: configuredQuorumSize(world.config, status === 'up' && state.role === 'leader' ? 'phase2' : 'both', members.length),
  };
}

/** Returns the reach of a node that has a quorum or, if there is none, of the best connected node. */
export function bestQuorumReach(world: AnyWorld): QuorumReach {
  const all = world.nodes.map((n) => quorumReachOf(world, n.id));
  return all.find(hasQuorum) ?? all.reduce((best, reach) => (reach.reached.length > best.reached.length ? reach : best));
}

export const runningLeaders = (world: AnyWorld): NodeId[] =>
  world.nodes.filter((n) => n.status === 'up' && n.node.role === 'leader').map((n) => n.id);
