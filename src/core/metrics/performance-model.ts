// A back-of-the-envelope performance model, shown next to measurements. Latency comes from round trips and syncs, and throughput from the
// first resource to saturate. The model makes no prediction where it would have to guess.
import type { Micros } from '../../base/index.ts';
import { repliesBeforeSync, type WorldConfig } from '../sim/config/config.ts';
import { transferMicros, acceptMessageBytes } from '../sim/cluster/sizes.ts';
import { hasRegions } from '../sim/cluster/regions.ts';
import { protocolInfoOf, termsOf } from '../sim/protocol/protocol-catalog.ts';
import { BATTERY_CACHE_SYNC_MICROS } from '../sim/config/disk-speeds.ts';

interface CapacityPrediction {
  /** Time from proposal to commit on an idle cluster. Includes Phase 1 in Basic mode. */
  readonly commitMicros: Micros;
  /** Commands per second with one command outstanding. */
  readonly serialCommandsPerSecond: number;
  /** Commands per second with a full window, limited by the leader's processor and network card, the links and the disks. */
  readonly pipelinedCommandsPerSecond: number;
  /** Messages that the leader sends and receives per command: Accepts, Accepteds, the request and the reply. */
  readonly leaderMessages: number;
}

/** Assumes that a majority is up, the network is stable and lossless, n1 leads, and the fastest quorum decides. */
export function predictCapacity(c: WorldConfig): CapacityPrediction {
  const others = c.nodes - 1;
  const { phase } = decidingVote(c);
  if (c.election === 'basic') {
    // Basic Paxos (rules E4, D1): the candidate syncs its own promise before sending Prepares, and commands run one at a time.
    const commitMicros = Math.round(syncMicros(c, 0) + 2 * phase);
    const serialCommandsPerSecond = 1_000_000 / commitMicros;
    return { commitMicros, serialCommandsPerSecond, pipelinedCommandsPerSecond: serialCommandsPerSecond, leaderMessages: 4 * others + 2 };
  }
  const commitMicros = Math.round(phase);
  const pipelinedCommandsPerSecond = Math.min(windowCapacity(c), processorCapacity(c), networkCapacity(c), diskCapacity(c));
  return { commitMicros, serialCommandsPerSecond: 1_000_000 / commitMicros, pipelinedCommandsPerSecond, leaderMessages: 2 * others + 2 };
}

function windowCapacity(c: WorldConfig): number {
  const { phase, sync } = decidingVote(c);
  return (c.window * c.batchSize * 1_000_000) / (phase + waitMicros(c, sync, (c.window - 1) / phase));
}

/** Predicted metrics under steady load. A field is null if the model makes no prediction. */
export interface SteadyLoadPrediction {
  /** Phase 1 and Phase 2 messages per logged command. `phase2` is null with batching, since it depends on how full batches are. */
  readonly phase1: number | null;
  readonly phase2: number | null;
  readonly perSecond: number | null;
  readonly latencyMicros: Micros | null;
}

const NO_PREDICTION: SteadyLoadPrediction = { phase1: null, phase2: null, perSecond: null, latencyMicros: null };

/** Names a feature of the configuration that the model does not support, or returns null. */
export function findUnmodeledFeature(c: WorldConfig): string | null {
  if (hasRegions(c)) return 'regions';
  if (!protocolInfoOf(c).supportsPerformanceModel) return termsOf(c).title;
  if (c.thrifty) return 'thrifty leaders';
  return c.quorum2 > 0 || (c.quorum1 > 0 && c.election === 'basic') ? 'flexible quorums' : null;
}

/** Predicts steady-load performance from the nodes, network, disks and queueing. Ignores crashes, elections and jitter. */
export function predictSteadyLoad(c: WorldConfig): SteadyLoadPrediction {
  if (findUnmodeledFeature(c) !== null) return NO_PREDICTION;
  const { commitMicros, pipelinedCommandsPerSecond } = predictCapacity(c);
  const closed = c.load === 'closed';
  // Rule B1: a batch never fills if there are fewer clients than its size.
  const batchWaitMicros = closed && c.batchSize > 1 && c.clients < c.batchSize ? c.batchMicros : 0;
  const idleLatency = 2 * c.delayMicros + commitMicros + batchWaitMicros;
  const offeredLoadAt = (latency: Micros): number =>
    closed ? (c.clients * 1_000_000) / (latency + c.thinkMicros) : c.clients * c.openPerSecond;
  const entries = Math.min(pipelinedCommandsPerSecond, offeredLoadAt(idleLatency)) / (c.batchSize * 1_000_000);
  const loadedLatency = idleLatency + (c.election === 'basic' ? 0 : waitMicros(c, decidingVote(c).sync, entries));
  const perSecond = Math.min(pipelinedCommandsPerSecond, offeredLoadAt(loadedLatency));
  // Little's law for closed-loop clients: latency = clients / throughput - think time.
  const latencyMicros = closed && c.clients > 0 ? Math.round((c.clients * 1_000_000) / perSecond) - c.thinkMicros : null;
  const messagesPerPhase = 2 * (c.nodes - 1);
  if (causesRetries(c, perSecond, latencyMicros)) return NO_PREDICTION;
  const grouped = c.groupSize > 1 && c.syncPolicy === 'group' && !c.battery;
  const unpredictable =
    grouped || c.blockingSync || (c.readMode !== 'log' && c.readPercent > 0) || c.lossPpm > 0 || c.delayShape === 'heavy';
  return {
    phase1: c.election === 'basic' ? messagesPerPhase : 0,
    phase2: c.batchSize > 1 ? null : messagesPerPhase,
    perSecond: unpredictable ? null : perSecond,
    latencyMicros: unpredictable ? null : latencyMicros,
  };
}

