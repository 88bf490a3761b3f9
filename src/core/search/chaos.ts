// Generates the faults for one seed. It inspects the world to target weak points: a node with unsynced writes, a new leader, or all but one
// of a slot's Accepts. Faults are ordinary inputs, so a run replays from its journal alone. Each seed omits some fault kinds (swarm
// testing), so that no kind masks the others.
import { below, chance, cloneStream, makeStream, pick, type Stream } from '../../base/prng.ts';
import type { NodeId } from '../../base/units.ts';
import type { EventRecord, Flight as FlightOf } from '../sim/events.ts';
import type { Input } from '../sim/inputs.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode as NodeOf } from '../sim/sim-node.ts';
import type { AnySwitch } from '../sim/switches.ts';
import type { AnyWorld } from '../sim/world.ts';
import { chained, drawGroups } from './broken-links.ts';
import { lateHeartbeat, type Story } from '../../protocols/paxos/search/late-heartbeat.ts';
import { drawSetting } from './settings.ts';

type SimNode = NodeOf<AnyProtocol>;
type Flight = FlightOf<AnyProtocol>;

/** Fault kinds and their relative weights. */
const ACTS = [
  ['crash', 10],
  ['bounce', 10],
  ['restart', 12],
  ['pause', 4],
  ['resume', 6],
  ['partition', 5],
  ['isolate', 5],
  ['cut', 4],
  ['deafen', 2],
  ['chain', 1],
  ['heal', 10],
  ['flight', 14],
  ['hold', 4],
  ['thin', 8],
  ['strand', 5],
  ['usurp', 6],
  ['power-failure', 2],
  ['campaign', 10],
  ['set', 6],
  ['command', 8],
  ['lose-disk', 3],
  ['damage', 2],
  ['add-node', 2],
  ['reconfigure', 6],
  ['reshape', 4],
  ['depose', 5],
  ['stall', 3],
  ['fill-disk', 2],
  ['free-disk', 3],
] as const;

/** Faults that are injected only when a rule switch needs them to expose a violation. */
const RARE = ['alone', 'late-heartbeat'] as const;

export type Act = (typeof ACTS)[number][0] | (typeof RARE)[number];

/** A protocol-specific multi-step fault. It may change the cluster membership. */
export type Plot = (world: AnyWorld, s: Stream) => Story;
/** Probability, in parts per million, that a fault is a multi-step script, if the seed has any. */
const PLOT_PPM = 200_000;

/** Faults to favor for each rule switch that uniformly random faults rarely expose. */
const WHERE_IT_SHOWS: Partial<Record<AnySwitch, readonly Act[]>> = {
  'read-without-quorum': ['depose', 'heal'],
  'no-drift-bound': ['depose', 'heal', 'campaign'],
  'two-memberships': ['reshape', 'add-node'],
  'forget-lease-holders': ['alone'],
  'follow-old-leader': ['late-heartbeat'],
};
const WANTED = 6;
/** Number of events to wait for a lease to expire and a new election to finish. */
const LEASE_EVENTS = 300;

/** Probability that a seed omits a fault kind. Recovery actions are never omitted. */
const LEFT_OUT_PPM = 350_000;
/** Probability that all failures are repaired instead of injecting another fault. */
const RELIEF_PPM = 120_000;
const ALWAYS: readonly Act[] = ['restart', 'resume', 'heal', 'free-disk'];
/** Maximum cluster size, including added nodes. */
const MOST_NODES = 9;

/** Injects the random faults for one seed. Stateful; use one instance per run. */
export class Chaos {
  private readonly stream: Stream;
  private readonly acts: readonly Act[];
  private readonly meanGap: number;
  /** Probabilities, in parts per million, of targeting a node right after it writes, syncs or becomes leader. */
  private readonly afterWrite: number;
  private readonly afterSync: number;
  private readonly afterLead: number;
  private readonly harmed = new Set<NodeId>();
  private reconfigured: boolean;
  /** Prefer the node with the slowest clock as leader, so that it uses its lease after the lease expires elsewhere. */
  private readonly wantsSlow: boolean;
  private gap: number;
  /** The multi-step fault in progress. No other faults are injected until it ends. */
  private story: Story | null = null;
  private readonly plots: readonly Plot[];

