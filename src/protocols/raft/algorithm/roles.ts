// The transitions between follower, candidate and leader, as in figure 4 of the Raft paper.
import { assert, type Micros } from '../../../base/index.ts';
import { fixedTimerEffect, NOOP, nodeBit, sendRedirect, NO_TAKEOVER_BACKOFF } from '../../../consensus/index.ts';
import { votersOf } from './configuration.ts';
import type { RaftEffect } from './effects.ts';
import { appendAsLeader } from './leader.ts';
import type { RaftRecord } from './records.ts';
import { makeFollowerProgress, mayCampaign, otherVoters, voteToPersist, type RaftLeaderState, type RaftServer } from './server.ts';

export const termRecord = (s: RaftServer): RaftRecord => ({ type: 'term', term: s.term, votedFor: voteToPersist(s) }) as const;

/** Rule RE1: the timeout is drawn from [T, 2T). */
export function resetElectionTimer(s: RaftServer, out: RaftEffect[]): void {
  const T = s.settings.electionTimeoutMicros;
  if (s.role !== 'leader' && mayCampaign(s)) out.push({ kind: 'timer', timer: 'election', min: T, max: 2 * T - 1 });
}

/** Rule RE1: a candidate starts a new term, and votes for itself. */
export function becomeCandidate(s: RaftServer, term: number): void {
  assert(s.role !== 'leader' && term > s.term, 'only a follower or a candidate starts a new term', { server: s.id, term });
  s.role = 'candidate';
  s.term = term;
  s.votedFor = s.id;
}

/** Rules RE5, RC2: a new leader assumes that follower logs match its own until they reject, and first appends an entry of its own term. */
export function becomeLeader(s: RaftServer, votes: number, now: Micros, out: RaftEffect[]): void {
  assert(s.role === 'candidate', 'only a candidate becomes the leader', { server: s.id, role: s.role });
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
  out.push({ kind: 'lead', term: s.term, quorum: votersOf(s.log.configuration()).filter((m) => (votes & nodeBit(m)) !== 0) });
  out.push({ kind: 'cancel', timer: 'election' });
  out.push(fixedTimerEffect('heartbeat', s.settings.heartbeatMicros), fixedTimerEffect('resend', s.settings.resendMicros));
  if (next > s.log.last()) appendAsLeader(s, NOOP, 'first', out);
  else out.push({ kind: 'write', record: null, then: [{ to: s.id, message: { type: 'Appended', term: s.term, index: next } }] });
}

/** Rule RE3: moves to a higher term as a follower that has not voted. */
export function adoptTerm(s: RaftServer, term: number, out: RaftEffect[]): void {
  assert(term > s.term, 'a term only increases', { server: s.id, term });
  if (s.leadership !== null) resignLeadership(s, s.leadership, 'higher-term', out);
  else becomeFollower(s, out);
  s.term = term;
  s.votedFor = 0;
  out.push({ kind: 'write', record: termRecord(s), then: [] });
}

/** Rules RE3, RE7: steps down and redirects the requests that are not in the log. A later leader may still commit the others. */
export function resignLeadership(s: RaftServer, l: RaftLeaderState, why: 'higher-term' | 'no-quorum' | 'removed', out: RaftEffect[]): void {
  assert(s.leadership === l, 'only the leader steps down', { server: s.id, role: s.role });
  const { queue, reads, change } = l;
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
