// The acceptor: makes promises and casts votes, and syncs both to disk before it replies (rules A1–A3, A6, D2–D4).
import type { Address, Micros, Slot } from '../../../base/index.ts';
import { compareBallots, higherBallot, sameBallot, sameEntry, type Ballot, type Vote } from '../../../consensus/index.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { learnCommitIndex } from './learner.ts';
import type { Accept, Accepted, Message, Prepare, PromiseMessage, ReportedVote } from './messages.ts';
import type { PaxosNode } from './node.ts';
import type { DiskRecord } from './records.ts';
import { onCandidateContact, onLeaderContact, stepDown, trackHighestRound } from './role.ts';
import type { AcceptAnswer, AcceptorAnswer, PrepareAnswer } from './decisions/decisions.ts';
import { decisionsOf } from './decisions/select.ts';

/** Phase 1b: answers a Prepare (rules A1, D2). */
export function onPrepare(node: PaxosNode, from: Address, m: Prepare, now: Micros, out: PaxosNodeEffect[]): void {
  trackHighestRound(node, m.ballot);
  const previous = node.promised;
  const promise = buildPromiseMessage(node, m);
  const answer = decisionsOf(node).answerPrepare(previous, promise.votes, m.ballot, out);
  reportPrepareAnswer(m.ballot, previous, answer, out);
  const record = updatePromise(node, answer.promised);
  stepDownIfOutranked(node, m.ballot, answer, out);
  writeThenReply(record, from, { ...promise, votes: answer.reported }, answer, out);
  if (answer.reply === 'grant') onCandidateContact(node, compareBallots(m.ballot, previous) > 0, now, out);
}

