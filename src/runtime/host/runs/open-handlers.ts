// Handlers that open and save runs, and manage the runs stored in this browser. A new run replaces the open one only once it is ready, so a
// failed open changes nothing.
import { makeRunAnnotations, pickAnnotations } from '../../../core/history/run-annotations.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import type { RunLibrary } from '../../storage/library.ts';
import type { OpenedStore } from '../../storage/open-store.ts';
import { nextStorageSessionId } from '../../storage/persistent-store.ts';
import type { StoredRun } from '../../storage/run-database.ts';
import { queueQuery, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { assertRunOwned, type LiveRun, type TimelineWithObserver } from '../live-run.ts';
import {
  driveOpening,
  openAndReplay,
  resumeStoredRun,
  storeAndActivateRun,
  storeRun,
  summarizeLiveRun,
  timelineFromHeader,
  updateRunListEntry,
  type TimelineToOpen,
} from './open-run.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { findRunToSave, prepareTraceExport, queueExport, toTraceFile } from './export-trace.ts';
import { makeWarningNotice, timelineFromFile } from './open-file.ts';
import { loadOldRuns } from '../../engines/load-old-runs.ts';
import { timelineFromTrace } from './replay-trace.ts';
import { findSharedExtent, listSharedSteps, prepareSharedTrace, toSharedSource, type SharedSource } from './shared-extent.ts';
import type { EngineReplies } from '../protocol.ts';
import { inheritNotation } from '../../../core/scenario/role-notation.ts';
import { timelineFromScenario } from './open-scenario.ts';

/** Maximum state digests per branch in a share link, because digests do not compress. */
const MAX_LINK_DIGESTS = 8;

export const openHandlers = {
  'open-scenario': async (context, { title, scenario, ignoresStory = false, hasIntroduction = false, introduction }) => {
    await replaceRun(context, () => timelineFromScenario(context, title, scenario, { ignoresStory, hasIntroduction, introduction }));
  },

  'open-config': async (context, { title, config, at = 0, electsLeader = false, storyId }) => {
    await replaceRun(context, ({ timeline: previous }) => {
      const about = makeRunAnnotations(title, inheritNotation(config, previous.header.config, previous.annotations.notation));
      const election = { event: 0, at: 0, input: { kind: 'campaign', node: 1 } } as const;
      // The other election modes choose their own first candidate.
      const script = electsLeader && !config.oneValue && config.election === 'eager' ? [election] : [];
      return timelineFromHeader(context, about, { config, ...(storyId && { storyId }) }, script, (t) => (t.nextAt() ?? Infinity) > at, at);
    });
  },

  'open-trace': async (context, { name, text, run: id }) => {
    const { note, warnings } = await replaceRun(context, async () => ({ ...(await timelineFromFile(context, name, text)), id }));
    if (warnings.length > 0) context.sender.sendNotice(makeWarningNotice(warnings));
    return { note };
  },

  'stop-opening': (context) => void context.openGeneration++,

  link: (context) =>
    queueExport(context, ({ timeline }) => {
      const { run, digests } = prepareTraceExport(timeline, MAX_LINK_DIGESTS);
      return { text: writeTrace(run, digests), event: timeline.shown.event };
    }),

  'shared-extent': (context, { scope }) => queueExport(context, (run) => findSharedExtent(run, scope)),

  'shared-steps': (context, { scope }) =>
    queueExport(context, (run) => context.queue.drive(listSharedSteps(run, findSharedExtent(run, scope)))),

  'shared-trace': (context, { scope, isForLink = false }) =>
    queueExport(context, (run) => {
      const { current, shown } = run.timeline;
      const extent = findSharedExtent(run, scope);
      const file = toTraceFile(prepareSharedTrace(run, scope, isForLink ? MAX_LINK_DIGESTS : Infinity));
      return { ...file, title: run.timeline.annotations.title, extent, event: extent.branch === current.id ? shown.event : null };
    }),

  runs: async (context) => {
    await updateRunListEntry(context);
    const { run } = context;
    if (run === null || run.recorder.readOnly) return libraryOf(context).reviewed(run?.recorder.id);
    // With full storage, neither the stored run nor its entry has the latest changes.
    return (await libraryOf(context).reviewed()).map((entry) =>
      entry.id === run.recorder.id ? { ...entry, ...summarizeLiveRun(run) } : entry,
    );
  },

  'open-run': (context, { run: runId, shown = null }) =>
    context.queue.run(async () => {
      const before = context.run;
      if (before?.recorder.id === runId) return;
      await context.playbackLoop.pause();
      const { opened, executed } = await openStoredRun(context, runId);
      await updateRunListEntry(context);
      await resumeStoredRun(context, executed, opened, shown);
      await before?.recorder.store.close();
      await updateRunListEntry(context);
      for (const notice of opened.found.notices) context.sender.sendNotice(notice);
    }),

  'move-run': async (context) => {
    const { says } = await replaceRun(context, async ({ timeline, isOld }) => {
      if (!isOld) throw new UserFacingError('This run already uses the current engine.');
      const { moveRun } = await loadOldRuns();
      const { file, says } = await driveOpening(context, moveRun(prepareTraceExport(timeline).run));
      const { name, text } = toTraceFile(file);
      const moved = unwrapOrReject(await timelineFromTrace(context, name, text));
      if (!timeline.atTip) moved.timeline.seekTime(timeline.shown.at);
      return { ...moved, at: moved.timeline.shown.at, says };
    });
    return { says };
  },

  'rename-run': (context, { run: id, title }) =>
    context.queue.run(async () => {
      const { run } = context;
      if (run?.recorder.id === id) {
        assertRunOwned(run);
        run.timeline.annotations.title = title;
        run.recorder.markMetadataChanged();
        context.sender.scheduleUpdate(true);
      } else
        await withStoredRun(context, id, ({ opened: { store }, run: found }) => {
          if (store.readOnly) throw new UserFacingError('That run is open in another tab.');
          if (store.kind === 'memory') throw new UserFacingError(store.why!);
          return store.commit({ rows: [], journal: [], branches: [], cut: found.cut, about: { ...pickAnnotations(found), title } });
        });
      await libraryOf(context).rename(id, title);
    }),

  // It copies the stored content, because a trace would lack the inputs that a scenario has planned.
  'duplicate-run': (context, { run: id, title }) =>
    queueQuery(context, async ({ recorder, timeline }) => {
      const library = libraryOf(context);
      if (recorder.id === id && !recorder.readOnly) {
        await recorder.commitAtTip(timeline);
        if (recorder.store.kind === 'memory') throw new UserFacingError(recorder.store.why!);
      }
      const entry = (await library.all()).find((each) => each.id === id);
      const run = entry === undefined ? null : await library.read(id);
      if (entry === undefined || run === null) throw new UserFacingError('That run no longer exists.');
      const facts = { id: library.reserveId(), begun: Date.now(), used: Date.now(), bytes: entry.bytes };
      const errors = await library.add([{ facts, run: { ...run, title, session: nextStorageSessionId([]) } }]);
      for (const error of errors.values()) throw error;
      return facts.id;
    }),

  'remove-run': (context, { run: id }) =>
    context.queue.run(async () => {
      if (context.run?.recorder.id === id) throw new UserFacingError('The open run cannot be deleted. Open another run first.');
      // A run whose store does not open can still be deleted.
      const inUse = libraryOf(context).isInUse(id);
      if (await inUse.catch(() => false)) throw new UserFacingError('That run is open in another tab.');
      await libraryOf(context).remove(id);
    }),

  'evict-runs': (context, { keep }) => queueQuery(context, ({ recorder }) => libraryOf(context).tidy([recorder.id, ...keep])),

  'reserve-run': (context) => context.queue.run(() => Promise.resolve(libraryOf(context).reserveId())),

  'store-trace': (context, { name, text, run: id }) =>
    context.queue.run(async () => {
      const replayed = unwrapOrReject(await timelineFromTrace(context, name, text));
      return { id: await storeRun(context, { ...replayed, id }), note: replayed.note };
    }),

  /** Returns the trace of a stored run, whether or not it is open. */
  'save-run': (context, { run: id }) =>
    context.queue.run(async () =>
      context.run?.recorder.id === id
        ? toTraceFile(prepareTraceExport((await findRunToSave(context, context.run)).timeline))
        : withStoredRun(context, id, ({ executed }) => toTraceFile(prepareTraceExport(executed.timeline))),
    ),

  'shared-run': (context, { run: id, isForLink = false }) =>
    context.queue.run(async () => {
      const share = (run: SharedSource): EngineReplies['save'] =>
        toTraceFile(prepareSharedTrace(run, 'lecture', isForLink ? MAX_LINK_DIGESTS : Infinity));
      if (context.run?.recorder.id === id) return share(await findRunToSave(context, context.run));
      return withStoredRun(context, id, async ({ opened, executed: { timeline } }) => {
        await opened.store.past.recall(timeline);
        return share(toSharedSource(timeline));
      });
    }),
} satisfies Partial<RequestHandlerMap>;

const libraryOf = (context: HandlerContext): RunLibrary => {
  if (context.library === null) throw new UserFacingError('No run is open yet.');
  return context.library;
};

function replaceRun<T extends TimelineToOpen>(context: HandlerContext, open: (before: LiveRun) => Promise<T>): Promise<T> {
  return queueQuery(context, async (before) => {
    await context.playbackLoop.pause();
    const created = await open(before);
    await storeAndActivateRun(context, created);
    return created;
  });
}

interface OpenedStoredRun {
  readonly opened: OpenedStore & { readonly id: string };
  readonly executed: TimelineWithObserver;
  readonly run: StoredRun;
}

async function openStoredRun(context: HandlerContext, id: string): Promise<OpenedStoredRun> {
  const { opened, executed } = await openAndReplay(context, (options) => libraryOf(context).open(id, options));
  if (opened.id === id && opened.found.kind === 'run' && executed !== null) return { opened, executed, run: opened.found.run };
  await opened.store.close();
  throw new UserFacingError('That run no longer exists.');
}

/** Opens a stored run that is not displayed, runs `task` on it and closes the store. */
async function withStoredRun<T>(context: HandlerContext, id: string, task: (found: OpenedStoredRun) => Promise<T> | T): Promise<T> {
  const found = await openStoredRun(context, id);
  try {
    return await task(found);
  } finally {
    await found.opened.store.close();
  }
}
