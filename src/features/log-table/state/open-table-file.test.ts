// @vitest-environment happy-dom
import { beforeEach, expect, it } from 'vitest';
import { decodeTextFile } from '../../../ui/state/file-text.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { closeDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { logTableManifest } from '../feature.ts';
import { useTableEditor } from './table-editor.ts';

beforeEach(() => {
  useTableEditor.setState(useTableEditor.getInitialState());
  closeDialog();
});

function openFile(name: string, content: string | Uint8Array) {
  const read = decodeTextFile(typeof content === 'string' ? new TextEncoder().encode(content) : content, name);
  if (!read.ok) throw new Error(read.error);
  return logTableManifest.importText!(name, read.value);
}

it.each([
  ['quiz.csv', 'Server,Term,1,2\nS1,4,1,4\nS2,,1,\n'],
  ['QUIZ.CSV', '\ufeffServer;Term;1;2\r\nS1;4;1;4\r\nS2;;1;–\r\n;;;\r\n'],
  ['quiz.tsv', Buffer.from('\ufeffServer\tTerm\t1\t2\r\nS1\t4\t1\t4\r\nS2\t\t1\t\r\n', 'utf16le')],
])('opens %s in the table editor', async (name, content) => {
  expect(await openFile(name, content)).toEqual({ ok: true });
  expect(useUiState.getState().dialog).toBe('votes');
  expect(useTableEditor.getState().grid).toEqual({
    protocol: 'raft',
    cells: [
      ['4', '', '1', '4'],
      ['', '', '1', ''],
    ],
  });
});

it('names the cause if a CSV file is not a table of logs, and keeps the table', async () => {
  expect(await openFile('prices.csv', 'Node,Price,Weight\nn1,3,4\n')).toMatchObject({ ok: false });
  expect(useRunState.getState().notices.at(-1)!.text).toMatch(/^prices\.csv cannot be read as a table of logs\. Column 2: .*“Price”/);
  expect(useTableEditor.getState().undoStack).toEqual([]);
});

it.each([
  ['quiz.txt', 'S1 1 4\nS2 1\n'],
  ['scenario.csv', 'cluster 3\nrun 1s\n'],
  ['run.csv', '{"format":"synod-trace"}'],
])('leaves %s to the other readers', async (name, content) => {
  expect(await openFile(name, content)).toBeNull();
});
