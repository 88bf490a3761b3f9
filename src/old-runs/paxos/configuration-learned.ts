import { NO_BALLOT } from '../../consensus/ballot.ts';
import { isLeaving, isMember, newestConfiguration } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { PaxosNode } from './node.ts';
import { resetElectionTimer, stepDown } from './role.ts';
import { isUpToEngine4 } from '../versions.ts';

/** Updates everything that depended on the previous members, after the node applied a configuration or installed one in a checkpoint. */
export function onConfigurationLearned(node: PaxosNode, wasMember: boolean, out: PaxosNodeEffect[]): void {
  node.informedMembers = 0;
  // Rule M5: a former learner may start elections. Rule M6: a removed node announces the new members.
  if ((!wasMember && isMember(node)) || (isLeaving(node) && !isUpToEngine4(node))) resetElectionTimer(node, out);
  const l = node.leadership;
  if (l === null) return;
  // Rule Q2: the confirmation of a waiting read counted only the previous members.
  for (const read of l.reads) if (read.confirmed && !node.settings.broken.has('keep-read-confirmed')) read.confirmed = isUpToEngine4(node);
  // Rule M8: this leader did not know of the change when it proposed, so a higher ballot has chosen the change.
  const { from, slot } = newestConfiguration(node);
  const proposedToOldMembers = [...l.proposals].some(([open, p]) => open >= from && p.configuration < slot);
  if (proposedToOldMembers && !node.settings.broken.has('two-memberships') && !isUpToEngine4(node))
    stepDown(node, NO_BALLOT, 'overtaken', out);
}
