// Runs a what-if comparison incrementally: replays a run's script under other settings, executes both runs to the same virtual time and
// compares the results.
import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../../base/index.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { Timeline, type TimelineObserver } from '../../../core/history/timeline.ts';
import type { ScenarioCondition } from '../../../core/scenario/condition.ts';
import { maxLinkDelay, type InputJournalEntry, type RunHeader, type WorldConfig } from '../../../core/sim/index.ts';
import type { FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import {
  canApplyWithoutRestart,
  changedConfigFields,
  configChangeToInputs,
  undoesConfigChange,
  applyConfigChange,
  type ConfigChange,
} from '../../../core/scenario/config-change.ts';
import { firstRunDifference, compareRunResults } from './findings.ts';
import type { RunDifference, WhatIfFinding, RunPair, CompletedRunResult } from './findings.ts';
import { adaptStepToOtherProtocol, type WhatIfScript, type WhatIfStep } from './what-if-script.ts';
import { replayWhatIfScript, type ReplayForkPoint, type ScriptReplayResult } from './replay-script.ts';
import { repeatWithOtherSeeds, type SeedRepetitions } from './seed-repetitions.ts';
import { describeImplementationDifferences } from '../../../protocols/differences.ts';
import { findRunHeaderError } from '../../../core/sim/validate-input.ts';
import { RunOutcomeTracker } from './run-outcome.ts';

const EVENTS_PER_YIELD = 500;

class ComparedRun {
  readonly timeline: Timeline;
  readonly account = new RunOutcomeTracker();

  /** `observer` also receives every event of the run. */
  constructor(header: RunHeader, journal: readonly InputJournalEntry[], observer?: Pick<TimelineObserver, 'onEvent'>) {
    const onEvent: TimelineObserver['onEvent'] = (branch, record, moment) => {
      this.account.observe(record, moment);
      observer?.onEvent(branch, record, moment);
    };
    this.timeline = new Timeline(header, journal, { observer: { onEvent, onFork: () => undefined, onBranchDeleted: () => undefined } });
  }

  /** Executes the run up to time `at`, or until it ends. Optionally continues past a violation. Yields the event count. */
  *until(at: Micros, continuePastViolation: boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    const shouldContinue = (): boolean => (timeline.nextAt() ?? Infinity) <= at;
    yield* this.runWhile(shouldContinue);
    if (continuePastViolation && timeline.violation !== null && timeline.act({ kind: 'go-on' }, timeline.live.at).ok)
      yield* this.runWhile(shouldContinue);
  }

  *upTo(event: EventNumber): Generator<EventNumber, void> {
    yield* this.runWhile(() => this.timeline.tipEvent < event);
  }

  private *runWhile(shouldContinue: () => boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    while (shouldContinue() && timeline.forward() !== null) if (timeline.tipEvent % EVENTS_PER_YIELD === 0) yield timeline.tipEvent;
  }
}

export interface WhatIfOptions {
  readonly course: FlattenedRun;
  /** The actions of the original run (see derive-script.ts). */
  readonly story: WhatIfScript;
  readonly change: ConfigChange;
  /** The event from which the changed settings apply. 0 means from the start. */
  readonly from: EventNumber;
  /** User-written triggers that replace the derived ones, keyed by script index. The action is performed as soon as its trigger holds. */
  readonly whens: ReadonlyMap<number, ScenarioCondition>;
  /** Whether to repeat the comparison with other seeds. */
  readonly repeat?: boolean;
  /** Additional observers of each run's events. */
  readonly observers?: RunPair<Pick<TimelineObserver, 'onEvent'>>;
}

export interface WhatIfResult {
  readonly story: WhatIfScript;
  /** Script indexes of the actions that are omitted because they would undo the changed settings. */
  readonly leftOut: readonly number[];
  readonly retold: ScriptReplayResult;
  /** The original run and the alternative run. */
  readonly sides: RunPair<ComparedRun>;
  /** Virtual time up to which both the original and the alternative run are executed. */
  readonly until: Micros;
  readonly difference: RunDifference | null;
  readonly verdict: readonly WhatIfFinding[];
  /** Null if no repetitions were requested. */
  readonly repetitions: SeedRepetitions | null;
  /** For runs of different protocols, the implementation differences that can affect the result. */
  readonly caveats: readonly string[];
}

/** The current phase of a comparison and the number of events executed in that phase. */
export interface WhatIfPhaseProgress {
  readonly part: 'replaying' | 'running' | 'repeating';
  readonly events: EventNumber;
}

export function* runWhatIf(options: WhatIfOptions): Generator<WhatIfPhaseProgress, Result<WhatIfResult>> {
  const { course, story: derived, change, from, whens, observers } = options;
  const script = derived.map((step, i): WhatIfStep =>
    whens.has(i) ? { ...step, when: whens.get(i)!, after: 0, then: 0, own: true } : step,
  );
  const original = new ComparedRun(course.header, course.journal, observers?.[0]);
  const start = yield* withProgress('running', runOriginal(original, Math.min(from, course.events), course.events));
  const leftOut = script.flatMap(({ act, event }, i) =>
    event >= from && act.kind === 'input' && undoesConfigChange(act.input, change) ? [i] : [],
  );
  if (changedConfigFields(start.world.config, change).length === 0 && leftOut.length === 0)
    return errorResult('Both runs would be identical. Change at least one setting.');
  const forkPoint = from === 0 ? undefined : forkPointAt(start, course, change);
  if (typeof forkPoint === 'string') return errorResult(forkPoint);
  const { header } = course;
  const otherHeader = forkPoint === undefined ? { ...header, config: applyConfigChange(header.config, change) } : header;
  const changesProtocol = otherHeader.config.protocol !== header.config.protocol;
  if (changesProtocol && header.disks !== undefined)
    return errorResult('This run begins with records on its disks, and the other protocol cannot read them.');
  const unsupported = findRunHeaderError(otherHeader);
  if (unsupported !== null) return errorResult(unsupported);
  const steps = script.map((step, i) =>
    leftOut.includes(i) || step.event < from ? null : changesProtocol && step.own !== true ? adaptStepToOtherProtocol(step) : step,
  );
  const retold = yield* withProgress('replaying', replayWhatIfScript(otherHeader, steps, forkPoint));
  const alternative = new ComparedRun(retold.header, retold.journal, observers?.[1]);
  alternative.account.meter.extendWarmUp(start.at);
  const settleMicros = Math.max(settleTimeOf(original.timeline.live.world.config), settleTimeOf(retold.header.config));
  const until = Math.max(original.timeline.live.at, Math.max(script.at(-1)?.at ?? 0, retold.done.at(-1)?.at ?? 0) + settleMicros);
  for (const side of [original, alternative]) {
    yield* withProgress('running', side.until(until, side === alternative));
    side.account.end(until);
  }
  const [a, b] = [resultOf(original), resultOf(alternative)];
  const fork = from === 0 ? null : { event: from, at: start.at };
  const events = original.timeline.tipEvent + alternative.timeline.tipEvent;
  const plan = { header, script, change, leftOut, fork, until, settleMicros, events };
  const repetitions = options.repeat === true ? yield* withProgress('repeating', repeatWithOtherSeeds(plan)) : null;
  const difference = firstRunDifference(original.account, alternative.account);
  const verdict = compareRunResults(a, b, retold.ends, changesProtocol ? retold.skipped.length : 0, repetitions);
  const caveats = describeImplementationDifferences([original, alternative].map(effectiveConfigOf));
  return ok({ story: script, leftOut, retold, sides: [original, alternative], until, difference, verdict, repetitions, caveats });
}

/** Executes the original run, and returns its state at event `from`. Requests sent before that event do not count toward latency. */
function* runOriginal(original: ComparedRun, from: EventNumber, events: EventNumber): Generator<EventNumber, Moment> {
  yield* original.upTo(from);
  original.account.meter.extendWarmUp(original.timeline.live.at);
  yield* original.upTo(events);
  return original.timeline.momentAt(from);
}

function* withProgress<T>(part: WhatIfPhaseProgress['part'], work: Generator<EventNumber, T>): Generator<WhatIfPhaseProgress, T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    yield { part, events: next.value };
  }
}

