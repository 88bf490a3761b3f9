// Leadership transfer (rules RT1–RT4): on request, to the preferred leader, or from a removed leader (rule RM7).
import type { Micros, NodeId } from '../../../base/units.ts';
import { isVoter } from './configuration.ts';
import type { RaftEffect } from './effects.ts';
import { resignLeadership, startElection } from './election.ts';
import { MAX_ENTRIES_PER_MESSAGE, sendHeartbeats } from './leader.ts';
import type { TimeoutNow } from './messages.ts';
import { isMembershipSettled, otherVoters, type RaftLeaderState, type RaftServer, type RaftLeadershipTransfer } from './server.ts';

/** Rule RT4: election timeouts to wait after a failed transfer. Each attempt can stall clients for one timeout. */
const RETRY_TIMEOUTS = 10;

/** Rule RT1: handles an operator's transfer request. */
export function onTransferLeadership(s: RaftServer, to: NodeId, now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l !== null && mayTransfer(s, l, to)) beginTransfer(l, to, 'asked', now, out);
  else out.push({ kind: 'hand-over', stage: 'refused', to, why: 'asked' });
}

const mayTransfer = (s: RaftServer, l: RaftLeaderState, to: NodeId): boolean =>
  l.transfer === null && isMembershipSettled(s, l) && otherVoters(s).includes(to);

// Rule RT4: transfers only to a responsive, nearly caught-up server, because clients wait during a transfer.
function transferToPreferred(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  const { preferredLeader: to, electionTimeoutMicros } = s.settings;
  if (to === 0 || now < l.preferAfter || !mayTransfer(s, l, to)) return;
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
  if (why === 'removed') sendHeartbeats(s, l, now, out); // A removed leader's final heartbeats announce that the membership change is committed.
  out.push({ kind: 'send', to, message: { type: 'TimeoutNow', term: s.term } });
  if (why === 'removed') resignLeadership(s, 'removed', out);
}

/** Runs on every heartbeat. Rule RT1: aborts a transfer after one election timeout. */
export function onTransferTick(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  const T = s.settings.electionTimeoutMicros;
  if (l.transfer === null) return transferToPreferred(s, l, now, out);
  const { to, why, since } = l.transfer;
  if (now - since < T) return;
  l.transfer = null;
  l.preferAfter = now + RETRY_TIMEOUTS * T;
  out.push({ kind: 'hand-over', stage: 'timed-out', to, why });
  if (why === 'removed') resignLeadership(s, 'removed', out);
}

/** Rule RT2: starts an election immediately, without a pre-vote. */
export function onTimeoutNow(s: RaftServer, m: TimeoutNow, now: Micros, out: RaftEffect[]): void {
  if (m.term === s.term) startElection(s, false, 'transfer', now, out);
  else out.push({ kind: 'ignore', what: 'TimeoutNow', why: 'stale' });
}
