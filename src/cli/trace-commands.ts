// The commands that replay a trace and report on it.
import { applyRunNotation } from './run-notation.ts';
import { isUserFacingError } from '../runtime/host/rejected-error.ts';
import { writeTrace } from '../core/trace/trace-writer.ts';
import { loadCodeForText, loadOldRuns } from '../runtime/engines/load-old-runs.ts';
import { verifyTraceDigests } from '../runtime/traces/replay-trace.ts';
import { describeRunAsText } from '../runtime/traces/describe-run.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { makeRunFormatTest, readTraceSource, prepareRunSource } from './files.ts';
import { printStderr, printStdout, streamEngineTask, writeOutput } from './output.ts';
import { withProgress, runEngineTask } from './progress-reporter.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { setCurrentNotation } from '../base/index.ts';

/** `synod verify`: replays traces and compares digests. A mismatched or unreadable trace does not stop the rest. */
export async function verifyCommand({ files, progress }: CommandOptions<'verify'>): Promise<ExitCode> {
  let exit: ExitCode = EXIT_CODES.success;
  for (const name of files) {
    try {
      const source = readTraceSource(name, null, ['trace']);
      await loadCodeForText(source.text);
      const { equal, says } = await withProgress(name, progress, (reporter) => runEngineTask(verifyTraceDigests(source), reporter));
      printStdout(`${name}: ${says}`);
      if (!equal && exit === EXIT_CODES.success) exit = EXIT_CODES.problemFound;
    } catch (error) {
      if (!isUserFacingError(error)) throw error;
      printStdout(error.message.startsWith(name) ? error.message : `${name}: ${error.message}`);
      exit = EXIT_CODES.fileError;
    }
  }
  return exit;
}

/** `synod show`: prints a summary of a branch, a description of every event, or the steps. */
export async function showCommand({ files, events, steps, json, branch, out, progress }: CommandOptions<'show'>): Promise<ExitCode> {
  if (events && steps) throw new UsageError('Found both --events and --steps; expected only one of them.');
  if (json && !steps) throw new UsageError('Found --json without --steps; show prints only its steps as JSON.');
  const source = await prepareRunSource(readTraceSource(files[0]!, branch));
  if (json) setCurrentNotation({});
  else applyRunNotation(source.text);
  const shown = await withProgress('show', progress, (reporter) =>
    streamEngineTask(out, describeRunAsText(source, { events, steps, json }), reporter),
  );
  return shown?.sound === false ? EXIT_CODES.problemFound : EXIT_CODES.success;
}

/** `synod move`: repeats the inputs of an old run on the current engine, and reports the differences. */
export async function moveCommand({ files, out, progress }: CommandOptions<'move'>): Promise<ExitCode> {
  const source = readTraceSource(files[0]!, null, ['trace']);
  const [{ moveRun }] = await Promise.all([loadOldRuns(), loadCodeForText(source.text)]);
  const { says } = await withProgress('move', progress, async (reporter) => {
    const moved = await runEngineTask(moveRun(readTraceOrThrow(source).run), reporter);
    await writeOutput(out, [writeTrace(moved.file.run, moved.file.digests)], reporter, makeRunFormatTest('trace'));
    return moved;
  });
  printStderr(`${source.name}: ${says}`);
  return EXIT_CODES.success;
}
