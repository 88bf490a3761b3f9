// Multi-step Raft faults that random faults rarely produce. Each script targets one rule. All of them also run with every rule enabled.
import { below, chance, makeStream, pick, type Stream } from '../../../base/prng.ts';
import type { NodeId } from '../../../base/units.ts';
import type { Config } from '../../../core/sim/config.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import type { AnySwitch } from '../../../core/sim/switches.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import { membersOf, type Plot } from '../../../core/search/chaos.ts';
import { PROMPT } from '../../../core/search/draw-config.ts';
import type { Story } from '../../paxos/search/late-heartbeat.ts';

/** Maximum number of events to wait for a condition. */
const PATIENCE = 120;

type Steps = Generator<readonly Input[], boolean>;

function* until(holds: () => boolean): Steps {
  for (let i = 0; i < PATIENCE && !holds(); i++) yield [];
  return holds();
}

const leads = (world: AnyWorld, id: NodeId): boolean => world.node(id).status === 'up' && world.node(id).node.role === 'leader';

/** Returns the leader followed by the other members in random order, or an empty list if there is no leader. */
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

// A former leader must step down before it can campaign.
function* elect(world: AnyWorld, node: NodeId): Steps {
  if (!(yield* until(() => !leads(world, node)))) return false;
  yield [{ kind: 'campaign', node }];
  return yield* until(() => leads(world, node));
}

function* untilCommitted(world: AnyWorld, id: NodeId): Steps {
  const last = world.node(id).node.log.last();
  return yield* until(() => world.node(id).node.commitIndex >= last);
}

// RC2, figure 8 of the Raft paper: two leaders each append an unreplicated entry, then lead again in the same order.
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

// RM3, RM4: a leader in a minority partition shrinks the cluster to that minority, at once or one server at a time. The majority elects
// another leader.
function* secede(world: AnyWorld, s: Stream): Story {
  const all = cast(world, s);
  if (all.length < 3) return;
  const few = (all.length - 1) >> 1;
  yield [apart(world, all.slice(0, few))];
  for (let size = chance(s, 500_000) ? few : all.length - 1; size >= few; size--) yield [changeTo(all.slice(0, size))];
  yield* elect(world, all.at(-1)!);
}

// RM5: two consecutive leaders remove each other. With an even number of members, the resulting majorities can be disjoint.
function* removeEachOther(world: AnyWorld, s: Stream): Story {
  const [a, b, ...rest] = cast(world, s);
  if (a === undefined || b === undefined) return;
  yield [apart(world, [a]), changeTo([a, ...rest])];
  if (!(yield* elect(world, b))) return;
  yield [apart(world, [b, ...rest.slice(rest.length >> 1)]), changeTo([b, ...rest])];
  yield* untilCommitted(world, b);
  yield* elect(world, a);
}

// RT3: TimeoutNow arrives, possibly after the transfer timed out, and its sender never learns of the election.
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

// RM6: adds a server, possibly replacing a member. The change may be canceled.
function* join(world: AnyWorld, s: Stream): Story {
  const all = cast(world, s);
  if (all.length === 0 || world.nodes.length >= 9) return;
  yield [{ kind: 'add-node' }, changeTo([...all.slice(below(s, 2)), world.nodes.length + 1])];
  if (chance(s, 300_000)) yield [{ kind: 'cancel-reconfigure' }];
}

// RT1: transfers leadership to a random node, so that the next fault overlaps the transfer.
function* transfer(world: AnyWorld, s: Stream): Story {
  yield [{ kind: 'transfer', to: pick(s, world.nodes).id }];
}

/** Settings under which any node that is told to campaign can win. */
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

/** The fault scripts for a seed, and the settings that they require. */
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
