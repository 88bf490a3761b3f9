// Sends replies to clients whose requests were applied, and AppendEntries acknowledgments to the leader.
import type { Address, Slot } from '../../base/units.ts';
import type { AppliedCommandOutcome } from '../../consensus/effects.ts';
import type { RaftEffect } from './effects.ts';
import type { RaftServer } from './server.ts';
import type { HeartbeatEchoFields, AppendReply } from './messages.ts';
import { sendReply } from '../../consensus/replies.ts';

/** The server that received a request replies after applying it. */
export function replyAfterApply(s: RaftServer, r: AppliedCommandOutcome, out: RaftEffect[]): void {
  s.leadership?.inFlight.delete(r.session);
  const w = s.waiting.get(r.session);
  if (w === undefined || w.sequence !== r.sequence) return;
  s.waiting.delete(r.session);
  sendReply(s, w.client, r, out);
}

/** Rule RP1: acknowledges that the log matches the leader's through `match`, once all writes are synced. */
export function acknowledgeAppend(s: RaftServer, to: Address, m: HeartbeatEchoFields, match: Slot, out: RaftEffect[]): void {
  out.push({ kind: 'write', record: null, then: [{ to, message: makeAppendReply(s, m, match, null) }] });
}

export function makeAppendReply(s: RaftServer, m: HeartbeatEchoFields, match: Slot, refused: AppendReply['refused']): AppendReply {
  return { type: 'AppendReply', term: s.term, round: m.round, sentAt: m.sentAt, match, refused };
}
