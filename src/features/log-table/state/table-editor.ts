// State of the table editor. The table outlives the dialog, the run and the page, so that the user can play an answer and return to it.
import * as v from 'valibot';
import { create } from 'zustand';
import { errorMessageOf, NOTATION_CHOICES } from '../../../base/index.ts';
import { MAX_TABLE_NODES, type LogTable } from '../../../core/table/log-table.ts';
import { notateCells, tableToGrid, toEditableNotation, type TableGrid } from '../../../core/table/table-grid.ts';
import { describeAssumedProtocol, type TableReading } from '../../../core/table/table-text.ts';
import { describeUnsupportedNotation } from '../../../runtime/files/file-kinds.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { persistDraft } from '../../../ui/state/form-drafts.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { isGridEmpty, makeEmptyGrid, setCells, slotCountOf } from '../model/edit-grid.ts';
import { readTableInput, type TableInput } from '../model/table-input.ts';
import { useTableRequest } from './table-request.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES } from '../../../core/sim/protocol-registry.ts';
import { notationOfRun } from '../../../ui/state/notation.ts';
import { inheritedNotation, printInheritedNotation } from '../../../ui/state/other-run-notation.ts';

interface EditedTable {
  readonly grid: TableGrid;
  /** How the table differed from its text when it was pasted or opened. Null for a table from another source. */
  readonly reading: TableReading | null;
  /** A text of messages, which the editor shows in place of the grid. */
  readonly messageText: string | null;
}

interface TableDraft extends EditedTable {
  /** The text in the paste form, or null while the form is closed. */
  readonly pastedText: string | null;
}

interface TableEditorState extends TableDraft {
  /** Earlier tables, oldest first. Typing in one cell adds only one. */
  readonly undoStack: readonly EditedTable[];
  /** The cell that the last change typed in, or '' after any other change. */
  readonly typedCell: string;
  /** The outcome of the last paste, import or export. */
  readonly message: { readonly text: string; readonly isError: boolean } | null;
}

const MAX_UNDO_STEPS = 100;

export const useTableEditor = create<TableEditorState>()(() => ({
  // Five nodes, each with a promise and four slots.
  grid: { protocol: DEFAULT_PROTOCOL, cells: Array.from({ length: 5 }, () => ['', '', '', '', '']) },
  reading: null,
  messageText: null,
  pastedText: null,
  undoStack: [],
  typedCell: '',
  message: null,
}));

const GridSchema = v.object({
  protocol: v.picklist(PROTOCOL_NAMES),
  cells: v.pipe(v.array(v.array(v.string())), v.minLength(1), v.maxLength(MAX_TABLE_NODES)),
  quorums: v.exactOptional(v.object({ quorum1: v.number(), quorum2: v.number(), witnesses: v.number() })),
  notation: v.exactOptional(
    v.object({
      names: v.exactOptional(v.string()),
      ballots: v.exactOptional(v.picklist(NOTATION_CHOICES.ballots)),
      values: v.exactOptional(v.picklist(NOTATION_CHOICES.values)),
    }),
  ),
});
const isRectangular = (grid: TableGrid): boolean => grid.cells.every((row) => row.length > 1 && row.length === grid.cells[0]!.length);
const DraftSchema: v.GenericSchema<unknown, TableDraft> = v.object({
  grid: v.pipe(
    GridSchema,
    v.check((grid) => isRectangular(grid)),
  ),
  reading: v.nullable(
    v.object({
      names: v.array(v.object({ name: v.string(), node: v.number() })),
      ignoredLines: v.array(v.object({ line: v.number(), text: v.string() })),
      notes: v.array(v.string()),
    }),
  ),
  messageText: v.nullish(v.string(), null),
  pastedText: v.nullable(v.string()),
});
persistDraft('table', useTableEditor, DraftSchema, ({ grid, reading, messageText, pastedText }) =>
  isGridEmpty(grid) && !messageText && !pastedText ? null : { grid, reading, messageText, pastedText },
);

export const setPastedText = (pastedText: string | null): void => useTableEditor.setState({ pastedText });

