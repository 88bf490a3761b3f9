// Handlers that list, open, rename, remove and export the runs stored in this browser.
import { aboutOf } from '../../core/history/about.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { StoredRun } from '../storage/durable.ts';
import type { Library } from '../storage/library.ts';
import type { Opened } from '../storage/store.ts';
import type { HandlerContext, Handler } from './host.ts';
import { executing, resume } from './on-start.ts';
import { noteRun, traceOf } from './on-open.ts';
import { Refused } from './refused.ts';

const libraryOf = (context: HandlerContext): Library => {
  if (context.library === null) throw new Refused('No run is open yet.');
  return context.library;
};

export const runs: Handler<'runs'> = async (context) => {
  await noteRun(context);
  return libraryOf(context).all();
};

export const openRun: Handler<'open-run'> = (context, { run: wanted }) =>
  context.queue.run(async () => {
    const before = context.run;
    if (before?.recorder.id === wanted) return null;
    await context.pump.pause();
    const { opened, executed } = await executing(context, (options) => libraryOf(context).open(wanted, options));
    if (opened.id !== wanted || opened.found.kind !== 'run' || executed === null) {
      await opened.store.close();
      throw new Refused('That run is not there any more.');
    }
    await noteRun(context);
    resume(context, executed, opened, false, null);
    await before?.recorder.store.close();
    for (const notice of opened.found.notices) context.sender.notice(notice);
    return null;
  });

/** Always rejects: the router migrates legacy runs before the request reaches this host. */
export const moveRun: Handler<'move-run'> = () => {
  throw new Refused('This run goes by today’s engine already.');
};

export const renameRun: Handler<'rename-run'> = (context, { run: id, title }) =>
  context.queue.run(async () => {
    const { run } = context;
    if (run?.recorder.id === id) {
      run.timeline.writing.title = title;
      run.recorder.aboutDiffers();
      context.sender.changed(true);
    } else
      await using(context, id, ({ opened, run: found }) =>
        opened.store.commit({ ...NOTHING, cut: found.cut, about: { ...aboutOf(found), title } }),
      );
    await libraryOf(context).rename(id, title);
    return null;
  });

const NOTHING = { rows: [], journal: [], branches: [] } as const;

/** Opens a stored run that is not displayed, runs `task` on it and closes the store. */
async function using<T>(
  context: HandlerContext,
  id: string,
  task: (found: { opened: Opened; run: StoredRun; timeline: Timeline }) => Promise<T> | T,
): Promise<T> {
  const { opened, executed } = await executing(context, (options) => libraryOf(context).open(id, options));
  try {
    if (opened.id !== id || opened.found.kind !== 'run' || executed === null) throw new Refused('That run is not there any more.');
    if (opened.store.readOnly) throw new Refused('That run is open in another tab.');
    return await task({ opened, run: opened.found.run, timeline: executed.timeline });
  } finally {
    await opened.store.close();
  }
}

export const removeRun: Handler<'remove-run'> = (context, { run: id }) =>
  context.queue.run(async () => {
    if (context.run?.recorder.id === id) throw new Refused('The run that is open cannot be deleted; open another one first.');
    // A run whose store does not open can still be deleted.
    const inUse = libraryOf(context).isInUse(id);
    if (await inUse.catch(() => false)) throw new Refused('That run is open in another tab.');
    await libraryOf(context).remove(id);
    return null;
  });

/** Returns the trace of a stored run, whether or not it is open. */
export const saveRun: Handler<'save-run'> = (context, { run: id }) =>
  context.queue.run(() =>
    context.run?.recorder.id === id ? traceOf(context.run.timeline) : using(context, id, ({ timeline }) => traceOf(timeline)),
  );
