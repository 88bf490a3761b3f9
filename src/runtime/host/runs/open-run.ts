// Makes a run the open run, and handles the `start` request. A new run is executed and then stored. A stored run is replayed from its latest
// persisted keyframe to its commit point, and verified against the stored rows.
import { isOldEngine } from '../../../core/sim/engines.ts';
import { loadOldRuns } from '../../engines/load-old-runs.ts';
import { assert, ok, type Result } from '../../../base/index.ts';
import { restoreTimeline } from '../../../core/history/restore.ts';
import { makeRunAnnotations, type RunAnnotations } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import { Timeline } from '../../../core/history/timeline.ts';
import type { InputJournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { loadCodeForRun, loadCodeForStoredRun } from '../../engines/load-protocols.ts';
import { KeyframeStore } from '../../storage/keyframe-store.ts';
import type { RunLibrary } from '../../storage/library.ts';
import { summarizeContent } from '../../storage/summarize-content.ts';
import type { OpenedStore, OpenStoreOptions, StoreReplayFunction } from '../../storage/open-store.ts';
import { durableDiskRows } from '../persistence/disk-mirror.ts';
import { RunPersister } from '../persistence/recorder.ts';
import type { HandlerContext, RequestHandler } from '../handler-context.ts';
import { LiveRun, makeTimelineOptions, RunObserver, type TimelineWithObserver } from '../live-run.ts';
import type { CompiledStory, FallbackRun, LastViewedPosition, RunLoadProgress, RunStartOptions, StoredRunSummary } from '../protocol.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { resumeScript } from '../actions/apply-action.ts';
import { setUpStory } from '../../../core/scripts/plan-script.ts';
import { loadSecondStage } from '../load-second-stage.ts';
import { returnToPosition } from './position.ts';

/** Building a timeline needs only time slices, which the CLI has too. */
export interface SliceSource {
  readonly queue: Pick<HandlerContext['queue'], 'slice'>;
}

/** A newly created timeline, positioned at the first state to display. */
export interface TimelineToOpen extends TimelineWithObserver {
  /** Initial playback position in virtual time. */
  readonly at: number;
  /** The ID that the page has reserved for the run. */
  readonly id?: string | undefined;
}

export async function timelineFromHeader(
  context: SliceSource,
  annotations: RunAnnotations,
  header: RunHeader,
  script: readonly InputJournalEntry[],
  isAtStart: (timeline: Timeline) => boolean,
  at: number,
): Promise<TimelineToOpen> {
  await loadCodeForRun(header);
  const observer = new RunObserver();
  const timeline = new Timeline(header, script, { ...makeTimelineOptions(observer), annotations });
  const slice = context.queue.slice();
  while (!isAtStart(timeline) && timeline.forward() !== null) if (timeline.tipEvent % 256 === 0 && slice.over()) await slice.pause();
  // If the replay stopped before the requested time `at`, keep the playback position at the next unexecuted event.
  return { timeline, observer, at: Math.min(at, timeline.nextAt() ?? at) };
}

/**
 * Saves the timeline in a new store and makes it the open run. The previous run stays stored. `opened` is an existing empty store to use
 * instead.
 */
export async function storeAndActivateRun(
  context: HandlerContext,
  created: TimelineToOpen,
  opened?: OpenedStore & { readonly id: string },
): Promise<void> {
  const { timeline, observer, at } = await upgradeTimeline(context, created);
  const library = context.library!;
  const { store, id } = opened ?? (await library.create({ ...commonRunStoreOptions(context), replay: noReplay }, created.id));
  const before = context.run;
  if (before !== null) await updateRunListEntry(context);
  const recorder = makeRecorder(context, store, id);
  await recorder.begin(timeline);
  const run = new LiveRun(timeline, observer, recorder);
  resumeScript(run);
  setActiveRun(context, run, at);
  void store.past.keepWhole(timeline, (branch) => observer.of(branch));
  await before?.recorder.store.close();
  await updateRunListEntry(context);
}

/** Saves the timeline in a new store, and leaves the open run as it is. Resolves to the new run's ID. */
export async function storeRun(context: HandlerContext, created: TimelineToOpen): Promise<string> {
  const { timeline, observer } = await upgradeTimeline(context, created);
  const library = context.library!;
  const { store, id } = await library.create(
    {
      ...commonRunStoreOptions(context),
      notice: () => undefined,
      lost: () => undefined,
      replay: noReplay,
    },
    created.id,
  );
  const recorder = makeRecorder(context, store, id);
  try {
    await recorder.begin(timeline);
    if (store.kind === 'indexeddb') await updateRunListEntry({ library, run: new LiveRun(timeline, observer, recorder) });
  } finally {
    await store.close();
  }
  if (store.kind === 'indexeddb') return id;
  await library.remove(id).catch(() => undefined);
  throw new UserFacingError(store.why ?? 'Browser storage is not available.');
}

/** Returns an old run on the current engine if its events are the same there. Returns any other run as it is. */
async function upgradeIfOld(context: HandlerContext, run: Run): Promise<Run> {
  if (!isOldEngine(run.header.config.engine)) return run;
  const { upgradeRun } = await loadOldRuns();
  return (await driveOpening(context, upgradeRun(run))) ?? run;
}

async function upgradeTimeline(context: HandlerContext, created: TimelineToOpen): Promise<TimelineToOpen> {
  const run = created.timeline.run();
  const upgraded = await upgradeIfOld(context, run);
  if (upgraded === run) return created;
  const restored = unwrapOrReject(await restoreRun(context, upgraded, new KeyframeStore(null)));
  restored.timeline.seek(created.timeline.shown.event);
  return { ...restored, at: Math.min(created.at, restored.timeline.nextAt() ?? created.at) };
}

/** Runs long work in time slices, and shows its progress as that of opening a run. */
export function driveOpening<T>(context: HandlerContext, work: Generator<RunLoadProgress, T>): Promise<T> {
  const { queue, sender } = context;
  return queue.drive(work, ({ done, total }) => sender.reportOpeningProgress({ done, total })).finally(() => sender.reportOpened());
}

const makeRecorder = ({ deps }: HandlerContext, store: OpenedStore['store'], id: string): RunPersister =>
  new RunPersister(store, id, deps.now);

const noReplay: OpenStoreOptions['replay'] = () => Promise.resolve({ ok: false, why: 'A new store is empty.' });

const commonRunStoreOptions = (context: HandlerContext): Omit<OpenStoreOptions, 'replay'> => ({
  pastOf: (table, mayWrite) => new KeyframeStore(table, mayWrite),
  notice: (notice) => context.sender.sendNotice(notice),
  lost: () => context.deps.post({ type: 'taken' }),
});

export const summarizeLiveRun = ({ timeline, recorder }: LiveRun): Omit<StoredRunSummary, 'id' | 'begun' | 'used'> => ({
  ...summarizeContent(timeline.run()),
  events: timeline.tipEvent,
  at: timeline.live.at,
  bytes: recorder.store.bytes(),
});

export async function updateRunListEntry({ run, library }: Pick<HandlerContext, 'run' | 'library'>): Promise<void> {
  if (run !== null && !run.recorder.readOnly) await library?.note(run.recorder.id, summarizeLiveRun(run));
}

function setActiveRun(context: HandlerContext, run: LiveRun, at: number): void {
  context.run = run;
  context.playhead.set(at);
  context.sender.setRun(run);
  context.sender.view = { ...context.sender.view, firstSlot: null };
  context.sender.scheduleUpdate(true);
}

/** Resumes a stored run. If nothing is stored, opens the fallback run. */
export const handleEngineStart: RequestHandler<'start'> = (context, request) =>
  context.queue.run(async () => {
    const { fallback, home = '', fresh = false, left, take, look, shown = null } = request;
    const library = (context.library = context.deps.openLibrary(home));
    const wanted = await findRunToResume(library, request);
    const { opened, executed } = await openAndReplay(context, (options) =>
      fresh ? library.create(options) : library.open(wanted, { ...options, left, take, look }),
    );
    if (opened.found.kind === 'run' && executed !== null) await resumeStoredRun(context, executed, opened, shown);
    else await storeAndActivateRun(context, await openFallback(context, fallback), opened);
    for (const notice of opened.found.notices) context.sender.sendNotice(notice);
  });

/** Browsers write localStorage lazily, so after a crash the page's record of its last run can be older than the run list. */
async function findRunToResume(library: RunLibrary, { wanted = null, wantedAt }: RunStartOptions): Promise<string | null> {
  if (wantedAt === undefined) return wanted;
  const laterIds = await library.idsCreatedAfter(wantedAt);
  return laterIds.some((id) => id !== wanted) ? null : wanted;
}

/** Opens a store and replays the run found in it, if any. */
export async function openAndReplay<T extends OpenedStore>(
  context: HandlerContext,
  open: (options: OpenStoreOptions) => Promise<T>,
): Promise<{ readonly opened: T; readonly executed: TimelineWithObserver | null }> {
  let executed: TimelineWithObserver | null = null;
  const replay: StoreReplayFunction = async (run, branch, event, past) => {
    await loadCodeForStoredRun(run);
    const branches = run.branches.map((b) => (b.id === branch ? { ...b, tip: event } : b));
    const restored = await restoreFromKeyframes(context, await upgradeIfOld(context, { ...run, branches, current: branch }), past);
    if (!restored.ok) return { ok: false, why: restored.error };
    const { header, current, live } = restored.value.timeline;
    if (current.id !== branch) return { ok: false, why: `Branch ${branch} no longer exists.` };
    const endsEarly = `The replay ends at event ${live.event}, but the disks were stored at event ${event}.`;
    if (live.event < event) return { ok: false, why: restored.value.timeline.stopped() ?? endsEarly };
    executed = restored.value;
    return { ok: true, engine: header.config.engine, cut: { branch, event: live.event, at: live.at }, disks: durableDiskRows(live.world) };
  };
  const opened = await open({ ...commonRunStoreOptions(context), replay });
  return { opened, executed };
}

// Opens the fallback run, used when no run is stored. If its trace is invalid, notifies the user and opens its scenario.
async function openFallback(context: HandlerContext, { title, scenario, compiled, trace }: FallbackRun): Promise<TimelineToOpen> {
  if (trace === undefined && compiled !== undefined) return timelineFromStory(context, title, compiled);
  const { timelineFromScenario, timelineFromTrace } = await loadSecondStage();
  if (trace === undefined) return timelineFromScenario(context, title, scenario);
  const { name, text, event } = trace;
  const opened = await timelineFromTrace(context, name, text);
  if (!opened.ok) {
    const error = `${opened.error} “${title}” was opened instead.`;
    context.sender.sendNotice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
    return timelineFromScenario(context, title, scenario);
  }
  const { timeline, note } = opened.value;
  if (note !== null) context.sender.sendNotice({ id: 'opened', tone: 'warning', title: `${name} was only partly opened`, text: note });
  if (event !== null) timeline.seek(event);
  return { ...opened.value, at: timeline.shown.at };
}

async function timelineFromStory(context: SliceSource, title: string, story: CompiledStory): Promise<TimelineToOpen> {
  await loadCodeForRun(story);
  const setup = setUpStory(story);
  assert(setup !== null, 'scripts plan the inputs of a compiled story', { storyId: story.storyId });
  return timelineFromHeader(context, makeRunAnnotations(title, ''), setup.header, setup.journal, () => true, 0);
}

// Falls back to a full replay if the persisted keyframes are unusable.
async function restoreFromKeyframes(context: HandlerContext, run: Run, past: KeyframeStore): Promise<Result<TimelineWithObserver>> {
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
  const observer = new RunObserver();
  observer.keyframeStore = past;
  const work = restoreTimeline(run, makeTimelineOptions(observer), undefined, past.known(run));
  const restored = await driveOpening(context, work);
  return restored.ok ? ok({ timeline: restored.value, observer }) : restored;
}

/** Continues a stored run. `shown` is the position that the page displayed when the user left the run. */
export async function resumeStoredRun(
  context: HandlerContext,
  { timeline, observer }: TimelineWithObserver,
  opened: OpenedStore & { readonly id: string },
  shown: LastViewedPosition | null,
): Promise<void> {
  const recorder = makeRecorder(context, opened.store, opened.id);
  const run = new LiveRun(timeline, observer, recorder);
  recorder.resume(timeline, opened.found);
  // Apply any input that was persisted but not yet executed. A script's inputs wait for playback.
  const isPlanned = timeline.current.journal.at(-1)?.script !== undefined;
  while (!recorder.readOnly && !isPlanned && timeline.live.isInputNext(timeline.current.journal)) if (run.forward() === null) break;
  setActiveRun(context, run, await returnToPosition(run, shown));
  // Queue the loading of older keyframes now, so that later requests that need them wait.
  void context.queue.run(() => opened.store.past.recall(timeline));
}
