// Helpers shared by the request handlers.
import type { HandlerContext } from './host.ts';
import { Refused } from './refused.ts';
import type { LiveRun } from './live-run.ts';

/** Returns the open run, or throws if there is none. */
export function openRun(context: HandlerContext): LiveRun {
  if (context.run === null) throw new Refused('No run is open yet.');
  return context.run;
}

/** Queues a task that modifies the open run, then notifies the page. */
export function changing<T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> {
  return context.queue.run(async () => {
    try {
      return await task(openRun(context));
    } finally {
      context.sender.changed(true);
      context.pump.nudge();
    }
  });
}

/** Queues a read-only task on the open run. */
export const looking = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  context.queue.run(() => task(openRun(context)));

/** Returns the result's value, or throws its error so that it becomes the reply. */
export function must<T>(result: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }): T {
  if (!result.ok) throw new Refused(result.error);
  return result.value;
}
