// Trouble in several steps for Raft, which random trouble alone seldom comes to. Each plot goes where one rule is needed; all are drawn with
// every rule on, too.
import { below, chance, makeStream, pick, type Stream } from '../../../base/prng.ts';
import type { NodeId } from '../../../base/units.ts';
import type { Config } from '../../../core/sim/config.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import type { AnySwitch } from '../../../core/sim/switches.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import { membersOf, type Plot } from '../../../core/search/chaos.ts';
import { PROMPT } from '../../../core/search/draw-config.ts';
import type { Story } from '../../paxos/search/late-heartbeat.ts';

/** Events that a plot waits for one thing. */
const PATIENCE = 120;

type Steps = Generator<readonly Input[], boolean>;

function* until(holds: () => boolean): Steps {
  for (let i = 0; i < PATIENCE && !holds(); i++) yield [];
  return holds();
}

const leads = (world: AnyWorld, id: NodeId): boolean => world.node(id).status === 'up' && world.node(id).node.role === 'leader';

/** The leader, then the other members in a random order. Empty where no member leads. */
function cast(world: AnyWorld, s: Stream): readonly NodeId[] {
  const leader = membersOf(world).find((id) => leads(world, id));
  if (leader === undefined) return [];
  const order = [leader];
  for (const id of membersOf(world)) if (id !== leader) order.splice(1 + below(s, order.length), 0, id);
  return order;
}

function apart(world: AnyWorld, group: readonly NodeId[]): Input {
  const rest = world.nodes.map((n) => n.id).filter((id) => !group.includes(id));
  return { kind: 'partition', groups: [group, rest].filter((g) => g.length > 0) };
}

const changeTo = (members: readonly NodeId[]): Input => ({
  kind: 'reconfigure',
  members: [...members].sort((a, b) => a - b),
  policy: 'alpha-window',
});

const write = (to: NodeId): Input => ({ kind: 'command', operation: { op: 'put', key: 'x', value: String(to) }, to });

// A former leader first has to learn that it is deposed.
function* elect(world: AnyWorld, node: NodeId): Steps {
  if (!(yield* until(() => !leads(world, node)))) return false;
  yield [{ kind: 'campaign', node }];
  return yield* until(() => leads(world, node));
}

function* untilCommitted(world: AnyWorld, id: NodeId): Steps {
  const last = world.node(id).node.log.last();
  return yield* until(() => world.node(id).node.commitIndex >= last);
}

// RC2, figure 8 of the paper: two leaders each keep an entry to themselves, and then lead again in the same order.
function* takeTurns(world: AnyWorld, s: Stream): Story {
  const [a, b] = cast(world, s);
  if (a === undefined || b === undefined) return;
  for (const [leader, next] of [
    [a, b],
    [b, a],
  ] as const) {
    yield [apart(world, [leader]), write(leader)];
    if (!(yield* elect(world, next))) return;
  }
  yield* untilCommitted(world, a);
  yield [apart(world, [a])];
  yield* elect(world, b);
}

// RM3, RM4: the leader is cut off with a minority, and is asked to make that the cluster, at once or server by server. The rest elect another.
function* secede(world: AnyWorld, s: Stream): Story {
  const all = cast(world, s);
  if (all.length < 3) return;
  const few = (all.length - 1) >> 1;
  yield [apart(world, all.slice(0, few))];
  for (let size = chance(s, 500_000) ? few : all.length - 1; size >= few; size--) yield [changeTo(all.slice(0, size))];
  yield* elect(world, all.at(-1)!);
}

// RM5: two leaders in a row remove each other. From an even number of members, the two results have majorities that do not meet.
function* removeEachOther(world: AnyWorld, s: Stream): Story {
  const [a, b, ...rest] = cast(world, s);
  if (a === undefined || b === undefined) return;
  yield [apart(world, [a]), changeTo([a, ...rest])];
  if (!(yield* elect(world, b))) return;
  yield [apart(world, [b, ...rest.slice(rest.length >> 1)]), changeTo([b, ...rest])];
  yield* untilCommitted(world, b);
  yield* elect(world, a);
}

// RT3: TimeoutNow arrives, perhaps after the transfer is given up, and its sender hears nothing of the election.
function* transferUnheard(world: AnyWorld, s: Stream): Story {
  const [a, b] = cast(world, s);
  if (a === undefined || b === undefined) return;
  yield [{ kind: 'transfer', to: b }];
  const sent = (): number | undefined => world.flights().find((f) => f.message.type === 'TimeoutNow')?.id;
  if (!(yield* until(() => sent() !== undefined))) return;
  const flight = sent()!;
  const due = world.now + pick(s, [0, 2 * world.config.electionTimeoutMicros]);
  yield [{ kind: 'hold', flight }];
  yield* until(() => world.now >= due);
  yield [{ kind: 'deliver', flight }];
  yield [apart(world, [a])];
  if (!(yield* until(() => leads(world, b)))) return;
  yield [write(b)];
  yield* until(() => false);
  yield [{ kind: 'command', operation: { op: 'get', key: 'x' }, mode: 'leader-lease', to: a }];
}

// RM6: a new server is asked in, perhaps in place of a member; the operator may think again.
function* join(world: AnyWorld, s: Stream): Story {
  const all = cast(world, s);
  if (all.length === 0 || world.nodes.length >= 9) return;
  yield [{ kind: 'add-node' }, changeTo([...all.slice(below(s, 2)), world.nodes.length + 1])];
  if (chance(s, 300_000)) yield [{ kind: 'cancel-reconfigure' }];
}

// RT1: to anybody; whatever trouble comes next meets the transfer.
function* transfer(world: AnyWorld, s: Stream): Story {
  yield [{ kind: 'transfer', to: pick(s, world.nodes).id }];
}

/** A world in which whoever is told to start an election can win it. */
const OPEN: Partial<Config> = {
  ...PROMPT,
  clients: 0,
  lossPpm: 0,
  preVote: false,
  checkQuorum: false,
  preferredLeader: 0,
  leaseMicros: 0,
  electionTimeoutMicros: 60_000,
  clientTimeoutMicros: 1_000_000,
};

/** The plots of a seed, and what they need of its world. */
export interface Plots {
  readonly plots: readonly Plot[];
  readonly config: Partial<Config>;
}

const WHERE_IT_SHOWS: Partial<Record<AnySwitch, Plots>> = {
  'commit-earlier-terms': { plots: [takeTurns], config: OPEN },
  'no-joint-consensus': { plots: [secede], config: OPEN },
  'overlapping-changes': { plots: [secede], config: OPEN },
  'change-before-commit': { plots: [removeEachOther], config: { ...OPEN, nodes: 4 } },
  'lease-after-transfer': { plots: [transferUnheard], config: { ...OPEN, leaseMicros: 400_000, electionTimeoutMicros: 20_000 } },
};

export function drawRaftPlots(seed: number, switches: readonly AnySwitch[]): Plots {
  const s = makeStream(seed, 'search plots');
  const all = Object.values(WHERE_IT_SHOWS);
  const wanted = switches.flatMap((name) => WHERE_IT_SHOWS[name] ?? []);
  if (wanted.length > 0) return pick(s, wanted);
  if (switches.length === 0 && chance(s, 100_000)) return pick(s, all);
  return {
    plots: chance(s, 400_000) ? [join, join, transfer, transfer, ...all.flatMap((p) => p.plots)] : [],
    config: { preferredLeader: pick(s, [0, 0, 0, 0, 1, 2]) },
  };
}