// A comparison that starts mid-run can only change settings that do not require restarting the simulation.
function forkPointAt(moment: Moment, { journal }: FlattenedRun, change: ConfigChange): ReplayForkPoint | string {
  const { config } = moment.world;
  if (!canApplyWithoutRestart(config, change))
    return 'This setting cannot change in a running cluster. Apply the change from the beginning.';
  return { moment, journal: journal.filter((e) => e.event < moment.event), at: moment.at, inputs: configChangeToInputs(config, change) };
}

/** Returns a run's final settings. A cluster raises `alpha` to the window only when it starts. */
const effectiveConfigOf = ({ timeline: { live, header } }: ComparedRun): WorldConfig => ({
  ...live.world.config,
  alpha: Math.max(header.config.alpha, header.config.window),
});

const resultOf = ({ timeline, account }: ComparedRun): CompletedRunResult => ({
  config: timeline.live.world.config,
  account,
  violation: timeline.violation,
  stopped: timeline.stopped() !== null,
});

const MIN_SETTLE_MICROS: Micros = 500_000;
const MAX_SETTLE_MICROS: Micros = 20_000_000;
/** Returns the time to allow after the last action, for an election and the client replies that follow. */
const settleTimeOf = (config: WorldConfig): Micros =>
  Math.min(MAX_SETTLE_MICROS, Math.max(MIN_SETTLE_MICROS, 4 * config.electionTimeoutMicros + 20 * maxLinkDelay(config)));
