// The data of the zoomed-out board, which shows rates and queues instead of single messages and entries.
import type { Address, Micros, NodeId, Slot } from '../../../base/units.ts';
import type { LoadLimit } from '../../metrics/load/load-report.ts';

/** One bin of the charts. */
export interface LoadPoint {
  /** Commands per second. `offered` includes the commands that the clients could not send. */
  readonly offered: number;
  readonly done: number;
  /** Null without replies. */
  readonly medianMicros: Micros | null;
  /** Whether commands waited because there was no working leader, or because they had been sent to another node. */
  readonly isOutage: boolean;
}

/** An action of the user or of a scenario. */
export interface ActionMark {
  readonly at: Micros;
  /** Ordered from long to short. */
  readonly wordings: readonly string[];
}

/** The messages in one direction of a link. `from` or `to` is 0 for all clients together. */
export interface MessageStream {
  readonly from: Address;
  readonly to: Address;
  /** A running count of the link's messages, at the start and at the end of each of the last `STREAM_BINS` bins. */
  readonly counts: readonly (readonly [start: number, end: number])[];
}

export const STREAM_BINS = 4;

export interface DiskLoad {
  /** The disk durably stores every slot up to this one. */
  readonly syncedSlot: Slot;
  /** The means of the latest fsyncs, or null if none has completed recently. */
  readonly recentSync: { readonly records: number; readonly micros: Micros } | null;
}

/** A resource of the leader that handles one message at a time. */
export interface ResourceQueue {
  readonly resource: Extract<LoadLimit, 'cpu' | 'card' | 'links'>;
  readonly messages: number;
  /** The share of the last bin in which the resource was busy. Null unless a node has led throughout that bin. */
  readonly busyShare: number | null;
}

/** All counts are 0 without a leader. */
export interface LeaderQueues {
  readonly node: NodeId | null;
  readonly window: number;
  /** The slots that the leader has proposed, and does not know to be chosen. */
  readonly openSlots: number;
  /** The requests that wait for a slot. */
  readonly queued: number;
  /** Only the resources that the settings limit. */
  readonly resources: readonly ResourceQueue[];
}

export interface LoadDiagnosis {
  readonly limits: readonly LoadLimit[];
  /** The nodes whose disks are the limit. A much faster disk is not among them. */
  readonly limitingDisks: readonly NodeId[];
  readonly lagging: readonly NodeId[];
}

export const NO_DIAGNOSIS: LoadDiagnosis = { limits: [], limitingDisks: [], lagging: [] };

export interface LoadFrame {
  /** The range of the charts' time axis. The first of `points` begins at `from`. */
  readonly from: Micros;
  readonly to: Micros;
  /** The complete bins. */
  readonly points: readonly LoadPoint[];
  /** The rates of the last second, or since the last action or sudden change, with the latest latency. Null during the first bin. */
  readonly recent: Omit<LoadPoint, 'isOutage'> | null;
  readonly marks: readonly ActionMark[];
  /** The commands without a reply. */
  readonly waiting: number;
  /** The commands that clients could not send since the run began. */
  readonly unsent: number;
  /** Whether `unsent` has grown in the last second. */
  readonly isLosingCommands: boolean;
  /** Only the links that can carry messages now. */
  readonly streams: readonly MessageStream[];
  readonly messagesPerDot: number;
  /** In the order of the nodes' IDs. */
  readonly disks: readonly DiskLoad[];
  /** Every slot up to this one is chosen, in the global view. */
  readonly chosenSlot: Slot;
  readonly leader: LeaderQueues;
  readonly diagnosis: LoadDiagnosis;
}
