// Handlers that open and save runs, and manage the runs stored in this browser. A new run replaces the open one only once it is ready, so a
// failed open changes nothing.
import { verbatim, notationOf, printNotation } from '../../../base/index.ts';
import { ANNOTATION_LIMITS, makeRunAnnotations, pickAnnotations } from '../../../core/history/run-annotations.ts';
import { printAssignment } from '../../../core/scenario/assignment.ts';
import { isChallengeFileText, parseChallenge } from '../../../core/scenario/challenge.ts';
import { isScenarioFile } from '../../../core/syntax/detect-format.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import type { RunLibrary } from '../../storage/library.ts';
import type { OpenedStore } from '../../storage/open-store.ts';
import type { StoredRun } from '../../storage/run-database.ts';
import { queueQuery, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import type { TimelineWithObserver } from '../live-run.ts';
import {
  openAndReplay,
  resumeStoredRun,
  storeAndActivateRun,
  timelineFromHeader,
  timelineFromScenario,
  updateRunListEntry,
  type TimelineToOpen,
} from './open-run.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { prepareTraceExport, toTraceFile } from './export-trace.ts';
import { loadChallengeStart } from './plan-opening.ts';
import { timelineFromTrace } from './replay-trace.ts';
import { findSharedExtent, listSharedSteps, prepareSharedTrace } from './shared-extent.ts';
import { inheritNotation } from '../../../core/scenario/role-notation.ts';

/** Maximum state digests per branch in a share link, because digests do not compress. */
const MAX_LINK_DIGESTS = 8;

export const openHandlers = {
  'open-scenario': (context, { title, scenario, ignoresStory = false, hasIntroduction = false }) =>
    replaceRun(context, () => timelineFromScenario(context, title, scenario, { ignoresStory, hasIntroduction })),

  'open-config': (context, { title, config, at = 0, electsLeader = false, storyId }) =>
    replaceRun(context, () => {
      const previous = context.run?.timeline;
      const about = makeRunAnnotations(title, inheritNotation(config, previous?.header.config, previous?.annotations.notation));
      const election = { event: 0, at: 0, input: { kind: 'campaign', node: 1 } } as const;
      // The other election modes choose their own first candidate.
      const script = electsLeader && !config.oneValue && config.election === 'eager' ? [election] : [];
      return timelineFromHeader(context, about, { config, ...(storyId && { storyId }) }, script, (t) => (t.nextAt() ?? Infinity) > at, at);
    }),

  /** Opens a file that contains a trace, a scenario or a challenge. A challenge opens as an assignment. */
  'open-trace': async (context, { name, text }) => {
    let note: string | null = null;
    await replaceRun(context, async () => {
      if (isChallengeFileText(text)) return timelineFromChallenge(context, name, text);
      if (isScenarioFile(text)) return timelineFromScenario(context, '', text, { hasIntroduction: true });
      const opened = unwrapOrReject(await timelineFromTrace(context, name, text));
      note = opened.note;
      return opened;
    });
    return { note };
  },

  'stop-opening': (context) => void context.openGeneration++,

  link: (context) =>
    queueQuery(context, ({ timeline }) => {
      const { run, digests } = prepareTraceExport(timeline, MAX_LINK_DIGESTS);
      return { text: writeTrace(run, digests), event: timeline.shown.event };
    }),

  'shared-extent': (context, { scope }) => queueQuery(context, (run) => findSharedExtent(run, scope)),

  'shared-steps': (context, { scope }) =>
    queueQuery(context, (run) => context.queue.drive(listSharedSteps(run, findSharedExtent(run, scope)))),

  'shared-trace': (context, { scope, isForLink = false }) =>
    queueQuery(context, (run) => {
      const { current, shown } = run.timeline;
      const extent = findSharedExtent(run, scope);
      const file = toTraceFile(prepareSharedTrace(run, scope, isForLink ? MAX_LINK_DIGESTS : Infinity));
      return { ...file, extent, event: extent.branch === current.id ? shown.event : null };
    }),

  runs: async (context) => {
    await updateRunListEntry(context);
    return libraryOf(context).all();
  },

  'open-run': (context, { run: runId }) =>
    context.queue.run(async () => {
      const before = context.run;
      if (before?.recorder.id === runId) return;
      await context.playbackLoop.pause();
      const { opened, executed } = await openStoredRun(context, runId);
      await updateRunListEntry(context);
      resumeStoredRun(context, executed, opened, false, null);
      await before?.recorder.store.close();
      for (const notice of opened.found.notices) context.sender.sendNotice(notice);
    }),

  /** Always rejects: the router migrates runs of earlier engines before the request reaches this host. */
  'move-run': () => {
    throw new UserFacingError('This run already uses the current engine.');
  },

  'choose-engine': () => Promise.reject(new UserFacingError('Only the router can choose an engine.')),

  'rename-run': (context, { run: id, title }) =>
    context.queue.run(async () => {
      const { run } = context;
      if (run?.recorder.id === id) {
        run.timeline.annotations.title = title;
        run.recorder.markMetadataChanged();
        context.sender.scheduleUpdate(true);
      } else
        await withStoredRun(context, id, ({ opened, run: found }) =>
          opened.store.commit({ rows: [], journal: [], branches: [], cut: found.cut, about: { ...pickAnnotations(found), title } }),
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
        ? toTraceFile(prepareTraceExport(context.run.timeline))
        : withStoredRun(context, id, ({ executed }) => toTraceFile(prepareTraceExport(executed.timeline))),
    ),
} satisfies Partial<RequestHandlerMap>;

const libraryOf = (context: HandlerContext): RunLibrary => {
  if (context.library === null) throw new UserFacingError('No run is open yet.');
  return context.library;
};

/** Opens a homework challenge at its start, with its question and goals in a bookmark. Errors name the invalid line. */
async function timelineFromChallenge(context: HandlerContext, name: string, text: string): Promise<TimelineToOpen> {
  const { title, from, notation, ...assignment } = unwrapOrReject(parseChallenge(text, name));
  if (from.kind === 'file')
    throw new UserFacingError(
      `${verbatim(name)} starts from another file, ${verbatim(from.name)}. Include its text after “from below”, or use a built-in scenario.`,
    );
  const start = await loadChallengeStart(from);
  if (start === undefined)
    throw new UserFacingError(
      `${verbatim(name)}: found world:${from.kind === 'world' ? from.id : ''}; expected the ID of a built-in scenario.`,
    );
  const created = isScenarioFile(start)
    ? await timelineFromScenario(context, title, start, { ignoresStory: true })
    : unwrapOrReject(await timelineFromTrace(context, name, start, { ignoresStory: true }));
  const { timeline } = created;
  timeline.annotations.title = title || timeline.annotations.title;
  timeline.annotations.notation = printNotation({ ...notationOf(timeline.annotations.notation), ...notationOf(notation) });
  const bookmarkText = { title: timeline.annotations.title.slice(0, ANNOTATION_LIMITS.bookmarkTitle), text: printAssignment(assignment) };
  unwrapOrReject(timeline.putBookmark({ branch: timeline.current.id, event: timeline.shown.event, ...bookmarkText }));
  return created;
}

function replaceRun(context: HandlerContext, open: () => Promise<TimelineToOpen>): Promise<void> {
  return queueQuery(context, async () => {
    await context.playbackLoop.pause();
    await storeAndActivateRun(context, await open());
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
    if (found.opened.store.readOnly) throw new UserFacingError('That run is open in another tab.');
    return await task(found);
  } finally {
    await found.opened.store.close();
  }
}
