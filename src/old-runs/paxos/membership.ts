// Membership changes go through the log (rules M1–M7, A4). The leader proposes a requested change once the new members have caught up. The
// change takes effect when it is applied and a quorum of the new members has promised the leader's ballot.
import type { Address, Micros, NodeId, Slot } from '../../base/units.ts';
import { nodeBit, configurationForSlot } from '../../consensus/members.ts';
import { activeConfigurations, isMember, isQuorum, newestConfiguration } from './configuration.ts';
import type { MembershipPolicy } from '../../consensus/effects.ts';
import { type PaxosNodeEffect, type PaxosDecisionOfKind, reportIgnoredMessage } from './effects.ts';
import type { Entry } from '../../consensus/entry.ts';
import { responsiveNodesMask, isMembershipAcked, learnChosenPrefix, mayPropose, mergePromise, propose, sendHeartbeat } from './leader.ts';
import type { Prepare, PromiseMessage } from './messages.ts';
import type { LeaderState, MembershipChange, PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { redirectQueuedRequests } from './replies.ts';
import { becomeFollower, resetElectionTimer } from './role.ts';
import { reportPromiseCount } from './candidate.ts';
import { onConfigurationLearned } from './configuration-learned.ts';
import { isUpToEngine4 } from '../versions.ts';

const reportStage = (stage: PaxosDecisionOfKind<'membership'>['stage'], members: readonly NodeId[], out: PaxosNodeEffect[]): void => {
  out.push({ kind: 'membership', stage, members });
};

/** Rule M7: starts a membership change. Rejected unless this node is the leader and the previous change has taken effect. */
export function onReconfigure(
  node: PaxosNode,
  members: readonly NodeId[],
  policy: MembershipPolicy,
  now: Micros,
  out: PaxosNodeEffect[],
): void {
  const l = node.leadership;
  const inProgress = l !== null && (l.change !== null || hasPendingConfiguration(node, l));
  const nobodyCanLead = members.every((m) => isWitness(node.settings, m));
  if (l === null || nobodyCanLead || (inProgress && !node.settings.broken.has('two-memberships')))
    return reportStage('refused', members, out);
  l.change = { members, policy, goal: node.commitIndex, since: now, draining: false, caughtUp: false };
  l.learners = members.filter((m) => !newestConfiguration(node).members.includes(m));
  reportStage('asked', members, out);
  if (l.learners.length > 0) sendHeartbeat(node, now, out);
}

// Rule M7: whether a configuration is proposed or chosen, but not in effect yet.
const hasPendingConfiguration = (node: PaxosNode, l: LeaderState): boolean =>
  [...l.unapplied.keys()].some((slot) => slot > node.appliedIndex) || newestConfiguration(node).from > node.commitIndex + 1;

/** Rule M7: cancels a change that has not been proposed yet. */
export function onCancelReconfigure(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || l.change === null) return reportStage('not-cancelled', newestConfiguration(node).members, out);
  reportStage('cancelled', l.change.members, out);
  l.change = null;
  l.learners = [];
}

/** Rules M2, M3, M5: proposes the change once the new members are ready. The stop-the-world policy also waits for open proposals. */
export function advanceMembershipChange(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  const { change } = l;
  if (change === null) return;
  // Rule M7: a late promise (rule M4) can reveal an earlier leader's change after this one was requested.
  if (hasPendingConfiguration(node, l) && !node.settings.broken.has('two-memberships') && !isUpToEngine4(node))
    return onCancelReconfigure(node, out);
  if (!areNewMembersReady(node, l, change, now, out)) return;
  if (change.policy === 'stop-the-world' && !change.draining) {
    change.draining = true;
    reportStage('draining', change.members, out);
  }
  const drained = l.proposals.size === 0 && l.nextSlot === node.commitIndex + 1;
  if ((change.policy === 'stop-the-world' && !drained) || !mayPropose(node, l, l.nextSlot)) return;
  l.change = null;
  const after = change.policy === 'stop-the-world' ? 1 : node.settings.alpha;
  reportStage('proposed', change.members, out);
  propose(node, l.nextSlot++, { type: 'configuration', members: change.members, after }, 'new', out);
}

// Rule M5: the new members must have caught up, and a quorum of the new configuration must be responsive. Otherwise the change would halt
// the cluster.
function areNewMembersReady(node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros, out: PaxosNodeEffect[]): boolean {
  if (!change.caughtUp && haveCaughtUp(node, l, change, now)) {
    change.caughtUp = true;
    if (l.learners.length > 0) reportStage('caught-up', l.learners, out);
  }
  return change.caughtUp && isQuorum(node, change, responsiveNodesMask(node, l, now), 'both');
}