  /** `without` lists fault kinds that do not apply to the protocol. */
  constructor(seed: number, switches: readonly AnySwitch[] = [], without: readonly Act[] = [], plots: readonly Plot[] = []) {
    this.plots = plots;
    this.reconfigured = plots.length > 0;
    const s = makeStream(seed, 'search faults');
    this.wantsSlow = switches.includes('no-drift-bound');
    const wanted = switches.flatMap((name) => WHERE_IT_SHOWS[name] ?? []);
    this.acts = ACTS.flatMap(([act, weight]): Act[] => {
      const kept = !chance(s, LEFT_OUT_PPM) || ALWAYS.includes(act) || wanted.includes(act);
      return kept && !without.includes(act) ? Array.from({ length: wanted.includes(act) ? weight * WANTED : weight }, () => act) : [];
    }).concat(RARE.flatMap((act): Act[] => (wanted.includes(act) ? Array.from({ length: 10 * WANTED }, () => act) : [])));
    this.meanGap = pick(s, [8, 20, 50, 120, 300]);
    this.afterWrite = pick(s, [0, 0, 3_000, 20_000, 60_000]);
    this.afterSync = pick(s, [0, 0, 3_000, 20_000]);
    this.afterLead = pick(s, [0, 100_000, 500_000]);
    this.gap = 1 + below(s, 2 * this.meanGap);
    this.stream = cloneStream(s);
  }

  /** Returns the inputs to apply after this event, in order. Usually empty. */
  after(record: EventRecord<AnyProtocol>, world: AnyWorld): readonly Input[] {
    const next = this.story?.next();
    if (next?.done === true) this.story = null;
    else if (next !== undefined) return next.value;
    const struck = this.strike(record, world);
    if (struck.length > 0) return struck;
    this.gap--;
    if (this.gap > 0) return [];
    this.gap = 1 + below(this.stream, 2 * this.meanGap);
    if (this.plots.length > 0 && chance(this.stream, PLOT_PPM)) {
      this.story = pick(this.stream, this.plots)(world, this.stream);
      return this.relief(world);
    }
    if (chance(this.stream, RELIEF_PPM)) return this.relief(world);
    return this.act(pick(this.stream, this.acts), world);
  }

  // Repairs all failures. A cluster without a connected majority does nothing that the checks could observe.
  private relief(world: AnyWorld): readonly Input[] {
    const mended: Input[] = world.network.cuts().length > 0 ? [{ kind: 'heal' }] : [];
    const full = world.nodes.filter((n) => n.disk.full).map((n): Input => ({ kind: 'free-disk', node: n.id }));
    const down = world.nodes.filter((n) => n.status === 'crashed').map((n): Input => ({ kind: 'restart', node: n.id }));
    const paused = world.nodes.filter((n) => n.status === 'paused').map((n): Input => ({ kind: 'resume', node: n.id }));
    return [...mended, ...full, ...down, ...paused, ...held(world).map(delivered)];
  }

  private strike(record: EventRecord<AnyProtocol>, world: AnyWorld): readonly Input[] {
    const n = world.nodes[record.actor - 1];
    if (n === undefined || n.status !== 'up') return [];
    const s = this.stream;
    if (record.written.length > 0 && this.afterWrite > 0 && chance(s, this.afterWrite)) return this.down(n.id);
    if (record.happening.kind === 'sync' && this.afterSync > 0 && chance(s, this.afterSync)) return this.down(n.id);
    if (this.afterLead > 0 && record.notes.some((x) => x.kind === 'lead') && chance(s, this.afterLead))
      return pick(s, [() => this.down(n.id), () => this.thin(world, n.id), () => [{ kind: 'isolate', node: n.id } as const]])();
    return [];
  }

