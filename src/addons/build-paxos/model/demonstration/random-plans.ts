// Searches seeded runs for one in which a finding's mistake does harm, shrinks that run, and writes it as the lines of a scenario.
import { makeRandomStream, randomBetween } from '../../../../base/index.ts';
import { RuleCodeError, type RuleProgram } from '../../../../consensus/rule-code.ts';
import { compileRules } from '../../../../consensus/rule-sandbox.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import type { RuleFinding } from '../../../../core/rule-code/check-rules.ts';
import { judgeCall } from '../../../../core/rule-code/judge-call.ts';
import { roundOf } from '../../../../core/rule-code/probe.ts';
import { LOG_FUNCTIONS, RULE_PROPERTIES, SYNC_PROPERTIES, type RulePropertyId } from '../../../../core/rule-code/properties.ts';
import { printClusterDirective } from '../../../../core/scenario/print-directive.ts';
import { makeHarmChecker } from '../../../verification/model/search/continue-to-harm.ts';
import { Replay, shrinkIncrementally, type FailingRun, type RunChecks } from '../../../verification/model/search/shrink.ts';
import {
  executeTakeoverPlan,
  planTakeovers,
  randomTakeoverOptions,
  windowFor,
  type TakeoverPlan,
} from '../../../../core/rule-code/takeover-plan.ts';
import { makeAnyWorld, makeInvariantChecks, type AnyEventRecord, type AnyWorld, type Violation } from '../../../../core/sim/index.ts';
import type { ScenarioPlan, PlanLine } from './scenario-builder.ts';
import { listBallots } from './template.ts';
import { printInputDirective } from '../../../../core/scenario/input-lines.ts';

export interface RandomSearchGoal {
  readonly oneValue: boolean;
  /** As in `Trial`: what a client sees, or the first violation of an invariant. */
  readonly ending: 'harm' | 'violation';
}

/** The first seeds have a reliable network and few writes, because such runs are the easiest to follow. */
const SIMPLE_SEEDS = 300;
const MAX_SEEDS = 500;
const MAX_EVENTS = 60_000;
const MAX_SHRUNK_RUNS = 3;
const MAX_SHRINK_ATTEMPTS = 200;

/** The sandbox must be loaded. */
export function* findRandomPlans(source: string, finding: RuleFinding, { oneValue, ending }: RandomSearchGoal): Generator<ScenarioPlan> {
  const rules = { api: 1, source } as const;
  let events = 0;
  let shrunkRuns = 0;
  for (let seed = 1; seed <= MAX_SEEDS && events < MAX_EVENTS && shrunkRuns < MAX_SHRUNK_RUNS; seed++) {
    const plan = planTakeoversFor(finding, seed, oneValue);
    const world = makeAnyWorld({ config: { ...plan.config, rules } });
    const endChecks = ending === 'harm' ? makeHarmChecker(world.config) : makeInvariantChecks(world);
    const checks = new AttributingChecks(endChecks, finding, compileRules(source));
    const replay = new Replay({ header: world.header, start: { world, checks } }, [], 'time');
    const found = runToFailure(plan, replay);
    events += replay.world.events;
    if (found === null) continue;
    shrunkRuns++;
    // The scenario has only times, so it cannot place an input between two simultaneous events.
    yield toScenarioPlan(drainGenerator(shrinkIncrementally(found, MAX_SHRINK_ATTEMPTS, ['time'])), plan);
  }
}

/** A mistake often needs the cluster size, the rounds or the number of slots of its call. */
function planTakeoversFor({ call }: RuleFinding, seed: number, oneValue: boolean): TakeoverPlan {
  const options = randomTakeoverOptions(seed, oneValue);
  const size = (call.name === 'isElected' || call.name === 'isChosen') && { nodes: call.args[2] };
  if (seed > SIMPLE_SEEDS || LOG_FUNCTIONS.includes(call.name))
    return planTakeovers(seed, { ...options, settings: { ...options.settings, ...size } });
  const firstWrites =
    call.name === 'onPrepare' && !oneValue ? randomBetween(makeRandomStream(seed, 'writes'), 1, call.args[0].votes.length + 1) : 1;
  const settings = { oneValue, proposers: options.settings.proposers ?? 0, ...size, ...windowFor(firstWrites) };
  const firstRound = Math.max(1, ...listBallots(call).map((ballot) => roundOf(ballot) - 1));
  return planTakeovers(seed, { ...options, settings, firstWrites, firstRound });
}

function runToFailure(plan: TakeoverPlan, replay: Replay): FailingRun | null {
  try {
    const events = executeTakeoverPlan(plan, replay.world, replay);
    while (events.next().done !== true) if (replay.violation !== null) return replay.found(replay.violation);
  } catch (error) {
    if (!(error instanceof RuleCodeError)) throw error;
  }
  return null;
}

function toScenarioPlan({ journal }: FailingRun, { config, endMicros }: TakeoverPlan): ScenarioPlan {
  const lines = journal.flatMap(({ at, input }, index): PlanLine[] => {
    const waitMicros = (journal[index + 1]?.at ?? endMicros) - at;
    return [printInputDirective(input, config)!, waitMicros / 1_000];
  });
  const firstWaitMillis = (journal[0]?.at ?? endMicros) / 1_000;
  return {
    oneValue: config.oneValue,
    setup: [printClusterDirective(config)],
    lines: [firstWaitMillis, ...lines].filter((line) => line !== 0),
  };
}

/** Reports the failure of other checks only if it follows the finding's mistake, and no other mistake can have caused it. */
class AttributingChecks implements RunChecks {
  private readonly checks: RunChecks;
  private readonly finding: RuleFinding;
  private readonly program: RuleProgram;
  /** The safety properties that the run's calls have violated. */
  private violated = new Set<RulePropertyId>();
  private hasCrashed = false;
  private found: Violation | null = null;

  constructor(checks: RunChecks, finding: RuleFinding, program: RuleProgram) {
    this.checks = checks;
    this.finding = finding;
    this.program = program;
  }

  observe(record: AnyEventRecord, world: AnyWorld): Violation | null {
    this.hasCrashed ||= record.worldNotes.some(({ kind }) => kind === 'crashed');
    const properties = record.notes.flatMap((note) => (note.kind === 'rule-call' ? judgeCall(note.call, this.program) : []));
    for (const property of properties) if (RULE_PROPERTIES[property].kind === 'safety') this.violated.add(property);
    const violation = this.checks.observe(record, world);
    this.found = violation !== null && this.isOnlyCause() ? violation : null;
    return this.found;
  }

  allFound(): readonly Violation[] {
    return this.found === null ? [] : [this.found];
  }

  clone(): AttributingChecks {
    const copy = new AttributingChecks(this.checks.clone(), this.finding, this.program);
    copy.violated = new Set(this.violated);
    copy.hasCrashed = this.hasCrashed;
    return copy;
  }

  /** One mistake can violate several properties in the same call. A missing fsync is a separate mistake, but is harmless without a crash. */
  private isOnlyCause(): boolean {
    const { property, call, otherCall } = this.finding;
    const related = [call, otherCall ?? call].flatMap((each) => judgeCall(each, this.program));
    const others = [...this.violated].filter((other) => other !== property);
    return (
      this.violated.has(property) && others.every((other) => (SYNC_PROPERTIES.includes(other) ? !this.hasCrashed : related.includes(other)))
    );
  }
}
