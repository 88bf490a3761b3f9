// A single measured run. It records its inputs so that it can be opened as a scenario.
import type { Micros, NodeId, Slot } from '../../../../base/index.ts';
import { printClusterDirective } from '../../../../core/scenario/print-directive.ts';
import { printMicros } from '../../../../core/syntax/token-reader.ts';
import {
  makeAnyWorld,
  initialMembers,
  nodeStateReaderOf,
  hasRegions,
  linkDelay,
  regionPlacementOf,
  regionOfAddress,
  type WorldConfig,
  type AnyEventRecord,
  type SimulationInput,
  type AnyWorld,
} from '../../../../core/sim/index.ts';
import type { MeasuredRun } from './comparison.ts';
import { RunMetricsCollector } from '../../../../core/metrics/meter.ts';
import { sampleMean } from '../../../../core/metrics/seed-statistics.ts';
import { printInputDirective } from '../../../../core/scenario/input-lines.ts';

/** Thrown when the settings make a measurement impossible. The message is shown to the user. */
export class MeasurementSetupError extends Error {}

/** A measurement written as a generator that yields after each simulation run. */
export type MeasurementTask<T> = Generator<void, T>;

const MAX_EVENTS = 300_000;
const WARM_UP_TIMEOUTS = 8;

export class MeasurementTrial {
  readonly world: AnyWorld;
  /** Current virtual time, which may be later than the world's last event. */
  now: Micros = 0;
  private readonly lines: string[];
  private measuredFrom: Micros = 0;

  /** Clients only write. Their think time scales with the election timeout, so that a fast network does not inflate the event count. */
  constructor(cluster: WorldConfig) {
    const config = { ...cluster, checkpointEvery: 0, readPercent: 0, thinkMicros: Math.round(cluster.electionTimeoutMicros / 10) };
    this.world = makeAnyWorld({ config });
    this.lines = [`engine ${config.engine}`, printClusterDirective(config)];
  }

  /** Runs the simulation for a duration of `timeouts` times the election timeout. */
  run(timeouts: number, onEvent?: (record: AnyEventRecord) => void): void {
    const { world } = this;
    const span = Math.round(timeouts * world.config.electionTimeoutMicros);
    this.now += span;
    this.lines.push(`run ${printMicros(span)}`);
    while ((world.nextAt() ?? Infinity) <= this.now) {
      if (world.events > MAX_EVENTS)
        throw new MeasurementSetupError('These settings produce too many events. Try a longer heartbeat interval.');
      const record = world.step()!;
      onEvent?.(record);
    }
  }

  apply(...inputs: readonly SimulationInput[]): void {
    for (const input of inputs) {
      this.world.apply(input, this.now);
      this.lines.push(printInputDirective(input)!);
    }
  }

  /** Runs until the cluster has a stable leader, and returns that leader. */
  warmUp(): NodeId {
    // Ballot leader election runs in rounds. Vary the warm-up by seed so that faults are spread evenly over a round.
    this.run(WARM_UP_TIMEOUTS + ((this.world.config.seed * 61) % 100) / 100);
    if (this.leader() === null) this.run(2 * WARM_UP_TIMEOUTS);
    const leader = this.leader();
    if (leader === null) throw noStableLeaderError();
    this.measuredFrom = this.now;
    return leader;
  }

  asRun(label: string): MeasuredRun {
    const title = `${label}, seed ${this.world.config.seed}`;
    return { title, scenario: [`title ${title}`, ...this.lines, ''].join('\n'), at: this.measuredFrom };
  }

  /** Returns null unless there is exactly one leader and it matches the preferred leader, if one is set. */
  private leader(): NodeId | null {
    const { nodes, rules, config } = this.world;
    const [leader, rival] = nodes.filter((n) => rules.reign(n.node) > 0);
    return leader !== undefined && rival === undefined && [0, leader.id].includes(config.preferredLeader) ? leader.id : null;
  }
}

const noStableLeaderError = (): MeasurementSetupError =>
  new MeasurementSetupError('No leader is stable with these settings. Try a longer election timeout or shorter delays.');

export function* measureEachSeed<T>(config: WorldConfig, seeds: number, measure: (config: WorldConfig) => T): MeasurementTask<T[]> {
  const results: T[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    results.push(measure({ ...config, seed }));
    yield;
  }
  return results;
}

export interface FailoverMeasurement {
  /** Time from the crash until a new leader is elected (`electionMicros`), and until the first client reply after that (`downMicros`). */
  readonly electionMicros: Micros;
  readonly downMicros: Micros;
  /** Number of the old leader's entries that the new leader proposed again (Multi-Paxos) or copied to a follower (Raft). */
  readonly repaired: number;
  /** Number of no-ops that fill gaps (Multi-Paxos) or start the term (Raft). */
  readonly noOps: number;
  readonly run: MeasuredRun;
}

