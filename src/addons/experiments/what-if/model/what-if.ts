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
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import { listHarms } from '../../../../core/harm/harm-tracker.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { listBugHeadings } from './bug-names.ts';
import { listComparedMetrics } from './compared-metrics.ts';
import { countOpenUserCommands } from './derive-actions.ts';
import { EVENTS_PER_YIELD, replayRunTo } from './run-builder.ts';
import { judgeRuns, type CompletedRunResult } from './verdict.ts';
import type { VerdictClaim, VerdictVocabulary } from './verdict-claims.ts';
import { adaptActionToOtherProtocol, type WhatIfActions, type WhatIfAction } from './what-if-actions.ts';
import { replayWhatIfActions, type ActionOutcome, type ActionReplayResult } from './replay-actions.ts';
import { repeatWithOtherSeeds, type SeedRepetitions } from './seed-repetitions.ts';
import { describeImplementationDifferences } from '../../../../protocols/differences.ts';
import { findRunHeaderError } from '../../../../core/sim/validate-input.ts';
import { RunOutcomeTracker } from './run-outcome.ts';
import { WriteTracker } from './write-outcomes.ts';

const RUNNING_LABEL = 'Running both clusters to the end';

class ComparedRun {
  readonly timeline: Timeline;
  readonly outcomes = new RunOutcomeTracker();
  readonly writes: WriteTracker;

  constructor(header: RunHeader, journal: readonly InputJournalEntry[]) {
    const onEvent: TimelineObserver['onEvent'] = (_branch, record, moment) => {
      this.outcomes.observe(record, moment);
      this.writes.observe(record);
    };
    this.timeline = new Timeline(header, journal, { observer: { onEvent, onFork: () => undefined, onBranchDeleted: () => undefined } });
    this.writes = new WriteTracker(this.timeline.live);
  }

  /** The events that have been executed. */
  get run(): FlattenedRun {
    const { header, current } = this.timeline;
    return { header, journal: current.journal, events: current.tipEvent };
  }

