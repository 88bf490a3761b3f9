// A node fetches the chosen entries that it has missed from a peer, or the peer's checkpoint if they are truncated (rules R2, R5, C6). A
// new leader does the same for the slots that its promises report as chosen (rule L2).
import type { Address, Micros, NodeId, Slot } from '../../../base/index.ts';
import { NO_BALLOT, fixedTimerEffect, configurationForSlot, isWitness, type Entry } from '../../../consensus/index.ts';
import { onConfigurationInEffect, onConfigurationLearned } from './apply-configuration.ts';
import { captureCheckpoint, installCheckpoint, offerCheckpoint } from './checkpoint.ts';
import { activeReplicas, governingConfiguration, newestConfiguration } from './configuration.ts';
import { type PaxosNodeEffect, reportIgnoredMessage } from './effects.ts';
import { advanceCommitIndex, markChosen } from './learner.ts';
import type { CatchUpReply, CatchUpRequest, InstallCheckpoint } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { stepDown, stepDownIfSuperseded } from './role.ts';

const MAX_CATCH_UP_ENTRIES = 64;
/** The maximum backoff between requests, in resend intervals. */
const MAX_BACKOFF_INTERVALS = 64;
/** A leader that cannot fetch a checkpoint steps down after this many timeouts (rule L2). */
const MAX_LEARN_TRIES = 3;

/** Requests chosen entries and schedules a retry. While the node is behind, the retry keeps the current backoff delay. */
export function requestChosenEntries(node: PaxosNode, peer: NodeId, upTo: Slot, out: PaxosNodeEffect[]): void {
  const fromSlot = node.commitIndex + 1;
  const { resendMicros } = node.settings;
  const backoff = node.behind !== null && node.behind.upTo > node.commitIndex ? node.behind.wait : 0;
  const wait = Math.max(resendMicros, Math.min(backoff, MAX_BACKOFF_INTERVALS * resendMicros));
  node.behind = { upTo, peer, wait };
  out.push({ kind: 'ask', from: peer, fromSlot, upTo });
  // A witness may have truncated these slots and stores no state, so the replicas are asked too (rule W3).
  const peers = isWitness(node.settings, peer) ? [peer, ...activeReplicas(node).filter((m) => m !== node.id)] : [peer];
  for (const to of peers) out.push({ kind: 'send', to, message: { type: 'CatchUpRequest', fromSlot } });
  out.push({ kind: 'timer', timer: 'catch-up', min: wait, max: wait + (wait >> 1) });
}

/** Requests the missing entries with exponential backoff. An earlier reply may still be in flight on a slow link. */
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

/** Requests the entries that the leader's promises report as chosen. If that fails, the learn timer ends the wait. */
export function learnChosenPrefix(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  if (node.commitIndex >= l.chosenUpTo) return;
  requestChosenEntries(node, l.learnFrom, l.chosenUpTo, out);
  out.push(fixedTimerEffect('learn', node.settings.electionTimeoutMicros));
}

/**
 * After a timeout, the leader proposes the chosen entries again (rule L2). It cannot do so while it lacks slots of a reported checkpoint,
 * so it repeats its request. If that keeps failing, it steps down and backs off, so that a node that has the checkpoint can lead.
 */
export function onLearnTimeout(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  if (node.commitIndex >= l.chosenUpTo) return;
  l.reproposes = true;
  if (node.commitIndex >= l.checkpointed) return;
  if (++l.learnTries < MAX_LEARN_TRIES) return learnChosenPrefix(node, l, out);
  stepDown(node, NO_BALLOT, 'cannot-learn', out);
}

/** Replies with chosen entries, which any node may share, or with the checkpoint if they are truncated. */
export function onCatchUpRequest(node: PaxosNode, from: Address, m: CatchUpRequest, now: Micros, out: PaxosNodeEffect[]): void {
  if (m.fromSlot <= node.log.floor && node.checkpoint !== null) return offerCheckpoint(node, from, node.checkpoint, now, out);
  const last = Math.min(node.commitIndex, m.fromSlot + MAX_CATCH_UP_ENTRIES - 1);
  const entries: Entry[] = [];
  for (let slot = m.fromSlot; slot <= last; slot++) {
    const entry = node.log.chosen(slot);
    if (entry === undefined) break;
    entries.push(entry);
  }
  // A checkpoint that is installed but not synced yet covers slots that are in neither the log nor the durable checkpoint (rule R5).
  if (entries.length === 0 && m.fromSlot <= (node.installing?.index ?? 0))
    return offerCheckpoint(node, from, captureCheckpoint(node), now, out);
  // A witness can lack the entries below a checkpoint that it has installed, and cannot send that checkpoint instead (rules W2, W3).
  if (entries.length === 0 && node.checkpoint?.logFloor !== undefined && m.fromSlot <= node.checkpoint.index)
    return reportIgnoredMessage('CatchUpRequest', 'witness', out);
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
    node.leadership?.proposals.delete(slot); // The members of this slot may be gone, and would never vote.
  });
  advanceCommitIndex(node, out);
  if (node.commitIndex === before) reportIgnoredMessage('CatchUpReply', 'repeated', out);
  else if (node.commitIndex < m.commitIndex) requestChosenEntries(node, from, m.commitIndex, out);
}

/** Installs the checkpoint and requests any later entries that are still missing (rules C6, R5). */
export function onInstallCheckpoint(node: PaxosNode, from: Address, m: InstallCheckpoint, out: PaxosNodeEffect[]): void {
  stepDownIfSuperseded(node, m.checkpoint.index, () => undefined, out);
  const newest = newestConfiguration(node);
  const governing = governingConfiguration(node);
  // A leader with open proposals in these slots could not tell from the checkpoint whether its own entries were chosen (rule L7). It waits
  // for their votes, unless the members have changed and the voters may be gone.
  if ([...(node.leadership?.proposals.keys() ?? [])].some((slot) => slot <= m.checkpoint.index)) {
    if (configurationForSlot(m.checkpoint, m.checkpoint.index + 1).slot === governing.slot)
      return reportIgnoredMessage('InstallCheckpoint', 'proposing', out);
    stepDown(node, NO_BALLOT, 'cannot-learn', out);
  }
  if (!installCheckpoint(node, from, m, out)) return;
  if (newestConfiguration(node).slot !== newest.slot) onConfigurationLearned(node, newest, out);
  if (governingConfiguration(node).slot !== governing.slot) onConfigurationInEffect(node, governing, out);
  advanceCommitIndex(node, out);
  if (node.behind !== null && node.behind.upTo > node.commitIndex) requestChosenEntries(node, from, node.behind.upTo, out);
}
