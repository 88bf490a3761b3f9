// Generates the faults for one seed. It inspects the world to target weak points: a node with unsynced writes, a new leader, or all but one
// of a slot's Accepts. Faults are ordinary inputs, so a run replays from its journal alone. Each seed omits some fault kinds (swarm
// testing), so that no kind masks the others.
import { randomBelow, randomChance, cloneRandomStream, makeRandomStream, pickRandom } from '../../base/index.ts';
import type { RandomStream, NodeId } from '../../base/index.ts';
import { messageKindOf, messageSlotOf, messageSpecOf, nodeStateReaderOf } from '../sim/index.ts';
import type { AnyEventRecord, AnyInFlightMessage, AnySimNode, AnyWorld, SimulationInput } from '../sim/index.ts';
import type { AnyRuleSwitch } from '../../protocols/help.ts';
import { FAULT_WEIGHTS, OPT_IN_FAULT_KINDS, type FaultKind } from './fault-kinds.ts';
import { newestAppliedConfiguration } from './configurations.ts';

/** A multi-step fault. Yields the inputs to apply after each event. */
export type FaultScript = Generator<readonly SimulationInput[], void>;

/** A protocol-specific multi-step fault. It may change the cluster membership. */
export type FaultScriptFactory = (world: AnyWorld, s: RandomStream) => FaultScript;
/** Probability, in parts per million, of injecting a multi-step fault, if any is enabled for this fuzzing seed. */
const SCRIPT_PPM = 200_000;

/** Fault kinds to favor when a rule is disabled, for bugs that uniformly random faults rarely expose. */
const FAULTS_BY_SWITCH: Partial<Record<AnyRuleSwitch, readonly FaultKind[]>> = {
  'no-drift-bound': ['depose', 'heal', 'campaign'],
  'two-memberships': ['reshape', 'add-node'],
  'forget-lease-holders': ['alone'],
  'follow-old-leader': ['rare-script'],
  'count-old-promise': ['rare-script'],
};
const FAVORED_WEIGHT_FACTOR = 6;
/** Number of events to wait for a lease to expire and a new election to finish. */
const LEASE_EVENTS = 300;

/** Probability that a seed omits a fault kind. Recovery actions are never omitted. */
const OMIT_PPM = 350_000;
/** Probability that all failures are repaired instead of injecting another fault. */
const REPAIR_PPM = 120_000;
const RECOVERY_ACTIONS: readonly FaultKind[] = ['restart', 'resume', 'heal', 'free-disk'];
/** Maximum cluster size, including added nodes. */
export const MAX_SEARCH_NODES = 9;

interface FaultOptions {
  readonly switches?: readonly AnyRuleSwitch[];
  /** Fault kinds that do not apply to the run. */
  readonly without?: readonly FaultKind[];
  readonly scripts?: readonly FaultScriptFactory[];
  /** Creates the multi-step fault that is injected for the fault kind `rare-script`. */
  readonly rareScript?: FaultScriptFactory;
}

/** Injects the random faults for one seed. Stateful; use one instance per run. */
export class FaultInjector {
  private readonly stream: RandomStream;
  private readonly faults: readonly FaultKind[];
  private readonly meanGap: number;
  /** Probabilities, in parts per million, of targeting a node right after it writes, syncs or becomes leader. */
  private readonly afterWrite: number;
  private readonly afterSync: number;
  private readonly afterLead: number;
  private readonly harmed = new Set<NodeId>();
  private reconfigured: boolean;
  /** Prefer the node with the slowest clock as leader, so that it uses its lease after the lease expires elsewhere. */
  private readonly prefersSlowLeader: boolean;
  private gap: number;
  /** The multi-step fault in progress. No other faults are injected until it ends. */
  private script: FaultScript | null = null;
  private readonly scripts: readonly FaultScriptFactory[];
  private readonly rareScript: FaultScriptFactory | undefined;

