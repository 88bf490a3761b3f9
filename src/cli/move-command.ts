// `synod move`: migrates a trace from a legacy engine to the current one and reports the differences.
import { sanitizeForTerminal } from '../core/trace/sanitize-terminal.ts';
import { migrateTrace } from '../runtime/traces/migrate.ts';
import { loadTraceOperations } from '../runtime/traces/load-trace-ops.ts';
import { EXIT_CODES, type ExitCode, type CliOptions } from './command-line.ts';
import { readTraceSource } from './files.ts';
import { printStderr, writeOutput } from './output.ts';
import { withProgress } from './progress-reporter.ts';
import { runEngineTask } from './engine-tasks.ts';

export async function migrateTraceCommand({ files, out, progress }: CliOptions): Promise<ExitCode> {
  const source = readTraceSource(files[0]!, null, ['trace']);
  const traces = await loadTraceOperations(source);
  const { says } = await withProgress('move', progress, async (pace) => {
    const moved = await runEngineTask(migrateTrace(source, traces), pace);
    await writeOutput(out, [moved.text], pace);
    return moved;
  });
  printStderr(sanitizeForTerminal(`${source.name}: ${says}`));
  return EXIT_CODES.done;
}
