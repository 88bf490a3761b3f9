// Replaces the content of a stored run in one transaction. The run keeps its ID, so everything that refers to it stays valid.
import { sameJson } from '../../../base/index.ts';
import { EARLIER_SUFFIX, withTitleSuffix } from '../../../core/documents/title-suffix.ts';
import { fingerprintOf } from '../../../core/documents/work.ts';
import { toStoredBranch } from '../../../core/history/branch.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { NewStoredRun } from '../../storage/open-store.ts';
import type { HandlerContext, RequestHandlerMap } from '../handler-context.ts';
import type { EngineReplies, EngineRequest, LastViewedPosition } from '../protocol.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { openAndReplay, resumeStoredRun, updateRunListEntry } from './open-run.ts';
import { timelineFromTrace } from './replay-trace.ts';

type RewriteRequest = Extract<EngineRequest, { type: 'rewrite-run' }>;

export const rewriteHandlers = {
  'verify-trace': (context, { name, text }) =>
    context.queue.run(async () => void unwrapOrReject(await timelineFromTrace(context, name, text))),
  'rewrite-run': (context, request) =>
    context.queue.run(async () => {
      const { timeline, note } = unwrapOrReject(await timelineFromTrace(context, 'The new version', request.text));
      // A trace that replays only in part lacks some of the work.
      const checked = { ...request, keepsEarlier: request.keepsEarlier || note !== null };
      return context.run?.recorder.id === request.run ? rewriteOpenRun(context, checked, timeline) : rewrite(context, checked, timeline);
    }),
} satisfies Partial<RequestHandlerMap>;

/** The run is closed meanwhile. Whatever happens, the page then shows what is stored. */
async function rewriteOpenRun(context: HandlerContext, request: RewriteRequest, next: Timeline): Promise<EngineReplies['rewrite-run']> {
  const { recorder, timeline } = context.run!;
  await context.playbackLoop.pause();
  await recorder.commitAtTip(timeline);
  if (recorder.store.kind === 'memory') throw new UserFacingError(recorder.store.why ?? 'Browser storage is not available.');
  await recorder.store.close();
  let position = request.shown;
  try {
    const reply = await rewrite(context, request, next);
    position = reply.position;
    return reply;
  } finally {
    const { opened, executed } = await openAndReplay(context, (options) => context.library!.open(request.run, options));
    if (executed !== null) await resumeStoredRun(context, executed, opened, position);
    await updateRunListEntry(context);
  }
}

async function rewrite(context: HandlerContext, request: RewriteRequest, next: Timeline): Promise<EngineReplies['rewrite-run']> {
  const library = context.library!;
  const entry = (await library.all()).find(({ id }) => id === request.run);
  if (entry === undefined) throw new UserFacingError('That run no longer exists.');
  const { opened } = await openAndReplay(context, (options) => library.open(entry.id, { ...options, take: true, lost: () => undefined }));
  const { store, found } = opened;
  try {
    if (store.kind === 'memory' || found.kind !== 'run') throw new UserFacingError(store.why ?? 'The stored run cannot be read.');
    if (!sameJson(fingerprintOf(found.run), request.expectedWork)) return { isRewritten: false, position: request.shown };
    if (request.keepsEarlier) {
      const title = withTitleSuffix(found.run.title, EARLIER_SUFFIX);
      const facts = { id: request.archive, begun: entry.begun, used: entry.used, bytes: entry.bytes };
      for (const error of (await library.add([{ facts, run: { ...found.run, title } }])).values()) throw error;
    }
    const content = toStoredRun(next);
    await store.begin(content);
    await library.describe(entry.id, { ...content, session: store.session });
    const shown = request.shown?.session === found.run.session ? request.shown : null;
    return { isRewritten: true, position: shown && carryPosition(shown, store.session, next) };
  } finally {
    await store.close();
  }
}

/** The disks' rows are written when the run next opens. */
function toStoredRun(timeline: Timeline): NewStoredRun {
  const run = timeline.run();
  const cut = { branch: timeline.current.id, event: timeline.live.event, at: timeline.live.at };
  const branches = [...timeline.branches.all()].map(toStoredBranch);
  return { ...pickAnnotations(run), header: run.header, branches, journal: run.journal, cut, disks: [], needsReplay: true };
}

/** The new content's current branch is the one that the user had open. */
function carryPosition({ at, place }: LastViewedPosition, session: string, { current, tipEvent: tip }: Timeline): LastViewedPosition {
  const position = { session, branch: current.id, at };
  if (place === undefined) return position;
  return { ...position, place: place.event <= tip ? { ...place, tip } : { event: tip, step: null, tip } };
}
