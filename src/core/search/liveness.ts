// Liveness search under partial link failure. A healthy cluster gets one permanent network fault that leaves some node connected to a
// majority: a node that receives nothing, a chain, or a star. Clients must then keep getting replies within a few election timeouts. This
// search is opt-in, because it needs separate simulations.
import { randomBelow, makeRandomStream, pickRandom, type RandomStream } from '../../base/prng.ts';
import { USER_CLIENT_ID, type Micros, type NodeId } from '../../base/units.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config.ts';
import type { SimulationInput, InputJournalEntry, RunHeader } from '../sim/inputs.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import type { FuzzSeedOutcome } from './run-seed.ts';

/** Longest allowed gap between client replies, in election timeouts. */
export const MAX_STALL_TIMEOUTS = 8;
/** How long the liveness check observes the cluster, in election timeouts. */
const OBSERVED_TIMEOUTS = 40;

const TOPOLOGIES = {
  none: 'every link works',
  deaf: 'a follower hears nobody',
  'deaf-leader': 'the leader hears nobody',
  chain: 'each node reaches its neighbours only',
  star: 'all reach one node only',
} as const;
export type LinkTopology = keyof typeof TOPOLOGIES;

export interface LivenessCheckResult {
  readonly shape: LinkTopology;
  /** Longest gap between client replies, in election timeouts. */
  readonly timeouts: number;
  readonly world: AnyWorld;
  readonly journal: readonly InputJournalEntry[];
}

/** Runs the liveness check for a fuzzing seed. The outcome is `held` (passed) if the cluster made progress, otherwise `stuck`. */
export function checkLivenessSeed(seed: number): FuzzSeedOutcome {
  const { shape, timeouts, world, journal } = runLivenessSeed(seed);
  const held = timeouts <= MAX_STALL_TIMEOUTS;
  return {
    seed,
    kind: held ? 'held' : 'stuck',
    violation: null,
    why: held
      ? ''
      : `no client was answered for ${timeouts.toFixed(1)} election time-outs, though some node could talk to a majority: ${TOPOLOGIES[shape]}`,
    header: world.header,
    journal,
    events: world.events,
    digest: world.digest(),
    chosen: Math.max(...world.nodes.map((n) => n.node.commitIndex)),
    tried: {},
    coverage: {},
  };
}

/** Returns a configuration in which only link failures can block progress. */
function randomHealthyConfig(s: RandomStream, seed: number): WorldConfig {
  const electionTimeoutMicros = pickRandom(s, [100_000, 200_000, 400_000]);
  return {
    ...DEFAULT_CONFIG,
    seed,
    nodes: pickRandom(s, [3, 5]),
    clients: 3,
    electionTimeoutMicros,
    heartbeatMicros: electionTimeoutMicros >> 2,
    clientTimeoutMicros: electionTimeoutMicros,
  };
}

/** Runs a seed with the given topology, or a random one if omitted. */
export function runLivenessSeed(seed: number, requested?: LinkTopology): LivenessCheckResult {
  const s = makeRandomStream(seed, 'search progress');
  const header: RunHeader = { config: randomHealthyConfig(s, seed) };
  const shape = requested ?? pickRandom(s, Object.keys(TOPOLOGIES) as LinkTopology[]);
  const world = makeAnyWorld(header);
  const timeout = header.config.electionTimeoutMicros;
  longestSilence(world, 5 * timeout + randomBelow(s, timeout));
  const journal: InputJournalEntry[] = [];
  for (const input of cutsOf(shape, world, s)) {
    journal.push({ event: world.events, at: world.now, input });
    world.apply(input, world.now);
  }
  const timeouts = longestSilence(world, world.now + OBSERVED_TIMEOUTS * timeout) / timeout;
  return { shape, timeouts, world, journal };
}

/** Runs the world to `until` and returns the longest gap between client replies. */
function longestSilence(world: AnyWorld, until: Micros): Micros {
  let last = world.now;
  let longest = 0;
  while ((world.nextAt() ?? Infinity) <= until) {
    const { at, worldNotes } = world.step()!;
    if (!worldNotes.some((n) => n.kind === 'answered' && n.client !== USER_CLIENT_ID)) continue;
    longest = Math.max(longest, at - last);
    last = at;
  }
  return Math.max(longest, until - last);
}

/** Returns the link cuts that create the topology. Clients can still reach every node. */
function cutsOf(shape: LinkTopology, world: AnyWorld, s: RandomStream): readonly SimulationInput[] {
  const ids = world.nodes.map((n) => n.id);
  const both = (a: NodeId, b: NodeId): SimulationInput[] => [
    { kind: 'cut', from: a, to: b },
    { kind: 'cut', from: b, to: a },
  ];
  const pairs = ids.flatMap((a) => ids.filter((b) => b > a).map((b) => [a, b] as const));
  const leader = world.nodes.find((n) => n.node.role === 'leader')?.id ?? 1;
  const followers = ids.filter((n) => n !== leader);
  const deaf = (node: NodeId): SimulationInput[] => ids.filter((n) => n !== node).map((from) => ({ kind: 'cut', from, to: node }));
  switch (shape) {
    case 'none':
      return [];
    case 'deaf':
      return deaf(pickRandom(s, followers));
    case 'deaf-leader':
      return deaf(leader);
    case 'chain':
      return pairs.filter(([a, b]) => b - a > 1).flatMap(([a, b]) => both(a, b));
    case 'star': {
      const hub = pickRandom(s, ids);
      return pairs.filter(([a, b]) => a !== hub && b !== hub).flatMap(([a, b]) => both(a, b));
    }
  }
}
