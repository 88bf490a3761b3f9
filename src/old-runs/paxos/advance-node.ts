// Runs at the end of every step and makes all possible progress, in this order: become leader, apply entries, serve reads, take a
// checkpoint, propose and change membership. Handlers therefore need not know which actions their changes enable.
import { assert } from '../../base/assert.ts';
import type { Micros, Slot } from '../../base/units.ts';
import { isElected } from './candidate.ts';
import { takeDueCheckpoint } from './checkpoint.ts';
import type { AppliedCommandOutcome } from '../../consensus/effects.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { Entry } from '../../consensus/entry.ts';
import { stepDownIfBasicPaxosDone, proposeRecoveredEntries, becomeLeader } from './leader.ts';
import { applyConfiguration, stepDownIfRemoved, advanceMembershipChange } from './membership.ts';
import type { PaxosNode } from './node.ts';
import { isWitness } from '../../consensus/quorums.ts';
import { serveReadyReads } from './reads.ts';
import { replyAfterApply } from './replies.ts';
import { proposeQueuedRequests } from './requests.ts';
import { advanceTransfer } from './transfer.ts';

export function runEnabledNodeActions(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  do {
    if (isElected(node)) becomeLeader(node, now, out);
    const applied = applyChosen(node, out);
    serveReadyReads(node, now, out);
    takeDueCheckpoint(node, applied, out);
    advanceLeader(node, now, out);
  } while (isElected(node));
}

// Priority order: Phase 1 recovery (rules L2, L3), a leadership transfer (rule H1) or membership change, commands (rule L4).
function advanceLeader(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  const l = node.leadership;
  if (l === null) return;
  proposeRecoveredEntries(node, l, out);
  if (node.leadership === l && l.transfer !== null) advanceTransfer(node, l, l.transfer, now, out);
  if (node.leadership !== l) return;
  // A removed leader gets no votes for recovered slots, so a member must recover them (rule M6).
  if (l.nextSlot <= l.recoverTo) return stepDownIfRemoved(node, now, out);
  advanceMembershipChange(node, l, now, out); // Runs before client commands are proposed, because they would take every free slot.
  proposeQueuedRequests(node, l, out);
  stepDownIfRemoved(node, now, out);
  stepDownIfBasicPaxosDone(node, now, out);
}

/** Rule R3: applies the chosen prefix in slot order, never past a gap. Returns whether any slot was applied. */
export function applyChosen(node: PaxosNode, out: PaxosNodeEffect[]): boolean {
  const before = node.appliedIndex;
  while (node.appliedIndex < node.commitIndex) {
    node.appliedIndex++;
    const entry = node.log.chosen(node.appliedIndex);
    assert(entry !== undefined || node.settings.broken.size > 0, 'R3: every slot up to the commit index holds a chosen entry', {
      slot: node.appliedIndex,
    });
    if (entry !== undefined) applyEntry(node, node.appliedIndex, entry, out);
  }
  return node.appliedIndex > before;
}

function applyEntry(node: PaxosNode, slot: Slot, entry: Entry, out: PaxosNodeEffect[]): void {
  // Rule W1: a witness has no state machine and tracks only the membership.
  if (isWitness(node.settings, node.id)) {
    if (entry.type === 'configuration') applyConfiguration(node, slot, entry, out);
    return;
  }
  const results: AppliedCommandOutcome[] = [];
  if (entry.type === 'commands')
    for (const command of entry.commands) {
      const { result, repeated } = node.machine.apply(command, !node.settings.broken.has('no-dedup'));
      results.push({ session: command.session, sequence: command.sequence, result, repeated });
    }
  out.push({ kind: 'apply', slot, entry, digest: node.machine.digest(), results });
  if (entry.type === 'configuration') applyConfiguration(node, slot, entry, out);
  for (const r of results) replyAfterApply(node, r, out);
}
