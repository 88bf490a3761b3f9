// Opens a CSV or TSV file in the table editor.
import { looksLikeScenario } from '../../../core/scenario/detect-format.ts';
import { looksLikeVectorClockLog } from '../../../core/trace/external-log.ts';
import { showImportError } from '../../../ui/state/import-error.ts';
import type { OpenRunResult } from '../../../ui/state/run-files.ts';
import { openDialog } from '../../../ui/state/ui-state.ts';
import { importTableText } from './table-editor.ts';

/** Returns null if the file holds a run, a scenario or another program's log, despite its extension. */
export function openTableFile(name: string, text: string): OpenRunResult | null {
  if (text.trimStart().startsWith('{') || looksLikeScenario(text) || looksLikeVectorClockLog(text)) return null;
  const problem = importTableText(text);
  if (problem === '') {
    openDialog('votes');
    return { ok: true };
  }
  const error = `${name} cannot be read as a table of logs. ${problem} If the file is a gradebook, open it in Teach > Grade submissions.`;
  showImportError(error);
  return { ok: false, error };
}
