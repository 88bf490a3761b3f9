// Generates the CLI help from the table of commands.
import { QUESTION_DIFFICULTIES, QUESTION_TOPICS } from '../features/exam/model/question.ts';
import { HANDOUT_FORMATS } from '../features/handouts/model/handouts.ts';
import { CLI_EXPORT_FORMAT_IDS, CLI_EXPORT_FORMATS, COMMAND_NAMES, COMMANDS, type Command, type CommandName } from './commands.ts';
import { optionNameOf, type OptionTable } from './options.ts';

/** The command prefix shown in the help: for a checkout, or for the installed package. */
export type CliInvocation = 'npm run synod --' | 'synod';

const PLACEHOLDER_HELP: Readonly<Record<string, string>> = {
  SCENARIO: `a text or JSON scenario file (docs/reference/scenarios.md), world:ID for a built-in scenario (world:? lists the IDs), or - for standard input`,
  TRACE: `a trace file (docs/reference/trace-format.md), a SCENARIO (which is run first; not for verify or move), or - for standard input`,
  TABLE: `a table of logs as CSV, TSV, Markdown or rows of terms (docs/reference/tables.md), or a TRACE, whose final logs are the table`,
  CHALLENGE: `an assignment saved by the page, or a file with these lines: title …, from SCENARIO, goal CONDITION (one
             or more; docs/reference/scenarios.md, Conditions), by T (an optional limit in virtual time). Lines that begin with # are comments`,
  EVENTS: `a file of event lines of any size (docs/reference/event-lines.md), a Synod or Jepsen client history (docs/reference/client-histories.md), or - for standard input`,
  COURSE: `a folder of runs, lessons and assignments (docs/reference/course-folder.md)`,
  FORMAT: CLI_EXPORT_FORMAT_IDS.join(', '),
  QUESTION: `PROTOCOL[:TOPIC][:DIFFICULTY][:SETTING…], such as raft:elected:hard; without a topic, one question on each except gaps (default: multi-paxos:medium).
             Topics: ${QUESTION_TOPICS.join(', ')} (multi-paxos, from edition 3). Difficulties: ${QUESTION_DIFFICULTIES.join(', ')}.
             Settings: points=N, open (a written answer), and from edition 2 draw=N and a misconception (docs/reference/exams.md).
             PROTOCOL:TOPIC[:points=N]:table=FILE asks about your own table of logs, or the end of a run`,
  KIND: HANDOUT_FORMATS.map(({ id }) => id).join(', '),
  LESSON: `a lesson file (docs/reference/lessons.md), or - for standard input; handout also accepts a built-in lesson’s ID, such as leader-dies (default: all lessons)`,
};

/** Returns the placeholders in `text`, followed by those in their explanations. */
function findPlaceholders(text: string): string[] {
  const placeholders = (text.match(/[A-Z]+/g) ?? []).filter((word) => word in PLACEHOLDER_HELP);
  return [...new Set([...placeholders, ...placeholders.flatMap((word) => findPlaceholders(PLACEHOLDER_HELP[word]!))])];
}

const formatPlaceholder = (word: string): string => `  ${word.padEnd(9)}  ${PLACEHOLDER_HELP[word]!}`;

const formatOption = (syntax: string, description: string): string => `  ${syntax.padEnd(19)}  ${description}`;

const formatOptions = (options: OptionTable): string[] =>
  Object.entries(options).map(([key, { placeholder, description }]) =>
    formatOption(`${optionNameOf(key)} ${placeholder ?? ''}`, description),
  );

const formatExitCodes = (problem: string | undefined, command?: CommandName): string[] => [
  'Exit codes',
  `  0    ${command === 'lab' ? 'stopped by Ctrl-C' : 'success'}`,
  ...(problem === undefined ? [] : [`  1    ${problem}`]),
  '  2    invalid command line',
  '  3    a file could not be read or written, or its contents are invalid',
  ...(command === undefined || command === 'check' ? ['  4    check could not decide whether a client history is linearizable'] : []),
  '  70   internal error (a bug in Synod); the details go to standard error',
  ...(command === 'lab' ? [] : ['  130  interrupted (Ctrl-C); 143: terminated. No partial file is left']),
];

const joinSections = (sections: readonly (readonly string[])[]): string =>
  sections.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n');

export function formatCommandHelp(name: CommandName, invocation: CliInvocation): string {
  const { usage, description, options, problem }: Command = COMMANDS[name];
  return joinSections([
    [`${invocation} ${name} ${usage}`, `  ${description}`],
    findPlaceholders(usage).map(formatPlaceholder),
    name === 'export' ? CLI_EXPORT_FORMATS.map(({ id, sentence }) => `  ${id.padEnd(9)}  ${sentence}`) : [],
    formatOptions(options),
    formatExitCodes(problem, name),
  ]);
}

export function formatCliHelp(invocation: CliInvocation): string {
  const allOptions = Object.fromEntries(Object.values<Command>(COMMANDS).flatMap(({ options }) => Object.entries(options)));
  return joinSections([
    invocation === 'synod' ? ['synod', '      open the laboratory (same as synod lab)'] : [],
    [`${invocation} COMMAND …`],
    COMMAND_NAMES.map((name) => `  ${name} ${COMMANDS[name].usage}\n      ${COMMANDS[name].description}`),
    Object.keys(PLACEHOLDER_HELP).map(formatPlaceholder),
    [
      ...formatOptions(allOptions),
      formatOption('--help', 'or -h: print this help, or the help for a command'),
      formatOption('--version', 'print the version'),
    ],
    ['  A value follows its option after a space or an equals sign: --seed 3, --seed=3. Arguments after -- are file names.'],
    formatExitCodes(
      'a problem was found: digests differ, a goal is missed, a rule or an invariant is violated, a lesson or rule code has errors, or a table is impossible',
    ),
  ]);
}
