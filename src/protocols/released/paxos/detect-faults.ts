// Detects the faults of engine 5 from outside the algorithm, so that reporting them cannot change a run. Engine 4 shares most of them.
import type { Micros } from '../../../base/units.ts';
import { compareBallots, sameBallot } from '../../../consensus/ballot.ts';
import type { KnownFault } from '../../../consensus/known-faults.ts';
import { configurationForSlot, nodeBit, nodeBitmask } from '../../../consensus/members.ts';
import { reportKnownFault, usesEngine4 } from '../engine-4.ts';
import { isQuorum, newestConfiguration } from './configuration.ts';
import type { NodeInput, PaxosDecisionOfKind, PaxosNodeEffect } from './effects.ts';
import { responsiveNodesMask } from './leader.ts';
import type { PromiseMessage } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { stepPaxosNode } from './step.ts';

export function stepNodeAndReportFaults(node: PaxosNode, input: NodeInput, now: Micros): readonly PaxosNodeEffect[] {
  const before = findFaultOfInput(node, input, now);
  const effects = stepPaxosNode(node, input, now);
  const notes: PaxosNodeEffect[] = [];
  if (before !== null) reportKnownFault(node, before, notes);
  for (const effect of effects) {
    const fault = node.leadership && findFaultOfEffect(node, node.leadership, effect, now);
    if (fault !== null) reportKnownFault(node, fault, notes);
  }
  return notes.length === 0 ? effects : [...effects, ...notes];
}

function findFaultOfInput(node: PaxosNode, input: NodeInput, now: Micros): KnownFault | null {
  const l = node.leadership;
  if (input.kind === 'message') {
    const m = input.message;
    if (m.type === 'Promise' && l !== null && (l.promised & nodeBit(input.from)) === 0 && blocksWithoutLearning(node, l, m))
      return 'wait-for-checkpoint';
    const isGrant = m.type === 'LeaseGrant' && m.lastsMicros > 0 && sameBallot(m.ballot, node.leaderBallot);
    return isGrant && compareBallots(node.promised, node.leaderBallot) < 0 ? 'ignore-follower-lease' : null;
  }
  if (l === null || input.kind !== 'timer' || input.timer !== 'resend') return null;
  if (l.change?.draining === true && node.queue.length > 0 && !isQuorum(node, l.change, responsiveNodesMask(node, l, now), 'both'))
    return 'drain-while-waiting';
  const wasIdle = l.recentVotes.size === 0 && l.proposals.size === 0 && node.queue.length === 0;
  return wasIdle && newestConfiguration(node).from > node.commitIndex + 1 ? 'idle-window' : null;
}

// The learn timer has expired, and the promise forbids further proposals without restarting that timer.
const blocksWithoutLearning = (node: PaxosNode, l: LeaderState, m: PromiseMessage): boolean =>
  sameBallot(m.ballot, l.ballot) &&
  l.reproposes &&
  l.checkpointed <= node.commitIndex &&
  node.commitIndex < m.checkpointIndex &&
  Math.max(m.chosenUpTo, m.checkpointIndex) <= l.chosenUpTo;

function findFaultOfEffect(node: PaxosNode, l: LeaderState, effect: PaxosNodeEffect, now: Micros): KnownFault | null {
  if (effect.kind === 'membership' && effect.stage === 'proposed') {
    const replied = nodeBitmask([node.id, ...l.acks.keys(), ...l.recentVotes.keys()]) | l.promised;
    return isQuorum(node, effect, responsiveNodesMask(node, l, now) & replied, 'both') ? null : 'trust-silent-members';
  }
  if (effect.kind === 'propose' && node.log.chosen(effect.slot) !== undefined) return 'propose-in-chosen-slot';
  // The votes of engine 4 name no configuration, and it has other faults in their place.
  if (usesEngine4(node) || node.settings.broken.has('two-memberships')) return null;
  if (effect.kind === 'propose' && effect.from !== undefined) return findFaultOfRecovery(node, l, effect);
  const hasOldProposal =
    effect.kind === 'install' && [...l.proposals].some(([slot, p]) => p.configuration < configurationForSlot(node, slot).slot);
  return hasOldProposal ? 'checkpoint-hides-change' : null;
}

function findFaultOfRecovery(node: PaxosNode, l: LeaderState, { slot, why }: PaxosDecisionOfKind<'propose'>): KnownFault | null {
  const vote = l.reported.get(slot);
  if (vote?.entry.type !== 'configuration') return null;
  if (why === 'adopted') return (vote.configuration ?? 0) < configurationForSlot(node, slot).slot ? 'revive-abandoned-change' : null;
  const isOverruled = [...l.reported].some(
    ([later, other]) => later > slot && other.configuration === vote.configuration && compareBallots(other.ballot, vote.ballot) > 0,
  );
  return isOverruled ? null : 'discard-chosen-stop';
}