// Whether latency is high enough to cause retries, whose extra load the model cannot predict. In Basic Paxos, each node proposes a client's
// retry, and a saturated network also carries each resent Accept (rule L6).
function causesRetries(c: WorldConfig, perSecond: number, latencyMicros: Micros | null): boolean {
  if (c.election === 'basic')
    return latencyMicros === null ? perSecond < c.clients * c.openPerSecond : latencyMicros > c.clientTimeoutMicros / 3;
  const open = Math.min(c.window * c.batchSize, c.load === 'closed' ? c.clients : Infinity);
  return perSecond === networkCapacity(c) && (open * 1_000_000) / perSecond > c.resendMicros;
}

/**
 * Returns the time until a quorum has voted (Accept, sync and Accepted), and the sync time of the deciding vote. The quorum may exclude the
 * leader.
 */
function decidingVote(c: WorldConfig): { readonly phase: number; readonly sync: number } {
  const others = c.nodes - 1;
  const needed = c.nodes >> 1;
  const processor = others * c.sendMicros + c.receiveMicros + c.sendMicros + needed * c.receiveMicros;
  const card = (needed + 1) * transferMicros(acceptMessageBytes(1), c.cardKibPerSecond);
  const link = 2 * transferMicros(acceptMessageBytes(1), c.bandwidthKibPerSecond);
  const remoteMicros = 2 * c.delayMicros + processor + card + link;
  const votes = Array.from({ length: c.nodes }, (_, i) => {
    const sync = syncMicros(c, i);
    return { phase: sync + (i === 0 ? 0 : remoteMicros), sync };
  });
  return votes.sort((a, b) => a.phase - b.phase)[needed]!;
}

// Mean wait of a write for the sync in progress: half a sync, scaled by disk utilization. `entries` is a rate per µs.
const waitMicros = (c: WorldConfig, sync: number, entries: number): number =>
  c.syncPolicy === 'each' ? 0 : (sync / 2) * Math.min(1, entries * sync);

/** Sync time for one vote on the node at this zero-based index. */
function syncMicros(c: WorldConfig, nodeIndex: number): number {
  if (repliesBeforeSync(c)) return 0;
  if (c.battery) return BATTERY_CACHE_SYNC_MICROS;
  return (c.nodeSyncMicros[nodeIndex] ?? c.syncMicros) + Math.floor(transferMicros(acceptMessageBytes(1), c.diskKibPerSecond));
}

// Heartbeats and their replies use part of the leader's processor time.
function processorCapacity(c: WorldConfig): number {
  const each = c.sendMicros + c.receiveMicros;
  if (each === 0) return Infinity;
  const freeShare = Math.max(0, 1 - ((c.nodes - 1) * each) / c.heartbeatMicros);
  return (freeShare * c.batchSize * 1_000_000) / (c.nodes * each);
}

// The leader's network card sends each entry to every peer, plus replies and heartbeats. A link carries each entry once.
function networkCapacity(c: WorldConfig): number {
  const others = c.nodes - 1;
  const bytes = acceptMessageBytes(c.batchSize);
  const freeShare = 1 - (others * transferMicros(acceptMessageBytes(0), c.cardKibPerSecond)) / c.heartbeatMicros;
  const card = transferMicros(others * bytes + c.batchSize * acceptMessageBytes(0), c.cardKibPerSecond) / Math.max(0.01, freeShare);
  const max = Math.max(card, others === 0 ? 0 : transferMicros(bytes, c.bandwidthKibPerSecond));
  return max === 0 ? Infinity : (c.batchSize * 1_000_000) / max;
}

// Under the `each` sync policy, every entry costs one sync on each disk. Otherwise only disk bandwidth is a limit.
function diskCapacity(c: WorldConfig): number {
  if (repliesBeforeSync(c) || c.battery) return Infinity;
  const syncs = Array.from({ length: c.nodes }, (_, i) => syncMicros(c, i)).sort((a, b) => a - b);
  const each = c.syncPolicy === 'each' ? syncs[c.nodes >> 1]! : transferMicros(acceptMessageBytes(c.batchSize), c.diskKibPerSecond);
  return each === 0 ? Infinity : (c.batchSize * 1_000_000) / each;
}
