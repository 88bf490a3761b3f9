// Runs at the end of every step and makes all possible progress, in this order: become the leader, apply entries, serve reads, take a
// checkpoint and propose. Handlers therefore need not know which actions their changes enable.
import type { Micros } from '../../../base/index.ts';
import { configurationForSlot } from '../../../consensus/index.ts';
import { onConfigurationInEffect } from './apply-configuration.ts';
import { isElected } from './candidate.ts';
import { learnChosenPrefix } from './catch-up.ts';
import { takeDueCheckpoint } from './checkpoint.ts';
import type { PaxosNodeEffect } from './effects.ts';
import { stepDownIfBasicPaxosDone } from './extensions/basic-mode.ts';
import { serveReadyReads } from './extensions/reads.ts';
import { advanceTransfer } from './extensions/transfer.ts';
import { stepDownIfRemoved } from './handover.ts';
import { proposeAdoptedEntries, proposeChosenEntries, takeOver } from './leader.ts';
import { applyChosenEntries } from './learner.ts';
import { fillWindow, proposeConfiguration, resumeIfChangeInEffect } from './membership.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { proposeQueuedRequests } from './requests.ts';

export function runEnabledNodeActions(node: PaxosNode, now: Micros, out: PaxosNodeEffect[]): void {
  do {
    if (isElected(node)) learnChosenPrefix(node, takeOver(node, now, out), out);
    const governing = configurationForSlot(node, node.appliedIndex + 1);
    const applied = applyChosenEntries(node, out);
    if (applied && configurationForSlot(node, node.appliedIndex + 1) !== governing) onConfigurationInEffect(node, governing, out);
    serveReadyReads(node, now, out);
    takeDueCheckpoint(node, applied, out);
    if (node.leadership !== null) advanceLeader(node, node.leadership, now, out);
  } while (isElected(node));
}

// Free slots go to the entries from Phase 1 first, then to a configuration, then to commands, and last to the no-ops that end a change.
// Several of these actions can make the leader step down.
function advanceLeader(node: PaxosNode, l: LeaderState, now: Micros, out: PaxosNodeEffect[]): void {
  if (l.reproposes) proposeChosenEntries(node, l, out);
  if (node.leadership === l) proposeAdoptedEntries(node, l, out);
  if (node.leadership === l && l.transfer !== null) advanceTransfer(node, l, l.transfer, now, out);
  if (node.leadership !== l) return;
  // A removed leader gets no promises for the slots that it has yet to recover, so a member must recover them (rule M6).
  if (l.nextSlot <= l.recoverTo) return stepDownIfRemoved(node, l, now, out);
  resumeIfChangeInEffect(node, l, out);
  proposeConfiguration(node, l, now, out);
  proposeQueuedRequests(node, l, out);
  fillWindow(node, l, out);
  stepDownIfRemoved(node, l, now, out);
  if (node.leadership === l && node.settings.election === 'basic') stepDownIfBasicPaxosDone(node, l, now, out);
}
