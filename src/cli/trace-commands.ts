// The commands that replay a trace and report on it.
import { applyRunNotation } from './run-notation.ts';
import { isUserFacingError } from '../runtime/host/rejected-error.ts';
import { writeTrace } from '../core/trace/trace-writer.ts';
import { loadCodeForText, loadOldRuns } from '../runtime/engines/load-old-runs.ts';
import { verifyTraceDigests } from '../runtime/traces/replay-trace.ts';
import { describeRunAsText } from '../runtime/traces/describe-run.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { readLectureInput, readTraceSource, prepareRunSource } from './files.ts';
import { printStderr, printStdout, streamEngineTask, writeOutput } from './output.ts';
import { withProgress, runEngineTask } from './progress-reporter.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { currentNotation, pluralize, setCurrentNotation } from '../base/index.ts';
import type { ExportChunk } from '../core/trace/exports/exports.ts';
import { sanitizeForTerminal } from '../core/trace/sanitize-terminal.ts';
import type { ChunkedTask, TraceOperationInput } from '../runtime/traces/trace-operations.ts';

/** `synod verify`: replays traces and compares digests. A mismatched or unreadable trace does not stop the rest. */
export async function verifyCommand({ files, progress }: CommandOptions<'verify'>): Promise<ExitCode> {
  let exit: ExitCode = EXIT_CODES.success;
  const printError = (name: string, error: unknown): void => {
    if (!isUserFacingError(error)) throw error;
    printStdout(error.message.startsWith(name) ? error.message : `${name}: ${error.message}`);
    exit = EXIT_CODES.fileError;
  };
  const verify = async (source: TraceOperationInput): Promise<void> => {
    await loadCodeForText(source.text);
    const { equal, says } = await withProgress(source.name, progress, (reporter) => runEngineTask(verifyTraceDigests(source), reporter));
    printStdout(`${source.name}: ${says}`);
    if (!equal && exit === EXIT_CODES.success) exit = EXIT_CODES.problemFound;
  };
  for (const name of files) {
    try {
      const input = readTraceSource(name, null, ['trace', 'lecture']);
      for (const source of readLectureInput(input)?.parts ?? [input])
        await verify(source).catch((error: unknown) => printError(source.name, error));
    } catch (error) {
      printError(name, error);
    }
  }
  return exit;
}

/** `synod show`: prints a summary of a branch, a description of every event, or the steps. For a lecture, it prints each part. */
export async function showCommand({ files, events, steps, json, branch, out, progress }: CommandOptions<'show'>): Promise<ExitCode> {
  if (events && steps) throw new UsageError('Found both --events and --steps; expected only one of them.');
  if (json && !steps) throw new UsageError('Found --json without --steps; show prints only its steps as JSON.');
  const input = readTraceSource(files[0]!, branch, json ? undefined : ['trace', 'scenario', 'lecture']);
  const lecture = readLectureInput(input);
  const sources: TraceOperationInput[] = [];
  for (const source of lecture?.parts ?? [input]) sources.push(await prepareRunSource(source));
  const optionNotation = currentNotation();
  function* describe(): ChunkedTask<boolean> {
    let isSound = true;
    if (lecture !== null) yield toChunk(`${lecture.title}\n${pluralize(sources.length, 'part')}\n`);
    for (const [i, source] of sources.entries()) {
      if (lecture !== null) yield toChunk(`\nPart ${i + 1}: `);
      setCurrentNotation(json ? {} : optionNotation);
      if (!json) applyRunNotation(source.text);
      const { sound } = yield* describeRunAsText(source, { events, steps, json });
      isSound &&= sound;
    }
    return isSound;
  }
  const isSound = await withProgress('show', progress, (reporter) => streamEngineTask(out, describe(), reporter));
  return isSound === false ? EXIT_CODES.problemFound : EXIT_CODES.success;
}

const toChunk = (text: string): ExportChunk => ({ text: sanitizeForTerminal(text), done: 0, total: 0 });

/** `synod move`: repeats the inputs of an old run on the current engine, and reports the differences. */
export async function moveCommand({ files, out, progress }: CommandOptions<'move'>): Promise<ExitCode> {
  const source = readTraceSource(files[0]!, null, ['trace']);
  const [{ moveRun }] = await Promise.all([loadOldRuns(), loadCodeForText(source.text)]);
  const { says } = await withProgress('move', progress, async (reporter) => {
    const moved = runEngineTask(moveRun(readTraceOrThrow(source).run), reporter);
    await writeOutput(out, [writeTrace(moved.file.run, moved.file.digests)]);
    return moved;
  });
  printStderr(`${source.name}: ${says}`);
  return EXIT_CODES.success;
}
