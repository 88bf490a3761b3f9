// Edits a table of logs, as found in exams and incident reports, and shows what follows from it.
import { useEffect, useId, useMemo } from 'react';
import { Download, ChevronDown, ClipboardPaste, Eraser, FolderOpen, Undo2 } from 'lucide-react';
import type { Notation } from '../../../base/notation/notation.ts';
import { describeChosenPrefix, hasTerms, quorumOptionsOf, MAX_TABLE_NODES, type LogTable } from '../../../core/table/log-table.ts';
import { gridToTable, type TableGrid } from '../model/table-grid.ts';
import { displayNotationOf } from '../../../core/table/table-notation.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import type { MenuAction } from '../../../ui/kit/Menu.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { useSolverAccess } from '../../../ui/state/controls/solver-access.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { isGridEmpty, changeGridProtocol, maxSlotCountOf, resizeGrid, slotCountOf } from '../model/edit-grid.ts';
import { describeChart } from '../model/table-input.ts';
import { printMessages, readMessageText, chooseMessageReader, type ParsedMessages, type ReadMessages } from '../model/message-text.ts';
import { playFinding, saveMarkdown, saveScenario, saveTableFigure, tableScenarioText } from '../state/table-actions.ts';
import { useTableRequest } from '../state/table-request.ts';
import { useTableAnswers } from '../state/use-table-answers.ts';
import {
  adoptRunProtocol,
  clearTable,
  importRunLogs,
  importTableText,
  replaceGrid,
  setPastedText,
  undoTableEdit,
  useTableEditor,
  importOrShowError,
} from '../state/table-editor.ts';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import type { TableFinding } from '../../../core/table/table-solver.ts';
import type { ClusterChoices } from '../../diagrams/model/index.ts';
import { DialogMenu } from '../../../ui/kit/DialogMenu.tsx';
import { ClusterControls } from './ClusterControls.tsx';
import { SolverConsent } from './SolverConsent.tsx';
import { Stepper } from './Stepper.tsx';
import { GridEditor } from './GridEditor.tsx';
import { RequestActions } from './RequestActions.tsx';
import { MessageEditor, MessageHint } from './MessageEditor.tsx';
import { ReadingSummary, TableAnswers } from './TableAnswers.tsx';
import './log-table.css';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { openFilePicker } from '../../../ui/kit/HiddenFileInput.tsx';
import { SEQUENCE_EXAMPLE, TABLE_EXAMPLES } from '../model/examples.ts';
import { errorResult, nodeNameIn, phrase, type Result } from '../../../base/index.ts';
import { printMarkdownTable } from '../model/text/markdown-table.ts';
import { PlayButton } from './PlayButton.tsx';
import { useOtherRunNotation } from '../../../ui/state/page/other-run-notation.ts';
import { PROTOCOL_NAMES } from '../../../core/sim/protocol/protocol-registry.ts';
import { PasteForm, ReaderSelect, RefusedTextButton } from './TextImport.tsx';
import { TEXT_READER_TITLES, type TextReader } from '../model/text-reader.ts';

