// Leases (rules Q3, Q4) are promises that expire on the grantor's clock. An acceptor that acknowledges a heartbeat promises no other node's
// ballot for the lease period, so the leader can serve reads locally. The leader in turn promises a follower that nothing is chosen without
// its vote, so that follower can serve reads too. Both rely on ε, the bound on clock drift.
import type { Micros, NodeId } from '../../base/units.ts';
import { compareBallots, type Ballot } from '../../consensus/ballot.ts';
import { nodeBit, type Configuration } from '../../consensus/members.ts';
import { activeConfigurations, requiredVotes } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { LeaderState, LeaseGranted, PaxosNode, Proposal } from './node.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

const MILLION = 1_000_000;
const driftBoundPpm = (node: PaxosNode): number => (node.settings.broken.has('no-drift-bound') ? 0 : node.settings.driftBoundPpm);
/** Pads a lease duration for clock drift, so that the grantor waits at least `micros` of real time. */
export const addClockDrift = (node: PaxosNode, micros: Micros): Micros => Math.ceil((micros * (MILLION + driftBoundPpm(node))) / MILLION);
/** Shortens a lease duration for clock drift, so that the holder relies on it for at most `micros` of real time. */
export const subtractClockDrift = (node: PaxosNode, micros: Micros): Micros =>
  Math.floor((micros * (MILLION - driftBoundPpm(node))) / MILLION);

// Leases granted by an acceptor

export const NO_LEASE: LeaseGranted = { to: 0, until: 0 };

function isBoundByDisplacedLease(node: PaxosNode, now: Micros): boolean {
  const { broken } = node.settings;
  return now < node.displacedLease.until && !isUpToEngine4(node) && !broken.has('overwrite-lease') && !broken.has('follow-old-leader');
}

/** Rule Q3: whether a granted lease requires the node to reject this candidate, which may be the node itself. */
export const isBoundByLease = (node: PaxosNode, candidate: NodeId, now: Micros): boolean =>
  now < node.barredUntil || isBoundByDisplacedLease(node, now) || (now < node.bound.until && node.bound.to !== candidate);

/** Rule Q3: returns the lease that blocks promises, with its expiry on the local clock. `to` is 0 for a lease forgotten in a restart. */
export function blockingLease(node: PaxosNode, now: Micros): LeaseGranted {
  if (now < node.barredUntil) return { to: 0, until: node.barredUntil };
  return isBoundByDisplacedLease(node, now) ? node.displacedLease : node.bound;
}

/**
 * Rule Q3: grants a lease when the node acknowledges or sends a heartbeat. An unexpired lease to another leader stays valid: former
 * members can elect a leader while the current members are still bound by their leases.
 */
export function grantLease(node: PaxosNode, leader: NodeId, now: Micros): void {
  const { leaseMicros } = node.settings;
  if (leaseMicros === 0) return;
  if (node.bound.to !== leader && node.bound.until > node.displacedLease.until) node.displacedLease = node.bound;
  node.bound = { to: leader, until: now + addClockDrift(node, leaseMicros) };
}

/** Rule H2: releases a lease granted to the owner of ballot `resigned`, who has stepped down, unless that node has led again since. */
export function releaseLease(node: PaxosNode, resigned: Ballot): void {
  if (compareBallots(node.leaderBallot, resigned) > 0) return;
  if (node.bound.to === resigned.node || isUpToEngine4(node)) node.bound = NO_LEASE;
}

/**
 * Rule Q3: blocks promises for a full lease period after a restart. The disk does not show whether a lease was granted, because a node
 * grants one by acknowledging a heartbeat, even if it has promised nothing (rule A5).
 */
export function blockPromisesOnRestart(node: PaxosNode, now: Micros): void {
  const { leaseMicros } = node.settings;
  if (leaseMicros > 0) node.barredUntil = now + addClockDrift(node, leaseMicros);
}

// The leader's lease

/** Rule Q3: returns the local time until which the leader may serve reads without a quorum, or 0 if it holds no lease. */
export function leaderLeaseExpiry(node: PaxosNode, l: LeaderState, now: Micros): Micros {
  const { leaseMicros } = node.settings;
  if (leaseMicros === 0) return 0;
  let start = now;
  for (const c of activeConfigurations(node)) start = Math.min(start, quorumSentAt(node, l, c, now));
  return start < 0 ? 0 : start + subtractClockDrift(node, leaseMicros);
}

// Returns the latest heartbeat send time that a quorum has acknowledged, or -1 if there is none.
function quorumSentAt(node: PaxosNode, l: LeaderState, c: Configuration, now: Micros): Micros {
  const times = c.members.map((m) => (m === node.id ? now : (l.acks.get(m)?.sentAt ?? -1))).sort((a, b) => b - a);
  return times[requiredVotes(node, c, 'phase2') - 1] ?? -1;
}

// Follower leases granted by the leader

/**
 * Rule Q4: returns the expiry of a follower lease granted at `now`, or 0 if none may be granted. The leader's own lease must outlast it,
 * the follower must be in every active configuration, and no membership change may be pending. No slot may already be waiting for the
 * follower's vote, or it could wait forever.
 */
export function followerLeaseExpiry(node: PaxosNode, l: LeaderState, follower: NodeId, now: Micros): Micros {
  const { followerLeaseMicros } = node.settings;
  const until = now + addClockDrift(node, followerLeaseMicros);
  if (followerLeaseMicros === 0 || leaderLeaseExpiry(node, l, now) < until) return 0;
  if (node.bound.until < until) return 0; // Rule F2: if the leader alone is a quorum, only the lease that it granted to itself blocks other candidates.
  if (l.transfer !== null) return 0; // Rule H1: no lease is granted during a leadership transfer.
  if (!activeConfigurations(node).every((c) => c.members.includes(follower))) return 0;
  for (const slot of l.unapplied.keys()) if (slot > node.appliedIndex) return 0;
  for (const p of l.proposals.values()) if (p.chosen && (p.votes & nodeBit(follower)) === 0) return 0;
  return until;
}

/**
 * Rule Q4: a slot may be marked chosen only when every follower that holds a lease has voted for it. A configuration entry waits for all
 * leases to expire, because new members could choose entries without the holders. If the slot is blocked, sets a timer for the earliest
 * expiry.
 */
export function leasesAllowCommit(node: PaxosNode, p: Proposal, now: Micros, out: PaxosNodeEffect[]): boolean {
  const votes = p.entry.type === 'configuration' && !isEngine3(node) ? 0 : p.votes;
  let next = 0;
  for (const [holder, until] of node.holders) {
    if (until <= now) node.holders.delete(holder);
    else if ((votes & nodeBit(holder)) === 0) next = next === 0 ? until : Math.min(next, until);
  }
  if (next === 0) return true;
  out.push(fixedTimerEffect('lease', next - now));
  return false;
}
