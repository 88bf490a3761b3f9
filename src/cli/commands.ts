// The commands with their options. Parsing, option types and help are derived from this table. docs/reference/cli.md is the full reference.
import { parseNotation, type Notation } from '../base/index.ts';
import { BOARD_VIEWS } from '../core/history/run-annotations.ts';
import { MAX_FIGURE_SLOTS } from '../core/print/figure-style.ts';
import { MAX_POINTS, parsePoints } from '../core/scenario/points.ts';
import { DEFAULT_STATE_LIMIT, MODEL_CHECKER_FAULT_LABELS, type ModelCheckerFault } from '../addons/verification/model/search/bounds.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/formats.ts';
import { DEFAULT_EXAM, EXAM_FORMATS, MAX_EXAM_VARIANTS } from '../addons/classroom/exam/model/exam-request.ts';
import { QUESTION_EDITION } from '../addons/classroom/exam/model/question.ts';
import { LEGACY_ENCODING_NAMES } from '../addons/classroom/homework/gradebook/legacy-encodings.ts';
import { termsOf } from '../core/sim/protocol/protocol-catalog.ts';
import { parseRangeOption, throwInvalidValue, UsageError, type ParsedOption } from './arguments.ts';
import {
  choiceOption,
  countOption,
  durationOption,
  flagOption,
  integerOption,
  option,
  repeatable,
  textOption,
  withDefault,
  type Option,
  type OptionTable,
  type OptionValues,
} from './options.ts';
import { PROTOCOL_NAMES } from '../core/sim/protocol/protocol-registry.ts';
import { TEXT_READERS } from '../addons/tables/model/text-reader.ts';

export const EXIT_CODES = {
  success: 0,
  problemFound: 1,
  usageError: 2,
  fileError: 3,
  undecided: 4,
  internalError: 70,
  interrupted: 130,
  terminated: 143,
} as const;
export type ExitCode = (typeof EXIT_CODES)[keyof typeof EXIT_CODES];

export interface Command {
  /** The arguments and the required options, which the help shows after the command's name. */
  readonly usage: string;
  /** One line in the list of commands. */
  readonly description: string;
  /** Each example is what follows the command's name. `help.test.ts` runs them. */
  readonly examples: readonly [string, ...string[]];
  /** The minimum and maximum number of positional arguments. The default is exactly one. */
  readonly fileCount?: readonly [number, number];
  readonly options: OptionTable;
  /** When the command exits with `problemFound`. Omitted if it never does. */
  readonly problem?: string;
  /** When the command exits with `undecided`. Omitted if it never does. */
  readonly undecided?: string;
}

/** Default port of `synod lab`, used if it is free. */
export const DEFAULT_PORT = 7966;

export const CLI_EXPORT_FORMATS = [
  ...EXPORT_FORMATS,
  { id: 'svg', sentence: 'A slide of the cluster and its log at one event, or with --figure, a black-and-white figure.' },
  { id: 'pdf', sentence: 'A black-and-white figure of one event, with searchable text.' },
  { id: 'tikz', sentence: 'A black-and-white figure of one event, as LaTeX source.' },
  { id: 'slides', sentence: 'A PDF with one slide for each step of the lecture. Also accepts a lecture file.' },
  { id: 'html', sentence: 'A web page that opens the run offline. Also accepts a lecture file, an assignment or a lesson.' },
  { id: 'lesson', sentence: 'A lesson with one step for each step of the run’s lecture (docs/reference/lessons.md).' },
] as const;
export const CLI_EXPORT_FORMAT_IDS = CLI_EXPORT_FORMATS.map(({ id }) => id);

// Options that several commands take.
const branch = textOption('B', 'name', 'the branch, by name or number (default: the current branch)');
const paper = withDefault('a4', choiceOption('P', ['a4', 'letter'], 'the paper size of pdf and latex: a4 or letter'));
const out = textOption('FILE', 'file', 'write the output to FILE (default, or -: standard output)');
const force = flagOption('replace an input, an exam, an answer key, a backup, a lecture file, or a run with lecture steps or notes');
const notation = option('LINE', parseNotationOption, 'the course’s notation, such as "names=S1 ballots=2.5" (docs/reference/notation.md)');
const progress = flagOption('report progress on standard error even if it is not a terminal');

