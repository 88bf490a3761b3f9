// Replies and redirects to clients, and append acknowledgments to the leader.
import type { Address, Slot } from '../../../base/units.ts';
import type { AppliedResult } from '../../common/effects.ts';
import type { ReadMode } from '../../common/client-messages.ts';
import type { RaftEffect } from './effects.ts';
import type { AppendEntries, InstallSnapshot } from './messages.ts';
import type { RaftServer } from './server.ts';

interface RequestId {
  readonly session: number;
  readonly sequence: number;
}

type ReplyPayload = Omit<AppliedResult, 'repeated'>;

export function sendRaftReply(s: RaftServer, to: Address, r: ReplyPayload, mode: ReadMode, behind: number, out: RaftEffect[]): void {
  const { session, sequence, result } = r;
  out.push({ kind: 'send', to, message: { type: 'Reply', session, sequence, result, appliedIndex: s.appliedIndex, mode, behind } });
}

/** RQ1: redirects the client to the known leader, or to 0 if there is none. */
export function sendRaftRedirect(s: RaftServer, client: Address, { session, sequence }: RequestId, out: RaftEffect[]): void {
  const leader = s.leader === s.id ? 0 : s.leader;
  out.push({ kind: 'send', to: client, message: { type: 'Redirect', session, sequence, leader } });
}

/** The server that received a request replies after applying it. */
export function replyAfterApply(s: RaftServer, r: AppliedResult, out: RaftEffect[]): void {
  s.leadership?.inFlight.delete(r.session);
  const w = s.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  s.waiting.delete(r.session);
  sendRaftReply(s, w.client, r, 'log', 0, out);
}

/** RS2, RQ2: answers waiting requests that the installed snapshot already includes, using its session table. */
export function replyAfterInstall(s: RaftServer, out: RaftEffect[]): void {
  for (const [session, w] of s.waiting) {
    const last = s.machine.session(session);
    if (last === undefined || last.sequence < w.sequence) continue;
    s.waiting.delete(session);
    if (last.sequence === w.sequence) sendRaftReply(s, w.client, { session, sequence: w.sequence, result: last.result }, 'log', 0, out);
  }
}

/** RP1: acknowledges that the log matches the leader's through `match`, once all writes are synced. */
export function acknowledgeAppend(s: RaftServer, to: Address, m: AppendEntries | InstallSnapshot, match: Slot, out: RaftEffect[]): void {
  const { round, sentAt } = m;
  const message = { type: 'AppendReply', term: s.term, round, sentAt, match, refused: null } as const;
  out.push({ kind: 'write', record: null, then: [{ to, message }] });
}
