// Finds the headings and the node names of a pasted table, and turns a table with nodes as columns into one with nodes as rows.
import { errorResult, ok, type Result } from '../../base/result.ts';
import type { SplitText } from './split-table-text.ts';
import { isBlankCell, parseEntryCell } from './table-grid.ts';

export type Column =
  /** `ballot` and `value` are the two halves of one slot's vote. `log` holds a whole log in one cell. `vote` is ambiguous by itself. */
  | { readonly kind: 'name' | 'promised' | 'term' | 'votedFor' | 'vote' | 'ballot' | 'value' | 'log' | 'unused' }
  /** `ignored` is state that a node does not store, such as its role. */
  | { readonly kind: 'ignored'; readonly heading: string }
  | { readonly kind: 'slot'; readonly slot: number };

export interface TableLayout {
  /** One column for each cell of the longest row. */
  readonly columns: readonly Column[];
  /** One row for each node, in the order of the text. */
  readonly rows: Rows;
}

type Rows = SplitText['rows'];

/** Heading patterns, matched without case, spaces and punctuation. They include the variable names of the best-known papers. */
const HEADINGS: readonly (readonly [RegExp, Column])[] = [
  [/^((node|server|acceptor|replica|peer|process)s?(id|name)?|name|id|slot|(log)?index|)$/, { kind: 'name' }],
  [/^((highest|last|max)?promised?(ballot|proposal|round)?(id|n|number)?|minproposal|maxbal|np|rnd)$/, { kind: 'promised' }],
  [/^(current)?term$/, { kind: 'term' }],
  [/^votedfor$/, { kind: 'votedFor' }],
  [/^((vote|accepted)?(ballot|proposal|round)(id|number)?|accepted(id|n|number)|maxvbal|na|vrnd)$/, { kind: 'ballot' }],
  [/^((vote|accepted)?value|acceptedv|maxv?val|va|vval)$/, { kind: 'value' }],
  [/^(log|entries|terms)$/, { kind: 'log' }],
  [/^(last|highest)?(vote|voted|accepted)$/, { kind: 'vote' }],
];
const IGNORED_HEADING = /^(role|state|status|(commit|next|match|firstunchosen)index|lastapplied|notes?|comments?|remarks?)$/;

