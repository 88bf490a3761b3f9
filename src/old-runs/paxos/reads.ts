// Reads that bypass the log (rules Q2–Q5): quorum-confirmed, lease-based or stale. They never affect which entries are chosen.
import { assertNever } from '../../base/assert.ts';
import type { Address, Micros, Slot } from '../../base/units.ts';
import { NO_BALLOT, sameBallot, type Ballot } from '../../consensus/ballot.ts';
import { type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import { acknowledgedRoundMask, isPhase1Complete, sendHeartbeat } from './leader.ts';
import { highestChosenSlot } from './learner.ts';
import { leaderLeaseExpiry, followerLeaseExpiry, subtractClockDrift } from './leases.ts';
import type { ReadMode, ClientRequest } from '../../consensus/client-messages.ts';
import type { LeaseGrant, LeaseRequest } from './messages.ts';
import type { FollowerRead, LeaderRead, LeaderState, PaxosNode } from './node.ts';
import { sendRedirect, type PendingRequest, sendReply } from '../../consensus/replies.ts';
import { isQuorumOfAllConfigs } from './configuration.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

/** Maximum pending reads per node. Further reads are redirected. */
const MAX_PENDING_READS = 1000;

/** Handles a read that bypasses the log. */
export function onRead(node: PaxosNode, client: Address, m: ClientRequest, now: Micros, out: PaxosNodeEffect[]): void {
  const { session, sequence, operation, mode } = m;
  switch (mode) {
    case 'log':
      return;
    case 'stale':
      return serveRead(node, { client, session, sequence, operation }, mode, out);
    case 'follower-lease':
      if (node.role === 'leader') return onLeaderRead(node, client, m, now, out);
      return onFollowerRead(node, { client, session, sequence, operation, index: -1 }, now, out);
    case 'quorum':
    case 'leader-lease':
      return onLeaderRead(node, client, m, now, out);
    default:
      return assertNever(mode);
  }
}

// Rule Q2: records the current commit index, to be confirmed by a later heartbeat round. Rule Q3: a lease confirms it immediately.
function onLeaderRead(node: PaxosNode, client: Address, m: ClientRequest, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || l.reads.length >= MAX_PENDING_READS) return sendRedirect(node, client, m, out);
  const { session, sequence, operation, mode } = m;
  const leased = mode !== 'quorum' && now < leaderLeaseExpiry(node, l, now);
  const confirmed = leased || node.settings.broken.has('read-without-quorum');
  const read: LeaderRead = { client, session, sequence, operation, mode, index: node.commitIndex, round: l.round + 1, confirmed };
  l.reads.push(read);
  const by = leased ? 'lease' : 'nothing';
  const stageFields = confirmed ? ({ stage: 'confirmed', by, ballot: l.ballot } as const) : ({ stage: 'asked' } as const);
  out.push({ kind: 'read', session, sequence, mode, index: read.index, behind: 0, ...stageFields });
}

// Rule Q2: a read is confirmed when a quorum of every active configuration, counting the leader, acknowledges a heartbeat sent after the
// read arrived.
export function confirmReads(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  for (const read of l.reads) {
    if (read.confirmed || !isQuorumOfAllConfigs(node, acknowledgedRoundMask(node, l, read.round), 'phase2')) continue;
    read.confirmed = true;
    const { session, sequence, mode, index } = read;
    out.push({ kind: 'read', session, sequence, mode, stage: 'confirmed', by: 'quorum', ballot: l.ballot, index, behind: 0 });
  }
}

// Rule Q2: all pending reads share one heartbeat round. Reads that arrive during a round wait for the next.
function startReadRound(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  const waiting = l.reads.filter((r) => !r.confirmed);
  if (waiting.length > 0 && waiting.every((r) => r.round > l.round)) sendHeartbeat(node, now, out);
}

/** Serves confirmed reads whose read index has been applied. A follower's read index covers every slot it had voted for. */
export function serveReadyReads(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l !== null && l.reads.length > 0) {
    confirmReads(node, l, out);
    startReadRound(node, l, now, out);
  }
  serveConfirmedReads(node, out);
}

export function serveConfirmedReads(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l !== null && l.reads.length > 0 && isPhase1Complete(node, l)) {
    const ready = (r: LeaderRead): boolean => r.confirmed && node.appliedIndex >= r.index;
    for (const r of l.reads) if (ready(r)) serveRead(node, r, r.mode, out);
    l.reads = l.reads.filter((r) => !ready(r));
  }
  if (node.reads.length === 0) return;
  const ready = (r: FollowerRead): boolean => r.index >= 0 && node.appliedIndex >= r.index;
  for (const r of node.reads) if (ready(r)) serveRead(node, r, 'follower-lease', out);
  node.reads = node.reads.filter((r) => !ready(r));
}

