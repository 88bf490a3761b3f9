// Client request handling: admission, deduplication, and proposing within the window (rules L4, S2, E3, E4, B1).
import type { Address, Micros } from '../../base/units.ts';
import { startElection } from './election.ts';
import { isMember } from './configuration.ts';
import type { PaxosNodeEffect, PaxosDecisionOfKind } from './effects.ts';
import type { Command } from '../../consensus/entry.ts';
import { mayPropose, propose } from './leader.ts';
import type { ClientRequest } from '../../consensus/client-messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { onRead } from './reads.ts';
import { sendRedirect, sendReply, type PendingRequest, replyIfDuplicate } from '../../consensus/replies.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { isReadyToHandOver } from './membership.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Maximum queued requests per node. Further requests are redirected. */
const MAX_QUEUED_REQUESTS = 1000;

export function onRequest(node: PaxosNode, client: Address, m: ClientRequest, now: Micros, out: PaxosNodeEffect[]): void {
  if (isWitness(node.settings, node.id)) return sendRedirect(node, client, m, out); // Rule W1: a witness serves no requests.
  if (m.operation.op === 'get' && bypassesLog(node, m)) return onRead(node, client, m, now, out);
  if (!node.settings.broken.has('no-dedup') && replyIfDuplicate(node, client, m, out)) return;
  const { session, sequence, operation } = m;
  if (node.role === 'follower' && !startsPhase1(node)) return sendRedirect(node, client, m, out);
  if (node.queue.length >= MAX_QUEUED_REQUESTS) return sendRedirect(node, client, m, out);
  node.waiting.set(session, { client, sequence });
  if (isInFlight(node, m)) {
    out.push({ kind: 'known', session, sequence, why: 'in-flight' });
    return;
  }
  node.queue.push({ client, session, sequence, operation });
  if (node.role === 'follower' && !delaysElection(node)) startElection(node, 'request', now, out);
}

/** Reports why a new request is still queued, unless it started an election, which already explains the wait. */
export function reportQueuedRequest(node: PaxosNode, { session, sequence }: ClientRequest, out: PaxosNodeEffect[]): void {
  if (out.some((e) => e.kind === 'candidate' || e.kind === 'pre-vote')) return;
  if (node.queue.some((q) => q.session === session && q.sequence === sequence))
    out.push({ kind: 'queue', session, sequence, why: queueReason(node), length: node.queue.length });
}

// Whether a read bypasses the log. If a request is needed to trigger an election (rules E3, E4), the read is handled as a normal command.
const bypassesLog = (node: PaxosNode, m: ClientRequest): boolean =>
  m.mode === 'stale' || (m.mode !== 'log' && node.settings.election !== 'basic' && !(node.role === 'follower' && startsPhase1(node)));

function queueReason(node: PaxosNode): PaxosDecisionOfKind<'queue'>['why'] {
  const l = node.leadership;
  if (l === null) return 'no-leader';
  if (l.nextSlot <= l.recoverTo || node.commitIndex < l.chosenUpTo) return 'learning';
  if (l.transfer?.draining === true) return 'transfer';
  if (isReadyToHandOver(node, l) && !isUpToEngine4(node)) return 'membership';
  if (hasRoom(node, l)) return 'batch';
  return l.nextSlot <= node.commitIndex + node.settings.window ? 'membership' : 'window';
}

// Whether a request starts Phase 1: in lazy election mode if no leader is known (rule E3), and always in Basic Paxos mode (rule E4).
function startsPhase1(node: PaxosNode): boolean {
  const { election } = node.settings;
  if (!isMember(node)) return false;
  return election === 'basic' || (election === 'lazy' && node.leader === 0);
}

// Rules E2, E3: a request starts no election during backoff or, in lazy mode, while a candidate that this node promised may still win. The
// election timeout acts later.
const delaysElection = (node: PaxosNode): boolean =>
  node.attempts > 0 || node.preVote !== null || (node.expecting && node.settings.election === 'lazy');

const isInFlight = (node: PaxosNode, m: ClientRequest): boolean =>
  node.leadership?.inFlight.get(m.session) === m.sequence || node.queue.some((q) => q.session === m.session && q.sequence === m.sequence);

const hasRoom = (node: PaxosNode, l: LeaderState): boolean =>
  l.nextSlot <= node.commitIndex + node.settings.window &&
  l.change?.draining !== true &&
  l.transfer?.draining !== true &&
  mayPropose(node, l, l.nextSlot);

/**
 * Rule L4: proposes queued requests in the next free slots within the window. Requests are batched (rule B1), except that Basic mode
 * proposes only one (rule E4).
 */
export function proposeQueuedRequests(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  while (node.queue.length > 0 && hasRoom(node, l)) {
    if (node.settings.election === 'basic' && l.served) return;
    // Rule M6: under load, a removed leader that kept proposing would always have an open slot.
    if (isReadyToHandOver(node, l) && !isUpToEngine4(node)) return;
    if (waitsForBatch(node, l, out)) return;
    const batch = node.queue.splice(0, node.settings.election === 'basic' ? 1 : node.settings.batchSize);
    l.served = true;
    for (const q of batch) l.inFlight.set(q.session, q.sequence);
    const commands = batch.map(({ session, sequence, operation }): Command => ({ session, sequence, operation }));
    propose(node, l.nextSlot++, { type: 'commands', commands }, 'new', out);
    if (node.settings.broken.has('reply-early')) for (const q of batch) replyEarly(node, q, out);
  }
}

// Rule B1: a batch is proposed when it is full or its timer expires.
function waitsForBatch(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): boolean {
  const { batchSize, batchMicros } = node.settings;
  if (node.queue.length >= batchSize || batchMicros === 0 || l.batchDue) {
    if (l.batchWaits) out.push({ kind: 'cancel', timer: 'batch' });
    l.batchDue = false;
    l.batchWaits = false;
    return false;
  }
  if (!l.batchWaits) out.push(fixedTimerEffect('batch', batchMicros));
  l.batchWaits = true;
  return true;
}

export function onBatchTimer(node: PaxosNode): void {
  if (node.leadership === null) return;
  node.leadership.batchDue = true;
  node.leadership.batchWaits = false;
}

// Implements the `reply-early` rule switch, which violates D5: the client gets a reply before any other node has voted.
function replyEarly(node: PaxosNode, q: PendingRequest, out: PaxosNodeEffect[]): void {
  sendReply(node, q.client, { ...q, result: node.machine.peek(q.operation) }, out);
}
