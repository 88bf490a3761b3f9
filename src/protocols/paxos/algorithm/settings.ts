// Cluster and timing settings. All nodes share one object, which is replaced when a setting changes.
import type { Micros, NodeId } from '../../../base/units.ts';
import type { QuorumSettings } from '../../common/quorums.ts';
import type { PaxosSwitchName } from './switches.ts';

/** The set of disabled rules, identified by switch name. */
export type DisabledRules<Name> = Pick<ReadonlySet<Name>, 'has' | 'size'>;

export interface PaxosSettings extends QuorumSettings {
  /** The initial members, in order. Later configurations come from the log (M1). */
  readonly members: readonly NodeId[];
  /** E1, E3, E4, E7: election mode, which determines which node starts Phase 1 and when. */
  readonly election: 'eager' | 'lazy' | 'basic' | 'ble';
  /** T: a follower's election timeout is drawn from [T, 2T). */
  readonly electionTimeoutMicros: Micros;
  /** E5: run a pre-vote before starting an election. */
  readonly preVote: boolean;
  /** E6: a leader steps down if no quorum responds. */
  readonly checkQuorum: boolean;
  /** H3: the node that should lead whenever it can, or 0 for none. */
  readonly preferredLeader: NodeId;
  /** F4: send each Accept to only a quorum. */
  readonly thrifty: boolean;
  readonly heartbeatMicros: Micros;
  /** L6: interval after which an unanswered message is resent. */
  readonly resendMicros: Micros;
  /** Delay before a node requests missing chosen entries. */
  readonly catchUpMicros: Micros;
  /** L4: maximum distance of a new entry from the commit index. Must not exceed α. */
  readonly window: number;
  /** α: maximum distance of any proposal from the commit index. Fixed for the lifetime of the cluster. */
  readonly alpha: number;
  /** B1: maximum commands per entry, and the maximum wait for a batch to fill. */
  readonly batchSize: number;
  readonly batchMicros: Micros;
  /** C3–C5: applied entries between checkpoints; 0 disables checkpoints. */
  readonly checkpointEvery: number;
  readonly checkpointPolicy: 'own' | 'coordinated';
  readonly checkpointMode: 'blocking' | 'background' | 'idle';
  /** Time to serialize one KiB. */
  readonly serialiseMicrosPerKib: Micros;
  /** Maximum time that the leader waits for all checkpoints (C4), or that an idle-time checkpoint is deferred (C5). */
  readonly checkpointWaitMicros: Micros;
  /** Q3, Q4: leader and follower lease durations (0 disables them), and ε, the bound on clock drift. */
  readonly leaseMicros: Micros;
  readonly followerLeaseMicros: Micros;
  readonly driftBoundPpm: number;
  /** Disabled rules. Empty for correct Paxos. */
  readonly broken: DisabledRules<PaxosSwitchName>;
}

/** C4 needs a stable leader, so in Basic mode each node takes its own checkpoints (C3). */
export const usesCoordinatedCheckpoints = (s: Pick<PaxosSettings, 'checkpointPolicy' | 'election'>): boolean =>
  s.checkpointPolicy === 'coordinated' && s.election !== 'basic';
