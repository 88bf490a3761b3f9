// Tells the user that the engine is busy, or has been restarted.
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useRunState } from './run-state.ts';

const isRunInMemory = (): boolean => useRunState.getState().run?.storage.kind === 'memory';

export function showBusyNotice(restart: () => void): void {
  showNotice({
    id: 'engine-busy',
    tone: 'warning',
    title: 'The engine is busy',
    text: isRunInMemory() ? 'A restart loses this run.' : 'Wait, or restart it.',
    action: { label: 'Restart', run: restart },
    showsInDialog: true,
  });
}

export const dismissBusyNotice = (): void => dismissNotice('engine-busy');

/** Only a notice that reports no loss leaves by itself. */
export function showRestartNotice(hasInterruptedAction: boolean): void {
  const notice = { id: 'engine', title: 'The engine was restarted' };
  if (isRunInMemory()) showNotice({ ...notice, tone: 'warning', text: 'The run was only in memory, and is lost.' });
  else if (hasInterruptedAction)
    showNotice({ ...notice, tone: 'warning', text: 'Your last action may be missing. Check the run.', showsInDialog: true });
  else showNotice({ ...notice, text: 'Nothing was lost.' });
}

export const dismissRestartNotice = (): void => dismissNotice('engine');
