// Reads a text with one row of received messages for each acceptor, such as `S1: p1 a1A p2`. docs/reference/message-rows.md has the syntax.
import { formatNodeList, majorityOf, maxOf, type Notation, type Result } from '../../../../base/index.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { familyOf } from '../../../../core/table/node-rows.ts';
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
import { normalizeValue } from '../../../../core/table/table-value.ts';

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

/** The largest cluster, with the proposers that a run adds. */
export const MAX_RUN_NODES = 15;
const MAX_EVENTS = 200;
const MAX_BALLOTS = 30;
const MAX_LINES = 300;
const MAX_LINE_CHARACTERS = 2_000;

/** After a list's bullet or number: a name before a colon or an equals sign, or the first word of a line. */
const NAME =
  /^[\s>•*-]*(?:\d[.)] +)?(?:(\(?[\p{L}\d]{1,12}(?: [\p{L}\d]{1,2})?\)?) *(?:\(\p{L}+\))?(?::| =)|((?:node|server|acceptor) \w{1,2}\b|\p{L}[\p{L}\d]{0,11})(?![^\s,;]))/iu;
const PREPARE = /(?<!\w)p(rep|repare)? ?[(<⟨[]?(n ?= ?)?\d/i;

interface NamedLine extends SourceLine {
  readonly name: string;
  readonly hasColon: boolean;
  /** The line without markup, and the offset of the text after the name. */
  readonly plain: string;
  readonly start: number;
  readonly firstEvent: WrittenEvent | null;
}

/** Removes a final comment and the markup of Markdown, LaTeX and CSV. */
const removeMarkup = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/\\(?:text|math)(?:tt|it|rm|bf|sf)?\b|_(?=\{|\d)|\*\*|[`${}\u200B\uFEFF]|(?<=\S) +(?:#|\/\/).*/g, '')
    .replace(/\\(?:\\|hline|q?quad|[,; ])|(?<![(,=] ?\w*)"|"(?! ?[)>⟩])|[\s|&│]/g, (markup) => ' '.repeat(markup.length));

function splitLines(text: string): NamedLine[] {
  const lines = text.split(/\r\n|[\r\n]/, MAX_LINES + 1).map((line, i) => ({ line: i + 1, text: line }));
  const filled = lines.filter((line) => /[\p{L}\d]/u.test(line.text));
  // Running text puts all rows in one line.
  const rows =
    filled.length === 1 ? filled[0]!.text.split(/(?<=\w)[;/, ]+(?=[A-Zns]\d?: )/).map((part) => ({ ...filled[0]!, text: part })) : filled;
  return rows.map((row) => {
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
  return { ...namesToNotation(acceptors), ...namesToNotation([...acceptors, ...proposers, `${prefix}new`].slice(0, MAX_RUN_NODES)) };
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
    const isAmongRows = line.line > evident[0]!.line && line.line <= evident.at(-1)!.line + 1;
    return looksLikeRow(line) ? isAmongRows || textAfterName(line) !== '' : isAmongRows && line.hasColon;
  };
  const candidates = lines.filter((line) => evident.includes(line) || namesAcceptor(line));
  const rows = candidates.filter(
    (line) => looksLikeRow(line) || !candidates.some((other) => isSameName(other, line) && looksLikeRow(other)),
  );
  const misnamed = lines.find((line) =>
    rows.includes(line) ? /^(proposer|learner|client)/i.test(line.name) : listsMessages(/:(.*)/.exec(line.plain)?.[1] ?? ''),
  );
  if (misnamed !== undefined) refuse(misnamed.line, quote(misnamed.text), 'only the rows of acceptors, each with a name such as S1');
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

// Reads one acceptor's events in the notation of lecture notes, such as `p1 a1A reboot p2`.

interface WrittenEvent {
  readonly kind: 'prepare' | 'accept' | 'decided' | 'crash' | 'restart';
  readonly text: string;
  /** The event's offset in its line. A run follows the text from left to right where it can. */
  readonly column: number;
  /** Such as `3` or `3.1`. Empty unless the event is a Prepare or an Accept. */
  readonly ballot: string;
  /** Null if the event has no value, or if the text leaves it open. */
  readonly value: string | null;
  /** The reply that the text states. */
  readonly mark?: 'rejected' | 'accepted';
}

const BALLOT = String.raw`(?<round>\d{1,5})(?:\.[ns]?(?<owner>\d{1,2}))?(?!\.?\d)`;
const VALUE = String.raw`v?\?+|no-op|[\p{L}\d](?:[\p{L}\d'′=+_]{0,28}[\p{L}\d'′+])?`;
const OPENING = String.raw` ?[(<⟨[] *`;
const CLOSING = String.raw` *[)>⟩\]]`;
const LABELED_BALLOT = `(?:[nb] ?= ?)?${BALLOT}`;
const LABELED_VALUE = `(?:v ?= ?)?['"]?(?<value>${VALUE})['"]?`;
const END = String.raw`(?![^\s,;.(\]✓✔✗✘])`;

const pattern = (source: string): RegExp => new RegExp(`^(?:${source})${END}`, 'iu');

/** The first matching spelling wins. */
const SPELLINGS: readonly (readonly [WrittenEvent['kind'], RegExp])[] = [
  ['crash', pattern('[(<]?(?:crash(?:e[sd])?|dead|die[sd]|down|fail(?:s|ed)?|offline|†)[)>]?')],
  ['restart', pattern('[(<]?(?:crash[+/])?(?:reboot|restart|recover)(?:s|ed)?[)>]?')],
  ['prepare', pattern(`(?:p|prep|prepare)${OPENING}${LABELED_BALLOT}${CLOSING}`)],
  ['prepare', pattern(`(?:p|prep|prepare) ?${BALLOT}`)],
  ['accept', pattern(`(?:a|acc|accept)${OPENING}${LABELED_BALLOT}(?: *[,;:/ ] *${LABELED_VALUE})?${CLOSING}`)],
  ['accept', pattern(`(?:a|acc|accept) ?${BALLOT}[(<⟨[](?!rej|nack|ok\\b|accepted|crash)${LABELED_VALUE}${CLOSING}`)],
  ['accept', pattern(`(?:a|acc|accept) ?${BALLOT}(?:[:/=.-]?${LABELED_VALUE})?`)],
  ['decided', pattern(`(?:d|decided?)${OPENING}${LABELED_VALUE}${CLOSING}`)],
  ['decided', pattern(`(?:decided? |d(?!ecide))(?<value>${VALUE})`)],
];
const SEPARATE_VALUE = pattern(`(?: *[,:] *| )${LABELED_VALUE}`);
const MARK = /^ *(?:(?<rejected>[✗✘]|\((?:rej|reject|rejected|nack)\))|[✓✔]|\((?:ok|accepted)\))/iu;
/** Arrows, dots, dashes and the brackets of a list only fill the space between events. */
const FILLER = /^(?:<-+|-+>|\(?(?:none|nothing)\b\)?|[\s,;.[\]_←→–—-])*/i;

const EXPECTED_EVENT = 'a Prepare such as p1, an Accept such as a1A, a decision such as dA, crash or reboot';
/** Words of lecture notes that are not events, with what to write instead. */
const EXPECTED_IN_PLACE_OF: readonly (readonly [RegExp, string])[] = [
  [/^\(?(rej|nack|ignored|refused|ok\b)/i, 'the mark directly after its message, as in a1A(rejected) or a1A(ok), or no mark'],
  [/^\(?(lost|dropped|delayed|missed)/i, 'only the messages that the acceptor receives'],
  [/^(promise|accepted|ack\b|(prepare|accept)[-_ ]?(ok|rej))/i, 'only Prepares and Accepts, from which the replies follow'],
];
const expectedInPlaceOf = (text: string): string | undefined => EXPECTED_IN_PLACE_OF.find(([word]) => word.test(text))?.[1];

/** Reads the event at the start of the text. */
function matchEvent(text: string, column = 0): WrittenEvent | null {
  const [kind, spelling] = SPELLINGS.find(([, other]) => other.test(text)) ?? [];
  if (kind === undefined || expectedInPlaceOf(text) !== undefined) return null;
  const { 0: written, groups: { round, owner, value } = {} } = spelling!.exec(text)!;
  const ballot = round === undefined ? '' : `${Number(round)}${owner === undefined ? '' : `.${Number(owner)}`}`;
  // In `A 3.1 X` and `a1,X`, the next word is the value, unless it is an event.
  const rest = text.slice(written.length);
  const next = rest.replace(/^[\s,:]*/, '');
  const takesValue = kind === 'accept' && value === undefined && /\d$/.test(written) && expectedInPlaceOf(next) === undefined;
  const separate = takesValue && !SPELLINGS.some(([, other]) => other.test(next)) ? SEPARATE_VALUE.exec(rest.replace(/^ +/, ' ')) : null;
  const length = separate === null ? written.length : written.length + separate[0].length + rest.length - rest.replace(/^ +/, ' ').length;
  const mark = ballot === '' ? null : MARK.exec(text.slice(length));
  const stated = separate?.groups!['value'] ?? value ?? '?';
  return {
    kind,
    text: text.slice(0, length + (mark?.[0].length ?? 0)),
    column,
    ballot,
    value: stated.endsWith('?') ? null : stated,
    ...(mark !== null && { mark: mark.groups!['rejected'] === undefined ? 'accepted' : 'rejected' }),
  };
}

const skipFiller = (text: string): string => text.replace(FILLER, '');

/** Reads the events of a line from the offset `start` on. */
function readRowEvents(text: string, start: number, line: number): WrittenEvent[] {
  const events: WrittenEvent[] = [];
  for (let rest = skipFiller(text.slice(start)); rest !== ''; rest = skipFiller(rest.slice(events.at(-1)!.text.length))) {
    const event = matchEvent(rest, text.length - rest.length);
    if (event === null) refuse(line, quote(rest.split(' ')[0]!), expectedInPlaceOf(rest) ?? EXPECTED_EVENT);
    const found = quote(event.text);
    if (event.value === null ? event.kind === 'decided' : normalizeValue(event.value) === null)
      refuse(line, found, 'a value of one word, such as A');
    if (events.at(-1)?.kind === 'crash' && event.kind !== 'restart') refuse(line, `${found} after a crash`, '“reboot” between them');
    events.push(event);
  }
  return events;
}
