// Reads a table of logs from pasted text or a file. docs/reference/tables.md describes the formats.
import {
  currentNotation,
  maxOf,
  errorResult,
  formatInteger,
  formatWordList,
  nodeNameIn,
  nodeNamesToField,
  ok,
  phrase,
  type Notation,
  type Result,
} from '../../../../base/index.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { assumeBallots, assumeValuesAndNodes, hasUnnumberedVotes } from './assumed-ballots.ts';
import { checkLabelNamesLogs, checkNoStateInNames, describeRowLabelProblem, removeRowLabels, type UnlabeledText } from './row-label.ts';
import { joinNoOpWords, unifyUnnumberedValues } from './value-spellings.ts';
import { splitTupleColumn } from './tuple-columns.ts';
import { markValuesWithoutBallots } from './value-rows.ts';
import { checkNoRowDiscarded } from './discarded-rows.ts';
import {
  dropPlaceholders,
  expandIndexPairs,
  expandTermNotations,
  fillOmittedPrefix,
  joinSplitEntries,
  type Logs,
} from './log-notations.ts';
import { MAX_TABLE_NODES, MAX_TABLE_SLOTS, describeChosenPrefix, hasTerms, slotNumberOfColumn } from '../../../../core/table/log-table.ts';
import { readPrintedLogs } from './printed-state.ts';
import { describeRemarks } from './row-remarks.ts';
import { LOG_SYNTAX } from './log-syntax.ts';
import { unquoteLines } from '../../../../core/syntax/detect-sequence.ts';
import { checkOneCase } from './side-by-side.ts';
import { splitTableText } from './split-table-text.ts';
import { gridToTable, isBlankCell, splitEntryCell, stateColumnsOf, type TableGrid } from '../table-grid.ts';
import { listTypedNames, namesToNotation, type NamedNode } from '../../../../core/table/table-notation.ts';
import type { CellGrid, Column, TextRow } from './table-source.ts';
import { catchRefusal, quote, refuse, TableTextError, toIgnoredLine, type SourceLine } from '../../../../core/syntax/source-line.ts';
import { findTableLayout, type TableLayout } from './table-layout.ts';
import { wordReadingNotes, type ReadingNote } from './reading-notes.ts';
import { renumberTable, type NodeCells } from './table-numbering.ts';
import { PROTOCOL_NAMES, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

export const MAX_TABLE_CHARACTERS = 200_000;
export const TABLE_TOO_LONG_MESSAGE = `The text is too long for a table; expected at most ${formatInteger(MAX_TABLE_CHARACTERS)} characters.`;
/** Leaves room for headings and remarks, and for the empty cells that a spreadsheet exports. */
const MAX_ROWS = 300;
const MAX_COLUMNS = 2_000;
const TOO_LARGE = `The table is too large; expected at most ${MAX_TABLE_NODES} nodes and ${MAX_TABLE_SLOTS} slots.`;

/** What the reader renamed, ignored or assumed while it turned a text into a grid. */
export interface TableReading {
  /** The nodes that the text names, in the order of the text. */
  readonly names: readonly NamedNode[];
  readonly ignoredLines: readonly SourceLine[];
  readonly notes: readonly ReadingNote[];
}

export interface PastedTable {
  readonly grid: TableGrid;
  /** Describes the first invalid cell of the grid, with its line. Null if `gridToTable` accepts the grid. */
  readonly cellError: string | null;
  /** True if the text fits both protocols, so that `grid` has the given default protocol. */
  readonly fitsBothProtocols: boolean;
  /** True if the text omits ballots of the grid. The first notes of the reading state the assumption. */
  readonly assumesBallots: boolean;
  readonly reading: TableReading;
  /** The line of each node's row in the text. Nodes that are columns share a line. */
  readonly rowLines: readonly number[];
  /** The names, the style of ballots and the values as the text has them. The cells of `grid` use the default notation. */
  readonly notation: Notation;
}

/** Uses `defaultProtocol` unless the headings or the entries fit only the other protocol. */
export function readTableText(pasted: string, defaultProtocol: ProtocolName): Result<PastedTable> {
  if (pasted.length > MAX_TABLE_CHARACTERS) return errorResult(TABLE_TOO_LONG_MESSAGE);
  const text = unquoteLines(pasted);
  if (text.trim() === '') return errorResult('The text is empty; expected a table with one row for each node.');
  const unlabeled = removeRowLabels(text);
  const withoutLabel = unlabeled && readWithoutLabel(unlabeled, defaultProtocol);
  if (withoutLabel?.ok === true && isValidTable(withoutLabel))
    return catchRefusal(() => {
      checkLabelNamesLogs(unlabeled!, withoutLabel.value.grid);
      return withoutLabel.value;
    });
  // A label may also pass for a part of the name.
  const read = catchRefusal(() => readTable(text, defaultProtocol));
  if (isValidTable(read)) return read;
  if (withoutLabel !== null) return withoutLabel;
  const labelProblem = describeRowLabelProblem(text);
  return labelProblem === null ? read : errorResult(labelProblem);
}

const isValidTable = (read: Result<PastedTable>): boolean => read.ok && read.value.cellError === null;

/** Returns null if the labeled lines were not the nodes' rows, as with the titles `Raft log` and `Node log`. */
function readWithoutLabel(unlabeled: UnlabeledText, defaultProtocol: ProtocolName): Result<PastedTable> | null {
  const { text, note, lines } = unlabeled;
  const read = catchRefusal(() => readTable(text, defaultProtocol));
  if (!read.ok) return read;
  const { reading, rowLines } = read.value;
  const labelsRows = lines.filter((line) => rowLines.includes(line)).length === Math.min(lines.length, rowLines.length);
  return labelsRows ? ok({ ...read.value, reading: { ...reading, notes: [...reading.notes, note] } }) : null;
}

/** Returns the sentences of a reading in the given notation, without its ignored lines. */
export function describeReading({ names, notes }: TableReading, notation: Notation): readonly string[] {
  const typed = listTypedNames(names);
  const renamed = names.flatMap(({ name, node }) =>
    typed[node - 1] === nodeNameIn(notation, node) ? [] : `${name} is now ${nodeNameIn(notation, node)}`,
  );
  const field = nodeNamesToField(typed);
  const cause = field.ok ? '' : ` The names cannot be kept: ${field.error}`;
  const shown = wordReadingNotes(notes, { ...currentNotation(), ...notation });
  return renamed.length === 0 ? shown : [`Renamed rows: ${renamed.join(', ')}.${cause}`, ...shown];
}

export const describeAssumedProtocol = (grid: TableGrid): string => `The table fits both protocols and is read as ${termsOf(grid).title}.`;

function readTable(text: string, defaultProtocol: ProtocolName): PastedTable {
  const split = splitTableText(text, LOG_SYNTAX);
  if (split.rows.length > MAX_ROWS || split.rows.some(({ cells }) => cells.length > MAX_COLUMNS)) throw new TableTextError(TOO_LARGE);
  checkOneCase(split.rows);
  const textRows = split.rows.map(joinNoOpWords);
  const found = findTableLayout({ ...split, rows: markValuesWithoutBallots(splitTupleColumn(textRows)) });
  const ignored = [...split.ignored, ...found.ignored].sort((a, b) => a.line - b.line);
  checkNoRowDiscarded(found, ignored);
  const layout = expandPrintedLogs(withoutFootnoteMarks(found, ignored));
  const problem = findLayoutProblem(layout);
  if (problem !== null) throw new TableTextError(problem);
  const { rows: given, protocol, fitsBothProtocols, chosenPrefix, firstNumber, notes } = readLogs(layout, split, defaultProtocol);
  checkNoStateInNames(given);
  const hasOwnerZero = layout.rows.some(({ cells }) => cells.some((cell) => /\d(\.|, ?)0\b/.test(cell) && !/^\d+[.,]0+$/.test(cell)));
  const slots = Math.max(1, ...given.map(({ log }) => log.length));
  if (slots > MAX_TABLE_SLOTS) throw new TableTextError(`The table has ${slots} slots; expected at most ${MAX_TABLE_SLOTS}.`);
  const assumesBallots = !hasTerms({ protocol }) && given.some(({ log }) => hasUnnumberedVotes(log));
  const completed = assumesBallots ? assumeValuesAndNodes(given.map(unifyUnnumberedValues), firstNumber) : { rows: given, notes: [] };
  const { rows: numbered, notes: numberingNotes, notation: style } = renumberTable(completed.rows, hasTerms({ protocol }), hasOwnerZero);
  const nodes = maxOf(numbered.map(({ node }) => node));
  const { rows, notes: ballotNotes } = assumesBallots ? assumeBallots(numbered, nodes, firstNumber) : { rows: numbered, notes: [] };
  const assumptions = [...ballotNotes, ...completed.notes];
  const byNode = Array.from({ length: nodes }, (_, i) => rows.find(({ node }) => node === i + 1));
  const cells = byNode.map((row) => {
    const entries = Array.from({ length: slots }, (_, slot) => row?.log[slot] ?? '').map((cell) => (isBlankCell(cell) ? '' : cell));
    return [...[row?.promised ?? '', row?.votedFor ?? ''].slice(0, stateColumnsOf({ protocol }).length), ...entries.slice(chosenPrefix)];
  });
  const grid: TableGrid = {
    protocol,
    cells,
    ...(chosenPrefix > 0 && { chosenPrefix }),
    ...(firstNumber === 0 && { countsFromZero: true }),
  };
  const names = rows.flatMap(({ name, node }) => (name === '' ? [] : { name, node }));
  const notation = { ...namesToNotation(listTypedNames(names)), ...style };
  const parsed = gridToTable({ ...grid, notation });
  const invalid = parsed.ok ? undefined : parsed.errors[0]!;
  const missing = byNode.flatMap((row, i): ReadingNote[] => (row === undefined ? [{ about: 'missing-log', node: i + 1 }] : []));
  const reading = {
    names,
    ignoredLines: ignored.map(toIgnoredLine),
    notes: [...assumptions, ...describeRemarks(split, ignored), ...layout.notes, ...missing, ...notes, ...numberingNotes].filter(
      (note) => note !== '',
    ),
  };
  const line = invalid && (findColumn(layout.columns, grid, invalid.column)?.line ?? byNode[invalid.row]!.line);
  return {
    grid,
    fitsBothProtocols,
    assumesBallots,
    reading,
    rowLines: layout.rows.map((row) => row.line),
    notation,
    cellError: invalid === undefined ? null : `Line ${line!}, ${invalid.message}`,
  };
}

/** Returns the text's column for a column of the grid. */
function findColumn(columns: readonly Column[], grid: TableGrid, column: number): Column | undefined {
  const slot = slotNumberOfColumn(grid, column - stateColumnsOf(grid).length);
  if (column >= stateColumnsOf(grid).length) return columns.find((other) => other.slot === slot || other.kind === 'log');
  return columns.find(({ kind }) => (column === 0 ? kind === 'promised' || kind === 'term' : kind === 'votedFor'));
}

/** A mark such as `*` is part of a value, unless an ignored line begins with the same mark. */
function withoutFootnoteMarks(layout: TableLayout, ignored: readonly SourceLine[]): TableLayout {
  const starts = ignored.map(({ text }) =>
    text
      .replace(/\\dag(ger)?/, '†')
      .replace(/\\[a-z]*|["$^{}[\]|]/g, '')
      .trim(),
  );
  const marks = new Set(starts.flatMap((text) => /^([*†‡¹²³])(?![*†‡]|.*\*$)/.exec(text)?.[1] ?? []));
  const pattern = new RegExp(`(?<=.)[${[...marks].join('')}]+(?=[)⟩>]?$|[,@])`);
  if (!layout.rows.some(({ cells }) => cells.some((cell) => pattern.test(cell)))) return layout;
  const rows = layout.rows.map((row) => ({ ...row, cells: row.cells.map((cell) => cell.replace(pattern, '').trim()) }));
  return { ...layout, rows, notes: [...layout.notes, `Ignored footnote marks: ${[...marks].join(' ')}.`] };
}

/** Replaces a column of logs that a program has printed with one column for each slot. */
function expandPrintedLogs(layout: TableLayout): TableLayout & { readonly terms?: boolean | null } {
  const at = layout.columns.findIndex(({ kind }) => kind === 'log');
  const printed = at < 0 ? null : readPrintedLogs(layout.rows.map(({ line, cells }) => ({ line, text: cells[at] ?? '' })));
  if (printed === null) return layout;
  const slots = [...new Set(printed.logs.flatMap((log) => [...log.keys()]))].slice(0, MAX_COLUMNS);
  const columns = slots.map((slot): Column => ({ kind: 'slot', slot, ...(printed.hasIndexes && { heading: String(slot) }) }));
  const rows = layout.rows.map((row, i) => ({
    ...row,
    cells: layout.columns.flatMap((_, k) => (k === at ? slots.map((slot) => printed.logs[i]!.get(slot) ?? '') : (row.cells[k] ?? ''))),
  }));
  const notes = [...layout.notes, ...printed.notes];
  return { ...layout, columns: layout.columns.toSpliced(at, 1, ...columns), rows, notes, terms: printed.terms };
}

interface ReadLogs {
  /** The rows, with one entry in each cell of a log. */
  readonly rows: readonly NodeCells[];
  readonly protocol: ProtocolName;
  readonly fitsBothProtocols: boolean;
  /** The number of slots before the first column of a Paxos table. They are empty in `rows`. */
  readonly chosenPrefix: number;
  /** The text's number for element 0 of each log: 0 or 1. */
  readonly firstNumber: number;
  readonly notes: readonly string[];
}

function readLogs(layout: ReturnType<typeof expandPrintedLogs>, split: CellGrid, defaultProtocol: ProtocolName): ReadLogs {
  const { columns } = layout;
  const isZeroBased = slotNumbersOf(columns).includes(0);
  const slots = slotNumbersOf(columns).map((slot) => (isZeroBased ? slot + 1 : slot));
  const rows = layout.rows.map((row) => readNodeCells(row, columns, slots));
  if (rows.some(({ log }) => log.length > MAX_COLUMNS)) throw new TableTextError(TOO_LARGE);
  const given = rows.map(({ log }) => log);
  const joined = split.format === 'words' || slots.length === 0 ? joinSplitEntries(given) : given;
  const expanded = expandTermNotations(joined);
  const terms = detectTerms(columns, expanded.logs, layout.terms ?? null);
  const protocol = PROTOCOL_NAMES.find((name) => hasTerms({ protocol: name }) === terms) ?? defaultProtocol;
  const ignored = [...split.ignoredColumns, ...columns.flatMap(({ kind, heading }) => (kind === 'ignored' ? heading! : []))];
  const columnsNote = ignored.length > 0 ? `Ignored columns: ${ignored.join(', ')}. The answers use only the state on disk.` : '';
  const chosenPrefix = hasTerms({ protocol }) || slots.length === 0 ? 0 : Math.max(0, Math.min(...slots) - 1);
  const finish = (logs: Logs, ...notes: string[]): ReadLogs => ({
    rows: rows.map((row, i) => ({ ...row, log: logs[i]! })),
    protocol,
    fitsBothProtocols: terms === null,
    chosenPrefix,
    firstNumber: isZeroBased ? 0 : 1,
    notes: [columnsNote, ...notes],
  });
  if (!hasTerms({ protocol })) return finish(joined, describeLaterStart(chosenPrefix), describeShortRows(layout, joined));
  const unpaired = expandIndexPairs(expanded.logs);
  const mayHavePlaceholders = isZeroBased || columns.every(({ slot, heading }) => slot === undefined || heading === undefined);
  const real = mayHavePlaceholders ? dropPlaceholders(unpaired.logs) : { logs: unpaired.logs, note: '' };
  const completed = fillOmittedPrefix(real.logs, slots);
  const read = finish(completed.logs, real.note, expanded.note, unpaired.note, completed.note);
  // Without the placeholders at index 0, the logs start at index 1.
  return real.logs === unpaired.logs ? read : { ...read, firstNumber: 1 };
}

function describeLaterStart(chosenPrefix: number): string {
  if (chosenPrefix === 0) return '';
  const advice = 'If the earlier slots are empty instead, add empty columns from slot 1 on.';
  return `The text and the answers start at slot ${chosenPrefix + 1}. ${describeChosenPrefix({ chosenPrefix })} ${advice}`;
}

/** A Paxos log may have gaps, so a short row of words does not show which slots are empty. Returns '' if no row is short. */
function describeShortRows({ columns, rows, showsGaps }: TableLayout, logs: Logs): string {
  if (showsGaps) return '';
  const counts = logs.map((log) => log.filter((cell) => cell !== '').length);
  const headed = columns.filter(({ kind, heading }) => (kind === 'slot' || kind === 'ballot') && heading !== undefined).length;
  const short = rows.filter(({ text }, i) => counts[i]! < (headed || maxOf(counts)) && !logs[i]!.every(isBlankCell) && !text.includes('['));
  if (short.length === 0) return '';
  const usualGap = widestGapOf(rows[counts.indexOf(maxOf(counts))]!);
  const gapped = logs.some(hasUnnumberedVotes) ? short.find((row) => widestGapOf(row) > usualGap + 1) : undefined;
  if (gapped !== undefined)
    refuse(gapped.line, `a gap in ${quote(gapped.text)}`, 'each value under its slot number, or - in an empty slot');
  const lines = `${short.length === 1 ? 'line' : 'lines'} ${formatWordList(
    short.map(({ line }) => String(line)),
    MAX_TABLE_NODES,
  )}`;
  return `A short row is read as a log that ends early${headed === 0 ? '' : ` (${lines})`}. Write - in an empty slot before ${phrase('a vote')}.`;
}

const widestGapOf = ({ spans = [] }: TextRow): number => maxOf(spans.slice(1).map(([start], i) => start - spans[i]![1]));

const slotNumbersOf = (columns: readonly Column[]): number[] =>
  columns.flatMap(({ kind, slot }) => (kind === 'slot' || kind === 'ballot' ? slot! : []));

function findLayoutProblem({ columns, rows }: TableLayout): string | null {
  if (rows.length === 0) return 'The text has no row of a node; expected a table with one row for each node.';
  if (rows.length > MAX_TABLE_NODES) return `The table has ${rows.length} rows; expected at most ${MAX_TABLE_NODES} nodes.`;
  const count = (...kinds: readonly Column['kind'][]): number => columns.filter((column) => kinds.includes(column.kind)).length;
  if (count('promised', 'term') > 1 || count('votedFor') > 1)
    return 'The table has two columns for the promise, the term or the vote; expected one.';
  if (count('promised') > 0 && count('votedFor') > 0)
    return 'The table has both Promised (Paxos) and Voted for (Raft); expected one protocol.';
  if (count('ballot') !== count('value')) return 'The table has unpaired Ballot and Value columns; expected one of each for every slot.';
  if ([count('slot'), count('ballot'), count('log')].filter((n) => n > 0).length > 1)
    return 'The table mixes ways to write entries; expected numbered slots, Ballot and Value columns, or a Log column.';
  const slots = slotNumbersOf(columns);
  const outside = slots.find((slot) => slot > MAX_TABLE_SLOTS);
  if (outside !== undefined) return `The table has a column for slot ${outside}; expected slots from 1 to ${MAX_TABLE_SLOTS}.`;
  const repeated = slots.find((slot, i) => slots.indexOf(slot) !== i);
  return repeated === undefined ? null : `The table has two columns for slot ${repeated}; expected one.`;
}

/** `slots` has the slot of each `slot` or `ballot` column, counting from 1. */
function readNodeCells({ line, cells }: TextRow, columns: readonly Column[], slots: readonly number[]): NodeCells {
  const cellsOf = (...kinds: readonly Column['kind'][]): string[] =>
    columns.flatMap(({ kind }, i) => (kinds.includes(kind) ? [cells[i] ?? ''] : []));
  const values = cellsOf('value');
  const paired = cellsOf('ballot').map((ballot, i) => {
    const value = isBlankCell(values[i]!) ? '' : values[i]!;
    const hasBallot = !isBlankCell(ballot) && (!/^0(\.0)?$/.test(ballot) || value !== '');
    return `${hasBallot ? ballot.replace(/, ?/, '.') : ''} ${value}`.trim() || (ballot === '' ? '' : '-');
  });
  const entries = [...cellsOf('slot'), ...paired];
  const numbered = Array.from({ length: Math.max(0, ...slots) }, (_, i) => entries[slots.indexOf(i + 1)] ?? '');
  const listed = cellsOf('log').flatMap((text) => text.match(/^\?:[^?]+$|\([^()]{0,100}\)|(?:"[^"]{1,40}"|[^\s,[\]])+/g) ?? '');
  return {
    line,
    name: (cellsOf('name')[0] ?? '').replace(/:$/, ''),
    promised: cellsOf('promised', 'term')[0] ?? '',
    votedFor: cellsOf('votedFor')[0] ?? '',
    log: [...numbered, ...listed],
  };
}

/** Returns whether the table has terms and not ballots, or null if it could have either. */
function detectTerms(columns: readonly Column[], logs: Logs, printedTerms: boolean | null): boolean | null {
  if (columns.some(({ kind, heading }) => kind === 'term' || kind === 'votedFor' || /^term$/i.test(heading ?? ''))) return true;
  if (columns.some(({ kind }) => kind === 'promised' || kind === 'ballot') || logs.some(hasUnnumberedVotes)) return false;
  if (printedTerms !== null) return printedTerms;
  const entries = logs.flat().filter((text) => !isBlankCell(text));
  const [asTerms, asBallots] = [true, false].map((terms) => entries.filter((text) => splitEntryCell(text, terms) !== null).length);
  if (asTerms !== asBallots) return asTerms! > asBallots!;
  const hasGap = logs.some((log) => log.some((text, i) => i > 0 && !isBlankCell(text) && isBlankCell(log[i - 1]!)));
  return hasGap ? false : null;
}