  // Crashes a node, and restarts it immediately half of the time.
  private down(node: NodeId): readonly Input[] {
    const crash: Input = { kind: 'crash', node };
    return chance(this.stream, 500_000) ? [crash, { kind: 'restart', node }] : [crash];
  }

  private act(act: Act, world: AnyWorld): readonly Input[] {
    const s = this.stream;
    const up = world.nodes.filter((n) => n.status === 'up');
    const someone = (): NodeId => pick(s, world.nodes).id;
    const target = this.target(up) ?? someone();
    switch (act) {
      case 'crash':
        return [{ kind: 'crash', node: target }];
      case 'bounce':
        return [
          { kind: 'crash', node: target },
          { kind: 'restart', node: target },
        ];
      case 'restart':
        return only(world, 'crashed', s).map((node) => ({ kind: 'restart', node }));
      case 'pause':
        return [{ kind: 'pause', node: target }];
      case 'resume':
        return only(world, 'paused', s).map((node) => ({ kind: 'resume', node }));
      case 'partition':
        return [{ kind: 'partition', groups: drawGroups(world, s) }];
      case 'isolate':
        return [{ kind: 'isolate', node: target }];
      case 'cut':
        return [{ kind: chance(s, 700_000) ? 'cut' : 'mend', from: someone(), to: someone() }];
      case 'deafen':
        return world.nodes.filter((n) => n.id !== target).map((n) => ({ kind: 'cut', from: n.id, to: target }));
      case 'chain':
        return chained(world.nodes.map((n) => n.id));
      case 'heal':
        return [{ kind: 'heal' }];
      case 'power-failure':
        return [{ kind: 'power-failure' }];
      case 'campaign':
        return [{ kind: 'campaign', node: this.wantsSlow && chance(s, 700_000) ? slowest(world) : someone() }];
      case 'set':
        return [drawSetting(world, s)];
      case 'hold':
        return this.hold(world);
      case 'flight':
      case 'thin':
      case 'strand':
        return this.onFlights(act, world, target);
      case 'usurp':
        return this.usurp(world, up);
      case 'command':
        return [{ kind: 'command', operation: { op: 'put', key: pick(s, ['x', 'y']), value: String(below(s, 100)) }, to: someone() }];
      case 'lose-disk':
      case 'damage':
        return this.harm(act, world);
      case 'add-node':
        return world.nodes.length < MOST_NODES ? [{ kind: 'add-node' }] : [];
      case 'reconfigure':
        return this.reconfigure(world);
      case 'reshape':
        return this.reshape(world, up);
      case 'depose':
        return this.depose(world, up);
      case 'stall':
        return [{ kind: 'stall', node: target, micros: 1 + below(s, 2 * world.config.electionTimeoutMicros) }];
      case 'fill-disk':
        return [{ kind: 'fill-disk', node: target }];
      case 'free-disk':
        return world.nodes.filter((n) => n.disk.full).map((n) => ({ kind: 'free-disk', node: n.id }));
      case 'alone':
        return [{ kind: 'partition', groups: [[target], world.nodes.map((n) => n.id).filter((n) => n !== target)] }];
      case 'late-heartbeat':
        this.story ??= lateHeartbeat(world);
        return [];
    }
  }

  // Picks a node to target, preferring nodes with unsynced writes, then leaders and candidates.
  private target(up: readonly SimNode[]): NodeId | undefined {
    if (up.length === 0) return undefined;
    const s = this.stream;
    const fragile = up.filter((n) => n.disk.durable < n.disk.rows.length);
    const leaders = up.filter((n) => n.node.role !== 'follower');
    const from = pick(s, [fragile, fragile, leaders, up]);
    return pick(s, from.length > 0 ? from : up).id;
  }

