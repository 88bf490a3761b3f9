// Finds the leader that can complete a write. This is the observer's knowledge; no node has it.
import type { NodeId } from '../../base/index.ts';
import { compareBallots } from '../../consensus/index.ts';
import { protocolInfoOf } from './protocol/protocol-catalog.ts';
import { configuredQuorumSize } from './config/quorums.ts';
import { nodeStateReaderOf } from './protocol/reader.ts';
import type { AnySimNode, AnyWorld } from './types.ts';

function exchangesProposals(world: AnyWorld, leader: NodeId, follower: NodeId): boolean {
  const { replicate, replicateReply } = protocolInfoOf(world.config).messageRoles;
  return !world.network.blocksType(leader, follower, replicate!) && !world.network.blocksType(follower, leader, replicateReply!);
}

/** Returns the members that can hear the leader and would accept its proposals. */
export function listFollowingMembers(world: AnyWorld, leader: AnySimNode): NodeId[] {
  const reader = nodeStateReaderOf(world);
  return reader.members(leader.node).filter((id) => {
    const { status, node } = world.node(id);
    return (
      status === 'up' && exchangesProposals(world, leader.id, id) && compareBallots(reader.promised(node), reader.ballot(leader.node)) <= 0
    );
  });
}

/** Returns the running leader with the highest ballot, if a quorum follows it. */
export function findWorkingLeader(world: AnyWorld): NodeId | undefined {
  const reader = nodeStateReaderOf(world);
  const [leader] = world.nodes
    .filter(({ status, node }) => status === 'up' && node.role === 'leader')
    .sort((a, b) => compareBallots(reader.ballot(b.node), reader.ballot(a.node)));
  if (leader === undefined) return undefined;
  const quorum = configuredQuorumSize(world.config, 'phase2', reader.members(leader.node).length);
  return listFollowingMembers(world, leader).length >= quorum ? leader.id : undefined;
}
