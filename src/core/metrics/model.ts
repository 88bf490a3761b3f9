// What a back-of-an-envelope model says of a configuration, to stand beside what is measured: one command at a time by its round trips and syncs,
// many by whatever is full first. Where it would have to guess, it says nothing.
import type { Micros } from '../../base/units.ts';
import { answersEarly, CACHE_MICROS, type Config } from '../sim/config.ts';
import { timeOfBytes, voteBytes } from '../sim/sizes.ts';
import { hasRegions } from '../sim/regions.ts';

export interface Prediction {
  /** From proposing to choosing, with nothing else under way; in Basic mode with its Phase 1. */
  readonly commitMicros: Micros;
  /** Commands in a second with one outstanding. */
  readonly onePerSecond: number;
  /** The same with the window full, as far as the leader's processor and card, the links and the disks allow. */
  readonly fullPerSecond: number;
  /** Messages that the leader sends and receives for one command: Accepts, Accepteds, request, reply. */
  readonly leaderMessages: number;
}

/** Requires a majority that is up, a calm network, no loss. The quickest quorum counts; n1 leads. */
export function predict(c: Config): Prediction {
  const others = c.nodes - 1;
  const { phase } = decidingVote(c);
  if (c.election === 'basic') {
    // E4, D1: a promise of one's own is synced before others are asked; and one command waits for the other.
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

/** Commands in a second, as far as each of them allows. */
function capacities(c: Config): Readonly<Record<'window' | 'processor' | 'network' | 'disk', number>> {
  const { phase, sync } = decidingVote(c);
  const window = (c.window * c.batchSize * 1_000_000) / (phase + waitMicros(c, sync, (c.window - 1) / phase));
  return { window, processor: byProcessor(c), network: byNetwork(c), disk: byDisk(c) };
}

/**
 * What keeps a steady load from being served faster. Of clients that wait for their answers: what most of the wait goes to. `load`: the clients do
 * not ask for more.
 */
export type Limit = 'window' | 'processor' | 'network' | 'disk' | 'delay' | 'sync' | 'load';

/** Null: the model says nothing of such a configuration. */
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

/** What the model says of a steady load; null where it says nothing. */
export interface Foreseen {
  /** Messages for a command of the log. Of a batch there are fewer, by how full it is: null. */
  readonly phase1: number | null;
  readonly phase2: number | null;
  readonly perSecond: number | null;
  readonly latencyMicros: Micros | null;
}

const SILENT: Foreseen = { phase1: null, phase2: null, perSecond: null, latencyMicros: null };

/** What of the configuration the model does not know, in a few words; null: it knows all of it. */
export function unknownToModel(c: Config): string | null {
  if (hasRegions(c)) return 'regions';
  // Its followers refuse entries that overtake others, and its leader then sends several in one message.
  if (c.protocol === 'raft') return 'Raft';
  if (c.thrifty) return 'thrifty leaders';
  return c.quorum2 > 0 || (c.quorum1 > 0 && c.election === 'basic') ? 'flexible quorums' : null;
}

/** Knows nodes, network and disks as they are set, and who waits for whom. No crash, no election, no jitter. */
export function foresee(c: Config): Foreseen {
  if (unknownToModel(c) !== null) return SILENT;
  const { commitMicros, fullPerSecond } = predict(c);
  const closed = c.load === 'closed';
  // B1: fewer clients than a batch has room for never fill it.
  const collected = closed && c.batchSize > 1 && c.clients < c.batchSize ? c.batchMicros : 0;
  const alone = 2 * c.delayMicros + commitMicros + collected;
  const askedIf = (latency: Micros): number => (closed ? (c.clients * 1_000_000) / (latency + c.thinkMicros) : c.clients * c.openPerSecond);
  const entries = Math.min(fullPerSecond, askedIf(alone)) / (c.batchSize * 1_000_000);
  const served = alone + (c.election === 'basic' ? 0 : waitMicros(c, decidingVote(c).sync, entries));
  const perSecond = Math.min(fullPerSecond, askedIf(served));
  // Little's law: whoever does not think waits.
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

// Where things take so long that they are sent again, the repeats take their share, and there are more of them: no envelope says where that ends.
// In Basic mode each node proposes what a client repeats; a full network carries every Accept that is sent again (L6).
function isRepeated(c: Config, perSecond: number, latencyMicros: Micros | null): boolean {
  if (c.election === 'basic')
    return latencyMicros === null ? perSecond < c.clients * c.openPerSecond : latencyMicros > c.clientTimeoutMicros / 3;
  const open = Math.min(c.window * c.batchSize, c.load === 'closed' ? c.clients : Infinity);
  return perSecond === byNetwork(c) && (open * 1_000_000) / perSecond > c.resendMicros;
}

/** Question, sync, answer: until a quorum has voted, the leader perhaps not among it; and how long the sync of its last vote takes. */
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

// What is written while a sync is under way waits for the next one: half a sync on average, as often as the disk is busy. `entries`: in a µs.
const waitMicros = (c: Config, sync: number, entries: number): number =>
  c.syncPolicy === 'each' ? 0 : (sync / 2) * Math.min(1, entries * sync);

/** Of one vote, at the node in that place. */
function syncMicros(c: Config, place: number): number {
  if (answersEarly(c)) return 0;
  if (c.battery) return CACHE_MICROS;
  return (c.nodeSyncMicros[place] ?? c.syncMicros) + Math.floor(timeOfBytes(voteBytes(1), c.diskKibPerSecond));
}

// Heartbeats and their answers take their part of the leader's time.
function byProcessor(c: Config): number {
  const each = c.sendMicros + c.receiveMicros;
  if (each === 0) return Infinity;
  const left = Math.max(0, 1 - ((c.nodes - 1) * each) / c.heartbeatMicros);
  return (left * c.batchSize * 1_000_000) / (c.nodes * each);
}

// The leader's card sends every entry to each of the others, an answer for each command, and heartbeats; a link carries an entry once.
function byNetwork(c: Config): number {
  const others = c.nodes - 1;
  const bytes = voteBytes(c.batchSize);
  const left = 1 - (others * timeOfBytes(voteBytes(0), c.cardKibPerSecond)) / c.heartbeatMicros;
  const card = timeOfBytes(others * bytes + c.batchSize * voteBytes(0), c.cardKibPerSecond) / Math.max(0.01, left);
  const most = Math.max(card, others === 0 ? 0 : timeOfBytes(bytes, c.bandwidthKibPerSecond));
  return most === 0 ? Infinity : (c.batchSize * 1_000_000) / most;
}

// Policy each: one record a sync, and every entry is a record on each disk. Otherwise only its bytes count.
function byDisk(c: Config): number {
  if (answersEarly(c) || c.battery) return Infinity;
  const syncs = Array.from({ length: c.nodes }, (_, i) => syncMicros(c, i)).sort((a, b) => a - b);
  const each = c.syncPolicy === 'each' ? syncs[c.nodes >> 1]! : timeOfBytes(voteBytes(c.batchSize), c.diskKibPerSecond);
  return each === 0 ? Infinity : (c.batchSize * 1_000_000) / each;
}