export function LogTableDialog() {
  useOtherRunNotation();
  const { grid, reading: gridReading, messageText, tableText, readAs, clusterChoices, pastedText, message } = useTableEditor();
  const { request } = useTableRequest();
  const hintId = useId();
  // An assignment records or forbids the use of a solver, so the student must ask for the answers.
  const maySolve = useSolverAccess('table-solver') === 'free';
  const parsed = useMemo(() => gridToTable(grid), [grid]);
  const table = parsed.ok && !isGridEmpty(grid) ? parsed.table : null;
  const errors = parsed.ok ? [] : parsed.errors;
  const { reader, read } = useMemo(() => readTypedMessages(messageText, readAs, clusterChoices), [messageText, readAs, clusterChoices]);
  const isSequence = reader === 'sequence';
  const messages = read?.ok === true ? read.value : null;
  const subject = messages?.subject ?? table;
  const [ownNotation, reading] = [messages?.notation ?? grid.notation ?? {}, messages?.reading ?? gridReading];
  const notation = displayNotationOf({ notation: ownNotation });
  const solved = useTableAnswers(maySolve ? subject : null, notation);
  const possibility = solved?.subject === subject ? solved?.answers[0] : undefined;
  const finding = possibility?.findings[0];
  useEffect(() => adoptRunProtocol(), []);
  useEffect(listenForPastedTables, []);
  const play = (played: TableFinding): Promise<void> => playFinding(table, played, ownNotation);
  // The grid's answers could be mistaken for those of the text in the paste form.
  const hasUnreadText = (pastedText ?? '').trim() !== '';
  const problem = message?.isError === true ? message.text : read?.ok === false ? read.error : errors[0]?.message;
  const scenario = table === null ? (finding?.scenario ?? null) : tableScenarioText(table);
  const summary = reading !== null && !hasUnreadText && <ReadingSummary reading={reading} notation={notation} />;
  const editor = { isSequence, hintId, messages: maySolve ? (messages?.subject ?? null) : null, markedLine: finding?.line ?? null };
  return (
    <Dialog
      width="full"
      title={TEXT_READER_TITLES[reader]}
      onClose={request === null ? closeDialog : () => request.onFinish(null)}
      actions={
        request !== null ? (
          <RequestActions request={request} table={table} hasMessages={messageText !== null} hasUnreadText={hasUnreadText} />
        ) : (
          <>
            <ExportMenu
              table={table}
              messages={messages?.subject ?? null}
              scenario={scenario}
              notation={notation}
              ownNotation={ownNotation}
              disabled={table === null && possibility === undefined}
            />
            <PlayButton table={table} hasMessages={messageText !== null} finding={finding} notation={ownNotation} />
          </>
        )
      }
    >
      <div className="log-table">
        <section aria-label="Table">
          <TableToolbar isSequence={isSequence} />
          {pastedText !== null ? <PasteForm text={pastedText} /> : (messageText ?? tableText) !== null && <ReaderSelect reader={reader} />}
          {messageText === null ? (
            <GridEditor grid={grid} errors={errors} hintId={hintId} />
          ) : (
            <MessageEditor text={messageText} {...editor} />
          )}
          <Status className="kit-sentence" data-tone={problem === undefined ? undefined : 'bad'}>
            {problem ?? message?.text ?? ''}
          </Status>
          <RefusedTextButton />
          {isSequence && <ClusterControls cluster={subject !== null && 'actors' in subject ? subject.guessedCluster : null} />}
          <p id={hintId} className="kit-sentence">
            {messageText === null ? <CellHint grid={grid} /> : <MessageHint isSequence={isSequence} />}
          </p>
        </section>
        <section aria-label="Answers">
          {!isSequence && summary}
          {hasUnreadText ? (
            <UnreadTextNote />
          ) : subject === null ? (
            <NoAnswers isSequence={isSequence} invalidInput={read !== null ? 'text' : errors.length > 0 ? 'marked cells' : null} />
          ) : !maySolve ? (
            <SolverConsent />
          ) : solved === null ? (
            <EmptyState title="Solving…" />
          ) : solved.error !== '' ? (
            <EmptyState title="The table could not be solved" text={solved.error} />
          ) : (
            <TableAnswers answers={solved.answers} isStale={solved.subject !== subject} onPlay={play} />
          )}
          {isSequence && summary}
          <Status className="unseen">{possibility === undefined ? '' : `${possibility.title} ${possibility.summary}`}</Status>
        </section>
      </div>
    </Dialog>
  );
}

interface TypedMessages {
  readonly reader: TextReader;
  /** Null if there is no text. */
  readonly read: Result<ReadMessages> | null;
}

function readTypedMessages(text: string | null, readAs: TextReader | null, choices: ClusterChoices): TypedMessages {
  if (text === null) return { reader: 'table', read: null };
  const reader = chooseMessageReader(text, readAs);
  if (text.trim() === '') return { reader, read: null };
  const chart = readAs === null ? describeChart(text) : null;
  return { reader, read: chart === null ? readMessageText(text, reader, choices) : errorResult(chart) };
}

const UnreadTextNote = () => (
  <EmptyState
    title="The text has not been read"
    text="Choose “Replace the table” to read it, or “Paste a table or diagram” to close the form."
  />
);

function NoAnswers({ isSequence, invalidInput }: { readonly isSequence: boolean; readonly invalidInput: 'text' | 'marked cells' | null }) {
  if (isSequence && invalidInput === null)
    return (
      <EmptyState
        title="No messages yet"
        text="Synod checks whether your example is possible, and plays it with the same names, numbers and values."
        action={<Button onClick={() => void importTableText(SEQUENCE_EXAMPLE)}>Start from an example</Button>}
      />
    );
  return (
    <EmptyState
      title="No answers yet"
      text={
        invalidInput !== null
          ? `Correct the ${invalidInput} to see the answers.`
          : 'Fill in the table, choose an example, or paste a table, a sequence diagram or rows of messages such as p1 a1A p2.'
      }
    />
  );
}

interface ExportMenuProps {
  readonly table: LogTable | null;
  /** Exported if there is no table. */
  readonly messages: ParsedMessages | null;
  readonly scenario: string | null;
  /** The notation in which the dialog shows the table. */
  readonly notation: Notation;
  /** The notation that the table itself specifies. */
  readonly ownNotation: Partial<Notation>;
  readonly disabled: boolean;
}

