// Registers the service worker (built by tools/build/offline) that caches all of the app's files for offline use. The page works normally
// if registration fails.
import { create } from 'zustand';
import { showNotice } from '../page/notices.ts';

/** Service worker file name. Its location sets its scope. */
export const OFFLINE_WORKER_FILE = 'offline.js';

/** `unsupported`: the page has no service worker, as over plain HTTP. `failed`: the latest attempt to fill the cache has failed. */
export type OfflineStatus = 'unsupported' | 'copying' | 'failed' | 'ready';

export const useOfflineStatus = create<OfflineStatus>()(() => 'unsupported');

/** Query that bypasses the service worker, so that the user can see the server's response or enter a password. */
const BYPASS_CACHE_QUERY = '?from=server';

/** Delay before each registration attempt. The first leaves time for the first steps. Files that are cached are not downloaded again. */
const ATTEMPT_DELAYS_MS = [3000, 10_000, 60_000, 600_000];

/** The cache starts to fill after `loaded` has resolved, so that it does not compete with the page's own downloads. */
export async function enableOfflineCache(loaded: Promise<unknown>): Promise<void> {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
  reportServerRejection(document.documentElement.dataset['refusal']);
  // Remove the one-time bypass query from the URL.
  if (location.search === BYPASS_CACHE_QUERY) history.replaceState(history.state, '', location.pathname + location.hash);
  // The app was cached on an earlier visit. Report that now, because registering can hang if the server does not respond.
  useOfflineStatus.setState(navigator.serviceWorker.controller === null ? 'copying' : 'ready', true);
  await loaded;
  let reason: unknown;
  for (const delayMs of ATTEMPT_DELAYS_MS) {
    await new Promise((wake) => setTimeout(wake, delayMs));
    // The browser may have evicted the cache of an installed worker.
    navigator.serviceWorker.controller?.postMessage('refill');
    try {
      await waitForActivation(await navigator.serviceWorker.register(OFFLINE_WORKER_FILE, { updateViaCache: 'none' }));
      useOfflineStatus.setState('ready', true);
      return;
    } catch (error) {
      reason = error;
      useOfflineStatus.setState((status) => (status === 'ready' ? status : 'failed'), true);
    }
  }
  // The browser may block storage, or the server may alter the files. No run depends on the cache, so only log the failure.
  console.info('Synod will need the network to open:', reason);
}

/** Resolves when the service worker is active. Rejects if the browser discards the worker because a file failed to load. */
function waitForActivation({ active, waiting, installing }: ServiceWorkerRegistration): Promise<void> {
  const worker = active ?? waiting ?? installing;
  return new Promise((resolve, reject) => {
    const checkState = (): void => {
      if (worker === null || worker.state === 'redundant') reject(new Error('Not every file of the page could be loaded.'));
      else if (worker.state === 'activated') resolve();
    };
    worker?.addEventListener('statechange', checkState);
    checkState();
  });
}

/** Warns that the cached copy is shown because the server rejected the request. Unlike an outage, a rejection may be permanent. */
function reportServerRejection(status: string | undefined): void {
  if (status === undefined) return;
  showNotice({
    id: 'refusal',
    tone: 'warning',
    title: 'The server did not return this page',
    text: `The server responded with status ${status}. You are using this browser’s offline copy and its stored runs. Save the runs that you need as files.`,
    action: { label: 'Show the response', run: () => location.assign(BYPASS_CACHE_QUERY + location.hash) },
  });
}
