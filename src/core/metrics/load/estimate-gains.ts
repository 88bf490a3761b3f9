// Estimates from the measured waits by which factor the throughput would grow if a resource were doubled, or a fault repaired.
import type { Micros } from '../../../base/index.ts';
import { repliesBeforeSync } from '../../sim/config/config.ts';
import { syncLatencyOf } from '../../sim/config/disk-speeds.ts';
import { windowOf } from '../../sim/config/node-settings.ts';
import type { AnyWorld, WorldConfig } from '../../sim/types.ts';
import { LOAD_BIN_MICROS, meanOverBins } from './load-bin.ts';
import { hasSlowDisk, type LoadFault } from './load-faults.ts';
import type { LoadLimit, LoadState } from './load-report.ts';
import { estimateCapacityRatio, isSaturated, SATURATED, SERIAL_RESOURCES, type SerialResource, type Usage } from './utilization.ts';

/** Doubling one resource at best doubles the throughput. */
const MAX_GAIN = 2;
/** A smaller gain is within the error of the estimates. */
export const MIN_GAIN = 1.15;

/** The faults that lengthen commands. The gain of a repair is estimated only if one of them is in effect. */
export const SLOWING_FAULTS = ['loss', 'delay', 'blocking-fsync', 'blocking-checkpoints'] as const;
export type SlowingFault = (typeof SLOWING_FAULTS)[number];

export type Gains = Partial<Record<LoadLimit, number>>;

export interface LimitEvidence {
  readonly usage: Usage;
  readonly world: AnyWorld;
  readonly state: LoadState;
  readonly faults: readonly LoadFault[];
}

export const hasFullWindow = ({ leader }: Usage): boolean => leader.windowFull >= SATURATED.windowFull;

const repliesPerMicro = ({ done, bins }: Usage): number => done / bins.length / LOAD_BIN_MICROS;

/**
 * Returns the share of its time that a command spends at the resource, by Little's law. If the window is full, it is the share of a slot's
 * time, because the slots then set the pace.
 */
export function measureWaitShare(name: SerialResource, usage: Usage, world: AnyWorld): number {
  const { config } = world;
  const { bins, commandsPerSlot } = usage;
  const isWindowFull = hasFullWindow(usage);
  const commands = config.load === 'closed' ? config.clients : meanOverBins(bins, (bin) => bin.waiting);
  const shareOf = (waitingSlots: number): number =>
    Math.min(1, waitingSlots / (isWindowFull ? windowOf(world) : commands / commandsPerSlot));
  if (name === 'disks') return shareOf(usage.meanUnsynced);
  // A command waits at the leader before it is replicated, and again before its reply.
  const visits = name === 'links' || isWindowFull ? 1 : 2;
  return shareOf((visits * usage.leader[`${name}WaitMicros`] * repliesPerMicro(usage)) / commandsPerSlot);
}

/** Returns the factor by which the throughput would grow without elections, as far as the clients want more. */
export function estimateElectionGain(usage: Usage, config: WorldConfig): number {
  if (config.load === 'open') return usage.offered / usage.done;
  // Every reply may have waited for an election, so the fastest one can understate what the clients would get.
  const fastest = Math.min(...usage.bins.map(({ latencies }) => latencies[0]?.[0] ?? Infinity));
  const undisturbed = config.clients / (fastest + config.thinkMicros);
  return usage.done === 0 ? Infinity : Math.max(undisturbed / repliesPerMicro(usage), 1 / (1 - usage.leader.absent));
}

/** Returns the factor by which the throughput can grow until a resource saturates. */
function findHeadroom({ busy }: Usage, except?: SerialResource): number {
  let busiest = 0;
  for (const name of SERIAL_RESOURCES) if (name !== except) busiest = Math.max(busiest, busy[name]);
  return 1 / busiest;
}

