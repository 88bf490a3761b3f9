// Entry point of the worker that reads and writes stored runs without executing them, for backups and for runs that fail to open.
import type { FromRescue, ToRescue } from './rescue-protocol.ts';
import { answerRescue } from './rescue-requests.ts';

const scope = self as unknown as {
  onmessage: ((event: MessageEvent<ToRescue>) => void) | null;
  postMessage(message: FromRescue): void;
};

scope.onmessage = ({ data }) => void answerRescue(data).then((message) => scope.postMessage(message));
