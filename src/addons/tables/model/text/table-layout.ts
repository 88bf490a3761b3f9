// Finds the headings of a pasted table, puts each cell in its column, and turns a table with nodes as columns into one with nodes as rows.
import { maxOf, minOf } from '../../../../base/index.ts';
import { familyOf, hasEntries, isPageNumber, isRemark, isRole, selectNodeRows } from './node-rows.ts';
import { isBlankCell } from '../table-grid.ts';
import { isEntry, isName, isVote, NODE_NAME, parseHeading, type Column, type SplitText, type TextRow } from './table-source.ts';
import { quote, refuse } from '../../../../core/syntax/source-line.ts';

export interface TableLayout {
  /** One column for each cell of the longest row. */
  readonly columns: readonly Column[];
  /** One row for each node, in the order of the text. */
  readonly rows: Rows;
  readonly headings: Rows;
  readonly ignored: Rows;
  /** False if the cells are unaligned words, because an empty cell is then invisible. */
  readonly showsGaps: boolean;
  readonly notes: readonly string[];
}

type Rows = readonly TextRow[];

const MAX_TITLE_ROWS = 20;
const EXPECTED_HEADING = 'a slot number, “Promised”, “Ballot”, “Value”, “Term”, “Voted for” or “Log”';

const filledCellsOf = ({ cells }: TextRow): string[] => cells.filter((cell) => cell !== '');
const widthOf = (rows: Rows): number => Math.max(0, maxOf(rows.map(({ cells }) => cells.length)));
const kindOf = (heading = ''): Column['kind'] | undefined => parseHeading(heading)?.kind;
const isKeyword = (cell: string): boolean => /\p{L}/u.test(cell) && (kindOf(cell) ?? 'name') !== 'name';
const isPadded = ({ text }: TextRow): boolean => /\S {2,}\S/.test(text);
const withEmptyCorner = (row: TextRow): TextRow => ({ ...row, cells: ['', ...row.cells], spans: [[0, 0], ...row.spans!] });

export function findTableLayout({ format, rows: given }: SplitText): TableLayout {
  const { all, remarks, columnLines } = withNodesAsRows(withoutLeftMargin(given));
  const { headings, lowerHeadings, first } = findHeadings(all, format);
  const headingRows = [headings, lowerHeadings].filter((row) => row !== undefined);
  const stray = all.slice(0, first).find((row) => !headingRows.includes(row) && NODE_NAME.test(row.cells[0]!) && !isRemark(row));
  if (stray !== undefined) refuse(stray.line, `the row of ${quote(stray.cells[0]!)} above the headings`, 'the headings first');
  // A table that runs over several pages repeats its headings. A row of numbers may be a log instead.
  const repeated = headingRows.map(({ cells }) => cells.join()).filter((text) => !/^\d[\d,]*$/.test(text));
  const body = all.slice(first).filter(({ cells }) => !repeated.includes(cells.join()));
  const corner = headings === undefined ? 'none' : kindOf(headings.cells[0]) === 'name' ? 'name' : 'other';
  const unnamed = corner === 'name' && hasOnlyVotes(body) ? body.find(({ cells }) => isVote(cells[0]!)) : undefined;
  if (unnamed !== undefined) refuse(unnamed.line, `the entry ${quote(unnamed.cells[0]!)}`, 'a name such as S1 at the start of each row');
  const { nodes, hasNames, notes } = selectNodeRows(body, corner);
  const { columns, aligned } =
    headings === undefined
      ? numberColumns(nodes, hasNames, all[all.indexOf(nodes[0]!) - 1])
      : readColumns(nodes, hasNames, headings, lowerHeadings, columnLines);
  const firstRowNotes = describeFirstRow(headings, nodes, hasNames);
  return {
    columns: resolveAmbiguousColumns(columns).map((column, i) => ({ ...column, line: columnLines[i] })),
    rows: aligned ?? nodes,
    headings: headingRows,
    ignored: [...remarks, ...all.filter((row) => !headingRows.includes(row) && !nodes.includes(row) && !row.cells.every(isBlankCell))],
    showsGaps: nodes[0]?.spans === undefined || aligned !== null,
    notes: [...firstRowNotes, ...notes],
  };
}