function estimateResourceGains({ usage, world, state }: LimitEvidence): Gains {
  const { config } = world;
  const { busy, leader, commandsPerSlot } = usage;
  const headroom = (except?: SerialResource): number => Math.min(MAX_GAIN, findHeadroom(usage, except));
  const isWindowFull = hasFullWindow(usage);
  // Twice as many clients halve the time per command, except the time in blocking checkpoints, which become twice as large.
  const withCheckpoints = 1 / ((1 - leader.checkpointing) / 2 + 2 * leader.checkpointing);
  // More clients fill the rest of the window and of its batches.
  const clients = isWindowFull ? 1 : Math.min(headroom(), config.batchSize / commandsPerSlot / leader.windowUsed, withCheckpoints);
  // Open-loop clients that get all their replies gain nothing from a faster cluster, however busy it is.
  // If twice as many overload the leader, their retries can leave less throughput than before.
  if (config.load === 'open' && state === 'keeping-up') return headroom('disks') < MAX_GAIN ? {} : { clients };
  const gainOf = (name: SerialResource): number => {
    const isBusy = busy[name] >= SATURATED.busy;
    if (isBusy && (name === 'disks' || config.load === 'open' || isWindowFull)) return headroom(name);
    // A command's time at a disk is mostly its own fsync, which is halved. Elsewhere it is mostly a queue, which disappears.
    const savedShare = measureWaitShare(name, usage, world) / (name === 'disks' ? 2 : 1);
    return Math.min(headroom(name), 1 / (1 - savedShare));
  };
  // In a closed loop, a larger window removes only the time that commands spend waiting for a free slot.
  const openWindowGain = isWindowFull ? MAX_GAIN : 1;
  const window = Math.min(headroom(), config.load === 'closed' ? 1 / (1 - leader.meanQueued / config.clients) : openWindowGain);
  return { window, clients, disks: gainOf('disks'), cpu: gainOf('cpu'), card: gainOf('card'), links: gainOf('links') };
}

/** Returns the factor by which the throughput would grow if commands only crossed the links and waited for one disk. */
function estimateRepairGain({ usage, world }: LimitEvidence, delayMicros: Micros, syncMicros: Micros, headroom: number): number {
  const { config } = world;
  // With group commit, a record also waits for half of the fsync before its own.
  const diskMicros = repliesBeforeSync(config) || config.battery ? 0 : syncMicros * (config.syncPolicy === 'group' ? 1.5 : 1);
  const slotMicros = 2 * delayMicros + diskMicros + world.nodes.length * (config.sendMicros + config.receiveMicros);
  const demand =
    config.load === 'open'
      ? (config.clients * config.openPerSecond) / 1_000_000
      : config.clients / (slotMicros + 2 * delayMicros + config.thinkMicros);
  const windowCapacity = (windowOf(world) * config.batchSize) / slotMicros;
  return Math.min(headroom, Math.min(demand, windowCapacity) / repliesPerMicro(usage));
}

export function estimateGains(evidence: LimitEvidence, slowing: SlowingFault | undefined): Gains {
  const { usage, world, state, faults } = evidence;
  const { config, header } = world;
  if (config.load === 'open' && state !== 'unstable' && state !== 'keeping-up') {
    // A cluster with capacity to spare only works off an earlier queue, has yet to fill its batches, or has a longer latency than before.
    const canQueueGrow = usage.unsent === 0;
    if (canQueueGrow && !isSaturated(usage)) return {};
    if ((canQueueGrow ? estimateCapacityRatio(usage, config) : usage.done / usage.expected) >= MIN_GAIN) return {};
  }
  const gains = estimateResourceGains(evidence);
  // A slow disk frees the window in bursts, so the mean use of the window understates the load.
  if (config.load === 'open' && state === 'keeping-up') return hasSlowDisk(faults, usage.deciding) ? {} : gains;
  const syncMicros = syncLatencyOf(config, usage.deciding);
  if (hasSlowDisk(faults, usage.deciding)) {
    const headroom = Math.min(findHeadroom(usage, 'disks'), syncMicros / config.syncMicros / usage.busy.disks);
    gains.disks = Math.max(gains.disks!, estimateRepairGain(evidence, config.delayMicros, config.syncMicros, headroom));
  }
  const delayMicros = Math.min(config.delayMicros, header.config.delayMicros);
  if (slowing !== undefined) gains[slowing] = estimateRepairGain(evidence, delayMicros, syncMicros, findHeadroom(usage));
  return gains;
}
