// The leader role: appends and replicates entries, repairs follower logs, and commits entries stored on a majority (RL1, RL2, RL4, RC1,
// RC2).
import type { Address, Micros, NodeId, Slot } from '../../base/units.ts';
import type { Command, Entry } from '../../consensus/entry.ts';
import type { RaftEffect } from './effects.ts';
import type { AppendEntries, AppendReply, AppendSyncedMessage } from './messages.ts';
import { highestValueOnQuorum, type FollowerProgress, type RaftLeaderState, type RaftServer } from './server.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { resendBackoffIntervals } from '../../consensus/timeouts.ts';
import { isUpToEngine4 } from '../versions.ts';

export const MAX_ENTRIES_PER_MESSAGE = 64;
/** Rule RS2: number of resend intervals for which a sent snapshot is assumed to be in flight. */
const SNAPSHOT_TICKS = 10;

/** Rule RL1: appends to the leader's log, which is append-only. The disk write runs in parallel with replication. */
export function appendAsLeader(s: RaftServer, entry: Entry, why: 'new' | 'first', out: RaftEffect[]): void {
  const { term } = s;
  const index = s.log.append({ term, entry });
  out.push({ kind: 'append', index, term, entry, why, removed: 0 });
  const record = { type: 'append', index, term, entry } as const;
  out.push({ kind: 'write', record, then: [{ to: s.id, message: { type: 'Appended', term, index } }] });
}

/** Rule RL1: appends queued requests while the window has room. Rule RT1: paused during a transfer. */
export function appendQueuedRequests(s: RaftServer, l: RaftLeaderState, out: RaftEffect[]): void {
  const { window, batchSize } = s.settings;
  while (l.queue.length > 0 && l.transfer === null && s.log.last() < s.commitIndex + window) {
    const batch = l.queue.splice(0, batchSize);
    for (const q of batch) l.inFlight.set(q.session, q.sequence);
    const commands = batch.map(({ session, sequence, operation }): Command => ({ session, sequence, operation }));
    appendAsLeader(s, { type: 'commands', commands }, 'new', out);
  }
}

/** Rule RL1: sends each follower the entries that it has not been sent yet. */
export function sendEntries(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  for (const [to, f] of l.followers)
    while (f.next <= s.log.last() && !f.installing && !f.held) {
      if (f.next <= s.log.floor) sendSnapshot(s, l, to, f, now, out);
      else {
        const entries = s.log.from(f.next, MAX_ENTRIES_PER_MESSAGE);
        out.push({ kind: 'send', to, message: makeAppendEntries(s, l, f.next - 1, entries, now) });
        f.next += entries.length;
        f.sentAt = now;
        f.held = f.silent;
      }
    }
}

const makeAppendEntries = (
  s: RaftServer,
  l: RaftLeaderState,
  prevIndex: Slot,
  entries: AppendEntries['entries'],
  sentAt: Micros,
): AppendEntries => {
  const prevTerm = s.log.termAt(prevIndex)!;
  return { type: 'AppendEntries', term: s.term, round: l.round, sentAt, prevIndex, prevTerm, entries, commitIndex: s.commitIndex };
};

// Rule RS2: sends the snapshot to a follower whose next entry was already compacted out of the leader's log.
function sendSnapshot(s: RaftServer, l: RaftLeaderState, to: NodeId, f: FollowerProgress, now: Micros, out: RaftEffect[]): void {
  const snapshot = s.snapshot!;
  out.push({ kind: 'offer', to, index: snapshot.index, bytes: snapshot.bytes });
  out.push({ kind: 'send', to, message: { type: 'InstallSnapshot', term: s.term, round: l.round, sentAt: now, snapshot } });
  f.next = snapshot.index + 1;
  f.installing = true;
  f.sentAt = now;
}

/** Rules RE1, RR1: starts a heartbeat round. Each heartbeat refers to the follower's last matched entry, so that it is not rejected. */
export function sendHeartbeats(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  l.round++;
  for (const [to, f] of l.followers)
    out.push({ kind: 'send', to, message: makeAppendEntries(s, l, s.log.termAt(f.match) === undefined ? s.log.floor : f.match, [], now) });
  if (isUpToEngine4(s)) out.push(fixedTimerEffect('heartbeat', s.settings.heartbeatMicros));
}

