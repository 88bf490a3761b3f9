// The commands that replay a trace and report on it.
import { applyRunNotation } from './run-notation.ts';
import { isFrozenEngine } from '../core/sim/engines.ts';
import { isUserFacingError, UserFacingError } from '../runtime/host/rejected-error.ts';
import { loadTraceOperations } from '../runtime/traces/load-trace-ops.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { makeRunFormatTest, readTraceSource, withEngineVersion } from './files.ts';
import { printStderr, printStdout, streamEngineTask, writeOutput } from './output.ts';
import { withProgress, runEngineTask } from './progress-reporter.ts';
import { migrateTrace } from '../runtime/traces/migrate.ts';
import { setCurrentNotation } from '../base/index.ts';

/** `synod verify`: replays traces and compares digests. A mismatched or unreadable trace does not stop the rest. */
export async function verifyCommand({ files, progress }: CommandOptions<'verify'>): Promise<ExitCode> {
  let exit: ExitCode = EXIT_CODES.success;
  for (const name of files) {
    try {
      const source = readTraceSource(name, null, ['trace']);
      const traces = await loadTraceOperations(source);
      const verification = await withProgress(name, progress, (reporter) => runEngineTask(traces.verify(source), reporter));
      const { equal, says, faultNotices = [] } = verification;
      printStdout(`${name}: ${says}`);
      for (const notice of faultNotices) printStderr(`${name}: ${notice}`);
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
  const source = await withEngineVersion(readTraceSource(files[0]!, branch));
  if (json && isFrozenEngine(source.engine)) throw new UserFacingError(`This run uses engine ${source.engine}, which has no steps.`);
  if (json) setCurrentNotation({});
  else applyRunNotation(source.text);
  const traces = await loadTraceOperations(source);
  const shown = await withProgress('show', progress, (reporter) =>
    streamEngineTask(out, traces.show(source, { events, steps, json }), reporter),
  );
  shown?.faultNotices?.forEach(printStderr);
  return shown?.sound === false ? EXIT_CODES.problemFound : EXIT_CODES.success;
}

/** `synod move`: migrates a trace from an earlier engine to the current one and reports the differences. */
export async function moveCommand({ files, out, progress }: CommandOptions<'move'>): Promise<ExitCode> {
  const source = readTraceSource(files[0]!, null, ['trace']);
  const traces = await loadTraceOperations(source);
  const { says } = await withProgress('move', progress, async (reporter) => {
    const moved = await runEngineTask(migrateTrace(source, traces), reporter);
    await writeOutput(out, [moved.text], reporter, makeRunFormatTest('trace'));
    return moved;
  });
  printStderr(`${source.name}: ${says}`);
  return EXIT_CODES.success;
}
