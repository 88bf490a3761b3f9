// Parses the command line and runs its command. The engine and each command are imported lazily, so that the help and the version
// need neither.
import '../protocols/register/definitions.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isatty } from 'node:tty';
import { pluralize, setCurrentNotation, type Notation } from '../base/index.ts';
import { isUserFacingError } from '../runtime/host/rejected-error.ts';
import { hasHelpFlag, UsageError } from './arguments.ts';
import { COMMAND_NAMES, COMMANDS, EXIT_CODES, type Command, type CommandName, type CommandOptions, type ExitCode } from './commands.ts';
import { formatCliHelp, formatCommandHelp, type CliInvocation } from './help.ts';
import { parseOptions } from './options.ts';
import { printStdout, printStderr } from './output.ts';
import { PACKAGE_ROOT } from './built-page.ts';
import { InterruptedError } from './interrupts.ts';
import { withStatusClock } from './status-line.ts';
import { clearRecordedInputs } from './input-protection.ts';
import { startWorkProtection, type OutputOptions } from './work-protection.ts';

/** A handler throws `UsageError` for an invalid combination of options, before it reads or writes a file. */
type CommandHandler<Name extends CommandName> = (options: CommandOptions<Name>) => Promise<ExitCode>;

const COMMAND_LOADERS: { readonly [Name in CommandName]: () => Promise<CommandHandler<Name>> } = {
  lab: async () => (await import('./lab-command.ts')).labCommand,
  site: async () => (await import('./site-command.ts')).siteCommand,
  run: async () => (await import('./run-command.ts')).runCommand,
  verify: async () => (await import('./trace-commands.ts')).verifyCommand,
  export: async () => (await import('./export-command.ts')).exportCommand,
  show: async () => (await import('./trace-commands.ts')).showCommand,
  explore: async () => (await import('./explore-command.ts')).exploreCommand,
  table: async () => (await import('./table-command.ts')).tableCommand,
  grade: async () => (await import('./grade-command.ts')).gradeCommand,
  lesson: async () => (await import('./lesson-command.ts')).lessonCommand,
  move: async () => (await import('./trace-commands.ts')).moveCommand,
  check: async () => (await import('./check-command.ts')).checkCommand,
  test: async () => (await import('./test-command.ts')).testCommand,
  scenario: async () => (await import('./run-command.ts')).scenarioCommand,
  exam: async () => (await import('./exam-command.ts')).examCommand,
  handout: async () => (await import('./handout-command.ts')).handoutCommand,
};

/** Runs the command given in `process.argv` and sets the exit code. */
export async function runCommandLine(invocation: CliInvocation): Promise<void> {
  process.stdout.on('error', () => process.exit(EXIT_CODES.success)); // The reader closed the pipe, as `| head` does.
  process.exitCode = await main(process.argv.slice(2), invocation);
}

/** Runs one command and returns its exit code. */
export async function main(args: readonly string[], invocation: CliInvocation): Promise<ExitCode> {
  const [firstArg, ...rest] = args;
  const name = COMMAND_NAMES.find((each) => each === (firstArg === 'help' ? rest[0] : firstArg));
  if (hasHelpFlag(args) || firstArg === 'help' || (firstArg === undefined && invocation !== 'synod')) {
    printStdout(name === undefined ? formatCliHelp(invocation) : await formatCommandHelp(name, invocation));
    return EXIT_CODES.success;
  }
  if (firstArg === '--version') {
    printStdout((JSON.parse(readFileSync(join(PACKAGE_ROOT, 'package.json'), 'utf8')) as { readonly version: string }).version);
    return EXIT_CODES.success;
  }
  // When installed, `synod` without a command opens the web app.
  if (invocation === 'synod' && (firstArg === undefined || firstArg.startsWith('--'))) return main(['lab', ...args], invocation);
  try {
    if (name === undefined) throw new UsageError(`${firstArg} is not a command; expected one of ${COMMAND_NAMES.join(', ')}.`);
    return await runCommand(name, rest);
  } catch (error) {
    return reportError(error, name === undefined ? invocation : `${invocation} ${name}`);
  }
}

async function runCommand<Name extends CommandName>(name: Name, args: readonly string[]): Promise<ExitCode> {
  const options: CommandOptions<Name> = parseOptions<(typeof COMMANDS)[Name]['options']>(name, COMMANDS[name].options, args);
  const { files } = options;
  const { fileCount: [min, max] = [1, 1] }: Command = COMMANDS[name];
  if (files.length < min || files.length > max)
    throw new UsageError(
      `${name} has ${pluralize(files.length, 'file')}; expected ${min}${max === Infinity ? ' or more' : max > min ? ` or ${max}` : ''}.`,
    );
  if (files.filter((file) => file === '-').length > 1) throw new UsageError('Standard input is named twice, but can be read only once.');
  await import('../protocols/register/all.ts');
  const handler = await COMMAND_LOADERS[name]();
  clearRecordedInputs();
  startWorkProtection(options as OutputOptions);
  setCurrentNotation(('notation' in options && (options.notation as Notation | null)) || {});
  const run = (): Promise<ExitCode> => handler(options).finally(() => setCurrentNotation({}));
  // The clock would overwrite what the user types.
  const isTyping = files.includes('-') && isatty(0);
  const showsProgress = 'progress' in options && (options.progress === true || process.stderr.isTTY) && !isTyping;
  return showsProgress ? withStatusClock(name, run) : run();
}

function reportError(error: unknown, command: string): ExitCode {
  if (error instanceof UsageError) {
    printStderr(`${error.message}\nFor usage, run ${command} --help.`);
    return EXIT_CODES.usageError;
  }
  if (!(isUserFacingError(error) || error instanceof InterruptedError)) {
    printStderr(`Internal error (a bug in Synod). ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    return EXIT_CODES.internalError;
  }
  printStderr(error.message);
  return isUserFacingError(error) ? EXIT_CODES.fileError : error.cause === 'SIGTERM' ? EXIT_CODES.terminated : EXIT_CODES.interrupted;
}
