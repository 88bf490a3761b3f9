// Derives quorum sizes and witnesses from a `WorldConfig`, for code that counts votes outside the protocol.
import type { NodeId } from '../../base/units.ts';
import { isWitness, quorumSize, type QuorumPhase, type QuorumSettings } from '../../protocols/common/quorums.ts';
import type { WorldConfig } from './config.ts';

/** Extracts the quorum settings. Protocols other than Multi-Paxos get majorities and no witnesses. */
export const quorumSettings = ({ protocol, nodes, quorum1, quorum2, witnesses }: WorldConfig): QuorumSettings =>
  protocol === 'multi-paxos' ? { nodes, quorum1, quorum2, witnesses } : { nodes, quorum1: 0, quorum2: 0, witnesses: 0 };

export const configuredQuorumSize = (c: WorldConfig, phase: QuorumPhase, members: number = c.nodes): number =>
  quorumSize(quorumSettings(c), members, phase);

export const isConfiguredWitness = (c: WorldConfig, id: NodeId): boolean => isWitness(quorumSettings(c), id);

/** True if either quorum size differs from a majority. */
export const hasFlexibleQuorums = (c: WorldConfig): boolean =>
  [configuredQuorumSize(c, 'phase1'), configuredQuorumSize(c, 'phase2')].some((size) => size !== (c.nodes >> 1) + 1);

/** Explains why the quorum sizes are unsafe, or returns null if all Phase 1 and Phase 2 quorums intersect (F1). */
export function describeUnsafeQuorums(c: WorldConfig): string | null {
  const [first, second] = [configuredQuorumSize(c, 'phase1'), configuredQuorumSize(c, 'phase2')];
  if (first + second > c.nodes) return null;
  return `Quorums of ${first} (Phase 1) and ${second} (Phase 2) among ${c.nodes} nodes do not always intersect: a new leader can miss what is chosen.`;
}
