// Finds out whether the replies have stopped, and why.
import type { NodeId } from '../../../base/index.ts';
import { maxLinkDelay } from '../../sim/cluster/regions.ts';
import { configuredQuorumSize } from '../../sim/config/quorums.ts';
import { nodeStateReaderOf } from '../../sim/protocol/reader.ts';
import type { AnyWorld } from '../../sim/types.ts';
import { listFollowingMembers } from '../../sim/working-leader.ts';
import { LOAD_BIN_MICROS, type LoadBin } from './load-bin.ts';
import type { LoadReport, OutageCause } from './load-report.ts';
import { TREND_BINS } from './steady-state.ts';
import { SATURATED } from './utilization.ts';

/** Whether a majority of the nodes is up and connected to one of them. Otherwise elections fail whatever their timeout is. */
export const canElect = (world: AnyWorld): boolean =>
  world.nodes.some(({ id }) => {
    const reached = world.nodes.filter((other) => other.status === 'up' && !world.isCut(id, other.id) && !world.isCut(other.id, id));
    return reached.length >= configuredQuorumSize(world.config, 'phase1', world.nodes.length);
  });

const isMostlyStranded = ({ waiting, stranded }: LoadBin): boolean => stranded >= 0.8 * waiting;

function hasHardlyAnyReply(bins: readonly LoadBin[]): boolean {
  const { waiting, offered, done } = bins.at(-1)!;
  return waiting > 0 && done <= 0.2 * Math.max(offered, bins.at(-2)?.done ?? 0);
}

/** Whether hardly any command got a reply in the last bin, and most were not at a working leader. */
export function hasLostLeader(bins: readonly LoadBin[]): boolean {
  return hasHardlyAnyReply(bins) && isMostlyStranded(bins.at(-1)!);
}

/** Whether commands have had no reply for a second, without an election. Slow replies come in bursts, so the pause must also be much longer than any before. */
export function isStalled(bins: readonly LoadBin[], hasStableLeader: boolean): boolean {
  let [pause, longestPause] = [0, 0];
  for (const { waiting, done, leader } of bins) {
    if (waiting > 0 && done === 0 && (leader.absent === 0 || !hasStableLeader)) {
      pause++;
      continue;
    }
    longestPause = Math.max(longestPause, pause);
    pause = 0;
  }
  return pause >= Math.max(TREND_BINS, 2 * longestPause);
}

/** Returns the last node of the fastest quorum, if it had unsynced records throughout the bin. */
function findAwaitedDisk({ nodes }: LoadBin, leaderId: NodeId, world: AnyWorld): NodeId | null {
  const leader = world.node(leaderId);
  const unsyncedAt = (id: NodeId): number => (world.node(id).disk.sync === null ? 0 : nodes[id - 1]!.meanUnsynced);
  const quorum = configuredQuorumSize(world.config, 'phase2', nodeStateReaderOf(world).members(leader.node).length);
  const last = listFollowingMembers(world, leader).sort((a, b) => unsyncedAt(a) - unsyncedAt(b))[quorum - 1]!;
  return unsyncedAt(last) >= 1 ? last : null;
}

type Outage = Pick<LoadReport, 'outage' | 'awaitedDisk'>;

function findBusyLeader({ leader }: LoadBin): OutageCause | null {
  if (leader.checkpointing + leader.cpuBusy >= SATURATED.busy)
    return leader.checkpointing > leader.cpuBusy ? 'blocking-checkpoints' : 'cpu';
  if (leader.cardBusy >= SATURATED.busy) return 'card';
  return leader.linksBusy >= SATURATED.busy ? 'links' : null;
}

function findOtherCause(bins: readonly LoadBin[], world: AnyWorld): OutageCause | null {
  const last = bins.at(-1)!;
  if (bins.length < TREND_BINS) return isMostlyStranded(last) ? 'stranded' : null;
  // Whether the commands wait for the dropped messages depends on their type and link, so the step names only the fault.
  if (world.network.standingLosses.length > 0) return null;
  // A command crosses four links.
  if (4 * maxLinkDelay(world.config) >= TREND_BINS * LOAD_BIN_MICROS) return 'delay';
  if (world.config.lossPpm > 0) return 'loss';
  if (isMostlyStranded(last)) return 'stranded';
  // The retries can have begun in the last bin.
  return bins.slice(-2).some(({ leader }) => leader.windowUsed === 0) ? 'retry' : null;
}

/**
 * `bins` are those of a stall, or one bin of an outage that began with the loss of the leader. Clients that wait for a slow leader time out and
 * try other nodes, so the leader's own waits come first.
 */
export function explainOutage(bins: readonly LoadBin[], world: AnyWorld): Outage {
  const last = bins.at(-1)!;
  if (last.leaderId === null) return { outage: 'no-leader', awaitedDisk: null };
  if (last.leader.absent > 0 && isMostlyStranded(last)) return { outage: 'stranded', awaitedDisk: null };
  const busyLeader = findBusyLeader(last);
  if (busyLeader !== null) return { outage: busyLeader, awaitedDisk: null };
  const awaitedDisk = findAwaitedDisk(last, last.leaderId, world);
  return { outage: awaitedDisk === null ? findOtherCause(bins, world) : 'disks', awaitedDisk };
}

/** Whether an outage that began without a leader goes on with one, for a known reason. */
export function outlastsElection(report: LoadReport | null, bins: readonly LoadBin[], world: AnyWorld): boolean {
  const last = bins.at(-1)!;
  if (report?.outage !== 'no-leader' && report?.outage !== 'stranded') return false;
  return hasHardlyAnyReply(bins) && last.leader.absent === 0 && explainOutage([last], world).outage !== null;
}
