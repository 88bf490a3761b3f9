// The leader: takes over the entries that earlier ballots may have chosen, proposes entries and counts votes (rules L1, L3–L5, R1, M4).
// `advance-node.ts` calls these functions when their conditions hold, and `requests.ts` calls `propose` for the clients' commands.
import { assert, type Address, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import {
  compareBallots,
  NO_BALLOT,
  sameBallot,
  NOOP,
  configurationForSlot,
  countMembersInMask,
  nodeBit,
  type Entry,
} from '../../../consensus/index.ts';
import { carryOutAcceptAnswer } from './acceptor.ts';
import { activeConfigurations, hasPromiseQuorum, requiredVotes } from './configuration.ts';
import { type PaxosDecisionOfKind, type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import { startHeartbeats } from './heartbeats.ts';
import { acceptRecipients, confirmChoice } from './hooks.ts';
import { advanceCommitIndex, markChosen } from './learner.ts';
import type { Accept, Accepted, PromiseMessage } from './messages.ts';
import type { HighestReportedVote, LeaderState, PaxosNode, Proposal } from './node.ts';
import { becomeLeader, stepDown } from './role.ts';
import { decisionsOf } from './decisions/select.ts';
import { highestChosenSlot } from './log.ts';

const EVERYONE = -1;

/** Makes an elected candidate the leader. Its promises determine which slots it learns, proposes again or fills with no-ops. */
export function takeOver(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): LeaderState {
  assert(node.candidacy !== null, 'only a candidate is elected', { role: node.role });
  const { promises } = node.candidacy;
  const l = becomeLeader(node, out);
  for (const [by, promise] of promises) mergePromise(node, l, by, promise);
  if (node.settings.broken.has('skip-phase-1')) l.promised = EVERYONE;
  l.nextSlot = l.chosenUpTo + 1;
  // The node may know of a slot that a higher ballot has chosen, which no promise reports. New entries must go above it (rule L7).
  l.recoverTo = Math.max(l.recoverTo, highestChosenSlot(node));
  startHeartbeats(node, l, now, out);
  return l;
}

/** Records what one promise reports: the slots that are already chosen (rule L2), and the votes in later slots. */
export function mergePromise(node: PaxosNode, l: LeaderState, by: NodeId, promise: PromiseMessage): void {
  l.promised |= nodeBit(by);
  const chosenUpTo = Math.max(promise.chosenUpTo, promise.checkpointIndex);
  if (chosenUpTo > l.chosenUpTo) {
    l.chosenUpTo = chosenUpTo;
    l.learnFrom = by;
  }
  l.checkpointed = Math.max(l.checkpointed, promise.checkpointIndex);
  l.recoverTo = Math.max(l.recoverTo, l.chosenUpTo);
  for (const vote of promise.votes) {
    if (vote.slot < l.nextSlot && !needsProposal(node, l, vote.slot)) continue;
    l.reported.set(vote.slot, decisionsOf(node).mergeReport(l.reported.get(vote.slot), by, vote));
    l.recoverTo = Math.max(l.recoverTo, vote.slot);
  }
}

export const needsProposal = (node: PaxosNode, l: LeaderState, slot: Slot): boolean =>
  slot > node.commitIndex && node.log.chosen(slot) === undefined && !l.proposals.has(slot);

/** Proposes the adopted entries again in this ballot, and a no-op in each gap between them (rule L3). */
export function proposeAdoptedEntries(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  while (l.nextSlot <= l.recoverTo && mayPropose(node, l, l.nextSlot)) {
    const slot = l.nextSlot++;
    if (node.settings.broken.has('skip-no-op') && !l.reported.has(slot)) continue;
    if (needsProposal(node, l, slot)) proposeFromReports(node, l, slot, NOOP, out);
  }
}

function proposeFromReports(node: PaxosNode, l: LeaderState, slot: Slot, wanted: Entry | null, out: PaxosNodeEffect[]): void {
  const { entry, adopted } = decisionsOf(node).valueToPropose(slot, l.reported.get(slot), wanted, out);
  propose(node, l, slot, entry, adopted === undefined ? 'filled' : 'adopted', out, adopted);
}

/**
 * Proposes the entries of slots that are reported as chosen, after the leader has failed to learn them (rule L2). A quorum reports a vote
 * in every such slot, unless a higher ballot has chosen it (rule L7).
 */
export function proposeChosenEntries(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  for (let slot = node.commitIndex + 1; slot <= l.chosenUpTo && mayPropose(node, l, slot); slot++) {
    if (!needsProposal(node, l, slot)) continue;
    if (!l.reported.has(slot)) return stepDown(node, NO_BALLOT, 'overtaken', out);
    proposeFromReports(node, l, slot, null, out);
  }
}

/** The leader may propose in a slot once it knows the slot's members, and a quorum of them has reported its votes there. */
export function mayPropose(node: PaxosNode, l: LeaderState, slot: Slot): boolean {
  const knowsMembers = slot <= node.appliedIndex + node.settings.alpha; // Rules L4, M3.
  const hasAllReports = node.commitIndex >= l.checkpointed; // A promise reports no votes below its sender's checkpoint (rule L2).
  return knowsMembers && hasAllReports && hasPromisesThrough(node, l, slot);
}

/** Whether a quorum has promised in each configuration that governs an unchosen slot up to `slot` (rule M4). */
export function hasPromisesThrough(node: PaxosNode, l: LeaderState, slot: Slot): boolean {
  for (const c of activeConfigurations(node))
    if (c.from <= slot && !hasPromiseQuorum(node, c, l.promised)) return node.settings.broken.has('two-memberships');
  return true;
}

/** Whether the leader knows every entry that a lower ballot has chosen. Until then, its state may be out of date. */
export const isPhase1Complete = (node: PaxosNode, l: LeaderState): boolean =>
  node.commitIndex >= l.recoverTo && activeConfigurations(node).every((c) => hasPromiseQuorum(node, c, l.promised));

/** Phase 2a: asks the slot's members to vote. The leader's own vote counts only after its sync, like any other (rule D3). */
export function propose(
  node: PaxosNode,
  l: LeaderState,
  slot: Slot,
  entry: Entry,
  why: PaxosDecisionOfKind<'propose'>['why'],
  out: PaxosNodeEffect[],
  adopted?: HighestReportedVote,
): void {
  const { ballot } = l;
  assert(node.log.chosen(slot) === undefined, 'L7: a leader proposes in no slot that it knows to be chosen', { slot, ballot });
  openProposal(l, slot, entry, why, out, adopted);
  const accept = makeAccept(node, l, slot, entry);
  for (const to of acceptRecipients(node, l, slot)) if (to !== node.id) out.push({ kind: 'send', to, message: accept });
  // The proposal is new, so a vote in the same ballot is left from an earlier use of the ballot, and must be replaced.
  const vote = node.log.vote(slot);
  const previous = vote !== undefined && sameBallot(vote.ballot, ballot) ? undefined : vote;
  carryOutAcceptAnswer(node, node.id, accept, previous, decisionsOf(node).answerAccept(node.promised, previous, accept, out), out);
}

/** Fixes the entry that this ballot proposes in the slot (rule L5). */
export function openProposal(
  l: LeaderState,
  slot: Slot,
  entry: Entry,
  why: PaxosDecisionOfKind<'propose'>['why'],
  out: PaxosNodeEffect[],
  adopted?: HighestReportedVote,
): void {
  const { ballot } = l;
  assert(!l.proposals.has(slot), 'L5: a leader proposes once in a slot', { slot, ballot });
  l.proposals.set(slot, { entry, votes: 0, chosen: false, resends: 0, skipIntervals: 1 });
  out.push({ kind: 'propose', slot, ballot, entry, why, ...(adopted && { from: adopted.ballot, reporters: adopted.by }) });
}

export const makeAccept = (node: PaxosNode, { ballot }: LeaderState, slot: Slot, entry: Entry): Accept => ({
  type: 'Accept',
  ballot,
  slot,
  entry,
  commitIndex: node.commitIndex,
});

/** Counts a vote, and commits the entry if it is now chosen (rule R1). */
export function onAccepted(node: PaxosNode, from: Address, m: Accepted, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || compareBallots(m.ballot, l.ballot) > 0) return reportIgnoredMessage('Accepted', 'stale', out);
  const decisions = decisionsOf(node);
  const isCurrent = sameBallot(l.ballot, m.ballot);
  if (isCurrent) l.recentVotes.set(from, m.slot);
  const p = l.proposals.get(m.slot);
  const isNew = isCurrent && p !== undefined && (p.votes & nodeBit(from)) === 0;
  if (p === undefined || (!isNew && (p.chosen || decisions.recordAccepted === undefined)))
    return reportIgnoredMessage('Accepted', isCurrent ? 'repeated' : 'stale', out);
  decisions.recordAccepted?.(p, from, m);
  if (isNew) {
    p.votes |= nodeBit(from);
    l.heard.set(from, now);
  }
  const c = configurationForSlot(node, m.slot);
  const count = countMembersInMask(c.members, p.votes);
  const votes = { kind: 'count', slot: m.slot, ballot: l.ballot, by: from, count, needed: requiredVotes(node, c, 'phase2') } as const;
  if (isNew) out.push(votes);
  if (decisions.isChosen(node, votes, p, out)) commit(node, l, m.slot, p, now, out);
}

/** Ends a proposal that has a quorum of votes. */
export function commit(node: PaxosNode, l: LeaderState, slot: Slot, p: Proposal, now: Micros, out: PaxosNodeEffect[]): void {
  if (!confirmChoice(node, l, slot, p, now, out)) return;
  l.proposals.delete(slot);
  markChosen(node, slot, l.ballot, p.entry, 'quorum', out);
  advanceCommitIndex(node, out);
}
