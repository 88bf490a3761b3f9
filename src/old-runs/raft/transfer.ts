// Leadership transfer (rules RT1–RT4): on request, to the preferred leader, or from a removed leader (rule RM7).
import type { Micros, NodeId } from '../../base/units.ts';
import { isVoter } from './configuration.ts';
import type { RaftEffect, RaftRefusalReason } from './effects.ts';
import { resignLeadership, startElection } from './election.ts';
import { MAX_ENTRIES_PER_MESSAGE, sendHeartbeats } from './leader.ts';
import type { TimeoutNow } from './messages.ts';
import { isMembershipSettled, otherVoters, type RaftLeaderState, type RaftServer, type RaftLeadershipTransfer } from './server.ts';
import { addFailedTakeover, NO_TAKEOVER_BACKOFF } from '../../consensus/timeouts.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Rule RT1: handles an operator's transfer request. */
export function onTransferLeadership(s: RaftServer, to: NodeId, now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  const refusal = l === null ? 'not-leader' : findTransferBlocker(s, l, to);
  if (refusal !== null) out.push({ kind: 'hand-over', stage: 'refused', to, why: 'asked', refusal });
  else if (l !== null) beginTransfer(l, to, 'asked', now, out);
}

// Rule RT1: a change that is already in the log does not block a transfer to one of its members, because the transfer waits for the
// whole log to be committed.
function findTransferBlocker(s: RaftServer, l: RaftLeaderState, to: NodeId): RaftRefusalReason | null {
  if (to === s.id) return 'leads';
  if (l.transfer !== null) return 'transfer';
  if (l.change !== null || (isUpToEngine4(s) && !isMembershipSettled(s, l))) return 'membership';
  return s.log.configuration().members.includes(to) ? null : 'not-member';
}

// Rule RT4: transfers only to a responsive, nearly caught-up server, because clients wait during a transfer.
function transferToPreferred(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  const { preferredLeader: to, electionTimeoutMicros } = s.settings;
  if (to === 0 || now < l.transferBackoff.retryAt || !isMembershipSettled(s, l) || findTransferBlocker(s, l, to) !== null) return;
  const { heardAt, match } = l.followers.get(to)!;
  if (now - heardAt < electionTimeoutMicros && match >= Math.max(l.first, s.commitIndex - MAX_ENTRIES_PER_MESSAGE))
    beginTransfer(l, to, 'preferred', now, out);
}

function beginTransfer(l: RaftLeaderState, to: NodeId, why: RaftLeadershipTransfer['why'], now: Micros, out: RaftEffect[]): void {
  l.transfer = { to, why, since: now, sent: false };
  out.push({ kind: 'hand-over', stage: 'begun', to, why });
}

/**
 * Rule RT1: sends TimeoutNow once the whole log is committed and the target has it. Rule RM7: a removed leader picks the most up-to-date
 * member.
 */
export function advanceRaftTransfer(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  if (l.transfer === null && isMembershipSettled(s, l) && !isVoter(s.log.configuration(), s.id)) {
    const best = otherVoters(s).reduce((a, b) => (l.followers.get(b)!.match > l.followers.get(a)!.match ? b : a));
    beginTransfer(l, best, 'removed', now, out);
  }
  if (l.transfer === null || l.transfer.sent) return;
  const { to, why } = l.transfer;
  if (Math.min(l.followers.get(to)!.match, s.commitIndex) < s.log.last()) return;
  l.transfer = { ...l.transfer, sent: true };
  l.leaseGivenUp = !s.settings.broken.has('lease-after-transfer');
  out.push({ kind: 'hand-over', stage: 'sent', to, why });
  const isRemoved = !isVoter(s.log.configuration(), s.id);
  if (isRemoved) sendHeartbeats(s, l, now, out); // A removed leader's final heartbeats announce that the membership change is committed.
  out.push({ kind: 'send', to, message: { type: 'TimeoutNow', term: s.term, ...(why === 'preferred' && { preferred: true }) } });
  if (isRemoved) resignLeadership(s, 'removed', out);
}

/** Rule RT1: whether a transfer has lasted one election timeout. */
const isTransferOverdue = (s: RaftServer, { transfer }: RaftLeaderState, now: Micros): boolean =>
  transfer !== null && now - transfer.since >= s.settings.electionTimeoutMicros;

/** Runs on every heartbeat timer. Starts a transfer to the preferred leader (rule RT4), or aborts an overdue transfer (rule RT1). */
export function onTransferTick(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  if (l.transfer === null) return transferToPreferred(s, l, now, out);
  if (!isTransferOverdue(s, l, now)) return;
  const { to, why } = l.transfer;
  l.transfer = null;
  l.transferBackoff = addFailedTakeover(
    why === 'preferred' && !isUpToEngine4(s) ? l.transferBackoff : NO_TAKEOVER_BACKOFF,
    s.settings,
    now,
  );
  out.push({ kind: 'hand-over', stage: 'timed-out', to, why });
  if (why === 'removed') resignLeadership(s, 'removed', out);
}

/** Rule RT2: starts an election immediately, without a pre-vote. */
export function onTimeoutNow(s: RaftServer, m: TimeoutNow, now: Micros, out: RaftEffect[]): void {
  if (m.term !== s.term) out.push({ kind: 'ignore', what: 'TimeoutNow', why: 'stale' });
  else if (m.preferred === true && now < s.takeover.retryAt && !isUpToEngine4(s))
    out.push({ kind: 'ignore', what: 'TimeoutNow', why: 'backing-off' });
  else {
    // Rule RT4: the attempt counts as failed until this server leads.
    if (m.preferred === true) s.takeover = addFailedTakeover(s.takeover, s.settings, now);
    startElection(s, false, 'transfer', now, out);
  }
}