/** Says how the first row was read, if it could be either the headings or a log. */
function describeFirstRow(headings: TextRow | undefined, nodes: Rows, hasNames: boolean): string[] {
  if (headings !== undefined) {
    const isUncertain = hasNames ? parseHeading(headings.cells[0]!) === null : couldNumberSlots(headings, nodes);
    return isUncertain ? [`Line ${headings.line} is read as the headings.`] : [];
  }
  const [first, ...others] = nodes;
  if (first === undefined || hasNames || first.cells.length < 2 || !couldNumberSlots(first, others)) return [];
  return [`Line ${first.line} is read as a log. If it numbers the columns instead, start each other row with a name, such as S1.`];
}

/** True for a row of consecutive numbers, such as `135 136 137`, that has a number for every entry of the rows below it. */
function couldNumberSlots(row: TextRow, below: Rows): boolean {
  const cells = filledCellsOf(row);
  const isConsecutive = cells.length > 0 && cells.every((cell, i) => /^\d+(\.0+)?$/.test(cell) && Number(cell) === Number(cells[0]) + i);
  return isConsecutive && below.length > 0 && below.every((other) => filledCellsOf(other).length <= cells.length);
}

/** True if the rows have no names and every entry has a value, as in `1:x`. A row of bare numbers is not a log of such a table. */
function hasOnlyVotes(rows: Rows): boolean {
  const entries = rows.flatMap(({ cells }) => cells).filter((cell) => !isBlankCell(cell));
  return entries.length > 0 && entries.every((cell) => isVote(cell) && !isName(cell));
}

interface FoundColumns {
  readonly columns: readonly Column[];
  /** The rows with an empty cell for each gap, if they are aligned words. */
  readonly aligned: Rows | null;
}

/** True for aligned words, and for a word in each of several cells, as in the CSV of other data. */
function looksLikeHeadings(row: TextRow, width: number): boolean {
  if (row.spans !== undefined) return /^[\p{L}\s]+$/u.test(row.text) && (isPadded(row) || row.cells.length === width);
  return width > 2 && row.cells.length === width && !/[,;] /.test(row.text) && row.cells.every((cell) => /^[\p{L}_]+$/u.test(cell));
}

/** Without headings, the columns are slots. `above` is the ignored row before the nodes, which must not look like headings. */
function numberColumns(nodes: Rows, hasNames: boolean, above: TextRow | undefined): FoundColumns {
  if (above !== undefined && looksLikeHeadings(above, widthOf(nodes)))
    refuse(above.line, `the headings ${quote(above.text)}`, EXPECTED_HEADING);
  const joined = nodes.map(withValuesJoined);
  const longest = joined.find(({ cells }) => cells.length === widthOf(joined));
  const aligned = hasNames && longest !== undefined ? alignWords(joined, longest) : null;
  const slots = Array.from({ length: widthOf(aligned ?? nodes) }, (_, i): Column => ({ kind: 'slot', slot: i + 1 }));
  return { columns: hasNames ? [{ kind: 'name' }, ...slots.slice(0, -1)] : slots, aligned };
}

function readColumns(
  nodes: Rows,
  hasNames: boolean,
  headings: TextRow,
  lowerHeadings: TextRow | undefined,
  lines: readonly number[],
): FoundColumns {
  const lacksCorner = headings.spans !== undefined && hasNames && (kindOf(headings.cells[0]) ?? 'name') !== 'name';
  const { upper, lower } = pairHeadingRows(lacksCorner ? withEmptyCorner(headings) : headings, lowerHeadings);
  const hasValueColumn = [...upper.cells, ...lower].some((cell) => cell === 'v' || kindOf(cell) === 'value');
  const words = hasValueColumn ? nodes : nodes.map(withValuesJoined);
  const aligned = hasNames ? alignWords(words, withPlacesForLog(upper, words)) : null;
  const rows = aligned ?? nodes;
  const columns: Column[] = hasNames ? [{ kind: 'name' }] : [];
  for (let i = columns.length, width = widthOf([upper, ...rows]); i < width; i++) {
    const heading = upper.cells[i] ?? '';
    // `NA` is the variable `n_a` only beside a value. Otherwise it stands for a missing heading.
    const column = /^#?n\/?a$/i.test(heading) && !hasValueColumn ? null : readColumn(heading, lower[i] ?? '', i, columns.at(-1), rows);
    const text = `${heading} ${lower[i] ?? ''}`.trim();
    const found = text === '' ? 'no heading' : `the heading ${quote(text)}`;
    columns.push(column ?? refuse(lines[i] ?? `${upper.line}, column ${i + 1}`, found, EXPECTED_HEADING));
  }
  return { columns, aligned };
}

