// Paxos for one value (rules V1–V5). The acceptor, Phase 1 and the choice of a value are those of Multi-Paxos, applied to a single slot.
// A proposer has the role `candidate` in Phase 1 and `leader` in Phase 2. The commit index stays 0, so every promise reports the vote.
import { assert, nodeName, phrase, type Micros, type NodeId } from '../../../../base/index.ts';
import {
  compareBallots,
  countMembersInMask,
  fixedTimerEffect,
  formatBallot,
  NO_BALLOT,
  nodeBit,
  nodesWithRole,
  ONE_VALUE_SLOT as SLOT,
  oneValueRoleOf,
  sameBallot,
  spellBallot,
  valueEntry,
  type Entry,
  type ProposerInput,
  type Vote,
} from '../../../../consensus/index.ts';
import { onAccept, onPrepare } from '../acceptor.ts';
import { isElected, onPromise, onReject, prepareBallot, setCandidacyTimer } from '../candidate.ts';
import { requiredVotes } from '../configuration.ts';
import { reportIgnoredMessage, type NodeInput, type PaxosNodeEffect, type TimerName } from '../effects.ts';
import { makeAccept, mergePromise, openProposal } from '../leader.ts';
import { markChosen } from '../learner.ts';
import type { Accept, Accepted, Decided, Message } from '../messages.ts';
import type { OneValueState, PaxosNode } from '../node.ts';
import { backOff, becomeFollower, becomeLeader, stepDown, trackHighestRound } from '../role.ts';
import { decisionsOf } from '../decisions/select.ts';
import { reportRecovery } from '../recovery.ts';

export type OneValueNode = PaxosNode & { readonly oneValue: OneValueState };

export const isOneValueNode = (node: PaxosNode): node is OneValueNode => node.oneValue !== undefined;

const RETRY_WITHOUT_BACKOFF_MICROS: Micros = 1_000;

export function stepOneValueNode(node: OneValueNode, input: NodeInput, now: Micros): PaxosNodeEffect[] {
  const out: PaxosNodeEffect[] = [];
  if (input.kind === 'start') reportRecovery(node, 0, out);
  else if (input.kind === 'propose') onProposeRequest(node, input, out);
  else if (input.kind === 'send') onSendRequest(node, input, now, out);
  else if (input.kind === 'message') onMessage(node, input.from, input.message, now, out);
  else if (input.kind === 'timer') onTimer(node, input.timer, out);
  if (isElected(node) && !node.oneValue.isDirected) sendAccept(node, node.settings.members, now, out);
  if (out.some(({ kind }) => kind === 'step-down')) scheduleRetry(node, out);
  return out.map(markMessages);
}

function markMessages(effect: PaxosNodeEffect): PaxosNodeEffect {
  const mark = <T extends { readonly message: Message }>(send: T): T => ({ ...send, message: { ...send.message, oneValue: true } });
  if (effect.kind === 'write') return { ...effect, then: effect.then.map(mark) };
  return effect.kind === 'send' ? mark(effect) : effect;
}

function onMessage(node: OneValueNode, from: NodeId, m: Message, now: Micros, out: PaxosNodeEffect[]): void {
  switch (m.type) {
    case 'Prepare':
      return onPrepare(node, from, m, now, out);
    case 'Promise':
      return onPromise(node, from, m, out);
    case 'Accept':
      return voteAndInformLearners(node, from, m, now, out);
    case 'Accepted':
      return countVote(node, from, m, out);
    case 'Reject':
      if (!node.oneValue.isDirected || node.role === 'follower' || !sameBallot(m.refused, node.ballot)) return onReject(node, m, out);
      trackHighestRound(node, m.promised);
      return reportIgnoredMessage(m.type, 'directed', out);
    case 'Decided':
      if (node.log.chosen(SLOT) !== undefined) return reportIgnoredMessage(m.type, 'repeated', out);
      return learn(node, m, 'decided', out);
  }
}

