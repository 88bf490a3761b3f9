// The commands with their options. Parsing, option types and help are derived from this table. docs/reference/cli.md is the full reference.
import { parseNotation, type Notation } from '../base/index.ts';
import { BOARD_VIEWS } from '../core/history/run-annotations.ts';
import { MAX_FIGURE_SLOTS } from '../core/print/figure-style.ts';
import { MAX_POINTS, parsePoints } from '../core/scenario/assignment.ts';
import { DEFAULT_STATE_LIMIT, MODEL_CHECKER_FAULT_LABELS, type ModelCheckerFault } from '../core/search/bounds.ts';
import { EXPORT_FORMATS } from '../core/trace/exports/formats.ts';
import { DEFAULT_EXAM, EXAM_FORMATS, MAX_EXAM_VARIANTS } from '../features/exam/model/exam-request.ts';
import { QUESTION_EDITIONS } from '../features/exam/model/question.ts';
import { LEGACY_ENCODING_NAMES } from '../features/homework/gradebook/legacy-encodings.ts';
import { termsOf } from '../core/sim/protocol-catalog.ts';
import { parseRangeOption, throwInvalidValue, UsageError, type ParsedOption } from './arguments.ts';
import {
  choice,
  count,
  duration,
  flag,
  integer,
  option,
  repeatable,
  text,
  withDefault,
  type Option,
  type OptionTable,
  type OptionValues,
} from './options.ts';
import { PROTOCOL_NAMES } from '../core/sim/protocol-registry.ts';
import { TEXT_READERS } from '../features/log-table/model/text-reader.ts';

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
  /** The arguments and the main options, which the help shows after the command's name. */
  readonly usage: string;
  readonly description: string;
  /** The minimum and maximum number of positional arguments. The default is exactly one. */
  readonly fileCount?: readonly [number, number];
  readonly options: OptionTable;
  /** When the command exits with `problemFound`. Omitted if it never does. */
  readonly problem?: string;
}

/** Default port of `synod lab`, used if it is free. */
export const DEFAULT_PORT = 7966;

export const CLI_EXPORT_FORMATS = [
  ...EXPORT_FORMATS,
  { id: 'svg', sentence: 'A slide of the cluster and its log at one event, or with --figure, a black-and-white figure.' },
  { id: 'pdf', sentence: 'A black-and-white figure of one event, with searchable text.' },
  { id: 'tikz', sentence: 'A black-and-white figure of one event, as LaTeX source.' },
  { id: 'html', sentence: 'A standalone page that opens the run offline. Also accepts an assignment or a lesson.' },
  { id: 'lesson', sentence: 'A lesson with one step for each bookmark (docs/reference/lessons.md).' },
] as const;
export const CLI_EXPORT_FORMAT_IDS = CLI_EXPORT_FORMATS.map(({ id }) => id);

// Options that several commands take.
const seed = integer('override the scenario’s seed, or set an exam’s seed (default: random)');
const branch = text('B', 'name', 'the branch, by name or number (default: the current branch)');
const event = integer(
  'the event that an image shows, or that explore or table starts from (default: the last event), or at which html opens',
);
const paper = withDefault('a4', choice('P', ['a4', 'letter'], 'the paper size of pdf and latex: a4 or letter'));
const out = text('FILE', 'file', 'or -o FILE: write the output to FILE atomically (default, or -: standard output)');
const events = flag('show: print every event, not only the notable events; explore: print the steps of each execution');
const json = flag('print only JSON: the grades, the scenario, the steps, or the result of explore, table or test');
const notation = option('LINE', parseNotationOption, 'the course’s notation, such as "names=S1 ballots=2.5" (docs/reference/notation.md)');
const progress = flag('report progress on standard error even if it is not a terminal');
const format = <const T extends string>(formats: readonly T[]): Option<T | null> =>
  choice('F', formats, 'the output format; for a worksheet: html (default), pdf or latex; for an exam: pdf, latex or moodle');

export const FIGURE_OPTIONS = {
  figure: withDefault('log', choice('VIEW', BOARD_VIEWS, `the content of a figure: ${BOARD_VIEWS.join(', ')}`)),
  question: flag('leave the answers out of a figure: the global view and the marks on chosen entries'),
  title: flag('print the run’s title above a figure'),
  caption: flag('print an explanation below a figure'),
  logSlots: option('R', parseSlotRange, 'the slots of a figure’s log, such as 5..12'),
};