export const showTableMessage = (text: string, isError = false): void => useTableEditor.setState({ message: { text, isError } });

/** An edit keeps the reading of the pasted text. A table from another source replaces it. */
export function replaceGrid(grid: TableGrid, reading = useTableEditor.getState().reading, messageText: string | null = null): void {
  useTableEditor.setState((state) => ({
    grid,
    reading,
    messageText,
    undoStack: [...state.undoStack, { grid: state.grid, reading: state.reading, messageText: state.messageText }].slice(-MAX_UNDO_STEPS),
    typedCell: '',
    message: null,
  }));
}

export function typeInCell(row: number, column: number, text: string): void {
  const { grid, typedCell } = useTableEditor.getState();
  const [edited, cell] = [setCells(grid, row, column, [text]), `${row} ${column}`];
  if (typedCell !== cell) replaceGrid(edited);
  useTableEditor.setState({ grid: edited, typedCell: cell });
}

export function typeMessageText(messageText: string): void {
  const { grid, typedCell } = useTableEditor.getState();
  if (typedCell !== 'messages') replaceGrid(grid, null, messageText);
  useTableEditor.setState({ messageText, typedCell: 'messages' });
}

export function undoTableEdit(): void {
  useTableEditor.setState(({ undoStack }) => ({
    ...undoStack.at(-1),
    undoStack: undoStack.slice(0, -1),
    typedCell: '',
    message: null,
  }));
}

export function clearTable(): void {
  const { grid } = useTableEditor.getState();
  replaceGrid(makeEmptyGrid(grid.protocol, grid.cells.length, slotCountOf(grid)), null);
}

/** Gives an empty table the protocol of the open run. */
export function adoptRunProtocol(): void {
  const { grid } = useTableEditor.getState();
  const protocol = useRunState.getState().frame?.config.protocol ?? DEFAULT_PROTOCOL;
  if (isGridEmpty(grid))
    useTableEditor.setState({
      grid: makeEmptyGrid(protocol, grid.cells.length, slotCountOf(grid)),
      reading: null,
      // The logs that a request asked for may have failed to load before the editor appears.
      ...(useTableRequest.getState().request === null && { message: null }),
    });
}

/** Replaces the table with the one in the text. Returns an error message, or '' on success. */
export function importTableText(text: string): string {
  const unsupported = describeUnsupportedNotation(text);
  if (unsupported !== null) return unsupported;
  const read = readTableInput(text, useTableEditor.getState().grid.protocol);
  if (!read.ok) return read.error;
  showTableInput(read.value);
  return '';
}

export function showTableInput(input: TableInput): void {
  if ('messageText' in input) return replaceGrid(makeEmptyGrid(DEFAULT_PROTOCOL), null, input.messageText);
  const { reading, notation, cellError, fitsBothProtocols } = input;
  const grid = { ...input.grid, notation };
  replaceGrid(notateCells(grid, toEditableNotation({ ...inheritedNotation(), ...notation })), reading);
  if (cellError !== null) showTableMessage(cellError, true);
  else if (fitsBothProtocols) showTableMessage(describeAssumedProtocol(grid));
}

/** Replaces the table, and writes it in the notation of the run that it comes from. */
export function showTable(table: LogTable, runNotation = printInheritedNotation()): void {
  const { names = 'n1', ballots = '2.n5', values = 'commands' } = notationOfRun(runNotation);
  const notation = { names, ballots, values };
  replaceGrid(notateCells({ ...tableToGrid(table), notation }, toEditableNotation(notation)), null);
}

/** Replaces the table with the logs at the playhead. */
export async function importRunLogs(): Promise<void> {
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    const { event, config } = useRunState.getState().frame!;
    const table = await runJob('readRunTable', { trace, event });
    const rules = config.rules
      ? ' The run uses custom code, but the answers assume the built-in rules.'
      : config.switches.length === 0
        ? ''
        : ' The run has rules turned off, but the answers assume all rules.';
    showTable(table, useRunState.getState().run?.notation);
    showTableMessage(`The table shows the records that are synced to disk at the playhead.${rules}`);
  } catch (error) {
    showTableMessage(errorMessageOf(error), true);
  }
}
