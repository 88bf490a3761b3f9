// How busy the resources of a cluster were over some bins, and how the replies compare with the clients' rate.
import type { NodeId } from '../../../base/index.ts';
import { configuredQuorumSize } from '../../sim/config/quorums.ts';
import type { WorldConfig } from '../../sim/types.ts';
import { LOAD_BIN_MICROS, type LeaderLoad, type LoadBin } from './load-bin.ts';
import type { LoadLimit } from './load-report.ts';

/** A resource that serves one command at a time. */
export type SerialResource = Extract<LoadLimit, 'disks' | 'cpu' | 'card' | 'links'>;

export const SERIAL_RESOURCES: readonly SerialResource[] = ['disks', 'cpu', 'card', 'links'];

/** The shares of the time for which a resource must be busy, or the window full, to count as saturated. */
interface SaturationLevel {
  readonly busy: number;
  readonly windowFull: number;
}

/** A window frees several slots at once, so it limits the throughput even if it is not always full. */
export const SATURATED: SaturationLevel = { busy: 0.95, windowFull: 0.6 };
export const NEARLY_SATURATED: SaturationLevel = { busy: 0.85, windowFull: 0.35 };
export const FULLY_SATURATED: SaturationLevel = { busy: 0.99, windowFull: 0.8 };

/** The reply rate counts as different from the offered rate beyond this many standard deviations of the random arrivals. */
const SIGNIFICANT_DEVIATIONS = 1.5;

export interface Usage {
  readonly bins: readonly LoadBin[];
  /** The sums of the bins' counts. */
  readonly offered: number;
  readonly unsent: number;
  readonly done: number;
  readonly timeouts: number;
  /** The mean number of commands that open-loop clients offer in this time. */
  readonly expected: number;
  /** The node whose disk completes the fastest quorum, among the nodes that take part in the writes. */
  readonly deciding: NodeId | null;
  /** The mean number of unsynced records on that disk. */
  readonly meanUnsynced: number;
  /** The share of the time for which each resource was busy. */
  readonly busy: Readonly<Record<SerialResource, number>>;
  /** The means over the time in which there was a leader, except `absent`. */
  readonly leader: LeaderLoad;
  readonly commandsPerSlot: number;
}

interface DiskSums {
  readonly id: NodeId;
  written: number;
  unsynced: number;
  busy: number;
}

function findDecidingDisk(bins: readonly LoadBin[], config: WorldConfig): DiskSums | undefined {
  const disks = bins.at(-1)!.nodes.map((_, i): DiskSums => ({ id: i + 1, written: 0, unsynced: 0, busy: 0 }));
  let mostWritten = 0;
  for (const { nodes } of bins)
    for (let i = 0; i < nodes.length; i++) {
      const disk = disks[i]!;
      const node = nodes[i]!;
      disk.written += node.written;
      disk.unsynced += node.meanUnsynced;
      disk.busy += node.diskBusy;
      mostWritten = Math.max(mostWritten, disk.written);
    }
  const writers = disks.filter(({ written }) => written > 0 && written >= mostWritten / 2).sort((a, b) => a.unsynced - b.unsynced);
  return writers[configuredQuorumSize(config, 'phase2', disks.length) - 1] ?? writers.at(-1);
}

function averageLeaderLoad(bins: readonly LoadBin[]): LeaderLoad {
  let present = 0;
  for (const { leader } of bins) present += 1 - leader.absent;
  const mean = (read: (leader: LeaderLoad) => number): number => {
    let sum = 0;
    for (const { leader } of bins) sum += read(leader);
    return present === 0 ? 0 : sum / present;
  };
  return {
    absent: 1 - present / bins.length,
    checkpointing: mean((leader) => leader.checkpointing),
    cpuBusy: mean((leader) => leader.cpuBusy),
    cardBusy: mean((leader) => leader.cardBusy),
    linksBusy: mean((leader) => leader.linksBusy),
    cpuWaitMicros: mean((leader) => leader.cpuWaitMicros),
    cardWaitMicros: mean((leader) => leader.cardWaitMicros),
    linksWaitMicros: mean((leader) => leader.linksWaitMicros),
    windowFull: mean((leader) => leader.windowFull),
    windowUsed: mean((leader) => leader.windowUsed),
    meanQueued: mean((leader) => leader.meanQueued),
  };
}

/** `bins` is not empty. */
export function measureUsage(bins: readonly LoadBin[], config: WorldConfig): Usage {
  let [offered, unsent, done, timeouts] = [0, 0, 0, 0];
  for (const bin of bins) {
    offered += bin.offered;
    unsent += bin.unsent;
    done += bin.done;
    timeouts += bin.timeouts;
  }
  const disk = findDecidingDisk(bins, config);
  const leader = averageLeaderLoad(bins);
  return {
    bins,
    offered,
    unsent,
    done,
    timeouts,
    expected: (config.clients * config.openPerSecond * bins.length * LOAD_BIN_MICROS) / 1_000_000,
    deciding: disk?.id ?? null,
    meanUnsynced: (disk?.unsynced ?? 0) / bins.length,
    busy: { disks: (disk?.busy ?? 0) / bins.length, cpu: leader.cpuBusy, card: leader.cardBusy, links: leader.linksBusy },
    leader,
    commandsPerSlot: Math.min(config.batchSize, Math.max(1, done / (disk?.written ?? 1))),
  };
}

/** Whether commands waited all the time, for the window or for one resource. */
export const isSaturated = ({ busy, leader }: Usage, level = SATURATED): boolean =>
  leader.windowFull >= level.windowFull || Math.max(busy.disks, busy.cpu + leader.checkpointing, busy.card, busy.links) >= level.busy;

/** Compares the replies with the rate of open-loop clients. */
export function compareReplyRateToOffered({ done, expected }: Usage): 'slower' | 'same' | 'faster' {
  if (Math.abs(done - expected) <= SIGNIFICANT_DEVIATIONS * Math.sqrt(expected)) return 'same';
  return done < expected ? 'slower' : 'faster';
}

/** Returns the replies that a saturated cluster would give with full batches, relative to the open load. A growing queue fills the batches. */
export const estimateCapacityRatio = ({ done, expected, commandsPerSlot }: Usage, config: WorldConfig): number =>
  ((done / expected) * config.batchSize) / commandsPerSlot;
