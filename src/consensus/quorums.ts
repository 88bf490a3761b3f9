// Quorum sizes for the two phases (rule F1), and witness assignment (rule W1).
import { majorityOf, type NodeId } from '../base/index.ts';

/** The purpose of a quorum. `both` must be large enough to elect a leader and to choose entries. */
export type QuorumPhase = 'phase1' | 'phase2' | 'both';

export interface QuorumSettings {
  /** The initial cluster size. */
  readonly nodes: number;
  /** Rule F1: the Phase 1 and Phase 2 quorum sizes; 0 means a majority. */
  readonly quorum1: number;
  readonly quorum2: number;
  /** Rule W1: number of witnesses. They are the highest-numbered initial members. */
  readonly witnesses: number;
  /** Bitmasks of the sets that rule code accepts although they are smaller than the quorum size, such as half of the nodes with n1. */
  readonly smallerQuorums?: Readonly<Record<'phase1' | 'phase2', readonly number[]>>;
}

/** Rules F1, F3: configured quorum sizes apply only while the cluster has its initial size. Otherwise a quorum is a majority. */
export function quorumSize(s: QuorumSettings, members: number, phase: QuorumPhase): number {
  if (phase === 'both') return Math.max(quorumSize(s, members, 'phase1'), quorumSize(s, members, 'phase2'));
  const size = phase === 'phase1' ? s.quorum1 : s.quorum2;
  return size === 0 || members !== s.nodes ? majorityOf(members) : Math.min(size, members);
}

/** Rule W1: n1 is never a witness, so that at least one node can lead. */
export const isWitness = (s: QuorumSettings, id: NodeId): boolean => id > s.nodes - s.witnesses && id <= s.nodes && id > 1;
