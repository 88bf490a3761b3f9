// Names what limits the throughput. From the measured waits, it estimates the gain of doubling each resource, and names the largest.
// `tools/search/limits` checks the result by making those changes.
import type { NodeId } from '../../../base/index.ts';
import { configuredQuorumSize } from '../../sim/quorums.ts';
import { windowOf } from '../../sim/node-settings.ts';
import type { AnyWorld, WorldConfig } from '../../sim/types.ts';
import { meanOver, perSecondOver, sumForNode, sumOver, type LeaderLoad, type LoadBin } from './load-bin.ts';
import type { LoadLimit } from './load-report.ts';

/** Doubling one resource at best doubles the throughput. */
const MAX_GAIN = 2;
/** A resource is named as a limit only if doubling it is estimated to multiply the throughput by at least this factor. */
const MIN_GAIN = 1.15;
/** A second limit is named if its estimated increase in throughput is at least this share of the first one's. */
const CLOSE_SHARE = 0.65;
/** Fewer replies than this say nothing about a limit, unless elections prevent them. */
const MIN_REPLIES = 6;
/** A resource that is busy for this share of the time has a standing queue. */
const SATURATED = 0.95;
/** A window frees several slots at once, so it limits the throughput even if it is full for only this share of the time. */
const FULL_WINDOW = 0.6;

type SerialResource = Extract<LoadLimit, 'disks' | 'cpu' | 'card' | 'links'>;

/** Returns the node whose disk completes the fastest quorum, among the nodes that take part in the writes. */
export function findDecidingNode(bins: readonly LoadBin[], config: WorldConfig): NodeId | null {
  const ids = bins.at(-1)!.nodes.map((_, i) => i + 1);
  const mostWritten = Math.max(...ids.map((id) => sumForNode(bins, id, 'written')));
  const waitOf = (id: NodeId): number => sumForNode(bins, id, 'meanUnsynced');
  const writers = ids.filter((id) => mostWritten > 0 && sumForNode(bins, id, 'written') >= mostWritten / 2);
  return writers.sort((a, b) => waitOf(a) - waitOf(b))[configuredQuorumSize(config, 'phase2', ids.length) - 1] ?? writers.at(-1) ?? null;
}

/** Returns a share of the time in which there was a leader. */
function leaderShare(bins: readonly LoadBin[], figure: keyof LeaderLoad): number {
  const present = sumOver(bins, ({ leader }) => 1 - leader.absent);
  return present === 0 ? 0 : sumOver(bins, ({ leader }) => leader[figure]) / present;
}

/** Returns how busy each resource was that serves one command at a time. */
function measureUtilization(bins: readonly LoadBin[], deciding: NodeId | null): Readonly<Record<SerialResource, number>> {
  return {
    disks: deciding === null ? 0 : sumForNode(bins, deciding, 'diskBusy') / bins.length,
    cpu: leaderShare(bins, 'cpuBusy'),
    card: leaderShare(bins, 'cardBusy'),
    links: leaderShare(bins, 'linksBusy'),
  };
}

/** Whether commands waited all the time, for the window or for one resource. */
export function isSaturated(bins: readonly LoadBin[], config: WorldConfig): boolean {
  const utilization = measureUtilization(bins, findDecidingNode(bins, config));
  return leaderShare(bins, 'windowFull') >= FULL_WINDOW || Math.max(...Object.values(utilization)) >= SATURATED;
}

/** Returns the factor by which the throughput would grow without elections, as far as the clients want more. */
function estimateElectionGain(bins: readonly LoadBin[], config: WorldConfig): number {
  const done = perSecondOver(bins, (bin) => bin.done);
  if (config.load === 'open') return perSecondOver(bins, (bin) => bin.offered) / done;
  // Every reply may have waited for an election, so the fastest one can understate what the clients would get.
  const fastest = Math.min(...bins.flatMap(({ fastestMicros }) => fastestMicros ?? []));
  const undisturbed = (config.clients * 1_000_000) / (fastest + config.thinkMicros);
  return done === 0 ? Infinity : Math.max(undisturbed / done, 1 / meanOver(bins, ({ leader }) => 1 - leader.absent));
}

