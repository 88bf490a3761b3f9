// Reads and writes stored runs in a separate worker, so it works even when the engine does not start.
import type { FromRescue, RescueRequest } from '../job/rescue-protocol.ts';
import { makeRescueWorker } from '../../../ui/state/side-workers.ts';
import { home } from '../../../ui/state/tab.ts';

export function askRunStorage<R extends RescueRequest>(request: R): Promise<FromRescue<R['type']>> {
  const worker = makeRescueWorker();
  if (worker === null) return Promise.resolve({ error: 'A stand-alone page does not store runs.' });
  return new Promise<FromRescue<R['type']>>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data as FromRescue<R['type']>);
    worker.onerror = (event) => resolve({ error: event.message || 'The code that reads stored runs could not be loaded.' });
    worker.postMessage({ ...request, home: home() });
  }).finally(() => worker.terminate());
}
