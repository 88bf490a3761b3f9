// Handles the `start` request and reopens stored runs. A stored run is replayed from its latest persisted keyframe to its commit point and
// verified against the stored rows. If nothing is stored, the fallback run is opened. With `powerFailure`, every node then loses its memory
// and recovers from its durable rows. The power failure is an ordinary input, so clients continue and undo reverts it.
import { KEYFRAME_SAVE_INTERVAL } from '../../core/history/keyframes.ts';
import { restoreTimeline } from '../../core/history/restore.ts';
import type { Run } from '../../core/history/run.ts';
import { findStory } from '../../core/steps/story.ts';
import type { KeyframeStore } from '../storage/keyframe-store.ts';
import type { OpenedStore, OpenStoreOptions, StoreReplayFunction } from '../storage/store.ts';
import { LiveRun, makeTimelineOptions, RunObserver, type TimelineWithObserver } from './live-run.ts';
import { durableDiskRows } from './disk-mirror.ts';
import { timelineFromScenario, storeAndActivateRun, setActiveRun, commonRunStoreOptions, type TimelineToOpen } from './open-run.ts';
import type { FallbackRun, LastViewedPosition } from './protocol.ts';
import { RunPersister } from './recorder.ts';
import { loadCodeForRun, loadDeferredCode } from '../engines/load-protocols.ts';
import type { HandlerContext, RequestHandler } from './handler-context.ts';
import { ok, type Result } from '../../base/index.ts';

export const handleEngineStart: RequestHandler<'start'> = (context, request) =>
  context.queue.run(async () => {
    const { fallback, powerFailure, home = '', wanted = null, fresh = false, left, take, look, shown = null } = request;
    const library = (context.library = context.deps.openLibrary(home));
    const { opened, executed } = await openAndReplay(context, (options) =>
      fresh ? library.create(options) : library.open(wanted, { ...options, left, take, look }),
    );
    if (opened.found.kind === 'run' && executed !== null) resumeStoredRun(context, executed, opened, powerFailure, shown);
    else await storeAndActivateRun(context, await openFallback(context, fallback), opened);
    for (const notice of opened.found.notices) context.sender.notice(notice);
  });

/** Opens a store and replays the run found in it, if any. */
export async function openAndReplay<T extends OpenedStore>(
  context: HandlerContext,
  open: (options: OpenStoreOptions) => Promise<T>,
): Promise<{ readonly opened: T; readonly executed: TimelineWithObserver | null }> {
  let executed: TimelineWithObserver | null = null;
  const replay: StoreReplayFunction = async (run, branch, event, past) => {
    await Promise.all([loadDeferredCode(), loadCodeForRun(run.header)]);
    const branches = run.branches.map((b) => (b.id === branch ? { ...b, tip: event } : b));
    const restored = await restoreFromKeyframes(context, { ...run, branches, current: branch }, past);
    if (!restored.ok) return { ok: false, why: restored.error };
    const { current, live } = restored.value.timeline;
    if (current.id !== branch) return { ok: false, why: `Branch ${branch} no longer exists.` };
    const endsEarly = `The replay ends at event ${live.event}, but the disks were stored at event ${event}.`;
    if (live.event < event) return { ok: false, why: restored.value.timeline.stopped() ?? endsEarly };
    executed = restored.value;
    return { ok: true, cut: { branch, event: live.event, at: live.at }, disks: durableDiskRows(live.world) };
  };
  const opened = await open({ ...commonRunStoreOptions(context), replay });
  return { opened, executed };
}

// Opens the fallback run, used when no run is stored. If its trace is invalid, notifies the user and opens its scenario.
async function openFallback(context: HandlerContext, { title, scenario, trace }: FallbackRun): Promise<TimelineToOpen> {
  // A story opens before its first event, so its first frame needs no narration.
  if (trace === undefined && findStory(title) !== undefined) return timelineFromScenario(context, title, scenario);
  const { timelineFromTrace } = await loadDeferredCode();
  if (trace === undefined) return timelineFromScenario(context, title, scenario);
  const { name, text, event } = trace;
  const opened = await timelineFromTrace(context, name, text);
  if (!opened.ok) {
    const error = `${opened.error} “${title}” was opened instead.`;
    context.sender.notice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
    return timelineFromScenario(context, title, scenario);
  }
  const { timeline, note } = opened.value;
  if (note !== null) context.sender.notice({ id: 'opened', tone: 'warning', title: `${name} was only partly opened`, text: note });
  if (event !== null) timeline.seek(event);
  return { ...opened.value, at: timeline.shown.at };
}

// Falls back to a full replay if the persisted keyframes are unusable.
async function restoreFromKeyframes(context: HandlerContext, run: Run, past: KeyframeStore): ReturnType<typeof restoreRun> {
  try {
    return await restoreRun(context, run, past);
  } catch (error) {
    if (!past.isUsed) throw error;
    console.warn('The stored keyframes cannot be used:', error);
    past.doubt();
    return restoreRun(context, run, past);
  }
}

async function restoreRun(context: HandlerContext, run: Run, past: KeyframeStore): Promise<Result<TimelineWithObserver>> {
  const watch = new RunObserver();
  watch.past = past;
  const work = restoreTimeline(run, makeTimelineOptions(watch), undefined, past.known(run));
  const restored = await context.queue.drive(work, (progress) => context.sender.opening(progress));
  context.sender.opened();
  return restored.ok ? ok({ timeline: restored.value, watch }) : restored;
}

/** Continues a stored run. `shown` is the position that the page displayed when it was closed. */
export function resumeStoredRun(
  context: HandlerContext,
  { timeline, watch }: TimelineWithObserver,
  opened: OpenedStore & { readonly id: string },
  powerFailure: boolean,
  shown: LastViewedPosition | null,
): void {
  const recorder = new RunPersister(opened.store, (notice) => context.sender.notice(notice), opened.id);
  const run = new LiveRun(timeline, watch, recorder);
  recorder.resume(timeline, opened.found.kind === 'run' ? opened.found.run.session : '');
  // Apply any input that was persisted but not yet executed.
  while (!recorder.readOnly && timeline.live.actsNext(timeline.current.journal)) if (run.forward() === null) break;
  if (shown !== null && shown.session === recorder.session && shown.branch === timeline.current.id) advanceToTime(run, shown.at);
  if (powerFailure) run.act({ kind: 'power-failure' }, timeline.live.at);
  setActiveRun(context, run, timeline.live.at);
  // Queue the loading of older keyframes now, so that later requests that need them wait.
  void context.queue.run(() => opened.store.past.recall(timeline));
}

// Replays the events that the page had already displayed, beyond the last stored position, when it was closed.
function advanceToTime(run: LiveRun, at: number): void {
  const { timeline } = run;
  for (let n = 0; n < KEYFRAME_SAVE_INTERVAL && run.blockedReason() === null && timeline.nextAt()! <= at; n++) run.forward();
}
