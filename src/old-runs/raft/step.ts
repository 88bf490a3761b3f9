// Raft as one deterministic function of server, input and time. Each input goes to its handler, and then `advanceServer` makes any progress
// that became possible.
import { assert, assertNever } from '../../base/assert.ts';
import type { Address, Micros } from '../../base/units.ts';
import { type AppliedCommandOutcome, fixedTimerEffect } from '../../consensus/effects.ts';
import type { RaftEffect, RaftInput, RaftTimer } from './effects.ts';
import { adoptTerm, sendVoteRequests, onRequestVote, onVote, resetElectionTimer, resignLeadership, startElection } from './election.ts';
import { onAppendEntries, onInstallSnapshot } from './follower.ts';
import {
  appendQueuedRequests,
  commitReplicatedEntries,
  onLeaderAppendSynced,
  onAppendReply,
  resendEntries,
  sendEntries,
  sendHeartbeats,
} from './leader.ts';
import { addRaftClockDrift } from './leases.ts';
import {
  reportConfigurationChange,
  onCancelReconfigure,
  onConfigurationApplied,
  onReconfigure,
  advanceRaftMembership,
} from './membership.ts';
import type { RaftMessage } from './messages.ts';
import { replyAfterApply } from './replies.ts';
import { serveReadyReads, reportQueuedRequest, onRequest } from './requests.ts';
import { highestValueOnQuorum, isResponsive, type RaftServer } from './server.ts';
import { onSnapshotSaved, onSnapshotTimer, takeDueSnapshot } from './snapshot.ts';
import { onTimeoutNow, onTransferLeadership, onTransferTick, advanceRaftTransfer } from './transfer.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Handles one input and returns the effects in execution order. `now` is the server's local time. */
export function stepRaftServer(s: RaftServer, input: RaftInput, now: Micros): RaftEffect[] {
  const out: RaftEffect[] = [];
  if (s.damage !== null && input.kind !== 'start') {
    if (input.kind === 'message') out.push({ kind: 'ignore', what: input.message.type, why: 'damaged' });
    return out;
  }
  const configuration = s.log.configuration();
  handle(s, input, now, out);
  if (s.damage !== null) return out;
  advanceServer(s, now, out);
  reportConfigurationChange(s, configuration, out);
  if (input.kind === 'message' && input.message.type === 'Request') reportQueuedRequest(s, input.message, out);
  return out;
}

function handle(s: RaftServer, input: RaftInput, now: Micros, out: RaftEffect[]): void {
  switch (input.kind) {
    case 'start':
      return start(s, input.isNew, now, out);
    case 'message':
      return onMessage(s, input.from, input.message, now, out);
    case 'timer':
      return onTimer(s, input.timer, now, out);
    case 'campaign':
      return startElection(s, false, 'asked', now, out, input.round);
    case 'transfer':
      return onTransferLeadership(s, input.to, now, out);
    case 'reconfigure':
      return onReconfigure(s, input.members, now, out);
    case 'cancel-reconfigure':
      return onCancelReconfigure(s, out);
    default:
      return assertNever(input);
  }
}

// Rule RP1: reports the recovery result first. Rule RR2: a restarted server has forgotten its lease grant, so it waits a full lease period.
function start(s: RaftServer, isNew: boolean, now: Micros, out: RaftEffect[]): void {
  out.push({ kind: 'restart', replayed: s.replayed, term: s.term, applied: s.appliedIndex, damage: s.damage });
  if (s.damage !== null) return;
  if (!isNew && s.settings.leaseMicros > 0) s.barredUntil = now + addRaftClockDrift(s, s.settings.leaseMicros);
  resetElectionTimer(s, out);
}

