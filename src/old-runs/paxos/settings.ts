import type { Micros } from '../../base/units.ts';
import type { QuorumSettings } from '../../consensus/quorums.ts';
import type { CommonSettings, DisabledRules } from '../../consensus/settings.ts';

export interface PaxosSettings extends CommonSettings, QuorumSettings {
  /** Rules E1, E3, E4, E7: election mode, which determines which node starts Phase 1 and when. */
  readonly election: 'eager' | 'lazy' | 'basic' | 'ble';
  /** Rule F4: send each Accept to only a quorum. */
  readonly thrifty: boolean;
  /** Delay before a node requests missing chosen entries. */
  readonly catchUpMicros: Micros;
  /** α: maximum distance of any proposal from the commit index. At least `window`, and fixed for the lifetime of the cluster. */
  readonly alpha: number;
  /** Rule B1: maximum wait for a batch to fill. */
  readonly batchMicros: Micros;
  readonly checkpointPolicy: 'own' | 'coordinated';
  /** Maximum time that the leader waits for all checkpoints (rule C4), or that an idle-time checkpoint is deferred (rule C5). */
  readonly checkpointWaitMicros: Micros;
  /** Rule Q4: follower lease duration; 0 disables follower leases. */
  readonly followerLeaseMicros: Micros;
  /** Disabled rules. Empty for correct Paxos. */
  readonly broken: DisabledRules<string>;
}

/** Coordinated checkpoints (rule C4) need a stable leader, so in Basic Paxos mode each node takes its own (rule C3). */
export const usesCoordinatedCheckpoints = (s: Pick<PaxosSettings, 'checkpointPolicy' | 'election'>): boolean =>
  s.checkpointPolicy === 'coordinated' && s.election !== 'basic';
