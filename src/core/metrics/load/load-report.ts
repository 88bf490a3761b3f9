// The state of a cluster under load, with the figures that establish it.
import type { EventNumber, Micros, NodeId } from '../../../base/units.ts';
import type { WorldConfig } from '../../sim/types.ts';
import type { LoadFault } from './load-faults.ts';

/**
 * - `keeping-up`: at least 90% as many commands complete as an open loop offers, or no resource of a closed loop has a standing queue.
 * - `overloaded`: the waiting commands are a standing queue, which grows, remains or is full.
 * - `retrying`: overloaded, and many commands time out.
 * - `draining`: an earlier queue shrinks, although the clients send every command.
 * - `unavailable`: commands wait, and hardly any gets a reply.
 * - `unstable`: elections recur without a new fault.
 */
export type LoadState = 'keeping-up' | 'overloaded' | 'retrying' | 'draining' | 'unavailable' | 'unstable';

/** What more of would raise the throughput, or the fault whose repair would. For `elections`, that is a longer timeout. */
export type LoadLimit =
  | ('disks' | 'window' | 'cpu' | 'card' | 'links' | 'elections' | 'clients')
  | Extract<LoadFault['kind'], 'crash' | 'partition' | 'loss' | 'delay' | 'blocking-fsync' | 'blocking-checkpoints'>;

/**
 * Why commands get no reply: no leader reaches a quorum, most of them were sent to another node, the leader is idle until their clients
 * retry, or they wait for a resource or a fault.
 */
export type OutageCause =
  | 'no-leader'
  | 'stranded'
  | 'retry'
  | Extract<LoadLimit, 'disks' | 'cpu' | 'card' | 'links' | 'loss' | 'delay' | 'blocking-checkpoints'>;

/** The disk that completes the fastest quorum. */
interface DecidingDisk {
  readonly node: NodeId;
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
  /** The latency of a reply in the interval, at most 3% below the median. */
  readonly medianMicros: Micros | null;
  /** The elections that nodes have started in the interval. */
  readonly campaigns: number;
  /** The messages that packet loss has dropped in the interval. */
  readonly lostMessages: number;
  /** The limit with the largest expected gain, and one that is close to it, if any. Empty if the evidence does not suffice. */
  readonly limits: readonly LoadLimit[];
  readonly disk: DecidingDisk | null;
  /** The followers whose backlog has grown large, while a quorum does without them. */
  readonly lagging: readonly NodeId[];
  readonly outage: OutageCause | null;
  /** If the cause of the outage is `disks`, the last node of the fastest quorum. */
  readonly awaitedDisk: NodeId | null;
}

/** The settings in force, as far as the sentences about load name them. */
export interface LoadSetup extends Pick<
  WorldConfig,
  'clients' | 'batchSize' | 'syncPolicy' | 'clientTimeoutMicros' | 'electionTimeoutMicros'
> {
  /** The rate that all open-loop clients together are set to. Null for a closed loop. */
  readonly perSecond: number | null;
  readonly hasReads: boolean;
  /** Whether there are reads that need no log entry. */
  readonly hasUnloggedReads: boolean;
  /** Whether a node's CPU spends time on each message that it receives. */
  readonly hasReceiveCost: boolean;
  /** The number of slots that the leader may have open. `isAlpha` if a larger window setting would not raise it. */
  readonly window: number;
  readonly isAlpha: boolean;
  /** Whether the clients are only the background of the run. */
  readonly isBackground: boolean;
  readonly faults: readonly LoadFault[];
}

export interface LoadChange {
  readonly report: LoadReport;
  readonly setup: LoadSetup;
  /** The number of events after the one that ended the report's interval. */
  readonly event: EventNumber;
  readonly at: Micros;
  /** Set if only the limit or another detail differs from the report before. */
  readonly isUpdate: boolean;
}
