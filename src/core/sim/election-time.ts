// Estimates how long an election takes on a configuration's disks and network. The first page load includes this file.
import type { Micros, NodeId } from '../../base/index.ts';
import type { WorldConfig } from './config.ts';
import { BATTERY_CACHE_SYNC_MICROS } from './disk-fields.ts';
import { configuredQuorumSize } from './quorums.ts';
import { linkDelay } from './regions.ts';
import { repliesBeforeSync } from './unsafe-config.ts';

export interface ElectionTime {
  /** The fsync of the candidate, and then that of the node that completes its quorum. */
  readonly fsyncMicros: Micros;
  /** The round trip between the candidate and the node that completes its quorum. */
  readonly networkMicros: Micros;
}

/** A candidate waits for a random time between one and two election timeouts. */
const MEAN_WAIT_IN_TIMEOUTS = 1.5;

export const totalMicrosOf = ({ fsyncMicros, networkMicros }: ElectionTime): Micros => fsyncMicros + networkMicros;

const sortByTotal = (times: readonly ElectionTime[]): ElectionTime[] => times.toSorted((a, b) => totalMicrosOf(a) - totalMicrosOf(b));

/** Returns the time for which a node's replies wait for its disk, without jitter and transfer time. */
function syncWaitOf(config: WorldConfig, node: NodeId): Micros {
  if (repliesBeforeSync(config)) return 0;
  return config.battery ? BATTERY_CACHE_SYNC_MICROS : (config.nodeSyncMicros[node - 1] ?? config.syncMicros);
}

/** Returns the time of the median candidate among the initial members, if they are all running. */
export function estimateElectionTime(config: WorldConfig): ElectionTime {
  const nodes = Array.from({ length: config.nodes }, (_, index) => index + 1);
  const quorum = configuredQuorumSize(config, 'phase1');
  const timeOfReply = (candidate: NodeId, node: NodeId): ElectionTime => ({
    fsyncMicros: syncWaitOf(config, candidate) + (node === candidate ? 0 : syncWaitOf(config, node)),
    networkMicros: node === candidate ? 0 : 2 * linkDelay(config, candidate, node),
  });
  const timeOfQuorum = (candidate: NodeId): ElectionTime => sortByTotal(nodes.map((node) => timeOfReply(candidate, node)))[quorum - 1]!;
  return sortByTotal(nodes.map(timeOfQuorum))[nodes.length >> 1]!;
}

/** Whether a candidate usually times out before a quorum can reply. */
export const isElectionTimeoutTooShort = (config: WorldConfig): boolean =>
  !config.oneValue && totalMicrosOf(estimateElectionTime(config)) > MEAN_WAIT_IN_TIMEOUTS * config.electionTimeoutMicros;
