// Shows a log imported from another program in a dialog, without changing the open run.
import { create } from 'zustand';
import { looksLikeVectorClockLog, parseVectorClockLog, type VectorClockLog } from '../../../core/trace/external-log.ts';
import { openDialog } from '../../../ui/state/ui-state.ts';
import type { OpenRunResult } from '../../../ui/state/run-files.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

export const useExternalLog = create<{ readonly name: string; readonly log: VectorClockLog | null }>()(() => ({ name: '', log: null }));

/** Returns null if the text does not look like a vector clock log from another program. */
export function showExternalLog(name: string, text: string): OpenRunResult | null {
  if (!looksLikeVectorClockLog(text)) return null;
  const log = parseVectorClockLog(text);
  if (!log.ok) {
    showNotice({ id: 'open', tone: 'error', title: `${name} could not be displayed`, text: log.error });
    return log;
  }
  useExternalLog.setState({ name, log: log.value });
  openDialog('other-log');
  return { ok: true };
}
