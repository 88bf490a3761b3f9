// Client requests, which the leader deduplicates and answers after applying them (rules RQ1, RQ2), and reads that bypass the log (rules
// RR1–RR3).
import type { Address, Micros } from '../../base/units.ts';
import type { ClientRequest } from '../../consensus/client-messages.ts';
import type { RaftEffect } from './effects.ts';
import { sendHeartbeats } from './leader.ts';
import { raftLeaseExpiry } from './leases.ts';
import { highestValueOnQuorum, type RaftLeaderState, type PendingRaftRead, type RaftServer } from './server.ts';
import { type PendingRequest, sendReply, sendRedirect, replyIfDuplicate } from '../../consensus/replies.ts';

/** Maximum queued requests, and maximum pending reads, on a leader. Further requests are redirected. */
const MAX_WAITING = 1000;

export function onRequest(s: RaftServer, client: Address, m: ClientRequest, now: Micros, out: RaftEffect[]): void {
  const { session, sequence, operation, mode } = m;
  const readMode = operation.op === 'get' ? mode : 'log';
  if (readMode === 'stale') return serveStaleRead(s, client, m, out);
  const l = s.leadership;
  if (l === null || l.queue.length >= MAX_WAITING || l.reads.length >= MAX_WAITING) return sendRedirect(s, client, m, out);
  if (readMode !== 'log') return onRead(s, l, { client, session, sequence, operation }, readMode, now, out);
  if (replyIfDuplicate(s, client, m, out)) return;
  s.waiting.set(session, { client, sequence });
  if (l.inFlight.get(session) === sequence || l.queue.some((q) => q.session === session && q.sequence === sequence))
    out.push({ kind: 'known', session, sequence, why: 'in-flight' });
  else l.queue.push({ client, session, sequence, operation });
}

export function reportQueuedRequest(s: RaftServer, { session, sequence }: ClientRequest, out: RaftEffect[]): void {
  const queue = s.leadership?.queue ?? [];
  if (queue.some((q) => q.session === session && q.sequence === sequence))
    out.push({ kind: 'queue', session, sequence, why: 'window', length: queue.length });
}

// Rule RR3: any server can serve a stale read, and reports how far it lags behind its log.
function serveStaleRead(s: RaftServer, client: Address, m: ClientRequest, out: RaftEffect[]): void {
  const { session, sequence } = m;
  out.push({ kind: 'read', session, sequence, stage: 'answered', index: s.appliedIndex });
  sendReply(s, client, { session, sequence, result: s.machine.peek(m.operation) }, out, 'stale', s.log.last() - s.appliedIndex);
}

// Rule RR1: the commit index is reliable only once an entry of this term is committed. Rule RR2: a lease confirms the read immediately.
function onRead(
  s: RaftServer,
  l: RaftLeaderState,
  request: PendingRequest,
  mode: PendingRaftRead['mode'],
  now: Micros,
  out: RaftEffect[],
): void {
  const leased = mode !== 'quorum' && now < raftLeaseExpiry(s, l, now);
  const confirmed = leased || s.settings.broken.has('read-without-quorum');
  const index = Math.max(s.commitIndex, l.first);
  l.reads.push({ ...request, mode, index, round: l.round + 1, confirmed });
  const { session, sequence } = request;
  const stageFields = confirmed ? ({ stage: 'confirmed', by: leased ? 'lease' : 'nothing' } as const) : ({ stage: 'asked' } as const);
  out.push({ kind: 'read', session, sequence, index, ...stageFields });
}

/**
 * Rule RR1: pending reads share one heartbeat round. A read is served once a majority has acknowledged its round and its index is applied.
 */
export function serveReadyReads(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  if (l.reads.length === 0) return;
  confirmReads(s, l, out);
  const open = l.reads.filter((r) => !r.confirmed);
  if (open.length > 0 && open.every((r) => r.round > l.round)) {
    sendHeartbeats(s, l, now, out);
    confirmReads(s, l, out); // In a single-server cluster, the leader alone is a majority.
  }
  const ready = (r: PendingRaftRead): boolean => r.confirmed && s.appliedIndex >= r.index;
  for (const r of l.reads) {
    if (!ready(r)) continue;
    const { client, session, sequence, operation, mode } = r;
    out.push({ kind: 'read', session, sequence, stage: 'answered', index: s.appliedIndex });
    sendReply(s, client, { session, sequence, result: s.machine.peek(operation) }, out, mode);
  }
  l.reads = l.reads.filter((r) => !ready(r));
}

function confirmReads(s: RaftServer, l: RaftLeaderState, out: RaftEffect[]): void {
  const round = highestValueOnQuorum(s, (m) => (m === s.id ? l.round : l.followers.get(m)!.round));
  for (const r of l.reads) {
    if (r.confirmed || r.round > round) continue;
    r.confirmed = true;
    out.push({ kind: 'read', session: r.session, sequence: r.sequence, stage: 'confirmed', by: 'quorum', index: r.index });
  }
}
