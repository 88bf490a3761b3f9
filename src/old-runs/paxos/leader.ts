// The leader role: recovers slots from promises, proposes entries and counts votes (rules L1–L6, R1, D3, D5).
import { assert } from '../../base/assert.ts';
import type { Address, Micros, NodeId, Slot } from '../../base/units.ts';
import { writeThenSend, writeVote } from './acceptor.ts';
import { compareBallots, NO_BALLOT, sameBallot } from '../../consensus/ballot.ts';
import { startPhase1, campaignIfRequestsQueued } from './candidate.ts';
import { recordMemberCheckpoint } from './checkpoint.ts';
import { nodeBit, nodeBitmask, countMembersInMask, configurationForSlot, type Configuration } from '../../consensus/members.ts';
import {
  activeConfigurations,
  compareVotes,
  withConfiguration,
  isQuorum,
  isQuorumOfAllConfigs,
  activeMembers,
  requiredVotes,
  newestConfiguration,
} from './configuration.ts';
import { type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import { NOOP, type Entry } from '../../consensus/entry.ts';
import { advanceCommitIndex, requestChosenEntries, markChosen } from './learner.ts';
import { grantLease, leasesAllowCommit } from './leases.ts';
import type { Accept, Accepted, Heartbeat, HeartbeatAck, PromiseMessage } from './messages.ts';
import type { LeaderState, PaxosNode, HighestReportedVote, Proposal } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { becomeFollower, resetElectionTimer, stepDown } from './role.ts';
import { recordFastestQuorum, acceptRecipients } from './thrifty.ts';
import { fixedTimerEffect } from '../../consensus/effects.ts';
import { NO_TAKEOVER_BACKOFF, responsiveMicros } from '../../consensus/timeouts.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Rule L2: a leader that cannot learn the chosen entries starts a new election after this many timeouts. */
const MAX_LEARN_TRIES = 3;
const EVERYONE = -1;

/** Rules L1–L3: makes an elected candidate the leader. Its promises determine which slots to learn, re-propose or fill with no-ops. */
export function becomeLeader(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const promises = [...node.candidacy!.promises];
  node.role = 'leader';
  node.candidacy = null;
  node.attempts = 0;
  node.takeover = NO_TAKEOVER_BACKOFF;
  node.leader = node.id;
  node.leaderBallot = node.ballot;
  if (node.settings.broken.has('forget-lease-holders')) node.holders.clear();
  const l = makeLeadership(node);
  node.leadership = l;
  for (const [by, promise] of promises) mergePromise(node, l, by, promise);
  for (const m of activeMembers(node)) l.heard.set(m, now); // Count every member as heard from at the election, so that each gets a full timeout to respond.
  if (node.settings.broken.has('skip-phase-1')) l.promised = EVERYONE;
  l.nextSlot = l.chosenUpTo + 1;
  out.push({ kind: 'lead', ballot: l.ballot, quorum: promises.map(([n]) => n) });
  out.push({ kind: 'cancel', timer: 'candidacy' });
  setLeaderTimers(node, out);
  if (node.settings.election !== 'basic') sendHeartbeat(node, now, out);
  if (l.chosenUpTo > node.commitIndex) learnChosenPrefix(node, out);
}

function makeLeadership(node: PaxosNode): LeaderState {
  const { ballot, commitIndex } = node;
  return {
    ballot,
    nextSlot: commitIndex + 1,
    proposals: new Map(),
    chosenUpTo: commitIndex,
    learnFrom: node.id,
    checkpointed: 0,
    reproposes: false,
    learnTries: 0,
    recoverTo: commitIndex,
    reported: new Map(),
    promised: 0,
    inFlight: new Map(),
    round: 0,
    served: false,
    batchDue: false,
    batchWaits: false,
    checkpointRound: null,
    change: null,
    transfer: null,
    fastest: 0,
    announces: false,
    learners: [],
    unapplied: new Map(),
    acks: new Map(),
    recentVotes: new Map(),
    heard: new Map(),
    reads: [],
  };
}

function setLeaderTimers(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const { heartbeatMicros, resendMicros, election } = node.settings;
  if (election !== 'basic') out.push(fixedTimerEffect('heartbeat', heartbeatMicros));
  out.push(fixedTimerEffect('resend', resendMicros));
}

/**
 * Rules L2, L3, M4: merges one promise into the leader's state: the chosen and checkpointed indices, and the highest-ballot vote per slot.
 */
export function mergePromise(node: PaxosNode, l: LeaderState, by: NodeId, promise: PromiseMessage): void {
  l.promised |= nodeBit(by);
  const chosen = Math.max(promise.chosenUpTo, promise.checkpointIndex);
  if (chosen > l.chosenUpTo) {
    l.chosenUpTo = chosen;
    l.learnFrom = by;
  }
  l.checkpointed = Math.max(l.checkpointed, promise.checkpointIndex);
  l.recoverTo = Math.max(l.recoverTo, l.chosenUpTo);
  for (const v of promise.votes) {
    if (v.slot < l.nextSlot && !awaitsLearning(node, l, v.slot)) continue; // This slot was already proposed in this ballot.
    const known = l.reported.get(v.slot);
    const order = known === undefined ? 1 : compareVotes(v, known);
    if (order > 0) l.reported.set(v.slot, withConfiguration({ ballot: v.ballot, entry: v.entry, by: [by] }, v.configuration));
    else if (order === 0) l.reported.set(v.slot, { ...known!, by: [...known!.by, by] });
    l.recoverTo = Math.max(l.recoverTo, v.slot);
    // Rule M2: the membership of later slots is unknown until a configuration entry is applied.
    if (order > 0 && v.slot > node.commitIndex) trackUnappliedConfig(l, v.slot, node.log.chosen(v.slot) ?? v.entry);
  }
}

// Rule L2: whether the leader skipped the slot because it is chosen, and has neither learned nor re-proposed its entry yet.
const awaitsLearning = (node: PaxosNode, l: LeaderState, slot: Slot): boolean =>
  slot > node.commitIndex && node.log.chosen(slot) === undefined && !l.proposals.has(slot) && !isUpToEngine4(node);

function trackUnappliedConfig(l: LeaderState, slot: Slot, entry: Entry): void {
  if (entry.type === 'configuration') l.unapplied.set(slot, slot + entry.after);
  else l.unapplied.delete(slot);
}

/** Rule L2: requests entries that are chosen but unknown to this leader. They are re-proposed if learning times out. */
export function learnChosenPrefix(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const { learnFrom, chosenUpTo } = node.leadership!;
  requestChosenEntries(node, learnFrom, chosenUpTo, out);
  out.push(fixedTimerEffect('learn', node.settings.electionTimeoutMicros));
}

/**
 * Rule L2: handles a learning timeout. Slots not covered by a checkpoint are re-proposed. The rest are requested again, up to
 * `MAX_LEARN_TRIES`, before a new election starts.
 */
export function onLearnTimeout(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || node.commitIndex >= l.chosenUpTo) return;
  l.reproposes = true;
  if (node.commitIndex < l.checkpointed) {
    if (++l.learnTries >= MAX_LEARN_TRIES) return startPhase1(node, 'retry', now, out);
    learnChosenPrefix(node, out);
  }
}

