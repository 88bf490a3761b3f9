// Cluster membership (rules M1–M7). Configurations are immutable, are chosen through the log, and each take effect from a given slot.
import type { NodeId, Slot } from '../../base/units.ts';
import type { PaxosNode } from './node.ts';
import { isWitness, quorumSize, type QuorumPhase } from '../../consensus/quorums.ts';
import { configurationForSlot, countMembersInMask, type Configuration } from '../../consensus/members.ts';
import { compareBallots, type Vote } from '../../consensus/ballot.ts';
import { isEngine3 } from '../versions.ts';

/** Returns the configurations for the next unchosen slot and all later slots. A leader needs a quorum of each (rule L1). */
export function activeConfigurations(node: PaxosNode): readonly Configuration[] {
  const { configurations } = node;
  const first = configurationForSlot(node, node.commitIndex + 1);
  return first === configurations[0] ? configurations : configurations.slice(configurations.indexOf(first));
}

/** Returns the union of the members of all active configurations. */
export function activeMembers(node: PaxosNode): readonly NodeId[] {
  const all = activeConfigurations(node);
  if (all.length === 1) return all[0]!.members;
  return [...new Set(all.flatMap((c) => c.members))].sort((a, b) => a - b);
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

/** Rule M1: the newest configuration that this node has applied. */
export const newestConfiguration = (node: PaxosNode): Configuration => node.configurations.at(-1)!;

/**
 * Whether the node is in an active configuration. Until a new configuration takes effect, the old members are still needed and may lead.
 */
const isActiveMember = (node: PaxosNode, id: NodeId): boolean => activeConfigurations(node).some((c) => c.members.includes(id));

/** Whether this node is a member. False for a learner, and for a node that was removed or notified of its removal. */
export const isMember = (node: PaxosNode): boolean =>
  isActiveMember(node, node.id) && (node.removedBy === 0 || node.removedBy < newestConfiguration(node).slot + (isEngine3(node) ? 1 : 0));

/** Rule W1: only a member that is not a witness may lead. */
export const mayLead = (node: PaxosNode): boolean => isMember(node) && !isWitness(node.settings, node.id);

/** Rule W1: returns the active members that store state, which excludes witnesses. */
export const activeReplicas = (node: PaxosNode): readonly NodeId[] => activeMembers(node).filter((m) => !isWitness(node.settings, m));

/** Rule A4: whether the node is a former member that is in no active configuration. An unknown new node does not count as removed. */
export const isRemoved = (node: PaxosNode, id: NodeId): boolean => node.retired.includes(id) && !isActiveMember(node, id);

/** Whether this node was a member and is not in the newest configuration, which may not be in effect yet. */
export const isLeaving = (node: PaxosNode): boolean =>
  node.retired.includes(node.id) && !newestConfiguration(node).members.includes(node.id);

/** Rule M8: adds the slot of a configuration to a vote, unless the configuration is the initial one. */
export const withConfiguration = <V extends Vote>(vote: V, configuration: Slot = 0): V =>
  configuration === 0 ? vote : { ...vote, configuration };

/** Rule M8: orders the votes of one slot by configuration, and then by ballot. */
export const compareVotes = (a: Vote, b: Vote): number =>
  (a.configuration ?? 0) - (b.configuration ?? 0) || compareBallots(a.ballot, b.ballot);
