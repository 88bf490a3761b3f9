// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { setCurrentNotation } from '../../../base/index.ts';
import { gridToTable } from '../model/table-grid.ts';
import { tableFromText } from '../model/testing.ts';
import { serveJobsInProcess } from '../../../runtime/jobs/testing.ts';
import { openAndPlayScenario } from '../../../ui/state/runs/open-run.ts';
import { toBookmarkViewModel } from '../../../runtime/host/queries/bookmark-view-model.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { useTableRequest } from '../state/table-request.ts';
import { exportTableFigure, solveTable } from '../job/table-jobs.ts';
import { TABLE_EXAMPLES } from '../model/examples.ts';
import { useTableEditor } from '../state/table-editor.ts';
import { LogTableDialog } from './LogTableDialog.tsx';
import { setCourseNotation } from '../../../ui/state/page/notation.ts';
import { readLocalJson } from '../../../ui/state/persistence/local-storage.ts';

vi.mock('../../../ui/state/runs/open-run.ts', () => ({ openAndPlayScenario: vi.fn(() => ({ ok: true })) }));
serveJobsInProcess({ solveTable: () => Promise.resolve(solveTable) });
beforeEach(() => {
  useTableEditor.setState(useTableEditor.getInitialState());
  useRunState.setState({ run: null });
  useTableRequest.setState({ request: null });
});
afterEach(cleanup);

const cell = (name: string): HTMLInputElement => screen.getByLabelText(name);
const paste = (target: Element, text: string): boolean => fireEvent.paste(target, { clipboardData: { getData: () => text } });
const findText = (text: string | RegExp): Promise<HTMLElement> => screen.findByText(text, undefined, { timeout: 20_000 });

it('starts with cells that look empty, and names an invalid cell', () => {
  render(<LogTableDialog />);
  expect(document.querySelector('input[placeholder]')).toBeNull();
  fireEvent.change(cell('n2, slot 3'), { target: { value: 'x' } });
  expect(cell('n2, slot 3').getAttribute('aria-invalid')).toBe('true');
  expect(document.body.textContent).toContain('n2, slot 3: found “x”; expected a ballot and a value');
});

it('replaces the table with a pasted one, answers it, and undoes the paste', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S1\t1\t2\nS2\t1\t2\nS3\t1\t\n');
  expect(cell('S2, index 2').value).toBe('2');
  await findText('Can be elected: S1 and S2. Cannot be elected: S3.');
  fireEvent.click(screen.getByLabelText('Undo'));
  expect(cell('n5, slot 1').value).toBe('');
});

it('lists the ignored lines before the answers, until the table is cleared', () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S0,1,2\nS1,1,x\nTable 1: Logs,,');
  const summary = (): string | undefined => screen.queryByRole('group', { name: 'How the text was read' })?.textContent;
  expect(document.body.textContent).toContain('Line 2, S1, index 2: found “x”');
  fireEvent.change(cell('S1, index 2'), { target: { value: '2' } });
  expect(summary()).toMatch(/Ignored line 3: Table 1: Logs/);
  fireEvent.click(screen.getByLabelText('Clear the table'));
  expect(summary()).toBeUndefined();
  fireEvent.click(screen.getByLabelText('Undo'));
  expect(summary()).toContain('Ignored line 3');
});

it('hides the answers of the previous table while the paste form holds other text', async () => {
  const answer = 'Can be elected: S1 and S2. Cannot be elected: S3.';
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S1 1 2\nS2 1 2\nS3 1');
  await findText(answer);
  fireEvent.click(screen.getByText('Paste a table or diagram'));
  fireEvent.change(screen.getByLabelText(/Spreadsheet cells/), { target: { value: 'S1 3' } });
  expect(screen.getByLabelText('Answers').textContent).toMatch(/^The text has not been read/);
  expect(screen.queryByText(answer)).toBeNull();
  fireEvent.click(screen.getByText('Paste a table or diagram'));
  await findText(answer);
});

it('restores the table and the text of the paste form after a reload', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S1 1 2\nS2 1\nPage 7');
  fireEvent.click(screen.getByText('Paste a table or diagram'));
  fireEvent.change(screen.getByLabelText(/Spreadsheet cells/), { target: { value: 'S1 3' } });
  const { grid, reading } = useTableEditor.getState();
  vi.resetModules();
  await import('../../../protocols/register/definitions.ts');
  const reloaded = (await import('../state/table-editor.ts')).useTableEditor;
  expect(reloaded).not.toBe(useTableEditor);
  expect(reloaded.getState()).toMatchObject({ grid, reading, pastedText: 'S1 3' });
});

