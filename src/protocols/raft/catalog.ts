import type { ProtocolInfo } from '../../core/narration/protocol-texts.ts';
import { RAFT_UI_STRINGS } from './presentation/raft-texts.ts';

export const RAFT_CATALOG_ENTRY: ProtocolInfo = {
  texts: RAFT_UI_STRINGS,
  messageRoles: {
    electionRequest: 'RequestVote',
    electionReply: 'Vote',
    replicate: 'AppendEntries',
    replicateReply: 'AppendReply',
    installSnapshot: 'InstallSnapshot',
    transfer: 'TimeoutNow',
  },
  ownSettings: [],
  // The performance model does not cover followers that reject reordered entries, which the leader then resends in a batch.
  supportsPerformanceModel: false,
  supportsLogGaps: false,
  supportsProposalWords: false,
};
