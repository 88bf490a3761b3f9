import type { ProtocolInfo, ProtocolUiStrings } from '../../core/sim/protocol-texts.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol-catalog.ts';
import type { PaxosRuleSwitch } from './algorithm/switches.ts';
import { PAXOS_HELP } from './presentation/paxos-help.ts';
import { PAXOS_MESSAGE_METADATA } from './simulation/messages.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_RECORD_FORMAT } from './simulation/record-format.ts';
import { PAXOS_TERMS, PROPOSAL_TERMS } from './terms.ts';

export const PAXOS_UI_STRINGS: ProtocolUiStrings = {
  title: 'Multi-Paxos',
  family: 'Paxos',
  storyId: 'story',
  linkedTerms: 'Accept:Accept(?:s|ed)?,ballot,checkpoint,chosen,gap,Prepare,promise:[Pp]romise[sd]?,slot,witness',
  namesMembershipPolicy: true,

  ballot: 'ballot',
  slot: 'slot',
  inSlot: 'in slot',
  inAnySlot: 'in a slot',
  entry: 'slot',
  anEntry: 'a slot',
  entries: 'slots',
  chosen: 'chosen',
  checkpoint: 'checkpoint',
  checkpoints: 'checkpoints',
  checkpointAbbreviation: 'cp',
  promise: 'promise',
  promises: 'promises',
  vote: 'vote',
  votes: 'votes',
  voted: 'voted',
  phase1: 'Phase 1',
  phase2: 'Phase 2',
  inPhase1: 'in Phase 1',
  inPhase2: 'in Phase 2',

  exampleBallot: '3.n1',
  nameBallot: (label) => `ballot ${label}`,
  describeEntryBallot: ({ text }) => `in ballot ${text}`,
  promised: {
    label: 'promised',
    none: 'nothing promised',
    status: 'has promised',
    noneStatus: 'has promised nothing',
    condition: 'has promised ballot',
    restart: 'restarts with promise',
  },
  stored: { noun: 'vote for', status: 'voted for', ballot: 'vote in' },
  goals: {
    promises: 'promises a ballot',
    votes: 'casts a vote',
    votesInBallot: 'votes for a command, in a ballot',
    hasVoted: (entry, slot) => `has voted${entry === null ? '' : ` for ${entry}`} in slot ${slot}`,
  },
  records: { promise: 'promise', vote: 'vote', votes: 'votes' },
  rules: { lease: 'Q3', staleRead: 'Q5', lostDisk: 'D8', oneChangeAtATime: 'M7' },

  colorLegend: 'color: ballot owner',
  gapAction: 'Make a gap',
  noopsLabel: 'Slots filled with a no-op',
  phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the open slots are chosen',
  electionHint: 'The node asks the others for promises, and must adopt the values that they report.',
  diskFull: 'what it would promise cannot be written',
  diskEmptied: 'its promises and votes are lost',
};

const PAXOS_INFO: ProtocolInfo = {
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
  supportsTables: true,
  terms: PAXOS_TERMS,
  proposalTerms: PROPOSAL_TERMS,
};

export const PAXOS_DEFINITION: ProtocolDefinition<MultiPaxos> = {
  info: PAXOS_INFO,
  help: PAXOS_HELP,
  messages: PAXOS_MESSAGE_METADATA,
  records: PAXOS_RECORD_FORMAT,
};

declare module '../../core/sim/protocol-registry.ts' {
  interface RuleSwitchesByProtocol {
    readonly 'multi-paxos': PaxosRuleSwitch;
  }
}
