// The leader's part of a membership change (rules M2–M5, M7). It waits until the new members are ready, proposes the configuration,
// collects their promises, and fills the α slots until the configuration takes effect. `handover.ts` covers the nodes that are removed.
import type { Address, Micros, NodeId } from '../../../base/index.ts';
import { NOOP, nodeBit, isWitness, type MembershipPolicy } from '../../../consensus/index.ts';
import { reportPromiseCount } from './candidate.ts';
import { learnChosenPrefix } from './catch-up.ts';
import { hasPendingConfiguration, hasPromiseQuorum, isQuorum, newestConfiguration } from './configuration.ts';
import { type PaxosNodeEffect, type PaxosDecisionOfKind, reportIgnoredMessage } from './effects.ts';
import { acknowledgedRoundMask, responsiveNodesMask, sendHeartbeat } from './heartbeats.ts';
import { hasPromisesThrough, mayPropose, mergePromise, propose } from './leader.ts';
import type { PromiseMessage } from './messages.ts';
import type { LeaderState, MembershipChange, PaxosNode } from './node.ts';

const reportStage = (stage: PaxosDecisionOfKind<'membership'>['stage'], members: readonly NodeId[], out: PaxosNodeEffect[]): void => {
  out.push({ kind: 'membership', stage, members });
};

/** Starts a membership change, if this node is the leader and the previous change has taken effect (rule M7). */
export function onReconfigure(
  node: PaxosNode,
  members: readonly NodeId[],
  policy: MembershipPolicy,
  now: Micros,
  out: PaxosNodeEffect[],
): void {
  const l = node.leadership;
  if (l === null || members.every((m) => isWitness(node.settings, m))) return reportStage('refused', members, out);
  if ((l.change !== null || hasPendingConfiguration(node, l)) && !node.settings.broken.has('two-memberships'))
    return reportStage('refused', members, out);
  l.change = { members, policy, round: l.round + 1, goal: node.commitIndex, since: now, caughtUp: false };
  l.learners = members.filter((m) => m !== node.id && !newestConfiguration(node).members.includes(m));
  reportStage('asked', members, out);
  sendHeartbeat(node, l, now, out);
}

/** Cancels a change that has not been proposed yet (rule M7). */
export function onCancelReconfigure(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || l.change === null) return reportStage('not-cancelled', newestConfiguration(node).members, out);
  reportStage('cancelled', l.change.members, out);
  l.change = null;
  l.learners = [];
}

/** Proposes the requested change once the new members are ready (rule M5). */
export function proposeConfiguration(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  const { change } = l;
  if (change === null || node.commitIndex < l.chosenUpTo) return;
  // Phase 1 can reveal an earlier leader's change after this one was requested (rule M7).
  if (hasPendingConfiguration(node, l) && !node.settings.broken.has('two-memberships')) return onCancelReconfigure(node, out);
  const { members } = change;
  if (!change.caughtUp && checkCatchUpRound(node, l, change, now)) {
    change.caughtUp = true;
    if (l.learners.length > 0) reportStage('caught-up', l.learners, out);
  }
  if (!change.caughtUp || !areNewMembersResponsive(node, l, change, now) || !mayPropose(node, l, l.nextSlot)) return;
  const { alpha } = node.settings;
  l.change = null;
  if (change.policy === 'stop-the-world') {
    l.resumeSlot = l.nextSlot + alpha;
    reportStage('holding', members, out);
  }
  reportStage('proposed', members, out);
  propose(node, l, l.nextSlot++, { type: 'configuration', members, after: alpha }, 'new', out);
}

/** A change would halt the cluster unless a quorum of the new members has answered since the request, and within 2T (rule M5). */
export const areNewMembersResponsive = (node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros): boolean =>
  isQuorum(node, change, acknowledgedRoundMask(node, l, change.round) & responsiveNodesMask(node, l, now), 'both');

// Returns whether the learners have caught up, which means that they are within α slots of the commit index (rule M5). Under load that
// target keeps moving, so they catch up in rounds, each to the commit index at its start. A round shorter than T is the last.
function checkCatchUpRound(node: PaxosNode, l: LeaderState, change: MembershipChange, now: Micros): boolean {
  const acks = l.learners.map((m) => l.acks.get(m));
  const applied = Math.min(Infinity, ...acks.map((ack) => (ack !== undefined && ack.round >= change.round ? ack.appliedIndex : -1)));
  if (applied >= Math.max(Math.min(1, node.commitIndex), node.commitIndex - node.settings.alpha)) return true;
  if (applied < change.goal) return false;
  const isLastRound = now - change.since < node.settings.electionTimeoutMicros;
  change.goal = node.commitIndex;
  change.since = now;
  return isLastRound;
}

/**
 * Proposes no-ops in the slots that the old members still govern, so that a change also ends in an idle cluster (rule M3). It first waits
 * for the new members' promises, because until then, these are the only slots that commands can use.
 */
export function fillWindow(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  const { from } = newestConfiguration(node);
  if (l.nextSlot >= from || !hasPromisesThrough(node, l, from)) return;
  while (l.nextSlot < from && mayPropose(node, l, l.nextSlot)) propose(node, l, l.nextSlot++, NOOP, 'new', out);
}

/** Ends a stop-the-world pause when the change is in effect, and the leader may propose to the new members (rule M2). */
export function resumeIfChangeInEffect(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  if (l.resumeSlot === null || node.commitIndex + 1 < l.resumeSlot || !hasPromisesThrough(node, l, l.resumeSlot)) return;
  l.resumeSlot = null;
  reportStage('resumed', newestConfiguration(node).members, out);
}

/** Handles a promise that arrives after the election. Its votes apply to the slots in which the leader has not proposed (rule M4). */
export function onLatePromise(node: PaxosNode, l: LeaderState, from: Address, m: PromiseMessage, out: PaxosNodeEffect[]): void {
  if ((l.promised & nodeBit(from)) !== 0) return reportIgnoredMessage('Promise', 'repeated', out);
  const c = newestConfiguration(node);
  const hadQuorum = hasPromiseQuorum(node, c, l.promised);
  mergePromise(node, l, from, m);
  reportPromiseCount(node, l.ballot, from, l.promised, out);
  // The previous source has not answered in time, and the sender's checkpoint keeps the leader from proposing those slots (rule L2).
  if (l.reproposes && m.checkpointIndex > node.commitIndex) l.learnFrom = from;
  if (l.learnFrom === from) learnChosenPrefix(node, l, out);
  if (!hadQuorum && isQuorum(node, c, l.promised, 'phase1')) reportStage('promises', c.members, out);
}
