// Prints a table as Markdown. It is separate from the reader, so that workers do not load the Markdown parser.
import { nodeNameIn, type Notation } from '../../../../base/index.ts';
import { slotNumberOfColumn, type LogTable } from '../../../../core/table/log-table.ts';
import { columnHeading, notateCells, stateColumnsOf, tableToGrid, toEditableNotation } from '../table-grid.ts';

/** Prints a table with aligned columns. `readTableText` reads the result as the same table. */
export const printMarkdownTable = (table: LogTable, notation: Notation = {}): string =>
  printDisplayedTable(table, toEditableNotation(notation));

/** Prints a table for display next to its answers. Its ballots match theirs, so it may not be read back as the same table. */
export function printDisplayedTable(table: LogTable, notation: Notation): string {
  const { cells } = notateCells(tableToGrid(table), notation);
  const state = stateColumnsOf(table).length;
  const headings = [
    'Node',
    ...cells[0]!.map((_, i) => (i < state ? columnHeading(table, i) : String(slotNumberOfColumn(table, i - state)))),
  ];
  return printMarkdownRows(
    headings,
    cells.map((row, i) => [nodeNameIn(notation, i + 1), ...row]),
  );
}

export function printMarkdownRows(headings: readonly string[], cells: readonly (readonly string[])[]): string {
  const body = cells.map((row) => row.map((cell) => cell.replace(/[\\|*_`<>[\]&~$]/g, '\\$&')));
  const widths = headings.map((heading, i) => Math.max(2, heading.length, ...body.map((row) => row[i]!.length)));
  const rows = [headings, widths.map((width) => '-'.repeat(width)), ...body];
  return rows.map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |\n`).join('');
}
