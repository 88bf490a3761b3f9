// Acceptor rules: promises, votes, and the records that must be synced before replying (rules A1–A5, D2–D4).
import type { Address, Micros, Slot } from '../../base/units.ts';
import { compareBallots, sameBallot, type Ballot, type Vote } from '../../consensus/ballot.ts';
import { sameEntry } from '../../consensus/entry.ts';
import { isRemoved, newestConfiguration, withConfiguration } from './configuration.ts';
import { reportIgnoredMessage, type PaxosNodeEffect } from './effects.ts';
import { learnCommitIndex } from './learner.ts';
import { grantLease, isBoundByLease, blockingLease, releaseLease } from './leases.ts';
import type { Accept, Heartbeat, Message, Prepare, PromiseMessage, ReportedVote } from './messages.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import { onLeaderContact, resetElectionTimer, stepDown } from './role.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

/** Tracks the highest round seen, so that the next candidacy starts above it (rule E1). */
export function trackHighestRound(node: PaxosNode, ballot: Ballot): void {
  if (ballot.round > node.roundSeen) node.roundSeen = ballot.round;
}

/** Rules A1, A2, D2: promises the ballot and reports all votes from `firstSlot` onward, or rejects it with the current promise. */
export function onPrepare(node: PaxosNode, from: Address, m: Prepare, now: Micros, out: PaxosNodeEffect[]): void {
  if (isRemoved(node, from)) return replyToRemovedNode(node, from, 'Prepare', out);
  if (m.resigned !== undefined) releaseLease(node, m.resigned);
  if (isBoundByLease(node, from, now)) {
    const { to, until } = blockingLease(node, now);
    out.push({ kind: 'lease', what: 'refused', whose: 'leader', node: to, until });
    out.push({ kind: 'send', to: from, message: { type: 'Reject', refused: m.ballot, promised: node.promised } });
    return;
  }
  trackHighestRound(node, m.ballot);
  const order = compareBallots(m.ballot, node.promised);
  if (order < 0) return sendReject(node, from, 'Prepare', m.ballot, out);
  const promise = buildPromiseMessage(node, m);
  out.push({ kind: 'promise', ballot: m.ballot, previous: node.promised, votes: promise.votes.length });
  if (order > 0) {
    raisePromise(node, m.ballot, out);
    node.leader = 0; // An election is in progress.
    node.expecting = true;
    const record: DiskRecord = { type: 'promise', ballot: m.ballot, commitIndex: node.commitIndex };
    writeThenSend(node, record, from, promise, 'promise-before-sync', out);
  } else writeThenSend(node, null, from, promise, 'promise-before-sync', out);
  node.heardAt = now;
  node.preVote = null;
  resetElectionTimer(node, out); // Rule E1: granting a promise restarts the election timer.
}

/** Rule A4: replies to a removed node with the current membership. */
export function replyToRemovedNode(node: PaxosNode, to: Address, what: 'Prepare' | 'PreVote' | 'Probe', out: PaxosNodeEffect[]): void {
  const { slot, members } = newestConfiguration(node);
  out.push({ kind: 'ignore', what, why: 'removed' });
  out.push({ kind: 'send', to, message: { type: 'Members', slot, members } });
}

/** Rule A2: builds a Promise message. Also used for a candidate's promise to itself. */
export function buildPromiseMessage(node: PaxosNode, m: Prepare): PromiseMessage {
  const votes: ReportedVote[] = [];
  for (let slot = Math.max(m.firstSlot, node.log.floor + 1); slot <= node.log.lastVote(); slot++) {
    const vote = node.log.vote(slot);
    if (vote !== undefined) votes.push(withConfiguration({ slot, ballot: vote.ballot, entry: vote.entry }, vote.configuration));
  }
  return {
    type: 'Promise',
    ballot: m.ballot,
    firstSlot: m.firstSlot,
    votes,
    chosenUpTo: node.commitIndex,
    checkpointIndex: node.log.floor,
  };
}

/**
 * Rules A3, D3: votes unless the node has promised a higher ballot. A duplicate Accept is acknowledged again once the existing vote is
 * synced.
 */
export function onAccept(node: PaxosNode, from: Address, m: Accept, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.ballot);
  const order = compareBallots(m.ballot, node.promised);
  if (order < 0 && !node.settings.broken.has('ignore-promise')) return sendReject(node, from, 'Accept', m.ballot, out, m.slot);
  const before = node.log.vote(m.slot);
  // Rule M8: a vote under newer members is never replaced by a proposal to their predecessors, whatever its ballot.
  if ((before?.configuration ?? 0) > (m.configuration ?? 0)) return reportIgnoredMessage('Accept', 'old-members', out);
  if (order > 0) raisePromise(node, m.ballot, out);
  if (order >= 0) onLeaderContact(node, from, m.ballot, now, out);
  if (m.slot <= node.log.floor) return acceptCheckpointedSlot(node, from, m, order > 0, out);
  const again = before !== undefined && sameBallot(before.ballot, m.ballot);
  out.push({ kind: 'vote', slot: m.slot, ballot: m.ballot, entry: m.entry, again });
  if (before !== undefined && !again) preserveChosenEntry(node, before, m, out);
  const record = again ? null : writeVote(node, m);
  writeThenSend(node, record, from, { type: 'Accepted', ballot: m.ballot, slot: m.slot }, 'vote-before-sync', out);
  if (order >= 0) learnCommitIndex(node, m.commitIndex, m.ballot, from, out);
}

