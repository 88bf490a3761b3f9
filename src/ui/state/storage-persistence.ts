// Requests persistent storage after the user's first action in a run. Nothing waits for the result, because some browsers prompt the user.
import { create } from 'zustand';
import { useUiState } from './ui-state.ts';
import { saveRunAsFile } from './run-files.ts';
import { showNotice, useRunState } from './run-state.ts';

/** Whether the browser has granted persistent storage, or null if unknown. */
export const useStoragePersistence = create<{ readonly persisted: boolean | null }>()(() => ({ persisted: null }));

/** Detects Safari's engine, which every iPhone browser uses. */
export const isSafari = (): boolean => navigator.vendor.startsWith('Apple');

/** `navigator.storage` is missing over plain HTTP. */
const storage = (): Partial<StorageManager> => (navigator as { readonly storage?: StorageManager }).storage ?? {};

/** Number of user actions after which Safari users are advised to save the run. */
const SAVE_REMINDER_ACTIONS = 5;

export function watchStoragePersistence(): void {
  const setPersisted = (persisted: boolean): void => useStoragePersistence.setState({ persisted });
  storage()
    .persisted?.()
    .then(setPersisted)
    .catch(() => undefined);
  const stop = useRunState.subscribe(({ run }, before) => {
    if (run === null || run.session !== before.run?.session || run.acts <= before.run.acts) return;
    stop();
    storage()
      .persist?.()
      .then(setPersisted)
      .catch(() => undefined);
  });
  useRunState.subscribe(({ run }, before) => {
    if (run === null || run === before.run || run.acts < SAVE_REMINDER_ACTIONS || run.storage.kind === 'memory') return;
    if (isSafari() && useStoragePersistence.getState().persisted !== true && !useUiState.getState().warned) showSaveReminder();
  });
}

function showSaveReminder(): void {
  useUiState.setState({ warned: true });
  showNotice({
    id: 'keep',
    tone: 'info',
    title: 'Save this run to keep it',
    text: 'Safari deletes a site’s data after about a week without a visit. A saved file is not affected.',
    action: { label: 'Save the run as a file', run: () => void saveRunAsFile() },
  });
}

export function describeStoragePersistence(persisted: boolean | null): string {
  if (persisted === true) return 'This browser keeps your runs until you delete them.';
  return isSafari()
    ? 'Safari deletes runs when you have not used this site for about a week. Save the ones that you need as files.'
    : 'The browser may delete any run when the disk is nearly full, so back up the runs that you need.';
}
