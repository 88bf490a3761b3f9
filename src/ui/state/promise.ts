// Requests persistent storage after the user's first action in a run. Nothing waits for the result, because some browsers prompt the user.
import { create } from 'zustand';
import { useChoices } from './choices.ts';
import { save } from './files.ts';
import { showNotice, useRunState } from './run-state.ts';

/** Whether the browser has granted persistent storage, or null if unknown. */
export const usePromise = create<{ readonly promised: boolean | null }>()(() => ({ promised: null }));

/** Detects Safari's engine, which every iPhone browser uses. */
export const isSafari = (): boolean => navigator.vendor.startsWith('Apple');

/** `navigator.storage` is missing over plain HTTP. */
const storage = (): Partial<StorageManager> => (navigator as { readonly storage?: StorageManager }).storage ?? {};

/** Number of user actions after which Safari users are advised to save the run. */
const ACTS_WORTH_A_FILE = 5;

export function watchPromise(): void {
  const told = (promised: boolean): void => usePromise.setState({ promised });
  storage()
    .persisted?.()
    .then(told)
    .catch(() => undefined);
  const stop = useRunState.subscribe(({ run }, before) => {
    if (run === null || run.session !== before.run?.session || run.acts <= before.run.acts) return;
    stop();
    storage()
      .persist?.()
      .then(told)
      .catch(() => undefined);
  });
  useRunState.subscribe(({ run }, before) => {
    if (run === null || run === before.run || run.acts < ACTS_WORTH_A_FILE || run.storage.kind === 'memory') return;
    if (isSafari() && usePromise.getState().promised !== true && !useChoices.getState().warned) offerFile();
  });
}

/** Suggests saving the run as a file. Shown only once. */
function offerFile(): void {
  useChoices.setState((c) => {
    c.warned = true;
  });
  showNotice({
    id: 'keep',
    tone: 'info',
    title: 'Save this run if you want to keep it for long',
    text: 'Safari deletes what a site has stored when you have not used the site for about a week. A file stays.',
    action: { label: 'Save the run as a file', run: () => void save() },
  });
}

export function sayPromise(promised: boolean | null): string {
  if (promised === true) return 'This browser has promised to keep your runs until you delete them.';
  return isSafari()
    ? 'Safari deletes runs when you have not used this site for about a week. Save the ones that you need as files.'
    : 'The browser may delete any run when the disk is nearly full, so back up the runs that you need.';
}
