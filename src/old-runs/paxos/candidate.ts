// The candidate role: runs Phase 1 until a quorum promises or the candidacy fails (rules D1, L1, E2). An elected candidate continues in
// `leader.ts`.
import type { Address, Micros } from '../../base/units.ts';
import { buildPromiseMessage, trackHighestRound } from './acceptor.ts';
import { compareBallots, sameBallot, type Ballot } from '../../consensus/ballot.ts';
import { nodeBitmask, countMembersInMask } from '../../consensus/members.ts';
import { activeConfigurations, isQuorumOfAllConfigs, activeMembers, requiredVotes } from './configuration.ts';
import { type PaxosNodeEffect, type CandidacyReason, reportIgnoredMessage } from './effects.ts';
import { isBoundByLease, blockingLease } from './leases.ts';
import type { Message, OutgoingMessage, Prepare, PromiseMessage, Reject } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { backOff, becomeFollower, backoffFactor, stepDown } from './role.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

/** Rule Q3: postpones the election until the lease that this node granted to another leader expires. */
export function waitForLeaseExpiry(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const { to, until } = blockingLease(node, now);
  const wait = until - now;
  out.push({ kind: 'lease', what: 'refused', whose: 'leader', node: to, until });
  out.push(fixedTimerEffect('election', wait));
}

/** Starts Phase 1 with a ballot higher than any the node has seen. Rule D1: no Prepare is sent before that ballot is synced. */
export function startPhase1(node: PaxosNode, why: CandidacyReason, now: Micros, out: PaxosNodeEffect[], resigned?: Ballot): void {
  if (isBoundByLease(node, node.id, now)) return waitForLeaseExpiry(node, now, out);
  if (node.role === 'leader') becomeFollower(node, out);
  const ballot: Ballot = { round: node.roundSeen + 1, node: node.id };
  const previous = node.promised;
  node.roundSeen = ballot.round;
  node.promised = ballot;
  node.ballot = ballot;
  node.role = 'candidate';
  node.leader = 0;
  node.expecting = false;
  node.preVote = null;
  node.reached = 0;
  const prepare: Prepare = { type: 'Prepare', ballot, firstSlot: node.commitIndex + 1, ...(resigned && { resigned }) };
  node.candidacy = { ballot, firstSlot: prepare.firstSlot, promises: new Map(), ...(resigned && { resigned }) };
  out.push({ kind: 'candidate', ballot, firstSlot: prepare.firstSlot, why });
  out.push({ kind: 'cancel', timer: 'election' });
  const own = buildPromiseMessage(node, prepare);
  out.push({ kind: 'promise', ballot, previous, votes: own.votes.length });
  writeOwnPromise(node, prepare, own, out);
  if (node.settings.broken.has('skip-phase-1')) return;
  const timeout = node.settings.electionTimeoutMicros * backoffFactor(node);
  out.push({ kind: 'timer', timer: 'candidacy', min: timeout, max: 2 * timeout - 1 });
  out.push(fixedTimerEffect('resend', node.settings.resendMicros));
}

function writeOwnPromise(node: PaxosNode, prepare: Prepare, own: PromiseMessage, out: PaxosNodeEffect[]): void {
  const prepares = toOthers(node, prepare);
  // Rule E10: a candidate counts its own promise only if it is a member of an active configuration.
  const toSelf: OutgoingMessage[] = activeMembers(node).includes(node.id) || isEngine3(node) ? [{ to: node.id, message: own }] : [];
  const record = { type: 'promise', ballot: prepare.ballot, commitIndex: node.commitIndex } as const;
  const { broken } = node.settings;
  if (broken.has('skip-phase-1')) {
    out.push({ kind: 'write', record, then: [] });
    return;
  }
  const early = [...(broken.has('reuse-ballot') ? prepares : []), ...(broken.has('promise-before-sync') ? toSelf : [])];
  for (const { to, message } of early) out.push({ kind: 'send', to, message });
  out.push({ kind: 'write', record, then: [...prepares, ...toSelf].filter((o) => !early.includes(o)) });
}

/** Addresses the message to every other member, without sending it. */
const toOthers = (node: PaxosNode, message: Message): OutgoingMessage[] =>
  activeMembers(node)
    .filter((m) => m !== node.id)
    .map((to) => ({ to, message }));

/** Rule L6: resends Prepare to nodes that have not promised, after the candidate's own promise is synced (rule D1). */
export function resendPrepare(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const c = node.candidacy!;
  const message: Prepare = { type: 'Prepare', ballot: c.ballot, firstSlot: c.firstSlot, ...(c.resigned && { resigned: c.resigned }) };
  const unanswered = toOthers(node, message).filter((o) => !c.promises.has(o.to));
  if (unanswered.length === 0) return;
  out.push({ kind: 'resend', what: 'Prepare', slots: [], to: unanswered.map((o) => o.to) });
  out.push({ kind: 'write', record: null, then: unanswered });
}

/** Rule L1: counts a promise for this node's current candidacy. */
export function onPromise(node: PaxosNode, from: Address, m: PromiseMessage, out: PaxosNodeEffect[]): void {
  const c = node.candidacy;
  if (c === null || !sameBallot(c.ballot, m.ballot)) return reportIgnoredMessage(m.type, 'stale', out);
  if (c.promises.has(from)) return reportIgnoredMessage(m.type, 'repeated', out);
  if (!activeMembers(node).includes(from)) return reportIgnoredMessage(m.type, 'stale', out);
  c.promises.set(from, m);
  reportPromiseCount(node, c.ballot, from, nodeBitmask(c.promises.keys()), out);
}

/** `promised` is a bitmask of the nodes that have promised the ballot so far. */
export function reportPromiseCount(node: PaxosNode, ballot: Ballot, by: Address, promised: number, out: PaxosNodeEffect[]): void {
  const next = activeConfigurations(node)[0]!;
  out.push({
    kind: 'promised',
    ballot,
    by,
    count: countMembersInMask(next.members, promised),
    needed: requiredVotes(node, next, 'phase1'),
  });
}

/** Rule L1: whether a quorum of every active configuration has promised the candidate's ballot. */
export const isElected = (node: PaxosNode): boolean =>
  node.candidacy !== null &&
  (node.settings.broken.has('skip-phase-1') || isQuorumOfAllConfigs(node, nodeBitmask(node.candidacy.promises.keys()), 'phase1'));

/** Rules E2, L7: steps down if an acceptor has promised a higher ballot. */
export function onReject(node: PaxosNode, m: Reject, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.promised);
  const current = node.role !== 'follower' && sameBallot(node.ballot, m.refused);
  if (!current || compareBallots(m.promised, node.ballot) <= 0) return reportIgnoredMessage(m.type, 'stale', out);
  stepDown(node, m.promised, 'higher-ballot', out);
}

/** Rule E2: backs off after failing to reach a quorum in time. */
export function onCandidacyTimeout(node: PaxosNode, out: PaxosNodeEffect[]): void {
  if (node.role !== 'candidate') return;
  becomeFollower(node, out);
  backOff(node, out);
  // Rule E9: probes do not show a stalled disk, so the other nodes would keep electing this node.
  if (node.ble === null || isUpToEngine4(node)) return;
  node.ble.restRounds = 2 * backoffFactor({ attempts: ++node.ble.failures });
}

/** Rule E4: starts a new ballot if requests are queued while there is no leader. */
export function campaignIfRequestsQueued(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  if (node.queue.length > 0) startPhase1(node, 'request', now, out);
}