/** A new attempt replaces the current one (rule V1). */
function onProposeRequest(node: OneValueNode, input: Extract<ProposerInput, { kind: 'propose' }>, out: PaxosNodeEffect[]): void {
  if (node.role !== 'follower') becomeFollower(node, out);
  node.oneValue.wanted = valueEntry(input.value);
  node.oneValue.isDirected = input.to !== undefined;
  node.attempts = 0;
  const { roundSeen } = node;
  if (input.round !== undefined) node.roundSeen = input.round - 1;
  startAttempt(node, 'asked', input.to ?? node.settings.members, out);
  node.roundSeen = Math.max(node.roundSeen, roundSeen);
}

function startAttempt(node: OneValueNode, why: 'asked' | 'retry', acceptors: readonly NodeId[], out: PaxosNodeEffect[]): void {
  node.oneValue.votesSeen = new Map();
  delete node.oneValue.replies;
  prepareBallot(node, why, acceptors, out);
  if (usesTimers(node)) setCandidacyTimer(node, out);
}

/** Phase 2a. The first Accept of an attempt fixes its value. A proposer that is an acceptor handles its own Accept at once. */
function sendAccept(node: OneValueNode, acceptors: readonly NodeId[], now: Micros, out: PaxosNodeEffect[]): void {
  if (node.candidacy !== null) pickValue(node, out);
  const accept = makeAccept(node, node.leadership!, SLOT, proposedEntry(node)!);
  for (const to of acceptors) if (to !== node.id) out.push({ kind: 'send', to, message: accept });
  if (acceptors.includes(node.id)) voteAndInformLearners(node, node.id, accept, now, out);
}

/** The proposer must adopt the reported vote with the highest ballot. Without one, it proposes its wanted value (rules V2, L3). */
function pickValue(node: OneValueNode, out: PaxosNodeEffect[]): void {
  const { candidacy, attempts, oneValue } = node;
  assert(candidacy !== null && oneValue.wanted !== null, 'only a proposer in Phase 1 picks a value');
  const l = becomeLeader(node, out);
  node.attempts = attempts; // In a livelock every Phase 1 succeeds, so its success must not shorten the backoff.
  for (const [by, promise] of candidacy.promises) mergePromise(node, l, by, promise);
  const { entry, adopted } = decisionsOf(node).valueToPropose(SLOT, l.reported.get(SLOT), oneValue.wanted, out);
  openProposal(l, SLOT, entry, adopted === undefined ? 'new' : 'adopted', out, adopted);
  if (usesTimers(node)) setCandidacyTimer(node, out);
}

const proposedEntry = ({ leadership }: PaxosNode): Entry | undefined => leadership?.proposals.get(SLOT)?.entry;

/** The learners hear of a vote when the proposer does: after its fsync (rules V3, D3). */
function voteAndInformLearners(node: OneValueNode, from: NodeId, m: Accept, now: Micros, out: PaxosNodeEffect[]): void {
  if (!onAccept(node, from, m, now, out)) return;
  const message: Accepted = { type: 'Accepted', ballot: m.ballot, slot: SLOT, entry: m.entry };
  const then = nodesWithRole(node.settings, 'learner').map((to) => ({ to, message }));
  if (then.length > 0) out.push({ kind: 'write', record: null, then });
}

/** A proposer counts the votes in its current ballot, and a learner those in every ballot (rules V3, R1). */
function countVote(node: OneValueNode, from: NodeId, m: Accepted, out: PaxosNodeEffect[]): void {
  const { oneValue, settings } = node;
  const decisions = decisionsOf(node);
  const ballot = m.entry === undefined ? node.ballot : m.ballot;
  const entry = m.entry ?? proposedEntry(node);
  if (entry === undefined || compareBallots(m.ballot, ballot) > 0) return reportIgnoredMessage(m.type, 'stale', out);
  const key = spellBallot(ballot);
  const voters = oneValue.votesSeen.get(key) ?? 0;
  const isCurrent = sameBallot(m.ballot, ballot);
  const isNew = isCurrent && (voters & nodeBit(from)) === 0;
  if (!isNew && decisions.recordAccepted === undefined) return reportIgnoredMessage(m.type, isCurrent ? 'repeated' : 'stale', out);
  decisions.recordAccepted?.(oneValue, from, m);
  if (isNew) oneValue.votesSeen = new Map(oneValue.votesSeen).set(key, voters | nodeBit(from));
  const count = countMembersInMask(settings.members, oneValue.votesSeen.get(key) ?? 0);
  const votes = { kind: 'count', slot: SLOT, ballot, by: from, count, needed: requiredVotes(node, settings, 'phase2') } as const;
  if (isNew) out.push(votes);
  if (!decisions.isChosen(node, votes, oneValue, out)) return;
  const announces = node.role === 'leader' && !oneValue.isDirected;
  learn(node, { ballot, entry }, 'quorum', out);
  // The learners count the votes themselves.
  if (announces) sendDecided(node, { ballot, entry }, [...settings.members, ...nodesWithRole(settings, 'proposer')], out);
}

