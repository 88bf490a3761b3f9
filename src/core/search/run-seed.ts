// Runs one fuzzing seed: a random cluster, a fault phase, then a recovery phase in which every request must be answered and the replicas
// must converge (liveness). The outcome includes the input journal, so any failure replays exactly.
import { AssertionFailure } from '../../base/assert.ts';
import { makeRandomStream, randomBelow } from '../../base/prng.ts';
import { ms, USER_CLIENT_ID } from '../../base/units.ts';
import { makeInvariantChecks, type InvariantChecks } from '../checks/invariant-checks.ts';
import type { WorldConfig } from '../sim/config.ts';
import type { AnyEventRecord, Violation } from '../sim/events.ts';
import type { SimulationInput, InputJournalEntry, RunHeader } from '../sim/inputs.ts';
import { ClientHistory } from '../checks/linearizability/client-history.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { isConfiguredWitness } from '../sim/quorums.ts';
import { makeAnyWorld, type AnyWorld } from '../sim/world.ts';
import { FaultInjector, latestMembersOf } from './fault-injector.ts';
import { randomSearchConfig } from './random-config.ts';
import { findHistoryViolation } from './history-violation.ts';
import { checkLivenessSeed } from './liveness.ts';
import { faultRepairInputs } from './settings.ts';
import { replayJournal } from '../history/replay-journal.ts';
import { bugSearchAdapterOf } from '../../protocols/search.ts';
import type { CoverageCounter } from './protocol-search.ts';
import { protocolNames, type ProtocolName, DEFAULT_PROTOCOL } from '../../protocols/catalog.ts';
import type { AnyRuleSwitch } from '../../protocols/help.ts';

export interface FuzzOptions {
  /** Defaults to Multi-Paxos. */
  readonly protocol?: ProtocolName;
  readonly switches: readonly AnyRuleSwitch[];
  /** Maximum number of events in the fault phase. The recovery phase is not counted. */
  readonly maxEvents: number;
  /** If set, only these invariants end the run. Used to test whether a specific check detects a bug by itself. */
  readonly only?: readonly string[];
  /** Runs the liveness check under partial link failure instead of the normal search. */
  readonly progress?: boolean;
}

export interface FuzzSeedOutcome {
  readonly seed: number;
  /** `held`: all checks passed. `violation`: an invariant failed. `stuck`: no recovery. `failed`: an engine assertion failed. */
  readonly kind: 'held' | 'violation' | 'stuck' | 'failed';
  readonly violation: Violation | null;
  /** Description of the failure, or empty if there is none. */
  readonly why: string;
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly events: number;
  readonly digest: number;
  readonly chosen: number;
  readonly tried: Readonly<Record<string, number>>;
  /** How often the run reached each coverage point (a named protocol situation). */
  readonly coverage: Readonly<Record<string, number>>;
}

export const DEFAULT_FUZZ_OPTIONS: FuzzOptions = { switches: [], maxEvents: 1500 };

/** Time and event limits for recovery after the faults are repaired, far above the needs of a correct cluster. */
const MAX_RECOVERY_MICROS = ms(120_000);
const MAX_RECOVERY_EVENTS = 60_000;
const PROBES = 3;

/** Runs a seed to completion or to its first failure. */
export function runFuzzSeed(seed: number, options: FuzzOptions = DEFAULT_FUZZ_OPTIONS): FuzzSeedOutcome {
  if (options.progress === true) return checkLivenessSeed(seed);
  const { protocol = DEFAULT_PROTOCOL, switches, maxEvents, only } = options;
  const config = { ...randomSearchConfig(seed, switches), protocol };
  const plan = bugSearchAdapterOf(config).planSeed(config);
  const run = new SeedRun({ ...config, ...plan.config }, only);
  return run.finish(() => run.injectFaults(plan.faults, maxEvents));
}

/**
 * Runs Multi-Paxos and Raft with the same settings and timed inputs. Faults are generated against one protocol, alternating by seed, and
 * replayed on the other. Inputs that name a specific message or disk record are omitted, because the other run lacks it.
 */
export function runSeedOnBothProtocols(
  seed: number,
  maxEvents = DEFAULT_FUZZ_OPTIONS.maxEvents,
): readonly [FuzzSeedOutcome, FuzzSeedOutcome] {
  const config = randomSearchConfig(seed, []);
  const runs = protocolNames()
    .slice(0, 2)
    .map((protocol) => new SeedRun({ ...config, protocol }));
  const [first, second] = [runs[1 - (seed % 2)]!, runs[seed % 2]!];
  let entries: readonly InputJournalEntry[] = [];
  const firstOutcome = first.finish(() => {
    first.injectFaults(new FaultInjector(seed), maxEvents, (input) => !('flight' in input) && !('lsn' in input));
    entries = first.journal.slice();
  });
  return [firstOutcome, second.finish(() => second.replayInputs(entries))];
}

class SeedRun {
  readonly journal: InputJournalEntry[] = [];
  private readonly world: AnyWorld;
  private readonly checks: InvariantChecks;
  private readonly coverage: CoverageCounter<AnyProtocol>;
  private readonly history = new ClientHistory();
  private violation: Violation | null = null;
  private failure = '';
  private stuck = '';
  private readonly only: readonly string[] | undefined;

  constructor(config: WorldConfig, only?: readonly string[]) {
    this.only = only;
    this.world = makeAnyWorld({ config });
    this.checks = makeInvariantChecks(this.world);
    this.coverage = bugSearchAdapterOf(config).makeCoverageCounter();
  }

