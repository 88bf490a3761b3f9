// Entry point of the worker that reads and writes stored runs without executing them, for backups and for runs that fail to open.
import type { RescueWorkerReply, RescueWorkerRequest } from './rescue-protocol.ts';
import { handleRescueRequest } from './rescue-requests.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<RescueWorkerRequest>) => void) | null;
  postMessage(message: RescueWorkerReply): void;
};

scope.onmessage = ({ data }) => void handleRescueRequest(data).then((message) => scope.postMessage(message));
