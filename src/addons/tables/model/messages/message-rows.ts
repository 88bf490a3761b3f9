// Reads a text with one row of received messages for each acceptor, such as `S1: p1 a1A p2`. docs/reference/diagrams.md has the syntax.
import { majorityOf, maxOf, type Result } from '../../../../base/index.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { familyOf } from '../text/node-rows.ts';
import { isComment, isProse, REMARK_ADVICE, stripAnyMarkup } from '../../../../core/table/prose.ts';
import { listTypedNames, namesToNotation } from '../../../../core/table/table-notation.ts';
import { numberNodes } from '../text/table-numbering.ts';
import { parseHeading, plainName } from '../text/table-source.ts';
import { catchRefusal, quote, refuse, TableTextError, toIgnoredLine, type SourceLine } from '../../../../core/syntax/source-line.ts';
import type { WrittenEvent, MessageRows } from '../../../diagrams/model/index.ts';
import type { TableReading } from '../text/table-text.ts';
import { ballotOrderOf, matchEvent, readRowEvents, skipFiller } from './row-events.ts';
import { previewNamedLines, readNamedLines, textAfterName, type NamedLine } from './row-lines.ts';
import { checkNoProposerRow, isWantedValueLine, readWantedValues } from './proposer-rows.ts';
import { describeRemarks } from '../text/row-remarks.ts';

export interface ParsedRows extends MessageRows {
  readonly reading: TableReading;
}

const MAX_EVENTS = 200;
const MAX_BALLOTS = 30;
const PREPARE = /(?<!\w)p(rep|repare|romise)? ?[(<⟨[]?(n ?= ?)?\d/i;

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
  const lines = previewNamedLines(text);
  const rows = lines.filter(hasMessages);
  const isCompact = (row: NamedLine): boolean => row.hasColon && /^\S+$/.test(row.firstEvent?.text ?? '');
  if (rows.some((row) => /^p\d[\d.]*[\s,;](.*\W)?a\d[\d.]*[\p{L}?]/iu.test(textAfterName(row)))) return true;
  if (tableReading !== null)
    return rows.filter((row) => isCompact(row) || tableReading.ignoredLines.some(({ line }) => line === row.line)).length > 1;
  return rows.some((row) => isCompact(row) || (PREPARE.test(row.plain) && (row.hasColon || rows.length > 1 || lines.length === 1)));
}

/** Lists the lines that begin with a name and a message, even if the text has errors. */
export const findMessageRowLines = (text: string): number[] =>
  previewNamedLines(text).flatMap((row) => (hasMessages(row) && row.firstEvent !== null ? row.line : []));

export const readMessageRows = (text: string): Result<ParsedRows> => catchRefusal(() => readRows(text));

function readRows(text: string): ParsedRows {
  const { grid, lines: allLines } = readNamedLines(text);
  const lines = allLines.filter((line) => !isWantedValueLine(line));
  const named = selectRows(lines);
  const ignored = lines.filter((line) => !named.includes(line));
  const events = named.map(({ plain, start, line }) => readRowEvents(plain, start, line));
  const ballots = listBallots(events, named);
  const written = unifyValues(events, named);
  const nodes = numberNodes(named, false);
  const rows = Array.from({ length: maxOf(nodes) }, (_, i) => written[nodes.indexOf(i + 1)] ?? []);
  const names = named.map(({ name }, i) => ({ name, node: nodes[i]! }));
  const missing = rows.flatMap((_, i) => (nodes.includes(i + 1) ? [] : i + 1));
  const wanted = readWantedValues(allLines.filter(isWantedValueLine), ballots, (value) => unifyValue(value, written.flat()));
  const notes = [
    `Each row lists what one acceptor receives, in order. The columns do not fix the order across rows. A majority is ${majorityOf(rows.length)} of ${rows.length}.`,
    ...(missing.length > 0 ? [{ about: 'missing-acceptors', nodes: missing } as const] : []),
    ...wanted.notes,
    ...describeRemarks(grid, ignored),
    ...(grid.ignoredColumns.length > 0 ? [`Ignored columns: ${grid.ignoredColumns.join(', ')}.`] : []),
  ];
  return {
    rows: rows.map((row) => row.map((event) => ({ ...event, rank: ballots.indexOf(event.ballot) }))),
    ballots,
    wantedValues: wanted.values,
    reading: {
      names,
      ignoredLines: ignored.map(toIgnoredLine),
      notes,
    },
    notation: { names: 'A1', ...namesToNotation(listTypedNames(names)), ballots: '2.n5', values: 'plain' },
  };
}

const isSameName = (a: NamedLine, b: NamedLine): boolean => plainName(a.name) === plainName(b.name);
const looksLikeRow = (line: NamedLine): boolean =>
  line.firstEvent !== null || textAfterName(line) === '' || (line.hasColon && /(?<!\w)[pa]\d/i.test(textAfterName(line)));

/** False for a row with a dash, and for an empty row of a Markdown or LaTeX table. */
const isNameAlone = ({ text, plain, start }: NamedLine): boolean => plain.slice(start).trim() === '' && !/[|&]/.test(text);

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
  checkNoProposerRow(lines, evident);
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
    const hasContent = textAfterName(line) !== '' || (line.hasColon && !isNameAlone(line));
    return looksLikeRow(line) ? isAmongRows || hasContent : isAmongRows && line.hasColon;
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
  const stray = rows.find((row) => familyOf(row.name) === null && isNameAlone(row));
  if (stray !== undefined)
    refuse(
      stray.line,
      `${quote(stray.text)}, which could be an acceptor or a remark`,
      `${quote(`${stray.name}: -`)} for an acceptor that receives nothing. ${REMARK_ADVICE}`,
    );
  const merged = rows.find(({ mergedCell = '' }) => (matchEvent(mergedCell)?.ballot ?? '') !== '');
  if (merged !== undefined) refuse(merged.line, `${quote(merged.mergedCell!)} in a merged cell`, 'one cell for each acceptor and message');
  const repeated = rows.find((row, i) => rows.slice(0, i).some((other) => isSameName(other, row)));
  if (repeated !== undefined) refuse(repeated.line, `${quote(repeated.name)} in two rows`, 'one row for each acceptor');
  const extra = rows[MAX_TABLE_NODES];
  return extra === undefined ? rows : refuse(extra.line, `${rows.length} rows`, `at most ${MAX_TABLE_NODES} acceptors`);
}

