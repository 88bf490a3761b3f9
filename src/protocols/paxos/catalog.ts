import type { ProtocolInfo } from '../../core/narration/protocol-texts.ts';
import { PAXOS_UI_STRINGS } from './presentation/paxos-texts.ts';

export const PAXOS_CATALOG_ENTRY: ProtocolInfo = {
  texts: PAXOS_UI_STRINGS,
  messageRoles: {
    electionRequest: 'Prepare',
    electionReply: 'Promise',
    replicate: 'Accept',
    replicateReply: 'Accepted',
    installSnapshot: 'InstallCheckpoint',
    transfer: 'TakeOver',
  },
  ownSettings: [
    'election',
    'catchUpMicros',
    'alpha',
    'batchMicros',
    'checkpointPolicy',
    'checkpointWaitMicros',
    'followerLeaseMicros',
    'thrifty',
    'quorum1',
    'quorum2',
    'witnesses',
  ],
  supportsPerformanceModel: true,
  supportsLogGaps: true,
  supportsProposalWords: true,
};
