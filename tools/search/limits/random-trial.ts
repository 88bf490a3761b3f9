// Generates a trial: a cluster under load, and what a student does to it.
import { makeRandomStream, pickRandom, randomBetween, type RandomStream } from '../../../src/base/prng.ts';
import type { NodeId } from '../../../src/base/units.ts';
import type { WorldConfig } from '../../../src/core/sim/config/config.ts';
import type { SimulationInput } from '../../../src/core/sim/types.ts';
import { drawLoadedCluster, drawScarceResource, drawAmpleCluster, ms } from './random-load.ts';

export const DISTURBANCES = [
  'crash',
  'partition',
  'loss',
  'slow-disks',
  'slow-disk-and-crash',
  'slow-links',
  'blocking-fsync',
  'blocking-checkpoints',
  'reads',
  'setting',
] as const;
type Disturbance = (typeof DISTURBANCES)[number];

interface Change {
  /** Settings that the run has from its start. */
  readonly initial?: Partial<WorldConfig>;
  readonly settings?: Partial<WorldConfig>;
  readonly inputs?: readonly SimulationInput[];
}

/** In a disturbed trial, n1 starts the first election, so that a fault hits the same role in every experiment. */
export interface Trial {
  readonly kind: Disturbance | 'none';
  /** The settings before and after the change. */
  readonly before: WorldConfig;
  readonly after: WorldConfig;
  /** The crashes and cuts at the time of the change. */
  readonly inputs: readonly SimulationInput[];
}

const listNodes = ({ nodes }: WorldConfig): NodeId[] => Array.from({ length: nodes }, (_, i) => i + 1);

const crash = (nodes: readonly NodeId[]): SimulationInput[] => nodes.map((node) => ({ kind: 'crash', node }));

function drawCut(stream: RandomStream, nodes: readonly NodeId[]): SimulationInput {
  const [minority, majority] = [nodes.slice(0, nodes.length >> 1), nodes.slice(nodes.length >> 1)];
  return pickRandom<SimulationInput>(stream, [
    { kind: 'partition', groups: [minority, majority] },
    { kind: 'partition', groups: [nodes.slice(0, -1), nodes.slice(-1)] },
    { kind: 'partition', groups: [minority] },
    { kind: 'isolate', node: 1 },
    { kind: 'cut', from: 1, to: 2 },
  ]);
}

function drawSlowDisks(stream: RandomStream, config: WorldConfig, first: NodeId, count: number): Partial<WorldConfig> {
  const micros = ms(stream, 15, 120);
  return { nodeSyncMicros: listNodes(config).map((id) => (first <= id && id < first + count ? micros : null)) };
}

const DRAW_CHANGE: Readonly<Record<Disturbance, (stream: RandomStream, config: WorldConfig) => Change>> = {
  crash(stream, config) {
    const nodes = listNodes(config);
    return { inputs: crash(pickRandom(stream, [[1], [2], nodes.slice(nodes.length >> 1)])) };
  },
  partition: (stream, config) => ({ inputs: [drawCut(stream, listNodes(config))] }),
  loss: (stream) => ({ settings: { lossPpm: 10_000 * pickRandom(stream, [1, 2, 5, 10, 20, 35]) } }),
  'slow-disks': (stream, config) => ({
    settings: drawSlowDisks(stream, config, randomBetween(stream, 1, 2), pickRandom(stream, [1, 2, 2])),
  }),
  'slow-disk-and-crash': (stream, config) => ({
    initial: drawSlowDisks(stream, config, randomBetween(stream, 1, 2), 1),
    inputs: crash(listNodes(config).slice(1 + (config.nodes >> 1))),
  }),
  'slow-links': (stream) => ({
    settings: pickRandom(stream, [{ delayMicros: ms(stream, 25, 90) }, { bandwidthKibPerSecond: randomBetween(stream, 4, 20) }]),
  }),
  'blocking-fsync': (stream) => ({
    initial: { blockingSync: true },
    settings: { syncMicros: pickRandom(stream, [ms(stream, 5, 40), ms(stream, 40, 400)]) },
  }),
  'blocking-checkpoints': (stream) => ({
    initial: { checkpointMode: 'blocking', checkpointEvery: pickRandom(stream, [20, 50, 200]) },
    settings: { serialiseMicrosPerKib: ms(stream, 20, 100) },
  }),
  reads(stream) {
    const readMode = pickRandom(stream, ['log', 'quorum', 'leader-lease', 'stale'] as const);
    return {
      initial: readMode === 'leader-lease' ? { leaseMicros: 150_000 } : {},
      settings: { readMode, readPercent: pickRandom(stream, [30, 50, 80]) },
    };
  },
  setting: (stream) => ({ settings: drawScarceResource(stream) }),
};

/** A third of the seeds keep their cluster undisturbed. Half of the disturbed clusters have no scarce resource of their own. */
export function drawTrial(seed: number): Trial {
  const stream = makeRandomStream(seed, 'disturbance');
  if (randomBetween(stream, 1, 3) === 1) return makeUndisturbedTrial(drawLoadedCluster(seed));
  const kind = pickRandom(stream, DISTURBANCES);
  const config = kind === 'setting' || pickRandom(stream, [true, false]) ? drawAmpleCluster(seed) : drawLoadedCluster(seed);
  const { initial, settings, inputs = [] } = DRAW_CHANGE[kind](stream, config);
  const before = { ...config, ...initial };
  // α cannot change during a run.
  return { kind, before, after: { ...before, ...settings, alpha: before.alpha }, inputs };
}

export const makeUndisturbedTrial = (config: WorldConfig): Trial => ({ kind: 'none', before: config, after: config, inputs: [] });