function ExportMenu({ table, messages, scenario, notation, ownNotation, disabled }: ExportMenuProps) {
  const exportItems: readonly MenuAction[] = [
    ...(table === null ? [] : FIGURES.map(([label, format]) => ({ label, run: () => void saveTableFigure(table, format, notation) }))),
    {
      label: 'Markdown table',
      run: () => saveMarkdown(table === null ? printMessages(messages!, notation) : printMarkdownTable(table, notation)),
    },
    ...(scenario === null ? [] : [{ label: 'Scenario', run: () => saveScenario(scenario, ownNotation) }]),
  ];
  return (
    <DialogMenu items={exportItems}>
      <Button icon={Download} disabled={disabled}>
        Export
      </Button>
    </DialogMenu>
  );
}

const FIGURES = [
  ['SVG figure', 'svg'],
  ['PDF figure', 'pdf'],
  ['TikZ figure', 'tex'],
] as const;

function CellHint({ grid }: { readonly grid: TableGrid }) {
  const quorums = quorumOptionsOf(grid);
  return hasTerms(grid) ? (
    <>
      Type each log as its terms, such as <code>1 1 4</code>, and press Enter for the next log. An entry may have a value, such as{' '}
      <code>3 x=1</code>. An empty Term or Voted for cell means unknown. Write <code>none</code> if a server has not voted.
    </>
  ) : (
    <>
      Write each {phrase('vote')} as a {phrase('ballot')} and a value, such as <code>3 x</code>, or <code>3.1 x</code> for round 3 of{' '}
      {nodeNameIn(displayNotationOf(grid), 1)}
      {displayNotationOf(grid).ballots === '25' && ', which the answers write as 31'}. An empty Promised cell means unknown. Write{' '}
      <code>none</code> if a node has promised nothing. {describeChosenPrefix(grid)}
      {quorums.length > 0 && ` The table uses the run’s settings ${quorums.join(', ')}.`}
    </>
  );
}

/** Imports text that is pasted while no text field has the focus. Returns a function that stops listening. */
function listenForPastedTables(): () => void {
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement || text === '') return;
    // A spreadsheet also copies an image of its cells, which the page would try to open as a file.
    event.stopPropagation();
    importOrShowError(text);
  };
  document.addEventListener('paste', paste);
  return () => document.removeEventListener('paste', paste);
}

const EXAMPLE_ITEMS = TABLE_EXAMPLES.map(({ title, description, text }) => ({
  label: title,
  sentence: description,
  run: () => void importTableText(text),
}));

/** The controls above the grid: the sources of a table, its protocol and its size. */
function TableToolbar({ isSequence }: { readonly isSequence: boolean }) {
  const { grid, undoStack, messageText, pastedText } = useTableEditor();
  const [nodes, slots] = [grid.cells.length, slotCountOf(grid)];
  return (
    <>
      <div className="log-table-toolbar">
        <DialogMenu items={EXAMPLE_ITEMS}>
          <Button size="sm" icon={ChevronDown}>
            Examples
          </Button>
        </DialogMenu>
        {(!isSequence || pastedText !== null) && (
          <Button
            size="sm"
            icon={ClipboardPaste}
            pressed={pastedText !== null}
            onClick={() => setPastedText(pastedText === null ? '' : null)}
          >
            Paste a table or diagram
          </Button>
        )}
        <Button size="sm" icon={FolderOpen} onClick={openFilePicker}>
          Open a file
        </Button>
        {!isSequence && (
          <Button size="sm" onClick={() => void importRunLogs()}>
            Use the current run’s logs
          </Button>
        )}
        <IconButton size="sm" variant="quiet" icon={Undo2} label="Undo" disabled={undoStack.length === 0} onClick={undoTableEdit} />
        <IconButton
          size="sm"
          variant="quiet"
          icon={Eraser}
          label={messageText === null ? 'Clear the table' : 'Clear the messages'}
          disabled={isGridEmpty(grid) && messageText === null}
          onClick={clearTable}
        />
      </div>
      {messageText === null && (
        <div className="log-table-toolbar">
          <Segmented
            bare
            label="Protocol"
            value={grid.protocol}
            options={PROTOCOL_NAMES.map((protocol) => ({ value: protocol, label: termsOf({ protocol }).title }))}
            onChange={(protocol) => replaceGrid(changeGridProtocol(grid, protocol))}
          />
          <Stepper
            label="Nodes"
            addLabel="Add a node"
            removeLabel="Remove the last node"
            value={nodes}
            max={MAX_TABLE_NODES}
            onChange={(n) => replaceGrid(resizeGrid(grid, n, slots))}
          />
          <Stepper
            label={hasTerms(grid) ? 'Entries' : 'Slots'}
            addLabel="Add a column"
            removeLabel="Remove the last column"
            value={slots}
            max={maxSlotCountOf(grid)}
            onChange={(n) => replaceGrid(resizeGrid(grid, nodes, n))}
          />
        </div>
      )}
    </>
  );
}