it('pastes one row from the focused cell on, and moves between cells with the keyboard', () => {
  render(<LogTableDialog />);
  paste(cell('n1, slot 4'), '1 a\t1 b\r\n');
  expect(cell('n1, slot 5').value).toBe('1 b');
  fireEvent.keyDown(cell('n1, slot 5'), { key: 'Enter' });
  expect(document.activeElement).toBe(cell('n2, slot 5'));
});

it('spreads a typed Raft log over new columns, and starts the next log after Enter', () => {
  render(<LogTableDialog />);
  fireEvent.click(screen.getByText('Raft'));
  cell('n1, index 1').focus();
  for (const key of '1 1 4 4 12 12 x=1\n1 4') {
    const input = document.activeElement as HTMLInputElement;
    if (key === '\n') fireEvent.keyDown(input, { key: 'Enter' });
    else fireEvent.change(input, { target: { value: input.value + key } });
  }
  expect(
    useTableEditor
      .getState()
      .grid.cells.slice(0, 2)
      .map((row) => row.join()),
  ).toEqual([',,1,1,4,4,12,12 x=1', ',,1,4,,,,']);
});

const openAssignment = (text: string): void =>
  useRunState.setState({ run: { bookmarks: [toBookmarkViewModel({ branch: 1, event: 9, title: 'Task', at: 0, text })] } as never });

it('solves nothing during an assignment until the use of the solver is recorded', async () => {
  const request = vi.spyOn(engine, 'request').mockResolvedValue({} as never);
  onTestFinished(() => request.mockRestore());
  openAssignment('goal leader');
  render(<LogTableDialog />);
  paste(cell('n1, promised'), '1\n1\n1');
  fireEvent.click(screen.getByText('Show the answers'));
  expect(request.mock.lastCall).toMatchObject(['put-bookmark', { bookmark: { text: expect.stringContaining('used table-solver') } }]);
  act(() => openAssignment('goal leader\nused table-solver'));
  expect(await findText('Who can be elected?')).toBeDefined();
});

it('submits a table, without its answers, while an assignment turns the solver off', () => {
  const onFinish = vi.fn();
  openAssignment('goal leader\nsolvers off');
  useTableRequest.setState({ request: { submitLabel: 'Add', findProblem: () => null, onFinish } });
  render(<LogTableDialog />);
  expect(screen.getByText('Complete the table first.')).toBeDefined();
  paste(cell('n1, promised'), '1\n1\n1');
  expect(screen.getByRole('region', { name: 'Answers' }).textContent).toMatch(/Open another run to see the answers\.$/);
  fireEvent.click(screen.getByText('Add'));
  expect(onFinish.mock.calls).toMatchObject([[{ protocol: 'raft' }]]);
});

it('keeps the typed names, ballots and values in the cells, the figure and the run', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'node promised 1\nS1 2.3 1.1:add\nS2 2.3 1.1:add\nS3 2.3 -');
  expect([cell('S1, promised').value, cell('S1, slot 1').value]).toEqual(['2.3', '1.1 add']);
  await findText('Chosen: slot 1 (add).');
  expect(document.body.textContent).not.toMatch(/\bn\d/);
  fireEvent.click(screen.getByText('Start a run'));
  expect(vi.mocked(openAndPlayScenario).mock.lastCall![1]).toMatch(/^notation names=S1 ballots=2.5 values=plain$/m);
  const { grid } = useTableEditor.getState();
  const figure = await exportTableFigure({ table: tableFromText('S1 1.1:add'), format: 'svg', notation: grid.notation! });
  expect(await figure.text()).toMatch(/>S1<.*>1\.1</s);
});

it('reads a typed vote by the table’s names, also if they count from 0', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'node term votedFor 1\nS0 1 1 1\nS1 1 1 1\nS2 1 ? 1');
  expect(cell('S0, voted for').value).toBe('S1');
  fireEvent.change(cell('S2, voted for'), { target: { value: 'S2' } });
  expect(gridToTable(useTableEditor.getState().grid)).toMatchObject({
    table: { rows: [{ votedFor: 2 }, { votedFor: 2 }, { votedFor: 3 }] },
  });
  fireEvent.change(cell('S2, voted for'), { target: { value: 'S3' } });
  await findText('S2, voted for: found “S3”; expected a node from S0 to S2, or none.');
});

it('prefers typed names to those of the course, which a table without names gets', async () => {
  setCurrentNotation({ names: 'A', ballots: '2.5' });
  setCourseNotation({ names: 'A', ballots: '2.5' });
  onTestFinished(() => {
    setCurrentNotation({});
    setCourseNotation({});
  });
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'n1 1 2\nn2 1 2\nn3 1');
  await findText('Can be elected: n1 and n2. Cannot be elected: n3.');
  expect(cell('n2, index 2').value).toBe('2');
  paste(screen.getByRole('dialog'), TABLE_EXAMPLES[0]!.text);
  await findText('Can be elected: A, B, C, D and E.');
  expect(cell('B, promised').value).toBe('4.3');
});