const faultBound = (fault: ModelCheckerFault): Option<number | null> => ({
  ...integer(''),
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
  slots: integer(
    'end an execution when it uses a slot above N (default: the last slot in use, plus the slots that elections and membership changes need, raised if it may hide an answer)',
  ),
  states: integer(`stop after N states (default: ${DEFAULT_STATE_LIMIT})`),
};

const grade = (description: string): Option<number | null> =>
  option('N', (given) => parsePoints(given.value ?? '') || throwInvalidValue(given, `a number above 0, up to ${MAX_POINTS}`), description);

/** The options that apply only when `synod grade` fills in a gradebook. */
export const FILL_OPTIONS = {
  column: text('H', 'header', 'the header of the gradebook column to fill in, or new (default: the column named like the assignment)'),
  feedbackColumn: text('H', 'header', 'the header of the gradebook column for the comments, or none'),
  maxGrade: grade(
    'the grade for full points, if the gradebook does not state it (default: unscaled points, or 100 in a new Moodle column)',
  ),
  scaleTo: grade('a grade for full points that is below the maximum in the gradebook'),
  decimal: choice(
    'D',
    ['point', 'comma'],
    'write grades with a decimal point or comma (default: as in the gradebook; a new Moodle column always gets a point)',
  ),
  locked: text('W', 'text', 'the word in a Moodle worksheet that says that a grade cannot be changed, or none'),
  replace: flag('replace grades and feedback that the gradebook already has'),
};

export const COMMANDS = {
  lab: {
    usage: '[--port N] [--no-open] [--site FOLDER]',
    description: 'serve the laboratory locally and open it in a browser',
    fileCount: [0, 0],
    options: {
      port: integer(`the port to listen on (default: ${DEFAULT_PORT}, or any free port if ${DEFAULT_PORT} is in use)`, 65_535),
      noOpen: flag('do not open a browser'),
      site: text('FOLDER', 'folder', 'serve a folder that the command site has written'),
    },
  },
  site: {
    usage: '[COURSE] [--out FOLDER]',
    description: 'write the laboratory and a course as a static web site',
    fileCount: [0, 1],
    options: { out: text('FOLDER', 'folder', 'a new or empty folder, or an earlier site (default: only validate the course)'), progress },
    problem: 'a file of the course has errors (nothing is written)',
  },
  run: {
    usage: 'SCENARIO [--seed N] [--until T] [--out FILE]',
    description: 'run a scenario and write its trace',
    options: { seed, until: duration('run until this virtual time, such as 500ms or 2.5s'), notation, out, progress },
    problem: 'an invariant is violated (the trace is still written)',
  },
  verify: {
    usage: 'TRACE…',
    description: 'replay traces and compare their digests',
    fileCount: [1, Infinity],
    options: { progress },
    problem: 'the digests of a trace differ',
  },
  export: {
    usage: 'TRACE --format FORMAT [--branch B] [--every T] [--event N] [--figure VIEW] [--out FILE]',
    description: 'convert a trace to another format',
    options: {
      format: format(CLI_EXPORT_FORMAT_IDS),
      branch,
      every: withDefault('100ms', duration('the interval covered by each csv row', 1)),
      event,
      ...FIGURE_OPTIONS,
      notation,
      studentCopy: flag('html, lesson: omit private notes'),
      regex: text(
        'R',
        'regular expression',
        'svg of a ShiViz log: the regular expression for one event, with the groups host, clock and event',
      ),
      delimiter: text('R', 'regular expression', 'svg of a ShiViz log: the regular expression that separates executions'),
      execution: text('E', 'name', 'svg of a ShiViz log: the execution to draw, by name or number (default: the first)'),
      out,
      progress,
    },
  },
  show: {
    usage: 'TRACE [--events | --steps [--json]] [--branch B] [--out FILE]',
    description: 'print a summary of a run, every event, or its steps',
    options: { events, steps: flag('print the run’s steps, as the guided view explains them'), json, branch, notation, out, progress },
    problem: 'an invariant is violated, or the digests differ',
  },
  explore: {
    usage: 'SCENARIO [--timeouts N] [--crashes N] … [--can CONDITION] [--events] [--out FILE]',
    description: 'model-check every order of events after the scenario, within bounds',
    options: {
      event,
      ...BOUND_OPTIONS,
      can: text('C', 'condition', 'check whether condition C is reachable (docs/reference/scenarios.md, Conditions)'),
      events,
      json,
      out,
      scenario: text('FILE', 'file', 'write the execution that violates an invariant to FILE as a scenario'),
      progress,
    },
    problem: 'an invariant can be violated',
  },
  table: {
    usage: 'TABLE [--read-as R] [--protocol P] [--event N] [--branch B] [--notation LINE] [--json]',
    description: 'decide whether a table of logs or a sequence of messages is possible, what is chosen, and what can happen next',
    options: {
      readAs: choice(
        'R',
        TEXT_READERS,
        'read the text as a table (of logs), rows (of messages) or a sequence, instead of choosing from its content',
      ),
      protocol: choice('P', PROTOCOL_NAMES, PROTOCOL_NAMES.join(' or ')),
      event,
      branch,
      notation,
      json,
    },
    problem: 'the table is impossible',
  },
  grade: {
    usage: 'CHALLENGE TRACE… [--json] [--marks CSV] [--gradebook CSV --out FILE]',
    description: 'grade traces (files, folders or ZIP archives) against a challenge; print a table and JSON',
    fileCount: [2, Infinity],
    options: {
      json,
      out,
      marks: text('CSV', 'file', 'marks and comments for the written answers, in the CSV that Grade submissions saves'),
      gradebook: text(
        'CSV',
        'file',
        'a Moodle or Canvas export (or .xlsx) that verifies student IDs; --out FILE writes it as CSV with the grades filled in',
      ),
      ...FILL_OPTIONS,
      match: repeatable(
        option('SUBMISSION=STUDENT', parseMatch, 'assign a submission to a name, ID or email address in the gradebook, or to none'),
      ),
      nameColumn: repeatable(text('H', 'header', 'a column of a Moodle gradebook that holds the name, or a part of it')),
      encoding: choice('E', LEGACY_ENCODING_NAMES, 'the encoding of CSV files that are not UTF-8, such as windows-1251'),
      progress,
    },
    problem: 'a trace misses a goal or cannot be graded (the other traces are still graded)',
  },
  lesson: {
    usage: 'LESSON…',
    description: 'validate lessons and run their scenarios up to each step',
    fileCount: [1, Infinity],
    options: {},
    problem: 'a lesson has errors',
  },
  move: {
    usage: 'TRACE [--out FILE]',
    description: 'replay an older trace on the current engine, write the new trace and report the first difference',
    options: { out, progress },
  },
  check: {
    usage: 'EVENTS [--initial VALUE] [--ignore-nil-reads]',
    description: 'check event lines for safety violations, or a client history for linearizability',
    options: {
      initial: text('V', 'value', 'the value of every key at the start of a client history, in EDN (default: absent)'),
      ignoreNilReads: flag('accept a read of nil in any state, as Knossos does'),
      progress,
    },
    problem: 'a safety rule is violated, or the history is not linearizable',
  },
  test: {
    usage: 'RULES [--json] [--run FILE]',
    description: 'try the functions in a JavaScript file of Paxos rules on small inputs',
    options: { json, run: text('FILE', 'file', 'write the trace of a run that shows the harm of a finding to FILE') },
    problem: 'a function violates a property, or a call fails',
  },
  scenario: {
    usage: 'SCENARIO [--json] [--out FILE]',
    description: 'convert a scenario to text or JSON',
    options: { json, out },
  },
  handout: {
    usage: 'KIND [LESSON …] [--format F] [--paper P] [--out FILE]',
    description: 'generate Moodle questions, a worksheet or teacher’s notes from lessons',
    fileCount: [0, Infinity], // The command reports a missing KIND itself, and lists the kinds.
    options: {
      format: format(['html', 'pdf', 'latex']),
      paper,
      onePerPage: flag('start a new page after each question of a worksheet'),
      out,
      progress,
    },
  },
  exam: {
    usage: '[QUESTION …] [--edition N] [--variants N] [--seed N] [--format F] [--out FILE] [--key FILE]',
    description: 'generate variants of an exam, with a separate answer key',
    fileCount: [0, Infinity],
    options: {
      variants: withDefault(`${DEFAULT_EXAM.variants}`, count('the number of variants of an exam', MAX_EXAM_VARIANTS)),
      edition: withDefault('1', count('the edition of the questions; use the latest for a new exam', QUESTION_EDITIONS.length)),
      heading: withDefault(DEFAULT_EXAM.title, text('T', 'text', 'the title of an exam')),
      key: text('FILE', 'file', 'the file for the answer key (default: the name of --out with -key before its extension)'),
      duplex: flag('add blank pages so that every variant starts on a new sheet'),
      seed,
      format: format(EXAM_FORMATS),
      notation,
      paper,
      out,
      progress,
    },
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