export function reportPrepareAnswer(ballot: Ballot, previous: Ballot, answer: PrepareAnswer, out: PaxosNodeEffect[]): void {
  if (answer.reply === 'grant') out.push({ kind: 'promise', ballot, previous, votes: answer.reported.length });
  if (answer.reply === 'reject') out.push({ kind: 'refuse', what: 'Prepare', ballot, promised: answer.promised });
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

/** Phase 2b: answers an Accept, and returns whether the answer is Accepted (rules A3, D3). */
export function onAccept(node: PaxosNode, from: Address, m: Accept, now: Micros, out: PaxosNodeEffect[]): boolean {
  const { slot, ballot, entry } = m;
  trackHighestRound(node, ballot);
  const previous = node.log.vote(slot);
  const answer = decisionsOf(node).answerAccept(node.promised, previous, m, out);
  const isGranted = answer.reply === 'grant';
  const isFromLeader = isGranted && !isOutdated(node, ballot);
  stepDownIfOutranked(node, ballot, answer, out);
  if (isFromLeader) onLeaderContact(node, from, ballot, now, out);
  // A truncated slot is already chosen, so the acceptor replies without storing a vote (rule A6).
  if (slot <= node.log.floor) {
    if (isGranted) out.push({ kind: 'vote', slot, ballot, entry, again: true, isTruncated: true });
    carryOutAcceptAnswer(node, from, m, undefined, { ...answer, vote: null }, out);
    return isGranted;
  }
  carryOutAcceptAnswer(node, from, m, previous, answer, out);
  if (isFromLeader) learnCommitIndex(node, m.commitIndex, ballot, from, out);
  return isGranted;
}

const isOutdated = (node: PaxosNode, ballot: Ballot): boolean =>
  compareBallots(ballot, node.promised) < 0 || (node.role !== 'follower' && compareBallots(ballot, node.ballot) < 0);

/** Stores the answer's promise and vote, and replies. `previous` is the vote in the slot so far. */
export function carryOutAcceptAnswer(
  node: PaxosNode,
  to: Address,
  { slot, ballot, entry }: Accept,
  previous: Vote | undefined,
  answer: AcceptAnswer,
  out: PaxosNodeEffect[],
): void {
  const { vote, reply, promised } = answer;
  let record = updatePromise(node, promised);
  if (vote !== null) {
    out.push({ kind: 'vote', slot, ballot: vote.ballot, entry: vote.entry, again: false });
    if (previous !== undefined && !node.settings.oneValue) preserveChosenEntry(node, slot, previous, vote, out);
    // A vote's record stands only for the promise of its own ballot.
    if (record !== null && !sameBallot(promised, vote.ballot)) out.push({ kind: 'write', record, then: [] });
    record = storeVote(node, slot, vote);
  } else if (reply === 'grant' && previous !== undefined && sameBallot(previous.ballot, ballot))
    out.push({ kind: 'vote', slot, ballot, entry, again: true });
  if (reply === 'reject') out.push({ kind: 'refuse', what: 'Accept', ballot, promised, slot });
  writeThenReply(record, to, { type: 'Accepted', ballot, slot }, answer, out);
}

/** Sets the node's promise, and returns the record to write if it has changed. */
export function updatePromise(node: PaxosNode, promised: Ballot): DiskRecord | null {
  if (sameBallot(promised, node.promised)) return null;
  node.promised = promised;
  trackHighestRound(node, promised);
  return promiseRecord(node, promised);
}

/** A candidate or leader steps down when it supports a higher ballot than its own (rule L7). */
function stepDownIfOutranked(node: PaxosNode, requested: Ballot, { reply, promised }: AcceptorAnswer, out: PaxosNodeEffect[]): void {
  if (node.role === 'follower') return;
  const supported = reply === 'grant' ? higherBallot(requested, promised) : promised;
  if (compareBallots(supported, node.ballot) > 0) stepDown(node, supported, 'higher-ballot', out);
}

export const promiseRecord = ({ commitIndex }: PaxosNode, ballot: Ballot): DiskRecord => ({ type: 'promise', ballot, commitIndex });

/** Adds the vote to the in-memory log and returns the record that must be synced before the vote is acknowledged. */
function storeVote(node: PaxosNode, slot: Slot, { ballot, entry }: Vote): DiskRecord {
  const record = { type: 'vote', ballot, slot, entry, commitIndex: node.commitIndex } as const;
  node.log.setVote(slot, record);
  return record;
}

// Recovery reads a chosen entry from the slot's last vote. A late Accept from a ballot below the one that chose the slot can replace that
// vote with another entry, so the chosen entry needs its own record first (rule D7). A decision on one value is never stored.
function preserveChosenEntry(node: PaxosNode, slot: Slot, replaced: Vote, vote: Vote, out: PaxosNodeEffect[]): void {
  const entry = node.log.chosen(slot);
  if (entry === undefined || sameEntry(entry, vote.entry) || !sameEntry(entry, replaced.entry)) return;
  out.push({ kind: 'write', record: { type: 'learned', slot, entry, commitIndex: node.commitIndex }, then: [], lazy: true });
}

/** A Reject promises nothing, so it does not wait for a sync (rule D4). */
export function sendReject(to: Address, what: 'Prepare' | 'Heartbeat', ballot: Ballot, promised: Ballot, out: PaxosNodeEffect[]): void {
  out.push({ kind: 'refuse', what, ballot, promised });
  out.push({ kind: 'send', to, message: { type: 'Reject', refused: ballot, promised } });
}

/** A reply that waits is held until the record and all earlier records are synced (rules D2, D3). */
function writeThenReply(
  record: DiskRecord | null,
  to: Address,
  grant: PromiseMessage | Accepted,
  { reply, promised, waitsForSync }: AcceptorAnswer,
  out: PaxosNodeEffect[],
): void {
  const message: Message = reply === 'grant' ? grant : { type: 'Reject', refused: grant.ballot, promised };
  if (reply !== 'none' && waitsForSync) return void out.push({ kind: 'write', record, then: [{ to, message }] });
  if (reply !== 'none') out.push({ kind: 'send', to, message });
  if (record !== null) out.push({ kind: 'write', record, then: [] });
}
