// Heartbeats tell the followers that their leader is alive and what is chosen (rule A5). The acknowledgments tell the leader who still
// follows it (rule E6).
import type { Address, Micros } from '../../../base/index.ts';
import {
  compareBallots,
  NO_BALLOT,
  sameBallot,
  fixedTimerEffect,
  nodeBit,
  nodeBitmask,
  responsiveMicros,
} from '../../../consensus/index.ts';
import { sendReject } from './acceptor.ts';
import { recordMemberCheckpoint } from './checkpoint.ts';
import { activeMembers, isQuorumOfAllConfigs, isRemoved } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { grantLease } from './extensions/leases.ts';
import { learnCommitIndex } from './learner.ts';
import type { Heartbeat, HeartbeatAck } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { onLeaderContact, stepDown, trackHighestRound } from './role.ts';

/** Starts a new leader's heartbeat and resend timers. Basic mode has no stable leader, and no heartbeat timer (rule E4). */
export function startHeartbeats(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  const { heartbeatMicros, resendMicros, election } = node.settings;
  for (const m of activeMembers(node)) l.heard.set(m, now); // Each member gets a full timeout to respond.
  if (election !== 'basic') out.push(fixedTimerEffect('heartbeat', heartbeatMicros));
  out.push(fixedTimerEffect('resend', resendMicros));
  if (election !== 'basic') sendHeartbeat(node, l, now, out);
}

/** Sends a heartbeat to all members and joining nodes (rule M5). The leader also grants the lease to itself (rule Q3). */
export function sendHeartbeat(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  const { ballot } = l;
  const checkpointAt = l.checkpointRound?.index ?? 0;
  const message: Heartbeat = { type: 'Heartbeat', ballot, commitIndex: node.commitIndex, sentAt: now, round: ++l.round, checkpointAt };
  const members = activeMembers(node);
  for (const to of members) if (to !== node.id) out.push({ kind: 'send', to, message });
  for (const to of l.learners) if (to !== node.id && !members.includes(to)) out.push({ kind: 'send', to, message });
  grantLease(node, node.id, now);
}

// Whether these nodes can give the leader its votes, and the promises that it still lacks (rule M4).
const canChoose = (node: PaxosNode, l: LeaderState, nodes: number): boolean =>
  isQuorumOfAllConfigs(node, nodes, 'phase2') && isQuorumOfAllConfigs(node, nodes | l.promised, 'phase1');

export function onHeartbeatTimer(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.settings.checkQuorum && !canChoose(node, l, responsiveNodesMask(node, l, now))) {
    // The members of a configuration that the leader has just learned have had no heartbeat yet, so their timeout starts now (rule E6).
    const newMembers = activeMembers(node).filter((m) => !l.heard.has(m));
    if (!canChoose(node, l, responsiveNodesMask(node, l, now) | nodeBitmask(newMembers)))
      return stepDown(node, NO_BALLOT, 'no-quorum', out);
    for (const m of newMembers) l.heard.set(m, now);
  }
  sendHeartbeat(node, l, now, out);
  out.push(fixedTimerEffect('heartbeat', node.settings.heartbeatMicros));
}

/** Records the leader and learns its commit index. A heartbeat never raises the promise (rule A5). */
export function onHeartbeat(node: PaxosNode, from: Address, m: Heartbeat, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.ballot);
  // A quorum has promised the ballot of any leader that this node has followed, so a leader with a lower ballot is obsolete.
  const followsHigher = compareBallots(node.leaderBallot, node.promised) > 0 && !node.settings.broken.has('follow-old-leader');
  const highest = followsHigher ? node.leaderBallot : node.promised;
  if (compareBallots(m.ballot, highest) < 0) return sendReject(from, 'Heartbeat', m.ballot, highest, out);
  if (node.role !== 'follower' && compareBallots(m.ballot, node.ballot) > 0) stepDown(node, m.ballot, 'higher-ballot', out);
  onLeaderContact(node, from, m.ballot, now, out);
  learnCommitIndex(node, m.commitIndex, m.ballot, from, out);
  node.checkpointAt = Math.max(node.checkpointAt, m.checkpointAt); // For a node that missed CheckpointAt (rule C4).
  grantLease(node, from, now);
}

/** Acknowledges a heartbeat unless it was rejected. This ends the step, because the reply reports the current applied index. */
export function acknowledgeHeartbeat(node: PaxosNode, from: Address, m: Heartbeat, readyToLead: boolean, out: PaxosNodeEffect[]): void {
  if (node.leader !== from || !sameBallot(node.leaderBallot, m.ballot)) return;
  const { ballot, sentAt, round } = m;
  const { appliedIndex, checkpoint } = node;
  const ack: HeartbeatAck = { type: 'HeartbeatAck', ballot, sentAt, round, appliedIndex, checkpointIndex: checkpoint?.index ?? 0 };
  const message: HeartbeatAck = readyToLead ? { ...ack, readyToLead } : ack;
  // A removed leader hands over on this reply, so the record that the new members govern must be on disk first (rule M6).
  if (isRemoved(node, from)) out.push({ kind: 'write', record: null, then: [{ to: from, message }] });
  else out.push({ kind: 'send', to: from, message });
}

/** Records the acknowledged round (rule Q2), its send time (rule Q3), the sender's applied index (rule M5) and its checkpoint (rule C4). */
export function onHeartbeatAck(node: PaxosNode, from: Address, m: HeartbeatAck, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || !sameBallot(l.ballot, m.ballot)) return;
  // A node that was silent has returned, so it gets the open proposals at the next resend interval (rule L6).
  if (now - (l.heard.get(from) ?? now) > node.settings.electionTimeoutMicros)
    for (const p of l.proposals.values()) if (p.resends > 0) p.skipIntervals = 0;
  l.heard.set(from, now);
  const known = l.acks.get(from);
  l.acks.set(from, {
    round: Math.max(known?.round ?? 0, m.round),
    sentAt: Math.max(known?.sentAt ?? 0, m.sentAt),
    appliedIndex: Math.max(known?.appliedIndex ?? 0, m.appliedIndex),
  });
  recordMemberCheckpoint(node, from, m.checkpointIndex, out);
}

/** Returns a bitmask of the nodes that have not been silent for 2T (rule E6). Just after an election, that includes every member. */
export function responsiveNodesMask(node: PaxosNode, l: LeaderState, now: Micros): number {
  let bits = nodeBit(node.id);
  for (const [n, at] of l.heard) if (now - at <= responsiveMicros(node.settings)) bits |= nodeBit(n);
  return bits;
}

/** Returns a bitmask of the leader and the nodes that have acknowledged this heartbeat round or a later one. */
export function acknowledgedRoundMask(node: PaxosNode, l: LeaderState, round: number): number {
  let bits = nodeBit(node.id);
  for (const [n, ack] of l.acks) if (ack.round >= round) bits |= nodeBit(n);
  return bits;
}
