// State of the table editor. The table outlives the dialog, the run and the page, so that the user can play an answer and return to it.
import * as v from 'valibot';
import { create } from 'zustand';
import { errorMessageOf, NOTATION_CHOICES } from '../../../base/index.ts';
import { MAX_TABLE_NODES, MAX_TABLE_SLOTS, type LogTable } from '../../../core/table/log-table.ts';
import { notateCells, tableToGrid, toEditableNotation, type TableGrid } from '../model/table-grid.ts';
import { describeAssumedProtocol, type TableReading } from '../model/text/table-text.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { persistDraft } from '../../../ui/state/persistence/form-drafts.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { isGridEmpty, makeEmptyGrid, setCells, slotCountOf } from '../model/edit-grid.ts';
import { NO_CLUSTER_CHOICES, type ClusterChoices } from '../../diagrams/model/index.ts';
import { readTableInput, type TableInput } from '../model/table-input.ts';
import { useTableRequest } from './table-request.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES } from '../../../core/sim/protocol/protocol-registry.ts';
import { notationOfRun } from '../../../ui/state/page/notation.ts';
import { inheritedNotation, printInheritedNotation } from '../../../ui/state/page/other-run-notation.ts';
import { TEXT_READERS, type TextReader } from '../model/text-reader.ts';

interface EditedTable {
  readonly grid: TableGrid;
  /** How the table differed from its text when it was pasted or opened. Null for a table from another source. */
  readonly reading: TableReading | null;
  /** A text of messages, which the editor shows in place of the grid. */
  readonly messageText: string | null;
  /** The text from which the grid was read, so that another reader can be chosen. Null for a table from another source. */
  readonly tableText: string | null;
  /** The reader that the user has chosen for the text, or null if it follows from the text. */
  readonly readAs: TextReader | null;
  /** The user's corrections of the cluster that is guessed for a sequence. */
  readonly clusterChoices: ClusterChoices;
}

interface TableDraft extends EditedTable {
  /** The text in the paste form, or null while the form is closed. */
  readonly pastedText: string | null;
  /** The reader that the user has chosen in the paste form. */
  readonly pastedReadAs: TextReader | null;
}

interface TableEditorState extends TableDraft {
  /** Earlier tables, oldest first. Typing in one cell adds only one. */
  readonly undoStack: readonly EditedTable[];
  /** The cell that the last change typed in, or '' after any other change. */
  readonly typedCell: string;
  /** The outcome of the last paste, import or export. `refusedText` is a text that the user may give to another reader. */
  readonly message: { readonly text: string; readonly isError: boolean; readonly refusedText?: string | undefined } | null;
}

const MAX_UNDO_STEPS = 100;
const NO_TEXT = { reading: null, messageText: null, tableText: null, readAs: null, clusterChoices: NO_CLUSTER_CHOICES } as const;

export const useTableEditor = create<TableEditorState>()(() => ({
  // Five nodes, each with a promise and four slots.
  grid: { protocol: DEFAULT_PROTOCOL, cells: Array.from({ length: 5 }, () => ['', '', '', '', '']) },
  ...NO_TEXT,
  pastedText: null,
  pastedReadAs: null,
  undoStack: [],
  typedCell: '',
  message: null,
}));

const GridSchema = v.object({
  protocol: v.picklist(PROTOCOL_NAMES),
  cells: v.pipe(v.array(v.array(v.string())), v.minLength(1), v.maxLength(MAX_TABLE_NODES)),
  chosenPrefix: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_TABLE_SLOTS))),
  countsFromZero: v.exactOptional(v.literal(true)),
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
const ClusterChoicesSchema = v.object({
  roles: v.array(v.object({ lifelineId: v.string(), isAcceptor: v.boolean() })),
  acceptorCount: v.nullable(v.pipe(v.number(), v.integer(), v.maxValue(MAX_TABLE_NODES))),
});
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
  tableText: v.nullish(v.string(), null),
  readAs: v.nullish(v.picklist(TEXT_READERS), null),
  clusterChoices: v.nullish(ClusterChoicesSchema, { roles: [], acceptorCount: null }),
  pastedText: v.nullable(v.string()),
  pastedReadAs: v.nullish(v.picklist(TEXT_READERS), null),
});
persistDraft(
  'table',
  useTableEditor,
  DraftSchema,
  ({ grid, reading, messageText, tableText, readAs, clusterChoices, pastedText, pastedReadAs }) =>
    isGridEmpty(grid) && !messageText && !pastedText
      ? null
      : { grid, reading, messageText, tableText, readAs, clusterChoices, pastedText, pastedReadAs },
);

export const setPastedText = (pastedText: string | null): void =>
  useTableEditor.setState({ pastedText, ...(pastedText === null && { pastedReadAs: null }) });

export const setPastedReadAs = (pastedReadAs: TextReader | null): void => useTableEditor.setState({ pastedReadAs });

