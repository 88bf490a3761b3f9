// Handlers that list, open, rename, remove and export the runs stored in this browser.
import { pickAnnotations } from '../../core/history/run-annotations.ts';
import type { RunLibrary } from '../storage/library.ts';
import { openAndReplay, resumeStoredRun } from './start-handler.ts';
import { timelineToTraceFile } from './open-handlers.ts';
import { updateRunListEntry } from './open-run.ts';
import { UserFacingError } from './rejected-error.ts';
import type { HandlerContext, RequestHandlerMap } from './handler-context.ts';

const libraryOf = (context: HandlerContext): RunLibrary => {
  if (context.library === null) throw new UserFacingError('No run is open yet.');
  return context.library;
};

export const storedRunHandlers = {
  runs: async (context) => {
    await updateRunListEntry(context);
    return libraryOf(context).all();
  },

  'open-run': (context, { run: runId }) =>
    context.queue.run(async () => {
      const before = context.run;
      if (before?.recorder.id === runId) return;
      await context.pump.pause();
      const { opened, executed } = await openStoredRun(context, runId);
      await updateRunListEntry(context);
      resumeStoredRun(context, executed, opened, false, null);
      await before?.recorder.store.close();
      for (const notice of opened.found.notices) context.sender.notice(notice);
    }),

  /** Always rejects: the router migrates runs of earlier engines before the request reaches this host. */
  'move-run': () => {
    throw new UserFacingError('This run already uses the current engine.');
  },

  'rename-run': (context, { run: id, title }) =>
    context.queue.run(async () => {
      const { run } = context;
      if (run?.recorder.id === id) {
        run.timeline.annotations.title = title;
        run.recorder.markMetadataChanged();
        context.sender.changed(true);
      } else
        await withStoredRun(context, id, ({ opened, run: found }) =>
          opened.store.commit({ ...EMPTY_COMMIT, cut: found.cut, about: { ...pickAnnotations(found), title } }),
        );
      await libraryOf(context).rename(id, title);
    }),

  'remove-run': (context, { run: id }) =>
    context.queue.run(async () => {
      if (context.run?.recorder.id === id) throw new UserFacingError('The open run cannot be deleted. Open another run first.');
      // A run whose store does not open can still be deleted.
      const inUse = libraryOf(context).isInUse(id);
      if (await inUse.catch(() => false)) throw new UserFacingError('That run is open in another tab.');
      await libraryOf(context).remove(id);
    }),

  /** Returns the trace of a stored run, whether or not it is open. */
  'save-run': (context, { run: id }) =>
    context.queue.run(() =>
      context.run?.recorder.id === id
        ? timelineToTraceFile(context.run.timeline)
        : withStoredRun(context, id, ({ executed }) => timelineToTraceFile(executed.timeline)),
    ),
} satisfies Partial<RequestHandlerMap>;

const EMPTY_COMMIT = { rows: [], journal: [], branches: [] } as const;

type OpenedStoredRun = Awaited<ReturnType<typeof openStoredRun>>;

async function openStoredRun(context: HandlerContext, id: string) {
  const { opened, executed } = await openAndReplay(context, (options) => libraryOf(context).open(id, options));
  if (opened.id === id && opened.found.kind === 'run' && executed !== null) return { opened, executed, run: opened.found.run };
  await opened.store.close();
  throw new UserFacingError('That run no longer exists.');
}

/** Opens a stored run that is not displayed, runs `task` on it and closes the store. */
async function withStoredRun<T>(context: HandlerContext, id: string, task: (found: OpenedStoredRun) => Promise<T> | T): Promise<T> {
  const found = await openStoredRun(context, id);
  try {
    if (found.opened.store.readOnly) throw new UserFacingError('That run is open in another tab.');
    return await task(found);
  } finally {
    await found.opened.store.close();
  }
}
