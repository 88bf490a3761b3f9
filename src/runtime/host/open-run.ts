// Creates the timeline of a new run, stores it, and makes it the open run.
import { printNotation } from '../../base/index.ts';
import { makeRunAnnotations, type RunAnnotations } from '../../core/history/run-annotations.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import type { RunHeader, InputJournalEntry } from '../../core/sim/inputs.ts';
import { findStory } from '../../core/steps/story.ts';
import { loadCodeForRun } from '../engines/load-protocols.ts';
import { loadAlgorithmsOf } from '../engines/load-released.ts';
import { KeyframeStore } from '../storage/keyframe-store.ts';
import type { OpenedStore, OpenStoreOptions } from '../storage/store.ts';
import { LiveRun, makeTimelineOptions, RunObserver, type TimelineWithObserver } from './live-run.ts';
import { RunPersister } from './recorder.ts';
import { unwrapOrReject } from './rejected-error.ts';
import type { HandlerContext } from './handler-context.ts';

/** A newly created timeline, positioned at the first state to display. */
export interface TimelineToOpen extends TimelineWithObserver {
  /** Initial playback position in virtual time. */
  readonly at: number;
}

/** Executes a scenario, and shows its end, or its start if it is an opening story. Throws an error naming the invalid line. */
export async function timelineFromScenario(context: HandlerContext, title: string, text: string): Promise<TimelineToOpen> {
  await loadAlgorithmsOf(unwrapOrReject(readScenario(text)).config.engine);
  const s = unwrapOrReject(loadAndSetUpScenario(text));
  const runTitle = title || s.title || 'A scenario';
  const about = makeRunAnnotations(runTitle, printNotation(s.notation));
  const created = await timelineFromHeader(context, about, s.header, s.journal, (t) => t.tipEvent >= s.startEvent, s.startAt);
  if (findStory(runTitle) === undefined) return created;
  created.timeline.seek(0);
  return { ...created, at: 0 };
}

export async function timelineFromHeader(
  context: HandlerContext,
  about: RunAnnotations,
  header: RunHeader,
  script: readonly InputJournalEntry[],
  isAtStart: (timeline: Timeline) => boolean,
  at: number,
): Promise<TimelineToOpen> {
  await loadCodeForRun(header);
  const watch = new RunObserver();
  const timeline = new Timeline(header, script, { ...makeTimelineOptions(watch), about });
  const slice = context.queue.slice();
  while (!isAtStart(timeline) && timeline.forward() !== null) if (timeline.tipEvent % 256 === 0 && slice.over()) await slice.pause();
  // If the replay stopped before the requested time `at`, keep the playback position at the next unexecuted event.
  return { timeline, watch, at: Math.min(at, timeline.nextAt() ?? at) };
}

/**
 * Saves the timeline in a new store and makes it the open run. The previous run stays stored. `opened` is an existing empty store to use
 * instead.
 */
export async function storeAndActivateRun(
  context: HandlerContext,
  { timeline, watch, at }: TimelineToOpen,
  opened?: OpenedStore & { readonly id: string },
): Promise<void> {
  const library = context.library!;
  const { store, id } = opened ?? (await library.create({ ...commonRunStoreOptions(context), replay: noReplay }));
  const before = context.run;
  if (before !== null) await updateRunListEntry(context);
  const recorder = new RunPersister(store, (notice) => context.sender.notice(notice), id);
  await recorder.begin(timeline);
  setActiveRun(context, new LiveRun(timeline, watch, recorder), at);
  void store.past.keepWhole(timeline, (branch) => watch.of(branch));
  await before?.recorder.store.close();
  await updateRunListEntry(context);
  await library.tidy(id);
}

const noReplay: OpenStoreOptions['replay'] = () => Promise.resolve({ ok: false, why: 'A new store is empty.' });

export const commonRunStoreOptions = (context: HandlerContext): Omit<OpenStoreOptions, 'replay'> => ({
  pastOf: (table, mayWrite) => new KeyframeStore(table, mayWrite),
  notice: (notice) => context.sender.notice(notice),
  lost: () => context.deps.post({ type: 'taken' }),
});

export async function updateRunListEntry({ run, library }: HandlerContext): Promise<void> {
  if (run === null || run.recorder.readOnly) return;
  const { timeline: t, recorder } = run;
  const { title, author, notes, bookmarks } = t.annotations.about();
  const touched = t.userInputCount > 0 || t.branches.size > 1 || author !== '' || notes !== '' || bookmarks.length > 0;
  await library?.note(recorder.id, { title, events: t.tipEvent, at: t.live.at, bytes: recorder.store.bytes(), touched });
}

export function setActiveRun(context: HandlerContext, run: LiveRun, at: number): void {
  context.run = run;
  context.playhead.set(at);
  context.sender.show(run);
  context.sender.view = { ...context.sender.view, firstSlot: null };
  context.sender.changed(true);
}
