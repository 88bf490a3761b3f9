// `synod export`: replays a run and writes it in another tool's format, or as a standalone page, a lesson or an image.
import { readFileSync } from 'node:fs';
import { looksLikeVectorClockLog } from '../core/trace/external-log.ts';
import { toSvg } from '../core/view/drawing/to-svg.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { traceToLessonText } from '../features/export/job/lesson.ts';
import { loadTraceOperations } from '../runtime/traces/load-trace-ops.ts';
import { toStudentTrace } from '../core/scenario/student-copy.ts';
import { drawLogFile, readLogText } from './external-log-image.ts';
import { renderRunImage } from './export-image.ts';
import {
  EXIT_CODES,
  FIGURE_FORMATS,
  HTML_FORMAT,
  LESSON_EXPORT_FORMAT,
  SVG_FORMAT,
  type ExitCode,
  type CliOptions,
} from './command-line.ts';
import { readTraceSource, readScenarioText, withEngineVersion, engineForScenario } from './files.ts';
import { printStderr, writeOutput } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { buildStandalonePage, STANDALONE_HTML_FILENAME } from '../core/trace/standalone-page.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { resolveDistFile } from './built-page.ts';
import { recordScenarioTrace } from './run-command.ts';
import { streamEngineTask } from './engine-tasks.ts';

/** Returns a page with the run from a trace or scenario file. The page opens at `event`, or plays from the start if that is null. */
async function renderStandalonePage(
  { files: [name], event, branch, studentCopy }: CliOptions,
  reporter: ProgressReporter,
): Promise<string> {
  if (branch !== null) throw new UserFacingError('--branch cannot be used with html, because the page contains every branch.');
  const { trace, title } = await traceOf(name!, reporter);
  const withoutNotes = toStudentTrace(trace);
  // Released scripts rely on the notes being included, so the default cannot change.
  if (!studentCopy && withoutNotes !== trace)
    printStderr('The page contains the presenter notes of its bookmarks. Use --student-copy to omit them.');
  const template = resolveDistFile(STANDALONE_HTML_FILENAME);
  const filled = buildStandalonePage(readFileSync(template, 'utf8'), {
    trace: studentCopy ? withoutNotes : trace,
    title,
    event,
    embed: false,
  });
  if (!filled.ok) throw new UserFacingError(`${template}: ${filled.error} Rebuild it with npm run build.`);
  return filled.value;
}

async function traceOf(name: string, reporter: ProgressReporter): Promise<{ readonly trace: string; readonly title: string }> {
  const text = readScenarioText(name);
  if (isTraceText(text)) return { trace: text, title: readTraceOrThrow({ name, text }).run.title };
  return recordScenarioTrace(await engineForScenario({ name, text }), null, reporter);
}

export async function exportCommand(options: CliOptions): Promise<ExitCode> {
  const { files, format, out, every, branch, progress } = options;
  await withProgress('export', progress, async (pace) => {
    const writeLog = (text: string): Promise<void> => writeOutput(out, [toSvg(drawLogFile(files[0]!, text, options))], pace);
    if ((options.regex ?? options.delimiter ?? options.execution) !== null) {
      if (format !== SVG_FORMAT)
        throw new UserFacingError('--regex, --delimiter and --execution apply to a ShiViz log, which needs --format svg.');
      return writeLog(readLogText(files[0]!));
    }
    if (format === HTML_FORMAT) return writeOutput(out, [await renderStandalonePage(options, pace)], pace);
    if (format === LESSON_EXPORT_FORMAT) return writeOutput(out, [traceToLessonText(readTraceSource(files[0]!, branch, ['trace']))], pace);
    const input = readTraceSource(files[0]!, branch, format === SVG_FORMAT ? ['trace', 'scenario', 'log'] : undefined);
    if (looksLikeVectorClockLog(input.text)) return writeLog(input.text);
    const source = await withEngineVersion(input);
    const traces = await loadTraceOperations(source);
    if (FIGURE_FORMATS.includes(format!)) return writeOutput(out, [await renderRunImage(traces.walk(source), options, pace)], pace);
    await streamEngineTask(out, traces.write(source, { format: format!, every }), pace);
  });
  return EXIT_CODES.done;
}
