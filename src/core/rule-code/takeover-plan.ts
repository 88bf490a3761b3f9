// Plans a seeded run of Paxos in which leaders take over from each other, between partitions and restarts. The inputs have fixed times and
// name no message, so one plan runs with any rule code, and converts to a scenario line by line.
import {
  makeRandomStream,
  majorityOf,
  pickRandom,
  randomBelow,
  randomBetween,
  randomChance,
  type Micros,
  type NodeId,
  type RandomStream,
} from '../../base/index.ts';
import { nodesWithRole } from '../../consensus/index.ts';
import {
  DEFAULT_CONFIG,
  type AnyEventRecord,
  type AnyWorld,
  type InputJournalEntry,
  type SimulationInput,
  type WorldConfig,
} from '../sim/index.ts';
import { validateInput } from '../sim/validate-input.ts';

export interface TakeoverOptions {
  /** Replaces settings of a quiet cluster of three nodes, in which no timer fires. */
  readonly settings: Partial<WorldConfig>;
  readonly takeovers: number;
  readonly firstRound: number;
  /** The number of writes that the first leader of a log receives at once. */
  readonly firstWrites: number;
}

export interface TakeoverPlan {
  readonly config: WorldConfig;
  readonly inputs: readonly Pick<InputJournalEntry, 'at' | 'input'>[];
  readonly endMicros: Micros;
}

const DELAY_MICROS: Micros = 10_000;
const VALUES: readonly string[] = ['tea', 'coffee', 'milk', 'juice', 'water', 'soda', 'cocoa'];

const QUIET_CLUSTER: WorldConfig = {
  ...DEFAULT_CONFIG,
  nodes: 3,
  clients: 0,
  delayMicros: DELAY_MICROS,
  jitterMicros: 0,
  syncJitterPercent: 0,
  electionTimeoutMicros: 10_000_000,
};
const QUIET_LOG: Partial<WorldConfig> = { heartbeatMicros: 5_000_000, resendMicros: 10_000_000, clientTimeoutMicros: 60_000_000 };

/** Lets a leader propose this many writes at once, up to 64. */
export const windowFor = (writes: number): Partial<WorldConfig> => (writes > DEFAULT_CONFIG.window ? { window: 64, alpha: 64 } : {});

export const UNRELIABLE_NETWORK: Partial<WorldConfig> = { jitterMicros: 9_000, lossPpm: 50_000, duplicatePpm: 200_000 };
/** The timeout is shorter than a commit, so the client sends most commands twice. */
export const RETRYING_CLIENT: Partial<WorldConfig> = { clients: 1, thinkMicros: 0, clientTimeoutMicros: 30_000, resendMicros: 30_000 };

export function randomTakeoverOptions(seed: number, oneValue: boolean): TakeoverOptions {
  const stream = makeRandomStream(seed, 'takeover options');
  const firstWrites = pickRandom(stream, [1, 1, 1, 1, 1, 2, 2, 3, 12, 20, 40]);
  const modeSettings = oneValue
    ? { oneValue, proposers: pickRandom(stream, [0, 2]) }
    : { ...windowFor(firstWrites), ...pickRandom(stream, [{}, {}, {}, { checkpointEvery: 2 }, RETRYING_CLIENT]) };
  return {
    settings: { nodes: pickRandom(stream, [3, 3, 3, 3, 4, 5]), ...modeSettings, ...(randomChance(stream, 300_000) && UNRELIABLE_NETWORK) },
    takeovers: randomBetween(stream, 3, 6),
    firstRound: pickRandom(stream, [1, 1, 1, 1, 9, 99, 999]),
    firstWrites,
  };
}

export const planTakeovers = (seed: number, options: TakeoverOptions): TakeoverPlan => new TakeoverPlanner(seed, options).plan();

/** Executes the events of a takeover plan: either a plain `World`, or a `Replay`, which also checks invariants and records inputs. */
interface PlanExecutor {
  step(): AnyEventRecord | null;
  apply(input: SimulationInput, at: Micros): AnyEventRecord | null;
}

/** Yields each event until the executor stops. Omits the inputs that the world would refuse, such as a round that the node has seen. */
export function* executeTakeoverPlan(
  { inputs, endMicros }: TakeoverPlan,
  world: AnyWorld,
  executor: PlanExecutor = world,
): Generator<AnyEventRecord> {
  for (const { at, input } of [...inputs, { at: endMicros, input: null }]) {
    while ((world.nextAt() ?? Infinity) <= at) {
      const record = executor.step();
      if (record === null) return;
      yield record;
    }
    const applied = input !== null && validateInput(world, input) === null ? executor.apply(input, at) : null;
    if (applied !== null) yield applied;
  }
}

