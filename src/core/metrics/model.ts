// A back-of-the-envelope performance model, shown next to measurements. Latency comes from round trips and syncs, and throughput from the
// first resource to saturate. The model makes no prediction where it would have to guess.
import type { Micros } from '../../base/units.ts';
import { answersEarly, CACHE_MICROS, type Config } from '../sim/config.ts';
import { timeOfBytes, voteBytes } from '../sim/sizes.ts';
import { hasRegions } from '../sim/regions.ts';

export interface Prediction {
  /** Time from proposal to commit on an idle cluster. Includes Phase 1 in Basic mode. */
  readonly commitMicros: Micros;
  /** Commands per second with one command outstanding. */
  readonly onePerSecond: number;
  /** Commands per second with a full window, limited by the leader's processor and network card, the links and the disks. */
  readonly fullPerSecond: number;
  /** Messages that the leader sends and receives per command: Accepts, Accepteds, the request and the reply. */
  readonly leaderMessages: number;
}

/** Assumes that a majority is up, the network is stable and lossless, n1 leads, and the fastest quorum decides. */
export function predict(c: Config): Prediction {
  const others = c.nodes - 1;
  const { phase } = decidingVote(c);
  if (c.election === 'basic') {
    // E4, D1: the candidate syncs its own promise before sending Prepares, and commands run one at a time.
    const commitMicros = Math.round(syncMicros(c, 0) + 2 * phase);
    const onePerSecond = 1_000_000 / commitMicros;
    return { commitMicros, onePerSecond, fullPerSecond: onePerSecond, leaderMessages: 4 * others + 2 };
  }
  const commitMicros = Math.round(phase);
  return {
    commitMicros,
    onePerSecond: 1_000_000 / commitMicros,
    fullPerSecond: Math.min(...Object.values(capacities(c))),
    leaderMessages: 2 * others + 2,
  };
}

/** Returns the commands per second that each resource allows. */
function capacities(c: Config): Readonly<Record<'window' | 'processor' | 'network' | 'disk', number>> {
  const { phase, sync } = decidingVote(c);
  const window = (c.window * c.batchSize * 1_000_000) / (phase + waitMicros(c, sync, (c.window - 1) / phase));
  return { window, processor: byProcessor(c), network: byNetwork(c), disk: byDisk(c) };
}

/**
 * The factor that limits throughput under steady load. For closed-loop clients, this is the largest part of their wait. `load` means that
 * the clients offer no more work.
 */
export type Limit = 'window' | 'processor' | 'network' | 'disk' | 'delay' | 'sync' | 'load';

/** Returns null if the model makes no prediction for this configuration. */
export function limitOf(c: Config): Limit | null {
  const { perSecond } = foresee(c);
  if (perSecond === null || c.clients === 0) return null;
  if (c.election !== 'basic') {
    const [name, most] = Object.entries(capacities(c)).reduce((least, one) => (one[1] < least[1] ? one : least));
    if (perSecond >= most) return name as Limit;
  }
  const { sync } = decidingVote(c);
  const wait = 2 * c.delayMicros + predict(c).commitMicros;
  if (c.load === 'open' || c.thinkMicros > wait) return 'load';
  return 2 * sync > wait ? 'sync' : 'delay';
}

/** Predicted metrics under steady load. A field is null if the model makes no prediction. */
export interface Foreseen {
  /** Messages per logged command. `phase2` is null with batching, because it depends on how full the batches are. */
  readonly phase1: number | null;
  readonly phase2: number | null;
  readonly perSecond: number | null;
  readonly latencyMicros: Micros | null;
}

const SILENT: Foreseen = { phase1: null, phase2: null, perSecond: null, latencyMicros: null };

/** Names a feature of the configuration that the model does not support, or returns null. */
export function unknownToModel(c: Config): string | null {
  if (hasRegions(c)) return 'regions';
  // Raft followers reject reordered entries, and the leader then sends several in one message.
  if (c.protocol === 'raft') return 'Raft';
  if (c.thrifty) return 'thrifty leaders';
  return c.quorum2 > 0 || (c.quorum1 > 0 && c.election === 'basic') ? 'flexible quorums' : null;
}

