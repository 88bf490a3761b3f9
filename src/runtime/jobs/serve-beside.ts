// Joins work beside the engine (a search, an exploration, a sweep, …) to its worker's thread and clock. Wiring only. Such work never touches a store,
// nor the run that is open.
import { sleep } from '../host/sleep.ts';

/** What such work is given. */
export interface BesideDeps<Message> {
  readonly post: (message: Message) => void;
  /** Real time in ms. */
  readonly now: () => number;
  readonly sleep: (millis: number) => Promise<void>;
  /** A bug: told, for whoever watches the worker. */
  readonly failed: (error: unknown) => void;
}

export interface Beside {
  readonly receive: (message: unknown) => void;
}

export function serveBeside<Message>(make: (deps: BesideDeps<Message>) => Beside): void {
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
        throw error; // reaches the page's `onerror`, which says so
      });
    },
  });
  scope.onmessage = (event) => receive(event.data);
}
