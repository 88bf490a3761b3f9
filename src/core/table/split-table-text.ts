// Splits pasted text into rows of cells. The text is a Markdown or LaTeX table, a spreadsheet's TSV or CSV, a program's printed state, or
// words separated by spaces.
import { dsvFormat } from 'd3-dsv';
import MarkdownIt from 'markdown-it';
import { hasLatexTable, splitLatexTable, latexToText } from './latex-table.ts';
import { MAX_TABLE_NODES } from './log-table.ts';
import { checkIsRemark, isRole, PAGE_NUMBER } from './node-rows.ts';
import { splitPrintedState } from './printed-state.ts';
import { countLineBreaks, quote, refuse, type SourceLine, type SplitText, type TextRow } from './table-source.ts';

const BRACKETED = /\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|\[[^[\]]*\]/g;
/** A node's name before a colon, as in `Server 1: 1, 1, 2`. */
const NAME_AND_COLON = /^(\s*)(\(?\p{L}[\p{L}\d _*-]{0,20}?\)?) *:(?=[\s[]|$)/u;
/** An empty cell, or part of a horizontal rule. One or two dashes stand for a missing entry instead. */
const EMPTY_OR_RULE = /^([-=─━═:+┌┬┐├┼┤└┴┘]{3,})?$/;
/** A remark after a node's name, as in `S1 (leader)` or `leader for term 8`, or the time that Go's logger prints before a line. */
const REMARK_IN_ROW =
  /(?<=[\p{L}\d]) ?\((?:(?:old|new) )?(?:leader|follower|candidate|crashed|down|dead|failed)\)|(?<=^[\s|"]{0,20}(?:\*\*)?(?:old |new )?leader) \(?(?:(?:for|of|in) )?term \d{1,9}\)?|^\d{4}\/\d\d\/\d\d [\d:.]{8,15}/giu;
/** Lines that are no part of a table in any format. Other remarks are found by comparing them with the rows of the nodes. */
const REMARK_LINES = [
  /^\s*(#+ |\/\/|```|sep=.\s*$)/,
  /^[\s|,;"*_]*(tab(le|leau|elle|ella|ela|el|la|\.)|fig(ure|ura|\.)|abb(ildung|\.)|page|p[áa]gina|seite|p\.|таблица|рис\.|стр\.|[表图図]) ?\d/iu,
  /^[\s|"*_]*(quiz|exam|exercise|example|homework|problem|question|lecture) \d+[\s|,;:"*_]*$/i,
  /^[\s"]*(\p{L}+,? ){3}\p{L}[^\t|]*(?<!\s)[.:?!]["\s,;]*$/u,
];
/** Three words in a row before any separator, or a numbered caption in any language. */
const PROSE = /^[^\t|,;]{0,40}\p{L}{2} \p{L}{2,20} \p{L}{2}|^\p{L}+ ?\d+ ?[:.：][^\d\t|]+$/u;
/** One word, a bracketed entry, a printed log, a vote such as `x in 3`, or a heading of two words. */
const WORD =
  /\[(?=[^\]]{0,100}(?:\{|[ (]['"]|\(\w+=)).*|\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|\b(?:voted|current|log|commit|next|match) (?:for|term|index)\b|\b(?:slot|index) \d+(?= +(?:slot|index) \d|\s*$)|[^\s,[\]]+(?: in \d[\w.]*)?/gi;

export function splitTableText(text: string): SplitText {
  const original = text
    .normalize('NFC')
    .replace(/[\uFEFF\u200B\f]/g, '')
    .split(/\r\n|[\r\n]/);
  const remarks = new Set<string>();
  // Spaces replace a remark, so that the cells after it stay under their headings.
  const lines = original.map((line) => line.replace(REMARK_IN_ROW, (remark) => (remarks.add(remark.trim()), ' '.repeat(remark.length))));
  const split = splitByFormat(lines);
  const withRemarks = ({ line, text }: SourceLine): SourceLine => ({ line, text: text === lines[line - 1] ? original[line - 1]! : text });
  const rows = split.rows.map((row) => ({ ...row, ...withRemarks(row), cells: row.cells.map(cleanCell) }));
  return {
    ...split,
    rows: rows.filter(({ cells }) => !cells.every((cell) => EMPTY_OR_RULE.test(cell))),
    ignored: split.ignored.map(withRemarks),
    notes: remarks.size === 0 ? [] : [`Ignored remarks: ${[...remarks].slice(0, 10).join(', ')}.`],
  };
}

/** A spreadsheet may write the number 1 as `1E+00`. */
const cleanCell = (cell: string): string =>
  cell
    .trim()
    .replaceAll('\n', ' ')
    .replace(/^\d(\.\d+)?E\+0\d$/i, (number) => String(Number(number)));

function splitByFormat(texts: readonly string[]): SplitText {
  const filled = texts.map((text, i) => ({ line: i + 1, text })).filter(({ text }) => text.trim() !== '');
  const isRemark = ({ text }: SourceLine): boolean => REMARK_LINES.some((pattern) => pattern.test(text));
  const ignored = filled.filter(isRemark);
  const lines = filled.filter((line) => !isRemark(line)).map(({ line, text }) => ({ line, text: text.replace(/[│┃║]/g, '|') }));
  // Prose and page numbers do not show the format.
  const rowLike = lines.filter(({ text }) => /\d/.test(text) && !PAGE_NUMBER.test(text.trim()) && !PROSE.test(text));
  const sample = rowLike.length > 0 ? rowLike : lines;
  const isInMostLines = (test: (text: string) => boolean): boolean => sample.filter(({ text }) => test(text)).length * 2 >= sample.length;
  if (texts.some(hasLatexTable) || (sample.length > 0 && isInMostLines((text) => /&.*\\\\/.test(text.slice(-2_000)))))
    return splitLatexTable(texts);
  const remarkLines = new Set(ignored.map(({ line }) => line));
  const printed = splitPrintedState(texts.map((text, i) => (remarkLines.has(i + 1) ? '' : text)));
  if (printed !== null) return { format: 'spreadsheet', rows: printed, ignored, notes: [] };
  const hasPipe = ({ text }: SourceLine): boolean => text.includes('|');
  const hasRule = lines.some((line) => hasPipe(line) && isMarkdownRule(line.text));
  if (hasRule || isInMostLines((text) => text.includes('|'))) {
    const around = lines.filter((line) => !hasPipe(line) && !EMPTY_OR_RULE.test(line.text.trim()));
    if (!hasRule) around.forEach(checkIsRemark);
    return { format: 'markdown', rows: splitMarkdownRows(lines.filter(hasPipe)), ignored: [...ignored, ...around], notes: [] };
  }
  const separators = isInMostLines((text) => NAME_AND_COLON.test(text)) ? ['\t'] : ['\t', ';', ','];
  const separator = separators.find((s) => isInMostLines((text) => text.replace(BRACKETED, '').includes(s)));
  const rows = (separator === undefined ? joinNumberedNames(lines.map(splitWords)) : splitDelimited(lines, separator)).map((row) => ({
    ...row,
    cells: row.cells.map((cell, i) => (hasMarkup(cell) ? removeMarkup(cell, row.line, i + 1) : cell)),
  }));
  return { format: separator === undefined ? 'words' : 'spreadsheet', rows, ignored, notes: [] };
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
  const words = [...text.slice(prefix.length).matchAll(WORD)].map(({ 0: word, index }) => ({ word, start: prefix.length + index }));
  const all = name === '' ? words : [{ word: name, start: indent.length }, ...words];
  return { line, text, cells: all.map(({ word }) => word), spans: all.map(({ word, start }) => [start, start + word.length]) };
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

// Reads the Markdown, HTML and LaTeX markup within one cell. Markup that may change the meaning, such as a strikethrough, is refused.

// The entry `<x@3>` is not an email address.
const parser = new MarkdownIt({ html: true }).disable('autolink');

const HTML_TAG_TEXTS: readonly (readonly [RegExp, string])[] = [
  [/^<br\b/i, ' '],
  [/^<sub>/i, '_'],
  [/^<sup>/i, '^'],
  [/^<nil>/, 'nil'],
  [/^<\/?(b|strong|i|em|u|code|tt|kbd|mark|small|span|font|sub|sup)[\s>]/i, ''],
];
/** Longer than any entry, heading or list of entries with markup. */
const MAX_MARKUP_CHARACTERS = 5_000;

/** True for markup that is unlikely to be part of a value, so that it is also read outside Markdown. */
const hasMarkup = (cell: string): boolean => /\$[^$]+\$|\\[a-z]+\{|\*\*[^*]+\*\*|`[^`]+`/i.test(cell);

function removeMarkup(cell: string, line: number, column: number): string {
  if (cell.length > MAX_MARKUP_CHARACTERS) return cell;
  if (/(?<!\\)\\[a-z]+\{/i.test(cell.replace(/\$[^$]+\$/g, ''))) return latexToText(cell, line, column);
  const withoutFormulas = cell.replace(/(`[^`]*`|\\.)|\$([^$]+)\$|\[\^\w+\]/g, (_, literal?: string, formula?: string) =>
    formula === undefined ? (literal ?? '') : latexToText(formula, line, column).replace(/[!-/:-@[-`{-~]/g, '\\$&'),
  );
  const texts = (
    parser.parseInline(
      withoutFormulas.replace(/(?<!\\)<sup>\\?([*†‡])<\/sup>/gi, (_, mark: string) => mark.replace('*', '\\*')),
      {},
    )[0]?.children ?? []
  ).map(({ type, content }) => {
    if (/^(text|code_inline|em_|strong_)/.test(type)) return content;
    const text = type === 'html_inline' ? HTML_TAG_TEXTS.find(([pattern]) => pattern.test(content))?.[1] : undefined;
    return text ?? refuse(`${line}, column ${column}`, `markup that Synod does not know in ${quote(cell)}`, 'text, emphasis or code');
  });
  return texts.join('');
}
