// Reads a text with one row of received messages for each acceptor, such as `S1: p1 a1A p2`. docs/reference/message-rows.md has the syntax.
import { formatNodeList, majorityOf, maxOf, type Notation, type Result } from '../../../../base/index.ts';
import { MAX_TOTAL_NODES } from '../../../../core/sim/node-limits.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { familyOf } from '../../../../core/table/node-rows.ts';
import { isComment, isProse, REMARK_ADVICE, stripAnyMarkup } from '../../../../core/table/prose.ts';
import { listTypedNames, namesToNotation } from '../../../../core/table/table-notation.ts';
import { numberNodes } from '../../../../core/table/table-numbering.ts';
import {
  catchRefusal,
  parseHeading,
  plainName,
  quote,
  refuse,
  TableTextError,
  toIgnoredLine,
  type SourceLine,
} from '../../../../core/table/table-source.ts';
import type { TableReading } from '../../../../core/table/table-text.ts';
import { matchEvent, readRowEvents, skipFiller, type WrittenEvent } from './row-events.ts';
import { removeMarkup } from './row-markup.ts';

/** An index into `MessageRows.ballots`. */
export type Rank = number;
export const NO_RANK: Rank = -1;

export interface RowEvent extends WrittenEvent {
  readonly rank: Rank;
}

export interface MessageRows {
  /** Element 0 has the events of n1. */
  readonly rows: readonly (readonly RowEvent[])[];
  /** The ballots of all messages, lowest first, such as `3` or `3.1`. */
  readonly ballots: readonly string[];
  readonly reading: TableReading;
  /** Names the acceptors, and after them the proposers of a run. */
  readonly notation: Notation;
}

const MAX_EVENTS = 200;
const MAX_BALLOTS = 30;
const MAX_LINES = 300;
const MAX_LINE_CHARACTERS = 2_000;

