// Command definitions, from which the CLI help is generated. docs/reference/cli.md is the full reference.
import { DEFAULT_STATE_LIMIT, FAULT_LABELS, type ExplorerFault } from '../core/search/bounds.ts';
import { HANDOUT_FORMATS } from '../features/handouts/model/handouts.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/formats.ts';
import { textsOf } from '../protocols/catalog.ts';

/** The command prefix shown in the help: for a checkout, or for the installed package. */
export type CliInvocation = 'npm run synod --' | 'synod';

/** Default port of `synod lab`, used if it is free. */
export const LAB_PORT = 7966;

export const EXIT_CODES = { done: 0, found: 1, usage: 2, refused: 3, broken: 70, interrupted: 130, terminated: 143 } as const;
export type ExitCode = (typeof EXIT_CODES)[keyof typeof EXIT_CODES];

/** Export format for a standalone page that plays the run. */
export const HTML_FORMAT = 'html';
/** Export format for an image of the cluster at one event. */
export const SVG_FORMAT = 'svg';
/** Export format for a lesson generated from the run's bookmarks. */
export const LESSON_FORMAT = 'lesson';
export const CLI_EXPORT_FORMATS = [...EXPORT_FORMATS.map((e) => e.id), SVG_FORMAT, HTML_FORMAT, LESSON_FORMAT] as const;
export const HANDOUT_KINDS: readonly string[] = HANDOUT_FORMATS.map((h) => h.id);
const SVG_DESCRIPTION = 'The cluster and its log at one moment, for a slide or a page.';
const LESSON_DESCRIPTION = 'A lesson’s text, with a stop for each bookmark (docs/reference/lessons.md).';
const HTML_DESCRIPTION = 'A page in one file that plays the run anywhere, with no network.';

/** Maps each `explore` option to the bound that it sets. */
export const EXPLORE_BOUND_OPTIONS = {
  '--timeouts': 'candidacies',
  '--crashes': 'crashes',
  '--commands': 'commands',
  '--retries': 'retries',
  '--copies': 'copies',
  '--timers': 'timers',
  '--waits': 'waits',
  '--slots': 'slots',
  '--states': 'states',
} as const satisfies Readonly<Record<string, ExplorerFault | 'slots' | 'states'>>;
export type BoundOptionName = keyof typeof EXPLORE_BOUND_OPTIONS;
const BOUND_NAMES = Object.keys(EXPLORE_BOUND_OPTIONS) as readonly BoundOptionName[];

export interface CliCommandSpec {
  /** Arguments shown after the command name. */
  readonly usage: string;
  readonly description: string;
  /** Minimum and maximum number of file arguments. */
  readonly files: readonly [number, number];
  readonly options: readonly CliOptionName[];
  /** Placeholders in `usage` that the help explains. */
  readonly words: readonly UsagePlaceholder[];
  /** Describes when the command exits with 1. */
  readonly found: string;
}

export type CliOptionName =
  | '--port'
  | '--no-open'
  | '--seed'
  | '--until'
  | '--branch'
  | '--every'
  | '--event'
  | '--format'
  | '--out'
  | '--events'
  | '--json'
  | '--progress'
  | '--can'
  | BoundOptionName;
type UsagePlaceholder = 'SCENARIO' | 'TRACE' | 'CHALLENGE' | 'EVENTS' | 'FORMAT' | 'KIND' | 'LESSON';

