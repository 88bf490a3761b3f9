// Role transitions, leader tracking and election timers (rules E1, E2, L7).
import { assert, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import {
  compareBallots,
  NO_BALLOT,
  sameBallot,
  NO_TAKEOVER_BACKOFF,
  sameEntry,
  type Ballot,
  type Entry,
} from '../../../consensus/index.ts';
import type { CandidacyReason, PaxosNodeEffect, PaxosDecisionOfKind } from './effects.ts';
import { makeLeaderState, type Candidacy, type LeaderState, type PaxosNode } from './node.ts';
import { redirectQueuedRequests } from './replies.ts';
import { announcesMembers } from './configuration.ts';

/** Rule E2: maximum number of times that the backoff doubles. */
const MAX_DOUBLINGS = 6;

/**
 * Rules E1, E3: restarts the timeout after which a follower suspects its leader. Basic Paxos mode has no failure detector, but the
 * timer also triggers announcements of the members (rule M6).
 */
export function resetElectionTimer(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.role !== 'follower' || (node.settings.election === 'basic' && !announcesMembers(node))) return;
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

/** Tracks the highest round seen, so that the next candidacy starts above it (rule E1). */
export function trackHighestRound(node: PaxosNode, ballot: Ballot): void {
  if (ballot.round > node.roundSeen) node.roundSeen = ballot.round;
}

/** A node that has made a promise gives that candidate a full timeout to take over (rules E1, E3, E5). */
export function onCandidateContact(node: PaxosNode, isNewBallot: boolean, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.settings.oneValue) return; // There is no leader to wait for.
  if (isNewBallot) {
    node.leader = 0;
    node.expecting = true;
  }
  node.heardAt = now;
  node.preVote = null;
  resetElectionTimer(node, out);
}

/** Records contact from the leader of `ballot`. */
export function onLeaderContact(node: PaxosNode, from: NodeId, ballot: Ballot, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.settings.oneValue) return;
  const late = compareBallots(ballot, node.leaderBallot) < 0;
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

export function becomeCandidate(node: PaxosNode, candidacy: Candidacy, why: CandidacyReason, out: PaxosNodeEffect[]): void {
  const { ballot, firstSlot } = candidacy;
  assert(node.role !== 'leader', 'a leader steps down before it becomes a candidate', { ballot });
  assert(compareBallots(ballot, node.promised) > 0, 'a candidate’s ballot is above its promise', { ballot, promised: node.promised });
  node.role = 'candidate';
  node.candidacy = candidacy;
  node.ballot = ballot;
  node.roundSeen = ballot.round;
  node.leader = 0;
  node.expecting = false;
  node.preVote = null;
  node.reached = 0;
  out.push({ kind: 'candidate', ballot, firstSlot, why });
  out.push({ kind: 'cancel', timer: 'election' });
}

export function becomeLeader(node: PaxosNode, out: PaxosNodeEffect[]): LeaderState {
  const { role, candidacy, promised } = node;
  assert(role === 'candidate' && candidacy !== null, 'only a candidate becomes the leader', { role });
  const isPromiseSetByCode = node.settings.rules !== undefined;
  assert(sameBallot(candidacy.ballot, promised) || isPromiseSetByCode, 'a candidate steps down when it promises a higher ballot', {
    promised,
  });
  node.role = 'leader';
  node.candidacy = null;
  node.leadership = makeLeaderState(node);
  node.leader = node.id;
  node.leaderBallot = node.ballot;
  node.attempts = 0;
  node.takeover = NO_TAKEOVER_BACKOFF;
  if (node.settings.broken.has('forget-lease-holders')) node.holders.clear();
  out.push({ kind: 'lead', ballot: node.ballot, quorum: [...candidacy.promises.keys()] });
  out.push({ kind: 'cancel', timer: 'candidacy' });
  return node.leadership;
}

export function becomeFollower(node: PaxosNode, out: PaxosNodeEffect[]): void {
  assert(node.role !== 'follower', 'only a leader or a candidate steps down');
  const change = node.leadership?.change;
  if (change) out.push({ kind: 'membership', stage: 'cancelled', members: change.members });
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
  if (node.settings.oneValue) return; // Rule V4 decides whether the proposer tries again.
  if (was === 'candidate' || node.settings.election === 'basic') return backOff(node, out);
  redirectQueuedRequests(node, out);
  if (why === 'cannot-learn') backOff(node, out);
  else resetElectionTimer(node, out);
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