  /** Runs the fault phase, the recovery phase and the final linearizability check of the client history. */
  finish(runFaults: () => void): FuzzSeedOutcome {
    try {
      runFaults();
      if (this.violation === null) this.checkRecovery();
      this.checkFullHistory();
    } catch (error) {
      if (!(error instanceof AssertionFailure)) throw error;
      this.failure = error.message;
    }
    return this.outcome();
  }

  injectFaults(chaos: Pick<FaultInjector, 'after'>, maxEvents: number, allows: (input: SimulationInput) => boolean = () => true): void {
    const length =
      (maxEvents >> 2) + randomBelow(makeRandomStream(this.world.config.seed, 'search length'), maxEvents - (maxEvents >> 2) + 1);
    while (this.world.events < length && this.violation === null) {
      const record = this.step();
      if (record === null || this.violation !== null) return;
      for (const input of chaos.after(record, this.world)) {
        if (allows(input)) this.apply(input);
        if (this.violation !== null) return;
      }
    }
  }

  /** Applies the inputs of another run at their recorded times. */
  replayInputs(entries: readonly InputJournalEntry[]): void {
    for (const { at, input } of entries) {
      while (this.violation === null && (this.world.nextAt() ?? at) < at) this.step();
      if (this.violation === null) this.apply(input, at);
    }
  }

  /**
   * Liveness check. Repairs all faults and waits for every client to progress. Then stops the load, waits for pending and probe requests,
   * and waits for the replicas to converge.
   */
  checkRecovery(): void {
    for (const input of faultRepairInputs(this.world)) if (this.violation === null) this.apply(input);
    const before = new Map(this.world.sessions.map((s) => [s.id, s.acknowledged]));
    const loaded = this.world.sessions.filter((s) => s.client !== USER_CLIENT_ID && s.client - USER_CLIENT_ID <= this.world.config.clients);
    this.until(() => loaded.every((s) => s.acknowledged > before.get(s.id)!), 'clients do not get on, though the world is calm');
    if (this.canContinue()) this.apply({ kind: 'set', field: 'clients', value: 0 });
    this.until(() => this.allAnswered(), 'a request stays unanswered');
    for (let i = 0; i < PROBES && this.canContinue(); i++) {
      const members = latestMembersOf(this.world);
      const up = this.world.nodes.filter((n) => n.status === 'up' && members.includes(n.id));
      this.apply({ kind: 'command', operation: { op: 'put', key: 'z', value: String(i) }, to: up[i % up.length]!.id });
      this.until(() => this.allAnswered(), 'a request sent in the calm stays unanswered');
    }
    if (this.canContinue()) this.until(() => this.converged(), 'the replicas do not become one');
  }

  /** Checks the complete client history for linearizability (invariant I10). */
  checkFullHistory(): void {
    if (this.violation !== null || (this.only !== undefined && !this.only.includes('I10'))) return;
    this.violation = findHistoryViolation(this.history, this.world);
  }

  outcome(): FuzzSeedOutcome {
    const { world, violation, failure, stuck } = this;
    const kind = violation !== null ? 'violation' : failure !== '' ? 'failed' : stuck !== '' ? 'stuck' : 'held';
    const why = violation?.says ?? (failure || stuck);
    const { config } = world.header;
    return {
      seed: config.seed,
      kind,
      violation,
      why,
      header: { config },
      journal: this.journal,
      events: world.events,
      digest: world.digest(),
      chosen: this.checks.lastChosen(),
      tried: this.checks.tried,
      coverage: this.coverage.counts,
    };
  }

  private canContinue(): boolean {
    return this.violation === null && this.stuck === '';
  }

  private until(holds: () => boolean, failureMessage: string): void {
    const { world } = this;
    const lastAt = world.now + MAX_RECOVERY_MICROS;
    const lastEvent = world.events + MAX_RECOVERY_EVENTS;
    while (this.canContinue() && !holds()) {
      if (world.now > lastAt || world.events > lastEvent || this.step() === null) this.stuck = failureMessage;
    }
  }

  private allAnswered(): boolean {
    return this.world.sessions.every((s) => s.state === 'idle');
  }

  private converged(): boolean {
    const last = this.checks.lastChosen();
    const members = latestMembersOf(this.world).filter((m) => !isConfiguredWitness(this.world.config, m));
    return this.world.nodes.every((n) => n.status !== 'up' || !members.includes(n.id) || this.checks.appliedBy(n.id) === last);
  }

  private step(): AnyEventRecord | null {
    const record = this.world.step();
    if (record !== null) this.observe(record);
    return record;
  }

  private apply(input: SimulationInput, at = this.world.now): void {
    const { events } = this.world;
    this.journal.push({ event: events, at, input });
    this.observe(this.world.apply(input, at));
  }

  private observe(record: AnyEventRecord): void {
    this.history.observe(record);
    this.coverage.observe(record, this.world);
    const violation = this.checks.observe(record, this.world);
    if (violation === null || this.only === undefined) this.violation = violation;
    else this.violation = this.checks.allFound(record.number).find((v) => this.only!.includes(v.invariant)) ?? null;
  }
}

/** Replays a journal with invariant checks, up to `events` events or the first violation. */
export function replayRun(
  header: RunHeader,
  journal: readonly InputJournalEntry[],
  events: number,
): { readonly violation: Violation | null; readonly digest: number } {
  const world = makeAnyWorld(header);
  const checks = makeInvariantChecks(world);
  for (const record of replayJournal(world, journal, events)) {
    const violation = checks.observe(record, world);
    if (violation !== null) return { violation, digest: world.digest() };
  }
  return { violation: null, digest: world.digest() };
}
