// Summarizes a failing seed for the UI and converts it to a form that the simulator can open: a scenario of the minimized run or, as a
// fallback, a trace of the original run.
import { capitalize, currentNotation, notationOf, withNotation, type Micros } from '../../../../base/index.ts';
import type { Run } from '../../../../core/history/run.ts';
import { formatFailure } from '../../../../core/rule-code/format-call.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { minimizedRunTitle, violatingRunToScenario } from '../../../../core/scenario/write-scenario.ts';
import { replayRun, type FuzzSeedOutcome } from '../../model/search/run-seed.ts';
import { shrinkIncrementally, type FailingRun, type ShrinkProgress } from '../../model/search/shrink.ts';
import { describeIllegalAction } from '../../model/search/trace-validation.ts';
import { makeRunAnnotations } from '../../../../core/history/run-annotations.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { initialNodeCount } from '../../../../consensus/index.ts';
import { printRoleNotation } from '../../../../core/scenario/role-notation.ts';
import { withoutStory } from '../../../../core/sim/story-id.ts';

type JournaledRun = Pick<FailingRun, 'header' | 'journal'>;

export interface CounterexampleSize {
  readonly events: number;
  readonly inputs: number;
  readonly nodes: number;
  readonly clients: number;
}

export interface FailingSeedSummary {
  readonly seed: number;
  /** `code-error`: a call of rule code threw, exceeded a limit or had an invalid result. */
  readonly kind: FuzzSeedOutcome['kind'] | 'code-error';
  /** ID of the violated invariant, such as `I4`, or '' if there is none. */
  readonly invariant: string;
  readonly message: string;
  readonly facts: readonly string[];
  /** Describes the first action that the specification rejects, or is '' if there is none. */
  readonly illegalAction: string;
  readonly size: CounterexampleSize;
}

/** A failing run in a form that the simulator can open: a scenario script or, as a fallback, a trace. */
export interface ReplayableRun {
  readonly title: string;
  readonly scenario: string | null;
  readonly trace: string | null;
  /** The reason why the run could not be exported as a scenario script, or ''. */
  readonly whyNot: string;
  /** Virtual time of the violation, where the scenario ends. Null for a trace, which opens at its end. */
  readonly at: Micros | null;
  /** True if playback halts at the failure. False for a stuck run, or if only the full client history shows the problem (invariant I10). */
  readonly stops: boolean;
}

/** Summarizes a seed whose run violated an invariant, hit an engine error or stopped making progress. */
export const summarizeFailingSeed = (o: FuzzSeedOutcome): FailingSeedSummary =>
  withNotation({ ...currentNotation(), ...notationOf(printRoleNotation(o.header.config)) }, () => summarize(o));

function summarize(o: FuzzSeedOutcome): FailingSeedSummary {
  const { seed, kind, violation: found, header, journal, codeFailure } = o;
  const { violation: replayed, illegalAction } = found === null ? o : replayRun(header, journal, found.event + 1);
  // The replay words the violation with the names of the run's roles. It does not check the whole client history.
  const violation = replayed?.invariant === found?.invariant && replayed?.event === found?.event ? replayed : found;
  return {
    seed,
    kind: codeFailure === undefined ? kind : 'code-error',
    invariant: violation?.invariant ?? '',
    message: violation?.says ?? (codeFailure === undefined ? `${capitalize(o.why)}.` : formatFailure(codeFailure)),
    facts: violation?.facts ?? [],
    // Safe rule code may take actions that the specification lacks (rule U6).
    illegalAction: header.config.rules === undefined ? describeIllegalAction(illegalAction) : '',
    size: counterexampleSizeOf(o, violation === null ? o.events : violation.event + 1),
  };
}

/** `events` counts the events up to and including the failure. */
export function counterexampleSizeOf({ header, journal }: JournaledRun, events: number): CounterexampleSize {
  return { events, inputs: journal.length, nodes: initialNodeCount(header.config), clients: header.config.clients };
}

/** Minimizes a run. Returns the smallest run so far once `isDone`, which is called after each attempt, returns true. */
export async function shrinkUntil(found: FailingRun, context: JobContext, isDone: (p: ShrinkProgress) => boolean): Promise<FailingRun> {
  const work = shrinkIncrementally(found);
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return step.value;
    await context.yieldIfDue();
    if (isDone(step.value)) return step.value.best;
  }
}

export interface ReplayableCounterexample {
  /** The minimized counterexample, with the event numbers that it has when opened in the simulator. Null if there is none. */
  readonly small: FailingSeedSummary | null;
  readonly play: ReplayableRun;
}

/** `small` is the minimized failing run, or null if no invariant was violated. */
export function toReplayableCounterexample(o: FuzzSeedOutcome, small: FailingRun | null): ReplayableCounterexample {
  if (small === null) return { small: null, play: asTrace(o, `Seed ${o.seed}: ${o.kind}`, '') };
  const title = minimizedRunTitle(small, o.seed);
  const written = violatingRunToScenario(small, title, printRoleNotation(small.header.config));
  const opened = written.ok ? loadAndSetUpScenario(written.value) : written;
  if (!written.ok || !opened.ok) return { small: null, play: asTrace(o, title.replace(', minimized', ''), opened.ok ? '' : opened.error) };
  const { startAt, violation, header, journal } = opened.value;
  const play: ReplayableRun = { title, scenario: written.value, trace: null, whyNot: '', at: startAt, stops: violation !== null };
  return { small: summarizeFailingSeed({ ...o, ...(violation === null ? small : { header, journal, violation }) }), play };
}

// Exports the seed's unminimized run as a trace. After an engine error, one extra event is included to reproduce the error.
function asTrace(o: FuzzSeedOutcome, title: string, whyNot: string): ReplayableRun {
  const { header, journal, kind, violation } = o;
  const events = violation === null ? o.events : violation.event + 1;
  const notation = printRoleNotation(header.config);
  const trace =
    kind === 'failed'
      ? writeLinearTrace(title, o, events + 1, null, notation)
      : writeLinearTrace(title, o, events, replayRun(header, journal, events).digest, notation);
  return { title, scenario: null, trace, whyNot, at: null, stops: kind === 'violation' || kind === 'failed' };
}

/** Writes a trace with one branch of `tip` events, whose final digest is `digest`. */
export function writeLinearTrace(
  title: string,
  { header, journal }: JournaledRun,
  tip: number,
  digest: number | null,
  notation = '',
): string {
  const run: Run = {
    ...makeRunAnnotations(title, notation),
    header: withoutStory(header),
    branches: [{ id: 0, name: 'Main', parent: null, forkEvent: 0, tip }],
    journal: new Map([[0, journal.filter((e) => e.event < tip)]]),
    current: 0,
  };
  return writeTrace(run, new Map(digest === null ? [] : [[0, [{ event: tip, digest }]]]));
}
