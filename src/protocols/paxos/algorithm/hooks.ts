// The points at which the extensions change what a leader or a learner does. With the extensions off, each function does what the first
// sentence of its comment says. The other extensions act before or after a role's handler, in `step.ts` and `advance-node.ts`.
import type { Micros, NodeId, Slot } from '../../../base/index.ts';
import { configurationForSlot, isWitness } from '../../../consensus/index.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { leasesAllowCommit } from './extensions/leases.ts';
import { recordFastestQuorum, thriftyRecipients } from './extensions/thrifty.ts';
import type { LeaderState, PaxosNode, Proposal } from './node.ts';

/** An Accept goes to all members of the slot. A thrifty leader sends it only to a quorum (rule F4). */
export const acceptRecipients = (node: PaxosNode, l: LeaderState, slot: Slot): readonly NodeId[] =>
  node.settings.thrifty ? thriftyRecipients(node, l, slot) : configurationForSlot(node, slot).members;

/** Returns true for a proposal that has a quorum of votes. While a follower holds a lease, its vote is needed too (rule Q4). */
export function confirmChoice(node: PaxosNode, l: LeaderState, slot: Slot, p: Proposal, now: Micros, out: PaxosNodeEffect[]): boolean {
  if (node.settings.thrifty && !p.chosen) recordFastestQuorum(node, l, slot, p.votes, out);
  p.chosen = true;
  return leasesAllowCommit(node, p, now, out);
}

/** Every node has a state machine. A witness has none (rule W1). */
export const hasStateMachine = (node: PaxosNode): boolean => !isWitness(node.settings, node.id);
