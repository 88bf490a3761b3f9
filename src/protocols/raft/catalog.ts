import type { ProtocolInfo } from '../../core/sim/protocol-info.ts';
import { RAFT_TEXTS } from './presentation/raft-texts.ts';

export const RAFT_INFO: ProtocolInfo = {
  texts: RAFT_TEXTS,
  messageRoles: {
    electionRequest: 'RequestVote',
    electionReply: 'Vote',
    replicate: 'AppendEntries',
    replicateReply: 'AppendReply',
    installSnapshot: 'InstallSnapshot',
    transfer: 'TimeoutNow',
  },
  ownSettings: [],
  supportsStateExports: false,
  // The performance model does not cover followers that reject reordered entries, which the leader then resends in a batch.
  supportsPerformanceModel: false,
  supportsLogGaps: false,
};
