// Splits a text into a grid of cells, for tables of logs and for rows of messages. The text is a Markdown or LaTeX table, a spreadsheet's
// TSV or CSV, a program's printed state, or words separated by spaces.
import { dsvFormat } from 'd3-dsv';
import { hasMarkup, removeMarkup } from './cell-markup.ts';
import { hasLatexTable, splitLatexTable } from './latex-table.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { checkIsRemark, familyOf, isRole, PAGE_NUMBER } from './node-rows.ts';
import { splitPrintedState } from './printed-state.ts';
import { removeProseColumns } from './prose-columns.ts';
import { isComment, isNumberedTitle, isProse, isMessageRemark } from '../../../../core/table/prose.ts';
import { findSharedNames, removeCellRemarks, removeLineRemarks } from './row-remarks.ts';
import {
  countLineBreaks,
  isEntry,
  parseHeading,
  VARIABLES_EXAMPLE,
  type CellGrid,
  type CellSyntax,
  type SplitText,
  type TextRow,
} from './table-source.ts';
import { catchRefusal, quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';

const BRACKETED = /\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|\[[^[\]]*\]/g;
/** A node's name before a colon, as in `Server 1: 1, 1, 2`. */
const NAME_AND_COLON = /^(\s*)(\(?\p{L}[\p{L}\d _*-]{0,20}?\)?) *:(?=[\s[]|$)/u;
/** An empty cell, or part of a horizontal rule. One or two dashes stand for a missing entry instead. */
const EMPTY_OR_RULE = /^([-=─━═:+┌┬┐├┼┤└┴┘]{3,})?$/;
/** The start of a row within a line, such as `S2: ` or `S2 = [`. */
const ROW_START =
  /(?<![^\s,;/|])((?:(?:[Nn]ode|[Ss]erver|[Aa]cceptor|[Rr]eplica) )?(?:\p{L}{0,8}\d{1,2}|\p{Lu}\p{Ll}{0,11}|[a-z]))(?:: | ?[:=]? ?(?=\[)|(?<=(?:^|[;/] )[Sn]\d) (?=\w))/gu;
/** One entry in its own box, such as `[T=1]` or `[term=1, x]`. */
const BOXED_ENTRY = /\[(?:t|term) ?[=:] ?(\d{1,9})((?:[,:] ?| )(?!(?:t|term|i|idx|index) ?[=:])[^\s,()[\]]{1,40})?\]/gi;
/** LaTeX's spaces and line breaks, in rows outside a table environment. */
const LATEX_SPACING = /(?<!\\)\\(q?quad\b|hline\b|[,; ]|\\(?=\s*(\\hline)?$))/g;
const MAX_JOINED_ROWS_CHARACTERS = 5_000;
/** Lines that are no part of a table in any format. Other remarks are found by comparing them with the rows of the nodes. */
const REMARK_LINES = [
  /^\s*(#+ |% |\/\/|```|sep=.\s*$)/,
  /^[\s|,;"*_]*(tab(le|leau|elle|ella|ela|el|la|\.)|fig(ure|ura|\.)|abb(ildung|\.)|page|p[áa]gina|seite|p\.|таблица|рис\.|стр\.|[表图図]) ?\d/iu,
  /^[\s"]*(\p{L}+,? ){3}\p{L}[^\t|]*(?<!\s)[.:?!]["\s,;]*$/u,
];
/** Three words in a row before any separator, or a numbered caption in any language. */
const PROSE = /^[^\t|,;]{0,40}\p{L}{2} \p{L}{2,20} \p{L}{2}|^\p{L}+ ?\d+ ?[:.：][^\d\t|]+$/u;
/** One word, a bracketed entry, a printed log, a call, a quoted value, a vote such as `x in 3`, or a heading of two words. */
const WORD =
  /\[(?=[^\]]{0,100}(?:\{|[ (]['"]|\(\w+=)).*|\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|\b(?:voted|current|log|commit|next|match) (?:for|term|index)\b|\b(?:slot|index) \d+(?= +(?:slot|index) \d|\s*$)|[a-z]\w{0,20}\([^()]{0,40}\)(?![^\s,\]])|(?:["“][^"“”]{1,40}["”]|[^\s,[\]])+(?: in \d[\w.]*)?/gi;
/** The gap in `[x, , z]` or `[x] [] [z]`. */
const EMPTY_ITEM = /(?=,)(?<=[[,] {0,20})|(?=\] {0,20}\[)(?<=\[ {0,20})/;
const WORD_OR_EMPTY_ITEM = new RegExp(`(${EMPTY_ITEM.source})|${WORD.source}`, 'gi');
/** The bullet of a list of nodes, as in `- S1: 1 1`. */
const BULLET = /^ {0,8}(?:[-•](?= [*`]{0,2}\p{L}[\p{L}\d ]{0,12}[*`]{0,2}:)|\*(?= [*`]{0,2}\p{L}{1,8} ?\d[*`]{0,2}:[*`]{0,2} +[\d[(]))/u;

export function splitTableText(text: string, syntax: CellSyntax): CellGrid {
  const original = text
    .normalize('NFC')
    .replace(/[\uFEFF\u200B\f]/g, '')
    .split(/\r\n|[\r\n]/);
  const lines = original.map((text, i) => ({ line: i + 1, text }));
  const isLatex = original.some(hasLatexTable) || isInMostRows(lines, (text) => /&.*\\\\/.test(text.slice(-2_000)));
  const remarkSyntax = { ...syntax, sharedNames: findSharedNames(lines) };
  const bare = isLatex ? [] : lines.flatMap(splitJoinedRows).map((line) => removeLineRemarks(line, remarkSyntax));
  const split = isLatex ? splitLatexLines(lines) : splitByFormat(bare, syntax);
  const annotated = new Set(bare.flatMap(({ line, remarks }) => (remarks.length > 0 ? line : [])));
  const withRemarks = <T extends SourceLine>(source: T): T =>
    annotated.has(source.line) && source.text !== '' ? { ...source, text: original[source.line - 1]! } : source;
  const filled = split.rows
    .map((row) => ({ ...withRemarks(row), cells: row.cells.map(cleanCell) }))
    .filter(({ cells }) => !cells.every((cell) => EMPTY_OR_RULE.test(cell)));
  const { rows: dataRows, ignoredColumns } = removeProseColumns(filled, syntax);
  const rows = dataRows.map((row) => removeCellRemarks(row, remarkSyntax));
  return {
    format: split.format,
    rows,
    ignored: split.ignored.map(withRemarks),
    remarks: [...bare, ...rows].flatMap(({ line, remarks }) => remarks.map((text) => ({ line, text }))),
    ignoredColumns,
  };
}

/** Running text puts several rows in one line, as in `S1: 1 1; S2: 1`. Their names must differ, and be of one kind. */
function splitJoinedRows(source: SourceLine): SourceLine[] {
  const { line, text } = source;
  if (text.length > MAX_JOINED_ROWS_CHARACTERS || isComment(text)) return [source];
  const outermost = text.replace(BRACKETED, (group) => group[0]!.padEnd(group.length, '_')).split(/[{#←]|\/\//)[0]!;
  const [first, ...others] = outermost.matchAll(ROW_START);
  if (first === undefined || text.slice(0, first.index).trim() !== '' || /^\d/.test(first[1]!)) return [source];
  const kindOf = (name: string): string => `${familyOf(name)} ${/^\p{Lu}/u.test(name)} ${parseHeading(name) === null}`;
  const starts = [first, ...others.filter((start) => kindOf(start[1]!) === kindOf(first[1]!))];
  if (starts.length === 1 || parseHeading(first[1]!) !== null || new Set(starts.map((start) => start[1])).size < starts.length)
    return [source];
  const parts = starts.map(({ index }, i) =>
    text
      .slice(index, starts[i + 1]?.index)
      .trimEnd()
      .replace(/,? and$|[,;/|.]$/, ''),
  );
  // Without numbered names, `Figure: logs Source: exam` could be a caption.
  return familyOf(first[1]!) !== null || parts.every((part) => /[\d[]/.test(part)) ? parts.map((text) => ({ line, text })) : [source];
}

/** A spreadsheet may write the number 1 as `1E+00`. */
const cleanCell = (cell: string): string =>
  cell
    .trim()
    .replaceAll('\n', ' ')
    .replace(/^\d(\.\d+)?E\+0\d$/i, (number) => String(Number(number)));

const isRemarkLine = ({ text }: SourceLine): boolean =>
  isNumberedTitle(text) || isMessageRemark(text) || REMARK_LINES.some((pattern) => pattern.test(text));
const isContent = (line: SourceLine): boolean => line.text.trim() !== '' && !isRemarkLine(line);

/** Prose and page numbers do not show the format. */
function isInMostRows(lines: readonly SourceLine[], test: (text: string) => boolean): boolean {
  const content = lines.filter(isContent);
  const rowLike = content.filter(({ text }) => /\d/.test(text) && !PAGE_NUMBER.test(text.trim()) && !PROSE.test(text));
  const sample = rowLike.length > 0 ? rowLike : content;
  return sample.length > 0 && sample.filter(({ text }) => test(text)).length * 2 >= sample.length;
}

/** Writes `[T=1]` as `(t1)` of the same length, because square brackets otherwise enclose a whole log. */
function unboxEntries(text: string): string {
  // Beside entries of another form, the box could hold the node's current term.
  if (/\s\[?\d/.test(text.replace(NAME_AND_COLON, '').replace(BOXED_ENTRY, ''))) return text;
  return text.replace(
    BOXED_ENTRY,
    (box, term: string, value: string | undefined) => `(t${term}${value ?? ''}`.padEnd(box.length - 1) + ')',
  );
}

const toSpaces = ({ length }: string): string => ' '.repeat(length);

/** Without a table environment, a title would become a part of the first cell. */
function splitLatexLines(lines: readonly SourceLine[]): SplitText {
  const hasEnvironment = lines.some(({ text }) => hasLatexTable(text));
  const isTitle = (line: SourceLine): boolean => !hasEnvironment && !/[&\\]/.test(line.text) && (isRemarkLine(line) || isProse(line.text));
  const split = splitLatexTable(lines.map((line) => (isTitle(line) ? '' : line.text)));
  return { ...split, ignored: [...split.ignored, ...lines.filter(isTitle)] };
}

function splitByFormat(source: readonly SourceLine[], { splitsWords }: CellSyntax): SplitText {
  const listsTerms = source.some(({ text }) => /\d,? (t|term) ?= ?\d+\]/i.test(text));
  const all = source.map(({ line, text }) => ({
    line,
    text: (listsTerms ? text : unboxEntries(text)).replace(/[│┃║]/g, '|').replace(BULLET, toSpaces).replace(LATEX_SPACING, toSpaces),
  }));
  const [lines, ignored] = [all.filter(isContent), all.filter(isRemarkLine)];
  const printed = splitsWords ? splitPrintedState(all.map((line) => (isRemarkLine(line) ? { ...line, text: '' } : line))) : null;
  if (printed !== null) return { format: 'spreadsheet', rows: printed, ignored };
  const hasPipe = ({ text }: SourceLine): boolean => text.includes('|');
  const hasRule = lines.some((line) => hasPipe(line) && isMarkdownRule(line.text));
  if (hasRule || isInMostRows(lines, (text) => text.includes('|'))) {
    const rows = splitMarkdownRows(lines.filter(hasPipe));
    const around = lines.filter((line) => !hasPipe(line) && !EMPTY_OR_RULE.test(line.text.trim()));
    if (!splitsWords) return { format: 'markdown', rows: [...rows, ...around.map(toSingleCell)].sort((a, b) => a.line - b.line), ignored };
    if (!hasRule) around.forEach(checkIsRemark);
    return { format: 'markdown', rows, ignored: [...ignored, ...around] };
  }
  const separators = isInMostRows(lines, (text) => NAME_AND_COLON.test(text.replace(/[*`$]/g, ''))) ? ['\t'] : ['\t', ';', ','];
  const separator = separators.find((s) => isInMostRows(lines, (text) => text.replace(BRACKETED, '').includes(s)));
  // A line that need not be split may have other quotation marks, as in `accept(1,"A")`.
  if (separator !== undefined && (splitsWords || catchRefusal(() => splitDelimited(lines, separator)).ok))
    return { format: 'spreadsheet', rows: splitDelimited(lines, separator).map(withoutMarkup), ignored };
  return { format: 'words', rows: splitsWords ? joinNumberedNames(lines.map(splitMarkedUpWords)) : lines.map(toSingleCell), ignored };
}

const withoutMarkup = (row: TextRow): TextRow => ({
  ...row,
  cells: row.cells.map((cell, i) => (hasMarkup(cell) ? removeMarkup(cell, row.line, i + 1) : cell)),
});

/** The line may be a sentence, so unknown markup stays. It is refused later if the line is a row. */
function toSingleCell(source: SourceLine): TextRow {
  const row = { ...source, cells: [source.text] };
  const plain = catchRefusal(() => withoutMarkup(row));
  return plain.ok ? plain.value : row;
}

/** Markup is removed from each word, which keeps the words aligned, unless it encloses several words. */
function splitMarkedUpWords(source: SourceLine): TextRow {
  const row = withoutMarkup(splitWords(source));
  if (!hasMarkup(row.cells.join(' '))) return row;
  return { ...splitWords({ line: source.line, text: removeMarkup(source.text, source.line, 1) }), text: source.text };
}

const isMarkdownRule = (text: string): boolean => /^[\s|:+=-]*$/.test(text) && /--|:-|-:|==/.test(text);

function splitMarkdownRows(lines: readonly SourceLine[]): TextRow[] {
  // Single dashes are a rule only below the first row. Elsewhere they are empty cells.
  const isRule = (text: string, i: number): boolean => isMarkdownRule(text) || (i === 1 && /^[\s|-]*$/.test(text) && !/\|\s*\|/.test(text));
  return lines
    .filter(({ text }, i) => !isRule(text, i))
    .map(({ line, text }) => {
      const parts = text.trim().split(/(?<!\\)\|/);
      const cells = parts.slice(parts[0] === '' ? 1 : 0, parts.at(-1) === '' ? -1 : undefined);
      return { line, text, cells: cells.map((cell, i) => removeMarkup(cell.trim(), line, i + 1)) };
    });
}

function splitDelimited(lines: readonly SourceLine[], separator: string): TextRow[] {
  const body = lines.map(({ text }) => text).join('\n');
  // The CSV parser would drop the text after a stray quotation mark.
  const quotedCells = body.matchAll(new RegExp(`(?<=^|${separator})"(?:[^"]*(?:""[^"]*)*("(?=${separator}|$)))?`, 'gm'));
  for (const { 1: closingMark, index } of quotedCells) {
    if (closingMark !== undefined) continue;
    const { line, text } = lines[countLineBreaks(body.slice(0, index))]!;
    refuse(line, `a stray quotation mark in ${quote(text)}`, 'quotation marks only around a whole cell');
  }
  let next = 0;
  return dsvFormat(separator)
    .parseRows(body)
    .map((cells) => {
      const source = lines.slice(next, (next += 1 + countLineBreaks(cells.join(''))));
      return { line: source[0]!.line, text: source.map(({ text }) => text).join(' '), cells };
    });
}

function splitWords({ line, text }: SourceLine): TextRow {
  const [prefix = '', indent = '', name = ''] = NAME_AND_COLON.exec(text) ?? [];
  const rest = text.slice(prefix.length);
  const afterLog = /\] *(\([^()]*\)) *$/.exec(rest)?.[1];
  if (afterLog !== undefined && isEntry(afterLog))
    refuse(line, `${quote(afterLog)} after the log`, `variables such as ${VARIABLES_EXAMPLE}, or “# ” before a remark`);
  const words = [...rest.matchAll(WORD_OR_EMPTY_ITEM)].map(({ 0: word, 1: empty, index }) => ({
    word: empty === undefined ? word : '-',
    start: prefix.length + index,
  }));
  const all = name === '' ? words : [{ word: name, start: indent.length }, ...words];
  const itemStarts = new Set(Array.from(text.matchAll(/[,[] */g), ({ 0: mark, index }) => index + mark.length));
  return { line, text, itemStarts, cells: all.map(({ word }) => word), spans: all.map(({ word, start }) => [start, start + word.length]) };
}

/** Reads `Server 1 …`, `Server 2 …` as names of two words. */
function joinNumberedNames(rows: readonly TextRow[]): readonly TextRow[] {
  const candidates = rows.filter(({ cells: [word = '', number = ''] }) => /^\p{L}{4,} \d+$/u.test(`${word} ${number}`) && !isRole(word));
  const withWordOf = (row: TextRow): TextRow[] => candidates.filter(({ cells }) => cells[0]!.toLowerCase() === row.cells[0]!.toLowerCase());
  const numbered =
    candidates
      .slice(0, MAX_TABLE_NODES * 2)
      .map(withWordOf)
      .find(({ length }) => length > 1) ?? [];
  // A heading row such as `Node 1 2 3` is followed by the row of node 1.
  const [first, ...others] = numbered.map(({ cells }) => cells[1]);
  const hasHeading = others.includes(first) || (/^\s*\S+ {2}/.test(numbered[0]?.text ?? '') && !/^\s*\S+ {2}/.test(numbered[1]!.text));
  return rows.map((row) => {
    if (!numbered.includes(row) || (hasHeading && row === numbered[0])) return row;
    return { ...row, cells: [row.cells.slice(0, 2).join(' '), ...row.cells.slice(2)], spans: row.spans!.slice(1) };
  });
}