/** Rules L2, L3: re-proposes the entries that Phase 1 showed may be chosen, as far as `mayPropose` allows. */
export function proposeRecoveredEntries(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  if (l.reproposes) proposeChosen(node, l, out);
  while (node.leadership === l && l.nextSlot <= l.recoverTo && mayPropose(node, l, l.nextSlot)) proposeReported(node, l, l.nextSlot++, out);
}

/**
 * Rules Q2–Q4: whether every slot found in Phase 1 is known to be chosen, and a quorum of every active configuration has promised (rule
 * M4). Otherwise, entries unknown to this leader may have been chosen.
 */
export const isPhase1Complete = (node: PaxosNode, l: LeaderState): boolean =>
  node.commitIndex >= l.recoverTo && hasPromisesThrough(node, l, isUpToEngine4(node) ? node.commitIndex + 1 : Infinity);

// Rule M4: whether a quorum has promised in each configuration that governs an unchosen slot up to `slot`.
function hasPromisesThrough(node: PaxosNode, l: LeaderState, slot: Slot): boolean {
  if (isUpToEngine4(node)) return isQuorum(node, configurationForSlot(node, slot), l.promised, 'phase1');
  for (const c of activeConfigurations(node)) if (c.from <= slot && !isQuorum(node, c, l.promised, 'phase1')) return false;
  return true;
}