/** The later parts of a name such as `us-east-1`. In `S1-p1`, the hyphen leads to a message instead. */
const NAME_PARTS = String.raw`(?:[-_](?![pa]\d)[\p{L}\d]{1,12}){0,2}`;
const NAME_BEFORE_COLON = String.raw`(\(?[\p{L}\d]{1,12}${NAME_PARTS}(?: [\p{L}\d]{1,2})?\)?) *(?:\(\p{L}+\))?(?::| =)`;
const FIRST_WORD = String.raw`((?:node|server|acceptor) \w{1,2}\b|\p{L}[\p{L}\d]{0,11}${NAME_PARTS})(?![^\s,;])`;
/** After a list's bullet or number: a name before a colon or an equals sign, or the first word of a line. */
const NAME = new RegExp(String.raw`^[\s>•*-]*(?:\d[.)] +)?(?:${NAME_BEFORE_COLON}|${FIRST_WORD})`, 'iu');
const PREPARE = /(?<!\w)p(rep|repare)? ?[(<⟨[]?(n ?= ?)?\d/i;

interface NamedLine extends SourceLine {
  readonly name: string;
  readonly hasColon: boolean;
  /** The line without markup, and the offset of the text after the name. */
  readonly plain: string;
  readonly start: number;
  readonly firstEvent: WrittenEvent | null;
}

/** One line of LaTeX may hold several rows. */
function splitLatexRows(source: SourceLine): SourceLine[] {
  if (isComment(source.text) || source.text.length > MAX_LINE_CHARACTERS) return [source];
  return source.text.split(/(?<=\\\\)(?!\[)(?=[^%]*&)/).map((text) => ({ line: source.line, text }));
}

function splitLines(text: string): NamedLine[] {
  const lines = text.split(/\r\n|[\r\n]/, MAX_LINES + 1).map((line, i) => ({ line: i + 1, text: line }));
  const filled = lines.filter((line) => /[\p{L}\d]/u.test(line.text));
  // Running text puts all rows in one line.
  const rows =
    filled.length === 1 ? filled[0]!.text.split(/(?<=\w)[;/, ]+(?=[A-Zns]\d?: )/).map((part) => ({ ...filled[0]!, text: part })) : filled;
  return rows.flatMap(splitLatexRows).map((row) => {
    const plain = removeMarkup(row.text.slice(0, MAX_LINE_CHARACTERS));
    const [prefix = '', beforeColon, word = ''] = NAME.exec(plain) ?? [];
    const firstEvent = matchEvent(skipFiller(plain.slice(prefix.length)));
    return { ...row, name: beforeColon ?? word, hasColon: beforeColon !== undefined, plain, start: prefix.length, firstEvent };
  });
}

const textAfterName = ({ plain, start }: NamedLine): string => skipFiller(plain.slice(start));

/** Also true for a row whose first Prepare is misspelled, so that the error is about that word. */
function hasMessages(line: NamedLine): boolean {
  const { name, hasColon, firstEvent } = line;
  const prepareAt = textAfterName(line).search(PREPARE);
  if (name === '' || (/\D/.test(name) && parseHeading(name) !== null)) return false;
  return firstEvent === null ? hasColon && prepareAt === 0 : firstEvent.ballot !== '' || prepareAt >= 0;
}

/**
 * `tableReading` is given if the text is also a valid table of logs, in which `p 1` is a vote and `P1 P2 P3` are headings. Such a text
 * counts as messages only if a row is unmistakable, like `p1 a1A`, or if two rows begin like `S1: p1` or were ignored by the table reader.
 */
export function looksLikeMessageRows(text: string, tableReading: TableReading | null): boolean {
  const lines = splitLines(text);
  const rows = lines.filter(hasMessages);
  const isCompact = (row: NamedLine): boolean => row.hasColon && /^\S+$/.test(row.firstEvent?.text ?? '');
  if (rows.some((row) => /^p\d[\d.]*[\s,;](.*\W)?a\d[\d.]*[\p{L}?]/iu.test(textAfterName(row)))) return true;
  if (tableReading !== null)
    return rows.filter((row) => isCompact(row) || tableReading.ignoredLines.some(({ line }) => line === row.line)).length > 1;
  return rows.some((row) => isCompact(row) || (PREPARE.test(row.plain) && (row.hasColon || rows.length > 1 || lines.length === 1)));
}

export const readMessageRows = (text: string): Result<MessageRows> => catchRefusal(() => readRows(splitLines(text), text));

function readRows(lines: readonly NamedLine[], text: string): MessageRows {
  const tooLong = lines.find((line) => line.text.length > MAX_LINE_CHARACTERS);
  if (tooLong !== undefined) refuse(tooLong.line, `${tooLong.text.length} characters`, `at most ${MAX_LINE_CHARACTERS}`);
  if (text.trimEnd().split(/\r\n|[\r\n]/).length > MAX_LINES) refuse(MAX_LINES + 1, 'more text', `at most ${MAX_LINES} lines`);
  const named = selectRows(lines);
  const written = unifyValues(
    named.map(({ plain, start, line }) => readRowEvents(plain, start, line)),
    named,
  );
  const ballots = listBallots(written, named);
  const nodes = numberNodes(named, false);
  const rows = Array.from({ length: maxOf(nodes) }, (_, i) => written[nodes.indexOf(i + 1)] ?? []);
  const names = named.map(({ name }, i) => ({ name, node: nodes[i]! }));
  const missing = rows.flatMap((_, i) => (nodes.includes(i + 1) ? [] : i + 1));
  const notes = [
    `Each row lists what one acceptor receives, in order. The columns do not fix the order across rows. A majority is ${majorityOf(rows.length)} of ${rows.length}.`,
    ...(missing.length > 0 ? [`An acceptor without a row receives nothing: ${formatNodeList(missing)}.`] : []),
  ];
  return {
    rows: rows.map((row) => row.map((event) => ({ ...event, rank: ballots.indexOf(event.ballot) }))),
    ballots,
    reading: {
      names,
      ignoredLines: lines.filter((line) => !named.includes(line)).map(toIgnoredLine),
      notes,
    },
    notation: { ...nameNodes(listTypedNames(names), ballots), ballots: '2.n5', values: 'plain' },
  };
}

/** The proposer of ballot 7 is P7. Those of 3.1 and 4.1 are P1 and P1b. The last one is a new proposer, whose ballot is above all others. */
function nameNodes(typed: readonly string[], ballots: readonly string[]): Notation {
  const acceptors = namesToNotation(typed).names === undefined ? typed.map((_, i) => `A${i + 1}`) : typed;
  const prefix = acceptors.some((name) => name.startsWith('P')) ? 'Q' : 'P';
  const numbers = ballots.map((ballot) => splitBallot(ballot).at(-1)!);
  const proposers = numbers.map((number, i) => {
    const earlier = numbers.slice(0, i).filter((other) => other === number).length;
    return `${prefix}${number}${earlier === 0 ? '' : (10 + earlier).toString(36)}`;
  });
  return { ...namesToNotation(acceptors), ...namesToNotation([...acceptors, ...proposers, `${prefix}new`].slice(0, MAX_TOTAL_NODES)) };
}

const isSameName = (a: NamedLine, b: NamedLine): boolean => plainName(a.name) === plainName(b.name);
const looksLikeRow = (line: NamedLine): boolean =>
  line.firstEvent !== null || textAfterName(line) === '' || (line.hasColon && /(?<!\w)[pa]\d/i.test(textAfterName(line)));

/** True for a text such as `p2 a2A`, but not for a remark such as `p2 is late`. */
function listsMessages(text: string): boolean {
  const first = matchEvent(skipFiller(text));
  const rest = skipFiller(skipFiller(text).slice(first?.text.length));
  return first !== null && first.ballot !== '' && (rest === '' || matchEvent(rest) !== null);
}

/** True for a line of messages without an acceptor's name. In `A1 p1`, the first word is a name and not an Accept. */
const lacksName = ({ plain, hasColon }: NamedLine): boolean => !hasColon && listsMessages(plain) && !/^\W*A\d+[\s,;]/.test(`${plain} `);

/** True if a line that is none of `rows` still lists messages, or names another acceptor. */
function isUnreadableRow({ text, name, line }: NamedLine, rows: readonly NamedLine[]): boolean {
  if (isComment(text)) return false;
  const bare = stripAnyMarkup(text.normalize('NFKC'));
  const words = bare.split(/[\s|&│,;:]+|[-=]+>?(?=[pa]\d)|→/).filter((word) => /[\p{L}\d]/u.test(word));
  const isAcceptor = (word: string): boolean => rows.some((row) => plainName(row.name) === plainName(word));
  // Headings may name proposers, as in `Acceptor | P1 | P2`, and a title may list the acceptors A1 and A2.
  const isAboveRows = line < rows[0]!.line;
  const startsMessages = (rest: string): boolean => listsMessages(rest) && !(isAboveRows && /^[\s,;]*([PA]\d+\b[\s,;]*)+$/.test(rest));
  const cells = bare.split(/[\t|&│]|[,;](?! )/).filter((cell) => cell.trim() !== '');
  if (cells.slice(1).some(startsMessages)) return true;
  if (isProse(bare) || isAcceptor(name)) return false;
  const family = familyOf(words[0] ?? '');
  if (family?.endsWith('1') && !isAcceptor(words[0]!) && rows.some((row) => familyOf(row.name) === family)) return true;
  return words.some((word, i) => i > 0 && !isAcceptor(word) && startsMessages(words.slice(i).join(' ')));
}

/** Returns the acceptors' rows. Another line is ignored as a remark, unless it names an acceptor or lists messages. */
function selectRows(lines: readonly NamedLine[]): NamedLine[] {
  const hasColons = lines.some((line) => line.hasColon && hasMessages(line));
  const evident = lines.filter((line) => hasMessages(line) && line.hasColon === hasColons);
  const unnamed = lines.find(lacksName) ?? (evident.length === 0 ? (lines[0] ?? { line: 1, text: '' }) : undefined);
  if (unnamed !== undefined) refuse(unnamed.line, quote(unnamed.text), 'an acceptor’s name, a colon and its messages, as in “S1: p1 a1A”');
  const families = new Set(evident.map(({ name }) => familyOf(name)));
  const namesAcceptor = (line: NamedLine): boolean => {
    const family = familyOf(line.name);
    if (line.name === '' || !families.has(family)) return false;
    // S4 is clearly a name. “A” may begin a sentence instead, and beside names such as Alice, any first word could be a name.
    if (family !== null) return family.endsWith('1') || line.hasColon || looksLikeRow(line);
    // A lone word such as “Follow-up” is a title, unless other names have a hyphen too.
    if (/^\p{L}+-\p{L}+$/u.test(line.text.trim()) && !evident.some(({ name }) => name.includes('-'))) return false;
    const isAmongRows = line.line > evident[0]!.line && line.line <= evident.at(-1)!.line + 1;
    return looksLikeRow(line) ? isAmongRows || textAfterName(line) !== '' : isAmongRows && line.hasColon;
  };
  const candidates = lines.filter((line) => evident.includes(line) || namesAcceptor(line));
  const rows = candidates.filter(
    (line) => looksLikeRow(line) || !candidates.some((other) => isSameName(other, line) && looksLikeRow(other)),
  );
  const misnamed = lines.find((line) =>
    rows.includes(line)
      ? /^(proposer|learner|client)/i.test(line.name)
      : !isComment(line.text) && listsMessages(/:(.*)/.exec(line.plain)?.[1] ?? ''),
  );
  if (misnamed !== undefined) refuse(misnamed.line, quote(misnamed.text), 'only the rows of acceptors, each with a name such as S1');
  const discarded = lines.find((line) => !rows.includes(line) && isUnreadableRow(line, rows));
  if (discarded !== undefined)
    refuse(
      discarded.line,
      `${quote(discarded.text)}, whose name or markup Synod cannot read`,
      `a short name like those of the other rows, and then the messages, as in “S1: p1 a1A”. ${REMARK_ADVICE}`,
    );
  const repeated = rows.find((row, i) => rows.slice(0, i).some((other) => isSameName(other, row)));
  if (repeated !== undefined) refuse(repeated.line, `${quote(repeated.name)} in two rows`, 'one row for each acceptor');
  const extra = rows[MAX_TABLE_NODES];
  return extra === undefined ? rows : refuse(extra.line, `${rows.length} rows`, `at most ${MAX_TABLE_NODES} acceptors`);
}

/** Notes write `a1vA` or `a1A` for the value A, and `a1v1` for the value v1, which `d1` then decides. */
function unifyValues(rows: readonly (readonly WrittenEvent[])[], lines: readonly SourceLine[]): WrittenEvent[][] {
  const accepted = new Set(rows.flat().flatMap(({ kind, value }) => (kind === 'accept' ? (value ?? []) : [])));
  const unify = (value: string): string => (accepted.has(`v${value}`) ? `v${value}` : value).replace(/^v(?=\p{Lu})/u, '');
  return rows.map((row, i) =>
    row.map((event) => {
      const { kind, text, value } = event;
      // Any word that begins with d looks like a decision.
      if (kind === 'decided' && /^.\p{Ll}+$/u.test(text) && !accepted.has(value!) && !accepted.has(`v${value!}`))
        refuse(lines[i]!.line, quote(text), `a decision such as d(${value!}), or a value joined to its Accept, as in a1:${text}`);
      return value === null ? event : { ...event, value: unify(value) };
    }),
  );
}

export const splitBallot = (ballot: string): readonly [round: number, owner?: number] => ballot.split('.').map(Number) as [number];

function listBallots(rows: readonly (readonly WrittenEvent[])[], lines: readonly SourceLine[]): string[] {
  const events = rows.flatMap((row, i) => row.map((event) => ({ ...event, line: lines[i]!.line })));
  const ballots = [...new Set(events.map(({ ballot }) => ballot))].filter((ballot) => ballot !== '');
  const other = events.find(({ ballot }) => ballot !== '' && ballot.includes('.') !== ballots[0]!.includes('.'));
  if (other !== undefined) refuse(other.line, quote(other.text), `every ballot in the same form as ${ballots[0]!}`);
  if (events.length > MAX_EVENTS || ballots.length > MAX_BALLOTS)
    throw new TableTextError(`The text is too long; expected at most ${MAX_EVENTS} events and ${MAX_BALLOTS} ballots.`);
  const orderOf = (ballot: string): number => splitBallot(ballot)[0] * 100 + (splitBallot(ballot)[1] ?? 0);
  return ballots.sort((a, b) => orderOf(a) - orderOf(b));
}