  constructor(seed: number, { switches = [], without = [], scripts = [], rareScript }: FaultOptions = {}) {
    this.rareScript = rareScript;
    this.scripts = scripts;
    this.reconfigured = scripts.length > 0;
    const s = makeRandomStream(seed, 'search faults');
    this.prefersSlowLeader = switches.includes('no-drift-bound');
    const favored = switches.flatMap((name) => FAULTS_BY_SWITCH[name] ?? []);
    this.faults = FAULT_WEIGHTS.flatMap(([fault, weight]): FaultKind[] => {
      const retained = !randomChance(s, OMIT_PPM) || RECOVERY_ACTIONS.includes(fault) || favored.includes(fault);
      if (!retained || without.includes(fault)) return [];
      return repeat(fault, favored.includes(fault) ? weight * FAVORED_WEIGHT_FACTOR : weight);
    }).concat(OPT_IN_FAULT_KINDS.flatMap((fault) => (favored.includes(fault) ? repeat(fault, 10 * FAVORED_WEIGHT_FACTOR) : [])));
    this.meanGap = pickRandom(s, [8, 20, 50, 120, 300]);
    this.afterWrite = pickRandom(s, [0, 0, 3_000, 20_000, 60_000]);
    this.afterSync = pickRandom(s, [0, 0, 3_000, 20_000]);
    this.afterLead = pickRandom(s, [0, 100_000, 500_000]);
    this.gap = 1 + randomBelow(s, 2 * this.meanGap);
    this.stream = cloneRandomStream(s);
  }

  /** Returns the inputs to apply after this event, in order. Usually empty. */
  after(record: AnyEventRecord, world: AnyWorld): readonly SimulationInput[] {
    const next = this.script?.next();
    if (next?.done === true) this.script = null;
    else if (next !== undefined) return next.value;
    const targeted = this.targetedFault(record, world);
    if (targeted.length > 0) return targeted;
    this.gap--;
    if (this.gap > 0) return [];
    this.gap = 1 + randomBelow(this.stream, 2 * this.meanGap);
    if (this.scripts.length > 0 && randomChance(this.stream, SCRIPT_PPM)) {
      this.script = pickRandom(this.stream, this.scripts)(world, this.stream);
      return this.repairAll(world);
    }
    if (randomChance(this.stream, REPAIR_PPM)) return this.repairAll(world);
    return this.faultInputs(pickRandom(this.stream, this.faults), world);
  }

  // Repairs all failures, because a cluster without a connected majority gives the invariant checks nothing to test.
  private repairAll(world: AnyWorld): readonly SimulationInput[] {
    const mended: SimulationInput[] = world.network.cuts().length > 0 ? [{ kind: 'heal' }] : [];
    const full = world.nodes.filter((n) => n.disk.full).map((n): SimulationInput => ({ kind: 'free-disk', node: n.id }));
    const down = world.nodes.filter((n) => n.status === 'crashed').map((n): SimulationInput => ({ kind: 'restart', node: n.id }));
    const paused = world.nodes.filter((n) => n.status === 'paused').map((n): SimulationInput => ({ kind: 'resume', node: n.id }));
    return [...mended, ...full, ...down, ...paused, ...heldFlights(world).map(deliverInput)];
  }

  private targetedFault(record: AnyEventRecord, world: AnyWorld): readonly SimulationInput[] {
    const n = world.nodes[record.actor - 1];
    if (n === undefined || n.status !== 'up') return [];
    const s = this.stream;
    if (record.written.length > 0 && this.afterWrite > 0 && randomChance(s, this.afterWrite)) return this.crashNode(n.id);
    if (record.happening.kind === 'sync' && this.afterSync > 0 && randomChance(s, this.afterSync)) return this.crashNode(n.id);
    if (this.afterLead > 0 && isElection(record, world) && randomChance(s, this.afterLead))
      return pickRandom(s, [() => this.crashNode(n.id), () => this.thin(world, n.id), () => [{ kind: 'isolate', node: n.id } as const]])();
    return [];
  }

  // Crashes a node, and restarts it immediately half of the time.
  private crashNode(node: NodeId): readonly SimulationInput[] {
    const crash: SimulationInput = { kind: 'crash', node };
    return randomChance(this.stream, 500_000) ? [crash, { kind: 'restart', node }] : [crash];
  }