/**
 * Rules L1, L4, M2–M4: a slot may be proposed if it is within α of the commit index, its configuration is known, and Phase 1 has
 * covered every unchosen slot up to it.
 */
export function mayPropose(node: PaxosNode, l: LeaderState, slot: Slot): boolean {
  if (slot > node.commitIndex + node.settings.alpha || node.commitIndex < l.checkpointed) return false;
  if (node.settings.broken.has('two-memberships')) return true;
  for (const [at, from] of l.unapplied) if (at > node.appliedIndex && slot >= from) return false;
  return hasPromisesThrough(node, l, slot);
}

// Rule L2: a quorum's promises report a vote for every chosen slot that no checkpoint covers. A missing vote means that a higher ballot has
// since chosen the slot (rule L7).
function proposeChosen(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  for (let slot = Math.max(node.commitIndex, l.checkpointed) + 1; slot <= l.chosenUpTo && mayPropose(node, l, slot); slot++) {
    if (node.log.chosen(slot) !== undefined || l.proposals.has(slot)) continue;
    const r = l.reported.get(slot);
    if (r === undefined || isStaleStop(node, l, slot, r)) return stepDown(node, NO_BALLOT, 'overtaken', out);
    propose(node, slot, r.entry, 'adopted', out, r);
  }
}

// Rule L3: re-proposes a possibly chosen entry under the leader's ballot, or a no-op if no vote was reported.
function proposeReported(node: PaxosNode, l: LeaderState, slot: Slot, out: PaxosNodeEffect[]): void {
  if (slot <= node.commitIndex || node.log.chosen(slot) !== undefined || l.proposals.has(slot)) return; // The slot was learned or proposed in the meantime.
  const r = l.reported.get(slot);
  if (r === undefined || node.settings.broken.has('own-value')) propose(node, slot, NOOP, 'filled', out);
  else if (isStaleStop(node, l, slot, r)) propose(node, slot, NOOP, 'filled', out, r);
  else propose(node, slot, r.entry, 'adopted', out, r);
}

// Rule M2: whether the reported entry is a stop-the-world change, and a higher ballot has since used a later slot under the old members.
// That ballot's leader had found that the change was not chosen, and the later slot may be chosen by now.
function isStaleStop(node: PaxosNode, l: LeaderState, slot: Slot, stop: HighestReportedVote): boolean {
  if (stop.entry.type !== 'configuration' || stop.entry.after !== 1 || node.settings.broken.has('adopt-stale-stop')) return false;
  const isOverruled = [...l.reported].some(
    ([later, vote]) => later > slot && (vote.configuration ?? 0) < slot && compareBallots(vote.ballot, stop.ballot) > 0,
  );
  return isOverruled && !isUpToEngine4(node);
}

/**
 * Rule L5: proposes at most one entry per (ballot, slot). Rule D3: Accepts are sent while the leader's own vote is syncing, and that vote
 * counts only after the sync.
 */
