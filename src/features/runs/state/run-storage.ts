// Reads and writes stored runs in a separate worker, so it works even when the engine does not start.
import type { RescueWorkerReply, RescueRequest } from '../job/rescue-protocol.ts';
import { makeRescueWorker } from '../../../ui/state/worker-factories.ts';
import { appBasePath } from '../../../ui/state/tab-state.ts';

export function requestRunStorage<R extends RescueRequest>(request: R): Promise<RescueWorkerReply<R['type']>> {
  const worker = makeRescueWorker();
  if (worker === null) return Promise.resolve({ error: 'A stand-alone page does not store runs.' });
  return new Promise<RescueWorkerReply<R['type']>>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data as RescueWorkerReply<R['type']>);
    worker.onerror = (event) => resolve({ error: event.message || 'The code that reads stored runs could not be loaded.' });
    worker.postMessage({ ...request, home: appBasePath() });
  }).finally(() => worker.terminate());
}