it('edits rows of messages as text, and returns to the grid', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'A: p1 a1X\nB: p1 p2 a1X\nC: p2');
  await findText('May propose: X, any value.');
  expect(screen.getByLabelText('Received messages').textContent).toContain('BPrepare(1)Prepare(2)Accept(1, X) (rejected)');
  const type = (value: string): boolean => fireEvent.change(screen.getByLabelText(/each acceptor receives/), { target: { value } });
  type('A: p1 a1X\nB: q1');
  expect(document.body.textContent).toContain('Line 2: found “q1”');
  type('A: p1 a1X\nB: -');
  await findText(/only A promises ballot 1/);
  expect(screen.queryByText('Play the messages')).toBeNull();
  expect(screen.getByText('Play with the rule turned off').closest('button')!.disabled).toBe(false);
  fireEvent.click(screen.getByLabelText('Undo'));
  await findText('May propose: X, any value.');
  fireEvent.click(screen.getByLabelText('Clear the messages'));
  expect(cell('n1, slot 1').value).toBe('');
});

it.each(TABLE_EXAMPLES.filter(({ title }) => !title.includes('messages')))('has the possible example “$title”', async ({ text }) => {
  const table = tableFromText(text);
  expect(table.rows.length).toBe(text.startsWith('leader') ? 7 : 5);
  expect(solveTable({ subject: table, notation: {} })[0]!.summary).toBe('Yes.');
  expect(await (await exportTableFigure({ table, format: 'tex', notation: {} })).text()).toContain('\\begin{tikzpicture}');
});

it('shows the guessed cluster as controls, and forgets the choices with the text', async () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S1 -> S2, S3: Prepare(1)\nS1 -> S2: Accept(1, red)');
  await findText('Chosen: red in ballot 1.');
  fireEvent.click(screen.getByRole('switch', { name: 'S1 is an acceptor' }));
  await findText('None.');
  fireEvent.click(screen.getByLabelText('Undo'));
  fireEvent.click(screen.getByLabelText('Add an acceptor'));
  await findText(/A majority is 3 of 4/);
  paste(screen.getByRole('dialog'), 'P -> A1, A2, A3: Prepare(1)');
  await findText(/A majority is 2 of 3/);
});

const readerSelect = (): HTMLElement => screen.getByRole('combobox', { name: 'Read as' });

function selectReader(name: string): void {
  fireEvent.keyDown(readerSelect(), { key: 'Enter' });
  fireEvent.keyDown(screen.getByRole('option', { name }), { key: 'Enter' });
}

it('names the reader, and keeps the user’s choice while the text is edited and in the draft', () => {
  const text = 'S1 1 2\nS2 1\nS1 -> S2: Prepare(3)';
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), text);
  expect(readerSelect().textContent).toBe('Table of logs');
  selectReader('Rows of messages');
  fireEvent.change(screen.getByLabelText(/each acceptor receives/), { target: { value: text.replace('2', '4') } });
  expect(readerSelect().textContent).toBe('Rows of messages');
  expect(readLocalJson('synod form table')).toMatchObject({ readAs: 'rows' });
  selectReader('Table of logs');
  expect(cell('S1, index 2').value).toBe('4');
  fireEvent.click(screen.getByLabelText('Undo'));
  expect(readerSelect().textContent).toBe('Rows of messages');
});

it('warns about a table that is read as messages, and returns to its edited cells', () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'S1 1 2\nS2 1\nS1 -> S2: Prepare(3)');
  fireEvent.change(cell('S1, index 2'), { target: { value: '7' } });
  selectReader('Sequence of messages');
  expect(screen.getByRole('dialog').textContent).toContain('looks like a table of logs');
  selectReader('Rows of messages');
  selectReader('Table of logs');
  expect(cell('S1, index 2').value).toBe('7');
  expect(screen.getByRole('dialog').textContent).not.toContain('looks like a table of logs');
});

it('changes from an empty editor of messages to an empty table', () => {
  useTableEditor.setState({ messageText: '' });
  render(<LogTableDialog />);
  selectReader('Table of logs');
  expect(cell('n1, slot 1').value).toBe('');
});

it('offers another reader for a refused text', () => {
  render(<LogTableDialog />);
  paste(screen.getByRole('dialog'), 'A1: 1\nA1: 2\nP1 -> A1: Prepare(3)');
  fireEvent.click(screen.getByText('Read it another way…'));
  selectReader('Sequence of messages');
  fireEvent.click(screen.getByText('Replace the table'));
  selectReader('Table of logs');
  expect(screen.getByRole('dialog', { name: 'Sequence of messages' }).textContent).toContain('cannot be read as a table of logs. Line 1');
});
