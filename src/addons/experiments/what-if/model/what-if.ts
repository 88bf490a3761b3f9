// Runs a what-if comparison incrementally: replays a run's actions under other settings, executes both runs to the same virtual time and
// compares the results.
import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../../../base/index.ts';
import { Timeline, type TimelineObserver } from '../../../../core/history/timeline.ts';
import { maxLinkDelay, type WorldConfig, type InputJournalEntry, type RunHeader } from '../../../../core/sim/index.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import {
  applyConfigChange,
  canApplyWithoutRestart,
  changedConfigFields,
  configChangeToInputs,
  undoesConfigChange,
} from '../../../../core/scenario/config-change.ts';
import type { WhatIfComparisonSpec } from './comparison-spec.ts';
import {
  firstRunDifference,
  compareRunResults,
  type RunDifference,
  type WhatIfFinding,
  type RunPair,
  type CompletedRunResult,
} from './findings.ts';
import { adaptActionToOtherProtocol, type WhatIfActions, type WhatIfAction } from './what-if-actions.ts';
import { replayWhatIfActions, type ActionReplayResult } from './replay-actions.ts';
import { repeatWithOtherSeeds, type SeedRepetitions } from './seed-repetitions.ts';
import { describeImplementationDifferences } from '../../../../protocols/differences.ts';
import { findRunHeaderError } from '../../../../core/sim/validate-input.ts';
import { RunOutcomeTracker } from './run-outcome.ts';
import { WriteTracker } from './write-outcomes.ts';

const EVENTS_PER_YIELD = 500;
const RUNNING_LABEL = 'Running both clusters to the end';

class ComparedRun {
  readonly timeline: Timeline;
  readonly outcomes = new RunOutcomeTracker();
  readonly writes: WriteTracker;

  /** `observer` also receives every event of the run. */
  constructor(header: RunHeader, journal: readonly InputJournalEntry[], observer?: Pick<TimelineObserver, 'onEvent'>) {
    const onEvent: TimelineObserver['onEvent'] = (branch, record, moment) => {
      this.outcomes.observe(record, moment);
      this.writes.observe(record);
      observer?.onEvent(branch, record, moment);
    };
    this.timeline = new Timeline(header, journal, { observer: { onEvent, onFork: () => undefined, onBranchDeleted: () => undefined } });
    this.writes = new WriteTracker(this.timeline.live);
  }

  /** Executes the run up to time `at`, or until it ends. Optionally continues past a violation. Yields the event count. */
  *until(at: Micros, continuePastViolation: boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    const isDue = (): boolean => (timeline.nextAt() ?? Infinity) <= at;
    yield* this.runWhile(isDue);
    if (continuePastViolation && timeline.violation !== null && timeline.act({ kind: 'go-on' }, timeline.live.at).ok)
      yield* this.runWhile(isDue);
    this.outcomes.closeSilentPeriod(at, timeline.live.world);
  }

  upTo(event: EventNumber): Generator<EventNumber, void> {
    return this.runWhile(() => this.timeline.tipEvent < event);
  }

  private *runWhile(shouldContinue: () => boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    while (shouldContinue() && timeline.forward() !== null) if (timeline.tipEvent % EVENTS_PER_YIELD === 0) yield timeline.tipEvent;
  }
}

export interface WhatIfOptions extends Omit<WhatIfComparisonSpec, 'to'> {
  readonly run: FlattenedRun;
  /** The actions of the original run (see derive-actions.ts). */
  readonly actions: WhatIfActions;
  /** Whether to repeat the comparison with other seeds. */
  readonly repeatsWithOtherSeeds?: boolean;
  /** Additional observers of each run's events. */
  readonly observers?: RunPair<Pick<TimelineObserver, 'onEvent'>>;
}

