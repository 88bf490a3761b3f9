// `synod export`: replays a run and writes it in another tool's format, or as a standalone page, a lesson or an image.
import { runInNewContext } from 'node:vm';
import { applyRunNotation, withOptionNotation } from './run-notation.ts';
import { looksLikeVectorClockLog } from '../core/trace/external-log.ts';
import { makeStudentCopy } from '../addons/classroom/homework/job/student-copy.ts';
import { toSvg } from '../core/view/drawing/to-svg.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { describeLessonLimits, traceToLessonText } from '../features/export/job/lesson.ts';
import { writeRunExport } from '../runtime/traces/replay-trace.ts';
import { makeRunCursor } from '../runtime/traces/run-walker.ts';
import { UsageError } from './arguments.ts';
import { CLI_EXPORT_FORMAT_IDS, EXIT_CODES, type ExitCode, type CommandOptions, FIGURE_OPTIONS } from './commands.ts';
import { readTraceSource, prepareRunSource, displayNameOf, readInputLines } from './files.ts';
import { printStderr, writeOutput, streamEngineTask } from './output.ts';
import { rejectAssignmentWork } from './student-copy.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { drawRunFigure, drawRunFigurePages, type RunFigureOptions } from '../core/print/run-figure.ts';
import { toTikz } from '../core/print/to-tikz.ts';
import { drawPicture, explainMoment } from '../core/view/board/draw-slide.ts';
import { findFirstQuestion, findLecture, listPathBookmarks, type Lecture } from '../core/history/lecture.ts';
import type { Bookmark } from '../core/history/run-annotations.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { findBranchIdOrThrow, readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { isHeavyLoad } from '../core/metrics/load/heavy-load.ts';
import type { ChunkedTask, RunCursor, TraceOperationInput } from '../runtime/traces/trace-operations.ts';
import { drawExternalLogImage } from '../addons/experiments/import-log/model/external-log-image.ts';
import {
  LOG_LENGTH_ERROR,
  LOG_TIME_LIMIT_ERROR,
  LOG_TIME_LIMIT_MS,
  MAX_LOG_LENGTH,
  readExternalLog,
  readLogHeader,
  type LogReading,
  type LogRequest,
} from '../addons/experiments/import-log/model/read-log.ts';
import type { VectorImage } from '../core/view/drawing/shapes.ts';
import { findDiagramWarning } from '../core/view/row-diagram/selection.ts';
import type { DiagramExtent } from '../core/view/row-diagram/model.ts';
import { FIRST_STEP, type PositionInEvent } from '../core/view/board/step.ts';
import { positionOfStop } from '../core/view/board/sequence.ts';

const FIGURE_FORMATS = ['svg', 'pdf', 'tikz'];
const LOAD_FIGURE_HINT = 'For a figure of the load, use --format pdf --figure chart.';

export async function exportCommand(options: CommandOptions<'export'>): Promise<ExitCode> {
  const { files, format, out, every, branch, question, caption, progress } = options;
  if (format === null) throw new UsageError(`export has no --format; expected one of ${CLI_EXPORT_FORMAT_IDS.join(', ')}.`);
  if (format === 'html' && branch !== null)
    throw new UsageError('--branch cannot be used with html, because the page opens the run as it was saved.');
  if (format === 'lesson' && branch !== null)
    throw new UsageError('--branch cannot be used with lesson, which uses the bookmarks of the current branch.');
  if (format === 'slides') return (await import('./export-slides.ts')).exportSlides(options);
  if (options.answers) throw new UsageError(`--answers cannot be used with ${format}; expected slides.`);
  if (hasFigureOptions(options) && !FIGURE_FORMATS.includes(format))
    throw new UsageError(`The figure options cannot be used with ${format}; expected one of ${FIGURE_FORMATS.join(', ')}.`);
  if ((options.stepIndex ?? options.substep) !== null && !FIGURE_FORMATS.includes(format))
    throw new UsageError(`--step-index and --substep cannot be used with ${format}; expected one of ${FIGURE_FORMATS.join(', ')}.`);
  if (question && caption) throw new UsageError('--caption cannot be used with --question, because a caption gives the answer.');
  await withProgress('export', progress, async (reporter) => {
    const writeLog = (text: string): Promise<void> => writeOutput(out, [toSvg(drawLogFile(files[0]!, text, options))]);
    if ((options.regex ?? options.delimiter ?? options.execution) !== null) {
      if (format !== 'svg')
        throw new UserFacingError('--regex, --delimiter and --execution apply to a ShiViz log, which needs --format svg.');
      return writeLog(readLogText(files[0]!));
    }
    if (format === 'html')
      return writeOutput(out, [await (await import('./site/prepare-material.ts')).renderStandalonePage(options, reporter)]);
    if (format === 'lesson') return writeOutput(out, [await renderLesson(options)]);
    const input = readTraceSource(files[0]!, branch, format === 'svg' ? ['trace', 'scenario', 'log'] : undefined);
    if (looksLikeVectorClockLog(input.text)) return writeLog(input.text);
    const source = await prepareRunSource(input);
    if (!options.teacherCopy) rejectAssignmentWork(source, format);
    applyRunNotation(source.text);
    if (FIGURE_FORMATS.includes(format)) {
      const lecture = branch === null ? readStoredLecture(source) : undefined;
      const drawn = { ...source, ...(lecture && { branch: lecture.branch }) };
      const stop = question && options.event === null ? readFirstQuestion(drawn) : undefined;
      if (stop !== undefined) printStderr(`The figure stops at the first question, at event ${stop.event}. Use --event for a later one.`);
      return writeOutput(out, [await renderRunImage(makeRunCursor(drawn), options, reporter, lecture, stop)]);
    }
    await streamEngineTask(
      out,
      printWarning(writeRunExport(source, { format, every }), () => format === 'mermaid' && hasLoad(makeRunCursor(source))),
      reporter,
    );
  });
  return EXIT_CODES.success;
}