function estimateGains(bins: readonly LoadBin[], world: AnyWorld): Partial<Record<LoadLimit, number>> {
  const { config } = world;
  const deciding = findDecidingNode(bins, config);
  const utilization = measureUtilization(bins, deciding);
  const resources = Object.keys(utilization) as SerialResource[];
  /** The factor at which the next resource saturates. */
  const headroom = (except?: SerialResource): number =>
    Math.min(MAX_GAIN, ...resources.filter((name) => name !== except).map((name) => 1 / utilization[name]));
  const windowUsed = leaderShare(bins, 'windowUsed');
  const isWindowFull = leaderShare(bins, 'windowFull') >= FULL_WINDOW;
  const isOpenLoop = config.load === 'open' && sumOver(bins, (bin) => bin.unsent) === 0;
  // Open-loop clients that get all their replies gain nothing from a faster cluster.
  const isSatisfied = isOpenLoop && !isSaturated(bins, config);
  // A command circulates through the window if that is full, and otherwise through its client.
  const circulating = isWindowFull ? windowOf(world) : config.load === 'closed' ? config.clients : meanOver(bins, (bin) => bin.waiting);
  const slots = deciding === null ? 0 : sumForNode(bins, deciding, 'written');
  const commandsPerSlot = Math.min(config.batchSize, Math.max(1, sumOver(bins, (bin) => bin.done) / Math.max(1, slots)));
  const atDisk = deciding === null ? 0 : (sumForNode(bins, deciding, 'meanUnsynced') / bins.length) * (isWindowFull ? 1 : commandsPerSlot);
  // Closed-loop clients save only the time that they wait for a slot.
  const windowGain = config.load === 'closed' ? 1 / (1 - leaderShare(bins, 'meanQueued') / config.clients) : isWindowFull ? MAX_GAIN : 1;
  const gainOf = (name: SerialResource): number => {
    if (isSatisfied) return 1;
    if (utilization[name] >= SATURATED) return headroom(name);
    // The share of a command's time is measured only at the disks. For the other resources, it is a rough estimate from their utilization.
    const timeShare = name === 'disks' ? Math.min(1, atDisk / circulating) : (utilization[name] * utilization[name]) / 2;
    return Math.min(headroom(name), 1 / (1 - timeShare / 2));
  };
  return {
    window: Math.min(headroom(), windowGain),
    // More clients fill the rest of the window and of its batches.
    clients: isWindowFull ? 1 : Math.min(headroom(), config.batchSize / commandsPerSlot / windowUsed),
    ...Object.fromEntries(resources.map((name) => [name, gainOf(name)])),
  };
}

/** Whether leaders are elected, and then last only while proposals stand in for their heartbeats. More clients can end such elections. */
const dependsOnTraffic = (bins: readonly LoadBin[], { heartbeatMicros, electionTimeoutMicros }: WorldConfig): boolean =>
  heartbeatMicros > electionTimeoutMicros && meanOver(bins, ({ leader }) => leader.absent) < 0.8;

/** `hasElections` if elections have recurred during the bins. */
export function findLimits(bins: readonly LoadBin[], world: AnyWorld, hasElections: boolean): LoadLimit[] {
  const hasReplies = sumOver(bins, (bin) => bin.done) >= MIN_REPLIES;
  const gains = {
    ...(hasReplies && estimateGains(bins, world)),
    ...(hasElections && { elections: estimateElectionGain(bins, world.config) }),
  };
  const [best, second] = (Object.entries(gains) as [LoadLimit, number][])
    .filter(([, gain]) => gain >= MIN_GAIN)
    .sort((a, b) => b[1] - a[1]);
  if (best === undefined) return [];
  if (best[0] === 'elections' && hasReplies && dependsOnTraffic(bins, world.config)) return ['elections', 'clients'];
  return second !== undefined && second[1] - 1 >= CLOSE_SHARE * (best[1] - 1) ? [best[0], second[0]] : [best[0]];
}
