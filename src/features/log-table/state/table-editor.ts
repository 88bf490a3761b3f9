// State of the table editor. The table outlives the dialog and the run, so that the user can play one answer and return for the next.
import { create } from 'zustand';
import { tableToGrid, type TableGrid } from '../../../core/table/table-grid.ts';
import { describeAssumedProtocol, readTableText } from '../../../core/table/table-text.ts';
import { DEFAULT_PROTOCOL } from '../../../protocols/catalog.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { errorMessageOf } from '../../../ui/state/actions.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { isGridEmpty, makeEmptyGrid, setCells, slotCountOf } from '../model/edit-grid.ts';

interface TableEditorState {
  readonly grid: TableGrid;
  /** Earlier grids, oldest first. Typing in one cell adds only one. */
  readonly undoStack: readonly TableGrid[];
  /** The cell that the last change typed in, or '' after any other change. */
  readonly typedCell: string;
  /** The outcome of the last paste, import or export. */
  readonly message: { readonly text: string; readonly isError: boolean } | null;
}

const MAX_UNDO_STEPS = 100;

export const useTableEditor = create<TableEditorState>()(() => ({
  grid: makeEmptyGrid(DEFAULT_PROTOCOL),
  undoStack: [],
  typedCell: '',
  message: null,
}));

export const showTableMessage = (text: string, isError = false): void => useTableEditor.setState({ message: { text, isError } });

export function replaceGrid(grid: TableGrid, note = ''): void {
  useTableEditor.setState((state) => ({
    grid,
    undoStack: [...state.undoStack, state.grid].slice(-MAX_UNDO_STEPS),
    typedCell: '',
    message: note === '' ? null : { text: note, isError: false },
  }));
}

export function typeInCell(row: number, column: number, text: string): void {
  const { grid, typedCell } = useTableEditor.getState();
  const [edited, cell] = [setCells(grid, row, column, [text]), `${row} ${column}`];
  if (typedCell !== cell) replaceGrid(edited);
  useTableEditor.setState({ grid: edited, typedCell: cell });
}

export function undoTableEdit(): void {
  useTableEditor.setState(({ grid, undoStack }) => ({
    grid: undoStack.at(-1) ?? grid,
    undoStack: undoStack.slice(0, -1),
    typedCell: '',
    message: null,
  }));
}

/** Gives an empty table the protocol of the open run. */
export function adoptRunProtocol(): void {
  const { grid } = useTableEditor.getState();
  const protocol = useRunState.getState().frame?.config.protocol ?? DEFAULT_PROTOCOL;
  if (isGridEmpty(grid)) useTableEditor.setState({ grid: makeEmptyGrid(protocol, grid.cells.length, slotCountOf(grid)), message: null });
}

/** Replaces the table with the one in the text. Returns an error message, or '' on success. */
export function importTableText(text: string): string {
  const read = readTableText(text, useTableEditor.getState().grid.protocol);
  if (!read.ok) return read.error;
  const { grid, note, fitsBothProtocols } = read.value;
  replaceGrid(grid, `${fitsBothProtocols ? describeAssumedProtocol(grid) : ''} ${note}`.trim());
  return '';
}

/** Replaces the table with the logs at the playhead. */
export async function importRunLogs(): Promise<void> {
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    const { event, config } = useRunState.getState().frame!;
    const table = await runJob('readRunTable', { trace, event });
    const rules = config.switches.length === 0 ? '' : ' The run has rules turned off, but the answers assume all rules.';
    replaceGrid(tableToGrid(table), `The table shows the records that are synced to disk at the playhead.${rules}`);
  } catch (error) {
    showTableMessage(errorMessageOf(error), true);
  }
}