  private onFlights(act: 'flight' | 'thin' | 'strand', world: AnyWorld, node: NodeId): readonly Input[] {
    if (act === 'thin') return this.thin(world, node);
    if (act === 'strand') return [...this.thin(world, node), { kind: 'isolate', node }];
    const s = this.stream;
    const flights = world.flights();
    if (flights.length === 0) return [];
    const weighty = flights.filter((f) =>
      /^(Prepare|Promise|Accept|Accepted|RequestVote|Vote|AppendEntries|TimeoutNow)$/.test(f.message.type),
    );
    const { id } = pick(s, weighty.length > 0 && chance(s, 700_000) ? weighty : flights);
    const byMicros = 1 + below(s, 2 * world.config.electionTimeoutMicros);
    return [
      pick(s, [
        { kind: 'drop', flight: id },
        { kind: 'delay', flight: id, byMicros },
        { kind: 'delay', flight: id, byMicros },
        { kind: 'duplicate', flight: id },
      ] as const),
    ];
  }

  // Holds a message at its receiver, or delivers a held message long after those sent with it.
  private hold(world: AnyWorld): readonly Input[] {
    const s = this.stream;
    const waiting = held(world);
    if (waiting.length > 0 && chance(s, 500_000)) return [delivered(pick(s, waiting))];
    const others = world.flights().filter((f) => f.waits !== true && f.fate === 'arrive' && f.from !== f.to);
    return others.length === 0 ? [] : [{ kind: 'hold', flight: pick(s, others).id }];
  }

  // Drops or delays all but one of the node's in-flight messages for one slot or election.
  private thin(world: AnyWorld, node: NodeId): readonly Input[] {
    const s = this.stream;
    const mine = world.flights().filter((f) => f.from === node && slotOf(f) !== null);
    if (mine.length === 0) return [];
    const slots = new Set(mine.map(slotOf));
    const slot = pick(s, [...slots]);
    const group = mine.filter((f) => slotOf(f) === slot);
    const kept = pick(s, group);
    const byMicros = 1 + below(s, 4 * world.config.electionTimeoutMicros);
    const late = chance(s, 400_000);
    return group.filter((f) => f !== kept).map((f) => (late ? { kind: 'delay', flight: f.id, byMicros } : { kind: 'drop', flight: f.id }));
  }

  // Isolates the leader, restarts a second node to drop its unsynced writes, and makes a third campaign. The remaining quorum must recover
  // the chosen values.
  private usurp(world: AnyWorld, up: readonly SimNode[]): readonly Input[] {
    const s = this.stream;
    const leader = up.find((n) => n.node.role === 'leader');
    const others = up.filter((n) => n !== leader);
    if (leader === undefined || others.length < 2) return [];
    const forgetful = pick(s, others).id;
    const usurper = pick(
      s,
      others.filter((n) => n.id !== forgetful),
    ).id;
    const rest = others.filter((n) => n.id !== forgetful && n.id !== usurper).slice((world.nodes.length - 2) >> 1);
    return [
      { kind: 'isolate', node: leader.id },
      ...rest.map((n): Input => ({ kind: 'isolate', node: n.id })),
      { kind: 'crash', node: forgetful },
      { kind: 'restart', node: forgetful },
      { kind: 'campaign', node: usurper },
    ];
  }

  // Adds, removes or replaces a member, or picks a random membership. Uses only nodes with intact disks.
  private reconfigure(world: AnyWorld): readonly Input[] {
    const s = this.stream;
    const now = membersOf(world);
    const whole = world.nodes.map((n) => n.id).filter((n) => !this.harmed.has(n));
    const others = whole.filter((n) => !now.includes(n));
    const members = new Set(chance(s, 800_000) ? now.filter((n) => whole.includes(n)) : whole.filter(() => chance(s, 500_000)));
    if (others.length > 0 && chance(s, 700_000)) members.add(pick(s, others));
    if (members.size > 1 && chance(s, 500_000)) members.delete(pick(s, [...members]));
    if (members.size === 0) return [];
    this.reconfigured = true;
    return [
      { kind: 'reconfigure', members: [...members].sort((a, b) => a - b), policy: pick(s, ['stop-the-world', 'alpha-window'] as const) },
    ];
  }

