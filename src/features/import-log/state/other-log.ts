// Shows a log imported from another program in a dialog, without changing the open run.
import { create } from 'zustand';
import { looksLikeOtherLog, readOtherLog, type OtherLog } from '../../../core/trace/other-log.ts';
import { openDialog } from '../../../ui/state/choices.ts';
import type { Opened } from '../../../ui/state/files.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

export const useOtherLog = create<{ readonly name: string; readonly log: OtherLog | null }>()(() => ({ name: '', log: null }));

/** Returns null if the text is not an external log. */
export function showOtherLog(name: string, text: string): Opened | null {
  if (!looksLikeOtherLog(text)) return null;
  const log = readOtherLog(text);
  if (!log.ok) {
    showNotice({ id: 'open', tone: 'error', title: `${name} was not drawn`, text: log.error });
    return log;
  }
  useOtherLog.setState({ name, log: log.value });
  openDialog('other-log');
  return { ok: true };
}
