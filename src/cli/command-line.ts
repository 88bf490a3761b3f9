// Parses command-line arguments into options, help text or a usage error.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readMicros } from '../core/scenario/words.ts';
import { asksForHelp, choiceValue, invalidValue, parseArguments, textValue, UsageError, type Option } from './arguments.ts';
import {
  COMMAND_NAMES,
  COMMANDS,
  FORMATS,
  help,
  helpOf,
  HTML,
  KINDS,
  LESSON,
  type BoundName,
  type CalledAs,
  type Command,
  type CommandName,
  type OptionName,
} from './help.ts';
import { TOP } from './top-folder.ts';

export { EXIT, HTML, LESSON, SVG, type Exit } from './help.ts';

export interface Options {
  readonly command: CommandName;
  readonly files: readonly string[];
  readonly seed: number | null;
  readonly until: number | null;
  readonly every: number;
  readonly event: number | null;
  readonly format: (typeof FORMATS)[number] | null;
  readonly out: string | null;
  readonly branch: string | null;
  readonly events: boolean;
  readonly json: boolean;
  readonly progress: boolean;
  readonly port: number | null;
  /** Whether to open the browser. */
  readonly browser: boolean;
  readonly can: string | null;
  /** Bounds for `explore`, keyed by option name. Contains only the options that were given. */
  readonly bounds: Readonly<Partial<Record<BoundName, number>>>;
}

/** A command to run, text to print, or a usage error. */
export type Understood =
  | { readonly kind: 'do'; readonly options: Options }
  | { readonly kind: 'say'; readonly text: string }
  | { readonly kind: 'wrong'; readonly why: string; readonly see: string };

export function readCommandLine(args: readonly string[], calledAs: CalledAs): Understood {
  const [word, ...rest] = args;
  const command = COMMAND_NAMES.find((c) => c === (word === 'help' ? rest[0] : word));
  if (asksForHelp(args) || word === 'help' || (word === undefined && calledAs !== 'synod'))
    return { kind: 'say', text: command === undefined ? help(calledAs) : helpOf(command, calledAs) };
  if (word === '--version') return { kind: 'say', text: version() };
  // When installed, `synod` without a command opens the lab.
  if (calledAs === 'synod' && (word === undefined || word.startsWith('--'))) return readCommandLine(['lab', ...args], calledAs);
  if (command === undefined)
    return { kind: 'wrong', why: `${word} is not a command; expected one of ${COMMAND_NAMES.join(', ')}.`, see: '--help' };
  try {
    return { kind: 'do', options: readOptions(command, rest) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { kind: 'wrong', why: error.message, see: `${command} --help` };
  }
}

const version = (): string => (JSON.parse(readFileSync(join(TOP, 'package.json'), 'utf8')) as { readonly version: string }).version;

/** Boolean flags and the options that they set. */
const FLAGS: Readonly<Partial<Record<OptionName, Partial<Options>>>> = {
  '--events': { events: true },
  '--json': { json: true },
  '--progress': { progress: true },
  '--no-open': { browser: false },
};

function readOptions(name: CommandName, args: readonly string[]): Options {
  const command: Command = COMMANDS[name];
  const given = parseArguments(args, {
    command: name,
    flags: command.options.filter((option) => option in FLAGS),
    values: command.options.filter((option) => !(option in FLAGS)),
    allowPositionals: true,
  });
  let options: Options = { ...NONE, command: name, files: given.positionals, bounds: {} };
  for (const option of given.options) options = { ...options, ...(FLAGS[option.name] ?? readValue(option, options)) };
  const problem = misfit(options, command);
  if (problem !== null) throw new UsageError(problem);
  return options;
}

const NONE: Omit<Options, 'command' | 'files' | 'bounds'> = {
  seed: null,
  until: null,
  every: 100_000,
  event: null,
  format: null,
  out: null,
  branch: null,
  events: false,
  json: false,
  progress: false,
  port: null,
  browser: true,
  can: null,
};

function misfit({ command, files, format, branch }: Options, { files: [least, most] }: Command): string | null {
  if (command === 'handout' && !KINDS.includes(files[0] ?? ''))
    return `${files[0] ?? 'Nothing'} is no handout; expected one of ${KINDS.join(', ')}.`;
  if (files.length < least || files.length > most)
    return `${command} has ${files.length} ${files.length === 1 ? 'file' : 'files'}; expected ${least}${most > least ? ' or more' : ''}.`;
  if (files.filter((f) => f === '-').length > 1) return 'Standard input is named twice; it can be read once.';
  if (format === HTML && branch !== null) return '--branch is no option of html: the page has every branch.';
  if (format === LESSON && branch !== null) return '--branch is no option of lesson: its bookmarks are those of the current branch.';
  if (command === 'export' && format === null) return `export has no --format; expected one of ${FORMATS.join(', ')}.`;
  return null;
}

function readValue(option: Option<OptionName>, { bounds }: Options): Partial<Options> {
  switch (option.name) {
    case '--seed':
      return { seed: wholeNumber(option) };
    case '--event':
      return { event: wholeNumber(option) };
    case '--port':
      return { port: wholeNumber(option, 65_535) };
    case '--format':
      return { format: choiceValue(option, FORMATS) };
    case '--out':
      return { out: textValue(option, 'file') };
    case '--branch':
      return { branch: textValue(option, 'name') };
    case '--can':
      return { can: textValue(option, 'condition') };
    case '--until':
      return { until: duration(option, 0) };
    case '--every':
      return { every: duration(option, 1) };
    default:
      return { bounds: { ...bounds, [option.name]: wholeNumber(option) } };
  }
}

const wholeNumber = (option: Option, max = 999_999_999): number =>
  /^\d+$/.test(option.value ?? '') && Number(option.value) <= max
    ? Number(option.value)
    : invalidValue(option, `a whole number up to ${max}`);

function duration(option: Option, minMicros: number): number {
  const micros = readMicros(option.value ?? '');
  return micros !== null && micros >= minMicros ? micros : invalidValue(option, 'a time like 500ms or 2.5s');
}