// Rule M5: a learner has caught up when it is within α slots of the commit index. Under load that target keeps moving, so catch-up proceeds
// in rounds, each aiming at the commit index at its start. A round shorter than the election timeout also counts as caught up. A learner
// that has not replied or has applied nothing has not started.
function haveCaughtUp(node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros): boolean {
  const applied = Math.min(Infinity, ...l.learners.map((m) => l.acks.get(m)?.appliedIndex ?? -1));
  if (applied >= Math.max(Math.min(1, node.commitIndex), node.commitIndex - node.settings.alpha)) return true;
  if (applied < change.goal) return false;
  const quick = now - change.since < node.settings.electionTimeoutMicros;
  change.goal = node.commitIndex;
  change.since = now;
  return quick;
}

/** Rule M1: applies a configuration entry, which takes effect at `slot + entry.after`, and drops obsolete configurations. */
export function applyConfiguration(
  node: PaxosNode,
  slot: Slot,
  entry: Extract<Entry, { type: 'configuration' }>,
  out: PaxosNodeEffect[],
): void {
  const from = slot + entry.after;
  const wasMember = isMember(node);
  const removedNodes = newestConfiguration(node).members.filter((m) => !entry.members.includes(m) && !node.retired.includes(m));
  const known = [...node.configurations, { from, slot, members: entry.members }];
  const first = configurationForSlot({ configurations: known }, slot + 1);
  node.configurations = known.slice(known.indexOf(first));
  if (removedNodes.length > 0) node.retired = [...node.retired, ...removedNodes];
  out.push({ kind: 'configuration', slot, from, members: entry.members });
  if (!entry.members.includes(node.id) && removedNodes.includes(node.id)) reportStage('removed', entry.members, out);
  onConfigurationLearned(node, wasMember, out);
  const l = node.leadership;
  if (l === null) return;
  l.unapplied.delete(slot);
  l.announces = true;
  l.learners = [];
  const c = newestConfiguration(node);
  if (c.from === c.slot + 1 && isQuorum(node, c, l.promised, 'phase1')) reportStage('resumed', c.members, out);
  requestMissingPromises(node, out);
}

/** Rules M4, L6: sends Prepare with the leader's ballot to the members of each active configuration that lacks a quorum of promises. */
export function requestMissingPromises(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership!;
  const configurations = isUpToEngine4(node) ? [newestConfiguration(node)] : activeConfigurations(node);
  const members = new Set(configurations.flatMap((c) => (isQuorum(node, c, l.promised, 'phase1') ? [] : c.members)));
  const message: Prepare = { type: 'Prepare', ballot: l.ballot, firstSlot: node.commitIndex + 1 };
  for (const to of members) if (to !== node.id && (l.promised & nodeBit(to)) === 0) out.push({ kind: 'send', to, message });
}

/** Rule M4: merges a promise from a member of a new configuration. Its votes apply to slots that this leader has not proposed yet. */
export function onLatePromise(node: PaxosNode, l: LeaderState, from: Address, m: PromiseMessage, out: PaxosNodeEffect[]): void {
  if ((l.promised & nodeBit(from)) !== 0) return reportIgnoredMessage('Promise', 'repeated', out);
  const before = l.promised;
  const chosenBefore = l.chosenUpTo;
  mergePromise(node, l, from, m);
  reportPromiseCount(node, l.ballot, from, l.promised, out);
  if (l.chosenUpTo > Math.max(chosenBefore, node.commitIndex)) learnChosenPrefix(node, out);
  const c = newestConfiguration(node);
  if (isQuorum(node, c, before, 'phase1') || !isQuorum(node, c, l.promised, 'phase1')) return;
  reportStage('promises', c.members, out);
  if (c.from === c.slot + 1) reportStage('resumed', c.members, out);
}

/** Rule M6: whether the leader is removed, the new configuration is in effect, and its members can continue without the old members. */
export function isReadyToHandOver(node: PaxosNode, l: LeaderState): boolean {
  const c = configurationForSlot(node, node.commitIndex + 1);
  return c.slot !== 0 && !isMember(node) && isMembershipAcked(node, l, c);
}

/** Rule M6: a removed leader steps down once it is ready to hand over and its open slots are chosen. */
export function stepDownIfRemoved(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || l.proposals.size > 0 || !isReadyToHandOver(node, l)) return;
  sendHeartbeat(node, now, out);
  reportStage('handed-over', configurationForSlot(node, node.commitIndex + 1).members, out);
  becomeFollower(node, out);
  redirectQueuedRequests(node, out);
  resetElectionTimer(node, out);
}
