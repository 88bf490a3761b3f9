import { sameBallot } from '../../common/ballot.ts';
import { configurationForSlot } from '../../common/members.ts';
import { isMember } from '../algorithm/configuration.ts';
import { leaderLeaseExpiry } from '../algorithm/leases.ts';
import type { PaxosNode } from '../algorithm/node.ts';
import type { MultiPaxos } from './multi-paxos.ts';
import type { Membership, ProtocolReader } from '../../../core/sim/reader.ts';

/** Returns the node's membership status according to its own state (M5, A4). */
export function membershipOf(node: PaxosNode): Membership {
  if (isMember(node)) return 'member';
  return node.retired.includes(node.id) || node.removedBy > 0 ? 'removed' : 'learner';
}

export const PAXOS_READER: ProtocolReader<MultiPaxos> = {
  ballot: (node) => (node.role === 'follower' ? node.promised : node.ballot),
  promised: (node) => node.promised,
  vote: (node, slot) => node.log.vote(slot),
  chosen: (node, slot) => node.log.chosen(slot),
  voteIn: (record) => (record.type === 'vote' ? record : null),
  open: (node) => node.leadership?.proposals.size ?? 0,
  queued: (node) => node.queue.length,
  members: (node) => configurationForSlot(node, node.commitIndex + 1).members,
  membership: membershipOf,
  checkpoint: (node) => node.checkpoint,
  // Leader lease (Q3) or follower lease (Q4).
  leaseUntil(node, now) {
    if (node.leadership !== null) return leaderLeaseExpiry(node, node.leadership, now);
    return sameBallot(node.followerLease.ballot, node.promised) ? node.followerLease.until : 0;
  },
  common: (record) => record,
};
