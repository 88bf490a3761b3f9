// The conditions of the section "Liveness" in SPEC.md.
import type { LivenessGuarantees } from '../../../core/search/protocol-search.ts';
import { raftAlgorithmOf, type Raft } from '../simulation/raft.ts';

export const RAFT_LIVENESS: LivenessGuarantees<Raft> = {
  hasStableLeader: () => true,

  // Rule RE4: a single hub is not enough, because its log may be behind.
  requiredLinks: ({ preVote, checkQuorum }) => (preVote && checkQuorum ? 'quorum' : 'all'),

  configurationsInForce: ({ log }) => [log.configuration().members, log.configuration().old].filter((members) => members !== null),

  openOperation(server) {
    const { leadership } = server;
    if (leadership === null) return null;
    if (leadership.transfer !== null) return { kind: 'transfer', to: leadership.transfer.to };
    if (leadership.change !== null) return { kind: 'requested', members: leadership.change.members };
    return raftAlgorithmOf(server.settings).isMembershipSettled(server, leadership) ? null : { kind: 'proposed' };
  },
};