class TakeoverPlanner {
  private readonly options: TakeoverOptions;
  private readonly config: WorldConfig;
  private readonly stream: RandomStream;
  private readonly acceptors: readonly NodeId[];
  /** The separate proposers, or else the acceptors. */
  private readonly candidates: readonly NodeId[];
  private readonly inputs: TakeoverPlan['inputs'][number][] = [];
  private nowMicros: Micros = 0;
  /** The number of planned writes. Each has a value of its own. */
  private writes = 0;

  constructor(seed: number, options: TakeoverOptions) {
    this.options = options;
    this.config = { ...QUIET_CLUSTER, ...(options.settings.oneValue !== true && QUIET_LOG), ...options.settings, seed };
    this.stream = makeRandomStream(seed, 'takeovers');
    this.acceptors = nodesWithRole(this.config, 'acceptor');
    this.candidates = this.config.proposers > 0 ? nodesWithRole(this.config, 'proposer') : this.acceptors;
  }

  plan(): TakeoverPlan {
    const { stream, config } = this;
    let round = this.options.firstRound;
    let previous: NodeId | undefined;
    for (let index = 0; index < this.options.takeovers; index++) {
      const others = this.candidates.filter((node) => node !== previous);
      const leader = pickRandom(stream, others.length > 0 ? others : this.candidates);
      // Two nodes can use the same round.
      if (previous !== undefined && randomChance(stream, 750_000)) round++;
      this.connect(leader);
      if (config.oneValue) this.proposeValue(leader, round, VALUES[index % VALUES.length]!);
      else this.leadLog(leader, round, previous);
      if (randomChance(stream, 400_000)) this.restart(pickRandom(stream, this.acceptors));
      previous = leader;
    }
    return { config, inputs: this.inputs, endMicros: this.nowMicros + 5 * DELAY_MICROS };
  }

  private proposeValue(node: NodeId, round: number, value: string): void {
    // A node that remembers a decision learns no other.
    if (this.nowMicros > 0) this.restart(node);
    this.add({ kind: 'propose', node, value, round });
    this.wait(2.5);
    this.disturbPhase2(node);
    this.wait(pickRandom(this.stream, [1, 2.5, 2.5]));
  }

  private leadLog(node: NodeId, round: number, previous: NodeId | undefined): void {
    const { stream } = this;
    this.add({ kind: 'campaign', node, round });
    this.wait(this.config.jitterMicros > 0 ? 4 : 2.5);
    if (previous === undefined) return this.write(node, this.options.firstWrites);
    if (randomChance(stream, 600_000)) {
      this.add({ kind: 'command', operation: { op: 'get', key: 'x' }, to: node });
      this.wait(5);
    }
    // The previous leader may not know that it is deposed.
    for (let left = randomBelow(stream, 3); left > 0; left--)
      this.write(pickRandom(stream, [node, node, previous]), pickRandom(stream, [1, 1, 2]));
  }

  /** The last write is to x, which the later leaders read. */
  private write(to: NodeId, count: number): void {
    this.disturbPhase2(to);
    for (let left = count; left > 0; left--)
      this.add({ kind: 'command', operation: { op: 'put', key: left === 1 ? 'x' : 'y', value: String(++this.writes) }, to });
    this.wait(5);
  }

  /** May change the acceptors that the leader reaches, or delay a sync so that a later restart loses a record. */
  private disturbPhase2(leader: NodeId): void {
    const { stream } = this;
    if (randomChance(stream, 400_000)) this.connect(leader);
    if (randomChance(stream, 100_000)) this.add({ kind: 'stall', node: pickRandom(stream, this.acceptors), micros: 8 * DELAY_MICROS });
  }

  /** Separates the leader and some acceptors, usually a bare majority, from the other nodes. */
  private connect(leader: NodeId): void {
    const { stream, acceptors } = this;
    const majority = majorityOf(acceptors.length);
    const size = pickRandom(stream, [majority, majority, majority, majority, majority - 1, acceptors.length]);
    const outside = acceptors.filter((node) => node !== leader);
    while (outside.length > acceptors.length - size) outside.splice(randomBelow(stream, outside.length), 1);
    const all = [...new Set([...acceptors, ...this.candidates])];
    const group = all.filter((node) => node === leader || (acceptors.includes(node) && !outside.includes(node)));
    const rest = all.filter((node) => !group.includes(node));
    this.add(rest.length === 0 ? { kind: 'heal' } : { kind: 'partition', groups: [group, rest] });
  }

  private restart(node: NodeId): void {
    this.add({ kind: 'crash', node, keeps: 0 });
    this.add({ kind: 'restart', node });
    this.wait(0.5);
  }

  private add(input: SimulationInput): void {
    this.inputs.push({ at: this.nowMicros, input });
  }

  private wait(messageDelays: number): void {
    this.nowMicros += messageDelays * DELAY_MICROS;
  }
}
