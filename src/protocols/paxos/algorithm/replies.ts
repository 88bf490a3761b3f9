// What a node tells clients about requests that go through the log: the result once it has applied them, or whom to ask instead (R4, S2, L7).
import type { Address, Slot } from '../../../base/units.ts';
import type { AppliedResult, Effect } from './effects.ts';
import type { Node } from './node.ts';

/** Whom a request can be told from. */
interface Asked {
  readonly session: number;
  readonly sequence: number;
}

export function reply(to: Address, r: Omit<AppliedResult, 'repeated'>, appliedIndex: Slot, out: Effect[]): void {
  const { session, sequence, result } = r;
  out.push({ kind: 'send', to, message: { type: 'Reply', session, sequence, result, appliedIndex, mode: 'log', behind: 0 } });
}

/** Names the leader as this node believes, or nobody. */
export function redirect(node: Node, client: Address, m: Asked, out: Effect[]): void {
  const leader = node.leader === node.id ? 0 : node.leader;
  out.push({ kind: 'send', to: client, message: { type: 'Redirect', session: m.session, sequence: m.sequence, leader } });
}

/** L7: requests not proposed are redirected; those proposed stay unanswered until applied here, or for ever: their outcome is unknown. */
export function redirectQueue(node: Node, out: Effect[]): void {
  if (node.settings.election === 'basic') return; // E4: they wait here for the next ballot
  for (const q of node.queue) {
    node.waiting.delete(q.session);
    redirect(node, q.client, q, out);
  }
  node.queue = [];
}

/** R4: the node that received the request answers it when it has applied it. */
export function answerApplied(node: Node, r: AppliedResult, slot: Slot, out: Effect[]): void {
  node.leadership?.inFlight.delete(r.session);
  const w = node.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  node.waiting.delete(r.session);
  if (node.settings.broken.has('reply-early') && node.role === 'leader') return;
  reply(w.client, r, slot, out);
}

/** C6: requests that wait here and that the installed state has run already are answered from its session table (S3). */
export function answerInstalled(node: Node, out: Effect[]): void {
  for (const [session, w] of node.waiting) {
    const last = node.machine.session(session);
    if (last === undefined || last.sequence < w.sequence) continue;
    node.waiting.delete(session);
    if (last.sequence === w.sequence) reply(w.client, { session, sequence: w.sequence, result: last.result }, node.appliedIndex, out);
  }
}
