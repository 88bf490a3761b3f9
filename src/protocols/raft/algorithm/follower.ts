// The follower role: votes for candidates, and replicates the leader's log (rules RE1, RE3, RE4, RL3, RL4, RC3, RS2).
import type { Address, Micros, NodeId, Slot } from '../../../base/index.ts';
import type { RaftEffect } from './effects.ts';
import { isDisruptiveNonMember, rejectNonMember } from './membership.ts';
import type { AppendEntries, AppendReply, HeartbeatEchoFields, InstallSnapshot, RequestVote, RaftMessage } from './messages.ts';
import { isBlockedByLeader } from './pre-vote.ts';
import { adoptTerm, becomeFollower, resetElectionTimer, termRecord } from './roles.ts';
import type { RaftServer } from './server.ts';
import { installSnapshot } from './snapshot.ts';

/** Decides on a vote or pre-vote request (rules RE3, RE4, RE6–RE8). */
export function onRequestVote(s: RaftServer, from: Address, m: RequestVote, now: Micros, out: RaftEffect[]): void {
  const { term, pre } = m;
  if (isDisruptiveNonMember(s, from, m, now)) return rejectNonMember(s, from, m, out);
  const blockedByLeader = isBlockedByLeader(s, m, now);
  if (!blockedByLeader && !pre && term > s.term) adoptTerm(s, term, out);
  const why = blockedByLeader && term >= s.term ? 'hears-leader' : decideVote(s, from, m);
  const granted = why === 'granted';
  out.push({ kind: 'ballot', term, pre, candidate: from, granted, why });
  const reply = { to: from, message: { type: 'Vote', term: s.term, election: term, pre, granted } } as const;
  if (!granted || pre) {
    out.push({ kind: 'send', ...reply });
    return;
  }
  s.votedFor = from;
  resetElectionTimer(s, out);
  out.push({ kind: 'write', record: termRecord(s), then: [reply] });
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

export function onAppendEntries(s: RaftServer, from: Address, m: AppendEntries, now: Micros, out: RaftEffect[]): void {
  if (!onLeaderContact(s, from, m, now, out)) return;
  const { prevIndex, prevTerm, entries } = m;
  // Entries covered by a snapshot are committed, so they match on every server.
  if (prevIndex > s.log.floor && s.log.termAt(prevIndex) !== prevTerm && !s.settings.broken.has('no-consistency-check'))
    return rejectEntries(s, from, m, out);
  appendFromLeader(s, m, out);
  const match = Math.min(prevIndex + entries.length, s.log.last());
  // Rule RC3: entries after `match` may differ from the leader's, so the leader's commit index says nothing about them.
  const trusted = entries.length === 0 && s.settings.broken.has('trust-heartbeat-commit') ? s.log.last() : match;
  const index = Math.min(m.commitIndex, trusted);
  if (index > s.commitIndex) {
    s.commitIndex = index;
    out.push({ kind: 'commit', index, how: 'told', ...(index > match && { matched: match }) });
  }
  // Rule RP1: an acknowledgment of entries waits until all writes are synced.
  if (entries.length > 0) out.push({ kind: 'write', record: null, then: [makeAppendReply(s, from, m, match)] });
  else out.push({ kind: 'send', ...makeAppendReply(s, from, m, 0) });
}

/** Rule RS2: installs a snapshot from the current leader. */
export function onInstallSnapshot(s: RaftServer, from: Address, m: InstallSnapshot, now: Micros, out: RaftEffect[]): void {
  if (!onLeaderContact(s, from, m, now, out)) return;
  const reply = makeAppendReply(s, from, m, m.snapshot.index);
  if (m.snapshot.index > s.commitIndex) installSnapshot(s, m.snapshot, reply, out);
  else out.push({ kind: 'write', record: null, then: [reply] });
}

// Records contact from the leader (rule RE1). Returns false, and replies with the current term, if the sender's term is older (rule RE3).
function onLeaderContact(s: RaftServer, from: Address, m: AppendEntries | InstallSnapshot, now: Micros, out: RaftEffect[]): boolean {
  if (m.term < s.term) {
    // The sender may be leading again in the current term, so the round and send time from its old term must not confirm a read or lease
    // (rules RR1, RR2).
    out.push({ kind: 'send', ...makeAppendReply(s, from, { ...m, round: 0, sentAt: -1 }, 0) });
    return false;
  }
  if (m.term > s.term) adoptTerm(s, m.term, out);
  else if (s.role !== 'follower') becomeFollower(s, out);
  s.candidacy = null;
  s.heardAt = now;
  if (s.leader !== from) {
    s.leader = from as NodeId;
    out.push({ kind: 'hear', leader: s.leader, term: s.term });
  }
  resetElectionTimer(s, out);
  return true;
}

function makeAppendReply(
  s: RaftServer,
  to: Address,
  m: HeartbeatEchoFields,
  match: Slot,
  refused?: AppendReply['refused'],
): { readonly to: Address; readonly message: RaftMessage } {
  return { to, message: { type: 'AppendReply', term: s.term, round: m.round, sentAt: m.sentAt, match, refused: refused ?? null } } as const;
}

// Rule RL4: the hint is the last index at which the logs may agree. An entry with a term above `prevTerm` cannot match the leader's log
// there.
function rejectEntries(s: RaftServer, from: Address, m: AppendEntries, out: RaftEffect[]): void {
  const hint = s.log.lastUpToTerm(m.prevTerm, m.prevIndex);
  out.push({ kind: 'mismatch', prevIndex: m.prevIndex, hint });
  out.push({ kind: 'send', ...makeAppendReply(s, from, m, 0, { prevIndex: m.prevIndex, hint, hintTerm: s.log.termAt(hint)! }) });
}

// Rule RL3: a conflicting entry is removed with all later entries. A matching entry is kept with the entries after it.
function appendFromLeader(s: RaftServer, { prevIndex, entries }: AppendEntries, out: RaftEffect[]): void {
  entries.forEach(({ term, entry }, i) => {
    const index = prevIndex + 1 + i;
    const matches = s.log.termAt(index) === term;
    // Applied entries are exempt from the switch, because snapshots assume that they stay in the log.
    const isKept = matches && (!s.settings.broken.has('always-truncate') || index <= s.commitIndex);
    if (index <= s.log.floor || isKept || index > s.log.last() + 1) return;
    const removed = s.log.last() - index + 1;
    // A committed entry can conflict if a rule is off or a disk has lost synced records. The invariant checks report that.
    if (removed > 0) s.log.truncateAfter(index - 1);
    s.log.append({ term, entry });
    out.push({ kind: 'append', index, term, entry, why: 'copied', removed, ...(matches && { rewritten: true }) });
    out.push({ kind: 'write', record: { type: 'append', index, term, entry }, then: [] });
  });
}