// Rule Q4: a follower requests a lease if it has none, then waits until it has applied the slots that it voted for.
function onFollowerRead(node: PaxosNode, read: FollowerRead, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.leader === 0 || (node.settings.followerLeaseMicros === 0 && !isEngine3(node)) || node.reads.length >= MAX_PENDING_READS)
    return sendRedirect(node, read.client, read, out);
  const { session, sequence } = read;
  node.reads.push(read);
  if (!holdsLease(node, now)) {
    out.push({ kind: 'read', session, sequence, mode: 'follower-lease', stage: 'asked', index: node.commitIndex, behind: 0 });
    out.push({ kind: 'send', to: node.leader, message: { type: 'LeaseRequest', ballot: node.leaderBallot, sentAt: now } });
    return;
  }
  admitFollowerReads(node, now, out);
}

const holdsLease = (node: PaxosNode, now: Micros): boolean =>
  now < node.followerLease.until &&
  sameBallot(node.followerLease.ballot, node.leaderBallot) &&
  sameBallot(node.promised, node.leaderBallot);

// Rule Q4: assigns a read index to the reads that were waiting for a lease.
export function admitFollowerReads(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): boolean {
  if (!holdsLease(node, now)) return false;
  const index = Math.max(lastVoteIn(node, node.followerLease.ballot), node.followerLease.upTo);
  for (const r of node.reads) {
    if (r.index >= 0) continue;
    const { session, sequence } = r;
    const { ballot } = node.followerLease;
    out.push({ kind: 'read', session, sequence, mode: 'follower-lease', stage: 'confirmed', by: 'lease', ballot, index, behind: 0 });
  }
  node.reads = node.reads.map((r) => (r.index >= 0 ? r : { ...r, index }));
  return true;
}

// Rule Q4: returns the last slot voted for in `ballot`. The lease's `upTo` covers slots chosen before the grant.
function lastVoteIn(node: PaxosNode, ballot: Ballot): Slot {
  let slot = node.log.lastVote();
  while (slot > node.commitIndex && !sameBallot(node.log.vote(slot)?.ballot ?? NO_BALLOT, ballot)) slot--;
  return slot;
}

// Replies to a read, including how far this node's applied index lags behind the latest slot that it knows of (rule Q5).
function serveRead(node: PaxosNode, r: PendingRequest, mode: ReadMode, out: PaxosNodeEffect[]): void {
  const { client, session, sequence, operation } = r;
  const behind = Math.max(0, (node.behind?.upTo ?? 0) - node.appliedIndex, node.log.last() - node.appliedIndex);
  const result = node.machine.peek(operation);
  out.push({ kind: 'read', session, sequence, mode, stage: 'answered', index: node.appliedIndex, behind });
  sendReply(node, client, { session, sequence, result }, out, mode, behind);
}

/** Rule Q4: the leader grants or denies a follower's lease request. */
export function onLeaseRequest(node: PaxosNode, from: Address, m: LeaseRequest, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || !sameBallot(l.ballot, m.ballot)) return reportIgnoredMessage('LeaseRequest', 'not-leading', out);
  const until = isPhase1Complete(node, l) ? followerLeaseExpiry(node, l, from, now) : 0;
  if (until > 0) node.holders.set(from, until);
  out.push({ kind: 'lease', what: until > 0 ? 'granted' : 'refused', whose: 'follower', node: from, until });
  const upTo = lastSlotBeforeLease(node, until > 0);
  const lastsMicros = until > 0 ? node.settings.followerLeaseMicros : 0;
  out.push({ kind: 'send', to: from, message: { type: 'LeaseGrant', ballot: l.ballot, sentAt: m.sentAt, lastsMicros, upTo } });
}

// Rule Q4: returns the highest slot that may be chosen without the holder's vote. An installed checkpoint raises the commit index at once,
// but the log reflects it only after the sync.
function lastSlotBeforeLease(node: PaxosNode, isGranted: boolean): Slot {
  if (node.settings.broken.has('lease-below-gap')) return node.commitIndex;
  const inLog = highestChosenSlot(node);
  return inLog < node.commitIndex && isGranted && !isUpToEngine4(node) ? node.commitIndex : inLog;
}

/** Rule Q4: measures the lease from the request's send time. If the lease is denied, waiting reads are redirected to the leader. */
export function onLeaseGrant(node: PaxosNode, from: Address, m: LeaseGrant, now: Micros, out: PaxosNodeEffect[]): void {
  const current = node.leader === from && sameBallot(node.leaderBallot, m.ballot);
  if (current && m.lastsMicros === 0) return redirectReads(node, out);
  const until = m.sentAt + subtractClockDrift(node, m.lastsMicros);
  if (!current || until <= Math.max(now, node.followerLease.until)) return reportIgnoredMessage('LeaseGrant', 'stale', out);
  node.followerLease = { until, upTo: m.upTo, ballot: m.ballot };
  out.push({ kind: 'lease', what: 'held', whose: 'follower', node: node.id, until });
  admitFollowerReads(node, now, out);
}

function redirectReads(node: PaxosNode, out: PaxosNodeEffect[]): void {
  for (const r of node.reads) if (r.index < 0) sendRedirect(node, r.client, r, out);
  node.reads = node.reads.filter((r) => r.index >= 0);
}