/**
 * `Vote` is `Voted for` beside a term, and otherwise the only slot. A `Ballot` before the only pair of `Ballot` and `Value` is the promise.
 * Pairs without a slot number are numbered in order.
 */
function resolveAmbiguousColumns(columns: readonly Column[]): Column[] {
  const kinds = columns.map(({ kind }) => kind);
  const promise = /^(name,)?ballot,(ballot,value|vote)$/.test(kinds.join()) ? kinds.indexOf('ballot') : -1;
  let pairs = 0;
  return columns.map((column, i) => {
    if (i === promise) return { ...column, kind: 'promised' };
    if (column.kind === 'vote') return kinds.includes('term') ? { ...column, kind: 'votedFor' } : { ...column, kind: 'slot', slot: 1 };
    return column.kind === 'ballot' ? { slot: ++pairs, ...column } : column;
  });
}

/** Finds one or two rows of headings. `first` is the index of the row after them. */
function findHeadings(rows: Rows, format: SplitText['format']): { headings?: TextRow; lowerHeadings?: TextRow; first: number } {
  const contentBelow = (index: number): Rows => rows.slice(index + 1).filter((row) => !isRemark(row));
  const isHeading = (row: TextRow, i: number): boolean =>
    isHeadingRow(row, contentBelow(i), i === 0 && format === 'markdown', rows[i + 1]) || hasUnknownHeadings(row);
  const index = rows.slice(0, MAX_TITLE_ROWS + 1).findIndex(isHeading);
  // Only titles come before the headings. After a log, a row that looks like headings is a log or a remark.
  const isLog = (row: TextRow): boolean =>
    hasEntries(row) && !isPageNumber(row) && row.cells.slice(1).every((cell) => cell === '' || isEntry(cell));
  const followsLog = rows.slice(0, index).some((row) => isLog(row) && (isEntry(row.cells[0]!) || NODE_NAME.test(row.cells[0]!)));
  if (index < 0 || index === rows.length - 1 || (followsLog && !rows[index]!.cells.some(isKeyword))) return { first: 0 };
  const [upper, lower] = [rows[index]!, rows[index + 1]!];
  const isSubheading = (cell: string): boolean =>
    cell === '' || /^[bnv]$/.test(cell) || (/[\p{L}\d]/u.test(cell) && parseHeading(cell) !== null);
  const rest = rows.slice(index + 2);
  const hasTwoRows =
    (lower.cells.every(isSubheading) || (lower.cells[0] === '' && lower.cells.some(isKeyword))) &&
    filledCellsOf(lower).length > 1 &&
    (lower.cells.some((cell) => cell === 'v' || isKeyword(cell)) ? rest.length > 0 : isHeadingRow(lower, rest, false));
  if (!hasTwoRows) return { headings: upper, first: index + 1 };
  const isTitle = filledCellsOf(upper).length === 1 && !/^\d|vote|slot/.test(kindOf(filledCellsOf(upper)[0]) ?? '');
  return isTitle || (upper.spans !== undefined && kindOf(lower.cells[0]) === 'name')
    ? { headings: lower, first: index + 2 }
    : { headings: upper, lowerHeadings: lower, first: index + 2 };
}