export const FIGURE_OPTIONS = {
  figure: withDefault('log', choiceOption('VIEW', BOARD_VIEWS, `the content of a figure or of slides: ${BOARD_VIEWS.join(', ')}`)),
  question: flagOption('leave the answers out of a figure or of slides, which then stop at the first question'),
  title: flagOption('print the run’s title above a figure'),
  caption: flagOption('print an explanation below a figure'),
  logSlots: option('R', parseSlotRange, 'the slots of a figure’s log, such as 5..12'),
};

const faultBound = (fault: ModelCheckerFault): Option<number | null> => ({
  ...integerOption(''),
  get description(): string {
    return `up to N times: ${MODEL_CHECKER_FAULT_LABELS[fault].describe(termsOf())}`;
  },
});

/** Each option sets the model checker's bound of the same name, except that `timeouts` sets `candidacies`. */
export const BOUND_OPTIONS = {
  timeouts: faultBound('candidacies'),
  crashes: faultBound('crashes'),
  commands: faultBound('commands'),
  reads: faultBound('reads'),
  changes: faultBound('changes'),
  retries: faultBound('retries'),
  copies: faultBound('copies'),
  timers: faultBound('timers'),
  waits: faultBound('waits'),
  slots: integerOption(
    'end an execution when it uses a slot above N (default: the last slot in use, plus the slots that elections and membership changes need, raised if it may hide an answer)',
  ),
  states: integerOption(`stop after N states (default: ${DEFAULT_STATE_LIMIT})`),
};

const grade = (description: string): Option<number | null> =>
  option('N', (given) => parsePoints(given.value ?? '') || throwInvalidValue(given, `a number above 0, up to ${MAX_POINTS}`), description);

/** The options that apply only when `synod grade` fills in a gradebook. */
export const FILL_OPTIONS = {
  column: textOption(
    'H',
    'header',
    'the header of the gradebook column to fill in, or new (default: the column named like the assignment)',
  ),
  feedbackColumn: textOption('H', 'header', 'the header of the gradebook column for the comments, or none'),
  maxGrade: grade('the grade for full points, if the gradebook does not state it (required then, except for a new column)'),
  scaleTo: grade('a grade for full points that is below the maximum in the gradebook'),
  decimal: choiceOption(
    'D',
    ['point', 'comma'],
    'write grades with a decimal point or comma (default: as in the gradebook; a new Moodle column always gets a point)',
  ),
  locked: textOption('W', 'text', 'the word in a Moodle worksheet that says that a grade cannot be changed, or none'),
  replace: flagOption('replace grades and feedback that the gradebook already has'),
};

