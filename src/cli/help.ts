// Command definitions, from which the CLI help is generated. docs/reference/cli.md is the full reference.
import { DEFAULT_STATES, FAULT_WORDS, type Fault } from '../core/search/bounds.ts';
import { HANDOUTS } from '../features/handouts/model/handouts.ts';
import { EXPORTS } from '../core/trace/exports/formats.ts';

/** The command prefix shown in the help: for a checkout, or for the installed package. */
export type CalledAs = 'npm run synod --' | 'synod';

/** Default port of `synod lab`, used if it is free. */
export const LAB_PORT = 7966;

export const EXIT = { done: 0, found: 1, usage: 2, refused: 3, broken: 70, interrupted: 130, terminated: 143 } as const;
export type Exit = (typeof EXIT)[keyof typeof EXIT];

/** Export format for a standalone page that plays the run. */
export const HTML = 'html';
/** Export format for an image of the cluster at one event. */
export const SVG = 'svg';
/** Export format for a lesson generated from the run's bookmarks. */
export const LESSON = 'lesson';
export const FORMATS = [...EXPORTS.map((e) => e.id), SVG, HTML, LESSON] as const;
export const KINDS: readonly string[] = HANDOUTS.map((h) => h.id);
const PICTURE = 'The cluster and its log at one moment, for a slide or a page.';
const STOPS = 'A lesson’s text, with a stop for each bookmark (docs/reference/lessons.md).';
const PAGE = 'A page in one file that plays the run anywhere, with no network.';

/** Maps each `explore` option to the bound that it sets. */
export const BOUNDS = {
  '--timeouts': 'candidacies',
  '--crashes': 'crashes',
  '--commands': 'commands',
  '--retries': 'retries',
  '--copies': 'copies',
  '--timers': 'timers',
  '--waits': 'waits',
  '--slots': 'slots',
  '--states': 'states',
} as const satisfies Readonly<Record<string, Fault | 'slots' | 'states'>>;
export type BoundName = keyof typeof BOUNDS;
const BOUND_NAMES = Object.keys(BOUNDS) as readonly BoundName[];

export interface Command {
  /** Arguments shown after the command name. */
  readonly usage: string;
  readonly does: string;
  /** Minimum and maximum number of file arguments. */
  readonly files: readonly [number, number];
  readonly options: readonly OptionName[];
  /** Placeholders in `usage` that the help explains. */
  readonly words: readonly Word[];
  /** Describes when the command exits with 1. */
  readonly found: string;
}

export type OptionName =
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
  | BoundName;
type Word = 'SCENARIO' | 'TRACE' | 'CHALLENGE' | 'EVENTS' | 'FORMAT' | 'KIND' | 'LESSON';

export const COMMANDS = {
  lab: {
    usage: '[--port N] [--no-open]',
    does: 'serve the laboratory on this machine, and open it in the browser',
    files: [0, 0],
    options: ['--port', '--no-open'],
    words: [],
    found: 'never',
  },
  run: {
    usage: 'SCENARIO [--seed N] [--until T] [--out FILE]',
    does: 'execute a scenario and write its trace',
    files: [1, 1],
    options: ['--seed', '--until', '--out', '--progress'],
    words: ['SCENARIO'],
    found: 'an invariant does not hold; the trace is written all the same',
  },
  verify: {
    usage: 'TRACE…',
    does: 'execute traces again and compare their digests',
    files: [1, Infinity],
    options: ['--progress'],
    words: ['TRACE'],
    found: 'the digests of a trace differ',
  },
  export: {
    usage: 'TRACE --format FORMAT [--branch B] [--every T] [--event N] [--out FILE]',
    does: 'write what another tool opens',
    files: [1, 1],
    options: ['--format', '--branch', '--every', '--event', '--out', '--progress'],
    words: ['TRACE', 'FORMAT'],
    found: 'never',
  },
  show: {
    usage: 'TRACE [--events] [--branch B] [--out FILE]',
    does: 'a summary, or every event in a sentence',
    files: [1, 1],
    options: ['--events', '--branch', '--out', '--progress'],
    words: ['TRACE'],
    found: 'an invariant does not hold in the run, or its digests differ',
  },
  explore: {
    usage: 'SCENARIO [--timeouts N] [--crashes N] … [--can CONDITION] [--events] [--out FILE]',
    does: 'try every order of what can still happen after the scenario, within bounds',
    files: [1, 1],
    options: ['--event', ...BOUND_NAMES, '--can', '--events', '--json', '--out', '--progress'],
    words: ['SCENARIO'],
    found: 'a check can fail',
  },
  grade: {
    usage: 'CHALLENGE TRACE… [--json]',
    does: 'judge traces by a challenge: a table, and JSON; a folder or a ZIP is all the traces in it',
    files: [2, Infinity],
    options: ['--json', '--progress'],
    words: ['CHALLENGE', 'TRACE', 'SCENARIO'],
    found: 'a trace does not reach every goal, or cannot be judged; the others are',
  },
  lesson: {
    usage: 'LESSON…',
    does: 'check lessons: their text, and their runs up to each stop',
    files: [1, Infinity],
    options: [],
    words: ['LESSON'],
    found: 'a lesson has mistakes',
  },
  move: {
    usage: 'TRACE [--out FILE]',
    does: 'execute a trace of an earlier engine by today’s rules, write that trace, and say what changes',
    files: [1, 1],
    options: ['--out', '--progress'],
    words: ['TRACE'],
    found: 'never',
  },
  check: {
    usage: 'EVENTS',
    does: 'check event lines, of Synod or of any other system, by what stands in them alone',
    files: [1, 1],
    options: ['--progress'],
    words: ['EVENTS'],
    found: 'a rule of safety does not hold',
  },
  scenario: {
    usage: 'SCENARIO [--json] [--out FILE]',
    does: 'write a scenario as text, or as JSON',
    files: [1, 1],
    options: ['--json', '--out'],
    words: ['SCENARIO'],
    found: 'never',
  },
  handout: {
    usage: 'KIND [LESSON …] [--out FILE]',
    does: 'write the questions of lessons for Moodle, a worksheet, or notes for the teacher',
    files: [1, Infinity],
    options: ['--out', '--progress'],
    words: ['KIND', 'LESSON'],
    found: 'never',
  },
} as const satisfies Readonly<Record<string, Command>>;
export type CommandName = keyof typeof COMMANDS;
export const COMMAND_NAMES = Object.keys(COMMANDS) as readonly CommandName[];