/** A row that starts with a word such as `Acceptor` and has no digit holds headings, even if the other headings are unknown. */
function hasUnknownHeadings({ cells: [corner = '', ...others] }: TextRow): boolean {
  return /\p{L}/u.test(corner) && kindOf(corner) === 'name' && /\p{L}/u.test(others.join()) && !/\d/.test(others.join());
}

/** Returns two rows of headings with one cell for each column. In rows of words, the lower headings belong to the last upper ones. */
function pairHeadingRows(upper: TextRow, lower: TextRow | undefined): { upper: TextRow; lower: readonly string[] } {
  if (lower?.spans === undefined) return { upper, lower: lower?.cells ?? [] };
  const start = upper.cells.findIndex((cell, i) => i > 0 && !/promised|term|votedFor|ignored/.test(kindOf(cell) ?? ''));
  const groups = upper.cells.slice(start);
  if (start < 0 || (groups.length > 1 && lower.cells.length !== 2 * groups.length))
    refuse(lower.line, `the headings ${quote(lower.text)}`, 'a ballot and a value under each slot');
  const cells = [...upper.cells.slice(0, start), ...lower.cells.map((_, i) => (i % 2 === 0 ? (groups[i / 2] ?? '') : ''))];
  return {
    upper: { ...upper, cells, spans: [...upper.spans!.slice(0, start), ...lower.spans] },
    lower: [...Array<string>(start).fill(''), ...lower.cells],
  };
}

function readColumn(heading: string, subheading: string, index: number, previous: Column | undefined, rows: Rows): Column | null {
  const column = heading === '' && index > 0 ? null : parseHeading(heading);
  if (subheading !== '' && !/promised|term|votedFor/.test(column?.kind ?? '')) {
    const part = parseHeading(subheading.replace(/^[bn]$/, 'ballot').replace(/^v$/, 'value'));
    const slot = column?.slot ?? (heading === '' && previous?.kind !== 'name' ? previous?.slot : undefined);
    if (part === null || slot === undefined || !/term|ballot|value/.test(part.kind)) return part;
    return part.kind === 'value' ? { ...part, slot } : { ...part, kind: 'ballot', slot };
  }
  if (heading !== '' || index === 0) return column?.kind === 'name' && index > 0 ? null : column;
  if (rows.every(({ cells }) => (cells[index] ?? '') === '')) return { kind: 'unused' };
  // A heading over merged cells, or a row that is longer than the headings.
  if (previous?.kind === 'vote') return { kind: 'slot', slot: 2 };
  return previous?.kind === 'log' ? previous : previous?.kind === 'slot' ? { kind: 'slot', slot: previous.slot! + 1 } : null;
}

