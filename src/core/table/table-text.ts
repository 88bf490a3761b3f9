// Reads a table of logs from pasted text or a file, and prints a table as Markdown. docs/guide/tables.md describes the formats.
import { errorResult, ok, type Result } from '../../base/result.ts';
import { formatInteger, type NodeId } from '../../base/units.ts';
import { protocolNames, type ProtocolName } from '../../protocols/catalog.ts';
import { MAX_TABLE_NODES, MAX_TABLE_SLOTS, type LogTable } from './log-table.ts';
import { splitTableText } from './split-table-text.ts';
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
  name: string;
  promised: string;
  votedFor: string;
  /** Element 0 is slot 1. Slots without a column are holes. */
  readonly slots: (string | undefined)[];
}

/** Uses `defaultProtocol` unless the headings or the entries fit only the other protocol. */
export function readTableText(text: string, defaultProtocol: ProtocolName): Result<PastedTable> {
  if (text.length > MAX_TEXT_CHARACTERS)
    return errorResult(`The text has ${formatInteger(text.length)} characters; expected at most ${formatInteger(MAX_TEXT_CHARACTERS)}.`);
  const split = splitTableText(text);
  if (split.rows.length === 0) return errorResult('The text is empty; expected a table with one row for each node.');
  if (split.rows.length > MAX_CELLS_PER_SIDE || split.rows.some((row) => row.length > MAX_CELLS_PER_SIDE))
    return errorResult(`The table is too large; expected at most ${MAX_TABLE_NODES} nodes and ${MAX_TABLE_SLOTS} slots.`);
  const layout = findTableLayout(split);
  if (!layout.ok) return layout;
  const isZeroBased = layout.value.columns.some((column) => column.kind === 'slot' && column.slot === 0);
  const columns = layout.value.columns.map((column) =>
    isZeroBased && column.kind === 'slot' ? { ...column, slot: column.slot + 1 } : column,
  );
  const problem = findLayoutProblem({ ...layout.value, columns });
  if (problem !== null) return errorResult(problem);
  const rows = withoutIndexSuffixes(layout.value.rows.map((row) => readNodeCells(row, columns)));
  const sentence = rows.find(({ name }) => name.length > MAX_NAME_CHARACTERS || name.split(' ').length > 3 || /^(total|sum)$/i.test(name));
  if (sentence !== undefined)
    return errorResult(`Found “${sentence.name.slice(0, 40)}” in the first column; expected a node name, such as n1 or S1.`);
  const slots = Math.max(1, ...rows.map((row) => row.slots.length));
  if (slots > MAX_TABLE_SLOTS) return errorResult(`The table has ${slots} slots; expected at most ${MAX_TABLE_SLOTS}.`);
  const numbered = columns.flatMap((column) => (column.kind === 'slot' ? [column.slot] : []));
  const skipped = numbered.length === 0 ? 0 : Math.min(...numbered) - 1;
  const terms = detectTerms(columns, rows);
  const protocol = protocolNames().find((name) => hasTerms({ protocol: name }) === terms) ?? defaultProtocol;
  const prefixTerm = skipped > 0 && hasTerms({ protocol }) ? lowestTermAt(rows, skipped + 1) : null;
  if (prefixTerm !== null) for (const row of rows) for (let i = 0; i < skipped; i++) row.slots[i] = String(prefixTerm);
  const nodes = numberNodes(rows.map((row) => row.name));
  const cells = Array.from({ length: Math.max(...nodes) }, (_, i) => {
    const { promised = '', votedFor = '', slots: entries = [] } = rows[nodes.indexOf(i + 1)] ?? {};
    const candidate = rows.findIndex(({ name }) => name !== '' && plainName(name) === plainName(votedFor));
    const state = [promised, candidate < 0 ? votedFor : `n${nodes[candidate]}`].slice(0, stateColumnsOf({ protocol }).length);
    return [...state, ...Array.from({ length: slots }, (_, slot) => (isBlankCell(entries[slot] ?? '') ? '' : entries[slot]!))];
  });
  const renamed = rows.flatMap(({ name }, i) => (name === '' || name === `n${nodes[i]}` ? [] : [`${name} is n${nodes[i]}`]));
  const ignored = columns.flatMap((column) => (column.kind === 'ignored' ? [column.heading] : []));
  const notes = [
    renamed.length > 0 && `Node names: ${renamed.join(', ')}.`,
    ignored.length > 0 && `Ignored columns: ${ignored.join(', ')}. The answers use only the state on disk.`,
    isZeroBased && 'The text counts from 0, so every position is 1 higher here.',
    prefixTerm !== null &&
      `The text starts at index ${skipped + 1}. Every log is assumed to have entries of term ${prefixTerm} before that index.`,
  ];
  return ok({ grid: { protocol, cells }, fitsBothProtocols: terms === null, note: notes.filter((note) => note !== false).join(' ') });
}

