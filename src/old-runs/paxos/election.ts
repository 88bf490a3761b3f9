// Election triggers (rules E1–E6): the leader is silent for a timeout, or a request is queued with no known leader. Before raising its
// ballot, a node runs a pre-vote, so that a partitioned or unneeded node cannot depose a working leader.
import type { Address, Micros } from '../../base/units.ts';
import { replyToRemovedNode, trackHighestRound } from './acceptor.ts';
import type { Ballot } from '../../consensus/ballot.ts';
import { startPhase1, waitForLeaseExpiry } from './candidate.ts';
import { nodeBit, countMembersInMask } from '../../consensus/members.ts';
import { activeConfigurations, isMember, isQuorumOfAllConfigs, isRemoved, mayLead, activeMembers, requiredVotes } from './configuration.ts';
import { type PaxosNodeEffect, type CandidacyReason, type NodeInput, reportIgnoredMessage } from './effects.ts';
import { isBoundByLease } from './leases.ts';
import type { PreVote, PreVoteReply } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { redirectQueuedRequests } from './replies.ts';
import { backoffFactor, setElectionTimer } from './role.ts';
import { announceMembers, forgetUnlearnedRemoval } from './announce-members.ts';

/**
 * Rule E5: pre-vote replies are discarded after this many attempts. Until then, late replies count, because the timeout may be shorter than
 * the network delay.
 */
const MAX_PRE_VOTE_ATTEMPTS = 8;

/** Rule E1: handles the election timeout. Rule E3: in lazy election mode the node only forgets the leader, unless requests are queued. */
export function onElectionTimeout(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.role !== 'follower') return;
  forgetUnlearnedRemoval(node);
  if (!isMember(node)) return announceMembers(node, out);
  node.expecting = false;
  // Rules W1, E8: a timeout starts no election on a witness or under ballot leader election.
  if (isWitness(node.settings, node.id) || node.ble !== null) {
    forgetLeader(node, out);
    return redirectQueuedRequests(node, out);
  }
  if (isBoundByLease(node, node.id, now)) return waitForLeaseExpiry(node, now, out);
  if (node.settings.election !== 'eager' && node.queue.length === 0) {
    forgetLeader(node, out);
    node.attempts = 0; // Rule E2: the backoff is over and no request is queued.
    node.preVote = null;
    return;
  }
  startElection(node, node.attempts > 0 ? 'retry' : 'timeout', now, out);
}

/** Rule E10: handles a user's request to start an election. */
export function onCampaignRequest(
  node: PaxosNode,
  { round = 0, proposer }: Extract<NodeInput, { kind: 'campaign' }>,
  now: Micros,
  out: PaxosNodeEffect[],
): void {
  const onlyProposes = proposer === true && !isMember(node) && !node.retired.includes(node.id) && node.removedBy === 0;
  if (node.role === 'leader' || !(mayLead(node) || onlyProposes)) return;
  node.roundSeen = Math.max(node.roundSeen, round - 1);
  startPhase1(node, 'asked', now, out);
}

/** Rule E5: runs a pre-vote first, unless pre-vote is off or the mode is Basic Paxos, where every command runs Phase 1 (rule E4). */
export function startElection(node: PaxosNode, why: CandidacyReason, now: Micros, out: PaxosNodeEffect[]): void {
  if (!node.settings.preVote || node.settings.election === 'basic') return startPhase1(node, why, now, out);
  if (isBoundByLease(node, node.id, now)) return waitForLeaseExpiry(node, now, out);
  forgetLeader(node, out);
  const ballot: Ballot = { round: node.roundSeen + 1, node: node.id };
  const before = node.preVote !== null && node.preVote.asks < MAX_PRE_VOTE_ATTEMPTS ? node.preVote : { granted: nodeBit(node.id), asks: 0 };
  node.preVote = { why, granted: before.granted, asks: before.asks + 1 };
  out.push({ kind: 'pre-vote', stage: 'asked', ballot, node: node.id, why });
  for (const to of activeMembers(node)) if (to !== node.id) out.push({ kind: 'send', to, message: { type: 'PreVote', ballot } });
  setElectionTimer(node, backoffFactor(node), out);
  campaignIfPreVoteWon(node, now, out);
}

function forgetLeader(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.leader !== 0) out.push({ kind: 'lose-leader', leader: node.leader });
  node.leader = 0;
}

/**
 * Rule E5: grants the pre-vote unless this node leads, has granted a lease (rule Q3), or has heard from another leader or promised a ballot
 * within the election timeout. Granting makes no promise and does not reset the election timer, so repeated pre-votes cannot suppress
 * another node's election.
 */
export function onPreVote(node: PaxosNode, from: Address, m: PreVote, now: Micros, out: PaxosNodeEffect[]): void {
  if (isRemoved(node, from)) return replyToRemovedNode(node, from, 'PreVote', out);
  const heardRecently = node.leader !== from && node.heardAt !== null && now - node.heardAt < node.settings.electionTimeoutMicros;
  const granted = node.role !== 'leader' && !heardRecently && !isBoundByLease(node, from, now);
  out.push({ kind: 'pre-vote', stage: granted ? 'granted' : 'refused', ballot: m.ballot, node: from });
  out.push({ kind: 'send', to: from, message: { type: 'PreVoteReply', ballot: m.ballot, granted, promised: node.promised } });
}

/** Rule E5: counts the latest reply from each node. The node becomes a candidate once it has a quorum of every active configuration. */
export function onPreVoteReply(node: PaxosNode, from: Address, m: PreVoteReply, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.promised);
  const p = node.preVote;
  if (p === null) return reportIgnoredMessage('PreVoteReply', 'stale', out);
  p.granted = m.granted ? p.granted | nodeBit(from) : p.granted & ~nodeBit(from);
  const next = activeConfigurations(node)[0]!;
  const count = countMembersInMask(next.members, p.granted);
  const needed = requiredVotes(node, next, 'both');
  out.push({ kind: 'pre-vote', stage: 'counted', ballot: m.ballot, node: from, granted: m.granted, count, needed });
  campaignIfPreVoteWon(node, now, out);
}

function campaignIfPreVoteWon(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.preVote !== null && isQuorumOfAllConfigs(node, node.preVote.granted, 'both')) startPhase1(node, node.preVote.why, now, out);
}
