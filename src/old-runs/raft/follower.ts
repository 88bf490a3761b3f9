// The follower role: tracks the leader and replicates its log (rules RE1, RL3, RL4, RC3, RS2).
import { assert } from '../../base/assert.ts';
import type { Address, Micros, NodeId } from '../../base/units.ts';
import type { RaftEffect } from './effects.ts';
import { adoptTerm, becomeFollower, resetElectionTimer } from './election.ts';
import type { AppendEntries, InstallSnapshot, HeartbeatEchoFields, AppendReply } from './messages.ts';
import { acknowledgeAppend, makeAppendReply } from './replies.ts';
import type { RaftServer } from './server.ts';
import { installSnapshot } from './snapshot.ts';

export function onAppendEntries(s: RaftServer, from: Address, m: AppendEntries, now: Micros, out: RaftEffect[]): void {
  if (!onLeaderContact(s, from, m, now, out)) return;
  const { prevIndex, prevTerm, entries } = m;
  // Entries covered by a snapshot are committed, so they match on every server.
  if (prevIndex > s.log.floor && s.log.termAt(prevIndex) !== prevTerm && !s.settings.broken.has('no-consistency-check'))
    return rejectEntries(s, from, m, out);
  appendFromLeader(s, m, out);
  const match = Math.min(prevIndex + entries.length, s.log.last());
  if (Math.min(m.commitIndex, match) > s.commitIndex) {
    s.commitIndex = Math.min(m.commitIndex, match);
    out.push({ kind: 'commit', index: s.commitIndex, how: 'told' });
  }
  if (entries.length > 0) acknowledgeAppend(s, from, m, match, out);
  else sendAppendReply(s, from, m, null, out);
}

/** Rule RS2: installs a snapshot from the current leader. */
export function onInstallSnapshot(s: RaftServer, from: Address, m: InstallSnapshot, now: Micros, out: RaftEffect[]): void {
  if (onLeaderContact(s, from, m, now, out)) installSnapshot(s, from, m, out);
}

// Records contact from the leader (rule RE1). Returns false, and replies with the current term, if the sender's term is older (rule RE3).
function onLeaderContact(s: RaftServer, from: Address, m: AppendEntries | InstallSnapshot, now: Micros, out: RaftEffect[]): boolean {
  if (m.term < s.term) {
    // The sender may be leading again in the current term, so the round and send time from its old term must not confirm a read or lease
    // (rules RR1, RR2).
    sendAppendReply(s, from, { ...m, round: 0, sentAt: -1 }, null, out);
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

function sendAppendReply(s: RaftServer, to: Address, m: HeartbeatEchoFields, refused: AppendReply['refused'], out: RaftEffect[]): void {
  out.push({ kind: 'send', to, message: makeAppendReply(s, m, 0, refused) });
}

// Rule RL4: the hint is the last index at which the logs may agree. An entry with a term above `prevTerm` cannot match the leader's log
// there.
function rejectEntries(s: RaftServer, from: Address, m: AppendEntries, out: RaftEffect[]): void {
  const hint = s.log.lastUpToTerm(m.prevTerm, m.prevIndex);
  out.push({ kind: 'mismatch', prevIndex: m.prevIndex, hint });
  sendAppendReply(s, from, m, { prevIndex: m.prevIndex, hint, hintTerm: s.log.termAt(hint)! }, out);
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
    assert(index > s.commitIndex || s.settings.broken.size > 0, 'a committed entry is never replaced', { server: s.id, index });
    if (removed > 0) s.log.truncateAfter(index - 1);
    s.log.append({ term, entry });
    out.push({ kind: 'append', index, term, entry, why: 'copied', removed, ...(matches && { rewritten: true }) });
    out.push({ kind: 'write', record: { type: 'append', index, term, entry }, then: [] });
  });
}
