// Quorum sizes and witnesses as a configuration sets them, for all that counts votes from outside the protocol.
import type { NodeId } from '../../base/units.ts';
import { isWitness, quorumSize, type Phase, type QuorumSettings } from '../../protocols/paxos/algorithm/quorums.ts';
import type { Config } from './config.ts';

/** Only Multi-Paxos reads these settings. */
export const quorumSettings = ({ protocol, nodes, quorum1, quorum2, witnesses }: Config): QuorumSettings =>
  protocol === 'multi-paxos' ? { nodes, quorum1, quorum2, witnesses } : { nodes, quorum1: 0, quorum2: 0, witnesses: 0 };

export const quorumIn = (c: Config, phase: Phase, members: number = c.nodes): number => quorumSize(quorumSettings(c), members, phase);

export const isWitnessIn = (c: Config, id: NodeId): boolean => isWitness(quorumSettings(c), id);

/** Whether some quorum is not a majority. */
export const hasFlexibleQuorums = (c: Config): boolean =>
  [quorumIn(c, 'phase1'), quorumIn(c, 'phase2')].some((size) => size !== (c.nodes >> 1) + 1);

/** F1: why the sizes are unsafe; null: every Phase 1 quorum meets every Phase 2 quorum. */
export function unsafeQuorums(c: Config): string | null {
  const [first, second] = [quorumIn(c, 'phase1'), quorumIn(c, 'phase2')];
  if (first + second > c.nodes) return null;
  return `Quorums of ${first} (Phase 1) and ${second} (Phase 2) among ${c.nodes} nodes do not always intersect: a new leader can miss what is chosen.`;
}