export const FAILOVER_CLIENTS = 8;
const MAX_TIMEOUTS = 200;

/** Measures recovery from a leader crash under load. */
export function measureFailover(cluster: WorldConfig, title: string): FailoverMeasurement {
  const trial = new MeasurementTrial({ ...cluster, clients: FAILOVER_CLIENTS });
  trial.apply({ kind: 'crash', node: trial.warmUp() });
  const crashedAt = trial.now;
  const repaired = new Set<Slot>();
  const seen = { electionMicros: 0, downMicros: 0, noOps: 0 };
  let newTerm = Infinity;
  for (let waited = 0; seen.downMicros === 0; waited += 5) {
    if (waited >= MAX_TIMEOUTS) throw noStableLeaderError();
    trial.run(5, (r) => {
      if (r.notes.some((n) => n.kind === 'lead')) seen.electionMicros ||= r.at - crashedAt;
      if (seen.electionMicros === 0) return;
      if (r.worldNotes.some((n) => n.kind === 'answered')) seen.downMicros ||= r.at - crashedAt;
      for (const n of r.notes) {
        if (n.kind === 'lead' && 'term' in n) newTerm = Math.min(newTerm, n.term);
        if (n.kind === 'propose' && n.why === 'adopted') repaired.add(n.slot);
        if (n.kind === 'append' && n.why === 'copied' && n.term < newTerm) repaired.add(n.index);
        if ((n.kind === 'propose' && n.why === 'filled') || (n.kind === 'append' && n.why === 'first')) seen.noOps++;
      }
    });
  }
  return { ...seen, repaired: repaired.size, run: trial.asRun(title) };
}

// Measures the cost of a command under a stable leader, with one client per client region.
export interface SteadyStateMeasurement {
  /** Messages between nodes per command: entries and their acknowledgments. */
  readonly messages: number;
  /** All other messages between nodes. */
  readonly othersPerSecond: number;
  /** Time from proposing an entry to applying it, on the leader. */
  readonly commitMicros: Micros;
  /** Commit latency, as a multiple of the leader's round-trip time to its nearest majority. */
  readonly roundTrips: number;
  /** Request-to-reply latency per region, in the order of `clientRegionsOf`. */
  readonly latencyMicros: readonly Micros[];
  readonly run: MeasuredRun;
}

const MEASURED_TIMEOUTS = 20;

/** The distinct client regions. A cluster without regions has one unnamed region. */
export const clientRegionsOf = (cluster: WorldConfig): readonly string[] =>
  hasRegions(cluster) ? [...new Set(regionPlacementOf(cluster).clients)] : [''];

/** Returns mean values over one run. */
export function measureSteadyState(cluster: WorldConfig, leader: NodeId, title: string): SteadyStateMeasurement {
  const regions = clientRegionsOf(cluster);
  const config = {
    ...cluster,
    preferredLeader: leader,
    clients: regions.length,
    ...(hasRegions(cluster) && { clientRegions: regions.join() }),
  };
  const trial = new MeasurementTrial(config);
  trial.apply({ kind: 'campaign', node: leader });
  trial.warmUp();
  const from = trial.now;
  const proposedAt = new Map<Slot, Micros>();
  const commits: Micros[] = [];
  const latencies = regions.map((): Micros[] => []);
  const meter = new RunMetricsCollector();
  trial.run(MEASURED_TIMEOUTS, (event) => {
    const r = nodeStateReaderOf(trial.world).common(event);
    const reply = meter.observe(r);
    if (meter.totals.elections > 0) throw noStableLeaderError();
    if (reply !== null) latencies[hasRegions(config) ? regions.indexOf(regionOfAddress(config, reply.client)) : 0]!.push(reply.afterMicros);
    if (r.actor !== leader) return;
    for (const n of r.notes) {
      if (n.kind === 'propose') proposedAt.set(n.slot, r.at);
      if (n.kind === 'apply' && proposedAt.has(n.slot)) commits.push(r.at - proposedAt.get(n.slot)!);
    }
  });
  const { phase1, phase2, learning, heartbeat } = meter.messages;
  if ([commits, ...latencies].some((times) => times.length === 0)) throw noStableLeaderError();
  const commitMicros = sampleMean(commits);
  return {
    messages: phase2 / proposedAt.size,
    othersPerSecond: ((phase1 + learning + heartbeat) * 1_000_000) / (trial.now - from),
    commitMicros,
    roundTrips: commitMicros / majorityRoundTrip(config, leader),
    latencyMicros: latencies.map(sampleMean),
    run: trial.asRun(title),
  };
}

function majorityRoundTrip(config: WorldConfig, leader: NodeId): Micros {
  const delays = initialMembers(config.nodes).map((node) => (node === leader ? 0 : linkDelay(config, leader, node)));
  return 2 * delays.sort((a, b) => a - b)[config.nodes >> 1]!;
}
