import { FaultInjector } from '../search/fault-injector.ts';
import type { ProtocolVerificationHooks, SearchOption } from '../search/protocol-search.ts';
import { RAFT_EXPLORER_ADAPTER } from './raft-adapter.ts';
import { pickRaftFaultSequences } from './raft-fault-sequences.ts';
import { raftAlgorithmOf, type Raft } from '../../../../protocols/raft/simulation/raft.ts';
import { RaftRunValidator } from './run-validator.ts';
import { RAFT_COVERAGE } from './raft-coverage.ts';

const RAFT_SEARCH_OPTIONS: readonly SearchOption[] = [
  { name: 'pre-vote', point: 'RE6: a server asks for pre-votes' },
  { name: 'check quorum', point: 'RE7: a leader that no majority answers resigns' },
  { name: 'membership changes', point: 'RM2, RM3: a change is committed' },
  { name: 'joint consensus', point: 'RM3: a joint configuration is used' },
  { name: 'quorum reads', point: 'RR1: a read confirmed by a majority' },
  { name: 'leader leases', point: 'RR2: a read confirmed by a lease' },
  { name: 'leadership transfer', point: 'RT1: a transfer on command' },
  { name: 'preferred leader', point: 'RT4: a transfer to the preferred leader' },
  { name: 'batching', point: 'RL1: an entry holds several commands' },
  { name: 'snapshots', point: 'RS1: a log is cut' },
];

export const RAFT_BUG_SEARCH_ADAPTER: ProtocolVerificationHooks<Raft> = {
  ...RAFT_COVERAGE,
  options: RAFT_SEARCH_OPTIONS,
  makeRunValidator: (header) => new RaftRunValidator(header),
  planSeed({ seed, switches }) {
    const { config, sequences } = pickRaftFaultSequences(seed, switches);
    return { config, faults: new FaultInjector(seed, { switches, sequences }) };
  },
  // The conditions of the section "Liveness" in SPEC.md.
  liveness: {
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
  },
  explorer: RAFT_EXPLORER_ADAPTER,
};