const WORDS: Readonly<Record<Word, string>> = {
  SCENARIO: `a scenario’s file, text or JSON (docs/reference/scenarios.md), world:ID for a ready world (world:? names them), or - for standard input`,
  TRACE: `a trace’s file (docs/reference/trace-format.md), a SCENARIO as the run that it opens with, or - for standard input`,
  CHALLENGE: `an assignment that the page made, or a file with the lines: title …, from SCENARIO, goal CONDITION (one
             or more; docs/reference/scenarios.md, Conditions), by T (virtual time, if there is a limit). Lines that begin with # say nothing`,
  EVENTS: `event lines (docs/reference/event-lines.md), of any length, or - for standard input`,
  FORMAT: FORMATS.join(', '),
  KIND: KINDS.join(', '),
  LESSON: `a lesson’s text (docs/reference/lessons.md), or - for standard input; for a handout also a lesson’s name, such as leader-dies, and without any all of them`,
};

function boundHelp(): Readonly<Record<BoundName, string>> {
  const say = (name: BoundName): string => {
    const of = BOUNDS[name];
    if (of === 'slots')
      return 'no history goes on where something stands in a slot above N; otherwise the last slot in use (Raft: one more for each election)';
    return of === 'states' ? `stop at N states (${DEFAULT_STATES})` : `up to N times: ${FAULT_WORDS[of].does}`;
  };
  return Object.fromEntries(BOUND_NAMES.map((n) => [n, `${`${n} N`.padEnd(13)} ${say(n)}`])) as Record<BoundName, string>;
}

const OPTIONS: Readonly<Record<OptionName, string>> = {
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

const codes = (found: string, lasts = false): string =>
  `Exit codes
  0    ${lasts ? 'ended, by Ctrl-C' : 'done, and nothing is wrong'}
${found === 'never' ? '' : `  1    ${found}\n`}  2    the command line was not understood
  3    a file could not be read or written, or is not what it should be
  70   Synod itself failed, which is a bug; what it says of it goes to standard error${lasts ? '' : INTERRUPTED}`;

const listed = (words: readonly Word[]): string => words.map((w) => `  ${w.padEnd(9)}  ${WORDS[w]}`).join('\n');

export function helpOf(name: CommandName, calledAs: CalledAs): string {
  const { usage, does, options, words, found }: Command = COMMANDS[name];
  const known = options.length === 0 ? [] : [options.map((o) => `  ${OPTIONS[o]}`).join('\n'), ''];
  const formats =
    name === 'export'
      ? [
          [...EXPORTS, { id: SVG, sentence: PICTURE }, { id: HTML, sentence: PAGE }, { id: LESSON, sentence: STOPS }]
            .map((e) => `  ${e.id.padEnd(9)}  ${e.sentence}`)
            .join('\n'),
          '',
        ]
      : [];
  const explained = words.length === 0 ? [] : [listed(words), ''];
  return [`${calledAs} ${name} ${usage}`, `  ${does}`, '', ...explained, ...formats, ...known, codes(found, name === 'lab')].join('\n');
}

export const help = (calledAs: CalledAs): string =>
  [
    ...(calledAs === 'synod' ? ['synod', '      open the laboratory: the same as synod lab', ''] : []),
    `${calledAs} COMMAND …`,
    '',
    ...COMMAND_NAMES.map((name) => `  ${name} ${COMMANDS[name].usage}\n      ${COMMANDS[name].does}`),
    '',
    listed(['SCENARIO', 'TRACE', 'CHALLENGE', 'EVENTS', 'FORMAT', 'KIND', 'LESSON']),
    '',
    ...Object.values(OPTIONS).map((text) => `  ${text}`),
    '  --help        or -h: this, or the help of one command',
    '  --version     which Synod this is',
    '',
    '  A value follows its option after a space or an equals sign: --seed 3, --seed=3. Arguments after -- are file names.',
    '',
    codes('something is: digests differ, a goal is not reached, a rule or an invariant does not hold, a lesson has mistakes'),
  ].join('\n');
