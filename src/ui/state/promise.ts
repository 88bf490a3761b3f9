// Whether the browser promises to keep what is stored here. It is asked when a person has done something worth keeping, and nothing waits for its
// answer: some browsers ask the person first.
import { create } from 'zustand';
import { useChoices } from './choices.ts';
import { save } from './files.ts';
import { showNotice, useRunState } from './run-state.ts';

/** Null: the browser does not say. */
export const usePromise = create<{ readonly promised: boolean | null }>()(() => ({ promised: null }));

/** Its engine, which every browser on an iPhone has. */
export const isSafari = (): boolean => navigator.vendor.startsWith('Apple');

/** Missing over plain http. */
const storage = (): Partial<StorageManager> => (navigator as { readonly storage?: StorageManager }).storage ?? {};

/** By then there is something to lose. */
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

/** Once. */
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