function hasLoad({ course: { header, journal } }: RunCursor): boolean {
  let { config } = header;
  for (const { input } of journal) if (input.kind === 'set' && !isHeavyLoad(config)) config = { ...config, [input.field]: input.value };
  return isHeavyLoad(config);
}

/** Passes the chunks on, and says so if the export is incomplete. */
function* printWarning(chunks: ChunkedTask<void>, offersLoadFigure: () => boolean): ChunkedTask<void> {
  for (const chunk of chunks) {
    yield chunk;
    if (chunk.warning !== undefined) printStderr(offersLoadFigure() ? `${chunk.warning} ${LOAD_FIGURE_HINT}` : chunk.warning);
  }
}

async function renderLesson({ files, teacherCopy }: CommandOptions<'export'>): Promise<string> {
  const source = await prepareRunSource(readTraceSource(files[0]!, null, ['trace']));
  const text = withOptionNotation(source.text);
  const complete = traceToLessonText({ ...source, text });
  const published = teacherCopy ? text : await makeStudentCopy(text);
  const lesson = published === text ? complete : traceToLessonText({ ...source, text: published });
  if (lesson !== complete) printStderr('The lesson omits the private notes of its bookmarks. Use --teacher-copy to include them.');
  const limits = describeLessonLimits({ ...source, text });
  if (limits !== '') printStderr(limits);
  return lesson;
}

const hasFigureOptions = ({ givenKeys }: CommandOptions<'export'>): boolean => givenKeys.some((key) => key in FIGURE_OPTIONS);

/** Returns undefined for a file without a stored end, whose figure shows the whole current branch. */
function readStoredLecture(source: TraceOperationInput): Lecture | undefined {
  const run = isTraceText(source.text) ? readTraceOrThrow(source).run : undefined;
  return run?.lectureEnd && findLecture(run);
}

function readFirstQuestion(source: TraceOperationInput): Bookmark | undefined {
  if (!isTraceText(source.text)) return undefined;
  const { run } = readTraceOrThrow(source);
  return findFirstQuestion(listPathBookmarks(run, findBranchIdOrThrow(run, source)));
}

/** By default, a figure shows `stop` or else the end of the lecture, and a space-time diagram starts at its first selected step. */
async function renderRunImage(
  cursor: RunCursor,
  options: CommandOptions<'export'>,
  reporter: ProgressReporter,
  lecture: Lecture | undefined,
  stop: Bookmark | undefined,
): Promise<string | Uint8Array> {
  const to = options.event ?? stop?.event ?? lecture?.end?.event ?? cursor.end;
  const from = lecture?.isSelection === true ? lecture.stops.find(({ event }) => event < to)?.event : undefined;
  if (to > cursor.end) throw new UserFacingError(`--event is ${to}; expected at most ${cursor.end}, where the branch ends.`);
  cursor.to(to, (_, done, total) => reporter.report(done, total));
  const pages = drawPages(
    cursor,
    options,
    from,
    choosePosition(cursor, options, stop ?? (lecture?.isSelection === true ? lecture.stops.at(-1) : undefined)),
  );
  if (options.format === 'pdf') return (await import('./pdf.ts')).createImagesPdf(pages[0]!.title, pages);
  return options.format === 'svg' ? toSvg(pages[0]!) : toTikz(...pages);
}