export const CLI_COMMANDS = {
  lab: {
    usage: '[--port N] [--no-open]',
    description: 'serve the laboratory on this machine, and open it in the browser',
    files: [0, 0],
    options: ['--port', '--no-open'],
    words: [],
    found: 'never',
  },
  run: {
    usage: 'SCENARIO [--seed N] [--until T] [--out FILE]',
    description: 'execute a scenario and write its trace',
    files: [1, 1],
    options: ['--seed', '--until', '--out', '--progress'],
    words: ['SCENARIO'],
    found: 'an invariant does not hold; the trace is written all the same',
  },
  verify: {
    usage: 'TRACE…',
    description: 'execute traces again and compare their digests',
    files: [1, Infinity],
    options: ['--progress'],
    words: ['TRACE'],
    found: 'the digests of a trace differ',
  },
  export: {
    usage: 'TRACE --format FORMAT [--branch B] [--every T] [--event N] [--out FILE]',
    description: 'write what another tool opens',
    files: [1, 1],
    options: ['--format', '--branch', '--every', '--event', '--out', '--progress'],
    words: ['TRACE', 'FORMAT'],
    found: 'never',
  },
  show: {
    usage: 'TRACE [--events] [--branch B] [--out FILE]',
    description: 'a summary, or every event in a sentence',
    files: [1, 1],
    options: ['--events', '--branch', '--out', '--progress'],
    words: ['TRACE'],
    found: 'an invariant does not hold in the run, or its digests differ',
  },
  explore: {
    usage: 'SCENARIO [--timeouts N] [--crashes N] … [--can CONDITION] [--events] [--out FILE]',
    description: 'try every order of what can still happen after the scenario, within bounds',
    files: [1, 1],
    options: ['--event', ...BOUND_NAMES, '--can', '--events', '--json', '--out', '--progress'],
    words: ['SCENARIO'],
    found: 'a check can fail',
  },
  grade: {
    usage: 'CHALLENGE TRACE… [--json]',
    description: 'judge traces by a challenge: a table, and JSON; a folder or a ZIP is all the traces in it',
    files: [2, Infinity],
    options: ['--json', '--progress'],
    words: ['CHALLENGE', 'TRACE', 'SCENARIO'],
    found: 'a trace does not reach every goal, or cannot be judged; the others are',
  },
  lesson: {
    usage: 'LESSON…',
    description: 'check lessons: their text, and their runs up to each stop',
    files: [1, Infinity],
    options: [],
    words: ['LESSON'],
    found: 'a lesson has mistakes',
  },
  move: {
    usage: 'TRACE [--out FILE]',
    description: 'execute a trace of an earlier engine by today’s rules, write that trace, and say what changes',
    files: [1, 1],
    options: ['--out', '--progress'],
    words: ['TRACE'],
    found: 'never',
  },
  check: {
    usage: 'EVENTS',
    description: 'check event lines, of Synod or of any other system, by what stands in them alone',
    files: [1, 1],
    options: ['--progress'],
    words: ['EVENTS'],
    found: 'a rule of safety does not hold',
  },
  scenario: {
    usage: 'SCENARIO [--json] [--out FILE]',
    description: 'write a scenario as text, or as JSON',
    files: [1, 1],
    options: ['--json', '--out'],
    words: ['SCENARIO'],
    found: 'never',
  },
  handout: {
    usage: 'KIND [LESSON …] [--out FILE]',
    description: 'write the questions of lessons for Moodle, a worksheet, or notes for the teacher',
    files: [1, Infinity],
    options: ['--out', '--progress'],
    words: ['KIND', 'LESSON'],
    found: 'never',
  },
} as const satisfies Readonly<Record<string, CliCommandSpec>>;
export type CliCommandName = keyof typeof CLI_COMMANDS;
export const CLI_COMMAND_NAMES = Object.keys(CLI_COMMANDS) as readonly CliCommandName[];

const PLACEHOLDER_HELP: Readonly<Record<UsagePlaceholder, string>> = {
  SCENARIO: `a scenario’s file, text or JSON (docs/reference/scenarios.md), world:ID for a ready world (world:? names them), or - for standard input`,
  TRACE: `a trace’s file (docs/reference/trace-format.md), a SCENARIO as the run that it opens with, or - for standard input`,
  CHALLENGE: `an assignment that the page made, or a file with the lines: title …, from SCENARIO, goal CONDITION (one
             or more; docs/reference/scenarios.md, Conditions), by T (virtual time, if there is a limit). Lines that begin with # say nothing`,
  EVENTS: `event lines (docs/reference/event-lines.md), of any length, or - for standard input`,
  FORMAT: CLI_EXPORT_FORMATS.join(', '),
  KIND: HANDOUT_KINDS.join(', '),
  LESSON: `a lesson’s text (docs/reference/lessons.md), or - for standard input; for a handout also a lesson’s name, such as leader-dies, and without any all of them`,
};

function boundHelp(): Readonly<Record<BoundOptionName, string>> {
  const describeBound = (name: BoundOptionName): string => {
    const bound = EXPLORE_BOUND_OPTIONS[name];
    if (bound === 'slots')
      return 'no history goes on where something stands in a slot above N; otherwise the last slot in use (Raft: one more for each election)';
    return bound === 'states' ? `stop at N states (${DEFAULT_STATE_LIMIT})` : `up to N times: ${FAULT_LABELS[bound].describe(textsOf())}`;
  };
  return Object.fromEntries(BOUND_NAMES.map((n) => [n, `${`${n} N`.padEnd(13)} ${describeBound(n)}`])) as Record<BoundOptionName, string>;
}

