// Connects the engine host to the worker's messages, clock and stores.
import type { RunLibrary } from '../storage/library.ts';
import type { EngineWorkerMessage } from './protocol.ts';
import { makeEngineRouter } from './router.ts';
import { sleep } from './sleep.ts';
import { loadDeferredCode } from './load-deferred-code.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<unknown>) => void) | null;
  postMessage(message: EngineWorkerMessage): void;
};

export function serveEngine(openLibrary: (home: string) => RunLibrary): void {
  let hasStarted = false;
  const host = makeEngineRouter({
    openLibrary,
    post: (message) => {
      scope.postMessage(message);
      if (hasStarted || message.type !== 'reply') return;
      hasStarted = true;
      // The first reply follows the first frame. If this download fails, the request that needs the code reports the error.
      loadDeferredCode().catch(() => undefined);
    },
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
