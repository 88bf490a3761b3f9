// Handlers for the run's title, author, notes and bookmarks. Each change is persisted before the reply. None affects the simulation, so
// playback continues.
import { must, openRun } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import { mayChange, type LiveRun } from './live-run.ts';
import { noteRun } from './on-open.ts';

export const about: Handler<'about'> = (context, { title, author, notes }) =>
  writing(context, ({ timeline }) => {
    Object.assign(timeline.writing, { title, author, notes });
    return null;
  });

export const putBookmark: Handler<'put-bookmark'> = (context, { bookmark }) =>
  writing(context, ({ timeline }) => must(timeline.putBookmark(bookmark)));

export const removeBookmark: Handler<'remove-bookmark'> = (context, { branch, event }) =>
  writing(context, ({ timeline }) => must(timeline.writing.remove(branch, event)));

// Queues a metadata change, persists it and notifies the page.
function writing<T>(context: HandlerContext, change: (run: LiveRun) => T): Promise<T> {
  return context.queue.run(async () => {
    const run = openRun(context);
    mayChange(run);
    const { title } = run.timeline.writing;
    const done = change(run);
    run.recorder.aboutDiffers();
    await run.recorder.keep(run.timeline);
    if (run.timeline.writing.title !== title) await noteRun(context);
    void run.recorder.store.past.keepBookmarks(run.timeline);
    context.sender.changed(true);
    return done;
  });
}
