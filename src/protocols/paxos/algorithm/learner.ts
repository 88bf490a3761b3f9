// Learning what is chosen: from votes, from the leader's commit index, from others who know it (R1, R2, R5). Nothing here can change what is chosen.
import type { Address, Micros, NodeId, Slot } from '../../../base/units.ts';
import { sameBallot, type Ballot } from './ballot.ts';
import { installCheckpoint, offerCheckpoint } from './checkpoint.ts';
import { isMember, replicasInForce } from './configuration.ts';
import type { Effect, Note } from './effects.ts';
import type { Entry } from '../../common/entry.ts';
import type { CatchUpReply, CatchUpRequest, InstallCheckpoint } from './messages.ts';
import type { Node } from './node.ts';
import { isWitness } from './quorums.ts';
import { resetElectionTimer, stepDownIfOvertaken } from './role.ts';

/** R2: how far beyond its own commit index a follower looks at once. */
const MAX_LOOK_AHEAD = 128;
/** Entries in one CatchUpReply. */
const MAX_CATCH_UP = 64;
/** L6: the wait for entries asked for grows to so many intervals of sending again. */
const MAX_WAIT = 64;

/** This node now knows that the slot is chosen. What it knows already stays. */
export function markChosen(
  node: Node,
  slot: Slot,
  ballot: Ballot,
  entry: Entry,
  how: (Note & { kind: 'chosen' })['how'],
  out: Effect[],
): void {
  if (slot <= node.log.floor || node.log.chosen(slot) !== undefined) return;
  node.log.setChosen(slot, entry);
  out.push({ kind: 'chosen', slot, ballot, entry, how });
}

/** The commit index goes on over every slot known to be chosen, up to the first gap. */
export function advanceCommitIndex(node: Node): void {
  const { log, settings } = node;
  if (settings.broken.has('apply-past-gap')) node.commitIndex = Math.max(node.commitIndex, highestChosen(node));
  while (log.chosen(node.commitIndex + 1) !== undefined) node.commitIndex++;
}

/** The highest slot that it knows to be chosen, perhaps above a gap. */
export function highestChosen(node: Node): Slot {
  let slot = node.log.last();
  while (slot > node.commitIndex && node.log.chosen(slot) === undefined) slot--;
  return slot;
}

/** R2: told that everything up to `commitIndex` is chosen by the leader of `ballot`, it takes its own votes of that ballot as chosen. */
export function learnCommitIndex(node: Node, commitIndex: Slot, ballot: Ballot, from: Address, out: Effect[]): void {
  if (commitIndex <= node.commitIndex) return;
  const believes = node.settings.broken.has('believe-commit-index');
  const last = Math.min(commitIndex, node.commitIndex + MAX_LOOK_AHEAD);
  for (let slot = node.commitIndex + 1; slot <= last; slot++) {
    const vote = node.log.vote(slot);
    if (vote !== undefined && (believes || sameBallot(vote.ballot, ballot)))
      markChosen(node, slot, vote.ballot, vote.entry, 'commit-index', out);
  }
  advanceCommitIndex(node);
  if (node.commitIndex < commitIndex) waitForEntries(node, from, commitIndex, out);
}

// An Accept that is still under way often brings the entry; it asks only after a while.
function waitForEntries(node: Node, peer: NodeId, upTo: Slot, out: Effect[]): void {
  const waits = isBehind(node);
  // A late Accept brings an older commit index. It must not replace the newer one, which under E4 is told only once.
  if (waits && upTo < node.behind!.upTo) return;
  node.behind = { upTo, peer, wait: waits ? node.behind!.wait : 0 };
  const { catchUpMicros } = node.settings;
  if (!waits) out.push({ kind: 'timer', timer: 'catch-up', min: catchUpMicros, max: catchUpMicros + (catchUpMicros >> 1) });
}

const isBehind = (node: Node): boolean => node.behind !== null && node.behind.upTo > node.commitIndex;

/** Time to ask; or, where it has, the entries are lost or still under way on a narrow link, and asking as often again would only fill that. */
export function onCatchUpTimer(node: Node, out: Effect[]): void {
  const b = node.behind;
  if (b === null || b.upTo <= node.commitIndex) {
    node.behind = null;
    return;
  }
  node.behind = { ...b, wait: 2 * b.wait };
  const known = node.leader !== 0 && node.leader !== node.id ? node.leader : b.peer;
  askForEntries(node, known, b.upTo, out);
}

