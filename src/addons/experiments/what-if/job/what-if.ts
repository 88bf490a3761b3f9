// The what-if jobs replay a run's actions with different settings, compare the two runs and export the results. They run in one
// long-lived worker, which holds the loaded actions and the latest comparison.
import { formatInteger, titleToFileName, type Micros } from '../../../../base/index.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { TimelineMarker } from '../../../../core/narration/described-event.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace, writeTrace } from '../../../../core/trace/trace-file.ts';
import type { LeaderSpan } from '../../../../runtime/host/protocol.ts';
import { parseComparisonSpec } from '../model/comparison-spec.ts';
import type { RunDifference } from '../model/findings.ts';
import {
  describeWhatIfAction,
  describeActionTrigger,
  printTriggerCondition,
  whatIfActionsToScenario,
  type WhatIfActions,
  type WhatIfAction,
} from '../model/what-if-actions.ts';
import { MAX_WHAT_IF_EVENTS, deriveWhatIfActions } from '../model/derive-actions.ts';
import { runWhatIf, type WhatIfResult, type WhatIfProgress } from '../model/what-if.ts';
import { prepareTraceExport } from '../../../../runtime/host/runs/export-trace.ts';
import { UserFacingError, unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { TimelineMarkerCollector } from '../../../../runtime/host/playback/time-track.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { buildSeedTable, describeSeedRepetitions } from '../model/seed-repetitions.ts';
import type { Timeline } from '../../../../core/history/timeline.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { buildDisplayedFrame } from '../../../../runtime/host/update-sender.ts';
import { withoutStory } from '../../../../core/sim/story-id.ts';

export interface WhatIfActionDescription {
  readonly description: string;
  /** The action's timing, such as "When a node leads, 20 ms later". */
  readonly timing: string;
  /** The editable trigger condition, or '' if the action only waits for a time. */
  readonly when: string;
  readonly at: Micros;
}

export interface WhatIfViewModel {
  /** For each action: its time in the alternative run, the reason why it did not occur, or null if the replay did not reach it. */
  readonly actions: readonly (Micros | string | null)[];
  /** The original run, and then the alternative run. */
  readonly sides: readonly WhatIfTrack[];
  readonly until: Micros;
  readonly difference: RunDifference | null;
  /** Sentences that compare the outcomes, most significant first. */
  readonly verdict: readonly string[];
  readonly seedTable: { readonly title: string; readonly rows: readonly (readonly string[])[]; readonly method: string } | null;
  readonly caveats: readonly string[];
}

interface WhatIfTrack {
  readonly marks: readonly TimelineMarker[];
  readonly leaderSpans: readonly LeaderSpan[];
  /** The time at which the run stopped, or else the end of the comparison. */
  readonly endsAt: Micros;
}

export type ComparisonFramesRequest =
  | { readonly type: 'show'; readonly at: Micros }
  /** Steps both runs to the next or previous event of either. */
  | { readonly type: 'step'; readonly from: Micros; readonly direction: 1 | -1 };

/** Display state of both compared runs at time `at`. `nextAt` is the time of the next event in either run, or null at the end. */
export interface ComparisonFrames {
  readonly at: Micros;
  readonly nextAt: Micros | null;
  readonly frames: readonly [Frame, Frame];
}

interface LoadedRun {
  readonly title: string;
  readonly run: FlattenedRun;
  readonly actions: WhatIfActions;
}

let loaded: LoadedRun | null = null;
let comparison: WhatIfResult | null = null;

function requireLoadedRun(): LoadedRun {
  if (loaded === null) throw new UserFacingError('No run is loaded.');
  return loaded;
}

function requireComparison(): WhatIfResult {
  if (comparison === null) throw new UserFacingError('There is nothing to show yet. Run a comparison first.');
  return comparison;
}

/** Loads a branch of a recorded run and returns the actions, such as crashes, that a what-if comparison will replay. */
export async function loadWhatIfActions(
  { trace, branch }: { readonly trace: string; readonly branch: number },
  context: JobContext<WhatIfProgress>,
): Promise<readonly WhatIfActionDescription[]> {
  const { run: tree } = unwrapOrReject(readTrace(trace));
  const run = toFlattenedRun(tree, branch);
  if (run.events > MAX_WHAT_IF_EVENTS)
    throw new UserFacingError(
      `The run has ${formatInteger(run.events)} events; What if replays at most ${formatInteger(MAX_WHAT_IF_EVENTS)}. Start a shorter run, or fork a branch at an earlier event.`,
    );
  const actions = await context.drive(deriveWhatIfActions(run), (events) => context.report(() => ({ label: 'Replaying the run', events })));
  loaded = { title: tree.title, run, actions };
  comparison = null;
  return actions.map(toActionDescription);
}

/** `specText` describes the comparison in the syntax of the `what-if` URL parameter (see `parseComparisonSpec`). */
export async function compareWhatIfRuns(specText: string, context: JobContext<WhatIfProgress>): Promise<WhatIfViewModel> {
  const { run, actions } = requireLoadedRun();
  const spec = unwrapOrReject(parseComparisonSpec(specText));
  const tracks = [new TimelineMarkerCollector(), new TimelineMarkerCollector()] as const;
  const events = Math.min(run.events, spec.to ?? Infinity);
  const steps = actions.filter((s) => s.event < events);
  const work = runWhatIf({ ...spec, run: { ...run, events }, actions: steps, observers: tracks, repeatsWithOtherSeeds: true });
  comparison = unwrapOrReject(await context.drive(work, (progress) => context.report(() => progress)));
  return toWhatIfViewModel(comparison, spec.from, tracks);
}

/** Exports the alternative run as a trace, or the original run's actions as a scenario. */
export function buildWhatIfExport(format: 'trace' | 'scenario'): { readonly name: string; readonly text: string } {
  const { title, run, actions } = requireLoadedRun();
  if (format === 'scenario')
    return { name: `${titleToFileName(title)}.txt`, text: unwrapOrReject(whatIfActionsToScenario(run, actions, title)) };
  const name = `${title} – what if`;
  const other = prepareTraceExport(requireComparison().sides[1].timeline);
  return { name, text: writeTrace({ ...other.run, title: name, header: withoutStory(other.run.header) }, other.digests) };
}

const toActionDescription = (step: WhatIfAction): WhatIfActionDescription => ({
  description: describeWhatIfAction(step),
  timing: describeActionTrigger(step),
  when: printTriggerCondition(step),
  at: step.at,
});

/** Builds the view data for a what-if comparison. Both runs are identical up to event `from`. */
function toWhatIfViewModel(result: WhatIfResult, from: number, tracks: readonly TimelineMarkerCollector[]): WhatIfViewModel {
  const { actions, sides, until, difference, verdict, repetitions, caveats } = result;
  // One violation proves a fault, whatever other seeds do.
  const isViolated = sides.some(({ timeline }) => timeline.live.violation !== null);
  return {
    actions: actions.map((_, i) => replayOutcomeOf(result, i, from)),
    sides: sides.map(({ timeline }, i) => {
      const { marks, leaderSpans } = tracks[i]!.frameOf(timeline.current, termsOf(timeline.header.config));
      return { marks, leaderSpans, endsAt: timeline.stopped() === null ? until : timeline.live.at };
    }),
    until,
    difference,
    verdict: [...verdict.map(({ text }) => text), ...(repetitions === null || isViolated ? [] : [describeSeedRepetitions(repetitions)])],
    seedTable: buildSeedTable(repetitions),
    caveats,
  };
}

/** Returns the time of an action in the alternative run, or the reason why it did not occur, or null if the replay did not reach it. */
function replayOutcomeOf({ actions, omittedActionIndexes, replayed }: WhatIfResult, i: number, from: number): Micros | string | null {
  if (actions[i]!.event < from) return actions[i]!.at;
  if (omittedActionIndexes.includes(i)) return 'Skipped, because it would undo the changed setting.';
  return replayed.done.find((d) => d.step === i)?.at ?? [...replayed.skipped, replayed.ends].find((n) => n?.step === i)?.why ?? null;
}

/** The comparison shows only the last slots of each log. */
const VIEW = { firstSlot: null, slots: 8 };
/** A forward seek of at most this much virtual time steps through events. Any other seek restores a state snapshot. */
const NEAR_MICROS = 100_000;

/** Seeks both runs of a what-if comparison to the same virtual time and builds their view data. */
export function seekWhatIfRuns(request: ComparisonFramesRequest): ComparisonFrames {
  const { sides, until } = requireComparison();
  const timelines = [sides[0].timeline, sides[1].timeline] as const;
  const at = Math.min(until, request.type === 'show' ? request.at : stepFrom(timelines, request));
  const next = timelines.map((t) => seekTimeline(t, at));
  const nextAt = at >= until ? null : Math.min(until, ...next);
  const frame = (t: Timeline): Frame => ({ ...buildDisplayedFrame(t, VIEW), nextAt });
  return { at, nextAt, frames: [frame(timelines[0]), frame(timelines[1])] };
}

/** Moves the timeline to `at` and returns the time of its next event, or Infinity at its end. */
function seekTimeline(t: Timeline, at: Micros): Micros {
  if (at < t.shown.at || at - t.shown.at > NEAR_MICROS) t.seekTime(at);
  while (!t.atTip && (t.nextAt() ?? Infinity) <= at) t.forward();
  return t.atTip ? Infinity : (t.nextAt() ?? Infinity);
}

/** Returns the time of the next event in either run or, when stepping back, of the previous one. */
function stepFrom(timelines: readonly Timeline[], { from, direction }: Extract<ComparisonFramesRequest, { type: 'step' }>): Micros {
  const next = timelines.map((t) => seekTimeline(t, from));
  return direction === 1 ? Math.min(...next) : Math.max(...timelines.map((t) => lastBefore(t, from)));
}

function lastBefore(t: Timeline, at: Micros): Micros {
  while (t.shown.at >= at && t.shown.event > 0) t.seek(t.shown.event - 1);
  return t.shown.event === 0 ? 0 : t.shown.at;
}
