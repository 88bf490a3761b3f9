// `synod check`: checks an event log for safety violations without using the engine.
import { EventLogChecker, EVENT_LOG_RULES, type EventLogCheckResult } from './check-events.ts';
import { EXIT_CODES, type ExitCode, type CliOptions } from './command-line.ts';
import { readInputLines } from './files.ts';
import { printStdout } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';

export async function runCheckSubcommand({ files, progress }: CliOptions): Promise<ExitCode> {
  const name = files[0]!;
  const work = async (reporter: ProgressReporter): Promise<EventLogCheckResult> => {
    const checker = new EventLogChecker();
    let lineCount = 0;
    for (const text of readInputLines(name)) {
      if (!checker.take(text)) break;
      reporter.report(++lineCount, null);
      if (reporter.shouldYield()) await reporter.yieldToEventLoop();
    }
    return checker.finish();
  };
  const { lines, problems, undecided } = await withProgress('check', progress, work, { unit: 'lines', handleSignals: name !== '-' });
  for (const p of problems) printStdout(`event ${p.event} ${p.rule}: ${p.says} (${EVENT_LOG_RULES[p.rule]})`);
  for (const key of undecided) printStdout(`The operations on ${key} have too many possible orders to check for linearizability.`);
  if (problems.length === 0) printStdout(`${lines} lines; every rule holds.`);
  return problems.length === 0 ? EXIT_CODES.done : EXIT_CODES.found;
}
