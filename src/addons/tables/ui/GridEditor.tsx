// The editable cells of a table. Arrow keys and Enter move between cells, as in a spreadsheet. A Raft log can also be typed as one line.
import { useRef, type ClipboardEvent, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { nodeNameIn } from '../../../base/index.ts';
import {
  cellName,
  columnHeading,
  MAX_CELL_CHARACTERS,
  parseEntryCell,
  stateColumnsOf,
  type CellError,
  type TableGrid,
} from '../model/table-grid.ts';
import { displayNotationOf } from '../../../core/table/table-notation.ts';
import { hasTerms, slotNumberOfColumn } from '../../../core/table/log-table.ts';
import { toBallotViewModel } from '../../../core/view/labels.ts';
import { setCells } from '../model/edit-grid.ts';
import { replaceGrid, typeInCell, importOrShowError } from '../state/table-editor.ts';

interface GridEditorProps {
  readonly grid: TableGrid;
  readonly errors: readonly CellError[];
  /** ID of the element that explains how to write a cell. */
  readonly hintId: string;
}

export function GridEditor({ grid, errors, hintId }: GridEditorProps) {
  const terms = hasTerms(grid);
  const notation = displayNotationOf(grid);
  const firstSlotColumn = stateColumnsOf(grid).length;
  const invalid = new Set(errors.map(({ row, column }) => `${row} ${column}`));
  const widths = grid.cells[0]!.map((_, column) => Math.min(24, Math.max(terms ? 2 : 6, ...grid.cells.map((row) => row[column]!.length))));
  const colorOf = (text: string, column: number): number | undefined => {
    const entry = column < firstSlotColumn ? null : parseEntryCell(text, terms, notation);
    return entry === null ? undefined : toBallotViewModel(entry.ballot)?.node;
  };
  const body = useRef<HTMLTableSectionElement>(null);
  const inputAt = (row: number, column: number): HTMLInputElement | undefined =>
    body.current?.children[row]?.querySelectorAll('input')[column];
  const type = (text: string, row: number, column: number): void => {
    // A digit after a term and a space starts the next entry.
    const [, term, nextTerm] = (terms && column >= firstSlotColumn ? /^(\d+)[ ,]+(\d)$/.exec(text) : null) ?? [];
    const isAppended = text.slice(0, -1) === grid.cells[row]![column];
    if (term === undefined || !isAppended) return typeInCell(row, column, text);
    flushSync(() => {
      typeInCell(row, column, term);
      typeInCell(row, column + 1, nextTerm!);
    });
    const next = inputAt(row, column + 1);
    next?.focus();
    next?.setSelectionRange(1, 1);
  };
  const moveFocus = (event: KeyboardEvent<HTMLInputElement>, row: number, column: number): void => {
    const cell = cellAfterKey(event, grid, row, column);
    const target = cell && inputAt(...cell);
    if (target === undefined) return;
    event.preventDefault();
    target.focus();
    target.select();
  };
  const paste = (event: ClipboardEvent, row: number, column: number): void => {
    const text = event.clipboardData.getData('text/plain').replace(/[\r\n]+$/, '');
    const isRowOfTerms = terms && /^\s*\d+([ ,]+\d+)+\s*$/.test(text);
    if (!/[\t\r\n]/.test(text) && !isRowOfTerms) return;
    event.preventDefault();
    if (!/[\r\n]/.test(text)) return replaceGrid(setCells(grid, row, column, isRowOfTerms ? text.trim().split(/[ ,]+/) : text.split('\t')));
    importOrShowError(text);
  };
  return (
    <div className="log-table-scroll">
      <table className="log-table-grid" aria-label="Logs" aria-describedby={hintId}>
        <thead>
          <tr>
            <th scope="col">Node</th>
            {widths.map((_, column) => (
              <th
                key={column}
                scope="col"
                aria-label={columnHeading(grid, column)}
                data-first-slot={column === firstSlotColumn || undefined}
              >
                {column < firstSlotColumn || !terms ? columnHeading(grid, column) : slotNumberOfColumn(grid, column - firstSlotColumn)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody ref={body}>
          {grid.cells.map((cells, row) => (
            <tr key={row}>
              <th scope="row">{nodeNameIn(notation, row + 1)}</th>
              {cells.map((text, column) => (
                <td key={column} data-first-slot={column === firstSlotColumn || undefined}>
                  <input
                    className="kit-input mono"
                    style={{ minWidth: `calc(${widths[column]}ch + 0.875rem)` }}
                    data-node={colorOf(text, column)}
                    aria-label={cellName(grid, row, column, notation)}
                    aria-invalid={invalid.has(`${row} ${column}`)}
                    autoComplete="off"
                    autoCapitalize="off"
                    spellCheck={false}
                    size={1}
                    maxLength={MAX_CELL_CHARACTERS}
                    value={text}
                    onChange={(event) => type(event.target.value, row, column)}
                    onKeyDown={(event) => moveFocus(event, row, column)}
                    onPaste={(event) => paste(event, row, column)}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Returns the row and column to which a key moves the focus. The cell may lie outside the grid. */
function cellAfterKey(
  event: KeyboardEvent<HTMLInputElement>,
  grid: TableGrid,
  row: number,
  column: number,
): readonly [number, number] | undefined {
  if (event.shiftKey || event.altKey || event.ctrlKey || event.metaKey || event.nativeEvent.isComposing) return undefined;
  const { selectionStart, selectionEnd, value } = event.currentTarget;
  // A Raft log has no gaps, so Enter moves no further right than the first empty cell of the next log.
  const firstEmpty = hasTerms(grid) ? (grid.cells[row + 1]?.indexOf('', stateColumnsOf(grid).length) ?? -1) : -1;
  const moves: Partial<Record<string, readonly [number, number]>> = {
    ArrowUp: [row - 1, column],
    ArrowDown: [row + 1, column],
    Enter: [row + 1, firstEmpty < 0 ? column : Math.min(column, firstEmpty)],
    ...(selectionStart === 0 ? { ArrowLeft: [row, column - 1] } : {}),
    ...(selectionEnd === value.length ? { ArrowRight: [row, column + 1] } : {}),
  };
  return moves[event.key];
}
