// The candidate: runs Phase 1 until a quorum promises or the candidacy fails (rules D1, L1, E2). An elected candidate continues in
// `leader.ts`.
import type { Address } from '../../../base/index.ts';
import {
  compareBallots,
  higherBallot,
  sameBallot,
  fixedTimerEffect,
  countMembersInMask,
  nodeBitmask,
  type Ballot,
  type MessageBatch,
} from '../../../consensus/index.ts';
import { buildPromiseMessage, promiseRecord, reportPrepareAnswer, updatePromise } from './acceptor.ts';
import { activeMembers, governingConfiguration, requiredVotes } from './configuration.ts';
import { type PaxosNodeEffect, type CandidacyReason, reportIgnoredMessage } from './effects.ts';
import type { Message, OutgoingMessage, Prepare, PromiseMessage, Reject } from './messages.ts';
import type { Candidacy, PaxosNode } from './node.ts';
import { backOff, backoffFactor, becomeCandidate, becomeFollower, stepDown, trackHighestRound } from './role.ts';
import { hasOldBehavior } from '../../../consensus/old-behavior.ts';
import { BUILT_IN_DECISIONS } from './decisions/built-in.ts';
import { decisionsOf } from './decisions/select.ts';

/** Starts an election, which asks all members for promises until it times out. */
export function startPhase1(node: PaxosNode, why: CandidacyReason, out: PaxosNodeEffect[], options: Pick<Prepare, 'resigned'> = {}): void {
  prepareBallot(node, why, activeMembers(node), out, options);
  if (node.settings.broken.has('skip-phase-1')) return;
  setCandidacyTimer(node, out);
  out.push(fixedTimerEffect('resend', node.settings.resendMicros));
}

/** Phase 1a: picks a ballot above any that the node has seen, promises it, and asks the acceptors to promise it. */
export function prepareBallot(
  node: PaxosNode,
  why: CandidacyReason,
  acceptors: readonly Address[],
  out: PaxosNodeEffect[],
  options: Pick<Prepare, 'resigned'> = {},
): void {
  const ballot: Ballot = { round: node.roundSeen + 1, node: node.id };
  const candidacy: Candidacy = { ballot, firstSlot: node.commitIndex + 1, promises: new Map(), ...options };
  becomeCandidate(node, candidacy, why, out);
  const prepare = makePrepare(candidacy);
  const own = buildPromiseMessage(node, prepare);
  // A candidate that is not a member only records its ballot, and does not count its own promise (rule E10).
  const isAcceptor = activeMembers(node).includes(node.id);
  const answer = (isAcceptor ? decisionsOf(node) : BUILT_IN_DECISIONS).answerPrepare(node.promised, own.votes, ballot, out);
  reportPrepareAnswer(ballot, node.promised, answer, out);
  updatePromise(node, answer.promised);
  if (node.settings.broken.has('skip-phase-1')) return writeOwnBallot(node, [], [], true, out);
  const toSelf = isAcceptor && answer.reply === 'grant' ? [{ to: node.id, message: { ...own, votes: answer.reported } }] : [];
  writeOwnBallot(node, toOthers(node, acceptors, prepare), toSelf, answer.waitsForSync, out);
}

export function setCandidacyTimer(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const timeout = node.settings.electionTimeoutMicros * backoffFactor(node);
  out.push({ kind: 'timer', timer: 'candidacy', min: timeout, max: 2 * timeout - 1 });
}

const makePrepare = ({ ballot, firstSlot, resigned }: Candidacy): Prepare => ({
  type: 'Prepare',
  ballot,
  firstSlot,
  ...(resigned && { resigned }),
});

// No Prepare is sent before the ballot is on disk. Otherwise the node could use the ballot again after a restart (rule D1).
function writeOwnBallot(
  node: PaxosNode,
  prepares: readonly OutgoingMessage[],
  toSelf: readonly OutgoingMessage[],
  promiseWaitsForSync: boolean,
  out: PaxosNodeEffect[],
): void {
  const early = [...(node.settings.broken.has('reuse-ballot') ? prepares : []), ...(promiseWaitsForSync ? [] : toSelf)];
  const record = promiseRecord(node, higherBallot(node.ballot, node.promised));
  for (const { to, message } of early) out.push({ kind: 'send', to, message });
  out.push({ kind: 'write', record, then: [...prepares, ...toSelf].filter((o) => !early.includes(o)) });
}

const toOthers = (node: PaxosNode, nodes: readonly Address[], message: Message): OutgoingMessage[] =>
  nodes.filter((m) => m !== node.id).map((to) => ({ to, message }));

/** Counts a promise (rule L1). */
export function onPromise(node: PaxosNode, from: Address, m: PromiseMessage, out: PaxosNodeEffect[]): void {
  const c = node.candidacy;
  if (c === null) return reportIgnoredMessage(m.type, 'stale', out);
  const status = decisionsOf(node).recordPromise(node, c, from, m, out);
  if (status === 'counted') reportPromiseCount(node, c.ballot, from, nodeBitmask(c.promises.keys()), out);
  else if (status !== 'examined') reportIgnoredMessage(m.type, status, out);
}

/** `promised` is a bitmask of the nodes that have promised the ballot so far. */
export function reportPromiseCount(node: PaxosNode, ballot: Ballot, by: Address, promised: number, out: PaxosNodeEffect[]): void {
  const c = governingConfiguration(node);
  out.push({ kind: 'promised', ballot, by, count: countMembersInMask(c.members, promised), needed: requiredVotes(node, c, 'phase1') });
}

export const isElected = (node: PaxosNode): boolean => node.candidacy !== null && decisionsOf(node).isElected(node, node.candidacy);

/** A candidate or leader steps down if an acceptor has promised a higher ballot (rules E2, L7). */
export function onReject(node: PaxosNode, m: Reject, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.promised);
  const current = node.role !== 'follower' && sameBallot(node.ballot, m.refused);
  if (!current || compareBallots(m.promised, node.ballot) <= 0) return reportIgnoredMessage(m.type, 'stale', out);
  stepDown(node, m.promised, 'higher-ballot', out);
}

/** Resends Prepare to the members that have not promised (rule L6). The time that a Prepare waits for an fsync does not count. */
export function resendPrepare(node: PaxosNode, c: Candidacy, held: readonly MessageBatch<Message>[], out: PaxosNodeEffect[]): void {
  const unanswered = toOthers(node, activeMembers(node), makePrepare(c)).filter((o) => !c.promises.has(o.to));
  if (unanswered.length === 0) return;
  if (held.some(({ sends }) => sends.some(({ message }) => message.type === 'Prepare'))) {
    if (!hasOldBehavior(node.settings, 'resend-before-sync')) {
      c.wasPrepareHeld = true;
      return;
    }
  } else if (c.wasPrepareHeld) {
    delete c.wasPrepareHeld; // The Prepare was sent less than one interval ago.
    return;
  }
  out.push({ kind: 'resend', what: 'Prepare', slots: [], to: unanswered.map((o) => o.to) });
  out.push({ kind: 'write', record: null, then: unanswered });
}

/** A candidate that finds no quorum in time backs off (rule E2). */
export function onCandidacyTimeout(node: PaxosNode, out: PaxosNodeEffect[]): void {
  becomeFollower(node, out);
  backOff(node, out);
}
