// Generates the CLI help from the table of commands.
import { QUESTION_DIFFICULTIES, QUESTION_TOPICS } from '../addons/classroom/exam/model/question.ts';
import { HANDOUT_IDS } from '../addons/classroom/handouts/model/handout-ids.ts';
import { CLI_EXPORT_FORMATS, COMMAND_NAMES, COMMANDS, EXIT_CODES, type Command, type CommandName } from './commands.ts';
import { optionNameOf, type OptionTable } from './options.ts';

/** The command prefix shown in the help: for a checkout, or for the installed package. */
export type CliInvocation = 'npm run synod --' | 'synod';

type HelpRow = readonly [term: string, description: string];

const SCREEN_COLUMNS = 80;

/** The general help shows the first example of each of these commands. */
const EXAMPLE_COMMANDS: readonly CommandName[] = ['show', 'run', 'export'];

const PLACEHOLDER_HELP: Readonly<Record<string, string>> = {
  SCENARIO: `a text or JSON scenario file (docs/reference/scenarios.md), world:ID for a built-in scenario (world:? lists the IDs), or - for standard input`,
  TRACE: `a run file (docs/reference/trace-format.md), or - for standard input`,
  RUN: `a TRACE, or a SCENARIO, which is run first`,
  TABLE: `a table of logs (docs/reference/tables.md), a sequence diagram (docs/reference/diagrams.md), or a RUN, whose final logs are the table`,
  ASSIGNMENT: `an assignment saved by the page, or a text file with goals (docs/reference/grading.md)`,
  SUBMISSION: `a student’s run file, or a folder or ZIP archive of such files`,
  EVENTS: `a file of event lines of any size (docs/reference/event-lines.md), a Synod or Jepsen client history (docs/reference/client-histories.md), or - for standard input`,
  RULES: `a JavaScript file, such as the one that Build Paxos downloads (docs/reference/rule-code.md)`,
  COURSE: `a folder of runs, lessons and assignments (docs/guide/publishing.md)`,
  QUESTION: [
    'PROTOCOL[:TOPIC][:DIFFICULTY][:SETTING…], such as raft:elected:hard (default: multi-paxos:medium).',
    `Topics: ${QUESTION_TOPICS.join(', ')} (only multi-paxos). Without a topic, the exam has one question on each except gaps.`,
    `Difficulties: ${QUESTION_DIFFICULTIES.join(', ')}.`,
    'Settings: points=N, open (a written answer), draw=N and the name of a misconception, listed below, as in raft:elected:hard:longest-log.',
    'PROTOCOL:TOPIC[:points=N]:table=FILE asks about your own table of logs, or the end of a run.',
  ].join('\n'),
  KIND: HANDOUT_IDS.join(', '),
  LESSON: `a lesson file (docs/reference/lessons.md), or - for standard input`,
  SOURCE: `a LESSON, or the ID of a built-in lesson, such as leader-dies (default: all built-in lessons)`,
};

/** Returns the placeholders in `text`, followed by those in their explanations. */
function findPlaceholders(text: string): string[] {
  const placeholders = (text.match(/[A-Z]+/g) ?? []).filter((word) => word in PLACEHOLDER_HELP);
  return [...new Set([...placeholders, ...placeholders.flatMap((word) => findPlaceholders(PLACEHOLDER_HELP[word]!))])];
}

function wrapParagraph(paragraph: string, columns: number): string[] {
  const lines: string[] = [];
  for (const word of paragraph.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= columns) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

function formatRows(rows: readonly HelpRow[]): string[] {
  const indent = Math.max(...rows.map(([term]) => `  ${term}  `.length));
  return rows.flatMap(([term, description]) => {
    const lines = description.split('\n').flatMap((paragraph) => wrapParagraph(paragraph, SCREEN_COLUMNS - indent));
    return lines.map((line, index) => (index === 0 ? `  ${term}` : '').padEnd(indent) + line);
  });
}

const formatSection = (heading: string, rows: readonly HelpRow[]): string[] =>
  rows.length === 0 ? [] : ['', heading, ...formatRows(rows)];

const listOptions = (options: OptionTable): HelpRow[] =>
  Object.entries(options).map(([key, { placeholder, description }]) => {
    const name = key === 'out' ? '-o, --out' : optionNameOf(key);
    return [placeholder === null ? name : `${name} ${placeholder}`, description];
  });

function listExitCodes(name: CommandName): HelpRow[] {
  const { problem, undecided }: Command = COMMANDS[name];
  const isServer = name === 'lab';
  const meanings = {
    [EXIT_CODES.success]: isServer ? 'stopped by Ctrl-C' : 'success',
    [EXIT_CODES.problemFound]: problem,
    [EXIT_CODES.usageError]: 'invalid command line',
    [EXIT_CODES.fileError]: 'a file could not be read or written, or its contents are invalid',
    [EXIT_CODES.undecided]: undecided,
    [EXIT_CODES.internalError]: 'internal error (a bug in Synod); the details go to standard error',
    [EXIT_CODES.interrupted]: isServer ? undefined : `interrupted (Ctrl-C); ${EXIT_CODES.terminated}: terminated. No partial file is left`,
  };
  return Object.entries(meanings).flatMap(([code, meaning]): HelpRow[] => (meaning === undefined ? [] : [[code, meaning]]));
}

export async function formatCommandHelp(name: CommandName, invocation: CliInvocation): Promise<string> {
  const { usage, description, examples, options }: Command = COMMANDS[name];
  const argumentRows = findPlaceholders(usage).map((word): HelpRow => [word, PLACEHOLDER_HELP[word]!]);
  const formats = name === 'export' ? CLI_EXPORT_FORMATS.map(({ id, sentence }): HelpRow => [id, sentence]) : [];
  const optionRows = listOptions(options);
  const topics = name === 'exam' ? (await import('./exam-help.ts')).listMisconceptionsByTopic() : [];
  return [
    [invocation, name, usage, optionRows.length > 0 ? '[OPTION…]' : ''].filter((part) => part !== '').join(' '),
    `  ${description}`,
    '',
    'Examples',
    ...examples.map((example) => `  ${invocation} ${name} ${example}`),
    ...formatSection('Arguments', argumentRows),
    ...formatSection('Formats', formats),
    ...topics.flatMap(([topic, rows]) => formatSection(`Misconceptions of ${topic}`, rows)),
    ...formatSection('Options', optionRows),
    ...formatSection('Exit codes', listExitCodes(name)),
  ].join('\n');
}

/** The general help fits a terminal of 80 columns and 24 lines. */
export function formatCliHelp(invocation: CliInvocation): string {
  return [
    invocation === 'synod' ? 'Usage: synod [COMMAND …] (the default command is lab)' : `Usage: ${invocation} COMMAND …`,
    ...formatRows(COMMAND_NAMES.map((name) => [name, COMMANDS[name].description])),
    '',
    'Examples',
    ...EXAMPLE_COMMANDS.map((name) => `  ${invocation} ${name} ${COMMANDS[name].examples[0]}`),
    'COMMAND --help lists a command’s options, and --version prints the version.',
  ].join('\n');
}
