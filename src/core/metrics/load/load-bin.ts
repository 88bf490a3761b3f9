// What is measured about the load in one fixed interval of virtual time.
import type { Address, Micros, NodeId } from '../../../base/units.ts';
import type { LatencyGroup } from './latencies.ts';

/** Bin `n` covers the virtual time from `n × LOAD_BIN_MICROS` up to the next bin. */
export const LOAD_BIN_MICROS: Micros = 250_000;

export interface NodeLoad {
  /** The records that the node has written. */
  readonly written: number;
  /** The completed fsyncs, the records that they have made durable, and their total duration. */
  readonly syncs: number;
  readonly synced: number;
  readonly syncMicros: Micros;
  /** The mean number of unsynced records. */
  readonly meanUnsynced: number;
  /** The share of the time in which the disk did work that records cannot share: an fsync for one record, or a transfer. */
  readonly diskBusy: number;
  /** At the end of the bin, the node's unsynced records, or the chosen slots that it lacks if those are more. 0 if it is not up. */
  readonly backlog: number;
}

/** Shares of the bin's time, from 0 to 1, and means over it. */
export interface LeaderLoad {
  /** No leader could reach a quorum. */
  readonly absent: number;
  /** A blocking checkpoint occupied the leader. That time does not count as `cpuBusy`. */
  readonly checkpointing: number;
  readonly cpuBusy: number;
  readonly cardBusy: number;
  /** The links to enough followers for a quorum were all sending. */
  readonly linksBusy: number;
  /** The mean time for which a new message would have waited for the CPU, the card, and the links to a quorum. */
  readonly cpuWaitMicros: Micros;
  readonly cardWaitMicros: Micros;
  readonly linksWaitMicros: Micros;
  /** A whole batch of requests waited for a slot, and the window had none. */
  readonly windowFull: number;
  /** The mean share of the window that was in use. */
  readonly windowUsed: number;
  /** The mean number of requests that waited while the window had no slot. */
  readonly meanQueued: number;
}

/** `from` or `to` is 0 for all clients together. */
export interface LinkTraffic {
  readonly from: Address;
  readonly to: Address;
  readonly messages: number;
  /** The link's messages in the bins before, back to the last bin without any. */
  readonly earlier: number;
}

export interface CommandCounts {
  /** New commands, including the `unsent` ones. Retries do not count. */
  readonly offered: number;
  /** Commands that a client gave up, because it had too many outstanding. */
  readonly unsent: number;
  /** Replies that clients received. */
  readonly done: number;
  readonly timeouts: number;
}

export interface LoadBin extends CommandCounts {
  /** The latency of the replies. Null if there were none. */
  readonly medianMicros: Micros | null;
  /** In ascending order. */
  readonly latencies: readonly LatencyGroup[];
  /** At the end of the bin, the commands without a reply, and those of them that were last sent to a node other than a working leader. */
  readonly waiting: number;
  readonly stranded: number;
  /** The leader that reaches a quorum at the end of the bin. */
  readonly leaderId: NodeId | null;
  /** The elections that nodes have started. */
  readonly campaigns: number;
  /** The messages that packet loss has dropped. Cut links and nodes that are down do not count. */
  readonly lostMessages: number;
  readonly leader: LeaderLoad;
  /** In the order of the nodes' IDs. */
  readonly nodes: readonly NodeLoad[];
  /** Only the links on which a message was sent. */
  readonly traffic: readonly LinkTraffic[];
}

export const sumOverBins = (bins: readonly LoadBin[], read: (bin: LoadBin) => number): number =>
  bins.reduce((sum, bin) => sum + read(bin), 0);

export const meanOverBins = (bins: readonly LoadBin[], read: (bin: LoadBin) => number): number => sumOverBins(bins, read) / bins.length;

export const perSecondOverBins = (bins: readonly LoadBin[], read: (bin: LoadBin) => number): number =>
  (meanOverBins(bins, read) * 1_000_000) / LOAD_BIN_MICROS;

/** Returns the sum of a node's figure. A node that was added later has none in the earlier bins. */
export const sumForNode = (bins: readonly LoadBin[], node: NodeId, figure: keyof NodeLoad): number =>
  sumOverBins(bins, ({ nodes }) => nodes[node - 1]?.[figure] ?? 0);

/** A node that is cut off campaigns without disturbing the leader, which is no election in this sense. */
export const hasElection = ({ campaigns, leader }: LoadBin): boolean => campaigns > 0 && leader.absent > 0;
