// A thrifty leader (rule F4) sends each Accept only to the quorum that voted fastest. Other members learn the entry after it is chosen
// (rule R2).
import type { NodeId, Slot } from '../../base/units.ts';
import { nodeBit, configurationForSlot } from '../../consensus/members.ts';
import { isQuorum } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { LeaderState, PaxosNode } from './node.ts';

/** Every nth slot's Accept goes to all members instead of the fastest quorum, in case other nodes have become faster. */
const BROADCAST_INTERVAL_SLOTS = 32;

const shouldBroadcast = (node: PaxosNode, l: LeaderState, slot: Slot): boolean =>
  slot % BROADCAST_INTERVAL_SLOTS === 0 || !isQuorum(node, configurationForSlot(node, slot), l.fastest, 'phase2');

/** Returns the recipients of the slot's Accept. Followers that hold a lease are always included (rule Q4). */
export function acceptRecipients(node: PaxosNode, l: LeaderState, slot: Slot): readonly NodeId[] {
  const { members } = configurationForSlot(node, slot);
  if (!node.settings.thrifty || shouldBroadcast(node, l, slot)) return members;
  return members.filter((m) => (l.fastest & nodeBit(m)) !== 0 || node.holders.has(m));
}

/** Records `votes`, the slot's first quorum, as the fastest quorum if the Accept went to all members. */
export function recordFastestQuorum(node: PaxosNode, l: LeaderState, slot: Slot, votes: number, out: PaxosNodeEffect[]): void {
  if (votes === l.fastest || !shouldBroadcast(node, l, slot) || node.settings.election === 'basic') return;
  l.fastest = votes;
  out.push({ kind: 'thrifty', quorum: configurationForSlot(node, slot).members.filter((m) => (votes & nodeBit(m)) !== 0) });
}
