// Raft elections (rules RE1–RE9): starting an election, voting, becoming leader and stepping down.
import type { Address, Micros } from '../../base/units.ts';
import { nodeBit } from '../../consensus/members.ts';
import { NOOP } from '../../consensus/entry.ts';
import { countVotes, isVoter, votersOf } from './configuration.ts';
import type { RaftEffect } from './effects.ts';
import { appendAsLeader } from './leader.ts';
import { addRaftClockDrift } from './leases.ts';
import type { RequestVote, VoteReply } from './messages.ts';
import type { RaftRecord } from './records.ts';
import { isMembershipSettled, makeFollowerProgress, mayCampaign, otherVoters, voteToPersist, type RaftServer } from './server.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { sendRedirect } from '../../consensus/replies.ts';
import { NO_TAKEOVER_BACKOFF } from '../../consensus/timeouts.ts';

type ElectionReason = NonNullable<RaftServer['candidacy']>['why'];

/** Rule RE1: the timeout is drawn from [T, 2T). */
export function resetElectionTimer(s: RaftServer, out: RaftEffect[]): void {
  const T = s.settings.electionTimeoutMicros;
  if (s.role !== 'leader' && mayCampaign(s)) out.push({ kind: 'timer', timer: 'election', min: T, max: 2 * T - 1 });
}

/** Rules RE1, RE6: starts an election or pre-vote, normally because the leader was silent or the last election timed out. */
export function startElection(s: RaftServer, pre: boolean, why: ElectionReason, now: Micros, out: RaftEffect[], term = s.term + 1): void {
  resetElectionTimer(s, out);
  if (s.role === 'leader' || !mayCampaign(s) || (isBoundByLease(s, now) && why !== 'transfer')) return;
  s.leader = 0;
  s.candidacy = { term, pre, why, votes: 0 };
  out.push({ kind: 'start-election', term, pre, why });
  out.push(fixedTimerEffect('resend', s.settings.resendMicros));
  if (pre) {
    s.role = 'follower';
    sendVoteRequests(s, out);
    countVote(s, s.id, now, out);
    return;
  }
  s.role = 'candidate';
  s.term = term;
  s.votedFor = s.id;
  // Rule RP1: the candidate counts its own vote and sends requests only after the term and vote are synced.
  const ownVote = { type: 'Vote', term, election: term, pre: false, granted: true } as const;
  const requests = otherVoters(s).map((to) => ({ to, message: makeVoteRequest(s) }));
  out.push({ kind: 'write', record: termRecord(s), then: [{ to: s.id, message: ownVote }, ...requests] });
}

const termRecord = (s: RaftServer): RaftRecord => ({ type: 'term', term: s.term, votedFor: voteToPersist(s) }) as const;

const makeVoteRequest = (s: RaftServer): RequestVote => {
  const { term, pre, why } = s.candidacy!;
  return {
    type: 'RequestVote',
    term,
    pre,
    lastIndex: s.log.last(),
    lastTerm: s.log.lastTerm(),
    ...(why !== 'timeout' && { forced: why }),
  };
};

/** Rule RE2: requests votes from the servers that have not voted for this candidate. */
export function sendVoteRequests(s: RaftServer, out: RaftEffect[]): void {
  for (const to of otherVoters(s))
    if ((s.candidacy!.votes & nodeBit(to)) === 0) out.push({ kind: 'send', to, message: makeVoteRequest(s) });
}

