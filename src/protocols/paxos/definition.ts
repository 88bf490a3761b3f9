import type { ProtocolHelp, ProtocolInfo } from '../../core/sim/protocol/protocol-texts.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol/protocol-catalog.ts';
import type { PaxosRuleSwitch } from './algorithm/switches.ts';
import { paxosHelp } from './presentation/paxos-help.ts';
import { PAXOS_MESSAGE_METADATA } from './simulation/messages.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_RECORD_FORMAT } from './simulation/record-format.ts';
import { oneValueTerms, paxosTerms } from './terms.ts';
import type { Terms } from '../../base/index.ts';
import { oneValueHelp } from './presentation/one-value-help.ts';
import { CLIENT_FIELDS } from '../../core/sim/config/client-fields.ts';
import type { ConfigFieldName } from '../../core/sim/config/fields.ts';
import { type Mode, LOG_MODE } from '../../core/sim/protocol/mode.ts';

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
};

const MULTI_PAXOS_MODE: Mode = {
  ...LOG_MODE,
  config: { protocol: 'multi-paxos', oneValue: false },
  storyScenarioId: 'five-chapters',
  loadScenarioId: 'under-load',
  unusedSettings: ONE_VALUE_SETTINGS,
  get terms(): Terms {
    return paxosTerms();
  },
  get help(): ProtocolHelp {
    return paxosHelp();
  },
};

const ONE_VALUE_MODE: Mode = {
  id: 'one-value',
  config: { protocol: 'multi-paxos', oneValue: true },
  storyScenarioId: 'one-phase',
  unusedSettings: SETTINGS_FOR_A_LOG,
  hasLog: false,
  hasClients: false,
  hasLeader: false,
  hasProposers: true,
  hasMembershipChanges: false,
  hasProtocolChoice: false,
  hasScriptedStory: false,
  board: 'roles',
  views: {
    both: 'Nodes and diagram',
    records: 'Nodes and records',
    cluster: 'Nodes',
    log: 'Acceptors',
    'space-time': 'Space–time diagram',
  },
  newRun: { description: 'Three acceptors and two proposers.', scenarioId: 'two-proposers' },
  guidePage: 'first-steps/paxos-for-one-value',
  get terms(): Terms {
    return oneValueTerms();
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

declare module '../../core/sim/protocol/protocol-registry.ts' {
  interface RuleSwitchesByProtocol {
    readonly 'multi-paxos': PaxosRuleSwitch;
  }
}