export const COMMANDS = {
  lab: {
    usage: '',
    description: 'serve the laboratory locally and open it in a browser',
    examples: ['--port 8080 --no-open'],
    fileCount: [0, 0],
    options: {
      port: integerOption(`the port to listen on (default: ${DEFAULT_PORT}, or any free port if ${DEFAULT_PORT} is in use)`, 65_535),
      noOpen: flagOption('do not open a browser'),
      site: textOption('FOLDER', 'folder', 'serve a folder that the command site has written'),
    },
  },
  run: {
    usage: 'SCENARIO',
    description: 'run a scenario and write its trace (a run file)',
    examples: ['world:leader-dies --until 2s --out run.synod'],
    options: {
      seed: integerOption('override the scenario’s seed'),
      until: durationOption('run until this virtual time, such as 500ms or 2.5s'),
      notation,
      out,
      force,
      progress,
    },
    problem: 'an invariant is violated (the trace is still written)',
  },
  show: {
    usage: 'RUN',
    description: 'print a summary of a run, its steps, or every event',
    examples: ['world:leader-dies --steps', 'run.synod --events'],
    options: {
      events: flagOption('print every event, not only the notable events'),
      steps: flagOption('print the run’s steps, as the guided view explains them'),
      json: flagOption('with --steps: print the steps and their claims as JSON'),
      branch,
      notation,
      out,
      force,
      progress,
    },
    problem: 'an invariant is violated, or the digests differ',
  },
  export: {
    usage: 'RUN --format FORMAT',
    description: 'convert a run to slides, a figure, a web page or a data file',
    examples: ['run.synod --format pdf --out log.pdf', 'world:leader-dies --format mermaid'],
    options: {
      format: choiceOption('FORMAT', CLI_EXPORT_FORMAT_IDS, 'one of the formats above'),
      branch,
      every: withDefault('100ms', durationOption('the interval covered by each csv row', 1)),
      event: integerOption('the event that an image shows (default: the last event), or at which html opens'),
      stepIndex: integerOption('the step of that event that an image shows, counted from 0 (default: 0)'),
      substep: integerOption('the substep of that step, counted from 1 (default: the whole step)'),
      ...FIGURE_OPTIONS,
      notation,
      answers: flagOption('include the answers in slides; slides with a question need this option or --question'),
      teacherCopy: flagOption('include private notes (html, lesson) and the work on an assignment'),
      regex: textOption(
        'R',
        'regular expression',
        'svg of a ShiViz log: the regular expression for one event, with the groups host, clock and event',
      ),
      delimiter: textOption('R', 'regular expression', 'svg of a ShiViz log: the regular expression that separates executions'),
      execution: textOption('E', 'name', 'svg of a ShiViz log: the execution to draw, by name or number (default: the first)'),
      out,
      force,
      progress,
    },
  },
  scenario: {
    usage: 'SCENARIO',
    description: 'convert a scenario to text or JSON',
    examples: ['world:leader-dies --out failover.txt'],
    options: { json: flagOption('write JSON instead of text'), out, force, progress },
  },
  table: {
    usage: 'TABLE',
    description: 'decide whether a table of logs or a sequence diagram is possible',
    examples: ['logs.csv --protocol raft', 'run.synod --event 60'],
    options: {
      readAs: choiceOption(
        'R',
        TEXT_READERS,
        'read the text as a table (of logs), rows (of messages) or a sequence, instead of choosing from its content',
      ),
      protocol: choiceOption('P', PROTOCOL_NAMES, `${PROTOCOL_NAMES.join(' or ')}, if the table fits both`),
      event: integerOption('use a trace’s logs after event N (default: the last event)'),
      branch,
      notation,
      json: flagOption('print the table and the answers as JSON'),
      progress,
    },
    problem: 'the table or diagram is impossible',
    undecided: 'it is undecided whether the table or diagram is possible',
  },
  test: {
    usage: 'RULES',
    description: 'check a JavaScript file of Paxos rules for mistakes',
    examples: ['rules.js --run harm.synod'],
    options: {
      json: flagOption('print the report as JSON'),
      run: textOption('FILE', 'file', 'write the trace of a run that shows the harm of a finding to FILE'),
      force,
      progress,
    },
    problem: 'a function violates a property, or a call fails',
  },
  explore: {
    usage: 'SCENARIO',
    description: 'model-check every order of events after a scenario, within bounds',
    examples: ['scenario.txt --timeouts 1 --crashes 0'],
    options: {
      event: integerOption('start after event N (default: the end of the scenario)'),
      ...BOUND_OPTIONS,
      can: textOption('C', 'condition', 'check whether condition C is reachable (docs/reference/scenarios.md, Conditions)'),
      events: flagOption('print the steps of each result’s shortest execution'),
      json: flagOption('print the results as JSON'),
      out: textOption('FILE', 'file', 'write the executions to FILE as the branches of a trace'),
      scenario: textOption('FILE', 'file', 'write the execution that violates an invariant to FILE as a scenario'),
      force,
      progress,
    },
    problem: 'an invariant can be violated',
  },
  check: {
    usage: 'EVENTS',
    description: 'check event lines for safety, or a history for linearizability',
    examples: ['history.edn'],
    options: {
      initial: textOption('V', 'value', 'the value of every key at the start of a client history, in EDN (default: absent)'),
      ignoreNilReads: flagOption('accept a read of nil in any state, as Knossos does'),
      progress,
    },
    problem: 'a safety rule is violated, or the history is not linearizable',
    undecided: 'it is undecided whether the clients’ operations are linearizable',
  },
  verify: {
    usage: 'TRACE…',
    description: 'replay traces or lecture files and compare their digests',
    examples: ['run.synod'],
    fileCount: [1, Infinity],
    options: { progress },
    problem: 'the digests of a trace differ',
  },
  move: {
    usage: 'TRACE',
    description: 'replay an older trace on the current engine, as a new trace',
    examples: ['run.synod --out new.synod'],
    options: { out, force, progress },
  },
  lesson: {
    usage: 'LESSON…',
    description: 'validate lessons and run their scenarios up to each step',
    examples: ['lesson.md'],
    fileCount: [1, Infinity],
    options: { progress },
    problem: 'a lesson has errors',
  },
  handout: {
    usage: 'KIND [SOURCE…]',
    description: 'generate a handout, teacher’s notes or Moodle questions',
    examples: ['worksheet leader-dies --out handout.html'],
    fileCount: [0, Infinity], // The command reports a missing KIND itself, and lists the kinds.
    options: {
      format: choiceOption('F', ['html', 'pdf', 'latex'], 'the format of a worksheet: html (default), pdf or latex'),
      paper,
      onePerPage: flagOption('start a new page after each question of a worksheet'),
      out,
      force,
      progress,
    },
  },
  exam: {
    usage: '[QUESTION…]',
    description: 'generate variants of an exam, with a separate answer key',
    examples: ['raft:elected --edition 3 --seed 1 --out quiz.pdf'],
    fileCount: [0, Infinity],
    options: {
      variants: withDefault(`${DEFAULT_EXAM.variants}`, countOption('the number of variants of an exam', MAX_EXAM_VARIANTS)),
      edition: integerOption(`the edition that the answer key names, required with --seed; only ${QUESTION_EDITION} is available`),
      heading: withDefault(DEFAULT_EXAM.title, textOption('T', 'text', 'the title of an exam')),
      key: textOption('FILE', 'file', 'the file for the answer key (default: the name of --out with -key before its extension)'),
      duplex: flagOption('add blank pages so that every variant starts on a new sheet'),
      seed: integerOption('with --edition, generate the same exam again (default: a random seed, which is printed)'),
      format: choiceOption(
        'F',
        EXAM_FORMATS,
        'pdf, latex or moodle (default: latex if --out ends in .tex, moodle for .xml, and otherwise pdf)',
      ),
      notation,
      paper,
      out: textOption('FILE', 'file', 'write the exam to FILE; required for pdf (default: standard output)'),
      force,
      progress,
    },
  },
  grade: {
    usage: 'ASSIGNMENT SUBMISSION…',
    description: 'grade students’ submissions, and fill in a gradebook',
    examples: ['assignment.txt submissions'],
    fileCount: [2, Infinity],
    options: {
      json: flagOption('print only the JSON, without the table'),
      out: textOption('FILE', 'file', 'write the gradebook to FILE as CSV, with the grades filled in'),
      force,
      marks: textOption('CSV', 'file', 'marks and comments for the written answers, in the CSV that Grade submissions saves'),
      gradebook: textOption('CSV', 'file', 'a Moodle or Canvas export (or .xlsx) to fill in, which also verifies student IDs'),
      ...FILL_OPTIONS,
      match: repeatable(
        option('SUBMISSION=STUDENT', parseMatch, 'assign a submission to a name, ID or email address in the gradebook, or to none'),
      ),
      nameColumn: repeatable(textOption('H', 'header', 'a column of a Moodle gradebook that holds the name, or a part of it')),
      encoding: choiceOption('E', LEGACY_ENCODING_NAMES, 'the encoding of CSV files that are not UTF-8, such as windows-1251'),
      progress,
    },
    problem: 'a submission misses a goal or cannot be graded (the others are still graded)',
    undecided: 'a submission must be marked by hand, and all others pass',
  },
  site: {
    usage: '[COURSE]',
    description: 'write the laboratory and a course as a static web site',
    examples: ['course --out site'],
    fileCount: [0, 1],
    options: {
      out: textOption('FOLDER', 'folder', 'a new or empty folder, or an earlier site (default: only validate the course)'),
      progress,
    },
    problem: 'the course has no list, or a listed file is invalid or private (nothing is written)',
  },
} as const satisfies Readonly<Record<string, Command>>;

export type CommandName = keyof typeof COMMANDS;
export const COMMAND_NAMES = Object.keys(COMMANDS) as readonly CommandName[];
export type CommandOptions<Name extends CommandName> = OptionValues<(typeof COMMANDS)[Name]['options']>;

function parseNotationOption(given: ParsedOption): Notation {
  const parsed = parseNotation(given.value ?? '');
  if (!parsed.ok) throw new UsageError(`${given.name}: ${parsed.error}`);
  return parsed.value;
}

function parseSlotRange(given: ParsedOption): { readonly first: number; readonly last: number } {
  const { first, last } = parseRangeOption(given);
  if (first >= 1 && last >= first && last - first < MAX_FIGURE_SLOTS) return { first, last };
  return throwInvalidValue(given, `a range of 1 to ${MAX_FIGURE_SLOTS} slots, like 5..12`);
}

function parseMatch(given: ParsedOption): { readonly submission: string; readonly student: string } {
  const [, submission, student] = /^(.+)=(.+)$/.exec(given.value ?? '') ?? throwInvalidValue(given, 'SUBMISSION=STUDENT');
  return { submission: submission!.trim().normalize(), student: student!.trim().normalize() };
}
