// Finds the leader that can complete a write. This is the observer's knowledge; no node has it.
import type { NodeId } from '../../base/index.ts';
import { compareBallots } from '../../consensus/index.ts';
import { protocolInfoOf } from './protocol/protocol-catalog.ts';
import { configuredQuorumSize } from './config/quorums.ts';
import { nodeStateReaderOf } from './protocol/reader.ts';
import type { AnySimNode, AnyWorld } from './types.ts';

/** Returns the members that can hear the leader and would accept its proposals. */
export function listFollowingMembers(world: AnyWorld, leader: AnySimNode): NodeId[] {
  const reader = nodeStateReaderOf(world);
  const { network } = world;
  const { replicate, replicateReply } = protocolInfoOf(world.config).messageRoles;
  const ballot = reader.ballot(leader.node);
  return reader.members(leader.node).filter((id) => {
    const { status, node } = world.node(id);
    if (status !== 'up' || compareBallots(reader.promised(node), ballot) > 0) return false;
    return !network.hasFaults || (!network.blocksType(leader.id, id, replicate!) && !network.blocksType(id, leader.id, replicateReply!));
  });
}

/** Returns the running leader with the highest ballot, if a quorum follows it. */
export function findWorkingLeader(world: AnyWorld): NodeId | undefined {
  const reader = nodeStateReaderOf(world);
  let leader: AnySimNode | undefined;
  for (const candidate of world.nodes) {
    if (candidate.status !== 'up' || candidate.node.role !== 'leader') continue;
    if (leader === undefined || compareBallots(reader.ballot(candidate.node), reader.ballot(leader.node)) > 0) leader = candidate;
  }
  if (leader === undefined) return undefined;
  const quorum = configuredQuorumSize(world.config, 'phase2', reader.members(leader.node).length);
  return listFollowingMembers(world, leader).length >= quorum ? leader.id : undefined;
}
