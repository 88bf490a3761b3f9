// What a server tells clients and leaders: results, whom to ask instead, and how far its log is the leader's.
import type { Address, Slot } from '../../../base/units.ts';
import type { AppliedResult } from '../../paxos/algorithm/effects.ts';
import type { ReadMode } from '../../paxos/algorithm/messages.ts';
import type { RaftEffect } from './effects.ts';
import type { AppendEntries, InstallSnapshot } from './messages.ts';
import type { Server } from './server.ts';

/** Whom a request can be told from. */
interface Named {
  readonly session: number;
  readonly sequence: number;
}

type Answer = Omit<AppliedResult, 'repeated'>;

export function reply(s: Server, to: Address, r: Answer, mode: ReadMode, behind: number, out: RaftEffect[]): void {
  const { session, sequence, result } = r;
  out.push({ kind: 'send', to, message: { type: 'Reply', session, sequence, result, appliedIndex: s.appliedIndex, mode, behind } });
}

/** RQ1: names the leader as this server believes, or nobody. */
export function redirect(s: Server, client: Address, { session, sequence }: Named, out: RaftEffect[]): void {
  const leader = s.leader === s.id ? 0 : s.leader;
  out.push({ kind: 'send', to: client, message: { type: 'Redirect', session, sequence, leader } });
}

/** The server that received the request answers it when it has applied it. */
export function answerApplied(s: Server, r: AppliedResult, out: RaftEffect[]): void {
  s.leadership?.inFlight.delete(r.session);
  const w = s.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  s.waiting.delete(r.session);
  reply(s, w.client, r, 'log', 0, out);
}

/** RS2, RQ2: requests that wait here and that the installed state has run already are answered from its session table. */
export function answerInstalled(s: Server, out: RaftEffect[]): void {
  for (const [session, w] of s.waiting) {
    const last = s.machine.session(session);
    if (last === undefined || last.sequence < w.sequence) continue;
    s.waiting.delete(session);
    if (last.sequence === w.sequence) reply(s, w.client, { session, sequence: w.sequence, result: last.result }, 'log', 0, out);
  }
}

/** RP1: up to `match` the log is the leader's. Said when all that is written is synced. */
export function confirm(s: Server, to: Address, m: AppendEntries | InstallSnapshot, match: Slot, out: RaftEffect[]): void {
  const { round, sentAt } = m;
  const message = { type: 'AppendReply', term: s.term, round, sentAt, match, refused: null } as const;
  out.push({ kind: 'write', record: null, then: [{ to, message }] });
}
