// Cluster membership (rules M1–M7). Configurations are immutable, are chosen through the log, and each take effect from a given slot.
import type { NodeId } from '../../../base/index.ts';
import type { LeaderState, PaxosNode } from './node.ts';
import {
  isWitness,
  quorumSize,
  configurationForSlot,
  countMembersInMask,
  type QuorumPhase,
  type Configuration,
} from '../../../consensus/index.ts';

/** Returns the configuration that governs the next unchosen slot. */
export const governingConfiguration = (node: PaxosNode): Configuration => configurationForSlot(node, node.commitIndex + 1);

/** Returns the configurations for the next unchosen slot and all later slots. A leader needs a quorum of each (rule L1). */
export function activeConfigurations(node: PaxosNode): readonly Configuration[] {
  const { configurations } = node;
  const first = governingConfiguration(node);
  return first === configurations[0] ? configurations : configurations.slice(configurations.indexOf(first));
}

/** Returns the union of the members of all active configurations. */
export function activeMembers(node: PaxosNode): readonly NodeId[] {
  const governing = governingConfiguration(node);
  if (governing === newestConfiguration(node)) return governing.members;
  return [...new Set(activeConfigurations(node).flatMap((c) => c.members))].sort((a, b) => a - b);
}

/** Returns the quorum size, reduced by one if the `small-quorum` rule switch is on. */
export const requiredVotes = ({ settings }: PaxosNode, c: Pick<Configuration, 'members'>, phase: QuorumPhase): number =>
  Math.max(1, quorumSize(settings, c.members.length, phase) - (settings.broken.has('small-quorum') ? 1 : 0));

/** Whether the nodes in `bits` form a quorum of the configuration. */
export const isQuorum = (node: PaxosNode, c: Pick<Configuration, 'members'>, bits: number, phase: QuorumPhase): boolean =>
  countMembersInMask(c.members, bits) >= requiredVotes(node, c, phase);

/** Whether the nodes in `bits` form a quorum of every active configuration (rule L1). */
export const isQuorumOfAllConfigs = (node: PaxosNode, bits: number, phase: QuorumPhase): boolean =>
  activeConfigurations(node).every((c) => isQuorum(node, c, bits, phase));

/** Whether a leader has enough promises. A run with rule code has one configuration, for which the election has decided that. */
export const hasPromiseQuorum = (node: PaxosNode, c: Configuration, promised: number): boolean =>
  isQuorum(node, c, promised, 'phase1') || node.settings.rules !== undefined;

/** Returns the newest configuration that this node has applied. It may not be in effect yet. */
export const newestConfiguration = (node: PaxosNode): Configuration => configurationForSlot(node, Infinity);

/** Whether the leader has proposed or learned a configuration that is not in effect yet (rule M7). */
export const hasPendingConfiguration = (node: PaxosNode, l: LeaderState): boolean =>
  newestConfiguration(node) !== governingConfiguration(node) || hasUnappliedConfiguration(node, l);

/** Whether a configuration is in an open proposal, or is chosen above a gap. */
export function hasUnappliedConfiguration(node: PaxosNode, l: LeaderState): boolean {
  for (let slot = node.appliedIndex + 1; slot <= node.appliedIndex + node.settings.alpha; slot++)
    if ((l.proposals.get(slot)?.entry ?? node.log.chosen(slot))?.type === 'configuration') return true;
  return false;
}

/**
 * Whether the node is in an active configuration. Until a new configuration takes effect, the old members are still needed and may lead.
 */
const isActiveMember = (node: PaxosNode, id: NodeId): boolean => activeConfigurations(node).some((c) => c.members.includes(id));

/** Whether this node is a member. False for a learner, and for a node whose removal is in effect. */
export const isMember = (node: PaxosNode): boolean => isActiveMember(node, node.id);

/** Only a member that is not a witness may lead (rule W1). */
export const mayLead = (node: PaxosNode): boolean => isMember(node) && !isWitness(node.settings, node.id);

/** Returns the active members that have a state machine, which excludes witnesses (rule W1). */
export const activeReplicas = (node: PaxosNode): readonly NodeId[] => activeMembers(node).filter((m) => !isWitness(node.settings, m));

/** Whether the node is a former member that is in no active configuration. An unknown new node does not count as removed (rule A4). */
export const isRemoved = (node: PaxosNode, id: NodeId): boolean => node.retired.includes(id) && !isActiveMember(node, id);

/** A removed node announces the members, because they may not know of the change. So does a witness, which cannot lead them (rule M6). */
export const announcesMembers = (node: PaxosNode): boolean =>
  isLeaving(node) || (isWitness(node.settings, node.id) && newestConfiguration(node).slot > 0);

/** Whether this node was a member and is not in the newest configuration, which may not be in effect yet. */
const isLeaving = (node: PaxosNode): boolean => node.retired.includes(node.id) && !newestConfiguration(node).members.includes(node.id);
