// Opens the table editor with a file, or with a text field for messages.
import { showImportError } from '../../../ui/state/runs/open-file.ts';
import type { OpenRunResult } from '../../../ui/state/runs/open-run.ts';
import { openDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { MAX_WORKBOOK_BYTES } from '../../../runtime/files/workbook.ts';
import { readTableFile } from './read-table-file.ts';
import { setPastedText, showTableInput, showTableMessage, undoTableEdit, useTableEditor, reviewRefusedText } from './table-editor.ts';

export function openMessageEditor(): void {
  if (useTableEditor.getState().messageText === null) showTableInput({ messageText: '' });
  setPastedText(null);
  openDialog('votes');
  // If the text field stays empty, the editor returns to the table that it had.
  const unsubscribe = useUiState.subscribe(({ dialog }) => {
    if (dialog === 'votes') return;
    unsubscribe();
    if (useTableEditor.getState().messageText === '' && useTableEditor.getState().typedCell === '') undoTableEdit();
  });
}

/** Returns null if the file holds something else, such as a run or a scenario, despite its extension. */
export async function openTableFile(file: File): Promise<OpenRunResult | null> {
  // A file that was moved or deleted is left to the general reader, which reports the cause.
  const content = await file
    .slice(0, MAX_WORKBOOK_BYTES + 1)
    .arrayBuffer()
    .catch(() => null);
  if (content === null) return null;
  const read = await readTableFile(new Uint8Array(content), file.name, useTableEditor.getState().grid.protocol);
  if (read === null) return null;
  if (read.ok) {
    showTableInput(read.value);
    if ('messageText' in read.value) setPastedText(null);
    openDialog('votes');
    return { ok: true };
  }
  const advice =
    /\.(csv|xlsx)$/i.test(file.name) && read.refusedText !== undefined
      ? ' If the file is a gradebook, open it in Teach > Homework > Grade submissions.'
      : '';
  const { refusedText } = read;
  const review = (): void => {
    reviewRefusedText(refusedText!);
    openDialog('votes');
  };
  const action = refusedText === undefined ? undefined : { label: 'Read it another way…', run: review };
  if (useUiState.getState().dialog === 'votes') showTableMessage(read.error, true, refusedText);
  else showImportError(`No table of logs was read. ${read.error}${advice}`, action);
  return read;
}
