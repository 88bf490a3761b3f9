// Connects the engine host to the worker's messages, clock and stores.
import type { Library } from '../storage/library.ts';
import type { FromWorker } from './protocol.ts';
import { makeRouter } from './router.ts';
import { sleep } from './sleep.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<unknown>) => void) | null;
  postMessage(message: FromWorker): void;
};

export function serve(openLibrary: (home: string) => Library): void {
  const host = makeRouter({
    openLibrary,
    post: (message) => scope.postMessage(message),
    now: () => performance.now(),
    sleep,
    failed: (error) => {
      setTimeout(() => {
        throw error; // Rethrow so that the page's `onerror` starts a new worker from the stored run.
      });
    },
  });
  scope.onmessage = (event) => host.receive(event.data);
}
