// The what-if jobs replay a run's actions with different settings, compare the two runs and export the results. They run in one
// long-lived worker, which holds the loaded script and the latest comparison.
import { formatInteger, titleToFileName, type Micros } from '../../../base/index.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { parseComparisonSpec } from '../model/comparison-spec.ts';
import { describeStepAction, describeStepTrigger, printTriggerCondition, whatIfScriptToScenario } from '../model/what-if-script.ts';
import type { WhatIfScript } from '../model/what-if-script.ts';
import { MAX_WHAT_IF_EVENTS, deriveWhatIfScript } from '../model/derive-script.ts';
import { runWhatIf, type WhatIfResult, type WhatIfPhaseProgress } from '../model/what-if.ts';
import { prepareTraceExport } from '../../../runtime/host/replay-trace.ts';
import { UserFacingError, unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import { TimelineMarkerCollector } from '../../../runtime/host/time-track.ts';
import type * as jobTypes from './what-if-types.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { earliestDifferenceTime, describeWhatIfFinding, describeRunDifference } from '../model/findings.ts';
import { buildSeedTable, describeSeedRepetitions } from '../model/seed-repetitions.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { buildDisplayedFrame } from '../../../runtime/host/update-sender.ts';

const PROGRESS_LABELS: Readonly<Record<WhatIfPhaseProgress['part'], string>> = {
  replaying: 'Replaying the actions with the change',
  running: 'Running both clusters to the end',
  repeating: 'Repeating with other seeds',
};

interface LoadedScript {
  readonly title: string;
  readonly course: FlattenedRun;
  readonly story: WhatIfScript;
}

let script: LoadedScript | null = null;
let comparison: WhatIfResult | null = null;

function requireScript(): LoadedScript {
  if (script === null) throw new UserFacingError('No run is loaded.');
  return script;
}

function requireComparison(): WhatIfResult {
  if (comparison === null) throw new UserFacingError('There is nothing to show yet. Run a comparison first.');
  return comparison;
}

/** Loads a branch of a recorded run and returns the actions, such as crashes, that a what-if comparison will replay. */
export async function loadWhatIfScript(
  { trace, branch }: { readonly trace: string; readonly branch: number },
  context: JobContext<jobTypes.WhatIfProgress>,
): Promise<readonly jobTypes.ScriptActionDescription[]> {
  const { run } = unwrapOrReject(readTrace(trace));
  const course = toFlattenedRun(run, branch);
  if (course.events > MAX_WHAT_IF_EVENTS)
    throw new UserFacingError(
      `The run has ${formatInteger(course.events)} events; What if replays at most ${formatInteger(MAX_WHAT_IF_EVENTS)}. Start a shorter run, or fork a branch at an earlier event.`,
    );
  const derivedScript = await context.drive(deriveWhatIfScript(course), (events) =>
    context.report(() => ({ says: 'Replaying the run', events })),
  );
  script = { title: run.title, course, story: derivedScript };
  comparison = null;
  return describeScriptActions(derivedScript);
}

/** `specText` describes the comparison in the syntax of the `what-if` URL parameter (see `parseComparisonSpec`). */
export async function compareWhatIfRuns(specText: string, context: JobContext<jobTypes.WhatIfProgress>): Promise<jobTypes.WhatIfViewModel> {
  const { course, story } = requireScript();
  const spec = unwrapOrReject(parseComparisonSpec(specText));
  const tracks = [new TimelineMarkerCollector(), new TimelineMarkerCollector()] as const;
  const events = Math.min(course.events, spec.to ?? Infinity);
  const work = runWhatIf({
    ...spec,
    course: { ...course, events },
    story: story.filter((s) => s.event < events),
    observers: tracks,
    repeat: true,
  });
  const result = await context.drive(work, (step) => context.report(() => ({ says: PROGRESS_LABELS[step.part], events: step.events })));
  comparison = unwrapOrReject(result);
  return toWhatIfViewModel(comparison, spec.from, tracks);
}

export const seekWhatIfRuns = (request: jobTypes.ComparisonFramesRequest): jobTypes.ComparisonFrames =>
  buildComparisonFrames(requireComparison(), request);

/** Exports the alternative run as a trace, or the original run's actions as a scenario. */
export function buildWhatIfExport(format: 'trace' | 'scenario'): jobTypes.WhatIfExportFile {
  const { title, course, story } = requireScript();
  if (format === 'scenario')
    return { name: `${titleToFileName(title)}.txt`, text: unwrapOrReject(whatIfScriptToScenario(course, story, title)) };
  const name = `${title} – what if`;
  const { run, digests } = prepareTraceExport(requireComparison().sides[1].timeline);
  return { name, text: writeTrace({ ...run, title: name }, digests) };
}

const describeScriptActions = (script: WhatIfScript): readonly jobTypes.ScriptActionDescription[] =>
  script.map((s) => ({ act: describeStepAction(s), says: describeStepTrigger(s), when: printTriggerCondition(s), at: s.at }));

/** Builds the view data for a what-if comparison. Both runs are identical up to event `from`. */
function toWhatIfViewModel(
  answer: WhatIfResult,
  from: number,
  tracks: readonly [TimelineMarkerCollector, TimelineMarkerCollector],
): jobTypes.WhatIfViewModel {
  const { story, sides, until, difference, verdict, repetitions, caveats } = answer;
  const side = (i: 0 | 1): jobTypes.WhatIfTimelineData => {
    const { timeline } = sides[i];
    const { marks, leaderSpans } = tracks[i].frameOf(timeline.current);
    return { marks, leaderSpans, endsAt: timeline.stopped() === null ? until : timeline.live.at };
  };
  return {
    acts: story.map((_, i) => toReplayedAction(answer, i, from)),
    sides: [side(0), side(1)],
    until,
    difference:
      difference === null ? null : { at: earliestDifferenceTime(difference), each: difference.at, says: describeRunDifference(difference) },
    verdict: [
      ...verdict.map((finding) => describeWhatIfFinding(finding, story)),
      ...(repetitions === null ? [] : [describeSeedRepetitions(repetitions)]),
    ],
    seedTable: buildSeedTable(repetitions),
    caveats,
  };
}

function toReplayedAction({ story, leftOut, retold }: WhatIfResult, i: number, from: number): jobTypes.ReplayedActionOutcome {
  const { event, at } = story[i]!;
  if (event < from) return { at, not: '' };
  const not = leftOut.includes(i)
    ? 'Skipped, because it would undo the changed setting.'
    : ([...retold.skipped, retold.ends].find((n) => n?.step === i)?.why ?? '');
  return { at: retold.done.find((d) => d.step === i)?.at ?? null, not };
}

/** The comparison shows only the last slots of each log. */
const VIEW = { firstSlot: null, slots: 8 };
/** A forward seek of at most this much virtual time steps through events. Any other seek restores a state snapshot. */
const NEAR_MICROS = 100_000;

/** Seeks both runs of a what-if comparison to the same virtual time and builds their view data. */
function buildComparisonFrames({ sides, until }: WhatIfResult, request: jobTypes.ComparisonFramesRequest): jobTypes.ComparisonFrames {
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
function stepFrom(
  timelines: readonly [Timeline, Timeline],
  { from, direction }: Extract<jobTypes.ComparisonFramesRequest, { type: 'step' }>,
): Micros {
  const next = timelines.map((t) => seekTimeline(t, from));
  return direction === 1 ? Math.min(...next) : Math.max(...timelines.map((t) => lastBefore(t, from)));
}

function lastBefore(t: Timeline, at: Micros): Micros {
  while (t.shown.at >= at && t.shown.event > 0) t.seek(t.shown.event - 1);
  return t.shown.event === 0 ? 0 : t.shown.at;
}
