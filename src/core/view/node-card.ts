// Facts about a node that the board and its menu share.
import type { NodeViewModel } from './frame.ts';

/** Returns the role or status label shown next to the node's name. */
export function nodeRoleLabel(n: NodeViewModel): string {
  if (n.status === 'crashed') return 'crashed';
  if (n.status === 'damaged') return n.disk.full === true ? 'disk full' : 'damaged';
  if (n.oneValue !== undefined) return n.oneValue.role;
  if (n.role === 'follower' && n.unaware === true) return 'removed';
  if (n.role === 'follower' && n.membership !== undefined && n.membership !== 'member') return n.membership;
  return n.witness === true ? 'witness' : n.role;
}

/** Only a member that is not a witness can start an election (rules A4, W1). */
export const canStartElection = ({ membership = 'member', witness }: Pick<NodeViewModel, 'membership' | 'witness'>): boolean =>
  membership === 'member' && witness !== true;

/** Returns a label for a node that can send to no other node. After one-way cuts, it still receives their messages. */
export function describeIsolation({ id, cutTo }: NodeViewModel, nodes: readonly NodeViewModel[]): string | undefined {
  if (nodes.length === 1 || cutTo.length < nodes.length - 1) return undefined;
  return nodes.every((other) => other.id === id || other.cutTo.includes(id)) ? 'isolated' : 'cannot send';
}