  private faultInputs(fault: FaultKind, world: AnyWorld): readonly SimulationInput[] {
    const s = this.stream;
    const up = world.nodes.filter((n) => n.status === 'up');
    const someone = (): NodeId => pickRandom(s, world.nodes).id;
    const target = this.target(up) ?? someone();
    switch (fault) {
      case 'crash':
        return [{ kind: 'crash', node: target }];
      case 'bounce':
        return [
          { kind: 'crash', node: target },
          { kind: 'restart', node: target },
        ];
      case 'restart':
        return pickNodeWithStatus(world, 'crashed', s).map((node) => ({ kind: 'restart', node }));
      case 'pause':
        return [{ kind: 'pause', node: target }];
      case 'resume':
        return pickNodeWithStatus(world, 'paused', s).map((node) => ({ kind: 'resume', node }));
      case 'partition':
        return [{ kind: 'partition', groups: randomPartitionGroups(world, s) }];
      case 'isolate':
        return [{ kind: 'isolate', node: target }];
      case 'cut':
        return [{ kind: randomChance(s, 700_000) ? 'cut' : 'mend', from: someone(), to: someone() }];
      case 'deafen':
        return world.nodes.filter((n) => n.id !== target).map((n) => ({ kind: 'cut', from: n.id, to: target }));
      case 'chain':
        return chainPartitionInputs(world.nodes.map((n) => n.id));
      case 'heal':
        return [{ kind: 'heal' }];
      case 'power-failure':
        return [{ kind: 'power-failure' }];
      case 'campaign':
        return [{ kind: 'campaign', node: this.prefersSlowLeader && randomChance(s, 700_000) ? slowest(world) : someone() }];
      case 'set':
        return [randomConfigChangeInput(world, s)];
      case 'hold':
        return this.hold(world);
      case 'flight':
        return this.disturbFlight(world);
      case 'thin':
        return this.thin(world, target);
      case 'strand':
        return [...this.thin(world, target), { kind: 'isolate', node: target }];
      case 'usurp':
        return this.usurp(world, up);
      case 'command':
        return [
          { kind: 'command', operation: { op: 'put', key: pickRandom(s, ['x', 'y']), value: String(randomBelow(s, 100)) }, to: someone() },
        ];
      case 'lose-disk':
      case 'damage':
        return this.damageDisk(fault, world);
      case 'add-node':
        return world.nodes.length < MAX_SEARCH_NODES ? [{ kind: 'add-node' }] : [];
      case 'reconfigure':
        return this.reconfigure(world);
      case 'reshape':
        return this.reshape(world, up);
      case 'depose':
        return this.depose(world, up);
      case 'stall':
        return [{ kind: 'stall', node: target, micros: 1 + randomBelow(s, 2 * world.config.electionTimeoutMicros) }];
      case 'fill-disk':
        return [{ kind: 'fill-disk', node: target }];
      case 'free-disk':
        return world.nodes.filter((n) => n.disk.full).map((n) => ({ kind: 'free-disk', node: n.id }));
      case 'alone':
        return [{ kind: 'partition', groups: [[target], world.nodes.map((n) => n.id).filter((n) => n !== target)] }];
      case 'rare-script':
        this.script ??= this.rareScript?.(world, this.stream) ?? null;
        return [];
    }
  }

  // Picks a node to target, preferring nodes with unsynced writes, then leaders and candidates.
  private target(up: readonly AnySimNode[]): NodeId | undefined {
    if (up.length === 0) return undefined;
    const s = this.stream;
    const fragile = up.filter((n) => n.disk.durable < n.disk.rows.length);
    const leaders = up.filter((n) => n.node.role !== 'follower');
    const from = pickRandom(s, [fragile, fragile, leaders, up]);
    return pickRandom(s, from.length > 0 ? from : up).id;
  }

  private disturbFlight(world: AnyWorld): readonly SimulationInput[] {
    const s = this.stream;
    const flights = world.flights();
    if (flights.length === 0) return [];
    const important = flights.filter((f) =>
      /^(Prepare|Promise|Accept|Accepted|RequestVote|Vote|AppendEntries|TimeoutNow)$/.test(f.message.type),
    );
    const { id } = pickRandom(s, important.length > 0 && randomChance(s, 700_000) ? important : flights);
    const byMicros = 1 + randomBelow(s, 2 * world.config.electionTimeoutMicros);
    return [
      pickRandom(s, [
        { kind: 'drop', flight: id },
        { kind: 'delay', flight: id, byMicros },
        { kind: 'delay', flight: id, byMicros },
        { kind: 'duplicate', flight: id },
      ] as const),
    ];
  }

  // Holds a message at its receiver, or delivers a previously held message so that it arrives far out of order.
  private hold(world: AnyWorld): readonly SimulationInput[] {
    const s = this.stream;
    const waiting = heldFlights(world);
    if (waiting.length > 0 && randomChance(s, 500_000)) return [deliverInput(pickRandom(s, waiting))];
    const others = world.flights().filter((f) => f.waits !== true && f.fate === 'arrive' && f.from !== f.to);
    return others.length === 0 ? [] : [{ kind: 'hold', flight: pickRandom(s, others).id }];
  }

