// Splits pasted text into rows of cells. The text is a Markdown or LaTeX table, a spreadsheet's TSV or CSV, lines of
// `key=value` pairs, or words separated by spaces.
import { dsvFormat } from 'd3-dsv';

export interface SplitText {
  /** The rows that have any text, with trimmed cells. */
  readonly rows: readonly (readonly string[])[];
  readonly format: 'markdown' | 'spreadsheet' | 'words';
}

const BRACKETED = /\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|\[[^[\]]*\]/g;
/** A node's name before a colon, as in `Server 1: 1, 1, 2`. */
const NAME_AND_COLON = /^(\(?\p{L}[\p{L}\d _]{0,20}\)?):(?=[\s[]|$)/u;
/** An empty cell, or part of a horizontal rule. One or two dashes stand for a missing entry instead. */
const EMPTY_OR_RULE = /^([-=─:+]{3,})?$/;
/** A remark after a node's name, as in `S1 (leader)` or `leader for term 8`. */
const ROLE_AFTER_NAME =
  /(?<=[\p{L}\d]) ?\((?:(?:old|new) )?(?:leader|follower|candidate|crashed|down|dead|failed)\)|(?<=leader) \(?(?:(?:for|of|in) )?term \d{1,9}\)?/giu;
/** A node's name and its first variable, as in `A1: n_p=5` or `S1 currentTerm = 3`. */
const NAME_AND_VARIABLE =
  /^(\p{L}[\p{L}\d _]{0,20}?)[:\s]\s{0,20}(?=(?:n_?[pa]|v_?a|promised?|accepted\w{0,9}|min_?proposal|maxv?bal|(?:current_?)?term|voted_?for|log) ?=)/iu;
const VARIABLE_NAME = /(?:^|[\s,;])([a-z]\w{0,30}) ?=/i;
/** More than a valid table has, so that the first unknown variable is still reported. */
const MAX_VARIABLES = 40;
const LATEX_SYMBOLS: Readonly<Record<string, string>> = { bot: '⊥', emptyset: '∅', gets: '←', leftarrow: '←', langle: '⟨', rangle: '⟩' };

export function splitTableText(text: string): SplitText {
  const lines = text
    .normalize('NFC')
    .replace(/[\uFEFF\u200B]/g, '')
    .replace(/[│┃║]/g, '|')
    .replace(ROLE_AFTER_NAME, '')
    .split(/\r\n|[\r\n]/)
    .filter((line) => line.trim() !== '' && !/^\s*(#+ |```|sep=.\s*$)/.test(line));
  const isInMostLines = (test: (line: string) => boolean): boolean => lines.filter(test).length * 2 >= lines.length;
  if (
    lines.some((line) => line.includes('\\begin{tabular')) ||
    isInMostLines((line) => line.includes('&') && /\\\\\s*(\\hline\s*)?$/.test(line))
  )
    return toSplitText('spreadsheet', splitLatexRows(lines));
  if (lines.length > 0 && lines.every((line) => NAME_AND_VARIABLE.test(line.trim())))
    return toSplitText('spreadsheet', splitVariables(lines));
  const pipeLines = lines.filter((line) => line.includes('|'));
  // Single dashes are a rule only below the first row. Elsewhere they are empty cells.
  const isRule = (line: string, i: number): boolean => isMarkdownRule(line) || (i === 1 && /^[\s|-]*$/.test(line) && !/\|\s*\|/.test(line));
  if (pipeLines.some(isMarkdownRule) || isInMostLines((line) => line.includes('|')))
    return toSplitText('markdown', pipeLines.filter((line, i) => !isRule(line, i)).map(splitMarkdownRow));
  const isList = isInMostLines((line) => NAME_AND_COLON.test(line.trim()));
  const separators = isList ? ['\t'] : ['\t', ';', ','];
  const separator = separators.find((s) => isInMostLines((line) => line.replace(BRACKETED, '').includes(s)));
  if (separator !== undefined) return toSplitText('spreadsheet', dsvFormat(separator).parseRows(lines.join('\n')));
  return toSplitText('words', joinNumberedNames(lines.map(splitWords)));
}

function toSplitText(format: SplitText['format'], rows: readonly (readonly string[])[]): SplitText {
  return {
    format,
    rows: rows
      .map((row) => row.map((cell) => cell.trim().replaceAll('\n', ' ')))
      .filter((row) => !row.every((cell) => EMPTY_OR_RULE.test(cell))),
  };
}

const isMarkdownRule = (line: string): boolean => /^[\s|:+=-]*$/.test(line) && /--|:-|-:|==/.test(line);

function splitMarkdownRow(line: string): string[] {
  const cells = line.trim().split(/(?<!\\)\|/);
  return cells.slice(cells[0] === '' ? 1 : 0, cells.at(-1) === '' ? -1 : undefined).map((cell) =>
    cell
      .replace(/(?<!\\)<br ?\/?>/gi, ' ')
      .trim()
      .replace(/^(\*\*|[*`])(.+)\1$/, '$2')
      .replace(/\\([^\w\s]|_)/g, '$1'),
  );
}

function splitLatexRows(lines: readonly string[]): string[][] {
  const first = lines.findIndex((line) => line.includes('\\begin{tabular'));
  const [body = ''] = lines
    .slice(Math.max(0, first))
    .map((line) => line.replace(/(?<!\\)%.*/, ''))
    .join(' ')
    .replace(/^.{0,200}?\\begin\{tabular\}(?:\[\w\])?\{(?:[^{}]|\{[^{}]{0,100}\}){0,1000}\}/, '')
    .split('\\end{tabular');
  const toText = (cell: string): string =>
    cell
      .replace(/\\(?:cline|cellcolor|rowcolor)\{[^{}]{0,100}\}/g, '')
      .replace(/\\([a-z]+) ?/gi, (_, name: string) => (Object.hasOwn(LATEX_SYMBOLS, name) ? LATEX_SYMBOLS[name]! : ''))
      .replace(/[${}\\]/g, '')
      .replaceAll('~', ' ');
  return body.split('\\\\').map((row) => row.split(/(?<!\\)&/).map(toText));
}

/** Turns the variables' names into a row of headings. */
function splitVariables(lines: readonly string[]): string[][] {
  const nodes = lines.map((line) => {
    const [prefix, name] = NAME_AND_VARIABLE.exec(line.trim())!;
    const [, ...parts] = line.trim().slice(prefix.length).split(VARIABLE_NAME);
    const pairs = parts.flatMap((key, i) => (i % 2 === 0 ? [[key, parts[i + 1]!.trim().replace(/[,;]$/, '')] as const] : []));
    return { name: name!, values: new Map(pairs) };
  });
  const keys = [...new Set(nodes.flatMap(({ values }) => [...values.keys()]))].slice(0, MAX_VARIABLES);
  return [['Node', ...keys], ...nodes.map(({ name, values }) => [name, ...keys.map((key) => values.get(key) ?? '')])];
}

function splitWords(line: string): string[] {
  const name = NAME_AND_COLON.exec(line.trim());
  const rest = line
    .trim()
    .slice(name?.[0].length ?? 0)
    .replace(/\b(voted|current|log|commit|next|match) (for|term|index)\b/gi, '$1$2')
    .replace(/\b(slot|index) (\d+)(?= +(?:slot|index) \d)|(?<=(?:slot|index) \d{1,3} {1,20})(slot|index) (\d+)/gi, '$1$2$3$4');
  const words = rest.match(/\([^()]{0,100}\)|⟨[^⟨⟩]{0,100}⟩|<[^<>]{0,100}>|[^\s,[\]]+/g) ?? [];
  return name === null ? words : [name[1]!, ...words];
}

/** Reads `Server 1 …`, `Server 2 …` as names of two words. */
function joinNumberedNames(rows: readonly string[][]): readonly string[][] {
  const isNumbered = ([word = '', number = '']: readonly string[]): boolean =>
    /^(server|node|acceptor|replica) \d+$/i.test(`${word} ${number}`);
  if (rows.filter(isNumbered).length < 2) return rows;
  // A heading row such as `Node 1 2 3` is followed by the row of node 1.
  const first = rows.findLastIndex((row) => isNumbered(row) && row[1] === rows.find(isNumbered)![1]);
  return rows.map((row, i) => (i >= first && isNumbered(row) ? [`${row[0]} ${row[1]}`, ...row.slice(2)] : row));
}
