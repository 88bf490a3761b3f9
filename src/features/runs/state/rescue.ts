// Recovery actions for when the engine cannot open a run.
import { engine } from '../../../ui/state/engine.ts';
import { download } from '../../../ui/state/files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { askRunStorage } from './run-storage.ts';
import { startFrom } from '../../../ui/state/tab.ts';

export async function saveStored(): Promise<void> {
  const answer = await askRunStorage({ type: 'trace', run: startFrom(useRunState.getState().run, null).wanted ?? null });
  if ('error' in answer) return showNotice({ id: 'saved', tone: 'error', title: 'The stored run was not saved', text: answer.error });
  download(answer.name, answer.text);
  const text = 'The run can be opened from it again, here or in another browser.';
  showNotice({ id: 'saved', tone: 'info', title: `Saved as ${answer.name}`, text });
}

/** Starts a new run. The run that failed to open stays in storage. */
export const startFresh = (): Promise<void> => engine.restart({ fresh: true }).catch(() => undefined);
export const tryAgain = (): Promise<void> => engine.restart().catch(() => undefined);
/** Cancels opening a file and keeps the current run. */
export const stopOpening = (): Promise<unknown> => engine.request('stop-opening').catch(() => undefined);
