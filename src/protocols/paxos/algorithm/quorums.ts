// Who counts: how large the quorums of the two phases are (F1), and which nodes are witnesses (W1).
import type { NodeId } from '../../../base/units.ts';

/** What a quorum is needed for. `both`: to be elected and then to get entries chosen. */
export type Phase = 'phase1' | 'phase2' | 'both';

export interface QuorumSettings {
  /** How many members the cluster began with. */
  readonly nodes: number;
  /** F1: promises that elect a leader, and votes that choose an entry; 0: a majority. */
  readonly quorum1: number;
  readonly quorum2: number;
  /** W1: so many of the first members, counted from the last. */
  readonly witnesses: number;
}

/** F1, F3: the sizes that were set hold for as many members as the cluster began with. Any other number uses majorities. */
export function quorumSize(s: QuorumSettings, members: number, phase: Phase): number {
  if (phase === 'both') return Math.max(quorumSize(s, members, 'phase1'), quorumSize(s, members, 'phase2'));
  const size = phase === 'phase1' ? s.quorum1 : s.quorum2;
  return size === 0 || members !== s.nodes ? (members >> 1) + 1 : Math.min(size, members);
}

/** W1: n1 is never one, so that some node can lead. */
export const isWitness = (s: QuorumSettings, id: NodeId): boolean => id > s.nodes - s.witnesses && id <= s.nodes && id > 1;