export function propose(
  node: PaxosNode,
  slot: Slot,
  entry: Entry,
  why: 'new' | 'adopted' | 'filled',
  out: PaxosNodeEffect[],
  reported?: HighestReportedVote,
): void {
  const l = node.leadership!;
  const { ballot } = l;
  assert(!l.proposals.has(slot), 'L5: a leader proposes once in a slot', { slot, ballot });
  const configuration = configurationForSlot(node, slot).slot;
  const proposal: Proposal = { entry, votes: 0, chosen: false, configuration, resends: 0, skipIntervals: 1 };
  l.proposals.set(slot, proposal);
  trackUnappliedConfig(l, slot, entry);
  const from = reported ? { from: reported.ballot, reporters: reported.by } : {};
  out.push({ kind: 'propose', slot, ballot, entry, why, ...from });
  const accept = makeAccept(node, l, slot, proposal);
  for (const to of acceptRecipients(node, l, slot)) if (to !== node.id) out.push({ kind: 'send', to, message: accept });
  out.push({ kind: 'vote', slot, ballot, entry, again: false });
  writeThenSend(node, writeVote(node, accept), node.id, { type: 'Accepted', ballot, slot }, 'vote-before-sync', out);
}

export const makeAccept = (node: PaxosNode, { ballot }: LeaderState, slot: Slot, { entry, configuration }: Proposal): Accept =>
  withConfiguration<Accept>(
    { type: 'Accept', ballot, slot, entry, commitIndex: node.commitIndex },
    isUpToEngine4(node) ? 0 : configuration,
  );

/** Rule R1: counts a vote. A quorum of votes in this ballot chooses the slot. */
export function onAccepted(node: PaxosNode, from: Address, m: Accepted, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || !sameBallot(l.ballot, m.ballot)) return reportIgnoredMessage('Accepted', 'stale', out);
  l.recentVotes.set(from, m.slot);
  const p = l.proposals.get(m.slot);
  if (p === undefined || (p.votes & nodeBit(from)) !== 0) return reportIgnoredMessage('Accepted', 'repeated', out);
  p.votes |= nodeBit(from);
  l.heard.set(from, now);
  const c = configurationForSlot(node, m.slot);
  const count = countMembersInMask(c.members, p.votes);
  const needed = requiredVotes(node, c, 'phase2');
  out.push({ kind: 'count', slot: m.slot, ballot: m.ballot, by: from, count, needed });
  if (count < needed) return;
  if (node.settings.thrifty && !p.chosen) recordFastestQuorum(node, l, m.slot, p.votes, out);
  p.chosen = true;
  settleChosen(node, m.slot, now, out);
}

/** Rules R1, Q4: marks a slot with a quorum of votes as chosen, unless a follower's lease blocks it. */
export function settleChosen(node: PaxosNode, slot: Slot, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership!;
  const p = l.proposals.get(slot)!;
  if (!leasesAllowCommit(node, p, now, out)) return;
  l.proposals.delete(slot);
  markChosen(node, slot, l.ballot, p.entry, 'quorum', out);
  advanceCommitIndex(node, out);
}

/** Rule Q4: retries the slots that were waiting for the holder of an expired lease. */
export function onLeaseTimer(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  for (const [slot, p] of [...(node.leadership?.proposals ?? [])]) if (p.chosen) settleChosen(node, slot, now, out);
}

/** Records the acknowledged round (rule Q2), its send time (rule Q3), the sender's applied index (rule M5) and its checkpoint (rule C4). */
export function onHeartbeatAck(node: PaxosNode, from: Address, m: HeartbeatAck, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || !sameBallot(l.ballot, m.ballot)) return;
  if (now - (l.heard.get(from) ?? now) > node.settings.electionTimeoutMicros) endResendBackoff(l);
  l.heard.set(from, now);
  const known = l.acks.get(from);
  l.acks.set(from, {
    round: Math.max(known?.round ?? 0, m.round),
    sentAt: Math.max(known?.sentAt ?? 0, m.sentAt),
    appliedIndex: Math.max(known?.appliedIndex ?? 0, m.appliedIndex),
  });
  recordMemberCheckpoint(node, from, m.checkpointIndex, out);
}

/** Rule M6: the last chosen slot that the members before `c` govern. A member of `c` needs their quorum until it has this slot. */
export const lastSlotOfOldMembers = (node: PaxosNode, c: Configuration): Slot =>
  isUpToEngine4(node) ? c.slot : Math.min(c.from - 1, node.commitIndex);