/** Models nodes, network, disks and queueing. Ignores crashes, elections and jitter. */
export function foresee(c: Config): Foreseen {
  if (unknownToModel(c) !== null) return SILENT;
  const { commitMicros, fullPerSecond } = predict(c);
  const closed = c.load === 'closed';
  // B1: a batch never fills if there are fewer clients than its size.
  const collected = closed && c.batchSize > 1 && c.clients < c.batchSize ? c.batchMicros : 0;
  const alone = 2 * c.delayMicros + commitMicros + collected;
  const askedIf = (latency: Micros): number => (closed ? (c.clients * 1_000_000) / (latency + c.thinkMicros) : c.clients * c.openPerSecond);
  const entries = Math.min(fullPerSecond, askedIf(alone)) / (c.batchSize * 1_000_000);
  const served = alone + (c.election === 'basic' ? 0 : waitMicros(c, decidingVote(c).sync, entries));
  const perSecond = Math.min(fullPerSecond, askedIf(served));
  // Little's law: every client that is not thinking is waiting for a reply.
  const latencyMicros = closed && c.clients > 0 ? Math.round((c.clients * 1_000_000) / perSecond) - c.thinkMicros : null;
  const both = 2 * (c.nodes - 1);
  if (isRepeated(c, perSecond, latencyMicros)) return SILENT;
  const grouped = c.groupSize > 1 && c.syncPolicy === 'group' && !c.battery;
  const silent = grouped || (c.readMode !== 'log' && c.readPercent > 0) || c.lossPpm > 0 || c.delayShape === 'heavy';
  return {
    phase1: c.election === 'basic' ? both : 0,
    phase2: c.batchSize > 1 ? null : both,
    perSecond: silent ? null : perSecond,
    latencyMicros: silent ? null : latencyMicros,
  };
}

// Whether latency is high enough to trigger retries, whose feedback the model cannot predict. In Basic mode, each node proposes a client's
// retry, and a saturated network also carries every resent Accept (L6).
function isRepeated(c: Config, perSecond: number, latencyMicros: Micros | null): boolean {
  if (c.election === 'basic')
    return latencyMicros === null ? perSecond < c.clients * c.openPerSecond : latencyMicros > c.clientTimeoutMicros / 3;
  const open = Math.min(c.window * c.batchSize, c.load === 'closed' ? c.clients : Infinity);
  return perSecond === byNetwork(c) && (open * 1_000_000) / perSecond > c.resendMicros;
}

/**
 * Returns the time until a quorum has voted (Accept, sync and Accepted), and the sync time of the deciding vote. The quorum may exclude the
 * leader.
 */
function decidingVote(c: Config): { readonly phase: number; readonly sync: number } {
  const others = c.nodes - 1;
  const needed = c.nodes >> 1;
  const processor = others * c.sendMicros + c.receiveMicros + c.sendMicros + needed * c.receiveMicros;
  const card = (needed + 1) * timeOfBytes(voteBytes(1), c.cardKibPerSecond);
  const link = 2 * timeOfBytes(voteBytes(1), c.bandwidthKibPerSecond);
  const away = 2 * c.delayMicros + processor + card + link;
  const votes = Array.from({ length: c.nodes }, (_, i) => {
    const sync = syncMicros(c, i);
    return { phase: sync + (i === 0 ? 0 : away), sync };
  });
  return votes.sort((a, b) => a.phase - b.phase)[needed]!;
}

// A write made during a sync waits for the next: half a sync on average, scaled by disk utilization. `entries` is a rate per µs.
const waitMicros = (c: Config, sync: number, entries: number): number =>
  c.syncPolicy === 'each' ? 0 : (sync / 2) * Math.min(1, entries * sync);

/** Sync time for one vote on the node at this zero-based index. */
function syncMicros(c: Config, place: number): number {
  if (answersEarly(c)) return 0;
  if (c.battery) return CACHE_MICROS;
  return (c.nodeSyncMicros[place] ?? c.syncMicros) + Math.floor(timeOfBytes(voteBytes(1), c.diskKibPerSecond));
}

// Heartbeats and their replies use part of the leader's processor time.
function byProcessor(c: Config): number {
  const each = c.sendMicros + c.receiveMicros;
  if (each === 0) return Infinity;
  const left = Math.max(0, 1 - ((c.nodes - 1) * each) / c.heartbeatMicros);
  return (left * c.batchSize * 1_000_000) / (c.nodes * each);
}

// The leader's network card sends each entry to every peer, plus replies and heartbeats. A link carries each entry once.
function byNetwork(c: Config): number {
  const others = c.nodes - 1;
  const bytes = voteBytes(c.batchSize);
  const left = 1 - (others * timeOfBytes(voteBytes(0), c.cardKibPerSecond)) / c.heartbeatMicros;
  const card = timeOfBytes(others * bytes + c.batchSize * voteBytes(0), c.cardKibPerSecond) / Math.max(0.01, left);
  const most = Math.max(card, others === 0 ? 0 : timeOfBytes(bytes, c.bandwidthKibPerSecond));
  return most === 0 ? Infinity : (c.batchSize * 1_000_000) / most;
}

// Under the `each` policy, every entry costs one sync on each disk. Otherwise only the bytes count.
function byDisk(c: Config): number {
  if (answersEarly(c) || c.battery) return Infinity;
  const syncs = Array.from({ length: c.nodes }, (_, i) => syncMicros(c, i)).sort((a, b) => a - b);
  const each = c.syncPolicy === 'each' ? syncs[c.nodes >> 1]! : timeOfBytes(voteBytes(c.batchSize), c.diskKibPerSecond);
  return each === 0 ? Infinity : (c.batchSize * 1_000_000) / each;
}
