// The current membership and its quorum. Quorums count members, not all nodes (M1).
import { quorumIn } from '../../../core/sim/quorums.ts';
import type { Frame, NodeFrame } from '../../../core/view/frame.ts';

export interface InForce {
  readonly members: readonly NodeFrame[];
  /** Members needed to choose an entry and, if there is no leader, to elect one (F2). */
  readonly quorum: number;
}

export function inForce({ nodes, members, config, leader }: Frame): InForce {
  const those = members === undefined ? nodes : nodes.filter((n) => members.includes(n.id));
  return { members: those, quorum: quorumIn(config, leader === null ? 'both' : 'phase2', those.length) };
}