/** A proposer that learns the decision stops trying (rule V3). */
function learn(node: OneValueNode, { ballot, entry }: Vote, how: 'quorum' | 'decided', out: PaxosNodeEffect[]): void {
  markChosen(node, SLOT, ballot, entry, how, out);
  node.oneValue.decision ??= { ballot, entry };
  if (node.role !== 'follower' && !node.oneValue.isDirected) becomeFollower(node, out);
  out.push({ kind: 'cancel', timer: 'election' });
}

function sendDecided(node: OneValueNode, decision: Vote, recipients: readonly NodeId[], out: PaxosNodeEffect[]): void {
  const message: Decided = { type: 'Decided', ...decision };
  for (const to of recipients) if (to !== node.id) out.push({ kind: 'send', to, message });
}

/** Time means nothing while the user decides when messages are sent or delivered (rules V4, V5). */
const usesTimers = ({ oneValue, settings }: OneValueNode): boolean => !oneValue.isDirected && !settings.byHand;

function scheduleRetry(node: OneValueNode, out: PaxosNodeEffect[]): void {
  if (!usesTimers(node) || node.oneValue.decision !== null) return;
  if (node.settings.backoff) backOff(node, out);
  else out.push(fixedTimerEffect('election', RETRY_WITHOUT_BACKOFF_MICROS));
}

/** The timer `candidacy` ends a phase that has found no quorum, and `election` starts the next attempt (rule V4). */
function onTimer(node: OneValueNode, timer: TimerName, out: PaxosNodeEffect[]): void {
  if (!usesTimers(node)) return;
  if (timer === 'candidacy') stepDown(node, NO_BALLOT, 'no-quorum', out);
  else startAttempt(node, 'retry', node.settings.members, out);
}

function onSendRequest(node: OneValueNode, input: Extract<ProposerInput, { kind: 'send' }>, now: Micros, out: PaxosNodeEffect[]): void {
  if (input.message === 'Accept') return sendAccept(node, input.to, now, out);
  if (input.message === 'Decided') return sendDecided(node, node.oneValue.decision!, input.to, out);
  const message: Message = { type: 'Prepare', ballot: node.ballot, firstSlot: SLOT };
  out.push({ kind: 'write', record: null, then: input.to.filter((to) => to !== node.id).map((to) => ({ to, message })) });
}

/** Returns why the node cannot carry out the input, as a clause, or null if it can (rules V1, V5). */
export function explainRefusedProposerInput(node: PaxosNode, input: ProposerInput): string | null {
  if (!isOneValueNode(node)) return 'the run is not Paxos for one value (one-value=yes)';
  const { id, settings, promised } = node;
  if (input.kind === 'send' && input.message === 'Decided') return node.oneValue.decision === null ? 'it does not know the decision' : null;
  if (oneValueRoleOf(settings, id) === 'learner') return 'it is a learner';
  const outsider = input.to?.find((to) => !settings.members.includes(to));
  if (outsider !== undefined) return `${nodeName(outsider)} is not an acceptor`;
  if (input.kind === 'propose') {
    const isTooLow = input.round !== undefined && compareBallots({ round: input.round, node: id }, promised) <= 0;
    return isTooLow ? `its ${phrase('ballot')} must be higher than ${formatBallot(promised)}` : null;
  }
  if (node.role === 'follower') return 'it has no attempt in progress';
  return input.message === 'Accept' && node.role === 'candidate' && !isElected(node) ? 'it has no quorum of promises' : null;
}
