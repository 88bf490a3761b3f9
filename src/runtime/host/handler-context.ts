import type { HandlerContext } from './host.ts';
import { UserFacingError } from './rejected-error.ts';
import type { LiveRun } from './live-run.ts';

export function requireOpenRun(context: HandlerContext): LiveRun {
  if (context.run === null) throw new UserFacingError('No run is open yet.');
  return context.run;
}

/** Queues a task that modifies the open run, then notifies the page. */
export function queueMutation<T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> {
  return context.queue.run(async () => {
    try {
      return await task(requireOpenRun(context));
    } finally {
      context.sender.changed(true);
      context.pump.nudge();
    }
  });
}

/** Queues a read-only task on the open run. */
export const queueQuery = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  context.queue.run(() => task(requireOpenRun(context)));