/** Puts a text into the paste form, where the user can correct it or choose its reader. */
export const reviewRefusedText = (pastedText: string): void => useTableEditor.setState({ pastedText, pastedReadAs: null, message: null });

export const showTableMessage = (text: string, isError = false, refusedText?: string): void =>
  useTableEditor.setState({ message: { text, isError, refusedText } });

function applyEdit(edit: Partial<EditedTable>): void {
  useTableEditor.setState(({ undoStack, grid, reading, messageText, tableText, readAs, clusterChoices }) => ({
    ...edit,
    undoStack: [...undoStack, { grid, reading, messageText, tableText, readAs, clusterChoices }].slice(-MAX_UNDO_STEPS),
    typedCell: '',
    message: null,
  }));
}

/** An edit of the grid keeps the pasted text and its reading. */
export const replaceGrid = (grid: TableGrid): void => applyEdit({ grid, messageText: null });

export function typeInCell(row: number, column: number, text: string): void {
  const { grid, typedCell } = useTableEditor.getState();
  const [edited, cell] = [setCells(grid, row, column, [text]), `${row} ${column}`];
  if (typedCell !== cell) replaceGrid(edited);
  useTableEditor.setState({ grid: edited, typedCell: cell });
}

export function typeMessageText(messageText: string): void {
  if (useTableEditor.getState().typedCell !== 'messages') applyEdit({ messageText });
  useTableEditor.setState({
    messageText,
    typedCell: 'messages',
    ...(messageText === '' && { readAs: null, clusterChoices: NO_CLUSTER_CHOICES }),
  });
}

export const chooseCluster = (clusterChoices: ClusterChoices): void => applyEdit({ clusterChoices });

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
  applyEdit({ ...NO_TEXT, grid: makeEmptyGrid(grid.protocol, grid.cells.length, slotCountOf(grid)) });
}

/** Gives an empty table the protocol of the open run. */
export function adoptRunProtocol(): void {
  const { grid } = useTableEditor.getState();
  const protocol = useRunState.getState().frame?.config.protocol ?? DEFAULT_PROTOCOL;
  if (isGridEmpty(grid))
    useTableEditor.setState({
      grid: makeEmptyGrid(protocol, grid.cells.length, slotCountOf(grid)),
      reading: null,
      tableText: null,
      // The logs that a request asked for may have failed to load before the editor appears.
      ...(useTableRequest.getState().request === null && { message: null }),
    });
}

/** Replaces the table with the one in the text. Returns an error message, or '' on success. */
export function importTableText(text: string, readAs: TextReader | null = null): string {
  const read = readTableInput(text, useTableEditor.getState().grid.protocol, readAs);
  if (!read.ok) return read.error;
  showTableInput(read.value, readAs);
  return '';
}

/** Like `importTableText`, but shows the error below the table. */
export function importOrShowError(text: string, readAs: TextReader | null = null): void {
  const error = importTableText(text, readAs);
  if (error === '') return;
  if (readAs === null) showTableMessage(error, true, text);
  else showTableMessage(`The text cannot be read as a table of logs. ${error}`, true);
}

/** Reads the current text with another reader. If the text is unchanged, switching back to the table restores the edited cells. */
export function changeReader(readAs: TextReader): void {
  const { messageText, tableText, undoStack } = useTableEditor.getState();
  const text = messageText ?? tableText ?? '';
  const earlierTable = undoStack.findLast((earlier) => earlier.messageText === null);
  if (readAs === 'table' && text.trim() === '') clearTable();
  else if (readAs === 'table' && earlierTable?.tableText === text) applyEdit(earlierTable);
  else importOrShowError(text, readAs);
}

export function showTableInput(input: TableInput, readAs: TextReader | null = null): void {
  if ('messageText' in input) return applyEdit({ ...NO_TEXT, ...input, readAs, grid: makeEmptyGrid(DEFAULT_PROTOCOL) });
  const { reading, tableText, notation, cellError, fitsBothProtocols } = input;
  const grid = { ...input.grid, notation };
  const editable = toEditableNotation({ ...inheritedNotation(), ...notation });
  applyEdit({ grid: notateCells(grid, editable), reading, tableText, readAs, messageText: null });
  if (cellError !== null) showTableMessage(cellError, true);
  else if (fitsBothProtocols) showTableMessage(describeAssumedProtocol(grid));
}

/** Replaces the table, and writes it in the notation of the run that it comes from. */
export function showTable(table: LogTable, runNotation = printInheritedNotation()): void {
  const { names = 'n1', ballots = '2.n5', values = 'commands' } = notationOfRun(runNotation);
  const notation = { names, ballots, values };
  applyEdit({ ...NO_TEXT, grid: notateCells({ ...tableToGrid(table), notation }, toEditableNotation(notation)) });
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
