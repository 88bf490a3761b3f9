// Connects the engine host to the worker's messages, clock and stores.
import type { RunLibrary } from '../storage/library.ts';
import type { EngineWorkerMessage } from './protocol.ts';
import { makeEngineRouter } from './router.ts';
import { sleep } from './sleep.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<unknown>) => void) | null;
  postMessage(message: EngineWorkerMessage): void;
};

export function serveEngine(openLibrary: (home: string) => RunLibrary): void {
  const host = makeEngineRouter({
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
  scope.postMessage({ type: 'loaded' });
}
