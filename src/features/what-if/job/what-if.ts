// The what-if worker replays a run's actions with different settings, compares the two runs and exports the results. Results depend only on
// the run and the request; the clock only throttles progress reports.
import * as v from 'valibot';
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { formatInteger, type EventNumber } from '../../../base/units.ts';
import { toLinearRun, type LinearRun } from '../../../core/trace/exports/replay-events.ts';
import { validateWithSchema } from '../../../core/trace/schema.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { parseComparisonSpec } from '../model/comparison-spec.ts';
import type { WhatIfScript } from '../model/what-if-script.ts';
import { MAX_WHAT_IF_EVENTS, deriveWhatIfScript } from '../model/derive-script.ts';
import { whatIfScriptToScenario } from '../model/to-scenario.ts';
import { runWhatIf, type WhatIfResult, type WhatIfPhaseProgress } from '../model/what-if.ts';
import { titleToFileName } from '../../../runtime/host/file-name.ts';
import { prepareRunForTrace } from '../../../runtime/host/replay-trace.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import { TimeTrackBuilder } from '../../../runtime/host/time-track.ts';
import { toScriptFrames, toWhatIfFrame } from './what-if-frame.ts';
import { seekBothRuns } from './what-if-seek.ts';
import type { WhatIfWorkerMessage, WhatIfWorkerRequest } from './what-if-types.ts';
import type { BackgroundJobHandler, BackgroundJobDeps } from '../../../runtime/jobs/serve-job.ts';

const PROGRESS_INTERVAL_MS = 150;
const PROGRESS_LABELS: Readonly<Record<WhatIfPhaseProgress['part'], string>> = {
  retelling: 'The other cluster runs the story',
  following: 'Both runs are followed to their end',
};

const time = v.pipe(v.number(), v.finite(), v.minValue(0));
const requestSchema = v.variant('type', [
  v.object({
    type: v.literal('tell'),
    trace: v.pipe(v.string(), v.maxLength(100_000_000)),
    branch: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  }),
  v.object({ type: v.literal('compare'), wanted: v.string() }),
  v.object({ type: v.literal('show'), at: time }),
  v.object({ type: v.literal('step'), from: time, direction: v.picklist([1, -1]) }),
  v.object({ type: v.literal('write'), what: v.picklist(['trace', 'scenario']) }),
]) as v.GenericSchema<unknown, WhatIfWorkerRequest>;

export function makeWhatIfHandler(deps: BackgroundJobDeps<WhatIfWorkerMessage>): BackgroundJobHandler {
  const queue = new SerialQueue(deps);
  const session = new WhatIfSession(deps);
  return {
    receive: (message) => {
      const request = validateWithSchema(requestSchema, 'The question', message);
      if (!request.ok) return deps.post({ type: 'refused', about: 'compare', error: request.error });
      queue
        .run(() => session.answer(request.value))
        .then((result) => deps.post(result.ok ? result.value : { type: 'refused', about: request.value.type, error: result.error }))
        .catch(deps.failed);
    },
  };
}

interface LoadedScript {
  readonly title: string;
  readonly course: LinearRun;
  readonly story: WhatIfScript;
}

/** Holds the loaded script and the latest comparison. Handles one request at a time. */
class WhatIfSession {
  private readonly deps: BackgroundJobDeps<WhatIfWorkerMessage>;
  private script: LoadedScript | null = null;
  private compared: WhatIfResult | null = null;
  private lastReportAt: number;

  constructor(deps: BackgroundJobDeps<WhatIfWorkerMessage>) {
    this.deps = deps;
    this.lastReportAt = deps.now();
  }

  async answer(request: WhatIfWorkerRequest): Promise<Result<WhatIfWorkerMessage>> {
    const { script, compared } = this;
    if (request.type === 'tell') return this.loadScript(request);
    if (script === null) return errorResult('Nothing has been told yet; expected a run first.');
    if (request.type === 'compare') return this.compare(script, request.wanted);
    if (request.type === 'write' && request.what === 'scenario') return writeScenario(script);
    if (compared === null) return errorResult('There is nothing to show yet; expected a comparison first.');
    return ok(request.type === 'write' ? writeAlternativeRun(script, compared) : seekBothRuns(compared, request));
  }

  private async loadScript({ trace, branch }: Extract<WhatIfWorkerRequest, { type: 'tell' }>): Promise<Result<WhatIfWorkerMessage>> {
    const read = readTrace(trace);
    if (!read.ok) return read;
    const course = toLinearRun(read.value.run, branch);
    if (course.events > MAX_WHAT_IF_EVENTS)
      return errorResult(
        `The run has ${formatInteger(course.events)} events; a story is told again of runs with up to ${formatInteger(MAX_WHAT_IF_EVENTS)}. Begin a shorter run, or go back and act there: a branch ends earlier.`,
      );
    const story = await this.drive(deriveWhatIfScript(course), (events) => ['The run is executed again', events]);
    this.script = { title: read.value.run.title, course, story };
    return ok({ type: 'story', story: toScriptFrames(story) });
  }

  private async compare({ course, story }: LoadedScript, changeText: string): Promise<Result<WhatIfWorkerMessage>> {
    const parsed = parseComparisonSpec(changeText);
    if (!parsed.ok) return parsed;
    const tracks = [new TimeTrackBuilder(), new TimeTrackBuilder()] as const;
    const events = Math.min(course.events, parsed.value.to ?? Infinity);
    const script = { course: { ...course, events }, story: story.filter((s) => s.event < events) };
    const work = runWhatIf({ ...parsed.value, ...script, observers: tracks });
    const answer = await this.drive(work, (p) => [PROGRESS_LABELS[p.part], p.events]);
    if (!answer.ok) return answer;
    this.compared = answer.value;
    return ok({ type: 'ready', frame: toWhatIfFrame(answer.value, parsed.value.from, tracks) });
  }

  private drive<Y, T>(work: Generator<Y, T>, describeProgress: (step: Y) => readonly [string, EventNumber]): Promise<T> {
    return new SerialQueue(this.deps).drive(work, (step) => {
      if (this.deps.now() - this.lastReportAt < PROGRESS_INTERVAL_MS) return;
      this.lastReportAt = this.deps.now();
      const [says, events] = describeProgress(step);
      this.deps.post({ type: 'progress', says, events });
    });
  }
}

function writeScenario({ title, course, story }: LoadedScript): Result<WhatIfWorkerMessage> {
  const text = whatIfScriptToScenario(course, story, title);
  return text.ok ? ok({ type: 'written', what: 'scenario', name: `${titleToFileName(title)}.txt`, text: text.value }) : text;
}

/** Exports the alternative run as a standalone trace. */
function writeAlternativeRun({ title }: LoadedScript, { sides }: WhatIfResult): WhatIfWorkerMessage {
  const name = `${title} – what if`;
  const { run, digests } = prepareRunForTrace(sides[1].timeline);
  return { type: 'written', what: 'trace', name, text: writeTrace({ ...run, title: name }, digests) };
}