/** Decides on a vote or pre-vote request (rules RE3, RE4, RE6–RE8). */
export function onRequestVote(s: RaftServer, from: Address, m: RequestVote, now: Micros, out: RaftEffect[]): void {
  const { term, pre } = m;
  // Rules RE9, RT2: a forced election is meant to replace a live leader, but only a transfer overrides the lease.
  const unforced = m.forced === undefined;
  // Rule RM8: a candidate whose log has a later term may have been added by a newer leader, so it is not treated as a non-member.
  const outsider = !isVoter(s.log.configuration(), from) && m.lastTerm <= s.term;
  if (unforced && outsider && hasLeader(s, now)) return rejectNonMember(s, from, m, out);
  const blockedByLeader = unforced ? isBlockedByLeader(s, pre, now) : m.forced === 'asked' && isBoundByLease(s, now);
  if (!blockedByLeader && !pre && term > s.term) adoptTerm(s, term, out);
  const why = blockedByLeader && term >= s.term ? 'hears-leader' : decideVote(s, from, m);
  const granted = why === 'granted';
  out.push({ kind: 'ballot', term, pre, candidate: from, granted, why });
  const makeReply = (): VoteReply => ({ type: 'Vote', term: s.term, election: term, pre, granted });
  if (!granted || pre) {
    out.push({ kind: 'send', to: from, message: makeReply() });
    return;
  }
  s.votedFor = from;
  resetElectionTimer(s, out);
  out.push({ kind: 'write', record: termRecord(s), then: [{ to: from, message: makeReply() }] });
}

// Rule RM8: rejects a non-member without adopting its term. A leader also reports the removal, so that the candidate stops campaigning.
function rejectNonMember(s: RaftServer, from: Address, { term, pre }: RequestVote, out: RaftEffect[]): void {
  const canConfirmRemoval = s.leadership !== null && isMembershipSettled(s, s.leadership);
  const removed = { index: s.commitIndex, members: s.log.configuration().members };
  out.push({ kind: 'ballot', term, pre, candidate: from, granted: false, why: 'not-member' });
  out.push({
    kind: 'send',
    to: from,
    message: { type: 'Vote', term: s.term, election: term, pre, granted: false, ...(canConfirmRemoval && { removed }) },
  });
}

// Rule RM8: accepts the leader's removal notice, unless this server's log has a later configuration.
function onRemoved(s: RaftServer, { index, members }: NonNullable<VoteReply['removed']>, out: RaftEffect[]): void {
  if (s.candidacy === null || s.log.configuration().index > index) return;
  s.removedAt = index;
  out.push({ kind: 'change', stage: 'removed', members });
  becomeFollower(s, out);
}

function decideVote(s: RaftServer, from: Address, m: RequestVote): Extract<RaftEffect, { kind: 'ballot' }>['why'] {
  if (m.term < s.term) return 'old-term';
  if (m.term === s.term && s.votedFor !== 0 && s.votedFor !== from && !s.settings.broken.has('vote-twice')) return 'voted';
  const behind = s.settings.broken.has('longest-log-wins') ? m.lastIndex < s.log.last() : isCandidateBehind(s, m);
  return behind && !s.settings.broken.has('any-log') ? 'log-behind' : 'granted';
}

/** Rule RE4: whether the candidate's log is less up to date than this server's log. */
export const isCandidateBehind = ({ log }: RaftServer, { lastIndex, lastTerm }: RequestVote): boolean =>
  lastTerm < log.lastTerm() || (lastTerm === log.lastTerm() && lastIndex < log.last());

// Rule RR2: whether the server is bound by a lease that it granted by replying to its leader, or may have granted before a restart.
const isBoundByLease = (s: RaftServer, now: Micros): boolean =>
  s.settings.leaseMicros > 0 &&
  (now < s.barredUntil || (s.heardAt !== null && now - s.heardAt < addRaftClockDrift(s, s.settings.leaseMicros)));

// Rule RE6: a server with a live leader denies pre-votes. Rule RE8: with `checkQuorum`, it also denies votes.
function isBlockedByLeader(s: RaftServer, pre: boolean, now: Micros): boolean {
  return isBoundByLease(s, now) || ((pre || s.settings.checkQuorum) && hasLeader(s, now));
}

function hasLeader(s: RaftServer, now: Micros): boolean {
  return s.role === 'leader' || (s.heardAt !== null && now - s.heardAt < s.settings.electionTimeoutMicros);
}

