// Serializes tasks that change the run or need a consistent view of it. Also splits long work into time slices so that messages are still
// received. Requests may be queued, but paint acknowledgments never are.
import type { EngineHostDeps } from './handler-context.ts';

/** Maximum time to block the thread before yielding to the event loop. */
const TIME_SLICE_MS = 6;
/** Events executed between clock reads. In a browser, a read costs a significant fraction of an event. */
export const EVENTS_PER_CLOCK_READ = 16;

export type Clock = Pick<EngineHostDeps, 'now' | 'sleep'>;

export class SerialQueue {
  private last: Promise<unknown> = Promise.resolve();
  private readonly deps: Clock;

  constructor(deps: Clock) {
    this.deps = deps;
  }

  /** Runs `task` after all earlier tasks. Do not call from within a task. */
  run<T>(task: () => Promise<T> | T): Promise<T> {
    const done = this.last.then(() => task());
    this.last = done.catch(() => undefined); // The caller receives the error through the returned promise.
    return done;
  }

  /** Starts a time slice. `over()` is true once it has expired; `pause()` yields to the event loop and starts the next. */
  slice(): { over(): boolean; pause(): Promise<void> } {
    const { deps } = this;
    let since = deps.now();
    return {
      over: () => deps.now() - since >= TIME_SLICE_MS,
      pause: async () => {
        await deps.sleep(0);
        since = deps.now();
      },
    };
  }

  /** Runs a generator to completion in time slices, passing each yielded value to `onYield`, which can throw to cancel the work. */
  async drive<Y, T>(work: Generator<Y, T>, onYield: (step: Y) => void = () => undefined): Promise<T> {
    const slice = this.slice();
    for (;;) {
      const step = work.next();
      if (step.done === true) return step.value;
      onYield(step.value);
      if (slice.over()) await slice.pause();
    }
  }
}