  // Drops or delays all but one of the node's in-flight messages for one slot or election.
  private thin(world: AnyWorld, node: NodeId): readonly SimulationInput[] {
    const s = this.stream;
    const mine = world.flights().filter((f) => f.from === node && proposedSlotOf(f) !== null);
    if (mine.length === 0) return [];
    const slots = new Set(mine.map(proposedSlotOf));
    const slot = pickRandom(s, [...slots]);
    const group = mine.filter((f) => proposedSlotOf(f) === slot);
    const retained = pickRandom(s, group);
    const byMicros = 1 + randomBelow(s, 4 * world.config.electionTimeoutMicros);
    const late = randomChance(s, 400_000);
    return group
      .filter((f) => f !== retained)
      .map((f) => (late ? { kind: 'delay', flight: f.id, byMicros } : { kind: 'drop', flight: f.id }));
  }

  // Isolates the leader, restarts a second node to drop its unsynced writes, and starts an election on a third node. The remaining quorum
  // must recover the chosen values.
  private usurp(world: AnyWorld, up: readonly AnySimNode[]): readonly SimulationInput[] {
    const s = this.stream;
    const leader = up.find((n) => n.node.role === 'leader');
    const others = up.filter((n) => n !== leader);
    if (leader === undefined || others.length < 2) return [];
    const forgetful = pickRandom(s, others).id;
    const candidates = others.filter((n) => n.id !== forgetful);
    const usurper = pickRandom(s, candidates).id;
    const rest = candidates.filter((n) => n.id !== usurper).slice((world.nodes.length - 2) >> 1);
    return [
      { kind: 'isolate', node: leader.id },
      ...rest.map((n): SimulationInput => ({ kind: 'isolate', node: n.id })),
      { kind: 'crash', node: forgetful },
      { kind: 'restart', node: forgetful },
      { kind: 'campaign', node: usurper },
    ];
  }

  // Adds, removes or replaces a member, or picks a random membership. Uses only nodes with intact disks.
  private reconfigure(world: AnyWorld): readonly SimulationInput[] {
    const s = this.stream;
    const now = newestAppliedConfiguration(world).members;
    const intact = world.nodes.map((n) => n.id).filter((n) => !this.harmed.has(n));
    const others = intact.filter((n) => !now.includes(n));
    const members = new Set(
      randomChance(s, 800_000) ? now.filter((n) => intact.includes(n)) : intact.filter(() => randomChance(s, 500_000)),
    );
    if (others.length > 0 && randomChance(s, 700_000)) members.add(pickRandom(s, others));
    if (members.size > 1 && randomChance(s, 500_000)) members.delete(pickRandom(s, [...members]));
    if (members.size === 0) return [];
    this.reconfigured = true;
    const policy = pickRandom(s, ['stop-the-world', 'alpha-window'] as const);
    return [{ kind: 'reconfigure', members: [...members].sort((a, b) => a - b), policy }];
  }

  // Creates two leaders: partitions the leader into a minority that clients can still reach, while the majority elects another.
  private depose(world: AnyWorld, up: readonly AnySimNode[]): readonly SimulationInput[] {
    const s = this.stream;
    const leader = up.find((n) => n.node.role === 'leader');
    const others = up.filter((n) => n !== leader).map((n) => n.id);
    if (leader === undefined || others.length < 2) return [];
    const companion = world.nodes.length >= 5 && randomChance(s, 300_000) ? [others.splice(randomBelow(s, others.length), 1)[0]!] : [];
    const groups = [[leader.id, ...companion], world.nodes.map((n) => n.id).filter((n) => n !== leader.id && !companion.includes(n))];
    const campaign: SimulationInput = { kind: 'campaign', node: pickRandom(s, others) };
    if (this.prefersSlowLeader) this.gap = LEASE_EVENTS; // Inject no further faults until the read leases expire.
    return [{ kind: 'partition', groups }, ...(randomChance(s, 500_000) ? [campaign] : [])];
  }

  // Starts a reconfiguration, then a second reconfiguration or a leader change before the first takes effect.
  private reshape(world: AnyWorld, up: readonly AnySimNode[]): readonly SimulationInput[] {
    const s = this.stream;
    const first = this.reconfigure(world);
    const then = pickRandom<() => readonly SimulationInput[]>(s, [
      () => this.reconfigure(world),
      () => this.depose(world, up),
      () => this.usurp(world, up),
    ])();
    return [...first, ...then];
  }

