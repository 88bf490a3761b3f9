// Connects a background job, such as a search or sweep, to its worker's messages and clock. Background jobs never access a store or the
// open run.
import { sleep } from '../host/sleep.ts';

export interface BackgroundJobDeps<Message> {
  readonly post: (message: Message) => void;
  /** Real time in ms. */
  readonly now: () => number;
  readonly sleep: (millis: number) => Promise<void>;
  /** Reports an internal error. */
  readonly failed: (error: unknown) => void;
}

export interface BackgroundJobHandler {
  readonly receive: (message: unknown) => void;
}

export function serveBackgroundJob<Message>(make: (deps: BackgroundJobDeps<Message>) => BackgroundJobHandler): void {
  const scope = self as unknown as {
    onmessage: ((event: MessageEvent<unknown>) => void) | null;
    postMessage(message: Message): void;
  };
  const { receive } = make({
    post: (message) => scope.postMessage(message),
    now: () => performance.now(),
    sleep,
    failed: (error) => {
      setTimeout(() => {
        throw error; // Rethrow so that the page's `onerror` reports it.
      });
    },
  });
  scope.onmessage = (event) => receive(event.data);
}
