// The learner role: discovers chosen entries from votes, the leader's commit index and peers (rules R1, R2, R5). It never affects which
// entries are chosen.
import type { Address, Micros, NodeId, Slot } from '../../base/units.ts';
import { sameBallot, type Ballot } from '../../consensus/ballot.ts';
import { captureCheckpoint, installCheckpoint, offerCheckpoint } from './checkpoint.ts';
import { isMember, activeReplicas, newestConfiguration } from './configuration.ts';
import { type PaxosNodeEffect, type PaxosDecisionOfKind, reportIgnoredMessage } from './effects.ts';
import type { Entry } from '../../consensus/entry.ts';
import type { CatchUpReply, CatchUpRequest, InstallCheckpoint } from './messages.ts';
import type { PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { stepDownIfSuperseded } from './role.ts';
import { onConfigurationLearned } from './configuration-learned.ts';
import { isEngine3, isUpToEngine4 } from '../versions.ts';

/** Rule R2: maximum number of slots beyond its commit index that a follower scans at once. */
const MAX_LOOK_AHEAD = 128;
const MAX_CATCH_UP_ENTRIES = 64;
/** Rule L6: maximum catch-up backoff, in resend intervals. */
const MAX_BACKOFF_INTERVALS = 64;

/** Records that the slot is chosen. Never overwrites a known chosen entry. */
export function markChosen(
  node: PaxosNode,
  slot: Slot,
  ballot: Ballot,
  entry: Entry,
  how: PaxosDecisionOfKind<'chosen'>['how'],
  out: PaxosNodeEffect[],
): void {
  if (slot <= node.log.floor || node.log.chosen(slot) !== undefined) return;
  node.log.setChosen(slot, entry);
  out.push({ kind: 'chosen', slot, ballot, entry, how });
}

/** Engine 3 acts as soon as the commit index moves, so its list of effects comes with the function that does so. */
type EffectsWithCommitAction = PaxosNodeEffect[] & { readonly afterCommit?: () => void };

/** Advances the commit index over consecutive chosen slots, up to the first gap. */
export function advanceCommitIndex(node: PaxosNode, out: EffectsWithCommitAction): void {
  const { log, settings } = node;
  if (settings.broken.has('apply-past-gap')) node.commitIndex = Math.max(node.commitIndex, highestChosenSlot(node));
  while (log.chosen(node.commitIndex + 1) !== undefined) node.commitIndex++;
  out.afterCommit?.();
}

/** Returns the highest slot that the log shows as chosen, which may lie above a gap. */
export function highestChosenSlot(node: PaxosNode): Slot {
  let slot = node.log.last();
  while (slot > node.commitIndex && node.log.chosen(slot) === undefined) slot--;
  return slot;
}

/** Rule R2: handles a commit index from the leader of `ballot`. The node's votes in that ballot, up to `commitIndex`, are chosen. */
export function learnCommitIndex(node: PaxosNode, commitIndex: Slot, ballot: Ballot, from: Address, out: PaxosNodeEffect[]): void {
  if (commitIndex <= node.commitIndex) return;
  const trustsAnyVote = node.settings.broken.has('believe-commit-index');
  const last = Math.min(commitIndex, node.commitIndex + MAX_LOOK_AHEAD);
  for (let slot = node.commitIndex + 1; slot <= last; slot++) {
    const vote = node.log.vote(slot);
    if (vote !== undefined && (trustsAnyVote || sameBallot(vote.ballot, ballot)))
      markChosen(node, slot, vote.ballot, vote.entry, 'commit-index', out);
  }
  advanceCommitIndex(node, out);
  if (node.commitIndex < commitIndex) waitForEntries(node, from, commitIndex, out);
}

// Delays the catch-up request, because an in-flight Accept often delivers the missing entry.
function waitForEntries(node: PaxosNode, peer: NodeId, upTo: Slot, out: PaxosNodeEffect[]): void {
  const alreadyWaiting = isBehind(node) && !endsCatchUpBackoff(node, peer, upTo);
  // A late Accept has an older commit index. Keep the newer index, which Basic Paxos mode (rule E4) announces only once.
  if (alreadyWaiting && upTo < node.behind!.upTo && !isEngine3(node)) return;
  node.behind = { upTo, peer, wait: alreadyWaiting ? node.behind!.wait : 0 };
  const { catchUpMicros } = node.settings;
  if (!alreadyWaiting) out.push({ kind: 'timer', timer: 'catch-up', min: catchUpMicros, max: catchUpMicros + (catchUpMicros >> 1) });
}

// Rule R2: the backoff results from a peer that did not answer, so it does not apply to a new leader.
function endsCatchUpBackoff(node: PaxosNode, peer: NodeId, upTo: Slot): boolean {
  const b = node.behind!;
  const isNewSource = peer !== b.peer && peer === node.leader && upTo >= b.upTo;
  return isNewSource && b.wait > 2 * node.settings.resendMicros && !isUpToEngine4(node);
}

const isBehind = (node: PaxosNode): boolean => node.behind !== null && node.behind.upTo > node.commitIndex;

/**
 * Requests the missing entries with exponential backoff. An earlier reply may still be in flight on a slow link, which frequent retries
 * would congest.
 */
export function onCatchUpTimer(node: PaxosNode, out: PaxosNodeEffect[]): void {
  const b = node.behind;
  if (b === null || b.upTo <= node.commitIndex) {
    node.behind = null;
    return;
  }
  node.behind = { ...b, wait: 2 * b.wait };
  const source = node.leader !== 0 && node.leader !== node.id ? node.leader : b.peer;
  requestChosenEntries(node, source, b.upTo, out);
}

/** Requests chosen entries and schedules a retry. While the node is behind, the retry keeps the current backoff delay. */
export function requestChosenEntries(node: PaxosNode, peer: NodeId, upTo: Slot, out: PaxosNodeEffect[]): void {
  const fromSlot = node.commitIndex + 1;
  const { resendMicros } = node.settings;
  const wait = Math.max(resendMicros, isBehind(node) ? Math.min(node.behind!.wait, MAX_BACKOFF_INTERVALS * resendMicros) : 0);
  node.behind = { upTo, peer, wait };
  out.push({ kind: 'ask', from: peer, fromSlot, upTo });
  // Rule W3: if the peer is a witness, also ask the replicas. A witness may have truncated these slots and stores no state.
  const peers = isWitness(node.settings, peer) ? [peer, ...activeReplicas(node).filter((m) => m !== node.id)] : [peer];
  for (const to of peers) out.push({ kind: 'send', to, message: { type: 'CatchUpRequest', fromSlot } });
  out.push({ kind: 'timer', timer: 'catch-up', min: wait, max: wait + (wait >> 1) });
}

/** Replies with chosen entries, which any node may share, or with the checkpoint if they are truncated. */
export function onCatchUpRequest(node: PaxosNode, from: Address, m: CatchUpRequest, now: Micros, out: PaxosNodeEffect[]): void {
  if (m.fromSlot <= node.log.floor && node.checkpoint !== null) return offerCheckpoint(node, from, now, out);
  const last = Math.min(node.commitIndex, m.fromSlot + MAX_CATCH_UP_ENTRIES - 1);
  const entries: Entry[] = [];
  for (let slot = m.fromSlot; slot <= last; slot++) {
    const entry = node.log.chosen(slot);
    if (entry === undefined) break;
    entries.push(entry);
  }
  // Rule R5: a checkpoint that is installed but not synced yet covers slots that are in neither the log nor the durable checkpoint.
  const isCoveredByInstall = entries.length === 0 && m.fromSlot <= (node.installing?.index ?? 0);
  if (isCoveredByInstall && !isUpToEngine4(node)) return offerCheckpoint(node, from, now, out, captureCheckpoint(node));
  if (entries.length === 0) return reportIgnoredMessage('CatchUpRequest', 'stale', out);
  out.push({ kind: 'send', to: from, message: { type: 'CatchUpReply', fromSlot: m.fromSlot, entries, commitIndex: node.commitIndex } });
}

/** Learned entries are written lazily, because they can be learned again after a crash. */
export function onCatchUpReply(node: PaxosNode, from: Address, m: CatchUpReply, out: PaxosNodeEffect[]): void {
  stepDownIfSuperseded(node, m.fromSlot + m.entries.length - 1, (slot) => m.entries[slot - m.fromSlot], out);
  const before = node.commitIndex;
  m.entries.forEach((entry, i) => {
    const slot = m.fromSlot + i;
    if (slot <= node.commitIndex || node.log.chosen(slot) !== undefined) return;
    const record = { type: 'learned', slot, entry, commitIndex: node.commitIndex } as const;
    out.push({ kind: 'write', record, then: [], lazy: true });
    markChosen(node, slot, node.leaderBallot, entry, 'catch-up', out);
    if (!isUpToEngine4(node)) node.leadership?.proposals.delete(slot); // The members of this slot may be gone, and would never vote.
  });
  advanceCommitIndex(node, out);
  if (node.commitIndex === before) reportIgnoredMessage('CatchUpReply', 'repeated', out);
  else if (node.commitIndex < m.commitIndex) requestChosenEntries(node, from, m.commitIndex, out);
}

/** Whether the node has an open proposal in a slot up to `index`. */
const hasProposalUpTo = (node: PaxosNode, index: Slot): boolean =>
  node.leadership !== null && [...node.leadership.proposals.keys()].some((slot) => slot <= index);

/** Rules C6, R5: installs the checkpoint and requests any later entries that are still missing. */
export function onInstallCheckpoint(node: PaxosNode, from: Address, m: InstallCheckpoint, out: PaxosNodeEffect[]): void {
  stepDownIfSuperseded(node, m.checkpoint.index, () => undefined, out);
  // Rules L2, R2: a leader with open proposals in these slots does not need the checkpoint, and could not tell from it whether its own
  // entries were chosen.
  if (hasProposalUpTo(node, m.checkpoint.index)) return reportIgnoredMessage('InstallCheckpoint', 'proposing', out);
  const wasMember = isMember(node);
  const before = newestConfiguration(node);
  if (!installCheckpoint(node, from, m, out)) return;
  if (newestConfiguration(node).slot !== before.slot) onConfigurationLearned(node, wasMember, out);
  advanceCommitIndex(node, out);
  if (node.behind !== null && node.behind.upTo > node.commitIndex) requestChosenEntries(node, from, node.behind.upTo, out);
}
