// Replies and redirects for client requests that go through the log (rules R4, S2, L7).
import type { AppliedCommandOutcome } from '../../consensus/effects.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { PaxosNode } from './node.ts';
import { sendReply, sendRedirect } from '../../consensus/replies.ts';

/**
 * Rule L7: redirects requests that were not proposed. Proposed requests have an unknown outcome, so they get a reply only if they are
 * applied here.
 */
export function redirectQueuedRequests(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.settings.election === 'basic') return; // Rule E4: requests stay queued for the next ballot.
  for (const q of node.queue) {
    node.waiting.delete(q.session);
    sendRedirect(node, q.client, q, out);
  }
  node.queue = [];
}

/** Rule R4: the node that received a request replies after applying it. */
export function replyAfterApply(node: PaxosNode, r: AppliedCommandOutcome, out: PaxosNodeEffect[]): void {
  node.leadership?.inFlight.delete(r.session);
  const w = node.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  node.waiting.delete(r.session);
  if (node.settings.broken.has('reply-early') && node.role === 'leader') return;
  sendReply(node, w.client, r, out);
}
