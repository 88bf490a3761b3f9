// How removed nodes leave (rules A4, M6). If they retired before the new members knew of the change, no node would ever start an election.
// A removed leader therefore leads until the new members know, and every removed node announces them until they confirm.
import type { Address, Micros, Slot } from '../../../base/index.ts';
import { nodeBit, isWitness, sendRedirect, type Configuration } from '../../../consensus/index.ts';
import { syncCommitIndex } from './apply-configuration.ts';
import { requestChosenEntries } from './catch-up.ts';
import { announcesMembers, governingConfiguration, isQuorum, isRemoved, newestConfiguration } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { sendHeartbeat } from './heartbeats.ts';
import type { Heartbeat, MembersMessage } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { redirectQueuedRequests } from './replies.ts';
import { backoffFactor, becomeFollower, resetElectionTimer, setElectionTimer } from './role.ts';

/** Limits the backoff between announcements, because the cluster may have no leader until one arrives. */
const MAX_ANNOUNCE_BACKOFF = 8;

// A member of `c` needs a quorum of the members before `c` until it has this slot.
const lastSlotOfOldMembers = (node: PaxosNode, c: Configuration): Slot => Math.min(c.from - 1, node.commitIndex);

/** Whether a quorum of the configuration, including a member that can lead (rule W1), has applied the old members' slots. */
export function isConfigurationAcknowledged(node: PaxosNode, l: LeaderState, c: Configuration): boolean {
  const goal = lastSlotOfOldMembers(node, c);
  let acknowledged = nodeBit(node.id);
  for (const [n, ack] of l.acks) if (ack.appliedIndex >= goal) acknowledged |= nodeBit(n);
  const hasReplica = c.members.some((m) => (acknowledged & nodeBit(m)) !== 0 && !isWitness(node.settings, m));
  return hasReplica && isQuorum(node, c, acknowledged, 'phase2');
}

/** Whether the leader is removed, the new configuration is in effect, and its members can continue without the old members. */
export function isReadyToHandOver(node: PaxosNode, l: LeaderState): boolean {
  const c = governingConfiguration(node);
  return c.slot !== 0 && isRemoved(node, node.id) && isConfigurationAcknowledged(node, l, c);
}

/** A removed leader steps down once it is ready to hand over and its open slots are chosen. */
export function stepDownIfRemoved(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  if (l.proposals.size > 0 || !isReadyToHandOver(node, l)) return;
  sendHeartbeat(node, l, now, out);
  out.push({ kind: 'membership', stage: 'handed-over', members: governingConfiguration(node).members });
  becomeFollower(node, out);
  redirectQueuedRequests(node, out);
  for (const read of l.reads) sendRedirect(node, read.client, read, out);
  resetElectionTimer(node, out);
}

function makeMembersMessage(node: PaxosNode): MembersMessage {
  const c = newestConfiguration(node);
  const chosenUpTo = lastSlotOfOldMembers(node, c);
  return { type: 'Members', slot: c.slot, members: c.members, ...(chosenUpTo > c.slot && { chosenUpTo }) };
}

/** On its election timeout, a removed node or a witness sends the configuration to each member that has not confirmed it. */
export function announceMembers(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const uninformed = newestConfiguration(node).members.filter((m) => m !== node.id && (node.informedMembers & nodeBit(m)) === 0);
  if (!announcesMembers(node) || uninformed.length === 0) return;
  node.attempts++;
  const message = makeMembersMessage(node);
  for (const to of uninformed) out.push({ kind: 'send', to, message });
  setElectionTimer(node, Math.min(backoffFactor(node), MAX_ANNOUNCE_BACKOFF), out);
}

/** A removed node that tries to get elected is told the current members instead (rule A4). */
export function replyToRemovedNode(node: PaxosNode, to: Address, what: 'Prepare' | 'PreVote' | 'Probe', out: PaxosNodeEffect[]): void {
  out.push({ kind: 'ignore', what, why: 'removed' });
  out.push({ kind: 'send', to, message: makeMembersMessage(node) });
}

/** A leader that does not know of its removal is told too. Its heartbeats would otherwise keep the members from electing a leader. */
export function informRemovedLeader(node: PaxosNode, from: Address, m: Heartbeat, out: PaxosNodeEffect[]): void {
  if (m.commitIndex < governingConfiguration(node).from - 1 && isRemoved(node, from))
    out.push({ kind: 'send', to: from, message: makeMembersMessage(node) });
}

/** Whichever of the two nodes is behind fetches the other's entries. A node's membership changes only through its own log (rule A4). */
export function onMembersMessage(node: PaxosNode, from: Address, m: MembersMessage, out: PaxosNodeEffect[]): void {
  const { slot, members } = newestConfiguration(node);
  const chosenUpTo = m.chosenUpTo ?? m.slot;
  if (m.confirms === true) node.informedMembers |= m.slot === slot ? nodeBit(from) : 0;
  else if (chosenUpTo > node.commitIndex) requestChosenEntries(node, from, chosenUpTo, out);
  else if (m.slot < slot) out.push({ kind: 'send', to: from, message: makeMembersMessage(node) });
  // The sender stops announcing after the confirmation, so this member must still know the configuration after a crash.
  else if (members.includes(node.id) && (!members.includes(from) || isWitness(node.settings, from)))
    syncCommitIndex(node, [{ to: from, message: { type: 'Members', slot, members, confirms: true } }], out);
}
