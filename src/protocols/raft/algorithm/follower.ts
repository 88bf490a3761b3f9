// The follower's part: it hears the leader, and makes its log the leader's (RE1, RL3, RL4, RC3, RS2).
import { assert } from '../../../base/assert.ts';
import type { Address, Micros, NodeId } from '../../../base/units.ts';
import type { RaftEffect } from './effects.ts';
import { adoptTerm, becomeFollower, resetElectionTimer } from './election.ts';
import type { AppendEntries, InstallSnapshot } from './messages.ts';
import { confirm } from './replies.ts';
import type { Server } from './server.ts';
import { installSnapshot } from './snapshot.ts';

export function onAppendEntries(s: Server, from: Address, m: AppendEntries, now: Micros, out: RaftEffect[]): void {
  if (!hearLeader(s, from, m, now, out)) return;
  const { prevIndex, prevTerm, entries } = m;
  // What a snapshot covers is committed, and so the same everywhere.
  if (prevIndex > s.log.floor && s.log.termAt(prevIndex) !== prevTerm && !s.settings.broken.has('no-consistency-check'))
    return refuse(s, from, m, out);
  takeEntries(s, m, out);
  const match = Math.min(prevIndex + entries.length, s.log.last());
  if (Math.min(m.commitIndex, match) > s.commitIndex) {
    s.commitIndex = Math.min(m.commitIndex, match);
    out.push({ kind: 'commit', index: s.commitIndex, how: 'told' });
  }
  if (entries.length > 0) confirm(s, from, m, match, out);
  else answer(s, from, m, null, out);
}

/** RS2. */
export function onInstallSnapshot(s: Server, from: Address, m: InstallSnapshot, now: Micros, out: RaftEffect[]): void {
  if (hearLeader(s, from, m, now, out)) installSnapshot(s, from, m, out);
}

// RE3: whoever leads in an earlier term is told so. RE1: the leader is alive.
function hearLeader(s: Server, from: Address, m: AppendEntries | InstallSnapshot, now: Micros, out: RaftEffect[]): boolean {
  if (m.term < s.term) {
    // The sender may lead again by now, in this term: round and time of its earlier term must confirm nothing (RR1, RR2).
    answer(s, from, { ...m, round: 0, sentAt: -1 }, null, out);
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

const answer = (
  s: Server,
  to: Address,
  { round, sentAt }: AppendEntries | InstallSnapshot,
  refused: { readonly prevIndex: number; readonly hint: number; readonly hintTerm: number } | null,
  out: RaftEffect[],
): number => out.push({ kind: 'send', to, message: { type: 'AppendReply', term: s.term, round, sentAt, match: 0, refused } });

// RL4: says up to where the logs may agree: no entry of a later term than `prevTerm` can be the leader's there.
function refuse(s: Server, from: Address, m: AppendEntries, out: RaftEffect[]): void {
  const hint = s.log.lastUpToTerm(m.prevTerm, m.prevIndex);
  out.push({ kind: 'mismatch', prevIndex: m.prevIndex, hint });
  answer(s, from, m, { prevIndex: m.prevIndex, hint, hintTerm: s.log.termAt(hint)! }, out);
}

// RL3: an entry of another term gives way, with all that follow it; one that is there already stays, and so does what follows it.
function takeEntries(s: Server, { prevIndex, entries }: AppendEntries, out: RaftEffect[]): void {
  entries.forEach(({ term, entry }, i) => {
    const index = prevIndex + 1 + i;
    if (index <= s.log.floor || s.log.termAt(index) === term || index > s.log.last() + 1) return;
    const removed = s.log.last() - index + 1;
    assert(index > s.commitIndex || s.settings.broken.size > 0, 'a committed entry is never replaced', { server: s.id, index });
    if (removed > 0) s.log.cutAfter(index - 1);
    s.log.append({ term, entry });
    out.push({ kind: 'append', index, term, entry, why: 'copied', removed });
    out.push({ kind: 'write', record: { type: 'append', index, term, entry }, then: [] });
  });
}
