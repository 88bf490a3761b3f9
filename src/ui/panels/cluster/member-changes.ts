// Checks and requests membership changes, for the Experiment panel, the node counter and a node's menu.
import { CircleMinus, CirclePlus } from 'lucide-react';
import { formatNodeList, nodeName, type NodeId } from '../../../base/index.ts';
import type { MembershipPolicy } from '../../../consensus/index.ts';
import { describeRuleCodeConflict } from '../../../core/sim/config/config.ts';
import { MAX_TOTAL_NODES } from '../../../core/sim/config/node-limits.ts';
import { configuredQuorumSize, isConfiguredWitness } from '../../../core/sim/config/quorums.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { SimulationInput } from '../../../core/sim/types.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { MenuAction } from '../../kit/Menu.tsx';
import { sendSimultaneousInputs } from '../../state/controls/actions.ts';

export type MembershipFrame = Pick<Frame, 'nodes' | 'leader' | 'members' | 'log' | 'config'>;

export const DEFAULT_MEMBERSHIP_POLICY: MembershipPolicy = 'alpha-window';

/** The ID that the next added node gets. */
export const nextNodeId = (frame: MembershipFrame): NodeId => frame.nodes.length + 1;

const isRunning = (frame: MembershipFrame, id: NodeId): boolean => id === nextNodeId(frame) || frame.nodes[id - 1]?.status === 'up';

/** Describes what the leader's pending membership change is waiting for, or returns ''. */
export function describePendingMemberChange(frame: MembershipFrame): string {
  return frame.nodes.find((n) => n.id === frame.leader?.node)?.change ?? '';
}

/** Returns the reason that this member list cannot be requested, or ''. The list may contain `nextNodeId`. */
export function validateMemberChange(selected: readonly NodeId[], frame: MembershipFrame): string {
  const { members, config, leader } = frame;
  if (config.rules !== undefined) return describeRuleCodeConflict('membership changes');
  if (selected.length === 0) return 'A cluster needs at least one member.';
  if (selected.length === members.length && selected.every((m) => members.includes(m))) return 'These are the current members.';
  if (selected.some((m) => m > MAX_TOTAL_NODES)) return `A run can have at most ${MAX_TOTAL_NODES} nodes, including removed ones.`;
  if (selected.every((m) => isConfiguredWitness(config, m))) return 'Only witnesses would be left, and a witness cannot lead.';
  if (leader === null || !isRunning(frame, leader.node)) return 'A membership change needs a running leader, and there is none.';
  if (describePendingMemberChange(frame) !== '')
    return `Another membership change is in progress (rule ${termsOf(config).rules.oneChangeAtATime}).`;
  return '';
}

/** Returns the inputs that change the members. If these contain `nextNodeId`, that node is added first. */
export const listMemberChangeInputs = (frame: MembershipFrame, members: readonly NodeId[], policy: MembershipPolicy): SimulationInput[] => [
  ...(members.includes(nextNodeId(frame)) ? [{ kind: 'add-node' } as const] : []),
  { kind: 'reconfigure', members, policy },
];

export const changeMembers = (frame: MembershipFrame, members: readonly NodeId[], policy: MembershipPolicy): Promise<boolean> =>
  sendSimultaneousInputs(listMemberChangeInputs(frame, members, policy));

/** The leader would accept such a change, but wait with it. Only the Experiment panel offers that, because it can also cancel a change. */
function describeMissingQuorum(members: readonly NodeId[], frame: MembershipFrame): string {
  const stopped = members.filter((m) => !isRunning(frame, m));
  if (members.length - stopped.length >= configuredQuorumSize(frame.config, 'both', members.length)) return '';
  return `The new members would have no quorum without ${formatNodeList(stopped)}, which ${stopped.length === 1 ? 'is' : 'are'} not running.`;
}

function toMenuAction(
  frame: MembershipFrame,
  members: readonly NodeId[],
  texts: Pick<MenuAction, 'label' | 'sentence' | 'icon'>,
): MenuAction {
  const obstacle = validateMemberChange(members, frame) || describeMissingQuorum(members, frame);
  return {
    ...texts,
    needs: 'membership',
    run: () => changeMembers(frame, members, DEFAULT_MEMBERSHIP_POLICY),
    ...(obstacle !== '' && { disabled: true, sentence: obstacle }),
  };
}

const canJoin = (frame: MembershipFrame, { id, membership, status }: NodeViewModel): boolean =>
  membership === 'learner' && status === 'up' && !frame.members.includes(id);

/** Prefers an existing learner to a new node. An interrupted membership change can leave one behind. */
const suggestNodeToAdd = (frame: MembershipFrame): NodeId => frame.nodes.find((node) => canJoin(frame, node))?.id ?? nextNodeId(frame);

export function joinAction(frame: MembershipFrame, id: NodeId = suggestNodeToAdd(frame)): MenuAction {
  const members = [...frame.members, id].sort((a, b) => a - b);
  return toMenuAction(frame, members, {
    label: `Add ${nodeName(id)} to this cluster`,
    sentence: 'It copies the log, and joins by a membership change.',
    icon: CirclePlus,
  });
}

export function removeAction(frame: MembershipFrame, id: NodeId): MenuAction {
  const remaining = frame.members.filter((m) => m !== id);
  return toMenuAction(frame, remaining, {
    label: `Remove ${nodeName(id)} from this cluster`,
    sentence: `It leaves by a membership change${id === frame.leader?.node ? ', and another node must then lead' : ''}.`,
    icon: CircleMinus,
  });
}

/** Returns the item of a node's menu that removes a member or adds a running learner. Other nodes have no such item. */
export function listMembershipActions(frame: MembershipFrame, node: NodeViewModel): MenuAction[] {
  if (frame.members.includes(node.id)) return [removeAction(frame, node.id)];
  return canJoin(frame, node) ? [joinAction(frame, node.id)] : [];
}

/** Returns the member that the cluster misses least: one that is not running, or else the last follower. */
export const suggestMemberToRemove = (frame: MembershipFrame): NodeId =>
  frame.members.findLast((m) => !isRunning(frame, m)) ?? frame.members.findLast((m) => m !== frame.leader?.node) ?? frame.members[0]!;