/** Rule M6: whether a quorum of the configuration, including a member that can lead (rule W1), has applied the old members' slots. */
export function isMembershipAcked(node: PaxosNode, l: LeaderState, c: Configuration): boolean {
  const goal = lastSlotOfOldMembers(node, c);
  let acknowledged = c.members.includes(node.id) ? nodeBit(node.id) : 0;
  for (const [n, ack] of l.acks) if (ack.appliedIndex >= goal) acknowledged |= nodeBit(n);
  return (
    isQuorum(node, c, acknowledged, 'phase2') && c.members.some((m) => (acknowledged & nodeBit(m)) !== 0 && !isWitness(node.settings, m))
  );
}

/**
 * Rule E4: in Basic Paxos mode, the leader steps down once its command is chosen, so the next command runs both phases. The commit index is
 * announced only once, so all earlier slots must be known first.
 */
export function stepDownIfBasicPaxosDone(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null || node.settings.election !== 'basic' || !l.served || node.commitIndex < l.nextSlot - 1) return;
  // Rule M6: do not step down until the members of a new configuration have acknowledged it.
  if (l.announces && !isMembershipAcked(node, l, newestConfiguration(node))) return;
  sendHeartbeat(node, now, out);
  out.push({ kind: 'abdicate', ballot: node.ballot });
  becomeFollower(node, out);
  resetElectionTimer(node, out);
  campaignIfRequestsQueued(node, now, out);
}

export function onHeartbeatTimer(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null) return;
  if (node.settings.checkQuorum && !passesQuorumCheck(node, l, now)) return stepDown(node, NO_BALLOT, 'no-quorum', out);
  sendHeartbeat(node, now, out);
  out.push(fixedTimerEffect('heartbeat', node.settings.heartbeatMicros));
}

// Rule E6: a leader that recovers or learns a configuration has not sent heartbeats to its new members yet, so their timeout starts now.
function passesQuorumCheck(node: PaxosNode, l: LeaderState, now: Micros): boolean {
  if (isQuorumOfAllConfigs(node, responsiveNodesMask(node, l, now), 'phase2')) return true;
  const newMembers = activeMembers(node).filter((m) => !l.heard.has(m));
  const passes = isQuorumOfAllConfigs(node, responsiveNodesMask(node, l, now) | nodeBitmask(newMembers), 'phase2');
  if (!passes || isUpToEngine4(node)) return false;
  for (const m of newMembers) l.heard.set(m, now);
  return true;
}

/** Rule E6: returns a bitmask of the nodes that replied recently. */
export function responsiveNodesMask(node: PaxosNode, l: LeaderState, now: Micros): number {
  let bits = nodeBit(node.id);
  for (const [n, at] of l.heard) if (now - at <= responsiveMicros(node.settings)) bits |= nodeBit(n);
  return bits;
}

/** Rules Q2, H1: returns a bitmask of the leader and the nodes that have acknowledged this heartbeat round or a later one. */
export function acknowledgedRoundMask(node: PaxosNode, l: LeaderState, round: number): number {
  let bits = nodeBit(node.id);
  for (const [n, ack] of l.acks) if (ack.round >= round) bits |= nodeBit(n);
  return bits;
}

/** Sends a heartbeat to all members and joining nodes (rule M5). The leader also grants the lease to itself (rule Q3). */
export function sendHeartbeat(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership!;
  l.round++;
  const { ballot, round } = l;
  const checkpointAt = l.checkpointRound?.index ?? 0;
  const message: Heartbeat = { type: 'Heartbeat', ballot, commitIndex: node.commitIndex, sentAt: now, round, checkpointAt };
  for (const to of activeMembers(node)) if (to !== node.id) out.push({ kind: 'send', to, message });
  for (const to of l.learners) if (to !== node.id && !activeMembers(node).includes(to)) out.push({ kind: 'send', to, message });
  grantLease(node, node.id, now);
}

// Rule L6: a node that was silent has returned, so it gets the open proposals at the next resend interval.
function endResendBackoff(l: LeaderState): void {
  for (const p of l.proposals.values()) if (p.resends > 0) p.skipIntervals = 0;
}