function parseHeading(text: string): Column | null {
  const number = /^(?:slot|(?:log ?)?index|entry|instance|#)?[ _]?(\d{1,9})(?:\.0)?$/i.exec(text)?.[1];
  if (number !== undefined) return { kind: 'slot', slot: Number(number) };
  // A remark in parentheses may follow the heading, as in `Accepted (n, v)`.
  const word = text
    .toLowerCase()
    .replace(/(?<=\p{L}{2} ?)\([^()]{0,40}\)$/u, '')
    .replace(/[^\p{L}\d]/gu, '');
  if (IGNORED_HEADING.test(word)) return { kind: 'ignored', heading: text };
  return HEADINGS.find(([pattern]) => pattern.test(word))?.[1] ?? null;
}

const NODE_NAME =
  /^(\(?[a-z]\)?|leader|([nspar]|node|server|acceptor|replica|follower|peer)[ _]?\d+|(node|server|acceptor|replica|follower) \(?[a-z]\)?):?$/i;

const isName = (text = ''): boolean =>
  NODE_NAME.test(text) ||
  (/^\(?\p{L}/u.test(text) && !isBlankCell(text) && parseEntryCell(text, true) === null && parseEntryCell(text, false) === null);

const MAX_TITLE_ROWS = 5;
const MAX_QUOTED_CHARACTERS = 40;

export function findTableLayout(split: SplitText): Result<TableLayout> {
  const transposed = withNodesAsRows(withoutLeftMargin(split.rows), split.format);
  if (!transposed.ok) return transposed;
  const all = transposed.value;
  const headingIndex = findHeadingRow(all, split.format);
  const stray = all.slice(0, Math.max(0, headingIndex)).find((row) => NODE_NAME.test(row[0]!));
  if (stray !== undefined) return errorResult(`Found the row of “${stray[0]}” above the headings; expected the headings first.`);
  const rows = withoutSpacerRows(all.slice(headingIndex + 1));
  const width = rows.reduce((max, row) => Math.max(max, row.length), 0);
  const hasNames = rows.every((row) => isName(row[0]));
  if (headingIndex < 0) {
    const slots = Array.from({ length: hasNames ? width - 1 : width }, (_, i): Column => ({ kind: 'slot', slot: i + 1 }));
    return ok({ columns: hasNames ? [{ kind: 'name' }, ...slots] : slots, rows });
  }
  const given = all[headingIndex]!;
  const corner = parseHeading(given[0]!);
  const headings = hasNames && corner !== null && corner.kind !== 'name' && split.format === 'words' ? ['', ...given] : given;
  const columns: Column[] = [];
  for (let i = 0; i < Math.max(width, headings.length); i++) {
    const column = i === 0 && hasNames ? { kind: 'name' as const } : readColumn(headings[i] ?? '', i, columns.at(-1), rows);
    if (column === null)
      return errorResult(
        `Column ${i + 1}: found ${headings[i] ? `the heading “${headings[i]!.slice(0, MAX_QUOTED_CHARACTERS)}”` : 'no heading'}; expected a slot number, “Promised”, “Ballot”, “Value”, “Term”, “Voted for” or “Log”.`,
      );
    columns.push(column);
  }
  return ok({ columns: resolveAmbiguousColumns(columns), rows });
}

/** `Vote` is `Voted for` beside a term, and otherwise the only slot. A `Ballot` before the only pair of `Ballot` and `Value` is the promise. */
function resolveAmbiguousColumns(columns: readonly Column[]): Column[] {
  const kinds = columns.map(({ kind }) => kind);
  const promise = /^(name,)?ballot,(ballot,value|vote)$/.test(kinds.join()) ? kinds.indexOf('ballot') : -1;
  const vote: Column = kinds.includes('term') ? { kind: 'votedFor' } : { kind: 'slot', slot: 1 };
  return columns.map((column, i) => (i === promise ? { kind: 'promised' } : column.kind === 'vote' ? vote : column));
}

/** Returns -1 if the table has no headings. */
function findHeadingRow(rows: Rows, format: SplitText['format']): number {
  const index = rows
    .slice(0, MAX_TITLE_ROWS + 1)
    .findIndex((row, i) => isHeadingRow(row, rows.slice(i + 1), i === 0 && format === 'markdown'));
  // A first row that starts with a word such as `Acceptor` and has no digit holds headings, even if the other headings are unknown.
  const [corner = '', ...others] = rows[0] ?? [];
  const hasUnknownHeadings =
    rows.length > 1 && others.length > 0 && corner !== '' && parseHeading(corner)?.kind === 'name' && !/\d/.test(others.join());
  return index < 0 && hasUnknownHeadings ? 0 : index;
}

function readColumn(heading: string, index: number, previous: Column | undefined, rows: Rows): Column | null {
  if (heading === '' && index > 0) {
    if (rows.every((row) => (row[index] ?? '') === '')) return { kind: 'unused' };
    // A heading over merged cells, or a row that is longer than the headings.
    if (previous?.kind === 'vote') return { kind: 'slot', slot: 2 };
    return previous?.kind === 'log' ? previous : previous?.kind === 'slot' ? { kind: 'slot', slot: previous.slot + 1 } : null;
  }
  const column = parseHeading(heading);
  return column?.kind === 'name' && index > 0 ? null : column;
}

function isHeadingRow(row: readonly string[], below: Rows, isMarkdownHead: boolean): boolean {
  if (NODE_NAME.test(row[0]!) || below.length === 0) return false;
  const isKeyword = (cell: string): boolean => /\p{L}/u.test(cell) && (parseHeading(cell)?.kind ?? 'name') !== 'name';
  const cells = row.filter((cell) => cell !== '');
  if (cells.filter(isKeyword).length * 2 >= cells.length) return true;
  // A row of consecutive numbers could also be a log, so the rest of the table must show that it is a heading.
  const numbers = row.slice(/^\d+(\.0)?$/.test(row[0]!) ? 0 : 1).filter((cell) => /\d/.test(cell));
  if (numbers.length === 0 || !numbers.every((cell, i) => cell.replace(/\.0$/, '') === String(Number(numbers[0]) + i)))
    return cells.slice(1).some(isKeyword) && !below.some((r) => r.some(isKeyword));
  if (cells.some(isKeyword) || (row[0] !== '' && parseHeading(row[0]!)?.kind === 'name')) return true;
  return isName(row[0]) ? isMarkdownHead : isMarkdownHead || below.every((r) => isName(r[0]));
}

/** Among named nodes, a row without a name and without entries is not a node. */
const withoutSpacerRows = (rows: Rows): Rows =>
  rows.some((row) => NODE_NAME.test(row[0]!)) ? rows.filter((row) => !row.every(isBlankCell)) : rows;

/** Drops empty columns to the left of the node names, as in a table that does not start in a spreadsheet's first column. */
function withoutLeftMargin(rows: Rows): Rows {
  const margin = rows.reduce(
    (min, row) =>
      Math.min(
        min,
        row.findIndex((cell) => cell !== ''),
      ),
    Infinity,
  );
  return rows.some((row) => isName(row[margin])) ? rows.map((row) => row.slice(margin)) : rows;
}

function withNodesAsRows(rows: Rows, format: SplitText['format']): Result<Rows> {
  const isRowOfNames = (row: readonly string[]): boolean =>
    row.filter((cell) => NODE_NAME.test(cell)).length >= 2 && row.slice(1).every((cell) => cell === '' || NODE_NAME.test(cell));
  const index = rows.slice(0, MAX_TITLE_ROWS + 1).findIndex(isRowOfNames);
  // In a table with nodes as rows, a row such as `n1, , n2` holds a vote.
  if (index < 0 || rows.some((row, i) => i !== index && NODE_NAME.test(row[0]!)) || parseHeading(rows[index]![0]!)?.kind === 'votedFor')
    return ok(rows);
  const below = rows.slice(index + 1);
  const given = rows[index]!;
  const names = format === 'words' && NODE_NAME.test(given[0]!) && below.some((row) => row.length > given.length) ? ['', ...given] : given;
  const uneven = below.find((row) =>
    format === 'words' ? row.length !== names.length : row.slice(names.length).some((cell) => cell !== ''),
  );
  if (uneven !== undefined)
    return errorResult(
      `The row “${uneven.join(' ').slice(0, MAX_QUOTED_CHARACTERS)}” has ${uneven.length} cells; expected ${names.length}. Write - in an empty cell.`,
    );
  return ok(names.map((name, i) => [name, ...below.map((row) => row[i] ?? '')]).filter((row) => row.some((cell) => cell !== '')));
}