/** Notes write `a1vA` or `a1A` for the value A, and `a1v1` for the value v1, which `d1` then decides. */
const unifyValue = (value: string, events: readonly WrittenEvent[]): string =>
  (events.some((event) => event.kind === 'accept' && event.value === `v${value}`) ? `v${value}` : value).replace(/^v(?=\p{Lu})/u, '');

function unifyValues(rows: readonly (readonly WrittenEvent[])[], lines: readonly SourceLine[]): WrittenEvent[][] {
  const events = rows.flat();
  const accepted = new Set(events.flatMap(({ kind, value }) => (kind === 'accept' ? (value ?? []) : [])));
  const unify = (value: string | null): string | null => value && unifyValue(value, events);
  return rows.map((row, i) =>
    row.map((event) => {
      const { kind, text, value, reportedVote } = event;
      // Any word that begins with d looks like a decision.
      if (
        kind === 'decided' &&
        /^(?:.\p{Ll}+|D\p{Lu}{2,})(?:$|.*\p{Dash})/u.test(text) &&
        !accepted.has(value!) &&
        !accepted.has(`v${value!}`)
      )
        refuse(lines[i]!.line, quote(text), `a decision such as d(${value!}), or a value joined to its Accept, as in a1:${text}`);
      return {
        ...event,
        value: unify(value),
        ...(reportedVote && { reportedVote: { ...reportedVote, value: unify(reportedVote.value) } }),
      };
    }),
  );
}

function listBallots(rows: readonly (readonly WrittenEvent[])[], lines: readonly SourceLine[]): string[] {
  const events = rows.flatMap((row, i) => row.map((event) => ({ ...event, line: lines[i]!.line })));
  const ballots = [...new Set(events.map(({ ballot }) => ballot))].filter((ballot) => ballot !== '');
  const other = events.find(({ ballot }) => ballot !== '' && ballot.includes('.') !== ballots[0]!.includes('.'));
  if (other !== undefined) refuse(other.line, quote(other.text), `every ballot in the same form as ${ballots[0]!}`);
  if (events.length > MAX_EVENTS || ballots.length > MAX_BALLOTS)
    throw new TableTextError(`The text is too long; expected at most ${MAX_EVENTS} events and ${MAX_BALLOTS} ballots.`);
  return ballots.sort((a, b) => ballotOrderOf(a) - ballotOrderOf(b));
}
