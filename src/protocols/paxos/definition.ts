import type { ProtocolHelp, ProtocolInfo, ProtocolUiStrings } from '../../core/sim/protocol-texts.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol-catalog.ts';
import type { PaxosRuleSwitch } from './algorithm/switches.ts';
import { paxosHelp } from './presentation/paxos-help.ts';
import { PAXOS_MESSAGE_METADATA } from './simulation/messages.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_RECORD_FORMAT } from './simulation/record-format.ts';
import { PAXOS_TERMS, PROPOSAL_TERMS } from './terms.ts';
import { phrase, byVocabulary, perVocabulary, makeNoun } from '../../base/index.ts';
import { oneValueHelp } from './presentation/one-value-help.ts';
import { CLIENT_FIELDS } from '../../core/sim/client-fields.ts';
import type { ConfigFieldName } from '../../core/sim/fields.ts';
import { ONE_VALUE_SLOT } from '../../consensus/index.ts';
import { PROTOCOL_TITLES } from '../../core/sim/protocol-registry.ts';
import { type Mode, LOG_MODE } from '../../core/sim/mode.ts';

export const paxosUiStrings = perVocabulary((): ProtocolUiStrings => ({
  title: PROTOCOL_TITLES['multi-paxos'],
  shortTitle: PROTOCOL_TITLES['multi-paxos'],
  family: 'Paxos',
  storyId: 'story',
  linkedTerms: `Accept:Accept(?:s|ed)?,${phrase('ballot')},checkpoint,chosen,gap,Prepare,promise:[Pp]romise[sd]?,slot,${phrase('vote')},witness`,
  namesMembershipPolicy: true,

  member: makeNoun('a', 'node'),
  ballot: phrase('ballot'),
  ballotPreposition: phrase('in:ballot'),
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
  vote: phrase('vote'),
  shortVote: phrase('vote:short'),
  voted: byVocabulary('voted', 'accepted'),
  phase1: 'Phase 1',
  phase2: 'Phase 2',
  inPhase1: 'in Phase 1',
  inPhase2: 'in Phase 2',

  exampleBallot: '3.n1',
  nameBallot: (label) => `${phrase('ballot')} ${label}`,
  describeEntryBallot: ({ text }) => `${phrase('in ballot')} ${text}`,
  promised: {
    label: 'promised',
    none: 'nothing promised',
    status: 'has promised',
    noneStatus: 'has promised nothing',
    condition: `has promised ${phrase('ballot')}`,
    restart: 'restarts with promise',
  },
  stored: { noun: phrase('vote for:noun'), status: phrase('voted for'), ballot: byVocabulary('vote in', 'accepted with') },
  goals: {
    promises: `promises a ${phrase('ballot')}`,
    votes: byVocabulary('casts a vote', 'accepts a value'),
    votesInBallot: `${phrase('votes for')} a command, ${phrase('in:ballot')} a ${phrase('ballot')}`,
    hasVoted: (entry, slot) => `${describeVote(entry)} in slot ${slot}`,
  },
  records: { promise: 'promise', vote: phrase('vote'), votes: phrase('votes') },
  rules: { lease: 'Q3', staleRead: 'Q5', lostDisk: 'D8', oneChangeAtATime: 'M7' },

  colorLegend: `color: ${byVocabulary('ballot owner', 'proposer')}`,
  gapAction: 'Make a gap',
  noopsLabel: 'Slots filled with a no-op',
  phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the open slots are chosen',
  electionHint: 'The node asks the others for promises, and must adopt the values that they report.',
  diskFull: 'what it would promise cannot be written',
  diskEmptied: `its promises and ${phrase('votes')} are lost`,
}));

function describeVote(entry: string | null): string {
  return `has ${entry === null ? phrase('voted') : `${phrase('voted for')} ${entry}`}`;
}

const oneValueUiStrings = perVocabulary((): ProtocolUiStrings => ({
  ...paxosUiStrings(),
  title: 'Paxos for one value',
  shortTitle: 'One value',
  member: makeNoun('an', 'acceptor'),
  storyId: 'one-phase',
  onlySlot: ONE_VALUE_SLOT,
  goals: { ...paxosUiStrings().goals, hasVoted: describeVote },
  settingLabels: { nodes: 'Acceptors', electionTimeoutMicros: 'Proposer timeout' },
  entry: 'value',
  anEntry: 'a value',
  entries: 'values',
  phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the value is chosen',
}));

const ONE_VALUE_SETTINGS: readonly ConfigFieldName[] = ['proposers', 'learners', 'backoff'];

const SETTINGS_FOR_A_LOG: readonly ConfigFieldName[] = [
  'election',
  'preVote',
  'checkQuorum',
  'preferredLeader',
  'thrifty',
  'witnesses',
  'heartbeatMicros',
  'resendMicros',
  'catchUpMicros',
  'window',
  'alpha',
  'batchSize',
  'batchMicros',
  'checkpointEvery',
  'checkpointPolicy',
  'checkpointMode',
  'serialiseMicrosPerKib',
  'checkpointWaitMicros',
  'leaseMicros',
  'followerLeaseMicros',
  'clientRegions',
  ...(Object.keys(CLIENT_FIELDS) as ConfigFieldName[]),
];

const PAXOS_INFO: ProtocolInfo = {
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
    'oneValue',
    ...ONE_VALUE_SETTINGS,
  ],
  supportsPerformanceModel: true,
  supportsLogGaps: true,
  supportsTables: true,
  supportsRuleCode: true,
  terms: PAXOS_TERMS,
  proposalTerms: PROPOSAL_TERMS,
};

const MULTI_PAXOS_MODE: Mode = {
  ...LOG_MODE,
  config: { protocol: 'multi-paxos', oneValue: false },
  unusedSettings: ONE_VALUE_SETTINGS,
  get texts(): ProtocolUiStrings {
    return paxosUiStrings();
  },
  get help(): ProtocolHelp {
    return paxosHelp();
  },
};

const ONE_VALUE_MODE: Mode = {
  id: 'one-value',
  config: { protocol: 'multi-paxos', oneValue: true },
  unusedSettings: SETTINGS_FOR_A_LOG,
  hasLog: false,
  hasClients: false,
  hasLeader: false,
  hasProposers: true,
  hasMembershipChanges: false,
  hasProtocolChoice: false,
  hasScriptedStory: false,
  board: 'roles',
  views: { both: 'Nodes and diagram', cluster: 'Nodes', log: 'Acceptors', 'space-time': 'Space–time diagram' },
  newRun: { description: 'Three acceptors and two proposers.', scenarioId: 'two-proposers' },
  guidePage: 'one-value',
  get texts(): ProtocolUiStrings {
    return oneValueUiStrings();
  },
  get help(): ProtocolHelp {
    return oneValueHelp();
  },
};

export const PAXOS_DEFINITION: ProtocolDefinition<MultiPaxos> = {
  info: PAXOS_INFO,
  modes: { log: MULTI_PAXOS_MODE, oneValue: ONE_VALUE_MODE },
  messages: PAXOS_MESSAGE_METADATA,
  records: PAXOS_RECORD_FORMAT,
};

declare module '../../core/sim/protocol-registry.ts' {
  interface RuleSwitchesByProtocol {
    readonly 'multi-paxos': PaxosRuleSwitch;
  }
}
