// The what-if jobs replay a run's actions with different settings, compare the two runs and export the results. They run in one
// long-lived worker, which holds the loaded script and the latest comparison.
import { formatInteger } from '../../../base/units.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { parseComparisonSpec } from '../model/comparison-spec.ts';
import type { WhatIfScript } from '../model/what-if-script.ts';
import { MAX_WHAT_IF_EVENTS, deriveWhatIfScript } from '../model/derive-script.ts';
import { whatIfScriptToScenario } from '../model/to-scenario.ts';
import { runWhatIf, type WhatIfResult, type WhatIfPhaseProgress } from '../model/what-if.ts';
import { titleToFileName } from '../../../base/slug.ts';
import { prepareTraceExport } from '../../../runtime/host/replay-trace.ts';
import { unwrapOrReject } from '../../../runtime/host/handler-context.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { TimelineMarkerCollector } from '../../../runtime/host/time-track.ts';
import { describeScriptActions, toWhatIfViewModel } from './what-if-frame.ts';
import { buildComparisonFrames } from './what-if-seek.ts';
import type {
  ComparisonFrames,
  ComparisonFramesRequest,
  ScriptActionDescription,
  WhatIfExportFile,
  WhatIfViewModel,
  WhatIfProgress,
} from './what-if-types.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';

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
  context: JobContext<WhatIfProgress>,
): Promise<readonly ScriptActionDescription[]> {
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
export async function compareWhatIfRuns(specText: string, context: JobContext<WhatIfProgress>): Promise<WhatIfViewModel> {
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

export const seekWhatIfRuns = (request: ComparisonFramesRequest): ComparisonFrames => buildComparisonFrames(requireComparison(), request);

/** Exports the alternative run as a trace, or the original run's actions as a scenario. */
export function buildWhatIfExport(format: 'trace' | 'scenario'): WhatIfExportFile {
  const { title, course, story } = requireScript();
  if (format === 'scenario')
    return { name: `${titleToFileName(title)}.txt`, text: unwrapOrReject(whatIfScriptToScenario(course, story, title)) };
  const name = `${title} – what if`;
  const { run, digests } = prepareTraceExport(requireComparison().sides[1].timeline);
  return { name, text: writeTrace({ ...run, title: name }, digests) };
}
