import type { SearchOption } from '../../../core/search/protocol-search.ts';
import { SHARED_COVERAGE } from '../../../core/search/shared-coverage.ts';
import { hasFlexibleQuorums } from '../../../core/sim/quorums.ts';

export const PAXOS_SEARCH_OPTIONS: readonly SearchOption[] = [
  {
    name: 'eager elections',
    point: 'E1: an election after a timeout',
    isConfigured: (c) => c.election === 'eager',
    excludes: ['lazy elections', 'Basic Paxos', 'ballot leader election'],
  },
  {
    name: 'lazy elections',
    point: 'E3: an election because a request waits',
    isConfigured: (c) => c.election === 'lazy',
    excludes: ['Basic Paxos', 'ballot leader election'],
  },
  {
    name: 'Basic Paxos',
    point: 'E4: a Basic leader abdicates',
    // Rule E4: these options need a stable leader.
    excludes: [
      'ballot leader election',
      'pre-vote',
      'check quorum',
      'quorum reads',
      'leader leases',
      'follower leases',
      'thrifty leader',
      'leadership transfer',
      'preferred leader',
      'batching',
      'coordinated checkpoints',
    ],
  },
  // Rule E8: probe rounds replace the pre-vote.
  { name: 'ballot leader election', point: 'E8: the winner of a ballot leader election runs Phase 1', excludes: ['pre-vote'] },
  { name: 'pre-vote', point: 'E5: a node asks for pre-votes' },
  { name: 'check quorum', point: 'E6: a leader that no quorum answers steps down' },
  { name: 'stop-the-world membership changes', point: 'M2: a leader holds back commands' },
  { name: 'α-window membership changes', point: 'M3: a change is proposed without a pause' },
  { name: 'quorum reads', point: 'Q2: a read confirmed by a quorum' },
  { name: 'leader leases', point: 'Q3: a read confirmed by the leader’s lease' },
  { name: 'follower leases', point: 'Q4: a follower holds a lease' },
  { name: 'flexible quorums', point: SHARED_COVERAGE.reply, isConfigured: hasFlexibleQuorums },
  { name: 'witnesses', point: 'W1: a witness votes' },
  { name: 'thrifty leader', point: 'F4: a thrifty leader finds its fastest quorum' },
  { name: 'leadership transfer', point: 'H2: a leader tells another to take over' },
  { name: 'preferred leader', point: 'H3: a transfer to the preferred leader starts' },
  { name: 'batching', point: 'B1: a batch of several commands' },
  {
    name: 'independent checkpoints',
    point: 'C3: a checkpoint is saved',
    isConfigured: (c) => c.checkpointPolicy === 'own',
    excludes: ['coordinated checkpoints'],
  },
  { name: 'coordinated checkpoints', point: 'C4: a leader names a checkpoint' },
];
