// What handlers share: the run that is open, or a sentence; and an act in the queue after which the page is told.
import type { HandlerContext } from './host.ts';
import { Refused } from './refused.ts';
import type { LiveRun } from './live-run.ts';

/** @throws Refused where none is. */
export function openRun(context: HandlerContext): LiveRun {
  if (context.run === null) throw new Refused('No run is open yet.');
  return context.run;
}

/** Does `task` in the queue on the run that is open then; what is shown has changed afterwards. */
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

/** Does `task` in the queue, between two changes; nothing has changed afterwards. */
export const looking = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  context.queue.run(() => task(openRun(context)));

/** The value, or the refusal as the reply. */
export function must<T>(result: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }): T {
  if (!result.ok) throw new Refused(result.error);
  return result.value;
}
