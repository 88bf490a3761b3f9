// Settings that all protocols have in common. Rule IDs are given for Multi-Paxos, then for Raft.
import type { Micros, NodeId } from '../base/index.ts';

/** The set of disabled rules, identified by switch name. */
export type DisabledRules<Name> = Pick<ReadonlySet<Name>, 'has' | 'size'>;

/** All nodes share one settings object, which is replaced when a setting changes. */
export interface CommonSettings {
  /** The run's engine version. It selects the switches in `old-behavior.ts`. */
  readonly engine: number;
  /** Rules M1, RM1: the initial members, in order. Later configurations come from the log. */
  readonly members: readonly NodeId[];
  /** Rules E1, RE1: the base election timeout T. A follower's timeout is drawn from [T, 2T). */
  readonly electionTimeoutMicros: Micros;
  /** Rules E5, RE6: run a pre-vote before starting an election. */
  readonly preVote: boolean;
  /** Rules E6, RE7: a leader steps down if no quorum responds. In Raft, a server with a live leader also denies votes (rule RE8). */
  readonly checkQuorum: boolean;
  /** Rules H3, RT4: the node that should lead whenever it can, or 0 for none. */
  readonly preferredLeader: NodeId;
  readonly heartbeatMicros: Micros;
  /** Interval after which an unanswered message is resent. */
  readonly resendMicros: Micros;
  /** Rules L4, RL1: maximum distance of a new entry from the commit index. */
  readonly window: number;
  /** Rules B1, RL1: maximum commands per entry. */
  readonly batchSize: number;
  /** Rules C3, RS1: applied entries between checkpoints; 0 disables checkpoints. */
  readonly checkpointEvery: number;
  readonly checkpointMode: 'blocking' | 'background' | 'idle';
  /** Time to serialize one KiB. */
  readonly serialiseMicrosPerKib: Micros;
  /** Rules Q3, RR2: leader lease duration (0 disables leases), and ε, the bound on clock drift. */
  readonly leaseMicros: Micros;
  readonly driftBoundPpm: number;
}
