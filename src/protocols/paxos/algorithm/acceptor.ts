// The acceptor: makes promises and casts votes, and syncs both to disk before it replies (rules A1–A3, A6, D2–D4).
import type { Address, Micros, Slot } from '../../../base/index.ts';
import { compareBallots, sameBallot, sameEntry, type Ballot, type Vote } from '../../../consensus/index.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { learnCommitIndex } from './learner.ts';
import type { Accept, Message, Prepare, PromiseMessage, ReportedVote } from './messages.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import { onCandidateContact, onLeaderContact, stepDown, trackHighestRound } from './role.ts';

/** Phase 1b: promises the ballot and reports the acceptor's votes, unless it has promised a higher ballot (rules A1, D2). */
export function onPrepare(node: PaxosNode, from: Address, m: Prepare, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.ballot);
  const order = compareBallots(m.ballot, node.promised);
  if (order < 0) return sendReject(from, 'Prepare', m.ballot, node.promised, out);
  const promise = buildPromiseMessage(node, m);
  out.push({ kind: 'promise', ballot: m.ballot, previous: node.promised, votes: promise.votes.length });
  if (order > 0) raisePromise(node, m.ballot, out);
  writeThenSend(node, order > 0 ? promiseRecord(node) : null, from, promise, 'promise-before-sync', out);
  onCandidateContact(node, order > 0, now, out);
}

/** A promise reports the acceptor's last vote in each slot from `firstSlot` on, and the slots that it knows to be chosen (rule A2). */
export function buildPromiseMessage(node: PaxosNode, { ballot, firstSlot }: Prepare): PromiseMessage {
  const votes: ReportedVote[] = [];
  for (let slot = Math.max(firstSlot, node.log.floor + 1); slot <= node.log.lastVote(); slot++) {
    const vote = node.log.vote(slot);
    if (vote !== undefined) votes.push({ slot, ballot: vote.ballot, entry: vote.entry });
  }
  return { type: 'Promise', ballot, firstSlot, votes, chosenUpTo: node.commitIndex, checkpointIndex: node.log.floor };
}

/** Phase 2b: votes for the entry, unless the acceptor has promised a higher ballot. The vote raises the promise (rules A3, D3). */
export function onAccept(node: PaxosNode, from: Address, m: Accept, now: Micros, out: PaxosNodeEffect[]): void {
  const { broken } = node.settings;
  const { slot, ballot, entry } = m;
  trackHighestRound(node, ballot);
  const order = compareBallots(ballot, node.promised);
  if (order < 0 && !broken.has('ignore-promise')) return sendReject(from, 'Accept', ballot, node.promised, out, slot);
  const raises = order > 0 && !broken.has('vote-keeps-promise');
  if (raises) raisePromise(node, ballot, out);
  else if (order > 0 && node.role !== 'follower') stepDown(node, ballot, 'higher-ballot', out);
  if (order >= 0) onLeaderContact(node, from, ballot, now, out);
  const accepted: Message = { type: 'Accepted', ballot, slot };
  // A truncated slot is already chosen, so the acceptor replies without storing a vote (rule A6).
  if (slot <= node.log.floor) {
    out.push({ kind: 'vote', slot, ballot, entry, again: true, isTruncated: true });
    return writeThenSend(node, raises ? promiseRecord(node) : null, from, accepted, 'vote-before-sync', out);
  }
  const previous = node.log.vote(slot);
  const again = previous !== undefined && sameBallot(previous.ballot, ballot);
  out.push({ kind: 'vote', slot, ballot, entry, again });
  if (previous !== undefined && !again && !node.settings.oneValue) preserveChosenEntry(node, previous, m, out);
  writeThenSend(node, again ? null : storeVote(node, m), from, accepted, 'vote-before-sync', out);
  if (order >= 0) learnCommitIndex(node, m.commitIndex, ballot, from, out);
}

function raisePromise(node: PaxosNode, ballot: Ballot, out: PaxosNodeEffect[]): void {
  node.promised = ballot;
  if (node.role !== 'follower') stepDown(node, ballot, 'higher-ballot', out);
}

export const promiseRecord = (node: PaxosNode): DiskRecord => ({ type: 'promise', ballot: node.promised, commitIndex: node.commitIndex });

/** Adds the vote to the in-memory log and returns the record that must be synced before the vote is acknowledged. */
export function storeVote(node: PaxosNode, { ballot, slot, entry }: Accept): DiskRecord {
  const record = { type: 'vote', ballot, slot, entry, commitIndex: node.commitIndex } as const;
  node.log.setVote(slot, record);
  return record;
}

// Recovery reads a chosen entry from the slot's last vote. A late Accept from a ballot below the one that chose the slot can replace that
// vote with another entry, so the chosen entry needs its own record first (rule D7). A decision on one value is never stored.
function preserveChosenEntry(node: PaxosNode, replaced: Vote, m: Accept, out: PaxosNodeEffect[]): void {
  const entry = node.log.chosen(m.slot);
  if (entry === undefined || sameEntry(entry, m.entry) || !sameEntry(entry, replaced.entry)) return;
  out.push({ kind: 'write', record: { type: 'learned', slot: m.slot, entry, commitIndex: node.commitIndex }, then: [], lazy: true });
}

/** A Reject promises nothing, so it does not wait for a sync (rule D4). */
export function sendReject(
  to: Address,
  what: 'Prepare' | 'Accept' | 'Heartbeat',
  ballot: Ballot,
  promised: Ballot,
  out: PaxosNodeEffect[],
  slot?: Slot,
): void {
  out.push({ kind: 'refuse', what, ballot, promised, ...(slot === undefined ? {} : { slot }) });
  out.push({ kind: 'send', to, message: { type: 'Reject', refused: ballot, promised } });
}

/** Holds the message until the record and all earlier records are synced (rules D2, D3), unless a rule switch disables the wait. */
export function writeThenSend(
  node: PaxosNode,
  record: DiskRecord | null,
  to: Address,
  message: Message,
  ruleSwitch: 'promise-before-sync' | 'vote-before-sync',
  out: PaxosNodeEffect[],
): void {
  if (!node.settings.broken.has(ruleSwitch)) {
    out.push({ kind: 'write', record, then: [{ to, message }] });
    return;
  }
  out.push({ kind: 'send', to, message });
  if (record !== null) out.push({ kind: 'write', record, then: [] });
}