function onMessage(s: RaftServer, from: Address, m: RaftMessage, now: Micros, out: RaftEffect[]): void {
  switch (m.type) {
    case 'RequestVote':
      return onRequestVote(s, from, m, now, out);
    case 'Vote':
      return onVote(s, from, m, now, out);
    case 'TimeoutNow':
      return onTimeoutNow(s, m, now, out);
    case 'AppendEntries':
      return onAppendEntries(s, from, m, now, out);
    case 'InstallSnapshot':
      return onInstallSnapshot(s, from, m, now, out);
    case 'AppendReply':
      if (m.term > s.term) return adoptTerm(s, m.term, out);
      return onAppendReply(s, from, m, now, out);
    case 'Appended':
      return onLeaderAppendSynced(s, m, out);
    case 'SnapshotSaved':
      return onSnapshotSaved(s, m.snapshot, out);
    case 'Request':
      return onRequest(s, from, m, now, out);
    case 'Reply':
    case 'Redirect':
      return; // Only clients receive these messages.
    default:
      return assertNever(m);
  }
}

function onTimer(s: RaftServer, timer: RaftTimer, now: Micros, out: RaftEffect[]): void {
  switch (timer) {
    case 'election':
      return startElection(s, s.settings.preVote, 'timeout', now, out);
    case 'heartbeat':
      return onHeartbeatTimer(s, now, out);
    case 'resend':
      return onResendTimer(s, now, out);
    case 'checkpoint':
      return onSnapshotTimer(s, out);
    default:
      return assertNever(timer);
  }
}

// Rule RE7: a leader steps down after two election timeouts without replies from a majority.
function onHeartbeatTimer(s: RaftServer, now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l === null) return;
  const heardAt = highestValueOnQuorum(s, (m) => (m === s.id ? now : l.followers.get(m)!.heardAt));
  if (s.settings.checkQuorum && !isResponsive(s, heardAt, now)) return resignLeadership(s, 'no-quorum', out);
  sendHeartbeats(s, l, now, out);
  if (!isUpToEngine4(s)) out.push(fixedTimerEffect('heartbeat', s.settings.heartbeatMicros));
  onTransferTick(s, l, now, out);
}

// Rules RE2, RL2: resends unanswered messages.
function onResendTimer(s: RaftServer, now: Micros, out: RaftEffect[]): void {
  if (s.leadership === null && s.candidacy === null) return;
  if (s.candidacy?.pre === true && !isUpToEngine4(s)) return; // Rule RE6: only the next election timeout repeats a pre-vote.
  out.push(fixedTimerEffect('resend', s.settings.resendMicros));
  if (s.leadership !== null) resendEntries(s, s.leadership, now, out);
  // No vote request is sent before the candidate's own vote is synced.
  else if (s.candidacy!.votes !== 0) sendVoteRequests(s, out);
}

function advanceServer(s: RaftServer, now: Micros, out: RaftEffect[]): void {
  if (s.leadership !== null) commitReplicatedEntries(s, s.leadership, out);
  applyCommitted(s, now, out);
  takeDueSnapshot(s, out);
  const l = s.leadership;
  if (l === null) return;
  serveReadyReads(s, l, now, out);
  advanceRaftMembership(s, l, now, out);
  appendQueuedRequests(s, l, out);
  sendEntries(s, l, now, out);
  advanceRaftTransfer(s, l, now, out);
}

/** Rule RC3: applies committed entries in log order. */
function applyCommitted(s: RaftServer, now: Micros, out: RaftEffect[]): void {
  while (s.appliedIndex < s.commitIndex) {
    const slot = ++s.appliedIndex;
    const logEntry = s.log.get(slot);
    assert(logEntry !== undefined, 'what is committed is in the log', { server: s.id, slot });
    const { entry } = logEntry;
    const results: AppliedCommandOutcome[] = [];
    if (entry.type === 'commands')
      for (const c of entry.commands) results.push({ session: c.session, sequence: c.sequence, ...s.machine.apply(c, true) });
    out.push({ kind: 'apply', slot, entry, digest: s.machine.digest(), results });
    for (const r of results) replyAfterApply(s, r, out);
    if (entry.type === 'configuration') onConfigurationApplied(s, slot, now, out);
  }
}
