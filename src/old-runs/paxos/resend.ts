// Retransmission of a leader's open proposals (rule L6). Copies of messages that are merely slow would congest a narrow link further, so
// the leader backs off and skips members that are still working through earlier slots.
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import { configurationForSlot, nodeBit } from '../../consensus/members.ts';
import { resendBackoffIntervals } from '../../consensus/timeouts.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { makeAccept, sendHeartbeat } from './leader.ts';
import type { LeaderState, PaxosNode, Proposal } from './node.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Runs once per resend interval. Resends the proposals that are due to the members that have not voted. */
export function resendAccepts(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  // Basic Paxos mode has no heartbeat timer, but a membership change waits for acknowledgments (rules M5, M6).
  if (node.settings.election === 'basic' && (l.announces || (l.change !== null && !isUpToEngine4(node)))) sendHeartbeat(node, now, out);
  const slots: Slot[] = [];
  const recipients = new Set<NodeId>();
  for (const [slot, p] of l.proposals) {
    if (p.skipIntervals > 0) {
      p.skipIntervals--;
      continue;
    }
    l.fastest = 0; // Rule F4: a member of the quorum to which Accepts are restricted (thrifty mode) is not responding.
    p.resends++;
    p.skipIntervals = isUpToEngine4(node) ? 0 : resendBackoffIntervals(p.resends) - 1;
    const missing = membersToRemind(node, l, slot, p);
    if (missing.length > 0) slots.push(slot);
    const message = makeAccept(node, l, slot, p);
    for (const to of missing) {
      recipients.add(to);
      out.push({ kind: 'send', to, message });
    }
  }
  l.recentVotes.clear();
  if (slots.length > 0) out.push({ kind: 'resend', what: 'Accept', slots, to: [...recipients] });
}

function membersToRemind(node: PaxosNode, l: LeaderState, slot: Slot, p: Proposal): readonly NodeId[] {
  const isStillQueued = (m: NodeId): boolean => (l.recentVotes.get(m) ?? slot) < slot && !isUpToEngine4(node);
  return configurationForSlot(node, slot).members.filter((m) => m !== node.id && (p.votes & nodeBit(m)) === 0 && !isStillQueued(m));
}