function isHeadingRow(row: TextRow, below: Rows, isMarkdownHead: boolean, next?: TextRow): boolean {
  const corner = row.cells[0]!;
  if (NODE_NAME.test(corner) || below.length === 0 || (isPageNumber(row) && !/^\d+$/.test(corner))) return false;
  const cells = filledCellsOf(row);
  // Such as `Raft logs`.
  if (/^\p{L}+ logs?$/iu.test(row.text.trim()) && parseHeading(corner) === null) return false;
  if (cells.filter(isKeyword).length * 2 >= cells.length) return true;
  // A row of consecutive numbers could also be a log, so the rest of the table must show that it is a heading.
  const numbers = row.cells.slice(/^\d+(\.0+)?$/.test(corner) ? 0 : 1).filter((cell) => /\d/.test(cell));
  if (numbers.length === 0 || !numbers.every((cell, i) => cell.replace(/\.0+$/, '') === String(Number(numbers[0]) + i)))
    return cells.slice(1).some(isKeyword) && !/^[*†‡]/.test(corner) && !below.some((other) => other.cells.some(isKeyword));
  if (cells.some(isKeyword) || (/\p{L}|#/u.test(corner) && kindOf(corner) === 'name') || isMarkdownHead) return true;
  const logs = below.filter((other) => hasEntries(other) || isEntry(other.cells[0]!));
  if (couldNumberSlots(row, logs) && hasOnlyVotes(logs)) return true;
  const filled = below.filter((other) => hasEntries(other));
  const names = filled.map((other) => other.cells[0]!);
  // Above `Ballot` and `Value`, each number heads two columns.
  const headsPairs = next?.cells[0] === '' && next.cells.some((cell) => kindOf(cell) === 'value');
  const coversEveryRow = headsPairs || filled.every((other) => filledCellsOf(other).length <= cells.length + (isName(corner) ? 0 : 1));
  // A word that is neither a role nor a name like the others may be `Node` in another language.
  if (isName(corner)) {
    const isOneFamily = below.filter((other) => familyOf(other.cells[0]!) === (familyOf(names[0] ?? '') ?? '')).length > 1;
    const cannotBeLog =
      numbers[0] === '0' ? !filled.some((other) => other.cells[1] === '0') : filled.some((other) => /[\d.][:, ]|@/.test(other.cells[1]!));
    return (isOneFamily || cannotBeLog) && coversEveryRow && Number(numbers[0]) <= 1 && familyOf(corner) === null && !isRole(corner);
  }
  // A single number above longer rows is a page number.
  const isNamed = isName(below[0]!.cells[0]) || below[0]!.cells.some(isKeyword);
  return (
    isNamed &&
    below.some((other) => isName(other.cells[0])) &&
    (cells.length > 1 || (coversEveryRow && (corner === '' || Number(corner) <= 1)))
  );
}

/**
 * Puts each word after the first under the word of `ruler` that it overlaps. Returns null unless the text is padded with spaces and every
 * word has one such place.
 */
function alignWords(rows: Rows, ruler: TextRow): TextRow[] | null {
  const places = ruler.spans;
  if (places === undefined || ![ruler, ...rows].some(isPadded)) return null;
  const margin = (places[1]?.[0] ?? 0) - maxOf(rows.map(({ spans }) => spans![0]![1]));
  if (margin < 1) return null;
  const placesAt = (start: number, end: number): number[] => places.flatMap(([from, to], i) => (from < end && start < to ? [i] : []));
  const aligned: TextRow[] = [];
  for (const row of rows) {
    const cells = [row.cells[0]!];
    for (const [i, [start, end]] of row.spans!.slice(1).entries()) {
      const [place = 0, ...others] = placesAt(start, end).length > 0 ? placesAt(start, end) : placesAt(start - 1, end + 1);
      if (others.length > 0 || place < cells.length) return null;
      cells.push(...Array<string>(place - cells.length).fill(''), row.cells[i + 1]!);
    }
    aligned.push({ ...row, cells });
  }
  // Headings that merely start too far left would leave the first column empty.
  return margin > 1 || aligned.some(({ cells }) => cells[1]) ? aligned : null;
}

/** Under a last heading `Log`, the longest row shows where the entries are. */
function withPlacesForLog(headings: TextRow, rows: Rows): TextRow {
  const last = headings.cells.length - 1;
  if (headings.spans === undefined || kindOf(headings.cells[last]) !== 'log' || last === 0) return headings;
  const logs = rows.map(({ spans }) => spans!.filter(([start]) => start >= headings.spans![last - 1]![1]));
  const longest = logs.reduce((a, b) => (b.length > a.length ? b : a), []);
  return { ...headings, spans: [...headings.spans.slice(0, last), ...longest] };
}

/** Makes one word of a ballot and the value that follows it after one space, as in `3.1 x`. */
function withValuesJoined(row: TextRow): TextRow {
  const { cells, spans } = row;
  if (spans === undefined) return row;
  const isValue = (i: number): boolean =>
    i > 1 && spans[i]?.[0] === spans[i - 1]![1] + 1 && isName(cells[i]) && !isName(cells[i - 1]) && isVote(`${cells[i - 1]!} ${cells[i]!}`);
  const starts = [...cells.keys()].filter((i) => !isValue(i));
  return {
    ...row,
    cells: starts.map((i) => (isValue(i + 1) ? `${cells[i]!} ${cells[i + 1]!}` : cells[i]!)),
    spans: starts.map((i) => [spans[i]![0], spans[isValue(i + 1) ? i + 1 : i]![1]]),
  };
}

/** Drops empty columns to the left of the node names, as in a table that does not start in a spreadsheet's first column. */
function withoutLeftMargin(rows: Rows): Rows {
  const marginOf = ({ cells }: TextRow): number => cells.findIndex((cell) => cell !== '');
  const margin = minOf(rows.filter((row) => filledCellsOf(row).length > 1).map(marginOf));
  if (!rows.some((row) => isName(row.cells[margin]) && filledCellsOf(row).length > 1)) return rows;
  return rows.map((row) => ({ ...row, cells: row.cells.slice(Math.min(margin, marginOf(row))) }));
}

/** True for a row such as `S1 x y`, whose letters are values and not the names of columns, because no slots follow below. */
function holdsValues(row: TextRow, below: Rows): boolean {
  const names = filledCellsOf(row).filter((cell) => kindOf(cell) !== 'name');
  if (new Set(names.map(familyOf)).size < 2 || !names.slice(1).every((name) => name.length === 1)) return false;
  const isSlotOrState = (other: TextRow): boolean =>
    filledCellsOf(other).length > 1 && (!isName(other.cells[0]) || kindOf(other.cells[0]) !== undefined);
  return /^\d+$/.test(row.cells[0]!) || !below.some(isSlotOrState);
}

function withNodesAsRows(rows: Rows): { all: Rows; remarks: Rows; columnLines: readonly number[] } {
  const isRowOfNames = ({ cells }: TextRow): boolean =>
    cells.filter((cell) => NODE_NAME.test(cell)).length >= 2 && cells.slice(1).every((cell) => cell === '' || NODE_NAME.test(cell));
  const index = rows.slice(0, MAX_TITLE_ROWS + 1).findIndex(isRowOfNames);
  const given = rows[index];
  const isNote = (row: TextRow, i: number, all: Rows): boolean => {
    const first = row.cells[0]!;
    if (!isPageNumber(row)) return parseHeading(first) === null && (isRemark(row) || (isName(first) && !hasEntries(row)));
    const isNextSlot = Number(first) === Number(all[i - 1]?.cells[0]) + 1;
    return !isNextSlot && row.cells.length !== given!.cells.length && !NODE_NAME.test(given!.cells[0]!);
  };
  // In a table with nodes as rows, a row such as `n1, , n2` holds a vote.
  const hasNodeRow = rows.some((row) => row !== given && NODE_NAME.test(row.cells[0]!) && !isRemark(row));
  const isSubheadings = /^(,|[bn],v)+$/.test(given?.cells.join() ?? '');
  if (given === undefined || hasNodeRow || isSubheadings || kindOf(given.cells[0]) === 'votedFor')
    return { all: rows, remarks: [], columnLines: [] };
  const words = rows.slice(index + 1).filter((row, i, all) => !isNote(row, i, all));
  if (holdsValues(given, words)) return { all: rows, remarks: [], columnLines: [] };
  const isWords = given.spans !== undefined;
  const names = isWords && NODE_NAME.test(given.cells[0]!) && widthOf(words) > given.cells.length ? withEmptyCorner(given) : given;
  const below = (NODE_NAME.test(names.cells[0]!) ? null : alignWords(words.map(withValuesJoined), names)) ?? words;
  const { length } = names.cells;
  const uneven = below.find(({ cells }) =>
    isWords && below === words ? cells.length !== length : cells.slice(length).some((cell) => cell !== ''),
  );
  if (uneven !== undefined)
    refuse(uneven.line, `${uneven.cells.length} cells in ${quote(uneven.text)}`, `${length}. Write - in an empty cell`);
  const all = names.cells.map((name, i) => ({ line: names.line, text: name, cells: [name, ...below.map(({ cells }) => cells[i] ?? '')] }));
  return {
    all: all.filter((row) => filledCellsOf(row).length > 0),
    remarks: rows.filter((row) => row !== given && !words.includes(row)),
    columnLines: [names, ...below].map(({ line }) => line),
  };
}
