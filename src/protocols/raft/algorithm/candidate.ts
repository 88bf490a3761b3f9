// The candidate role: requests votes, and becomes the leader with a majority (rules RE1, RE2, RE5).
import type { Address, Micros } from '../../../base/index.ts';
import { fixedTimerEffect, nodeBit } from '../../../consensus/index.ts';
import { countVotes } from './configuration.ts';
import type { RaftEffect } from './effects.ts';
import { isBoundByLease } from './leases.ts';
import { onRemovalNotice } from './membership.ts';
import type { RequestVote, VoteReply } from './messages.ts';
import { adoptTerm, becomeCandidate, becomeLeader, resetElectionTimer, termRecord } from './roles.ts';
import { mayCampaign, otherVoters, type Candidacy, type RaftServer } from './server.ts';

/** Rule RE1: starts an election, normally because the leader was silent or the last election timed out. */
export function startElection(s: RaftServer, why: Candidacy['why'], now: Micros, out: RaftEffect[], term = s.term + 1): void {
  const c = { term, pre: false, why, votes: 0 };
  if (!tryCampaign(s, c, now, out)) return;
  becomeCandidate(s, term);
  // Rule RP1: the candidate counts its own vote and sends requests only after the term and vote are synced.
  const ownVote = { type: 'Vote', term, election: term, pre: false, granted: true } as const;
  const requests = otherVoters(s).map((to) => ({ to, message: makeVoteRequest(s, c) }));
  out.push({ kind: 'write', record: termRecord(s), then: [{ to: s.id, message: ownVote }, ...requests] });
}

/** Resets the election timer and begins the candidacy. Returns false if the server may not campaign now. */
export function tryCampaign(s: RaftServer, c: Candidacy, now: Micros, out: RaftEffect[]): boolean {
  resetElectionTimer(s, out);
  if (s.role === 'leader' || !mayCampaign(s) || (isBoundByLease(s, now) && c.why !== 'transfer')) return false;
  s.leader = 0;
  s.candidacy = c;
  out.push({ kind: 'start-election', term: c.term, pre: c.pre, why: c.why }, fixedTimerEffect('resend', s.settings.resendMicros));
  return true;
}

function makeVoteRequest({ log }: RaftServer, { term, pre, why }: Candidacy): RequestVote {
  return { type: 'RequestVote', term, pre, lastIndex: log.last(), lastTerm: log.lastTerm(), ...(why !== 'timeout' && { forced: why }) };
}

/** Rule RE2: requests votes from the servers that have not voted for this candidate. */
export function sendVoteRequests(s: RaftServer, c: Candidacy, out: RaftEffect[]): void {
  for (const to of otherVoters(s)) if ((c.votes & nodeBit(to)) === 0) out.push({ kind: 'send', to, message: makeVoteRequest(s, c) });
}

export function onVote(s: RaftServer, from: Address, m: VoteReply, now: Micros, out: RaftEffect[]): void {
  if (m.removed !== undefined) onRemovalNotice(s, m.removed, out);
  if (m.term > s.term) return adoptTerm(s, m.term, out);
  const c = s.candidacy;
  if (c === null || c.pre !== m.pre || c.term !== m.election) out.push({ kind: 'ignore', what: 'Vote', why: 'stale' });
  else if (m.granted) countVote(s, c, from, now, out);
}

/** A majority of votes elects the candidate (rule RE5). A majority of pre-votes starts the election (rule RE6). */
export function countVote(s: RaftServer, c: Candidacy, by: Address, now: Micros, out: RaftEffect[]): void {
  c.votes |= nodeBit(by);
  const { count, needed } = countVotes(s.log.configuration(), c.votes);
  out.push({ kind: 'voted', term: c.term, pre: c.pre, by, count, needed });
  if (count < needed) return;
  if (c.pre) startElection(s, c.why, now, out);
  else becomeLeader(s, c.votes, now, out);
}
