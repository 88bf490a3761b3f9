// Edits of a table's grid. Each function returns a new grid.
import { MAX_TABLE_SLOTS } from '../../../core/table/log-table.ts';
import { stateColumnsOf, type TableGrid } from '../../../core/table/table-grid.ts';
import type { ProtocolName } from '../../../core/sim/protocol-registry.ts';

export const slotCountOf = (grid: TableGrid): number => grid.cells[0]!.length - stateColumnsOf(grid).length;

export const isGridEmpty = ({ cells }: TableGrid): boolean => cells.every((row) => row.every((cell) => cell.trim() === ''));

const withoutQuorums = ({ quorums: _, ...grid }: TableGrid): TableGrid => grid;

/** Keeps the cells that fit. Custom quorum sizes are dropped when the number of nodes changes. */
export function resizeGrid(grid: TableGrid, nodes: number, slots: number): TableGrid {
  const columns = stateColumnsOf(grid).length + slots;
  const cells = Array.from({ length: nodes }, (_, row) => Array.from({ length: columns }, (_, column) => grid.cells[row]?.[column] ?? ''));
  return { ...(nodes === grid.cells.length ? grid : withoutQuorums(grid)), cells };
}

export const makeEmptyGrid = (protocol: ProtocolName, nodes = 5, slots = 4): TableGrid => resizeGrid({ protocol, cells: [] }, nodes, slots);

/** Writes the texts into one row from `column` on, and adds slots as needed. */
export function setCells(grid: TableGrid, row: number, column: number, texts: readonly string[]): TableGrid {
  const slots = Math.min(MAX_TABLE_SLOTS, Math.max(slotCountOf(grid), column + texts.length - stateColumnsOf(grid).length));
  const resized = resizeGrid(grid, grid.cells.length, slots);
  return {
    ...resized,
    cells: resized.cells.with(
      row,
      resized.cells[row]!.map((cell, i) => texts[i - column] ?? cell),
    ),
  };
}

/** Keeps the promise or term and the entries. */
export function changeGridProtocol(grid: TableGrid, protocol: ProtocolName): TableGrid {
  const otherState = stateColumnsOf({ protocol })
    .slice(1)
    .map(() => '');
  return {
    ...withoutQuorums(grid),
    protocol,
    cells: grid.cells.map((row) => [row[0]!, ...otherState, ...row.slice(stateColumnsOf(grid).length)]),
  };
}
