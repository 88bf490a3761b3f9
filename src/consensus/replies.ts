// Replies and redirects to clients. Rule IDs are given for Multi-Paxos, then for Raft.
import type { Address, ClientId, SessionId } from '../base/index.ts';
import type { ClientMessage, ReadMode } from './client-messages.ts';
import type { AppliedCommandOutcome, CommonNodeDecision, HostEffect } from './effects.ts';
import type { Command, CommandId } from './entry.ts';
import type { CommonNodeState } from './node.ts';

export interface PendingRequest extends Command {
  readonly client: ClientId;
}

export interface NodeWithWaitingClients extends CommonNodeState {
  /** Rule R4: the client to reply to when each session's request is applied. */
  readonly waiting: Map<SessionId, { readonly client: ClientId; readonly sequence: number }>;
}

interface Effects {
  push(effect: HostEffect<ClientMessage, never, never> | CommonNodeDecision): unknown;
}

export function sendReply(
  node: NodeWithWaitingClients,
  to: Address,
  r: Omit<AppliedCommandOutcome, 'repeated'>,
  out: Effects,
  mode: ReadMode = 'log',
  behind = 0,
): void {
  const { session, sequence, result } = r;
  out.push({ kind: 'send', to, message: { type: 'Reply', session, sequence, result, appliedIndex: node.appliedIndex, mode, behind } });
}

/** Rules L7, RQ1: redirects the client to the known leader, or to 0 if there is none. */
export function sendRedirect(node: NodeWithWaitingClients, client: Address, { session, sequence }: CommandId, out: Effects): void {
  const leader = node.leader === node.id ? 0 : node.leader;
  out.push({ kind: 'send', to: client, message: { type: 'Redirect', session, sequence, leader } });
}

/** Rules S2, RQ2: answers a duplicate request from the session table. Returns whether it was a duplicate. */
export function replyIfDuplicate(node: NodeWithWaitingClients, client: Address, { session, sequence }: CommandId, out: Effects): boolean {
  const last = node.machine.session(session);
  if (last === undefined || sequence > last.sequence) return false;
  out.push({ kind: 'known', session, sequence, why: 'answered' });
  if (sequence === last.sequence) sendReply(node, client, { session, sequence, result: last.result }, out);
  return true;
}

/** Rules C6, RS2: answers waiting requests that the installed checkpoint already includes, using its session table (rules S3, RQ2). */
export function replyAfterCheckpointInstall(node: NodeWithWaitingClients, out: Effects): void {
  for (const [session, w] of node.waiting) {
    const last = node.machine.session(session);
    if (last === undefined || last.sequence < w.sequence) continue;
    node.waiting.delete(session);
    if (last.sequence === w.sequence) sendReply(node, w.client, { session, sequence: w.sequence, result: last.result }, out);
  }
}
