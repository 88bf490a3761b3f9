import { NO_BALLOT } from '../../../consensus/ballot.ts';
import { keepsKnownFault, usesEngine4 } from '../engine-4.ts';
import { isLeaving, isMember, newestConfiguration } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { PaxosNode } from './node.ts';
import { resetElectionTimer, stepDown } from './role.ts';

/** Updates everything that depended on the previous members, after the node applied a configuration or installed one in a checkpoint. */
export function onConfigurationLearned(node: PaxosNode, wasMember: boolean, out: PaxosNodeEffect[]): void {
  node.informedMembers = 0;
  // Rule M5: a former learner may start elections. Rule M6: a removed node announces the new members.
  if ((!wasMember && isMember(node)) || (isLeaving(node) && !usesEngine4(node))) resetElectionTimer(node, out);
  const l = node.leadership;
  if (l === null) return;
  // Rule Q2: the confirmation of a waiting read counted only the previous members.
  for (const read of l.reads)
    if (read.confirmed && !node.settings.broken.has('keep-read-confirmed'))
      read.confirmed = keepsKnownFault(node, 'keep-read-confirmed', out);
  // Rule M8: this leader did not know of the change when it proposed, so a higher ballot has chosen the change.
  const { from, slot } = newestConfiguration(node);
  const proposedToOldMembers = [...l.proposals].some(([open, p]) => open >= from && p.configuration < slot);
  if (proposedToOldMembers && !node.settings.broken.has('two-memberships') && !keepsKnownFault(node, 'keep-old-proposals', out))
    stepDown(node, NO_BALLOT, 'overtaken', out);
}