/** Asks for chosen entries, and again after a while if they do not come: as long as the last ones took, once it knows. */
export function askForEntries(node: Node, peer: NodeId, upTo: Slot, out: Effect[]): void {
  const fromSlot = node.commitIndex + 1;
  const { resendMicros } = node.settings;
  const wait = Math.max(resendMicros, isBehind(node) ? Math.min(node.behind!.wait, MAX_WAIT * resendMicros) : 0);
  node.behind = { upTo, peer, wait };
  out.push({ kind: 'ask', from: peer, fromSlot, upTo });
  // W3: a witness may have cut these slots, and has no state to give instead.
  const peers = isWitness(node.settings, peer) ? [peer, ...replicasInForce(node).filter((m) => m !== node.id)] : [peer];
  for (const to of peers) out.push({ kind: 'send', to, message: { type: 'CatchUpRequest', fromSlot } });
  out.push({ kind: 'timer', timer: 'catch-up', min: wait, max: wait + (wait >> 1) });
}

/** What is known to be chosen may be copied freely. */
export function onCatchUpRequest(node: Node, from: Address, m: CatchUpRequest, now: Micros, out: Effect[]): void {
  if (m.fromSlot <= node.log.floor && node.checkpoint !== null) return offerCheckpoint(node, from, now, out);
  const last = Math.min(node.commitIndex, m.fromSlot + MAX_CATCH_UP - 1);
  const entries: Entry[] = [];
  for (let slot = m.fromSlot; slot <= last; slot++) {
    const entry = node.log.chosen(slot);
    if (entry === undefined) break;
    entries.push(entry);
  }
  if (entries.length === 0) {
    out.push({ kind: 'ignore', what: 'CatchUpRequest', why: 'stale' });
    return;
  }
  out.push({ kind: 'send', to: from, message: { type: 'CatchUpReply', fromSlot: m.fromSlot, entries, commitIndex: node.commitIndex } });
}

/** Learned entries are written lazily: they can be learned again. */
export function onCatchUpReply(node: Node, from: Address, m: CatchUpReply, out: Effect[]): void {
  stepDownIfOvertaken(node, m.fromSlot + m.entries.length - 1, (slot) => m.entries[slot - m.fromSlot], out);
  const before = node.commitIndex;
  m.entries.forEach((entry, i) => {
    const slot = m.fromSlot + i;
    if (slot <= node.commitIndex || node.log.chosen(slot) !== undefined) return;
    const record = { type: 'learned', slot, entry, commitIndex: node.commitIndex } as const;
    out.push({ kind: 'write', record, then: [], lazy: true });
    markChosen(node, slot, node.leaderBallot, entry, 'catch-up', out);
  });
  advanceCommitIndex(node);
  if (node.commitIndex === before) out.push({ kind: 'ignore', what: 'CatchUpReply', why: 'repeated' });
  else if (node.commitIndex < m.commitIndex) askForEntries(node, from, m.commitIndex, out);
}

/** Whether it has a proposal open in a slot up to `index`. */
const proposesUpTo = (node: Node, index: Slot): boolean =>
  node.leadership !== null && [...node.leadership.proposals.keys()].some((slot) => slot <= index);

/** C6, R5: what the checkpoint covers is known; the rest is asked for. */
export function onInstallCheckpoint(node: Node, from: Address, m: InstallCheckpoint, out: Effect[]): void {
  stepDownIfOvertaken(node, m.checkpoint.index, () => undefined, out);
  // L2, R2: a leader that proposes can do without it, and could not tell from it whether the entries chosen there are its own.
  if (proposesUpTo(node, m.checkpoint.index)) {
    out.push({ kind: 'ignore', what: 'InstallCheckpoint', why: 'proposing' });
    return;
  }
  const was = isMember(node);
  if (!installCheckpoint(node, from, m, out)) return;
  if (!was && isMember(node)) resetElectionTimer(node, out); // M5
  advanceCommitIndex(node);
  if (node.behind !== null && node.behind.upTo > node.commitIndex) askForEntries(node, from, node.behind.upTo, out);
}
