// Role transitions, leader tracking and election timers (rules E1, E2, L7).
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../../consensus/ballot.ts';
import type { PaxosNodeEffect, PaxosDecisionOfKind } from './effects.ts';
import { sameEntry, type Entry } from '../../consensus/entry.ts';
import type { PaxosNode } from './node.ts';
import { redirectQueuedRequests } from './replies.ts';
import { isLeaving } from './configuration.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

/** Rule E2: maximum number of times that the backoff doubles. */
const MAX_DOUBLINGS = 6;

/**
 * Rules E1, E3: restarts the timeout after which a follower suspects its leader. Basic Paxos mode has no failure detector, but a removed
 * node needs the timer to announce the new members (rule M6).
 */
export function resetElectionTimer(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.role !== 'follower' || (node.settings.election === 'basic' && (!isLeaving(node) || isUpToEngine4(node)))) return;
  setElectionTimer(node, 1, out);
}

/** Rule E1: the delay is drawn from [T, 2T), where T is the election timeout. Rule E2: `factor` widens the range. */
export function setElectionTimer(node: PaxosNode, factor: number, out: PaxosNodeEffect[]): void {
  const T = node.settings.electionTimeoutMicros;
  out.push({ kind: 'timer', timer: 'election', min: T, max: T + T * factor - 1 });
}

/** Rule E2: the backoff doubles with each failed candidacy, up to a limit, in case the timeout is too short for the network. */
export const backoffFactor = (node: Pick<PaxosNode, 'attempts'>): number => 1 << Math.min(node.attempts, MAX_DOUBLINGS);

/** Rule E2: waits a random, increasing time before the next election. */
export function backOff(node: PaxosNode, out: PaxosNodeEffect[]): void {
  node.attempts++;
  out.push({ kind: 'back-off', attempts: node.attempts });
  setElectionTimer(node, backoffFactor(node), out);
}

/** Records contact from the leader of `ballot`. */
export function onLeaderContact(node: PaxosNode, from: NodeId, ballot: Ballot, now: Micros, out: PaxosNodeEffect[]): void {
  const late = compareBallots(ballot, node.leaderBallot) < 0 && !isEngine3(node);
  if (node.id === from || late) return; // Ignore a leader that a higher ballot has replaced.
  node.attempts = 0;
  node.expecting = false;
  node.heardAt = now;
  node.preVote = null;
  if (node.leader !== from || !sameBallot(node.leaderBallot, ballot)) {
    node.leader = from;
    node.leaderBallot = ballot;
    out.push({ kind: 'follow', leader: from, ballot });
  }
  if (node.queue.length > 0 && node.role === 'follower') redirectQueuedRequests(node, out);
  resetElectionTimer(node, out);
}

export function becomeFollower(node: PaxosNode, out: PaxosNodeEffect[]): void {
  node.role = 'follower';
  node.candidacy = null;
  node.leadership = null;
  node.leader = 0;
  for (const timer of ['candidacy', 'heartbeat', 'resend', 'learn', 'batch', 'lease'] as const) out.push({ kind: 'cancel', timer });
}

/**
 * Rules L7, E6: ends a leadership or candidacy. A candidate backs off (rule E2). A leader redirects queued requests and leaves proposed
 * requests unanswered.
 */
export function stepDown(node: PaxosNode, seen: Ballot, why: PaxosDecisionOfKind<'step-down'>['why'], out: PaxosNodeEffect[]): void {
  const was = node.role === 'leader' ? 'leader' : 'candidate';
  out.push({ kind: 'step-down', ballot: node.ballot, seen, was, why });
  becomeFollower(node, out);
  if (was === 'candidate' || node.settings.election === 'basic') return backOff(node, out);
  redirectQueuedRequests(node, out);
  resetElectionTimer(node, out);
}

/**
 * Rule L7: steps down if a slot up to `upTo` was chosen with an entry that this leader neither proposed nor could expect from Phase 1.
 * Announcing a commit index past that slot would make followers treat the leader's own entry as chosen (rule R2).
 */
export function stepDownIfSuperseded(
  node: PaxosNode,
  upTo: Slot,
  entryAt: (slot: Slot) => Entry | undefined,
  out: PaxosNodeEffect[],
): void {
  const l = node.leadership;
  if (l === null) return;
  for (let slot = node.commitIndex + 1; slot <= upTo; slot++) {
    if (node.log.chosen(slot) !== undefined) continue;
    const own = l.proposals.get(slot)?.entry;
    const chosen = entryAt(slot);
    if (slot > l.recoverTo || (own !== undefined && chosen !== undefined && !sameEntry(own, chosen)))
      return stepDown(node, NO_BALLOT, 'overtaken', out);
  }
}
