// Leadership transfer (rules H1–H3): the leader steps down and tells a successor to start an election immediately. The successor runs Phase
// 1 like any candidate.
import type { Address, Micros, NodeId } from '../../base/units.ts';
import { trackHighestRound } from './acceptor.ts';
import { sendProbes } from './ballot-election.ts';
import { compareBallots, NO_BALLOT } from '../../consensus/ballot.ts';
import { startPhase1 } from './candidate.ts';
import { nodeBit } from '../../consensus/members.ts';
import { activeConfigurations, isQuorumOfAllConfigs, mayLead } from './configuration.ts';
import { type PaxosNodeEffect, type TransferRejectionReason, reportIgnoredMessage } from './effects.ts';
import { acknowledgedRoundMask, isPhase1Complete, responsiveNodesMask, sendHeartbeat } from './leader.ts';
import { learnCommitIndex } from './learner.ts';
import { releaseLease } from './leases.ts';
import type { TakeOverMessage } from './messages.ts';
import type { LeaderState, PaxosNode, LeadershipTransfer } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { sendRedirect } from '../../consensus/replies.ts';
import { redirectQueuedRequests } from './replies.ts';
import { becomeFollower, resetElectionTimer } from './role.ts';
import { addFailedTakeover } from '../../consensus/timeouts.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Rule H1: handles an operator's transfer request. */
export function onTransferLeadership(node: PaxosNode, to: NodeId, now: Micros, out: PaxosNodeEffect[]): void {
  const why = findTransferBlocker(node, to, now);
  if (why === null) beginTransfer(node, to, 'asked', now, out);
  else out.push({ kind: 'transfer', stage: 'refused', to, why });
}

/** Rule H3: the preferred leader probes its peers on every heartbeat. Returns whether it is ready to take over. */
export function probeIfPreferredLeader(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): boolean {
  if (node.settings.preferredLeader !== node.id || node.settings.election === 'basic' || !mayLead(node)) return false;
  const ready = isQuorumOfAllConfigs(node, node.reached, 'both') && now >= node.barredUntil;
  node.reached = nodeBit(node.id);
  sendProbes(node, out);
  return ready && (now >= node.takeover.retryAt || isUpToEngine4(node));
}

/** Rule H3: records a probe reply, but only while this node is probing as the preferred leader. */
export function recordProbeReply(node: PaxosNode, from: Address): void {
  if (node.reached !== 0) node.reached |= nodeBit(from);
}

/** Rule H3: starts a transfer after the preferred leader reports that it is ready. */
export function transferToPreferredLeader(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const to = node.settings.preferredLeader;
  if (node.leadership?.transfer === null && findTransferBlocker(node, to, now) === null) beginTransfer(node, to, 'preferred', now, out);
}

function findTransferBlocker(node: PaxosNode, to: NodeId, now: Micros): TransferRejectionReason | null {
  if (node.leadership === null || node.settings.election === 'basic') return 'no-leader';
  if (to === node.id) return 'leads';
  if (isWitness(node.settings, to)) return 'witness';
  if (!activeConfigurations(node).every((c) => c.members.includes(to))) return 'no-member';
  if (node.leadership.change !== null) return 'membership';
  // Rule F2: a leader can keep working with fewer nodes than an election needs.
  const canElect = isQuorumOfAllConfigs(node, responsiveNodesMask(node, node.leadership, now), 'both');
  return canElect || isUpToEngine4(node) ? null : 'no-quorum';
}

function beginTransfer(node: PaxosNode, to: NodeId, stage: 'asked' | 'preferred', now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership!;
  out.push({ kind: 'transfer', stage, to });
  sendHeartbeat(node, now, out);
  const leasesEnd = Math.max(now, ...node.holders.values());
  l.transfer = { to, round: l.round, goal: node.commitIndex, leasesEnd, draining: false };
}

/** Rule H1: steps down once a quorum has answered, the successor has caught up and no slot is open. Aborts after two timeouts. */
export function advanceTransfer(node: PaxosNode, l: LeaderState, t: LeadershipTransfer, now: Micros, out: PaxosNodeEffect[]): void {
  const blocker = findTransferBlocker(node, t.to, now);
  if (now > t.leasesEnd + 2 * node.settings.electionTimeoutMicros || blocker !== null) {
    l.transfer = null;
    out.push({ kind: 'transfer', stage: 'given-up', to: t.to, why: blocker ?? 'too-slow' });
    return;
  }
  const ack = l.acks.get(t.to);
  if (ack === undefined || ack.round < t.round || ack.appliedIndex < t.goal || now < t.leasesEnd) return;
  if (!isQuorumOfAllConfigs(node, acknowledgedRoundMask(node, l, t.round), 'both') && !isUpToEngine4(node)) return;
  if (l.proposals.size === 0 && isPhase1Complete(node, l)) return resign(node, l, t.to, out);
  if (t.draining) return;
  l.transfer = { ...t, draining: true };
  out.push({ kind: 'transfer', stage: 'draining', to: t.to });
}

// Rule H2: the leader steps down in the same step that sends TakeOver, so its lease has ended whenever the message arrives.
function resign(node: PaxosNode, l: LeaderState, to: NodeId, out: PaxosNodeEffect[]): void {
  out.push({ kind: 'step-down', ballot: l.ballot, seen: NO_BALLOT, was: 'leader', why: 'transfer' });
  out.push({ kind: 'transfer', stage: 'sent', to });
  out.push({ kind: 'send', to, message: { type: 'TakeOver', ballot: l.ballot, commitIndex: node.commitIndex } });
  becomeFollower(node, out);
  node.leader = to; // Redirect clients to the successor.
  redirectQueuedRequests(node, out);
  for (const read of l.reads) sendRedirect(node, read.client, read, out);
  resetElectionTimer(node, out);
}

/** Rule H2: the successor starts an election without a pre-vote, unless it has seen a higher ballot. */
export function onTakeOverMessage(node: PaxosNode, from: Address, m: TakeOverMessage, now: Micros, out: PaxosNodeEffect[]): void {
  const late = compareBallots(m.ballot, node.promised) < 0 || compareBallots(m.ballot, node.leaderBallot) < 0;
  if (late || node.role !== 'follower' || !mayLead(node)) return reportIgnoredMessage('TakeOver', 'stale', out);
  trackHighestRound(node, m.ballot);
  learnCommitIndex(node, m.commitIndex, m.ballot, from, out);
  releaseLease(node, m.ballot);
  // Rule H3: the attempt counts as failed until this node leads.
  if (node.settings.preferredLeader === node.id) node.takeover = addFailedTakeover(node.takeover, node.settings, now);
  startPhase1(node, 'transfer', now, out, m.ballot);
}
