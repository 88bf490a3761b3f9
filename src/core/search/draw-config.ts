// Generates the configuration for a search seed. Values are valid but biased toward bugs: a window of one, syncs slower than the network,
// timeouts close to a round trip, and early retries.
import { below, chance, makeStream, pick, type Stream } from '../../base/prng.ts';
import type { Micros } from '../../base/units.ts';
import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import type { AnySwitch } from '../sim/switches.ts';

const NODES = [1, 2, 3, 3, 3, 3, 3, 3, 4, 4, 5, 5, 5, 5, 5, 5, 6, 7, 7, 9];
const ELECTIONS = ['eager', 'eager', 'eager', 'eager', 'lazy', 'basic'] as const;

/** Returns the initial configuration for a seed. Deterministic. */
export function drawConfig(seed: number, switches: readonly AnySwitch[]): Config {
  const s = makeStream(seed, 'search config');
  const nodes = pick(s, NODES);
  const network = drawNetwork(s);
  const disks = drawDisks(s, nodes);
  const roundTrip = 2 * (network.delayMicros + network.jitterMicros) + 2 * disks.syncMicros;
  return {
    ...DEFAULT_CONFIG,
    seed,
    nodes,
    switches,
    ...network,
    ...disks,
    ...drawTimes(s, roundTrip),
    ...drawLoad(s, roundTrip),
    window: pick(s, [1, 2, 3, 8, 8, 16, 64]),
    ...drawFeatures(makeStream(seed, 'search features'), roundTrip, switches),
    ...drawSpeeds(makeStream(seed, 'search rates')),
    ...drawManners(makeStream(seed, 'search elections')),
    ...helpFor(switches),
  };
}

/** Low-latency settings, so that lease events occur often. */
export const PROMPT: Partial<Config> = {
  election: 'eager',
  clientTimeoutMicros: 20_000,
  delayMicros: 1_000,
  jitterMicros: 500,
  delayShape: 'uniform',
  syncMicros: 500,
  nodeSyncMicros: [],
  groupSize: 1,
  batchMicros: 0,
  receiveMicros: 0,
  sendMicros: 0,
  bandwidthKibPerSecond: 0,
  cardKibPerSecond: 0,
  diskKibPerSecond: 0,
  replayMicros: 0,
  stallPpm: 0,
  heartbeatMicros: 5_000,
};

/** Few commands, so that a run spans many leases. */
const LEASED: Partial<Config> = { ...PROMPT, nodes: 3, clients: 3, keys: 1, driftPpm: 0, lossPpm: 0, preVote: false };

// Returns settings that expose a disabled rule, such as reads for a read rule or clock drift for a lease rule.
function helpFor(switches: readonly AnySwitch[]): Partial<Config> {
  const reading = { readPercent: 50, clients: 8, keys: 1, thinkMicros: 2_000 };
  if (switches.includes('read-without-quorum')) return { ...reading, readMode: 'quorum' };
  // Slots are chosen above a gap while a follower is granted a lease.
  if (switches.includes('lease-below-gap'))
    return {
      ...reading,
      ...PROMPT,
      nodes: 3,
      readPercent: 60,
      thinkMicros: 500,
      readMode: 'follower-lease',
      driftPpm: 0,
      lossPpm: 250_000,
      leaseMicros: 150_000,
      followerLeaseMicros: 40_000,
      electionTimeoutMicros: 200_000,
      resendMicros: 20_000,
      window: 8,
      alpha: 8,
    };
  // A leader without a quorum steps down, then leads again while its followers' leases are still valid.
  if (switches.includes('forget-lease-holders'))
    return {
      ...LEASED,
      readPercent: 50,
      thinkMicros: 2_000,
      readMode: 'follower-lease',
      leaseMicros: 500_000,
      followerLeaseMicros: 400_000,
      electionTimeoutMicros: 8_000,
      checkQuorum: true,
    };
  if (switches.includes('follow-old-leader'))
    return {
      ...LEASED,
      readPercent: 100, // An Accept would update the promise, while a heartbeat does not.
      thinkMicros: 2_000,
      readMode: 'leader-lease',
      leaseMicros: 25_000,
      electionTimeoutMicros: 80_000,
      checkQuorum: false,
    };
  // With a slow leader clock, the lease expires for the followers first, and they time out while the leader still relies on it.
  if (switches.includes('no-drift-bound'))
    return {
      ...reading,
      ...PROMPT,
      clients: 4,
      readPercent: 85,
      thinkMicros: 4_000,
      readMode: 'leader-lease',
      driftPpm: 400_000,
      lossPpm: 0,
      leaseMicros: 30_000,
      electionTimeoutMicros: 8_000,
      checkQuorum: false, // Otherwise the leader steps down before its lease expires.
    };
  return {};
}

// Enables optional features in a fraction of the seeds. Each group has its own random stream, so adding a group does not affect the others.
function drawFeatures(s: Stream, roundTrip: Micros, switches: readonly AnySwitch[]): Partial<Config> {
  return {
    ...drawCheckpoints(s, roundTrip),
    alpha: pick(s, [1, 2, 4, 8]),
    batchSize: pick(s, [1, 1, 1, 2, 8]),
    batchMicros: pick(s, [0, 1_000, 20_000]),
    ...drawReads(s, roundTrip, switches),
    receiveMicros: pick(s, [0, 0, 0, 10, 500]),
    sendMicros: pick(s, [0, 0, 0, 10, 500]),
    delayShape: pick(s, ['uniform', 'uniform', 'uniform', 'heavy'] as const),
    bandwidthKibPerSecond: pick(s, [0, 0, 0, 20, 1_000]),
    stallPpm: pick(s, [0, 0, 0, 10_000]),
    syncPolicy: pick(s, ['group', 'group', 'group', 'each'] as const),
    battery: chance(s, 60_000),
  };
}

