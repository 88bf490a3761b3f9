// What every node does when it applies a configuration entry, and again α slots later, when that configuration takes effect (rules M1, M3).
import type { Slot } from '../../../base/index.ts';
import { configurationForSlot, nodeBit, type Entry, type Configuration } from '../../../consensus/index.ts';
import { activeConfigurations, announcesMembers, hasPromiseQuorum, isRemoved, newestConfiguration } from './configuration.ts';
import type { PaxosNodeEffect } from './effects.ts';
import type { OutgoingMessage, Prepare } from './messages.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import { becomeFollower, resetElectionTimer } from './role.ts';

/** Adds the configuration, and drops those that govern no later slot. */
export function applyConfiguration(
  node: PaxosNode,
  slot: Slot,
  { members, after }: Extract<Entry, { type: 'configuration' }>,
  out: PaxosNodeEffect[],
): void {
  const from = slot + after;
  const previous = newestConfiguration(node);
  const known = [...node.configurations, { from, slot, members }];
  node.configurations = known.slice(known.indexOf(configurationForSlot({ configurations: known }, slot + 1)));
  node.retired = [...node.retired, ...previous.members.filter((m) => !members.includes(m) && !node.retired.includes(m))];
  out.push({ kind: 'configuration', slot, from, members });
  onConfigurationLearned(node, previous, out);
}

/** Updates what depended on the `previous` configuration, after the node has applied a newer one or installed it with a checkpoint. */
export function onConfigurationLearned(node: PaxosNode, previous: Configuration, out: PaxosNodeEffect[]): void {
  const { members } = newestConfiguration(node);
  const wasMember = previous.members.includes(node.id);
  node.informedMembers = 0;
  // A former learner may start elections (rule M5), and some nodes announce the new members (rule M6).
  if ((!wasMember && members.includes(node.id)) || announcesMembers(node)) resetElectionTimer(node, out);
  const l = node.leadership;
  if (l === null) return;
  // The confirmation of a waiting read counted only the previous members (rule Q2).
  if (!node.settings.broken.has('keep-read-confirmed')) for (const read of l.reads) read.confirmed = false;
  if (l.change === null) l.learners = [];
  requestMissingPromises(node, l, out);
}

/** The node has applied the last slot of the old members. It syncs that fact, because they may now be switched off (rule M6). */
export function onConfigurationInEffect(node: PaxosNode, previous: Configuration, out: PaxosNodeEffect[]): void {
  syncCommitIndex(node, [], out);
  if (node.leadership !== null) node.leadership.announces = true;
  if (!isRemoved(node, node.id)) return;
  if (previous.members.includes(node.id)) out.push({ kind: 'membership', stage: 'removed', members: newestConfiguration(node).members });
  node.preVote = null;
  if (node.role === 'candidate') becomeFollower(node, out);
  resetElectionTimer(node, out);
}

/** Writes a record with the commit index, and sends the messages after its sync. A checkpoint that covers the index is such a record. */
export function syncCommitIndex(node: PaxosNode, then: readonly OutgoingMessage[], out: PaxosNodeEffect[]): void {
  const { commitIndex } = node;
  const entry = node.log.chosen(commitIndex);
  out.push({ kind: 'write', record: entry === undefined ? null : { type: 'learned', slot: commitIndex, entry, commitIndex }, then });
}

/**
 * Sends Prepare with the leader's ballot to the members of each active configuration that lacks a quorum of promises (rules M4, L6).
 * These include the leader itself if it was elected as a separate proposer (rule E10).
 */
export function requestMissingPromises(node: PaxosNode, l: LeaderState, out: PaxosNodeEffect[]): void {
  const members = new Set(activeConfigurations(node).flatMap((c) => (hasPromiseQuorum(node, c, l.promised) ? [] : c.members)));
  const message: Prepare = { type: 'Prepare', ballot: l.ballot, firstSlot: node.commitIndex + 1 };
  for (const to of members) if ((l.promised & nodeBit(to)) === 0) out.push({ kind: 'send', to, message });
}
