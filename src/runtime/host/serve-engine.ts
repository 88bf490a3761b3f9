// Connects the engine host to the worker's messages, clock and stores.
import { once } from '../../base/index.ts';
import type { RunLibrary } from '../storage/library.ts';
import { loadSecondStage } from './load-second-stage.ts';
import type { EngineRequestMessage, EngineWorkerMessage } from './protocol.ts';
import { makeHost } from './host.ts';
import { sleep } from './sleep.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<EngineRequestMessage>) => void) | null;
  postMessage(message: EngineWorkerMessage): void;
};

const preloadSecondStage = once(async () => {
  const stage = await loadSecondStage().catch(() => null);
  scope.postMessage({ type: 'second-stage', isLoaded: stage !== null });
});

export function serveEngine(openLibrary: (home: string) => RunLibrary): void {
  const host = makeHost({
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
  scope.onmessage = ({ data }) => {
    host.receive(data);
    if (data.type === 'painted') void preloadSecondStage();
  };
  scope.postMessage({ type: 'loaded' });
}