  /** Executes the run up to time `at`, also past a violation, unless an error stops it. Yields the event count. */
  *until(at: Micros): Generator<EventNumber, void> {
    const { timeline } = this;
    const isDue = (): boolean => (timeline.nextAt() ?? Infinity) <= at;
    yield* this.runWhile(isDue);
    if (timeline.live.needsGoOn && timeline.act({ kind: 'go-on' }, timeline.live.at).ok) yield* this.runWhile(isDue);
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
}

export interface WhatIfResult {
  readonly actions: WhatIfActions;
  /** What became of each action in the alternative run. */
  readonly outcomes: readonly ActionOutcome[];
  readonly replayed: ActionReplayResult;
  /** The original run and the alternative run. */
  readonly sides: Pair<ComparedRun>;
  /** Virtual time up to which both the original and the alternative run are executed. */
  readonly until: Micros;
  readonly verdict: readonly VerdictClaim[];
  readonly vocabulary: VerdictVocabulary;
  /** Null if no repetitions were requested. */
  readonly repetitions: SeedRepetitions | null;
  /** The headings of the original run's bugs that the other protocol does not have. */
  readonly droppedBugs: readonly string[];
  /** For runs of different protocols, the implementation differences that can affect the result. */
  readonly caveats: readonly string[];
}

/** The current phase of a comparison and the number of events executed in that phase. */
export interface WhatIfProgress {
  readonly label: string;
  readonly events: EventNumber;
}

export function* runWhatIf(options: WhatIfOptions): Generator<WhatIfProgress, Result<WhatIfResult>> {
  const { run, change, from, triggers } = options;
  const actions = options.actions.map((step, i): WhatIfAction =>
    triggers.has(i) ? { ...step, trigger: triggers.get(i)!, delayMicros: 0, simultaneousEventsBefore: 0, hasEditedTrigger: true } : step,
  );
  const original = new ComparedRun(
    run.header,
    run.journal.filter(({ event }) => event < run.events),
  );
  const start = yield* withProgress(RUNNING_LABEL, replayRunTo(run, Math.min(from, run.events)));
  // Requests sent before the change do not count toward latency.
  original.outcomes.meter.extendWarmUp(start.at);
  yield* withProgress(RUNNING_LABEL, original.upTo(run.events));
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
  // A story's captions would tell of the original run.
  const { storyId: _storyId, ...header } = run.header;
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
  const alternative = new ComparedRun(replayed.header, replayed.journal);
  alternative.outcomes.meter.extendWarmUp(start.at);
  const settleMicros = Math.max(settleTimeOf(original.timeline.live.world.config), settleTimeOf(replayed.header.config));
  const lastActionAt = Math.max(actions.at(-1)?.at ?? 0, replayed.done.at(-1)?.at ?? 0);
  const sides = [original, alternative] as const;
  const until = yield* withProgress(RUNNING_LABEL, runToCommonEnd(sides, lastActionAt, settleMicros));
  const fork = from === 0 ? null : { event: from, at: start.at };
  const events = original.timeline.tipEvent + alternative.timeline.tipEvent;
  const metrics = listComparedMetrics(mapPair(sides, ({ outcomes }) => outcomes));
  const plan = { header, actions, change, omittedActionIndexes, fork, until, settleMicros, events, metrics };
  const repetitions =
    options.repeatsWithOtherSeeds === true ? yield* withProgress('Repeating with other seeds', repeatWithOtherSeeds(plan)) : null;
  const results = mapPair(sides, resultOf);
  const keptBugs = listBugHeadings(alternative.run);
  const droppedBugs = changesProtocol && change.switches === undefined ? listBugHeadings(run).filter((bug) => !keptBugs.includes(bug)) : [];
  const changesOnlyProtocol = changesProtocol && changedConfigFields(header.config, change).length === 1 && droppedBugs.length === 0;
  return ok({
    actions,
    outcomes: actions.map((action, i) => {
      if (action.event < from) return { kind: 'done', at: action.at };
      return omittedActionIndexes.includes(i) ? { kind: 'omitted' } : findOutcome(replayed, i);
    }),
    replayed,
    sides,
    until,
    verdict: judgeRuns(results, metrics, until, repetitions),
    vocabulary: { terms: mapPair(results, ({ config }) => termsOf(config)), changesOnlyProtocol },
    repetitions,
    droppedBugs,
    caveats: describeImplementationDifferences(sides.map(effectiveConfigOf)),
  });
}

/** Returns the time up to which both runs are executed. */
function* runToCommonEnd(sides: Pair<ComparedRun>, lastActionAt: Micros, settleMicros: Micros): Generator<EventNumber, Micros> {
  const settledAt = Math.max(sides[0].timeline.live.at, lastActionAt + settleMicros);
  for (const side of sides) yield* side.until(settledAt);
  // The user's open commands get a retry, unless simulated clients make that wait expensive.
  const worlds = sides.map(({ timeline }) => timeline.live.world);
  const isRetryAwaited = worlds.every(({ config }) => config.clients === 0) && worlds.some((world) => countOpenUserCommands(world) > 0);
  const until = settledAt + (isRetryAwaited ? Math.max(...worlds.map(({ config }) => config.clientTimeoutMicros)) + settleMicros : 0);
  for (const side of sides) {
    yield* side.until(until);
    side.outcomes.closeSilentPeriod(until, side.timeline.live.world);
  }
  return until;
}

function findOutcome({ done, skipped, ends }: ActionReplayResult, index: number): ActionOutcome {
  const performed = done.find(({ step }) => step === index);
  if (performed !== undefined) return { kind: 'done', at: performed.at, remappedAction: performed.remappedAction };
  const why = [...skipped, ends].find((action) => action?.step === index)?.why;
  return why === undefined ? { kind: 'not-reached' } : { kind: 'impossible', why };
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
  harms: listHarms(timeline.live),
  halt: timeline.stopped(),
  limits: timeline.live.load.current?.report.limits ?? [],
});

const MIN_SETTLE_MICROS: Micros = 500_000;
const MAX_SETTLE_MICROS: Micros = 20_000_000;
/** Returns the time to allow after the last action, for an election and the client replies that follow. */
const settleTimeOf = (config: WorldConfig): Micros =>
  Math.min(MAX_SETTLE_MICROS, Math.max(MIN_SETTLE_MICROS, 4 * config.electionTimeoutMicros + 20 * maxLinkDelay(config)));
