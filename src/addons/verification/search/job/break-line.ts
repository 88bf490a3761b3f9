// "Break this line": turns a rule switch on at an event of a run, and searches for a short continuation that ends in harm.
import { assert, currentNotation, printNotation, withNotation, type EventNumber } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { STALL_ID } from '../../model/search/blocked-write-checker.ts';
import { continueToHarm, makeHarmChecker } from '../../model/search/continue-to-harm.ts';
import type { FailingRun, RunChecks } from '../../model/search/shrink.ts';
import type { InputJournalEntry, Violation } from '../../../../core/sim/types.ts';
import { BLOCK_EVENTS } from '../../../../core/steps/step-detector.ts';
import { sequentialStepSource, StepIndex } from '../../../../core/steps/step-index.ts';
import { toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { shrinkUntil, writeLinearTrace } from './search-findings.ts';
import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from '../../../../core/scenario/interpreter.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import type { RunAnnotations } from '../../../../core/history/run-annotations.ts';

const SEARCH_MILLIS = 2_000;
/** A slow device searches for longer, so that it finds the common cases too. */
const MIN_ATTEMPTS = 200;
const SHRINK_MILLIS = 1_000;
/** Once it has found harm, the search ends after this many attempts that find no shorter one. */
const MAX_FUTILE_ATTEMPTS = 300;
/** The reply that shows the harm arrives within this many events after a run's last input. */
const MAX_EVENTS_AFTER_INPUTS = 2_000;

interface BreakLineRequest {
  readonly trace: string;
  readonly branch: number;
  /** The number of events that stay as they are. The switch is turned on before the next one. */
  readonly event: EventNumber;
  readonly ruleSwitch: AnyRuleSwitch;
}

export interface BrokenRun {
  readonly trace: string;
  /** The event count at which the run opens: where the user's run loses the line, or 0 for an example, whose setup is new to the user. */
  readonly start: EventNumber;
  /** The number of steps after that, up to the harm. */
  readonly steps: number;
  /** What goes wrong at the end. */
  readonly harm: string;
}

/** Reports the number of attempts as progress. Returns null if it finds no harm in time. */
export async function breakLine(request: BreakLineRequest, context: JobContext<number>): Promise<BrokenRun | null> {
  const { event, ruleSwitch } = request;
  const { run } = unwrapOrReject(readTrace(request.trace));
  const { header, journal } = toFlattenedRun(run, request.branch);
  const checks = makeHarmChecker(header.config, ruleSwitch);
  // Steps are detected from an earlier state on, so a copy of that state saves a second replay of a long run.
  const earlier = await context.drive(advance(Moment.first(header), checks, journal, event - 2 * BLOCK_EVENTS));
  const start = await context.drive(advance(earlier.clone(), checks, journal, event));
  const kept = journal.filter((entry) => entry.event < event);
  const prefix = [...kept, { event, at: start.at, input: { kind: 'break-rule', name: ruleSwitch } } as const];
  start.step(prefix);
  const found = await search(continueToHarm({ world: start.world, checks }, journal.slice(kept.length).map(postpone)), context);
  if (found === null) return null;
  const deadline = context.elapsedMs() + SHRINK_MILLIS;
  const { journal: continuation } = await shrinkUntil(found, context, () => context.elapsedMs() > deadline);
  const harmful = replayToHarm(start, checks, [...prefix, ...continuation]);
  return harmful && toBrokenRun({ ...run, title: `${run.title}, with a line removed` }, harmful, earlier, event + 1);
}

/** Runs a stored example: a scenario with a title, which ends in harm. */
export function runRuleExample(text: string): BrokenRun {
  const scenario = unwrapOrReject(parseScenario(text));
  const header = scenarioToRunHeader(scenario);
  const script = new ScenarioInterpreter(header, 'nothing', false);
  script.runner.ignoreViolations();
  for (const block of scenario.blocks) {
    const error = runScenarioBlock(script, block);
    assert(error === null, 'an example runs to its end', { error });
  }
  const [ruleSwitch] = script.runner.world.config.switches;
  const { title, notation } = scenario;
  const harmful = withNotation({ ...currentNotation(), ...notation }, () =>
    replayToHarm(Moment.first(header), makeHarmChecker(header.config, ruleSwitch), script.runner.journal),
  );
  assert(harmful !== null, 'an example ends in harm');
  return toBrokenRun({ title, notation: printNotation(notation) }, harmful, Moment.first(header), 0);
}

const postpone = (entry: InputJournalEntry): InputJournalEntry => ({ ...entry, event: entry.event + 1 });

/**
 * Advances `moment` until the checks find harm, and returns that run. An invariant is violated earlier, so the run gets an input that continues
 * past it. Returns null unless both happen, except for a stall, which needs no violation.
 */
function replayToHarm(moment: Moment, checks: RunChecks, inputs: readonly InputJournalEntry[]): FailingRun | null {
  const lastEvent = inputs.at(-1)!.event + MAX_EVENTS_AFTER_INPUTS;
  let journal = inputs;
  let harm: Violation | null = null;
  while (harm === null) {
    if (moment.stops(journal)) {
      const { event, at } = moment;
      const applied = journal.filter((entry) => entry.event < event);
      journal = [...applied, { event, at, input: { kind: 'go-on' } }, ...journal.slice(applied.length).map(postpone)];
    }
    const record = moment.step(journal);
    if (record === null || record.number > lastEvent) return null;
    harm = checks.observe(record, moment.world);
  }
  if (moment.violation === null && harm.invariant !== STALL_ID) return null;
  journal = journal.filter((entry) => entry.event < moment.event);
  return { header: { ...moment.world.header, scripted: journal.length }, journal, violation: harm };
}

function toBrokenRun(
  { title, notation }: Pick<RunAnnotations, 'title' | 'notation'>,
  run: FailingRun,
  earlier: Moment,
  start: EventNumber,
): BrokenRun {
  const source = sequentialStepSource(earlier, run.journal);
  const events = run.violation.event + 1;
  return {
    trace: writeLinearTrace(title, run, events, source.momentAt(events).world.digest(), notation),
    start,
    steps: [...new StepIndex(source).between(start + 1, events)].length,
    harm: run.violation.facts.join(' '),
  };
}

function* advance(moment: Moment, checks: RunChecks, journal: readonly InputJournalEntry[], event: EventNumber): Generator<void, Moment> {
  while (moment.event < event && moment.step(journal) !== null) {
    checks.observe(moment.record!, moment.world);
    yield;
  }
  return moment;
}

async function search(attempts: Generator<FailingRun | null, never>, context: JobContext<number>): Promise<FailingRun | null> {
  const deadline = context.elapsedMs() + SEARCH_MILLIS;
  let best: FailingRun | null = null;
  for (let count = 1, futile = 0; futile < MAX_FUTILE_ATTEMPTS && (count <= MIN_ATTEMPTS || context.elapsedMs() < deadline); count++) {
    const { value } = attempts.next();
    futile = value !== null && value === best ? futile + 1 : 0;
    best = value;
    context.report(() => count);
    await context.yieldIfDue();
  }
  return best;
}
