import type { ProtocolInfo, ProtocolUiStrings } from '../../core/sim/protocol-texts.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol-catalog.ts';
import type { RaftRuleSwitch } from './algorithm/settings.ts';
import { RAFT_HELP } from './presentation/raft-help.ts';
import { RAFT_MESSAGE_METADATA } from './simulation/messages.ts';
import type { Raft } from './simulation/raft.ts';
import { RAFT_RECORD_FORMAT } from './simulation/record-format.ts';
import { RAFT_TERMS } from './terms.ts';
import { PROTOCOL_TITLES } from '../../core/sim/protocol-registry.ts';
import { LOG_MODE } from '../../core/sim/mode.ts';
import { makeNoun } from '../../base/index.ts';

export const RAFT_UI_STRINGS: ProtocolUiStrings = {
  title: PROTOCOL_TITLES.raft,
  shortTitle: PROTOCOL_TITLES.raft,
  family: 'Raft',
  storyId: 'raft-story',
  linkedTerms: 'committed:commits?(?! index)|committed,index,joint consensus:joint (?:consensus|configuration),snapshot,term,vote',
  namesMembershipPolicy: false,

  member: makeNoun('a', 'node'),
  ballot: 'term',
  ballotPreposition: 'in',
  slot: 'index',
  inSlot: 'at index',
  inAnySlot: 'at an index',
  entry: 'entry',
  anEntry: 'an entry',
  entries: 'entries',
  chosen: 'committed',
  checkpoint: 'snapshot',
  checkpoints: 'snapshots',
  checkpointAbbreviation: 'snap',
  promise: 'vote',
  promises: 'votes',
  vote: 'copy',
  shortVote: 'copy',
  voted: 'stored',
  phase1: 'Election',
  phase2: 'Replication',
  inPhase1: 'for elections',
  inPhase2: 'for replication',

  exampleBallot: 't3',
  nameBallot: (label) => `term ${label.slice(1)}`,
  // The term in which the entry was created. The entry may have been committed in a later term.
  describeEntryBallot: ({ round }) => `(an entry of term ${round})`,
  promised: {
    label: 'term',
    none: 'no term yet',
    status: 'in term',
    noneStatus: 'in no term yet',
    condition: 'has reached term',
    restart: 'restarts in term',
  },
  stored: { noun: 'copy of', status: 'stores', ballot: 'of term' },
  goals: {
    promises: 'votes for a candidate',
    votes: 'stores an entry',
    votesInBallot: 'stores a command of a term',
    hasVoted: (entry, index) => `stores ${entry ?? 'an entry'} at index ${index}`,
  },
  records: { promise: 'term', vote: 'entry', votes: 'entries' },
  rules: { lease: 'RR2', staleRead: 'RR3', lostDisk: 'RP2', oneChangeAtATime: 'RM4' },

  colorLegend: 'color: term',
  gapAction: 'Overwrite an entry',
  noopsLabel: 'No-ops from new leaders',
  phaseChanges: 'RequestVote is sent, a vote is sent, a leader is elected, or its first entry is committed',
  electionHint: 'The node asks the others for votes, and gets them only if its log is up to date.',
  diskFull: 'votes and entries cannot be written',
  diskEmptied: 'its term, its vote and its log are lost',
};

const RAFT_INFO: ProtocolInfo = {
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
  supportsTables: true,
  supportsRuleCode: false,
  terms: RAFT_TERMS,
};

export const RAFT_DEFINITION: ProtocolDefinition<Raft> = {
  info: RAFT_INFO,
  modes: {
    log: { ...LOG_MODE, config: { protocol: 'raft', oneValue: false }, unusedSettings: [], texts: RAFT_UI_STRINGS, help: RAFT_HELP },
  },
  messages: RAFT_MESSAGE_METADATA,
  records: RAFT_RECORD_FORMAT,
};

declare module '../../core/sim/protocol-registry.ts' {
  interface RuleSwitchesByProtocol {
    readonly raft: RaftRuleSwitch;
  }
}
