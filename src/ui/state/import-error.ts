import { showNotice, type PageNotice } from './run-state.ts';

export const EXPECTED_INPUT_HINT =
  'Synod can open a saved run (.synod.json), a scenario, a lesson, a table of logs (CSV or .xlsx), or a link to a run.';

/** Reports dropped or pasted content that cannot be opened. */
export function showImportError(text: string, action?: PageNotice['action']): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text, action });
}
