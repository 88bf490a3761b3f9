import {
  makeInvariantChecks,
  makeAnyWorld,
  type InvariantChecks,
  type WorldConfig,
  type AnyEventRecord,
  type Violation,
  type InputJournalEntry,
  type SimulationInput,
  type AnyProtocol,
  type AnyWorld,
} from '../../../../core/sim/index.ts';
import { breaksSafety } from '../../../../core/sim/config/switches.ts';
import { ClientHistory } from '../../../../core/checks/linearizability/client-history.ts';
import { bugSearchAdapterOf, type CoverageCounter } from './protocol-search.ts';
import { LeaderProgressCheck } from './liveness/leader-progress.ts';
import { countSharedCoverage } from './shared-coverage.ts';
import { TraceValidation } from './trace-validation.ts';
import { checkLinearizability } from '../../../../core/checks/linearizability/check.ts';

/** A world whose events are checked and counted, and whose inputs are journaled. Stops at the first violation. Copy with `clone()`. */
export class CheckedRun {
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  /** An illegal action does not stop the run, which may go on to violate an invariant. */
  readonly validation: TraceValidation;
  violation: Violation | null = null;
  journal: InputJournalEntry[] = [];
  private history = new ClientHistory();
  private leaderProgress = new LeaderProgressCheck();
  private readonly counter: CoverageCounter<AnyProtocol>;
  /** If set, only violations of these invariants stop the run. */
  private readonly only: readonly string[] | undefined;

  private constructor(world: AnyWorld, checks: InvariantChecks, validation: TraceValidation, only: readonly string[] | undefined) {
    this.world = world;
    this.checks = checks;
    this.validation = validation;
    this.only = only;
    this.counter = bugSearchAdapterOf(world.config).makeCoverageCounter();
  }

  static start(config: WorldConfig, only?: readonly string[]): CheckedRun {
    const world = makeAnyWorld({ config });
    return new CheckedRun(world, makeInvariantChecks(world), new TraceValidation(world), only);
  }

  /** How often the run has reached each coverage point. */
  get coverage(): Readonly<Record<string, number>> {
    return this.counter.counts;
  }

  clone(): CheckedRun {
    const copy = new CheckedRun(this.world.clone(), this.checks.clone(), this.validation.clone(), this.only);
    copy.violation = this.violation;
    copy.journal = this.journal.slice();
    copy.history = this.history.upTo(this.world.events);
    copy.leaderProgress = this.leaderProgress.clone();
    Object.assign(copy.counter.counts, this.counter.counts);
    return copy;
  }

  /** A cluster with a disabled safety rule may stall, so only its violations are failures. */
  get mustMakeProgress(): boolean {
    return !this.world.config.switches.some(breaksSafety);
  }

  /** Runs a progress check on a copy, so that this run keeps its course. A check that fails is repeated here, to become this run's end. */
  checkOnCopy(check: (run: CheckedRun) => void): void {
    if (!this.mustMakeProgress || this.violation !== null) return;
    const copy = this.clone();
    try {
      check(copy);
    } catch {
      return check(this);
    }
    const isIllegal = copy.validation.firstIllegalAction !== null && this.world.config.rules === undefined;
    if (copy.violation !== null || isIllegal) check(this);
  }

  /** Executes the next event. Returns null if none is scheduled or an invariant has failed. */
  step(): AnyEventRecord | null {
    const record = this.violation === null ? this.world.step() : null;
    if (record !== null) this.observe(record);
    return record;
  }

  /** Returns the input's event. Does nothing and returns null after an invariant has failed. */
  apply(input: SimulationInput, at = this.world.now): AnyEventRecord | null {
    if (this.violation !== null) return null;
    this.journal.push({ event: this.world.events, at, input });
    const record = this.world.apply(input, at);
    this.observe(record);
    return record;
  }

  applyAll(inputs: readonly SimulationInput[]): void {
    for (const input of inputs) this.apply(input);
  }

  /** Checks the complete client history for linearizability (invariant I10). */
  checkHistory(): void {
    if (this.only?.includes('I10') !== false) this.violation ??= findHistoryViolation(this.history, this.world);
  }

  private observe(record: AnyEventRecord): void {
    const { world, checks, only } = this;
    this.history.observe(record);
    this.validation.observe(record, world);
    this.counter.observe(record, world);
    countSharedCoverage(record, world, this.counter.counts);
    const violation = checks.observe(record, world);
    if (violation === null || only === undefined) this.violation = violation;
    else this.violation = checks.allFound(record.number).find((v) => only.includes(v.invariant)) ?? null;
    if (this.mustMakeProgress && !world.config.oneValue) this.leaderProgress.observe(record, world);
  }
}

/**
 * Checks the complete client history of a finished run for linearizability (invariant I10). Returns a violation at the last reply that no
 * ordering explains, or null.
 */
export function findHistoryViolation(history: ClientHistory, world: AnyWorld): Violation | null {
  const { window: part } = checkLinearizability(history);
  if (part === null) return null;
  const nodes = world.nodes.map((n) => n.id);
  return { invariant: 'I10', event: part.last.answered!, nodes, slot: null, says: part.says, facts: part.facts };
}
