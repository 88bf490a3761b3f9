// Replies and redirects for client requests that go through the log (R4, S2, L7).
import type { Address, Slot } from '../../../base/units.ts';
import type { AppliedResult } from '../../common/effects.ts';
import type { Effect } from './effects.ts';
import type { PaxosNode } from './node.ts';

interface RequestId {
  readonly session: number;
  readonly sequence: number;
}

export function sendReply(to: Address, r: Omit<AppliedResult, 'repeated'>, appliedIndex: Slot, out: Effect[]): void {
  const { session, sequence, result } = r;
  out.push({ kind: 'send', to, message: { type: 'Reply', session, sequence, result, appliedIndex, mode: 'log', behind: 0 } });
}

/** Redirects the client to the known leader, or to 0 if there is none. */
export function sendRedirect(node: PaxosNode, client: Address, m: RequestId, out: Effect[]): void {
  const leader = node.leader === node.id ? 0 : node.leader;
  out.push({ kind: 'send', to: client, message: { type: 'Redirect', session: m.session, sequence: m.sequence, leader } });
}

/**
 * L7: redirects requests that were not proposed. Proposed requests have an unknown outcome, so they get a reply only if they are applied
 * here.
 */
export function redirectQueue(node: PaxosNode, out: Effect[]): void {
  if (node.settings.election === 'basic') return; // E4: requests stay queued for the next ballot.
  for (const q of node.queue) {
    node.waiting.delete(q.session);
    sendRedirect(node, q.client, q, out);
  }
  node.queue = [];
}

/** R4: the node that received a request replies after applying it. */
export function replyAfterApply(node: PaxosNode, r: AppliedResult, slot: Slot, out: Effect[]): void {
  node.leadership?.inFlight.delete(r.session);
  const w = node.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  node.waiting.delete(r.session);
  if (node.settings.broken.has('reply-early') && node.role === 'leader') return;
  sendReply(w.client, r, slot, out);
}

/** C6: answers waiting requests that the installed checkpoint already includes, using its session table (S3). */
export function replyAfterInstall(node: PaxosNode, out: Effect[]): void {
  for (const [session, w] of node.waiting) {
    const last = node.machine.session(session);
    if (last === undefined || last.sequence < w.sequence) continue;
    node.waiting.delete(session);
    if (last.sequence === w.sequence) sendReply(w.client, { session, sequence: w.sequence, result: last.result }, node.appliedIndex, out);
  }
}
