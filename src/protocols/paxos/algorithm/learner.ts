// The learner: finds out which entries are chosen, and applies them in slot order (rules R1–R4). It never affects which entries are
// chosen. `catch-up.ts` fetches the entries that a node has missed.
import { assert, type Address, type NodeId, type Slot } from '../../../base/index.ts';
import type { AppliedCommandOutcome, Ballot, CommandId, Entry } from '../../../consensus/index.ts';
import { applyConfiguration } from './apply-configuration.ts';
import type { PaxosDecisionOfKind, PaxosNodeEffect } from './effects.ts';
import { hasStateMachine } from './hooks.ts';
import type { PaxosNode } from './node.ts';
import { replyAfterApply } from './replies.ts';
import { decisionsOf } from './decisions/select.ts';
import { hasBuiltInRules } from './settings.ts';

/** The maximum number of slots beyond its commit index that a follower scans at once. */
const MAX_LOOK_AHEAD = 128;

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

export function advanceCommitIndex(node: PaxosNode, out: PaxosNodeEffect[]): void {
  node.commitIndex = decisionsOf(node).applyThrough(node, out);
}

/**
 * Handles a commit index from the leader of `ballot`. Only the node's votes in that ballot are known to be chosen (rule R2). This relies on
 * the leader stepping down when another entry than its own is chosen (rule L7, `stepDownIfSuperseded` in `role.ts`).
 */
export function learnCommitIndex(node: PaxosNode, commitIndex: Slot, ballot: Ballot, from: Address, out: PaxosNodeEffect[]): void {
  if (commitIndex <= node.commitIndex) return;
  const decisions = decisionsOf(node);
  const last = Math.min(commitIndex, node.commitIndex + MAX_LOOK_AHEAD);
  for (let slot = node.commitIndex + 1; slot <= last; slot++) {
    const vote = node.log.vote(slot);
    if (vote !== undefined && node.log.chosen(slot) === undefined && decisions.isMyVoteChosen(slot, vote, ballot, out))
      markChosen(node, slot, vote.ballot, vote.entry, 'commit-index', out);
  }
  advanceCommitIndex(node, out);
  if (node.commitIndex < commitIndex) scheduleCatchUp(node, from, commitIndex, out);
}

// The request for missing entries is delayed, because an Accept that is in flight often delivers them.
function scheduleCatchUp(node: PaxosNode, peer: NodeId, upTo: Slot, out: PaxosNodeEffect[]): void {
  const { behind } = node;
  const { catchUpMicros, resendMicros } = node.settings;
  if (behind !== null && behind.upTo > node.commitIndex) {
    // A late Accept has an older commit index. Basic mode announces the newer one only once (rule E4).
    if (upTo < behind.upTo) return;
    // A backoff results from a peer that did not answer, so it does not apply to a new leader.
    const endsBackoff = peer !== behind.peer && peer === node.leader && behind.wait > 2 * resendMicros;
    node.behind = { upTo, peer, wait: behind.wait };
    if (!endsBackoff) return;
  }
  node.behind = { upTo, peer, wait: 0 };
  out.push({ kind: 'timer', timer: 'catch-up', min: catchUpMicros, max: catchUpMicros + (catchUpMicros >> 1) });
}

/** Applies the chosen entries in slot order, never past a gap (rule R3). Returns whether any slot was applied. */
export function applyChosenEntries(node: PaxosNode, out: PaxosNodeEffect[]): boolean {
  const before = node.appliedIndex;
  while (node.appliedIndex < node.commitIndex) {
    const slot = ++node.appliedIndex;
    const entry = node.log.chosen(slot);
    assert(entry !== undefined || !hasBuiltInRules(node.settings), 'R3: every slot up to the commit index holds a chosen entry', {
      slot,
    });
    if (entry !== undefined && hasStateMachine(node)) execute(node, slot, entry, out);
    if (entry?.type === 'configuration') applyConfiguration(node, slot, entry, out);
  }
  return node.appliedIndex > before;
}

// The node that received a request replies after it has applied the command (rule R4).
function execute(node: PaxosNode, slot: Slot, entry: Entry, out: PaxosNodeEffect[]): void {
  const results: AppliedCommandOutcome[] = [];
  if (entry.type === 'commands')
    for (const command of entry.commands) {
      const repeated = isDuplicate(node, command, out);
      const { result } = repeated ? node.machine.session(command.session)! : node.machine.apply(command, false);
      results.push({ session: command.session, sequence: command.sequence, result, repeated });
    }
  out.push({ kind: 'apply', slot, entry, digest: node.machine.digest(), results });
  for (const r of results) replyAfterApply(node, r, out);
}

/** A session's first command is never a duplicate (rule S2). */
export function isDuplicate(node: PaxosNode, { session, sequence }: CommandId, out: PaxosNodeEffect[]): boolean {
  const last = node.machine.session(session);
  return last !== undefined && decisionsOf(node).isDuplicate(sequence, last.sequence, out);
}
