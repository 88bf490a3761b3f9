// Generates a random cluster under steady load. The seed makes one resource scarce, and the experiment finds the actual limit.
import { makeRandomStream, pickRandom, randomBetween, type RandomStream } from '../../../src/base/prng.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../src/core/sim/config/config.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';

type Settings = Partial<WorldConfig>;

const RESOURCES = ['disks', 'window', 'cpu', 'card', 'elections', 'clients'] as const;

export const ms = (stream: RandomStream, low: number, high: number): number => randomBetween(stream, low * 1000, high * 1000);

/** The window and the clients stay below half of their maximum, so that the experiment can double them. */
function drawBackground(stream: RandomStream): Settings {
  const window = pickRandom(stream, [16, 24, 32]);
  const delayMicros = ms(stream, 2, 12);
  return {
    nodes: pickRandom(stream, [3, 3, 5]),
    window,
    alpha: window,
    delayMicros,
    jitterMicros: randomBetween(stream, 0, delayMicros >> 2),
    syncMicros: randomBetween(stream, 200, 4000),
    syncPolicy: pickRandom(stream, ['group', 'group', 'each'] as const),
    receiveMicros: pickRandom(stream, [0, 20, 60]),
    sendMicros: pickRandom(stream, [0, 20, 60]),
    cardKibPerSecond: pickRandom(stream, [0, 0, 5000]),
    readPercent: pickRandom(stream, [0, 20]),
    checkpointEvery: pickRandom(stream, [0, 50, 500]),
    clientTimeoutMicros: pickRandom(stream, [400_000, 1_000_000, 5_000_000]),
    batchSize: pickRandom(stream, [1, 1, 1, 2]),
  };
}

function drawClients(stream: RandomStream): Settings {
  if (pickRandom(stream, [true, false])) return { load: 'closed', clients: randomBetween(stream, 8, 16), thinkMicros: ms(stream, 0, 3) };
  const clients = randomBetween(stream, 2, 4);
  return { load: 'open', clients, openPerSecond: Math.round(randomBetween(stream, 120, 400) / clients) };
}

const DRAW_SCARCITY: Readonly<Record<(typeof RESOURCES)[number], (stream: RandomStream) => Settings>> = {
  disks: (stream) =>
    pickRandom(stream, [true, true, false])
      ? { syncPolicy: 'each', syncMicros: ms(stream, 6, 60) }
      : { syncPolicy: 'group', diskKibPerSecond: randomBetween(stream, 3, 12), checkpointEvery: 0 },
  window(stream) {
    const window = randomBetween(stream, 1, 4);
    return { window, alpha: window };
  },
  cpu: (stream) => ({ receiveMicros: randomBetween(stream, 300, 2500), sendMicros: randomBetween(stream, 300, 2500) }),
  card: (stream) => ({ cardKibPerSecond: randomBetween(stream, 20, 90) }),
  elections(stream) {
    const delayMicros = ms(stream, 10, 30);
    const electionTimeoutMicros = Math.round(delayMicros * (randomBetween(stream, 8, 24) / 10));
    return { delayMicros, electionTimeoutMicros, heartbeatMicros: ms(stream, 40, 120), preVote: pickRandom(stream, [false, false, true]) };
  },
  clients: (stream) =>
    pickRandom(stream, [true, false])
      ? { load: 'closed', clients: randomBetween(stream, 1, 8), thinkMicros: ms(stream, 0, 30) }
      : { load: 'open', clients: randomBetween(stream, 1, 4), openPerSecond: randomBetween(stream, 15, 50) },
};

export const drawScarceResource = (stream: RandomStream): Settings => DRAW_SCARCITY[pickRandom(stream, RESOURCES)](stream);

function drawCluster(seed: number, drawScarcity: (stream: RandomStream) => Settings): WorldConfig {
  const stream = makeRandomStream(seed, 'loaded cluster');
  const protocol = PROTOCOL_NAMES[Math.floor(seed / RESOURCES.length) % PROTOCOL_NAMES.length]!;
  return { ...DEFAULT_CONFIG, seed, protocol, ...drawBackground(stream), ...drawClients(stream), ...drawScarcity(stream) };
}

export const drawLoadedCluster = (seed: number): WorldConfig => drawCluster(seed, DRAW_SCARCITY[RESOURCES[seed % RESOURCES.length]!]);

/** Returns the same cluster and clients, without making a resource scarce. */
export const drawAmpleCluster = (seed: number): WorldConfig => drawCluster(seed, () => ({}));
