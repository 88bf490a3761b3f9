// Reports a failure of the browser's storage in one notice, whether it affects the open run, the other user content, or both.
import { create } from 'zustand';
import { errorMessageOf } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { saveRunAsFile } from '../runs/save-run.ts';
import { selectStorageStatus } from './storage-status.ts';

const NOTICE_ID = 'storage-memory';

interface ContentFailure {
  readonly why: string;
  readonly retry: () => Promise<unknown>;
}

/** Set while lessons, answers, code and marks cannot be stored. */
export const useContentFailure = create<{ readonly failure: ContentFailure | null }>()(() => ({ failure: null }));

let backUp = (): Promise<void> => Promise.resolve();

const selectRunFailure = ({ run }: RunState): string | null => (run?.storage.kind === 'memory' ? run.storage.why : null);

export function watchStorageFailures(backUpEverything: () => Promise<void>): void {
  backUp = backUpEverything;
  useContentFailure.subscribe(() => updateStorageNotice());
  useRunState.subscribe((now, before) => {
    const why = selectRunFailure(now);
    if (why !== selectRunFailure(before) || (why !== null && now.run?.id !== before.run?.id)) updateStorageNotice();
  });
}

/** Shows the notice if anything is not stored, and withdraws it otherwise. `retryError` replaces the original cause. */
export function updateStorageNotice(retryError?: string): void {
  const runFailure = selectRunFailure(useRunState.getState());
  const { failure } = useContentFailure.getState();
  const why = runFailure ?? failure?.why;
  if (why === undefined || selectStorageStatus(useRunState.getState()) === 'temporary') return dismissNotice(NOTICE_ID);
  // That notice says that the run is still stored.
  if (runFailure !== null) dismissNotice('storage-second-lost');
  const unsaved = [runFailure !== null && 'this run', failure !== null && 'your lessons, answers, code and marks'];
  showNotice({
    id: NOTICE_ID,
    tone: 'warning',
    title: retryError === undefined ? 'Your work is not saved' : 'Your work is still not saved',
    text: `${retryError ?? why} If you close this tab, you may lose the latest changes to ${unsaved.filter(Boolean).join(' and to ')}.`,
    otherActions: [
      ...(runFailure === null ? [] : [{ label: 'Save the run', run: () => void saveRunAsFile() }]),
      ...(failure === null ? [] : [{ label: 'Back up everything', run: () => void backUp() }]),
      { label: 'Try again', run: () => void retryStorage() },
    ],
    showsInDialog: true,
  });
}

async function retryStorage(): Promise<void> {
  await useContentFailure.getState().failure?.retry();
  const runError = await engine.request('retry-storage').then(() => undefined, errorMessageOf);
  const error = runError ?? useContentFailure.getState().failure?.why;
  if (error === undefined) showNotice({ id: 'saved', title: 'Your work is saved again', text: 'Nothing was lost.' });
  else updateStorageNotice(error);
}
