// Dispatches CLI commands. Each command is imported lazily to keep startup fast.
import { legible } from '../core/trace/legible.ts';
import { isRefused } from '../runtime/host/refused.ts';
import { readCommandLine, EXIT, type Exit, type Options } from './command-line.ts';
import type { CalledAs, CommandName } from './help.ts';
import { print, say } from './output.ts';
import { Interrupted } from './pace.ts';

type Run = (o: Options) => Promise<Exit>;

const COMMANDS: Readonly<Record<CommandName, () => Promise<Run>>> = {
  lab: async () => (await import('./lab-command.ts')).labCommand,
  run: async () => (await import('./run-command.ts')).runCommand,
  verify: async () => (await import('./verdicts.ts')).verifyCommand,
  export: async () => (await import('./export-command.ts')).exportCommand,
  show: async () => (await import('./verdicts.ts')).showCommand,
  explore: async () => (await import('./explore-command.ts')).exploreCommand,
  grade: async () => (await import('./grade-command.ts')).gradeCommand,
  lesson: async () => (await import('./lesson-command.ts')).lessonCommand,
  move: async () => (await import('./move-command.ts')).moveCommand,
  check: async () => (await import('./check-command.ts')).checkCommand,
  scenario: async () => (await import('./run-command.ts')).scenarioCommand,
  handout: async () => (await import('./handout-command.ts')).handoutCommand,
};

/** Runs the command given in `process.argv` and sets the exit code. */
export async function commandLine(calledAs: CalledAs): Promise<void> {
  process.stdout.on('error', () => process.exit(EXIT.done)); // The reader closed the pipe, as `| head` does.
  process.exitCode = await main(process.argv.slice(2), calledAs);
}

/** Runs one command and returns its exit code. */
export async function main(args: readonly string[], calledAs: CalledAs): Promise<Exit> {
  const understood = readCommandLine(args, calledAs);
  if (understood.kind === 'say') {
    print(understood.text);
    return EXIT.done;
  }
  if (understood.kind === 'wrong') {
    say(`${understood.why}\n${calledAs} ${understood.see} lists what there is.`);
    return EXIT.usage;
  }
  try {
    const run = await COMMANDS[understood.options.command]();
    return await run(understood.options);
  } catch (error) {
    if (!(isRefused(error) || error instanceof Interrupted)) {
      say(`Synod failed, which is a bug. ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
      return EXIT.broken;
    }
    say(legible(error.message));
    return isRefused(error) ? EXIT.refused : error.signal === 'SIGTERM' ? EXIT.terminated : EXIT.interrupted;
  }
}
