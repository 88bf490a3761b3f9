// The conditions of the section "Liveness" in SPEC.md.
import type { LivenessGuarantees } from '../../../core/search/protocol-search.ts';
import { activeConfigurations } from '../algorithm/configuration.ts';
import { paxosAlgorithmOf, type MultiPaxos } from '../simulation/multi-paxos.ts';

export const PAXOS_LIVENESS: LivenessGuarantees<MultiPaxos> = {
  hasStableLeader: ({ election }) => election !== 'basic',

  requiredLinks({ election, preVote, checkQuorum, leaseMicros }) {
    if (election === 'ble') return checkQuorum || leaseMicros === 0 ? 'hub' : 'all';
    return election !== 'basic' && preVote && checkQuorum ? 'hub' : 'all';
  },

  configurationsInForce: (node) => activeConfigurations(node).map((c) => c.members),

  openOperation(node) {
    const { transfer, change } = node.leadership ?? {};
    if (transfer) return { kind: 'transfer', to: transfer.to };
    if (change) return { kind: 'requested', members: change.members };
    const isUnapplied = node.leadership !== null && paxosAlgorithmOf(node.settings).hasUnappliedConfiguration(node, node.leadership);
    return isUnapplied || activeConfigurations(node).length > 1 ? { kind: 'proposed' } : null;
  },
};
