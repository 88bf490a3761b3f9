// Estimates how long an election takes among the nodes that are running and connected. The first page load includes this file.
import type { Address, Micros, NodeId } from '../../../base/index.ts';
import { nodesWithRole } from '../../../consensus/index.ts';
import type { AnySimNode, WorldConfig } from '../types.ts';
import { BATTERY_CACHE_SYNC_MICROS, syncLatencyOf } from './disk-speeds.ts';
import { configuredQuorumSize, isConfiguredWitness } from './quorums.ts';
import { linkDelay } from '../cluster/regions.ts';
import { repliesBeforeSync } from './unsafe-config.ts';

/** What decides the time of an election. A frame has these fields. */
export interface ElectionConditions {
  readonly config: WorldConfig;
  readonly nodes: readonly { readonly id: NodeId; readonly status: AnySimNode['status'] }[];
  readonly cuts: readonly (readonly [Address, Address])[];
  /** Defaults to the initial members. */
  readonly members?: readonly NodeId[];
}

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
  return config.battery ? BATTERY_CACHE_SYNC_MICROS : syncLatencyOf(config, node);
}

/** Returns the time of the median candidate among those that reach a quorum, or undefined if none does. */
function estimateElectionTime(conditions: ElectionConditions): ElectionTime | undefined {
  const { config, nodes, cuts, members = Array.from({ length: config.nodes }, (_, index) => index + 1) } = conditions;
  const quorum = configuredQuorumSize(config, 'phase1', members.length);
  const isUp = (node: NodeId): boolean => nodes.some(({ id, status }) => id === node && status === 'up');
  const isLinked = (a: NodeId, b: NodeId): boolean => a === b || !cuts.some((link) => link.includes(a) && link.includes(b));
  const timeOfReply = (candidate: NodeId, node: NodeId): ElectionTime => ({
    fsyncMicros: syncWaitOf(config, candidate) + (node === candidate ? 0 : syncWaitOf(config, node)),
    networkMicros: node === candidate ? 0 : 2 * linkDelay(config, candidate, node),
  });
  const candidates = config.oneValue && config.proposers > 0 ? nodesWithRole(config, 'proposer') : members;
  const times = candidates
    .filter((candidate) => isUp(candidate) && !isConfiguredWitness(config, candidate))
    .flatMap((candidate) => {
      const reached = members.filter((node) => isUp(node) && isLinked(candidate, node));
      return sortByTotal(reached.map((node) => timeOfReply(candidate, node)))[quorum - 1] ?? [];
    });
  return sortByTotal(times)[times.length >> 1];
}

/** Returns the time of an election if a candidate usually times out before a quorum can reply, and otherwise null. */
export function findSlowElection(conditions: ElectionConditions): ElectionTime | null {
  const { oneValue, byHand, electionTimeoutMicros } = conditions.config;
  if (oneValue && byHand) return null; // Proposers then set no timers (rule V4).
  const time = estimateElectionTime(conditions);
  return time !== undefined && totalMicrosOf(time) > MEAN_WAIT_IN_TIMEOUTS * electionTimeoutMicros ? time : null;
}

export const isElectionTimeoutTooShort = (conditions: ElectionConditions): boolean => findSlowElection(conditions) !== null;
