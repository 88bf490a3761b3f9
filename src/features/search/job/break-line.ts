// "Break this line": turns a rule switch on at an event of a run, and searches for a short continuation that violates an invariant.
import { assert, type EventNumber } from '../../../base/index.ts';
import { Moment } from '../../../core/history/moment.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { continueToViolation } from '../../../core/search/continue-to-violation.ts';
import type { FailingRun } from '../../../core/search/shrink.ts';
import type { InputJournalEntry } from '../../../core/sim/types.ts';
import { BLOCK_EVENTS } from '../../../core/steps/step-detector.ts';
import { sequentialStepSource, StepIndex } from '../../../core/steps/step-index.ts';
import { toFlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { shrinkUntil, writeLinearTrace } from './search-findings.ts';
import type { AnyRuleSwitch } from '../../../core/sim/protocol-registry.ts';

const SEARCH_MILLIS = 2_000;
const SHRINK_MILLIS = 1_000;
/** Once it has a violation, the search ends after this many attempts that find no shorter one. */
const MAX_FUTILE_ATTEMPTS = 300;

interface BreakLineRequest {
  readonly trace: string;
  readonly branch: number;
  /** The number of events that stay as they are. The switch is turned on before the next one. */
  readonly event: EventNumber;
  readonly ruleSwitch: AnyRuleSwitch;
}

export interface BrokenRun {
  readonly trace: string;
  /** The event count at which the line is removed. The run opens there. */
  readonly start: EventNumber;
  /** The number of steps after that, up to the violation. */
  readonly steps: number;
  readonly violation: string;
}

/** Reports the number of attempts as progress. Returns null if it finds no violation in time. */
export async function breakLine(request: BreakLineRequest, context: JobContext<number>): Promise<BrokenRun | null> {
  const { event, ruleSwitch } = request;
  const { run } = unwrapOrReject(readTrace(request.trace));
  const { header, journal } = toFlattenedRun(run, request.branch);
  // Steps are detected from an earlier state on, so a copy of that state saves a second replay of a long run.
  const earlier = await context.drive(advance(Moment.first(header), journal, event - 2 * BLOCK_EVENTS));
  const start = await context.drive(advance(earlier.clone(), journal, event));
  const kept = journal.filter((entry) => entry.event < event);
  const prefix = [...kept, { event, at: start.at, input: { kind: 'break-rule', name: ruleSwitch } } as const];
  start.step(prefix);
  const future = journal.slice(kept.length).map((entry) => ({ ...entry, event: entry.event + 1 }));
  const found = await search(continueToViolation(start, future), context);
  if (found === null) return null;
  const deadline = context.elapsedMs() + SHRINK_MILLIS;
  const { journal: continuation, violation } = await shrinkUntil(found, context, () => context.elapsedMs() > deadline);
  const broken = { header: { ...header, scripted: prefix.length + continuation.length }, journal: [...prefix, ...continuation], violation };
  return toBrokenRun(`${run.title}, with the switch “${ruleSwitch}”`, broken, earlier, event + 1);
}

/** Runs a stored example, which is a scenario with a title that ends in a violation. */
export function runRuleExample(scenario: string): BrokenRun {
  const { title, header, journal, violation } = unwrapOrReject(loadAndSetUpScenario(scenario));
  assert(violation !== null, 'an example ends in a violation');
  const start = (journal.find(({ input }) => input.kind === 'break-rule')?.event ?? -1) + 1;
  return toBrokenRun(title, { header, journal, violation }, Moment.first(header), start);
}

function toBrokenRun(title: string, run: FailingRun, earlier: Moment, start: EventNumber): BrokenRun {
  const source = sequentialStepSource(earlier, run.journal);
  const events = run.violation.event + 1;
  return {
    trace: writeLinearTrace(title, run, events, source.momentAt(events).world.digest()),
    start,
    steps: [...new StepIndex(source).between(start + 1, events)].length,
    violation: run.violation.says,
  };
}

function* advance(moment: Moment, journal: readonly InputJournalEntry[], event: EventNumber): Generator<void, Moment> {
  while (moment.event < event && moment.step(journal) !== null) yield;
  return moment;
}

async function search(attempts: Generator<FailingRun | null, never>, context: JobContext<number>): Promise<FailingRun | null> {
  const deadline = context.elapsedMs() + SEARCH_MILLIS;
  let best: FailingRun | null = null;
  for (let count = 1, futile = 0; futile < MAX_FUTILE_ATTEMPTS && context.elapsedMs() < deadline; count++) {
    const { value } = attempts.next();
    futile = value !== null && value === best ? futile + 1 : 0;
    best = value;
    context.report(() => count);
    await context.yieldIfDue();
  }
  return best;
}
