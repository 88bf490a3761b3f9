// The table of configuration fields: description, unit, range, default, scenario option name, and whether the field can change in a running
// world (as a journaled input). All other code that depends on the fields is derived from this table.
import { CLIENT_FIELDS } from './client-fields.ts';
import { DISK_FIELDS } from './disk-fields.ts';
import {
  labelWithCheckpointTerm,
  enumFieldSpec,
  countFieldSpec,
  booleanFieldSpec,
  microsFieldSpec,
  ppmFieldSpec,
  fieldGroup,
  type ConfigFieldSpec,
} from './field-spec.ts';
import { MAX_INITIAL_NODES, MAX_TOTAL_NODES, MAX_WINDOW } from './node-limits.ts';
import { REGION_FIELDS } from './region-fields.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES } from '../protocol/protocol-registry.ts';

const CLUSTER_FIELDS = fieldGroup('cluster', {
  seed: {
    ...countFieldSpec(0, 4_294_967_295, 42),
    option: 'seed',
    label: 'Seed',
    description: 'Determines every random choice in the run.',
    live: false,
  },
  protocol: {
    ...enumFieldSpec(PROTOCOL_NAMES, DEFAULT_PROTOCOL),
    option: 'protocol',
    label: 'Protocol',
    description: 'The consensus protocol. The network, disks, clients and faults are the same for every protocol.',
    live: false,
    added: { version: 4 },
  },
  nodes: {
    ...countFieldSpec(1, MAX_INITIAL_NODES, 5),
    label: 'Nodes',
    description: 'The number of nodes in the cluster. By default, a quorum is a majority of the nodes.',
    live: false,
  },
  election: {
    ...enumFieldSpec(['eager', 'lazy', 'basic', 'ble'], 'eager'),
    option: 'election',
    label: 'Election',
    description:
      'Eager: a follower starts an election when it times out. Lazy: the first request starts Phase 1. Basic: every command runs both phases. BLE (ballot leader election): the highest-ranked node that can reach a quorum leads.',
    live: false,
  },
  electionTimeoutMicros: {
    ...microsFieldSpec(5_000, 10_000_000, 200_000),
    option: 'timeout',
    label: 'Election timeout',
    description: 'T: a follower starts an election after a random time between T and 2T without hearing from a leader.',
  },
  preVote: {
    ...booleanFieldSpec(true),
    option: 'pre-vote',
    label: 'Pre-vote',
    description:
      'Before starting an election, a node checks that a quorum would promise. Off: a node that receives no messages keeps deposing leaders.',
    part: 'Pre-vote and check quorum',
    added: { version: 4, before: false },
  },
  checkQuorum: {
    ...booleanFieldSpec(true),
    option: 'check-quorum',
    label: 'Check quorum',
    description:
      'A leader steps down after 2T without replies from a quorum. Off: a leader that can send but not receive stays leader indefinitely.',
    part: 'Pre-vote and check quorum',
    added: { version: 4, before: false },
  },
  preferredLeader: {
    ...countFieldSpec(0, 15, 0),
    option: 'preferred-leader',
    label: 'Preferred leader',
    description: 'The number of the node that should lead (0: none). Any other leader transfers leadership to that node.',
    part: 'Leader',
    zero: 'none',
    added: { version: 4 },
  },
  thrifty: {
    ...booleanFieldSpec(false),
    option: 'thrifty',
    label: 'Thrifty',
    description: 'The leader sends an Accept only to the fastest quorum, and to the other nodes only if a reply is missing.',
    part: 'Leader',
    added: { version: 4 },
  },
  quorum1: {
    ...countFieldSpec(0, 9, 0),
    option: 'quorum1',
    label: 'Phase 1 quorum',
    description:
      'The number of promises needed to elect a leader (0: a majority; at most all nodes). Safe only if the two quorum sizes add up to more than the node count.',
    live: false,
    part: 'Quorums',
    zero: 'majority',
    added: { version: 4 },
  },
  quorum2: {
    ...countFieldSpec(0, 9, 0),
    option: 'quorum2',
    label: 'Phase 2 quorum',
    description:
      'The number of nodes that must accept an entry to choose it (0: a majority; at most all nodes). A smaller quorum is faster but needs a larger Phase 1 quorum.',
    live: false,
    part: 'Quorums',
    zero: 'majority',
    added: { version: 4 },
  },
  witnesses: {
    ...countFieldSpec(0, 8, 0),
    option: 'witnesses',
    label: 'Witnesses',
    description:
      'The number of nodes, counting from the last, that store the log but no state. Witnesses never lead or serve reads. n1 is never a witness.',
    live: false,
    part: 'Quorums',
    zero: 'none',
    added: { version: 4 },
  },
  heartbeatMicros: {
    ...microsFieldSpec(1_000, 5_000_000, 50_000),
    option: 'heartbeat',
    label: 'Heartbeat interval',
    description: 'The interval between the leader’s heartbeats.',
  },
  resendMicros: {
    ...microsFieldSpec(2_000, 10_000_000, 60_000),
    option: 'resend',
    label: 'Retry interval',
    description: 'How long a node waits for a reply before resending a message.',
  },
  catchUpMicros: {
    ...microsFieldSpec(1_000, 10_000_000, 25_000),
    option: 'catch-up',
    label: 'Catch-up delay',
    description: 'How long a follower waits for a missing chosen entry before requesting it.',
  },
  window: {
    ...countFieldSpec(1, MAX_WINDOW, 8),
    option: 'window',
    label: 'Window',
    description: 'The maximum number of slots in flight beyond the leader’s commit index.',
  },
  alpha: {
    ...countFieldSpec(1, MAX_WINDOW, 8),
    option: 'alpha',
    label: 'Membership window (α)',
    description:
      'A new configuration takes effect α slots after its own slot. The leader proposes at most α slots beyond the commit index.',
    live: false,
  },
  batchSize: {
    ...countFieldSpec(1, 64, 1),
    option: 'batch',
    label: 'Batch size',
    description: 'The maximum number of commands in one log entry.',
    part: 'Batching',
  },
  batchMicros: {
    ...microsFieldSpec(0, 1_000_000, 0),
    option: 'batch-time',
    label: 'Batch delay',
    description: 'How long the leader waits for a batch to fill.',
    part: 'Batching',
    zero: 'no wait',
  },
  checkpointEvery: {
    ...countFieldSpec(0, 100_000, 50),
    option: 'checkpoint',
    ...labelWithCheckpointTerm((checkpoint) => `${checkpoint} interval`),
    description: 'The number of applied slots between checkpoints (0: never).',
    part: 'Checkpoints',
    zero: 'never',
  },
  checkpointPolicy: {
    ...enumFieldSpec(['own', 'coordinated'], 'own'),
    option: 'checkpoint-policy',
    ...labelWithCheckpointTerm((checkpoint) => `${checkpoint} coordination`),
    description:
      'Own: each node checkpoints and truncates its log independently. Coordinated: the leader picks the slot and tells nodes when to truncate (not in Basic mode, which has no stable leader).',
    part: 'Checkpoints',
  },
  checkpointMode: {
    ...enumFieldSpec(['blocking', 'background', 'idle'], 'background'),
    option: 'checkpoint-mode',
    ...labelWithCheckpointTerm((checkpoint) => `${checkpoint} mode`),
    description:
      'Blocking: the node pauses while it serializes its state. Background: the node keeps running and writes a copy. Idle: like Background, but waits until no entries are being applied.',
    part: 'Checkpoints',
  },
  serialiseMicrosPerKib: {
    ...microsFieldSpec(0, 1_000_000, 1_000),
    option: 'serialise',
    label: 'Serialization time per KiB',
    description: 'The time to serialize or install 1 KiB of a checkpoint.',
    part: 'Checkpoints',
  },
  checkpointWaitMicros: {
    ...microsFieldSpec(1_000, 60_000_000, 400_000),
    option: 'checkpoint-wait',
    ...labelWithCheckpointTerm((checkpoint) => `Maximum ${checkpoint} wait`),
    description:
      'Coordinated: how long the leader waits for slow nodes before truncating with only a quorum. Idle: the maximum delay of a checkpoint.',
    part: 'Checkpoints',
  },
  leaseMicros: {
    ...microsFieldSpec(0, 10_000_000, 0),
    option: 'lease',
    label: 'Leader lease',
    description: 'How long an acknowledged heartbeat blocks other candidates, so that the leader can serve reads locally (0: no leases).',
    live: false,
    part: 'Leases and clocks',
    zero: 'none',
  },
  followerLeaseMicros: {
    ...microsFieldSpec(0, 10_000_000, 0),
    option: 'follower-lease',
    label: 'Follower lease',
    description: 'How long a follower can serve reads after the leader grants it a lease (0: none).',
    live: false,
    part: 'Leases and clocks',
    zero: 'none',
  },
  driftPpm: {
    ...ppmFieldSpec(0, 500_000),
    option: 'drift',
    label: 'Clock drift',
    description: 'The maximum clock rate error, ε. Each node gets a random rate within this bound, and leases allow for the error.',
    live: false,
    part: 'Leases and clocks',
  },
  clockOffsetMicros: {
    ...microsFieldSpec(0, 60_000_000, 0),
    option: 'clock-offset',
    label: 'Clock offset',
    description: 'The maximum initial difference between clocks. The protocol does not depend on synchronized clocks.',
    live: false,
    part: 'Leases and clocks',
  },
  receiveMicros: {
    ...microsFieldSpec(0, 100_000, 0),
    option: 'receive',
    label: 'Receive time per message',
    description: 'CPU time per message received. A node handles one message at a time.',
    part: 'CPU',
  },
  sendMicros: {
    ...microsFieldSpec(0, 100_000, 0),
    option: 'send',
    label: 'Send time per message',
    description: 'CPU time per message sent.',
    part: 'CPU',
  },
  oneValue: {
    ...booleanFieldSpec(false),
    option: 'one-value',
    label: 'One value',
    description: 'The nodes are acceptors that agree on a single value. Any of them can also propose.',
    part: 'One value',
    live: false,
    added: { version: 7 },
  },
  proposers: {
    ...countFieldSpec(0, MAX_TOTAL_NODES - 1, 0),
    option: 'proposers',
    label: 'Separate proposers',
    description: 'The number of further nodes that propose one value but are not acceptors.',
    part: 'One value',
    live: false,
    added: { version: 7 },
  },
  learners: {
    ...countFieldSpec(0, MAX_TOTAL_NODES - 1, 0),
    option: 'learners',
    label: 'Separate learners',
    description: 'The number of further nodes that only learn the chosen value.',
    part: 'One value',
    live: false,
    added: { version: 7 },
  },
  backoff: {
    ...booleanFieldSpec(true),
    option: 'backoff',
    label: 'Backoff',
    description: 'A proposer of one value waits a random, growing time after a failed attempt. Off: it tries again after 1 ms.',
    part: 'One value',
    added: { version: 7 },
  },
});