export interface WhatIfResult {
  readonly actions: WhatIfActions;
  /** Indexes of the actions that are omitted because they would undo the changed settings. */
  readonly omittedActionIndexes: readonly number[];
  readonly replayed: ActionReplayResult;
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
export interface WhatIfProgress {
  readonly label: string;
  readonly events: EventNumber;
}

export function* runWhatIf(options: WhatIfOptions): Generator<WhatIfProgress, Result<WhatIfResult>> {
  const { run, change, from, triggers, observers } = options;
  const actions = options.actions.map((step, i): WhatIfAction =>
    triggers.has(i) ? { ...step, trigger: triggers.get(i)!, delayMicros: 0, simultaneousEventsBefore: 0, hasEditedTrigger: true } : step,
  );
  const original = new ComparedRun(run.header, run.journal, observers?.[0]);
  const runOriginalTo = (event: EventNumber) => withProgress(RUNNING_LABEL, original.upTo(event));
  const forkEvent = Math.min(from, run.events);
  yield* runOriginalTo(forkEvent);
  // Requests sent before the change do not count toward latency.
  original.outcomes.meter.extendWarmUp(original.timeline.live.at);
  yield* runOriginalTo(run.events);
  const start = original.timeline.momentAt(forkEvent);
  const omittedActionIndexes = actions.flatMap(({ directive, event }, i) =>
    event >= from && directive.kind === 'input' && undoesConfigChange(directive.input, change) ? [i] : [],
  );
  if (changedConfigFields(start.world.config, change).length === 0 && omittedActionIndexes.length === 0)
    return errorResult('Both runs would be identical. Change at least one setting.');
  if (from > 0 && !canApplyWithoutRestart(start.world.config, change))
    return errorResult('This setting cannot change in a running cluster. Apply the change from the beginning.');
  const journal = run.journal.filter((e) => e.event < start.event);
  const forkPoint =
    from === 0 ? undefined : { moment: start, journal, at: start.at, inputs: configChangeToInputs(start.world.config, change) };
  const { header } = run;
  const otherHeader = forkPoint === undefined ? { ...header, config: applyConfigChange(header.config, change) } : header;
  const changesProtocol = otherHeader.config.protocol !== header.config.protocol;
  if (changesProtocol && header.disks !== undefined)
    return errorResult('This run begins with records on its disks, and the other protocol cannot read them.');
  const unsupported = findRunHeaderError(otherHeader);
  if (unsupported !== null) return errorResult(unsupported);
  const steps = actions.map((step, i) =>
    omittedActionIndexes.includes(i) || step.event < from
      ? null
      : changesProtocol && step.hasEditedTrigger !== true
        ? adaptActionToOtherProtocol(step)
        : step,
  );
  const replayed = yield* withProgress('Replaying the actions with the change', replayWhatIfActions(otherHeader, steps, forkPoint));
  const alternative = new ComparedRun(replayed.header, replayed.journal, observers?.[1]);
  alternative.outcomes.meter.extendWarmUp(start.at);
  const settleMicros = Math.max(settleTimeOf(original.timeline.live.world.config), settleTimeOf(replayed.header.config));
  const until = Math.max(original.timeline.live.at, Math.max(actions.at(-1)?.at ?? 0, replayed.done.at(-1)?.at ?? 0) + settleMicros);
  for (const side of [original, alternative]) yield* withProgress(RUNNING_LABEL, side.until(until, side === alternative));
  const fork = from === 0 ? null : { event: from, at: start.at };
  const events = original.timeline.tipEvent + alternative.timeline.tipEvent;
  const plan = { header, actions, change, omittedActionIndexes, fork, until, settleMicros, events };
  const repetitions =
    options.repeatsWithOtherSeeds === true ? yield* withProgress('Repeating with other seeds', repeatWithOtherSeeds(plan)) : null;
  const difference = firstRunDifference(original.outcomes, alternative.outcomes);
  const verdict = compareRunResults([resultOf(original), resultOf(alternative)], actions, replayed, repetitions);
  const caveats = describeImplementationDifferences([original, alternative].map(effectiveConfigOf));
  return ok({ actions, omittedActionIndexes, replayed, sides: [original, alternative], until, difference, verdict, repetitions, caveats });
}

function* withProgress<T>(label: string, work: Generator<EventNumber, T>): Generator<WhatIfProgress, T> {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    yield { label, events: next.value };
  }
}

/** Returns a run's final settings. A cluster raises `alpha` to the window only when it starts. */
const effectiveConfigOf = ({ timeline: { live, header } }: ComparedRun): WorldConfig => ({
  ...live.world.config,
  alpha: Math.max(header.config.alpha, header.config.window),
});

const resultOf = ({ timeline, outcomes, writes }: ComparedRun): CompletedRunResult => ({
  config: timeline.live.world.config,
  outcomes,
  writes: writes.listOutcomes(),
  violation: timeline.violation,
  stopped: timeline.stopped() !== null,
  limits: timeline.live.load.current?.report.limits ?? [],
});

const MIN_SETTLE_MICROS: Micros = 500_000;
const MAX_SETTLE_MICROS: Micros = 20_000_000;
/** Returns the time to allow after the last action, for an election and the client replies that follow. */
const settleTimeOf = (config: WorldConfig): Micros =>
  Math.min(MAX_SETTLE_MICROS, Math.max(MIN_SETTLE_MICROS, 4 * config.electionTimeoutMicros + 20 * maxLinkDelay(config)));