export function onVote(s: RaftServer, from: Address, m: VoteReply, now: Micros, out: RaftEffect[]): void {
  if (m.removed !== undefined) onRemoved(s, m.removed, out);
  if (m.term > s.term) return adoptTerm(s, m.term, out);
  const c = s.candidacy;
  if (c === null || c.pre !== m.pre || c.term !== m.election) out.push({ kind: 'ignore', what: 'Vote', why: 'stale' });
  else if (m.granted) countVote(s, from, now, out);
}

// A majority of votes elects the candidate (rule RE5). A majority of pre-votes starts the election (rule RE6).
function countVote(s: RaftServer, by: Address, now: Micros, out: RaftEffect[]): void {
  const c = s.candidacy!;
  c.votes |= nodeBit(by);
  const { count, needed } = countVotes(s.log.configuration(), c.votes);
  out.push({ kind: 'voted', term: c.term, pre: c.pre, by, count, needed });
  if (count < needed) return;
  if (c.pre) startElection(s, false, c.why, now, out);
  else becomeLeader(s, c.votes, now, out);
}

// Rules RE5, RC2: a new leader assumes that follower logs match its own until they reject, and first appends an entry of its own term.
function becomeLeader(s: RaftServer, votes: number, now: Micros, out: RaftEffect[]): void {
  // If rule RC2 (append a no-op on election) is disabled, the last existing entry takes the place of the no-op.
  const next = s.log.last() + (s.settings.broken.has('commit-earlier-terms') && s.log.last() > s.log.floor ? 0 : 1);
  const followers = new Map(otherVoters(s).map((m) => [m, makeFollowerProgress(next, now)]));
  s.role = 'leader';
  s.leader = s.id;
  s.candidacy = null;
  s.takeover = NO_TAKEOVER_BACKOFF;
  s.leadership = {
    first: next,
    synced: 0,
    followers,
    queue: [],
    inFlight: new Map(),
    round: 0,
    reads: [],
    change: null,
    transfer: null,
    leaseGivenUp: false,
    transferBackoff: { failures: 0, retryAt: now + s.settings.electionTimeoutMicros },
  };
  const { heartbeatMicros, resendMicros } = s.settings;
  out.push({ kind: 'lead', term: s.term, quorum: votersOf(s.log.configuration()).filter((m) => (votes & nodeBit(m)) !== 0) });
  out.push({ kind: 'cancel', timer: 'election' });
  out.push(fixedTimerEffect('heartbeat', heartbeatMicros));
  out.push(fixedTimerEffect('resend', resendMicros));
  if (next > s.log.last()) appendAsLeader(s, NOOP, 'first', out);
  else out.push({ kind: 'write', record: null, then: [{ to: s.id, message: { type: 'Appended', term: s.term, index: next } }] });
}

/** Rule RE3: moves to a higher term as a follower that has not voted. */
export function adoptTerm(s: RaftServer, term: number, out: RaftEffect[]): void {
  if (s.role === 'leader') resignLeadership(s, 'higher-term', out);
  else becomeFollower(s, out);
  s.term = term;
  s.votedFor = 0;
  out.push({ kind: 'write', record: termRecord(s), then: [] });
}

/**
 * Rules RE3, RE7: steps down and redirects requests that are not in the log. Appended requests may or may not be committed by a later
 * leader.
 */
export function resignLeadership(s: RaftServer, why: Extract<RaftEffect, { kind: 'resign' }>['why'], out: RaftEffect[]): void {
  const { queue, reads, change } = s.leadership!;
  if (change !== null) out.push({ kind: 'change', stage: 'aborted', members: change.members });
  out.push({ kind: 'resign', term: s.term, why });
  becomeFollower(s, out);
  for (const q of queue) s.waiting.delete(q.session);
  for (const q of [...queue, ...reads]) sendRedirect(s, q.client, q, out);
  resetElectionTimer(s, out);
}

export function becomeFollower(s: RaftServer, out: RaftEffect[]): void {
  s.role = 'follower';
  s.leader = 0;
  s.candidacy = null;
  s.leadership = null;
  for (const timer of ['heartbeat', 'resend'] as const) out.push({ kind: 'cancel', timer });
}
