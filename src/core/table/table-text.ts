// Reads a table of logs from pasted text or a file, and prints a table as Markdown. docs/guide/tables.md describes the formats.
import { errorResult, ok, type Result } from '../../base/result.ts';
import { formatInteger, type NodeId } from '../../base/units.ts';
import { protocolNames, protocolUiTextsOf, type ProtocolName } from '../../protocols/catalog.ts';
import { MAX_TABLE_NODES, MAX_TABLE_SLOTS, type LogTable } from './log-table.ts';
import { expandIndexPairs, expandTermNotations, fillOmittedPrefix, joinSplitEntries, type Logs } from './log-notations.ts';
import { splitTableText, type SplitText } from './split-table-text.ts';
import { columnHeading, isBlankCell, parseEntryCell, stateColumnsOf, tableToGrid, type TableGrid } from './table-grid.ts';
import { findTableLayout, type Column, type TableLayout } from './table-layout.ts';
import { hasTerms } from './table-scenario.ts';

const MAX_TEXT_CHARACTERS = 200_000;
const MAX_NAME_CHARACTERS = 24;
/** Leaves room for headings, and for the empty cells that a spreadsheet exports. */
const MAX_CELLS_PER_SIDE = 2_000;

interface PastedTable {
  /** The cells may be invalid; `gridToTable` checks them. */
  readonly grid: TableGrid;
  /** True if the text fits both protocols, so that `grid` has the given default protocol. */
  readonly fitsBothProtocols: boolean;
  /** Sentences that say how the grid differs from the text, such as renamed nodes and ignored columns. May be ''. */
  readonly note: string;
}

/** The cells of one row of the text, by their meaning. */
interface NodeCells {
  readonly name: string;
  readonly promised: string;
  readonly votedFor: string;
  /** Element 0 is slot 1. */
  readonly log: readonly string[];
}

/** Uses `defaultProtocol` unless the headings or the entries fit only the other protocol. */
export function readTableText(text: string, defaultProtocol: ProtocolName): Result<PastedTable> {
  if (text.length > MAX_TEXT_CHARACTERS)
    return errorResult(`The text has ${formatInteger(text.length)} characters; expected at most ${formatInteger(MAX_TEXT_CHARACTERS)}.`);
  const split = splitTableText(text);
  if (split.rows.length === 0) return errorResult('The text is empty; expected a table with one row for each node.');
  const tooLarge = errorResult(`The table is too large; expected at most ${MAX_TABLE_NODES} nodes and ${MAX_TABLE_SLOTS} slots.`);
  if (split.rows.length > MAX_CELLS_PER_SIDE || split.rows.some((row) => row.length > MAX_CELLS_PER_SIDE)) return tooLarge;
  const layout = findTableLayout(split);
  if (!layout.ok) return layout;
  const isZeroBased = layout.value.columns.some((column) => column.kind === 'slot' && column.slot === 0);
  const columns = layout.value.columns.map((column) =>
    isZeroBased && column.kind === 'slot' ? { ...column, slot: column.slot + 1 } : column,
  );
  const problem = findLayoutProblem({ ...layout.value, columns });
  if (problem !== null) return errorResult(problem);
  const rows = layout.value.rows.map((row) => readNodeCells(row, columns));
  if (rows.some((row) => row.log.length > MAX_CELLS_PER_SIDE)) return tooLarge;
  const misnamed = rows.find(({ name }) => name.length > MAX_NAME_CHARACTERS || name.split(' ').length > 3 || /^(total|sum)$/i.test(name));
  if (misnamed !== undefined)
    return errorResult(`Found “${misnamed.name.slice(0, 40)}” in the first column; expected a node name, such as n1 or S1.`);
  const nodes = numberNodes(rows.map((row) => row.name));
  const renumbered = withNodeNumbers(rows, nodes);
  const { logs, protocol, fitsBothProtocols, notes } = readLogs(renumbered, columns, split.format, defaultProtocol);
  const slots = Math.max(1, ...logs.map((log) => log.length));
  if (slots > MAX_TABLE_SLOTS) return errorResult(`The table has ${slots} slots; expected at most ${MAX_TABLE_SLOTS}.`);
  const cells = Array.from({ length: Math.max(...nodes) }, (_, i) => {
    const row = nodes.indexOf(i + 1);
    const { promised = '', votedFor = '' } = renumbered[row] ?? {};
    const entries = Array.from({ length: slots }, (_, slot) => logs[row]?.[slot] ?? '').map((cell) => (isBlankCell(cell) ? '' : cell));
    return [...[promised, votedFor].slice(0, stateColumnsOf({ protocol }).length), ...entries];
  });
  const renamed = rows.flatMap(({ name }, i) => (name === '' || name === `n${nodes[i]}` ? [] : [`${name} is now n${nodes[i]}`]));
  const ignored = columns.flatMap((column) => (column.kind === 'ignored' ? [column.heading] : []));
  const sentences = [
    renamed.length > 0 ? `Renamed rows: ${renamed.join(', ')}.` : '',
    ignored.length > 0 ? `Ignored columns: ${ignored.join(', ')}. The answers use only the state on disk.` : '',
    isZeroBased ? 'The text counts from 0, so every position is 1 higher here.' : '',
    ...notes,
  ];
  return ok({ grid: { protocol, cells }, fitsBothProtocols, note: sentences.filter((sentence) => sentence !== '').join(' ') });
}

export const describeAssumedProtocol = (grid: TableGrid): string =>
  `The table fits both protocols and is read as ${protocolUiTextsOf(grid).title}.`;