  // Loses or corrupts a disk. Limited to a minority of members, since no protocol survives more.
  private damageDisk(fault: 'lose-disk' | 'damage', world: AnyWorld): readonly SimulationInput[] {
    const s = this.stream;
    const members = newestAppliedConfiguration(world).members;
    const intact = world.nodes.filter((n) => !this.harmed.has(n.id) && n.disk.durable > 1);
    const gone = members.filter((m) => this.harmed.has(m)).length;
    // After a reconfiguration, progress may need both the old and the new majority, so no more disks are damaged.
    if (intact.length === 0 || gone + 1 > (members.length - 1) >> 1 || this.reconfigured) return [];
    const n = pickRandom(s, intact);
    this.harmed.add(n.id);
    const lsn = n.disk.rows.get(1 + randomBelow(s, n.disk.durable - 1))!.lsn;
    const crash: readonly SimulationInput[] = n.status === 'crashed' ? [] : [{ kind: 'crash', node: n.id }];
    return [...crash, fault === 'damage' ? { kind: fault, node: n.id, lsn } : { kind: fault, node: n.id }, { kind: 'restart', node: n.id }];
  }
}

const isElection = (record: AnyEventRecord, world: AnyWorld): boolean =>
  nodeStateReaderOf(world)
    .common(record)
    .notes.some((n) => n.kind === 'elected');

const repeat = (fault: FaultKind, length: number): FaultKind[] => Array.from({ length }, () => fault);

const slowest = (world: AnyWorld): NodeId => world.nodes.reduce((a, b) => (b.clock.driftPpm < a.clock.driftPpm ? b : a)).id;

const heldFlights = (world: AnyWorld): readonly AnyInFlightMessage[] => world.flights().filter((f) => f.waits === true);
const deliverInput = ({ id }: AnyInFlightMessage): SimulationInput => ({ kind: 'deliver', flight: id });

/** Returns the slot that the message proposes in, 0 for an election message, or null otherwise. */
function proposedSlotOf({ message: m }: AnyInFlightMessage): number | null {
  const spec = messageSpecOf(m);
  if (spec.startsElection === true) return 0;
  return messageKindOf(m) === 'phase2' && !spec.answers ? messageSlotOf(m) : null;
}

function pickNodeWithStatus(world: AnyWorld, status: AnySimNode['status'], s: RandomStream): readonly NodeId[] {
  const found = world.nodes.filter((n) => n.status === status);
  return found.length === 0 ? [] : [pickRandom(s, found).id];
}

// Returns inputs that disconnect links so that each node is connected only to its neighbors in `nodes`.
const chainPartitionInputs = (nodes: readonly NodeId[]): readonly SimulationInput[] =>
  nodes.flatMap((from, i) => nodes.flatMap((to, j): SimulationInput[] => (Math.abs(i - j) > 1 ? [{ kind: 'cut', from, to }] : [])));

export function randomPartitionGroups(world: AnyWorld, s: RandomStream): readonly (readonly NodeId[])[] {
  const groups: NodeId[][] = [[], [], []];
  const count = randomChance(s, 800_000) ? 2 : 3;
  for (const n of world.nodes) groups[randomBelow(s, count)]!.push(n.id);
  return groups.filter((g) => g.length > 0);
}

/** Returns a random setting change, within limits that let the run finish. */
function randomConfigChangeInput(world: AnyWorld, s: RandomStream): SimulationInput {
  const micros = pickRandom(s, [1, 500, 5_000, 40_000]);
  return pickRandom<() => SimulationInput>(s, [
    () => ({ kind: 'set', field: 'lossPpm', value: pickRandom(s, [0, 50_000, 300_000]) }),
    () => ({ kind: 'set', field: 'duplicatePpm', value: pickRandom(s, [0, 300_000]) }),
    () => ({ kind: 'set', field: 'delayMicros', value: pickRandom(s, [200, 5_000, 30_000]) }),
    () => ({ kind: 'set', field: 'syncMicros', value: micros }),
    () => ({ kind: 'set', field: 'window', value: pickRandom(s, [1, 3, 16]) }),
    () => ({ kind: 'set', field: 'clients', value: randomBelow(s, 6) }),
    () => ({ kind: 'set', field: 'electionTimeoutMicros', value: pickRandom(s, [5_000, 50_000, 200_000]) }),
    () => ({ kind: 'set', field: 'groupSize', value: pickRandom(s, [1, 8]) }),
    () => ({ kind: 'set-node-sync', node: pickRandom(s, world.nodes).id, micros: pickRandom(s, [null, micros]) }),
  ])();
}
