// Spreads a chosen configuration when no leader does (rules A4, M6). If the old members retire before the new members know of the change,
// no node would ever start an election.
import type { Address } from '../../base/units.ts';
import { nodeBit } from '../../consensus/members.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { isLeaving, isMember, newestConfiguration } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { lastSlotOfOldMembers } from './leader.ts';
import { requestChosenEntries } from './learner.ts';
import type { MembersMessage } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { backoffFactor, becomeFollower, setElectionTimer } from './role.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Rule M6: limits the backoff between announcements, because the cluster may have no leader until one arrives. */
const MAX_ANNOUNCE_BACKOFF = 8;

/** Rule M6: on its election timeout, a removed node sends the configuration to each member that has not confirmed it. */
export function announceMembers(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const { slot, members } = newestConfiguration(node);
  if (!isLeaving(node) || (isUpToEngine4(node) && node.removedBy >= slot)) return;
  const uninformed = members.filter((m) => (node.informedMembers & nodeBit(m)) === 0);
  if (uninformed.length === 0) return;
  node.attempts++;
  const chosenUpTo = lastSlotOfOldMembers(node, newestConfiguration(node));
  const message: MembersMessage = { type: 'Members', slot, members, ...(chosenUpTo > slot && { chosenUpTo }) };
  for (const to of uninformed) out.push({ kind: 'send', to, message });
  setElectionTimer(node, Math.min(backoffFactor(node), isUpToEngine4(node) ? Infinity : MAX_ANNOUNCE_BACKOFF), out);
}

/** Rule A4: a node that could not fetch the configuration that removed it acts as a member again, because it cannot announce the change. */
export function forgetUnlearnedRemoval(node: PaxosNode): void {
  if (node.removedBy > node.appliedIndex && !isUpToEngine4(node)) node.removedBy = 0;
}

/**
 * Rule A4: handles another node's view of the membership. A sender with an older configuration is sent the newer one, because a node
 * unaware that it is a member would reject a candidate that needs its promise.
 */
export function onMembersMessage(node: PaxosNode, from: Address, m: MembersMessage, out: PaxosNodeEffect[]): void {
  const { slot, members } = newestConfiguration(node);
  if (m.slot < slot) {
    out.push({ kind: 'send', to: from, message: { type: 'Members', slot, members } });
    return;
  }
  if (m.slot === slot && members.includes(node.id) && !members.includes(from)) {
    // Rule M6: a member that lacks slots of an α-window would still need a quorum of the old members to be elected.
    if (m.chosenUpTo !== undefined && m.chosenUpTo > node.commitIndex) return requestChosenEntries(node, from, m.chosenUpTo, out);
    confirmMembers(node, from, out);
  }
  if (m.slot === slot && m.confirms === true) node.informedMembers |= nodeBit(from);
  if (m.slot <= node.removedBy) return;
  // Catch up even if removed: while the old configuration is active, this node's promise is needed, so it must know the valid candidates.
  if (m.slot > node.commitIndex) requestChosenEntries(node, from, m.slot, out);
  if (m.members.includes(node.id)) return;
  if (m.slot === slot && !members.includes(from)) return; // The sender may have been removed too.
  if (isWitness(node.settings, from)) return;
  // Rule M6: one informed member is not a quorum, so a leader that has applied its own removal continues the handover.
  if (m.slot === slot && node.leadership?.announces === true && !isMember(node) && !isUpToEngine4(node)) return;
  node.removedBy = m.slot;
  out.push({ kind: 'membership', stage: 'removed', members: m.members });
  if (node.role !== 'follower') becomeFollower(node, out);
  if (!isUpToEngine4(node)) setElectionTimer(node, 1, out);
}

// Rule M6: the removed node stops announcing after the confirmation, so this member must still know the configuration after a crash.
function confirmMembers(node: PaxosNode, to: Address, out: PaxosNodeEffect[]): void {
  const { slot, members } = newestConfiguration(node);
  if (isUpToEngine4(node)) {
    out.push({ kind: 'send', to, message: { type: 'Members', slot, members } });
    return;
  }
  // The record stores the commit index. If the entry is truncated, a checkpoint covers it.
  const { commitIndex } = node;
  const entry = node.log.chosen(commitIndex);
  const record = entry === undefined ? null : ({ type: 'learned', slot: commitIndex, entry, commitIndex } as const);
  out.push({ kind: 'write', record, then: [{ to, message: { type: 'Members', slot, members, confirms: true } }] });
}
