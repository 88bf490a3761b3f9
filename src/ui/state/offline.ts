// Asks the browser to keep every file of the page, once it stands: from then on it opens without a network. The worker that keeps them is made
// by the build (tools/offline). Where the browser keeps none, the page is as it was.
import { create } from 'zustand';
import { showNotice } from './run-state.ts';

/** Its name in the folder of the page: its place says what it may keep. */
export const OFFLINE_WORKER = 'offline.js';

/** Whether the page opens without a network. */
export const useOffline = create<boolean>()(() => false);

/** Opens the page without the worker: what the server says is seen, and a password that it asks for can be given. */
const FROM_SERVER = '?from=server';

/** After a bad moment of the network; what has come by then is not loaded again. */
const TRY_AGAIN_AFTER_MILLIS = [0, 10_000, 60_000, 600_000];

export async function keepFiles(): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  sayRefusal(document.documentElement.dataset['refusal']);
  // The server was asked once, as by the button below; from here on the address is the page's own again.
  if (location.search === FROM_SERVER) history.replaceState(history.state, '', location.pathname + location.hash);
  // Kept at an earlier visit. Asking again may wait as long as a server is silent.
  if (navigator.serviceWorker.controller !== null) useOffline.setState(true, true);
  let reason: unknown;
  for (const millis of TRY_AGAIN_AFTER_MILLIS) {
    await new Promise((over) => setTimeout(over, millis));
    try {
      await workerStands(await navigator.serviceWorker.register(OFFLINE_WORKER, { updateViaCache: 'none' }));
      useOffline.setState(true, true);
      return;
    } catch (refused) {
      reason = refused;
    }
  }
  // A browser that is told to keep nothing, or a server that changes the files; nobody's run depends on it.
  console.info('Synod will need the network to open:', reason);
}

/** @throws when not every file could be had: the browser then drops the worker. */
function workerStands({ active, waiting, installing }: ServiceWorkerRegistration): Promise<void> {
  const worker = active ?? waiting ?? installing;
  return new Promise((stands, fails) => {
    const look = (): void => {
      if (worker === null || worker.state === 'redundant') fails(new Error('Not every file of the page could be loaded.'));
      else if (worker.state === 'activated') stands();
    };
    worker?.addEventListener('statechange', look);
    look();
  });
}

/** The page opened from what is kept, since the server refused it: an outage passes without a word, this may not pass. */
function sayRefusal(status: string | undefined): void {
  if (status === undefined) return;
  showNotice({
    id: 'refusal',
    tone: 'warning',
    title: 'The server does not give out this page',
    text: `It answered ${status}. You see the copy that this browser keeps, with the runs stored here. Save those that you need as files.`,
    action: { label: 'See its answer', run: () => location.assign(FROM_SERVER + location.hash) },
  });
}
