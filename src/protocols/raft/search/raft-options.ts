import type { SearchOption } from '../../../core/search/protocol-search.ts';

export const RAFT_SEARCH_OPTIONS: readonly SearchOption[] = [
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
