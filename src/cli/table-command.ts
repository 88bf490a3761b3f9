// `synod table`: answers the usual questions about a table of logs, or about the logs at an event of a run.
import { notationOf, explainSingleNumberBallots, currentNotation, setCurrentNotation, type Notation } from '../base/index.ts';
import { drainGenerator } from '../core/history/searching.ts';
import type { LogTable } from '../core/table/log-table.ts';
import { runToTable, scenarioToTable } from '../core/scenario/run-table.ts';
import { isLogSequence, type MessageAnswer } from '../addons/diagrams/model/index.ts';
import { gridToTable } from '../addons/tables/model/table-grid.ts';
import { withNotationLine } from '../core/table/table-notation.ts';
import { describeAssumedProtocol, describeReading, type PastedTable, type TableReading } from '../addons/tables/model/text/table-text.ts';
import { answerSubject, withWrittenSlots, type TableSubject } from '../addons/tables/model/answer-subject.ts';
import { printMessages, readMessageText, chooseMessageReader, type ReadMessages } from '../addons/tables/model/message-text.ts';
import { readTableFile } from '../addons/tables/state/read-table-file.ts';
import { termsOf } from '../core/sim/protocol/protocol-catalog.ts';
import { demonstrateClaim, type TableFinding } from '../core/table/table-solver.ts';
import type { TraceOperationInput } from '../runtime/traces/trace-operations.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { openTraceOrScenario } from '../runtime/traces/open-source.ts';
import { decodeTextFile } from '../runtime/files/file-text.ts';
import { EXIT_CODES, type CommandOptions, type ExitCode } from './commands.ts';
import { displayNameOf, readInputBytes, readTraceSource, rejectWrongKind, prepareRunSource } from './files.ts';
import { printStderr, printStdout, printJson } from './output.ts';
import { printRunNotation } from './run-notation.ts';
import { DEFAULT_PROTOCOL } from '../core/sim/protocol/protocol-registry.ts';
import { wordReadingNotes } from '../addons/tables/model/text/reading-notes.ts';
import { printDisplayedTable } from '../addons/tables/model/text/markdown-table.ts';
import { TEXT_READER_TITLES, TEXT_READERS, type TextReader } from '../addons/tables/model/text-reader.ts';

/** A run has no reader and no reading. */
interface ReadSubject {
  readonly subject: TableSubject;
  readonly reader: TextReader | null;
  readonly reading: TableReading | null;
  readonly notation: Notation;
}

const VERDICT_EXIT_CODES = { yes: EXIT_CODES.success, no: EXIT_CODES.problemFound, undecided: EXIT_CODES.undecided } as const;

export async function tableCommand(options: CommandOptions<'table'>): Promise<ExitCode> {
  const { subject, reader, reading, notation: typed } = await readSubject(options);
  const [table, messages] = 'ballots' in subject ? [null, subject] : [subject, null];
  const protocol = table?.protocol ?? DEFAULT_PROTOCOL;
  const { title } = termsOf({ protocol, oneValue: 'actors' in subject ? !isLogSequence(subject) : table === null });
  if (options.protocol !== null && options.protocol !== protocol)
    throw new UserFacingError(`${options.files[0]!} is for ${title}; expected --protocol ${protocol}, or no --protocol.`);
  setCurrentNotation(options.json ? {} : { ...typed, ...options.notation });
  const answers = answerSubject(subject);
  const print = (notation: Notation): string => (table === null ? printMessages(messages, notation) : printDisplayedTable(table, notation));
  const scenarioOf = ({ verdict, claim, scenario }: TableFinding): string | null => {
    if (table === null) return scenario ? withNotationLine(scenario, typed) : null;
    return verdict === 'yes' ? demonstrateClaim(table, claim) : null;
  };
  if (options.json) {
    const withRuns = answers.map((answer) => ({
      ...answer,
      findings: answer.findings.map((f) => ({ ...withWrittenSlots(subject, f), scenario: scenarioOf(f) })),
    }));
    printJson({
      protocol,
      table: print({}),
      readAs: reader,
      reading: reading && { ...reading, notes: wordReadingNotes(reading.notes, {}) },
      ...('actors' in subject && {
        actors: subject.actors.map(({ name, idName = name, role }) => ({ name: idName, role, displayName: name })),
      }),
      answers: withRuns,
    });
  } else {
    const hasOwners = table?.rows.some((row) =>
      [row.promised, ...row.entries.map((e) => e?.ballot)].some((ballot) => (ballot?.node ?? 0) > 0),
    );
    const ballotExplanation = hasOwners === true ? explainSingleNumberBallots() : null;
    const sentences = [...(ballotExplanation === null ? [] : ['', ballotExplanation]), ...answerLines(answers)];
    const lines = [title, '', ...print(currentNotation()).trimEnd().split('\n'), ...sentences];
    if (reader !== null) lines.splice(1, 0, describeReader(reader, options.readAs));
    printStdout(lines.join('\n'));
  }
  return VERDICT_EXIT_CODES[answers[0]!.findings[0]!.verdict];
}

