import { showNotice, type PageNotice } from './run-state.ts';

export const EXPECTED_INPUT_HINT =
  'Expected was one run that Synod saved (a file ending .synod.json), a scenario’s or a lesson’s file, the text of one, or a link to a run.';

/** Reports dropped or pasted content that cannot be opened. */
export function showImportError(text: string, action?: PageNotice['action']): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text, action });
}
