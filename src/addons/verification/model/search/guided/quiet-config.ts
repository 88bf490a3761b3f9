// Generates the cluster of a guided search: few nodes, little load and a reliable network, so that logs stay short and almost every event
// belongs to a step of the search. Options are drawn independently, so that every pair of options occurs.
import { makeRandomStream, pickRandom, randomBelow, randomChance, type RandomStream, type Micros } from '../../../../../base/index.ts';
import { protocolInfoOf } from '../../../../../core/sim/protocol/protocol-catalog.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../../core/sim/config/config.ts';
import { PROTOCOL_NAMES } from '../../../../../core/sim/protocol/protocol-registry.ts';

/** An upper bound on the time for a request, a sync and the reply in a quiet cluster. */
export const ROUND_TRIP_MICROS: Micros = 4_000;

const REGIONS = { regions: 'site-a,site-b,site-c', roundTrips: 'site-a:site-b:0.5ms,site-b:site-c:2.5ms' };

export function randomQuietConfig(base: Pick<WorldConfig, 'seed' | 'protocol' | 'switches'>): WorldConfig {
  const s = makeRandomStream(base.seed, 'guided config');
  const nodes = pickRandom(s, [3, 3, 3, 3, 3, 3, 4, 5]);
  const heartbeatMicros = ROUND_TRIP_MICROS * pickRandom(s, [2, 5]);
  const window = pickRandom(s, [1, 2, 2, 4, 8]);
  const config: WorldConfig = {
    ...DEFAULT_CONFIG,
    ...base,
    nodes,
    delayMicros: 1_000,
    jitterMicros: pickRandom(s, [0, 0, 400]),
    syncMicros: 500,
    syncJitterPercent: 0,
    heartbeatMicros,
    electionTimeoutMicros: heartbeatMicros * pickRandom(s, [2, 10, 40, 40]),
    resendMicros: heartbeatMicros * pickRandom(s, [1, 1, 2, 5]),
    catchUpMicros: pickRandom(s, [1_000, heartbeatMicros]),
    clients: pickRandom(s, [0, 0, 0, 0, 0, 0, 1, 2]),
    thinkMicros: heartbeatMicros,
    clientTimeoutMicros: heartbeatMicros * pickRandom(s, [4, 40, 40, 40]),
    keys: 1,
    readPercent: 50,
    readMode: pickRandom(s, ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'] as const),
    window,
    alpha: window,
    election: pickRandom(s, ['eager', 'eager', 'eager', 'eager', 'eager', 'lazy', 'basic', 'ble'] as const),
    preVote: randomChance(s, 500_000),
    checkQuorum: randomChance(s, 500_000),
    preferredLeader: randomChance(s, 150_000) ? 1 + randomBelow(s, nodes) : 0,
    thrifty: randomChance(s, 150_000),
    witnesses: randomChance(s, 150_000) ? 1 + randomBelow(s, nodes >> 1) : 0,
    batchSize: pickRandom(s, [1, 1, 4]),
    checkpointEvery: pickRandom(s, [0, 0, 0, 1, 3]),
    checkpointPolicy: pickRandom(s, ['own', 'coordinated'] as const),
    checkpointWaitMicros: 2 * heartbeatMicros,
    ...(randomChance(s, 200_000) && randomQuorums(s, nodes)),
    ...(randomChance(s, 450_000) && randomLeases(s, heartbeatMicros)),
    ...(randomChance(s, 150_000) && REGIONS),
  };
  return resetForeignSettings(config);
}

/** Returns the smallest quorum sizes that intersect (rule F1). */
function randomQuorums(s: RandomStream, nodes: number): Partial<WorldConfig> {
  const quorum2 = 1 + randomBelow(s, nodes);
  return { quorum1: nodes + 1 - quorum2, quorum2 };
}

function randomLeases(s: RandomStream, heartbeatMicros: Micros): Partial<WorldConfig> {
  const leaseMicros = heartbeatMicros * pickRandom(s, [3, 6, 12]);
  return {
    leaseMicros,
    followerLeaseMicros: pickRandom(s, [0, leaseMicros >> 2, leaseMicros - 2 * heartbeatMicros]),
    driftPpm: pickRandom(s, [0, 0, 50_000, 300_000]),
  };
}

/** Resets the settings that only other protocols have. */
export function resetForeignSettings(config: WorldConfig): WorldConfig {
  const own = protocolInfoOf(config).ownSettings;
  const foreign = PROTOCOL_NAMES.flatMap((protocol) => protocolInfoOf({ protocol }).ownSettings.filter((name) => !own.includes(name)));
  return { ...config, ...Object.fromEntries(foreign.map((name) => [name, DEFAULT_CONFIG[name]])) };
}