// Usually negligible. Sometimes slow enough that votes wait for a checkpoint, Accepts for the leader's network card, and elections for log
// replay.
function drawSpeeds(s: Stream): Partial<Config> {
  return {
    diskKibPerSecond: pick(s, [0, 0, 0, 0, 20, 200]),
    replayMicros: pick(s, [0, 0, 0, 0, 100, 5_000]),
    cardKibPerSecond: pick(s, [0, 0, 0, 0, 50, 1_000]),
  };
}

// Pre-vote and check-quorum reduce elections. Without them, ballots conflict more often.
const drawManners = (s: Stream): Partial<Config> => ({ preVote: chance(s, 600_000), checkQuorum: chance(s, 600_000) });

function drawCheckpoints(s: Stream, roundTrip: Micros): Partial<Config> {
  return {
    checkpointEvery: pick(s, [0, 1, 3, 3, 10, 10, 50]),
    checkpointPolicy: pick(s, ['own', 'own', 'coordinated'] as const),
    checkpointMode: pick(s, ['blocking', 'background', 'background', 'idle'] as const),
    serialiseMicrosPerKib: pick(s, [0, 1_000, 20_000]),
    checkpointWaitMicros: within(1_000, 400_000, roundTrip * pick(s, [1, 4])),
  };
}

// A lease is useless if it expires before the next heartbeat. Clock drift matters only with leases.
function drawReads(s: Stream, roundTrip: Micros, switches: readonly AnySwitch[]): Partial<Config> {
  const leased = chance(s, switches.includes('no-drift-bound') ? 1_000_000 : 250_000);
  const readMode = pick(s, [
    'log',
    'quorum',
    'quorum',
    'stale',
    leased ? 'leader-lease' : 'log',
    leased ? 'follower-lease' : 'quorum',
  ] as const);
  return {
    readMode: leased ? pick(s, ['leader-lease', 'leader-lease', 'follower-lease'] as const) : readMode,
    leaseMicros: leased ? within(5_000, 3_000_000, roundTrip * pick(s, [2, 4, 8, 40])) : 0,
    followerLeaseMicros: leased ? within(2_000, 400_000, roundTrip * pick(s, [1, 2])) : 0,
    driftPpm: pick(s, [0, 1_000, 100_000, 300_000]),
    clockOffsetMicros: pick(s, [0, 1_000_000]),
  };
}

function drawNetwork(s: Stream): Pick<Config, 'delayMicros' | 'jitterMicros' | 'lossPpm' | 'duplicatePpm' | 'fifo'> {
  const delayMicros = pick(s, [200, 1_000, 5_000, 10_000, 10_000, 30_000]);
  const jitterMicros = pick(s, [0, delayMicros >> 2, delayMicros - 1, delayMicros - 1]);
  return {
    delayMicros,
    jitterMicros,
    lossPpm: pick(s, [0, 0, 20_000, 100_000, 250_000]),
    duplicatePpm: pick(s, [0, 0, 50_000, 250_000]),
    fifo: chance(s, 150_000),
  };
}

function drawDisks(
  s: Stream,
  nodes: number,
): Pick<Config, 'syncMicros' | 'syncJitterPercent' | 'groupSize' | 'groupMicros' | 'nodeSyncMicros'> {
  const latencies = [1, 100, 1_000, 5_000, 20_000, 60_000];
  const nodeSyncMicros: (Micros | null)[] = Array.from({ length: nodes }, () => null);
  if (chance(s, 300_000)) nodeSyncMicros[below(s, nodes)] = pick(s, latencies);
  return {
    syncMicros: pick(s, latencies),
    syncJitterPercent: pick(s, [0, 10, 95]),
    groupSize: pick(s, [1, 1, 1, 4, 16]),
    groupMicros: pick(s, [0, 1_000, 5_000, 20_000]),
    nodeSyncMicros,
  };
}

function drawTimes(
  s: Stream,
  roundTrip: Micros,
): Pick<Config, 'election' | 'electionTimeoutMicros' | 'heartbeatMicros' | 'resendMicros' | 'catchUpMicros'> {
  const electionTimeoutMicros = within(5_000, 400_000, roundTrip * pick(s, [1, 2, 3, 6]));
  return {
    election: pick(s, ELECTIONS),
    electionTimeoutMicros,
    heartbeatMicros: within(1_000, 200_000, Math.floor(electionTimeoutMicros / pick(s, [2, 3, 6]))),
    resendMicros: within(2_000, 400_000, (roundTrip * pick(s, [1, 2, 4])) >> 1),
    catchUpMicros: within(1_000, 400_000, (roundTrip * pick(s, [1, 2, 4])) >> 2),
  };
}

function drawLoad(s: Stream, roundTrip: Micros): Pick<Config, 'clients' | 'thinkMicros' | 'clientTimeoutMicros' | 'readPercent' | 'keys'> {
  return {
    clients: pick(s, [1, 2, 3, 4, 8]),
    thinkMicros: pick(s, [0, 0, 2_000, 20_000]),
    clientTimeoutMicros: within(5_000, 1_000_000, roundTrip * pick(s, [1, 2, 4, 10])),
    readPercent: pick(s, [0, 20, 50]),
    keys: pick(s, [1, 2, 4]),
  };
}

const within = (low: number, high: number, value: number): number => Math.max(low, Math.min(high, value));
