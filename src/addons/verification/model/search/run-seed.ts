// One random run: a random cluster, a fault phase, then the liveness check. The outcome includes the input journal, so any failure replays
// exactly.
import { AssertionFailure, makeRandomStream, randomBelow } from '../../../../base/index.ts';
import {
  makeInvariantChecks,
  makeAnyWorld,
  type WorldConfig,
  type Violation,
  type SimulationInput,
  type InputJournalEntry,
  type RunHeader,
} from '../../../../core/sim/index.ts';
import { CheckedRun } from './checked-run.ts';
import type { FaultInjector } from './fault-injector.ts';
import { randomSearchConfig } from './random-config.ts';
import { checkLiveness } from './liveness/check-liveness.ts';
import { TraceValidation } from './trace-validation.ts';
import { StallError } from './liveness/leader-progress.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { bugSearchAdapterOf, type IllegalAction } from './protocol-search.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { RuleCodeError, type RuleCode, type RuleFailure } from '../../../../consensus/rule-code.ts';
import { worksWithRuleCode } from '../../../../core/sim/validate-input.ts';

export interface FuzzOptions {
  /** Defaults to Multi-Paxos. */
  readonly protocol?: ProtocolName;
  /** Searches Paxos for one value instead of Multi-Paxos. */
  readonly oneValue?: boolean;
  readonly switches: readonly AnyRuleSwitch[];
  /** Maximum number of events in the fault phase. The liveness check is not counted. */
  readonly maxEvents: number;
  /** If set, only these invariants end the run. Used to test whether a specific check detects a bug by itself. */
  readonly only?: readonly string[];
  /** Runs the thorough liveness check, which has more disturbances and longer windows. */
  readonly progress?: boolean;
}

export interface FuzzSeedOutcome {
  readonly seed: number;
  /**
   * `held`: all checks passed. `violation`: an invariant failed. `stuck`: the cluster stalled. `failed`: an engine assertion or rule code failed.
   * `illegal`: only the specification rejected the run, although every rule is on.
   */
  readonly kind: 'held' | 'violation' | 'stuck' | 'failed' | 'illegal';
  readonly violation: Violation | null;
  readonly illegalAction: IllegalAction | null;
  /** Description of the failure, or empty if there is none. */
  readonly why: string;
  /** Set if the run failed in a call of rule code. */
  readonly codeFailure?: RuleFailure;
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

/** Returns the settings that the options fix for every run of a seed. */
export const baseConfigOf = (
  seed: number,
  { protocol = DEFAULT_PROTOCOL, switches }: FuzzOptions,
): Pick<WorldConfig, 'seed' | 'protocol' | 'switches'> => ({ seed, protocol, switches });

/** The options of a single random run. The other parts of the search need membership changes, so they cannot have rule code. */
export interface RandomRunOptions extends FuzzOptions {
  readonly rules?: RuleCode;
}

/** Returns the settings that add rule code to a random configuration, and remove what it excludes. */
export const ruleCodeSettingsOf = ({ rules }: RandomRunOptions): Partial<WorldConfig> =>
  rules === undefined ? {} : { rules, quorum1: 0, quorum2: 0, witnesses: 0 };

/** Runs a seed's random run to completion or to its first failure. */
export function runFuzzSeed(seed: number, options: RandomRunOptions = DEFAULT_FUZZ_OPTIONS): FuzzSeedOutcome {
  const config = { ...randomSearchConfig(seed, options.switches), ...baseConfigOf(seed, options) };
  const plan = bugSearchAdapterOf(config).planSeed(config);
  const run = CheckedRun.start({ ...config, ...plan.config, ...ruleCodeSettingsOf(options) }, options.only);
  return finishRun(run, options, () => injectFaults(run, plan.faults, options.maxEvents, options.rules && worksWithRuleCode));
}

/** Runs the fault phase, the liveness check and the linearizability check of the client history. */
export const finishRun = (run: CheckedRun, options: FuzzOptions, runFaults?: () => void): FuzzSeedOutcome =>
  runToOutcome(run, () => {
    runFaults?.();
    const stall = checkLiveness(run, options.progress);
    run.checkHistory();
    return stall;
  });

/** Calls `execute`, which may return the reason for a stall, and describes the resulting run. Catches failed assertions and errors of rule code. */
export function runToOutcome(run: CheckedRun, execute: () => string | null | void): FuzzSeedOutcome {
  let failure: Pick<FuzzSeedOutcome, 'kind' | 'why' | 'codeFailure'> = { kind: 'held', why: '' };
  try {
    const stall = execute();
    if (typeof stall === 'string') failure = { kind: 'stuck', why: stall };
  } catch (error) {
    if (error instanceof RuleCodeError) failure = { kind: 'failed', why: error.message, codeFailure: error.failure };
    else if (error instanceof AssertionFailure) failure = { kind: 'failed', why: error.message };
    else if (error instanceof StallError) failure = { kind: 'stuck', why: error.message };
    else throw error;
  }
  const { world, checks, violation, journal, coverage } = run;
  const illegalAction = run.validation.firstIllegalAction;
  // Safe rule code may take actions that the specification lacks, so only the invariants judge it.
  if (failure.kind === 'held' && illegalAction !== null && world.config.switches.length === 0 && world.config.rules === undefined)
    failure = { kind: 'illegal', why: 'the specification does not allow this run' };
  return {
    seed: world.config.seed,
    ...(violation === null ? failure : { kind: 'violation', why: violation.says }),
    violation,
    illegalAction,
    header: world.header,
    journal,
    events: world.events,
    digest: world.digest(),
    chosen: checks.lastChosen(),
    tried: checks.tried,
    coverage,
  };
}

export function injectFaults(
  run: CheckedRun,
  injector: Pick<FaultInjector, 'after'>,
  maxEvents: number,
  allows: (input: SimulationInput) => boolean = () => true,
): void {
  const { world } = run;
  const length = (maxEvents >> 2) + randomBelow(makeRandomStream(world.config.seed, 'search length'), maxEvents - (maxEvents >> 2) + 1);
  while (world.events < length) {
    const record = run.step();
    if (record === null || run.violation !== null) return;
    for (const input of injector.after(record, world)) if (allows(input)) run.apply(input);
  }
}

/** Replays a journal with invariant checks, up to `events` events or the first violation. */
export function replayRun(
  header: RunHeader,
  journal: readonly InputJournalEntry[],
  events: number,
): Pick<FuzzSeedOutcome, 'violation' | 'illegalAction'> & { readonly digest: number } {
  const world = makeAnyWorld(header);
  const checks = makeInvariantChecks(world);
  const validation = new TraceValidation(world);
  let violation: Violation | null = null;
  for (const record of replayJournal(world, journal, events)) {
    validation.observe(record, world);
    violation = checks.observe(record, world);
    if (violation !== null) break;
  }
  return { violation, illegalAction: validation.firstIllegalAction, digest: world.digest() };
}
