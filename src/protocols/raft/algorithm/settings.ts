// What a server is told about the cluster and its own timing: the settings of Multi-Paxos that mean something here. And the rules that can be
// turned off, to see which check notices.
import type { Settings, Broken } from '../../paxos/algorithm/settings.ts';

export type RaftSettings = Pick<
  Settings,
  | 'members'
  /** RE1: a time-out is drawn from [T, 2T). */
  | 'electionTimeoutMicros'
  | 'heartbeatMicros'
  | 'resendMicros'
  /** RE6. */
  | 'preVote'
  /** RE7, RE8. */
  | 'checkQuorum'
  /** RL1: entries that a leader may have open, and commands in one entry at most. */
  | 'window'
  | 'batchSize'
  /** RS1: a snapshot every so many applied entries (0: none). */
  | 'checkpointEvery'
  | 'checkpointMode'
  | 'serialiseMicrosPerKib'
  /** RR2: how long a lease lasts (0: none), and the bound on a clock's rate. */
  | 'leaseMicros'
  | 'driftBoundPpm'
  /** RT4. */
  | 'preferredLeader'
> & {
  /** Rules turned off. Empty in a world that claims to be Raft. */
  readonly broken: Broken<RaftSwitch>;
};

/** Name → what is broken, in one sentence. */
export const RAFT_SWITCHES = {
  'vote-twice': 'A server votes again in a term in which it has voted (rule RE3 off).',
  'any-log': 'A server votes for a candidate whose log is behind its own (rule RE4 off).',
  'no-consistency-check': 'A server takes entries without looking at the one before them (rule RL3 off).',
  'commit-earlier-terms':
    'A new leader appends no entry of its own, and commits entries of earlier terms once a majority holds them (rule RC2 off).',
  'read-without-quorum': 'A leader answers a read without asking a majority whether it still leads (rule RR1 off).',
  'no-joint-consensus': 'A leader changes several members in one step, without a joint configuration (rule RM3 off).',
  'overlapping-changes': 'A leader begins a change of members before the last one is committed (rule RM4 off).',
  'change-before-commit': 'A new leader changes the members before it has committed an entry of its own term (rule RM5 off).',
  'lease-after-transfer': 'A leader still answers reads under its lease after it has sent TimeoutNow (rule RT3 off).',
} as const;

export type RaftSwitch = keyof typeof RAFT_SWITCHES;
