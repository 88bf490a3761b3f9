// Liveness search under partial link failure. A healthy world gets one permanent network fault that leaves some node connected to a
// majority: a node that receives nothing, a chain, or a star. Clients must then keep getting replies within a few election timeouts. It
// runs only on request, because it uses its own worlds.
import { below, makeStream, pick, type Stream } from '../../base/prng.ts';
import { YOU, type Micros, type NodeId } from '../../base/units.ts';
import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { makeWorld, type World } from '../sim/world.ts';
import type { Outcome } from './run-seed.ts';

/** Longest allowed gap between client replies, in election timeouts. */
export const MOST_TIMEOUTS = 8;
/** Observation period, in election timeouts. */
const WATCHED = 40;

const SHAPES = {
  none: 'every link works',
  deaf: 'a follower hears nobody',
  'deaf-leader': 'the leader hears nobody',
  chain: 'each node reaches its neighbours only',
  star: 'all reach one node only',
} as const;
export type Shape = keyof typeof SHAPES;

export interface ProgressRun {
  readonly shape: Shape;
  /** Longest gap between client replies, in election timeouts. */
  readonly timeouts: number;
  readonly world: World;
  readonly journal: readonly JournalEntry[];
}

/** Runs the liveness check for a seed. The outcome is `held` or `stuck`. */
export function searchProgress(seed: number): Outcome {
  const { shape, timeouts, world, journal } = runProgress(seed);
  const held = timeouts <= MOST_TIMEOUTS;
  return {
    seed,
    kind: held ? 'held' : 'stuck',
    violation: null,
    why: held
      ? ''
      : `no client was answered for ${timeouts.toFixed(1)} election time-outs, though some node could talk to a majority: ${SHAPES[shape]}`,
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
function drawCalm(s: Stream, seed: number): Config {
  const electionTimeoutMicros = pick(s, [100_000, 200_000, 400_000]);
  return {
    ...DEFAULT_CONFIG,
    seed,
    nodes: pick(s, [3, 5]),
    clients: 3,
    electionTimeoutMicros,
    heartbeatMicros: electionTimeoutMicros >> 2,
    clientTimeoutMicros: electionTimeoutMicros,
  };
}

/** Runs a seed with the given topology, or a random one if omitted. */
export function runProgress(seed: number, asked?: Shape): ProgressRun {
  const s = makeStream(seed, 'search progress');
  const header: RunHeader = { config: drawCalm(s, seed) };
  const shape = asked ?? pick(s, Object.keys(SHAPES) as Shape[]);
  const world = makeWorld(header);
  const timeout = header.config.electionTimeoutMicros;
  longestSilence(world, 5 * timeout + below(s, timeout));
  const journal: JournalEntry[] = [];
  for (const input of cutsOf(shape, world, s)) {
    journal.push({ event: world.events, at: world.now, input });
    world.apply(input, world.now);
  }
  const timeouts = longestSilence(world, world.now + WATCHED * timeout) / timeout;
  return { shape, timeouts, world, journal };
}

/** Runs the world to `until` and returns the longest gap between client replies. */
function longestSilence(world: World, until: Micros): Micros {
  let last = world.now;
  let longest = 0;
  while ((world.nextAt() ?? Infinity) <= until) {
    const { at, worldNotes } = world.step()!;
    if (!worldNotes.some((n) => n.kind === 'answered' && n.client !== YOU)) continue;
    longest = Math.max(longest, at - last);
    last = at;
  }
  return Math.max(longest, until - last);
}

/** Returns the link cuts that create the topology. Clients can still reach every node. */
function cutsOf(shape: Shape, world: World, s: Stream): readonly Input[] {
  const ids = world.nodes.map((n) => n.id);
  const both = (a: NodeId, b: NodeId): Input[] => [
    { kind: 'cut', from: a, to: b },
    { kind: 'cut', from: b, to: a },
  ];
  const pairs = ids.flatMap((a) => ids.filter((b) => b > a).map((b) => [a, b] as const));
  const leader = world.nodes.find((n) => n.node.role === 'leader')?.id ?? 1;
  const deaf = (node: NodeId): Input[] => ids.filter((n) => n !== node).map((from) => ({ kind: 'cut', from, to: node }));
  switch (shape) {
    case 'none':
      return [];
    case 'deaf':
      return deaf(
        pick(
          s,
          ids.filter((n) => n !== leader),
        ),
      );
    case 'deaf-leader':
      return deaf(leader);
    case 'chain':
      return pairs.filter(([a, b]) => b - a > 1).flatMap(([a, b]) => both(a, b));
    case 'star': {
      const hub = pick(s, ids);
      return pairs.filter(([a, b]) => a !== hub && b !== hub).flatMap(([a, b]) => both(a, b));
    }
  }
}
