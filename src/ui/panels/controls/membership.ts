// Validates membership changes and describes each node's membership.
import { formatAddress, type NodeId } from '../../../base/units.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';

type MembershipFrame = Pick<Frame, 'nodes' | 'leader' | 'members' | 'log' | 'config'>;

/** Returns the cluster members that vote on the next log slot. */
export const currentMembers = (frame: MembershipFrame): readonly NodeId[] => frame.members ?? frame.nodes.map((n) => n.id);

/** Describes what the leader's pending membership change is waiting for, or returns ''. */
export function describePendingMemberChange(frame: MembershipFrame): string {
  return frame.nodes.find((n) => n.id === frame.leader?.node)?.change ?? '';
}

/** Returns the reason that this member list cannot be requested, or ''. */
export function validateMemberChange(selected: readonly NodeId[], frame: MembershipFrame): string {
  const current = currentMembers(frame);
  if (selected.length === 0) return 'Select at least one member.';
  if (selected.length === current.length && selected.every((m) => current.includes(m))) return 'These are the current members.';
  if (frame.leader === null) return 'A membership change needs a leader, and there is none.';
  if (describePendingMemberChange(frame) !== '')
    return `Another membership change is in progress (rule ${protocolUiTextsOf(frame.config).rules.oneChangeAtATime}).`;
  return '';
}

/** Examples: `member, leads`, `learner: has applied 12 of 40 slots`, `removed`. */
export function describeMember(n: NodeViewModel, frame: MembershipFrame): string {
  if (n.status === 'damaged') return n.disk.full === true ? 'stopped: disk full' : 'stopped: disk damaged or lost';
  const down = n.status === 'up' ? '' : `, ${n.status}`;
  if (currentMembers(frame).includes(n.id)) return `member${n.id === frame.leader?.node ? ', leader' : ''}${down}`;
  if (n.membership === 'removed') return `removed${down}`;
  if (n.membership === 'member')
    return n.unaware === true ? `removed but not yet informed${down}` : `member once the new configuration takes effect${down}`;
  const { commitIndex } = frame.log;
  return `learner: has applied ${Math.min(n.appliedIndex, commitIndex)} of ${commitIndex} ${protocolUiTextsOf(n).entries}${down}`;
}

/**
 * Returns the members whose disks cannot be trusted, which must not vote again (rule D8). Full disks are excluded because they can be
 * freed.
 */
export const findMembersWithLostDisks = (frame: MembershipFrame): readonly NodeId[] =>
  frame.nodes.filter((n) => n.status === 'damaged' && n.disk.full !== true && currentMembers(frame).includes(n.id)).map((n) => n.id);

export const formatMemberList = (members: readonly NodeId[]): string => members.map(formatAddress).join(' ');