const NETWORK_FIELDS = fieldGroup('network', {
  delayShape: {
    ...enumFieldSpec(['uniform', 'heavy'], 'uniform'),
    option: 'delay-shape',
    label: 'Delay distribution',
    description: 'Uniform: delays vary only by the jitter. Heavy: most messages are fast, but one in sixteen takes many times longer.',
    part: 'Bandwidth and order',
  },
  bandwidthKibPerSecond: {
    ...countFieldSpec(0, 10_000_000, 0),
    option: 'bandwidth',
    label: 'Link bandwidth (KiB/s)',
    description: 'The bandwidth of each link (0: no limit). Messages queue on the link, so a large checkpoint delays later messages.',
    part: 'Bandwidth and order',
    zero: 'no limit',
  },
  cardKibPerSecond: {
    ...countFieldSpec(0, 10_000_000, 0),
    option: 'card',
    label: 'Node bandwidth (KiB/s)',
    description:
      'A node’s total outgoing bandwidth (0: no limit). The leader sends every command to all followers, so it reaches the limit first.',
    part: 'Bandwidth and order',
    zero: 'no limit',
    added: { version: 4, before: 0 },
  },
  delayMicros: {
    ...microsFieldSpec(10, 5_000_000, 10_000),
    option: 'delay',
    label: 'Delay',
    description: 'The one-way message delay. If regions are set, this is the delay within a region.',
  },
  jitterMicros: {
    ...microsFieldSpec(0, 5_000_000, 2_000),
    option: 'jitter',
    label: 'Jitter',
    description: 'The maximum random variation in message delay, in either direction. Jitter can reorder messages.',
  },
  lossPpm: {
    ...ppmFieldSpec(0),
    option: 'loss',
    label: 'Loss',
    description: 'The percentage of messages that are lost.',
  },
  duplicatePpm: {
    ...ppmFieldSpec(0),
    option: 'duplicates',
    label: 'Duplication',
    description: 'The percentage of messages that are delivered twice.',
  },
  fifo: {
    ...booleanFieldSpec(false),
    option: 'fifo',
    label: 'In-order delivery',
    description: 'Each link delivers messages in the order they were sent.',
    part: 'Bandwidth and order',
  },
  byHand: {
    ...booleanFieldSpec(false),
    option: 'by-hand',
    label: 'Manual delivery',
    description: 'Messages between nodes wait at the receiver until you deliver them. Turning this off delivers all waiting messages.',
  },
  ...REGION_FIELDS,
});

const FIELD_TABLE = { ...CLUSTER_FIELDS, ...NETWORK_FIELDS, ...DISK_FIELDS, ...CLIENT_FIELDS };

export type ConfigFieldTable = typeof FIELD_TABLE;
export type ConfigFieldName = keyof ConfigFieldTable;
export const CONFIG_FIELDS: Readonly<Record<ConfigFieldName, ConfigFieldSpec>> = FIELD_TABLE;
export const CONFIG_FIELD_NAMES = Object.keys(CONFIG_FIELDS) as readonly ConfigFieldName[];
