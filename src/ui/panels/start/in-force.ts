// The members in force, for the line under the stage: it is their quorum that counts, not that of all nodes (M1). Pure.
import { quorumIn } from '../../../core/sim/quorums.ts';
import type { Frame, NodeFrame } from '../../../core/view/frame.ts';

export interface InForce {
  readonly members: readonly NodeFrame[];
  /** So many of them are needed: to choose an entry, and to elect a leader if there is none (F2). */
  readonly quorum: number;
}

export function inForce({ nodes, members, config, leader }: Frame): InForce {
  const those = members === undefined ? nodes : nodes.filter((n) => members.includes(n.id));
  return { members: those, quorum: quorumIn(config, leader === null ? 'both' : 'phase2', those.length) };
}