// Rule D7: recovery reads a chosen entry from the slot's last vote. A late Accept from a ballot below the one that chose the slot can
// replace that vote with another entry, so the chosen entry needs its own record first.
function preserveChosenEntry(node: PaxosNode, replaced: Vote, m: Accept, out: PaxosNodeEffect[]): void {
  const entry = node.log.chosen(m.slot);
  if (entry === undefined || sameEntry(entry, m.entry) || !sameEntry(entry, replaced.entry)) return;
  if (isUpToEngine4(node)) return;
  out.push({ kind: 'write', record: { type: 'learned', slot: m.slot, entry, commitIndex: node.commitIndex }, then: [], lazy: true });
}

// Rule D6: a durable checkpoint covers this chosen slot and substitutes for the vote. A newly raised promise must still be synced.
function acceptCheckpointedSlot(node: PaxosNode, from: Address, m: Accept, raised: boolean, out: PaxosNodeEffect[]): void {
  const record: DiskRecord | null = raised ? { type: 'promise', ballot: m.ballot, commitIndex: node.commitIndex } : null;
  out.push({ kind: 'vote', slot: m.slot, ballot: m.ballot, entry: m.entry, again: true, isTruncated: true });
  writeThenSend(node, record, from, { type: 'Accepted', ballot: m.ballot, slot: m.slot }, 'vote-before-sync', out);
}

/** Adds the vote to the in-memory log and returns the record that must be synced before the vote is acknowledged. */
export function writeVote(node: PaxosNode, m: Accept): DiskRecord {
  const record = withConfiguration(
    { type: 'vote', ballot: m.ballot, slot: m.slot, entry: m.entry, commitIndex: node.commitIndex } as const,
    m.configuration,
  );
  node.log.setVote(m.slot, record);
  return record;
}

// Rule A5: a quorum promised the ballot of any leader that this node has followed. Leaders with lower ballots are therefore obsolete, even
// if this node did not promise that ballot.
const highestKnownBallot = ({ promised, leaderBallot, settings }: PaxosNode): Ballot =>
  compareBallots(leaderBallot, promised) > 0 && !settings.broken.has('follow-old-leader') && !isEngine3({ settings })
    ? leaderBallot
    : promised;

/** Rule A5: records the leader and learns its commit index. A heartbeat never raises the promise. */
export function onHeartbeat(node: PaxosNode, from: Address, m: Heartbeat, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.ballot);
  if (compareBallots(m.ballot, highestKnownBallot(node)) < 0) return sendReject(node, from, 'Heartbeat', m.ballot, out);
  if (node.role !== 'follower' && compareBallots(m.ballot, node.ballot) > 0) stepDown(node, m.ballot, 'higher-ballot', out);
  onLeaderContact(node, from, m.ballot, now, out);
  learnCommitIndex(node, m.commitIndex, m.ballot, from, out);
  node.checkpointAt = Math.max(node.checkpointAt, m.checkpointAt); // Rule C4: heartbeats repeat the checkpoint index for nodes that were down or missed CheckpointAt.
  grantLease(node, from, now);
}

/** Rule A5: acknowledges a heartbeat unless it was rejected. Called last, because the reply reports the current applied index. */
export function acknowledgeHeartbeat(node: PaxosNode, from: Address, m: Heartbeat, readyToLead: boolean, out: PaxosNodeEffect[]): void {
  if (node.leader !== from || !sameBallot(node.leaderBallot, m.ballot)) return;
  const { ballot, sentAt, round } = m;
  const { appliedIndex, checkpoint } = node;
  const ack: Message = { type: 'HeartbeatAck', ballot, sentAt, round, appliedIndex, checkpointIndex: checkpoint?.index ?? 0 };
  out.push({ kind: 'send', to: from, message: readyToLead ? { ...ack, readyToLead } : ack });
}

// Rule D4: a Reject does not wait for a sync.
function sendReject(
  node: PaxosNode,
  to: Address,
  what: 'Prepare' | 'Accept' | 'Heartbeat',
  ballot: Ballot,
  out: PaxosNodeEffect[],
  slot?: Slot,
): void {
  const promised = what === 'Heartbeat' ? highestKnownBallot(node) : node.promised;
  out.push({ kind: 'refuse', what, ballot, promised, ...(slot === undefined ? {} : { slot }) });
  out.push({ kind: 'send', to, message: { type: 'Reject', refused: ballot, promised } });
}

function raisePromise(node: PaxosNode, ballot: Ballot, out: PaxosNodeEffect[]): void {
  node.promised = ballot;
  if (node.role !== 'follower') stepDown(node, ballot, 'higher-ballot', out);
}

/** Rules D2, D3: holds the message until the record is synced, unless a rule switch disables the wait. */
export function writeThenSend(
  node: PaxosNode,
  record: DiskRecord | null,
  to: Address,
  message: Message,
  rule: 'promise-before-sync' | 'vote-before-sync',
  out: PaxosNodeEffect[],
): void {
  if (!node.settings.broken.has(rule)) {
    out.push({ kind: 'write', record, then: [{ to, message }] });
    return;
  }
  out.push({ kind: 'send', to, message });
  if (record !== null) out.push({ kind: 'write', record, then: [] });
}
