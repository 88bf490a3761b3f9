import { queueQuery, type HandlerContext } from '../handler-context.ts';
import { assertRunOwned, type LiveRun } from '../live-run.ts';
import { updateRunListEntry } from '../runs/open-run.ts';

/** Changes the open run's annotations, and stores them before it resolves. */
export function updateMetadata<T>(context: HandlerContext, change: (run: LiveRun) => T): Promise<T> {
  return queueQuery(context, async (run) => {
    assertRunOwned(run);
    const { title } = run.timeline.annotations;
    const done = change(run);
    run.recorder.markMetadataChanged();
    await run.recorder.commitAtTip(run.timeline);
    if (run.timeline.annotations.title !== title) await updateRunListEntry(context);
    void run.recorder.store.past.keepBookmarks(run.timeline);
    context.sender.scheduleUpdate(true);
    return done;
  });
}