interface ReadLogs {
  /** The logs, with one entry in each cell. */
  readonly logs: Logs;
  readonly protocol: ProtocolName;
  readonly fitsBothProtocols: boolean;
  readonly notes: readonly string[];
}

function readLogs(
  rows: readonly NodeCells[],
  columns: readonly Column[],
  format: SplitText['format'],
  defaultProtocol: ProtocolName,
): ReadLogs {
  const given = rows.map((row) => row.log);
  const expanded = expandTermNotations(format === 'words' ? joinSplitEntries(given) : given);
  const terms = detectTerms(columns, expanded.logs);
  const protocol = protocolNames().find((name) => hasTerms({ protocol: name }) === terms) ?? defaultProtocol;
  const detected = { protocol, fitsBothProtocols: terms === null };
  if (!hasTerms({ protocol })) return { ...detected, logs: expanded.logs, notes: [] };
  const unpaired = expandIndexPairs(expanded.logs);
  const completed = fillOmittedPrefix(unpaired.logs, slotNumbersOf(columns));
  return { ...detected, logs: completed.logs, notes: [expanded.note, unpaired.note, completed.note] };
}

const slotNumbersOf = (columns: readonly Column[]): number[] => columns.flatMap((column) => (column.kind === 'slot' ? [column.slot] : []));

function findLayoutProblem({ columns, rows }: TableLayout): string | null {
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

function readNodeCells(row: readonly string[], columns: readonly Column[]): NodeCells {
  const cellsOf = (...kinds: readonly Column['kind'][]): string[] =>
    columns.flatMap(({ kind }, i) => (kinds.includes(kind) ? [row[i] ?? ''] : []));
  const [numbers, numberedCells] = [slotNumbersOf(columns), cellsOf('slot')];
  const numbered = Array.from({ length: Math.max(0, ...numbers) }, (_, i) => numberedCells[numbers.indexOf(i + 1)] ?? '');
  const listed = cellsOf('log').flatMap((text) => text.match(/\([^()]{0,100}\)|[^\s,[\]]+/g) ?? []);
  const values = cellsOf('value');
  const paired = cellsOf('ballot').map((ballot, i) => {
    const value = isBlankCell(values[i]!) ? '' : values[i]!;
    const hasBallot = !isBlankCell(ballot) && (ballot !== '0' || value !== '');
    return `${hasBallot ? ballot.replace(/, ?/, '.') : ''} ${value}`.trim();
  });
  return {
    name: (cellsOf('name')[0] ?? '').replace(/:$/, ''),
    promised: cellsOf('promised', 'term')[0] ?? '',
    votedFor: cellsOf('votedFor')[0] ?? '',
    log: [...numbered, ...listed, ...paired],
  };
}

/** Replaces the text's node names in votes, and in ballots such as `3.A`. */
function withNodeNumbers(rows: readonly NodeCells[], nodes: readonly NodeId[]): NodeCells[] {
  const renumber = (text: string): string => {
    const row = rows.findIndex(({ name }) => name !== '' && plainName(name) === plainName(text));
    return row < 0 ? text : `n${nodes[row]}`;
  };
  const renumberOwner = (text: string): string => text.replace(/(?<=^[(⟨<]?\d{1,9}\.)\p{L}[\p{L}\d]*/u, renumber);
  return rows.map((row) => ({
    ...row,
    promised: renumberOwner(row.promised),
    votedFor: renumber(row.votedFor),
    log: row.log.map(renumberOwner),
  }));
}

/** Returns whether the table has terms and not ballots, or null if it could have either. */
function detectTerms(columns: readonly Column[], logs: Logs): boolean | null {
  if (columns.some(({ kind }) => kind === 'term' || kind === 'votedFor')) return true;
  if (columns.some(({ kind }) => kind === 'promised' || kind === 'ballot')) return false;
  const entries = logs.flat();
  const [asTerms, asBallots] = [true, false].map((terms) => entries.filter((text) => parseEntryCell(text, terms) !== null).length);
  if (asTerms !== asBallots) return asTerms! > asBallots!;
  const hasGap = logs.some((log) => log.some((text, i) => i > 0 && !isBlankCell(text) && isBlankCell(log[i - 1]!)));
  return hasGap ? false : null;
}

const plainName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s()_]/g, '');

/** Names such as S1 to S5 keep their numbers, and a missing number is a node with an empty log. Other names are numbered in order. */
function numberNodes(names: readonly string[]): readonly NodeId[] {
  const parts = names.map((name) => /^(\D*)([1-9]\d?)$/.exec(plainName(name)));
  const numbers = parts.map((part) => (part !== null && part[1] === parts[0]?.[1] ? Number(part[2]) : Infinity));
  const isNumbered = new Set(numbers).size === names.length && numbers.every((n) => n <= MAX_TABLE_NODES);
  return isNumbered ? numbers : names.map((_, i) => i + 1);
}

/** Prints a table with aligned columns. `readTableText` reads the result as the same table. */
export function printMarkdownTable(table: LogTable): string {
  const { cells } = tableToGrid(table);
  const state = stateColumnsOf(table).length;
  const headings = ['Node', ...cells[0]!.map((_, i) => (i < state ? columnHeading(table, i) : String(i - state + 1)))];
  const body = cells.map((row, i) => [`n${i + 1}`, ...row.map((cell) => cell.replace(/[\\|*_`<>[\]&~$]/g, '\\$&'))]);
  const widths = headings.map((heading, i) => Math.max(2, heading.length, ...body.map((row) => row[i]!.length)));
  const rows = [headings, widths.map((width) => '-'.repeat(width)), ...body];
  return rows.map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |\n`).join('');
}
