// Whether clients go on being answered while only some links work. A calm world gets one lasting fault of the network that leaves a node able to
// exchange messages with a majority: a node that hears nothing, a chain, one node as the only way between the others. From then on some client
// must be answered within a few election time-outs, again and again. A search looks for it only when asked: its worlds are others.
import { below, makeStream, pick, type Stream } from '../../base/prng.ts';
import { YOU, type Micros, type NodeId } from '../../base/units.ts';
import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import type { Input, JournalEntry, RunHeader } from '../sim/inputs.ts';
import { makeWorld, type World } from '../sim/world.ts';
import type { Outcome } from './run-seed.ts';

/** Time-outs within which somebody is answered. */
export const MOST_TIMEOUTS = 8;
/** For how many time-outs it is looked at. */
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
  /** The longest time without an answer, in election time-outs. */
  readonly timeouts: number;
  readonly world: World;
  readonly journal: readonly JournalEntry[];
}

/** A seed as an outcome of the search: held, or stuck. */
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

/** A world in which nothing but the links can hold anybody up. */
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

/** Runs a seed: the shape that it draws, or the one asked for. */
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

/** Runs the world until then; the longest time in which no client was answered. */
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

/** The links that the shape lacks. Clients reach every node. */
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