  // Creates two leaders: partitions the leader into a minority that clients can still reach, while the majority elects another.
  private depose(world: AnyWorld, up: readonly SimNode[]): readonly Input[] {
    const s = this.stream;
    const leader = up.find((n) => n.node.role === 'leader');
    const others = up.filter((n) => n !== leader).map((n) => n.id);
    if (leader === undefined || others.length < 2) return [];
    const companion = world.nodes.length >= 5 && chance(s, 300_000) ? [others.splice(below(s, others.length), 1)[0]!] : [];
    const groups = [[leader.id, ...companion], world.nodes.map((n) => n.id).filter((n) => n !== leader.id && !companion.includes(n))];
    const campaign: Input = { kind: 'campaign', node: pick(s, others) };
    if (this.wantsSlow) this.gap = LEASE_EVENTS; // Inject nothing until the leases expire.
    return [{ kind: 'partition', groups }, ...(chance(s, 500_000) ? [campaign] : [])];
  }

  // Starts a reconfiguration, then a second reconfiguration or a leader change before the first takes effect.
  private reshape(world: AnyWorld, up: readonly SimNode[]): readonly Input[] {
    const s = this.stream;
    const first = this.reconfigure(world);
    const then = pick<() => readonly Input[]>(s, [
      () => this.reconfigure(world),
      () => this.depose(world, up),
      () => this.usurp(world, up),
    ])();
    return [...first, ...then];
  }

  // Loses or corrupts a disk. Limited to a minority of members, since no protocol survives more.
  private harm(act: 'lose-disk' | 'damage', world: AnyWorld): readonly Input[] {
    const s = this.stream;
    const members = membersOf(world);
    const whole = world.nodes.filter((n) => !this.harmed.has(n.id) && n.disk.durable > 1);
    const gone = members.filter((m) => this.harmed.has(m)).length;
    // After a reconfiguration two majorities may be needed, so no more disks are harmed.
    if (whole.length === 0 || gone + 1 > (members.length - 1) >> 1 || this.reconfigured) return [];
    const n = pick(s, whole);
    this.harmed.add(n.id);
    const lsn = n.disk.rows.get(1 + below(s, n.disk.durable - 1))!.lsn;
    const crash: readonly Input[] = n.status === 'crashed' ? [] : [{ kind: 'crash', node: n.id }];
    return [...crash, act === 'damage' ? { kind: act, node: n.id, lsn } : { kind: act, node: n.id }, { kind: 'restart', node: n.id }];
  }
}

/** Returns the members of the newest configuration that any node has applied. */
export function membersOf(world: AnyWorld): readonly NodeId[] {
  let newest = world.rules.membersBy(world.nodes[0]!.node);
  for (const n of world.nodes) {
    const c = world.rules.membersBy(n.node);
    if (c.slot > newest.slot) newest = c;
  }
  return newest.members;
}

const slowest = (world: AnyWorld): NodeId => world.nodes.reduce((a, b) => (b.clock.driftPpm < a.clock.driftPpm ? b : a)).id;

const held = (world: AnyWorld): readonly Flight[] => world.flights().filter((f) => f.waits === true);
const delivered = ({ id }: Flight): Input => ({ kind: 'deliver', flight: id });

/** Returns the slot that the message proposes in, 0 for an election message, or null otherwise. */
function slotOf({ message: m }: Flight): number | null {
  if (m.type === 'Accept') return m.slot;
  if (m.type === 'AppendEntries') return m.entries.length === 0 ? null : m.prevIndex + 1;
  return m.type === 'Prepare' || m.type === 'RequestVote' ? 0 : null;
}

function only(world: AnyWorld, status: SimNode['status'], s: Stream): readonly NodeId[] {
  const found = world.nodes.filter((n) => n.status === status);
  return found.length === 0 ? [] : [pick(s, found).id];
}