/** Rule RM8: sends a removed server its unconfirmed entries and the commit index, as a final message. */
export function sendToRemovedServer(s: RaftServer, l: RaftLeaderState, to: NodeId, now: Micros, out: RaftEffect[]): void {
  const prevIndex = Math.max(l.followers.get(to)!.match, s.log.floor);
  out.push({ kind: 'send', to, message: makeAppendEntries(s, l, prevIndex, s.log.from(prevIndex + 1, MAX_ENTRIES_PER_MESSAGE), now) });
}

/** Rule RL2: the time to wait for the follower's acknowledgment before a resend. */
export const resendTimeoutMicros = (s: RaftServer, f: FollowerProgress): Micros =>
  s.settings.resendMicros * (f.installing ? SNAPSHOT_TICKS : 1) * (isUpToEngine4(s) ? 1 : resendBackoffIntervals(f.resends));

/** Rule RL2: resends entries that were not acknowledged in time, with backoff. */
export function resendEntries(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  for (const [to, f] of l.followers) {
    if (f.match >= s.log.last()) continue;
    const timeoutMicros = resendTimeoutMicros(s, f);
    // New entries keep `sentAt` recent, and their rejections are ignored during a repair, so a repair has its own timeout.
    const isRepairLost = f.repaired && now - f.repairedAt >= timeoutMicros;
    if (now - f.sentAt < timeoutMicros && (!isRepairLost || isUpToEngine4(s))) continue;
    f.resends++;
    out.push({ kind: 'resend', to, from: f.from });
    f.next = f.from;
    f.repaired = false;
    f.installing = false;
    f.silent = true;
    f.held = false;
  }
}

/** Rule RC1: records how far the leader's own log is synced. */
export function onLeaderAppendSynced(s: RaftServer, m: AppendSyncedMessage, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l === null || m.term !== s.term) out.push({ kind: 'ignore', what: 'Appended', why: 'not-leading' });
  else l.synced = Math.max(l.synced, m.index);
}

export function onAppendReply(s: RaftServer, from: Address, m: AppendReply, now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  const f = l?.followers.get(from);
  if (f === undefined || m.term < s.term) {
    out.push({ kind: 'ignore', what: 'AppendReply', why: 'stale' });
    return;
  }
  if (now - f.heardAt > s.settings.electionTimeoutMicros) f.resends = 0; // Rule RL2: a follower that has returned ends the backoff.
  f.heardAt = now;
  f.silent = f.held = false;
  f.round = Math.max(f.round, m.round);
  f.ackedAt = Math.max(f.ackedAt, m.sentAt);
  if (m.refused !== null) return backtrackFollower(s, from, f, m.refused, now, out);
  if (m.match <= f.match) return;
  f.match = m.match;
  f.resends = 0;
  f.from = m.match + 1;
  f.next = Math.max(f.next, f.from);
  f.repaired = false;
  f.installing = false;
}

// Rule RL4: moves `next` back past all terms in which the logs cannot agree. Rejections can also result from reordered messages.
function backtrackFollower(
  s: RaftServer,
  to: NodeId,
  f: FollowerProgress,
  { prevIndex, hint, hintTerm }: NonNullable<AppendReply['refused']>,
  now: Micros,
  out: RaftEffect[],
): void {
  const last = s.log.lastUpToTerm(hintTerm, hint);
  // Rule RS2: the logs may also differ at the snapshot's last entry. In that case, the follower needs the snapshot.
  const agreed = last === s.log.floor && s.log.floorTerm > hintTerm ? last - 1 : last;
  const next = Math.max(agreed, f.match) + 1;
  if (prevIndex <= f.match || f.installing || next > prevIndex || (f.repaired && next >= f.from)) {
    out.push({ kind: 'ignore', what: 'AppendReply', why: 'stale' });
    return;
  }
  out.push({ kind: 'back-up', to, next });
  f.next = f.from = next;
  f.repaired = true;
  f.repairedAt = now;
}

/** Rules RC1, RC2: commits the highest entry synced on a majority, and all earlier entries, if it is from the current term. */
export function commitReplicatedEntries(s: RaftServer, l: RaftLeaderState, out: RaftEffect[]): void {
  const index = highestValueOnQuorum(s, (m) => (m === s.id ? l.synced : l.followers.get(m)!.match));
  if (index <= s.commitIndex || (s.log.termAt(index) !== s.term && !s.settings.broken.has('commit-earlier-terms'))) return;
  s.commitIndex = index;
  out.push({ kind: 'commit', index, how: 'majority' });
}