/** Returns the step that the options name at the cursor's event. Without any, an image shows `stop`. */
function choosePosition(
  cursor: RunCursor,
  { event, stepIndex, substep }: CommandOptions<'export'>,
  stop: Bookmark | undefined,
): PositionInEvent {
  if (stepIndex === null && substep === null) return event === null && stop !== undefined ? positionOfStop(stop) : FIRST_STEP;
  const index = stepIndex ?? 0;
  const steps = [...cursor.steps(cursor.event, cursor.event)].filter((step) => step.substep === undefined);
  if (steps.length === 0) throw new UserFacingError(`Event ${cursor.event} has no step. Choose an event that show --steps lists.`);
  const whole = steps.find((step) => step.index === index);
  if (whole === undefined)
    throw new UserFacingError(
      `--step-index is ${index}; expected ${steps.map((step) => step.index).join(' or ')} at event ${cursor.event}.`,
    );
  const count = whole.substeps?.length ?? 0;
  if (substep !== null && (substep < 1 || substep > count))
    throw new UserFacingError(
      `--substep is ${substep}; that step of event ${cursor.event} has ${count === 0 ? 'no substeps' : `substeps 1 to ${count}`}.`,
    );
  return { index, substep: substep ?? undefined };
}

function drawPages(
  cursor: RunCursor,
  options: CommandOptions<'export'>,
  from: DiagramExtent['from'],
  position: PositionInEvent,
): VectorImage[] {
  const { format, figure, question, title, caption, logSlots: slots } = options;
  const isSlide = format === 'svg' && !hasFigureOptions(options);
  const view = isSlide ? 'both' : figure;
  const board = cursor.pictureBoard(
    view,
    position,
    slots === null ? undefined : { firstSlot: slots.first, slots: slots.last - slots.first + 1 },
  );
  const history = view === 'space-time' && cursor.diagram({ from });
  const frame = { ...cursor.frame(), board: { ...board, ...(history && { history }) } };
  if (isSlide) return [drawPicture(frame, { title: cursor.title, theme: 'light', view })];
  const warning = findDiagramWarning(frame);
  if (warning !== null) printStderr(warning.isUnderLoad ? `${warning.text} ${LOAD_FIGURE_HINT}` : warning.text);
  const { headline, reason } = explainMoment(frame);
  const content: RunFigureOptions = {
    view,
    answers: question ? 'none' : 'all',
    title: title ? cursor.title : '',
    caption: caption ? `${headline} ${reason}` : '',
    ...(slots && { slots }),
  };
  return format === 'pdf' || format === 'tikz' ? drawRunFigurePages(frame, content, format) : [drawRunFigure(frame, content)];
}

type LogOptions = Pick<CommandOptions<'export'>, 'regex' | 'delimiter' | 'execution'>;

/** Reads a file that an option declares to be a log, without the corrections that apply to scenarios. */
function readLogText(path: string): string {
  let text = '';
  for (const line of readInputLines(path)) {
    text += `${line}\n`;
    if (text.length > MAX_LOG_LENGTH) throw new UserFacingError(`${displayNameOf(path)}: ${LOG_LENGTH_ERROR}`);
  }
  return text;
}

function drawLogFile(path: string, text: string, { regex, delimiter, execution }: LogOptions): VectorImage {
  const name = displayNameOf(path);
  const header = readLogHeader(text);
  const reading = readLogWithTimeLimit({ text, regex: regex ?? header.regex, delimiter: delimiter ?? header.delimiter, execution });
  if (reading === null) throw new UserFacingError(`${name}: ${LOG_TIME_LIMIT_ERROR}`);
  const { executions, selected, log } = reading;
  if (executions.length > 1 && execution === null)
    printStderr(`${name} has ${executions.length} executions. Using “${executions[selected]}”; choose another with --execution.`);
  const ordered = unwrapOrReject(log, `${name}: `);
  if (ordered.warning !== null) printStderr(`${name}: warning: ${ordered.warning}`);
  return drawExternalLogImage(ordered, name, 'light');
}

/** Returns null at the time limit. A `vm` timeout interrupts even a single regular expression match. */
export function readLogWithTimeLimit(request: LogRequest, timeout = LOG_TIME_LIMIT_MS): LogReading | null {
  try {
    return runInNewContext('read()', { read: () => readExternalLog(request) }, { timeout }) as LogReading;
  } catch (error) {
    // The error belongs to the new context, so it is not an instance of this context's `Error`.
    if ((error as { readonly code?: unknown }).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null;
    throw error;
  }
}
