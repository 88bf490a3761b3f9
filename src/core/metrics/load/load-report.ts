// The state of a cluster under load, with the figures that establish it.
import type { EventNumber, Micros, NodeId } from '../../../base/units.ts';
import type { WorldConfig } from '../../sim/types.ts';

/**
 * - `keeping-up`: an open loop gets replies at its rate, or no resource of a closed loop has a standing queue.
 * - `overloaded`: a resource has a standing queue, which grows or is full.
 * - `retrying`: overloaded, and many commands time out.
 * - `draining`: an earlier queue shrinks.
 * - `unavailable`: commands wait, and hardly any gets a reply.
 * - `unstable`: elections recur without a new fault.
 */
export type LoadState = 'keeping-up' | 'overloaded' | 'retrying' | 'draining' | 'unavailable' | 'unstable';

/** What more of would raise the throughput. For `elections`, that is a longer timeout. */
export type LoadLimit = 'disks' | 'window' | 'cpu' | 'card' | 'links' | 'elections' | 'clients';

/** Why commands get no reply: no leader reaches a quorum, or most of them were sent to another node. */
export type OutageCause = 'no-leader' | 'stranded';

/** The disk that completes the fastest quorum. */
interface DecidingDisk {
  readonly syncMicros: Micros;
  readonly recordsPerSync: number;
}

export interface LoadReport {
  readonly state: LoadState;
  /** The interval in which the figures were measured. */
  readonly from: Micros;
  readonly to: Micros;
  /** Commands per second. Retries are not offered again. */
  readonly offered: number;
  readonly unsent: number;
  readonly done: number;
  readonly timeouts: number;
  /** The commands without a reply, at the start and at the end of the interval. */
  readonly waitingBefore: number;
  readonly waiting: number;
  /** The median of the bins' median latencies. */
  readonly medianMicros: Micros | null;
  /** The elections that nodes have started in the interval. */
  readonly campaigns: number;
  /** The messages that packet loss has dropped in the interval. 0 if they are a negligible share. */
  readonly lostMessages: number;
  /** The limit with the largest expected gain, and one that is close to it, if any. Empty if the evidence does not suffice. */
  readonly limits: readonly LoadLimit[];
  readonly disk: DecidingDisk | null;
  /** The followers whose backlog has grown large, while a quorum does without them. */
  readonly lagging: readonly NodeId[];
  readonly outage: OutageCause | null;
}

/** The settings in force, as far as the sentences about load name them. */
export interface LoadSetup extends Pick<
  WorldConfig,
  'clients' | 'batchSize' | 'syncPolicy' | 'clientTimeoutMicros' | 'electionTimeoutMicros'
> {
  /** The rate that all open-loop clients together are set to. Null for a closed loop. */
  readonly perSecond: number | null;
  readonly hasReads: boolean;
  /** Whether a node's CPU spends time on each message that it receives. */
  readonly hasReceiveCost: boolean;
  /** The number of slots that the leader may have open. `isAlpha` if a larger window setting would not raise it. */
  readonly window: number;
  readonly isAlpha: boolean;
  /** Whether the clients are only the background of the run. */
  readonly isBackground: boolean;
}

export interface LoadChange {
  readonly report: LoadReport;
  readonly setup: LoadSetup;
  /** The number of events after the one that ended the report's interval. */
  readonly event: EventNumber;
  readonly at: Micros;
  /** Set if only the figures or details differ from the report before. */
  readonly isUpdate: boolean;
}