function describeReader(reader: TextReader, readAs: TextReader | null): string {
  const others = TEXT_READERS.filter((other) => other !== reader).map((other) => `--read-as ${other}`);
  const advice = readAs === null ? ` If that is wrong, use ${others.join(' or ')}.` : '';
  return `Read as: ${TEXT_READER_TITLES[reader].toLowerCase()}.${advice}`;
}

/** Prints how a text was read on standard error. A command without the option `--read-as` omits `readAs`. */
export async function readSubject(
  options: Pick<CommandOptions<'table'>, 'files' | 'branch' | 'event' | 'protocol' | 'json' | 'notation'> & {
    readonly readAs?: TextReader | null;
  },
): Promise<ReadSubject> {
  const { files, branch, event, protocol, readAs = null } = options;
  const name = files[0]!;
  const fromRun = async (source: TraceOperationInput): Promise<ReadSubject> => ({
    subject: await readRunTable(source, event),
    reader: null,
    reading: null,
    notation: notationOf(printRunNotation(source.text)),
  });
  if (name.startsWith('world:') && readAs !== null) throw new UserFacingError(`${name} is a scenario; expected a file for --read-as.`);
  if (name.startsWith('world:')) return fromRun(readTraceSource(name, branch));
  const bytes = readInputBytes(name);
  const read = await readTableFile(bytes, displayNameOf(name), protocol ?? DEFAULT_PROTOCOL, readAs);
  if (read === null) {
    const text = unwrapOrReject(decodeTextFile(bytes, displayNameOf(name)));
    rejectWrongKind(name, text, ['table', 'trace', 'scenario']);
    return fromRun({ name, text, branch });
  }
  const printFailedReader = (reader: TextReader): void => {
    if ('readAs' in options) printStderr(describeReader(reader, readAs));
  };
  if (read.refusedText !== undefined) printFailedReader('table');
  const input = unwrapOrReject(read);
  if (event !== null || branch !== null)
    throw new UserFacingError(`${name} is a table; expected a scenario or a trace for --event and --branch.`);
  // The JSON always has the default names, so the reading says which row each of them is.
  const printReading = ({ reading, notation }: PastedTable | ReadMessages): void => {
    const ignored = reading.ignoredLines.map(({ line, text }) => `Ignored line ${line}: ${text}`);
    for (const sentence of [...describeReading(reading, options.json ? {} : { ...notation, ...options.notation }), ...ignored])
      printStderr(sentence);
  };
  if ('messageText' in input) {
    const reader = chooseMessageReader(input.messageText, readAs);
    const result = readMessageText(input.messageText, reader);
    if (!result.ok) printFailedReader(reader);
    const messages = unwrapOrReject(result, `${displayNameOf(name)}: `);
    printReading(messages);
    return { ...messages, reader };
  }
  printReading(input);
  if (input.cellError !== null) printFailedReader('table');
  const parsed = gridToTable(input.grid);
  if (!parsed.ok) throw new UserFacingError(`${displayNameOf(name)}: ${input.cellError!}`);
  if (input.fitsBothProtocols && protocol === null) printStderr(`${describeAssumedProtocol(input.grid)} Use --protocol to choose.`);
  return { ...input, reader: 'table', subject: parsed.table };
}

async function readRunTable(source: TraceOperationInput, event: number | null): Promise<LogTable> {
  // A scenario without actions is a table: its omitted promises stay unknown, and it may be impossible.
  const mayBeTable = event === null && source.branch === null && !isTraceText(source.text);
  const declared = mayBeTable ? unwrapOrReject(scenarioToTable(source.text), `${source.name}: `) : null;
  if (declared !== null) return declared;
  const run = await prepareRunSource(source);
  const { course } = openTraceOrScenario(run);
  if (event !== null && event > course.events)
    throw new UserFacingError(`--event is ${event}; expected at most ${course.events}, where the run ends.`);
  const table = unwrapOrReject(drainGenerator(runToTable({ ...course, events: event ?? course.events })), `${source.name}: `);
  if (course.header.config.rules) printStderr('The run uses rule code, but the answers assume the built-in rules.');
  if (course.header.config.switches.length > 0) printStderr('The run has rules turned off, but the answers assume all rules.');
  return table;
}

const answerLines = (answers: readonly MessageAnswer[]): string[] =>
  answers.flatMap(({ title, summary, findings }) => [
    '',
    `${title} ${summary}`,
    ...findings.flatMap(({ subject, outcome, reason, inferences = [], runNotes = [], switchOffers = [], correctedRun, completion }) => [
      `  ${subject}: ${outcome.toLowerCase()}`,
      `    ${reason}`,
      ...inferences.map((sentence) => `    Inferred: ${sentence}`),
      ...runNotes.map((sentence) => `    Playback: ${sentence}`),
      ...(correctedRun === undefined ? [] : [`    What really happens: ${correctedRun.description}`]),
      ...switchOffers.map(({ ruleSwitch, description }) => `    Possible with the rule switch ${ruleSwitch}: ${description}`),
      ...(completion === undefined
        ? []
        : [`    Footnote: ${completion.description}`, ...completion.inferences.map((sentence) => `      ${sentence}`)]),
    ]),
  ]);
