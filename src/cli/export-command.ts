// `synod export`: replays a run and writes it in another tool's format, or as a standalone page, a lesson or an SVG image.
import { readFileSync } from 'node:fs';
import type { EventNumber } from '../base/units.ts';
import type { RunCursor, TraceOperationInput } from '../runtime/engines/engine.ts';
import { looksLikeVectorClockLog, parseVectorClockLog } from '../core/trace/external-log.ts';
import { drawExternalLogImage } from '../features/import-log/model/external-log-image.ts';
import { renderFrameSvg } from '../core/view/drawing/frame-image.ts';
import { toSvg } from '../core/view/drawing/to-svg.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { traceToLessonText } from '../features/export/job/lesson.ts';
import { loadTraceOperations } from '../runtime/traces/load-trace-ops.ts';
import { EXIT_CODES, HTML_FORMAT, LESSON_EXPORT_FORMAT, SVG_FORMAT, type ExitCode, type CliOptions } from './command-line.ts';
import { readTraceSource, readScenarioText, readTraceAndEngineVersion, engineForScenario } from './files.ts';
import { writeOutput } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { buildStandalonePage, STANDALONE_HTML_FILENAME } from '../core/trace/standalone-page.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { resolveDistFile } from './built-page.ts';
import { recordScenarioTrace } from './run-command.ts';
import { streamEngineTask } from './engine-tasks.ts';

/** Returns a page with the run from a trace or scenario file. The page opens at `event`, or plays from the start if that is null. */
async function renderStandalonePage(
  name: string,
  event: number | null,
  branch: string | null,
  reporter: ProgressReporter,
): Promise<string> {
  if (branch !== null) throw new UserFacingError('--branch cannot be used with html, because the page contains every branch.');
  const { trace, title } = await traceOf(name, reporter);
  const template = resolveDistFile(STANDALONE_HTML_FILENAME);
  const filled = buildStandalonePage(readFileSync(template, 'utf8'), { trace, title, event, embed: false });
  if (!filled.ok) throw new UserFacingError(`${template}: ${filled.error} Rebuild it with npm run build.`);
  return filled.value;
}

async function traceOf(name: string, reporter: ProgressReporter): Promise<{ readonly trace: string; readonly title: string }> {
  const text = readScenarioText(name);
  if (isTraceText(text)) return { trace: text, title: readTraceOrThrow({ name, text }).run.title };
  return recordScenarioTrace(await engineForScenario({ name, text }), null, reporter);
}

export async function exportCommand({ files, format, out, every, event, branch, progress }: CliOptions): Promise<ExitCode> {
  await withProgress('export', progress, async (pace) => {
    if (format === HTML_FORMAT) return writeOutput(out, [await renderStandalonePage(files[0]!, event, branch, pace)], pace);
    if (format === LESSON_EXPORT_FORMAT) return writeOutput(out, [traceToLessonText(readTraceSource(files[0]!, branch))], pace);
    const source = await readTraceAndEngineVersion(files[0]!, branch);
    if (format === SVG_FORMAT && looksLikeVectorClockLog(source.text)) return writeOutput(out, [renderExternalLog(source)], pace);
    const traces = await loadTraceOperations(source);
    if (format === SVG_FORMAT) return writeOutput(out, renderSvgAtEvent(traces.walk(source), event, pace), pace);
    await streamEngineTask(out, traces.write(source, { format: format!, every }), pace);
  });
  return EXIT_CODES.done;
}

function renderExternalLog({ name, text }: TraceOperationInput): string {
  const log = parseVectorClockLog(text);
  if (!log.ok) throw new UserFacingError(`${name}: ${log.error}`);
  return toSvg(drawExternalLogImage(log.value, name, 'light'));
}

/** `event` is the number of events to replay, or null for all of them. */
function* renderSvgAtEvent(walk: RunCursor, event: EventNumber | null, reporter: ProgressReporter): Generator<string> {
  const to = event ?? walk.end;
  if (to > walk.end) throw new UserFacingError(`--event is ${to}; expected at most ${walk.end}, where the branch ends.`);
  walk.to(to, (_, done, total) => reporter.report(done, total));
  yield renderFrameSvg(walk.frame(), { title: walk.title, theme: 'light', log: true });
}