const OPTION_HELP: Readonly<Record<CliOptionName, string>> = {
  '--port': `--port N      serve the laboratory there; ${LAB_PORT} otherwise, or where that is taken, any free port`,
  '--no-open': '--no-open     open no browser',
  '--seed': '--seed N      another seed than the scenario’s',
  '--until': '--until T     go on to this virtual time: 500ms, 2.5s',
  '--branch': '--branch B    this branch of the trace, by name or number; the current one otherwise',
  '--every': '--every T     the stretch of one line of csv (100ms)',
  '--event':
    '--event N     the moment of svg, or where explore begins: after so many events; the last one otherwise. Of html: where it opens',
  '--format': '--format F    in which form',
  '--out': '--out FILE    or -o FILE: write there, whole or not at all; standard output otherwise, or with -',
  '--events': '--events      every event, not only the landmarks; of explore, every step of each history',
  ...boundHelp(),
  '--can': '--can C       can this condition still come true? (docs/reference/scenarios.md, Conditions)',
  '--json': '--json        JSON alone: of grade without the table, of scenario its form in JSON, of explore the answer',
  '--progress': '--progress    say on standard error how far it is, though it is no terminal',
};

const INTERRUPTED = '\n  130  interrupted (Ctrl-C); 143: terminated. No file is left half written';

const formatExitCodes = (found: string, isServer = false): string =>
  `Exit codes
  0    ${isServer ? 'ended, by Ctrl-C' : 'done, and nothing is wrong'}
${found === 'never' ? '' : `  1    ${found}\n`}  2    the command line was not understood
  3    a file could not be read or written, or is not what it should be
  70   Synod itself failed, which is a bug; what it says of it goes to standard error${isServer ? '' : INTERRUPTED}`;

const formatPlaceholders = (words: readonly UsagePlaceholder[]): string =>
  words.map((w) => `  ${w.padEnd(9)}  ${PLACEHOLDER_HELP[w]}`).join('\n');

export function formatCommandHelp(name: CliCommandName, invocation: CliInvocation): string {
  const { usage, description, options, words, found }: CliCommandSpec = CLI_COMMANDS[name];
  const optionLines = options.length === 0 ? [] : [options.map((o) => `  ${OPTION_HELP[o]}`).join('\n'), ''];
  const formats =
    name === 'export'
      ? [
          [
            ...EXPORT_FORMATS,
            { id: SVG_FORMAT, sentence: SVG_DESCRIPTION },
            { id: HTML_FORMAT, sentence: HTML_DESCRIPTION },
            { id: LESSON_FORMAT, sentence: LESSON_DESCRIPTION },
          ]
            .map((e) => `  ${e.id.padEnd(9)}  ${e.sentence}`)
            .join('\n'),
          '',
        ]
      : [];
  const explained = words.length === 0 ? [] : [formatPlaceholders(words), ''];
  return [
    `${invocation} ${name} ${usage}`,
    `  ${description}`,
    '',
    ...explained,
    ...formats,
    ...optionLines,
    formatExitCodes(found, name === 'lab'),
  ].join('\n');
}

export const formatCliHelp = (invocation: CliInvocation): string =>
  [
    ...(invocation === 'synod' ? ['synod', '      open the laboratory: the same as synod lab', ''] : []),
    `${invocation} COMMAND …`,
    '',
    ...CLI_COMMAND_NAMES.map((name) => `  ${name} ${CLI_COMMANDS[name].usage}\n      ${CLI_COMMANDS[name].description}`),
    '',
    formatPlaceholders(['SCENARIO', 'TRACE', 'CHALLENGE', 'EVENTS', 'FORMAT', 'KIND', 'LESSON']),
    '',
    ...Object.values(OPTION_HELP).map((text) => `  ${text}`),
    '  --help        or -h: this, or the help of one command',
    '  --version     which Synod this is',
    '',
    '  A value follows its option after a space or an equals sign: --seed 3, --seed=3. Arguments after -- are file names.',
    '',
    formatExitCodes('something is: digests differ, a goal is not reached, a rule or an invariant does not hold, a lesson has mistakes'),
  ].join('\n');
