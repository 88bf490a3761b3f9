// The current membership and its quorum. Quorums count members, not all nodes (rule M1).
import { configuredQuorumSize } from '../../../core/sim/quorums.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';

export interface ActiveMembership {
  readonly members: readonly NodeViewModel[];
  /** Number of members needed to choose a log entry and, if there is no leader, to elect a leader (rule F2). */
  readonly quorum: number;
}

export function getActiveMembership({ nodes, members, config, leader }: Frame): ActiveMembership {
  const memberNodes = members === undefined ? nodes : nodes.filter((n) => members.includes(n.id));
  return { members: memberNodes, quorum: configuredQuorumSize(config, leader === null ? 'both' : 'phase2', memberNodes.length) };
}