/** Some courses write a Raft entry as `TERM.INDEX`. If every entry is written in that way, returns the rows with only the terms. */
function withoutIndexSuffixes(rows: readonly NodeCells[]): readonly NodeCells[] {
  const hasSuffix = (text = '', i: number): boolean => isBlankCell(text) || /^\d+\.(\d+)$/.exec(text)?.[1] === String(i + 1);
  if (!rows.every((row) => row.slots.every(hasSuffix))) return rows;
  return rows.map((row) => ({ ...row, slots: row.slots.map((text) => text?.replace(/\.\d+$/, '')) }));
}

function lowestTermAt(rows: readonly NodeCells[], slot: number): number | null {
  const terms = rows.flatMap((row) => parseEntryCell(row.slots[slot - 1] ?? '', true)?.ballot.round ?? []);
  return terms.length === 0 ? null : Math.min(...terms);
}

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
  const slots = columns.flatMap((column) => (column.kind === 'slot' ? [column.slot] : []));
  const outside = slots.find((slot) => slot > MAX_TABLE_SLOTS);
  if (outside !== undefined) return `The table has a column for slot ${outside}; expected slots from 1 to ${MAX_TABLE_SLOTS}.`;
  const repeated = slots.find((slot, i) => slots.indexOf(slot) !== i);
  return repeated === undefined ? null : `The table has two columns for slot ${repeated}; expected one.`;
}

function readNodeCells(row: readonly string[], columns: readonly Column[]): NodeCells {
  const node: NodeCells = { name: '', promised: '', votedFor: '', slots: [] };
  const halves: Record<'ballot' | 'value', string[]> = { ballot: [], value: [] };
  for (const [i, column] of columns.entries()) {
    const text = row[i] ?? '';
    if (column.kind === 'name') node.name = text.replace(/:$/, '');
    else if (column.kind === 'promised' || column.kind === 'term') node.promised = text;
    else if (column.kind === 'votedFor') node.votedFor = text;
    else if (column.kind === 'slot') node.slots[column.slot - 1] = text;
    else if (column.kind === 'log') for (const [entry] of text.matchAll(/\([^()]{0,100}\)|[^\s,[\]]+/g)) node.slots.push(entry);
    else if (column.kind === 'ballot' || column.kind === 'value') halves[column.kind].push(isBlankCell(text) ? '' : text);
  }
  for (const [i, ballot] of halves.ballot.entries())
    node.slots.push(`${ballot.replace(',', '.').replace(/^0$/, '')} ${halves.value[i]}`.trim());
  return node;
}

/** Returns whether the table has terms and not ballots, or null if it could have either. */
function detectTerms(columns: readonly Column[], rows: readonly NodeCells[]): boolean | null {
  if (columns.some(({ kind }) => kind === 'term' || kind === 'votedFor')) return true;
  if (columns.some(({ kind }) => kind === 'promised' || kind === 'ballot')) return false;
  const entries = rows.flatMap((row) => row.slots.map((text) => text ?? ''));
  const [asTerms, asBallots] = [true, false].map((terms) => entries.filter((text) => parseEntryCell(text, terms) !== null).length);
  if (asTerms !== asBallots) return asTerms! > asBallots!;
  const hasGap = rows.some(({ slots }) => /0.*1/.test(Array.from(slots, (text) => (isBlankCell(text ?? '') ? 0 : 1)).join('')));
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
