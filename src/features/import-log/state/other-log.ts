// The log of another program that has come to the page: drawn in a dialog. The run at hand stays as it is.
import { create } from 'zustand';
import { looksLikeOtherLog, readOtherLog, type OtherLog } from '../../../core/trace/other-log.ts';
import { openDialog } from '../../../ui/state/choices.ts';
import type { Opened } from '../../../ui/state/files.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

export const useOtherLog = create<{ readonly name: string; readonly log: OtherLog | null }>()(() => ({ name: '', log: null }));

/** Null: the text is something else. */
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
