// Handlers that open a scenario, configuration or trace, and save the open run. The new run replaces the old one only once it is ready, so
// a failed open changes nothing.
import { ok, type Result } from '../../base/result.ts';
import { ABOUT_LIMITS, onlyTitle } from '../../core/history/about.ts';
import { Timeline } from '../../core/history/timeline.ts';
import type { RunHeader, JournalEntry } from '../../core/sim/inputs.ts';
import { printAssignment } from '../../core/scenario/assignment.ts';
import { isChallenge, readChallenge } from '../../core/scenario/challenge.ts';
import { openScenario as readScenario } from '../../core/scenario/open-scenario.ts';
import { Past } from '../storage/past.ts';
import type { Opened, OpenOptions } from '../storage/store.ts';
import { isScenario } from '../../core/scenario/looks-like.ts';
import { WORLDS } from '../../core/scenario/worlds.ts';
import { readTrace, writeTrace } from '../../core/trace/trace-file.ts';
import { must, openRun } from './handler-context.ts';
import { fileName } from './file-name.ts';
import { followTrace, tracedRun } from './follow-trace.ts';
import type { HandlerContext, Handler } from './host.ts';
import { LiveRun, optionsFor, Watch } from './live-run.ts';
import { Recorder } from './recorder.ts';
import { Refused } from './refused.ts';

/** Limit on digests per branch in a link, because digests do not compress. */
const DIGESTS_IN_LINK = 8;

/** A newly created timeline, positioned at the first state to display. */
export interface NewTimeline {
  readonly timeline: Timeline;
  readonly watch: Watch;
  /** Initial playhead time. */
  readonly at: number;
}

export const openScenario: Handler<'open-scenario'> = (context, { title, scenario }) =>
  replacing(context, async () => {
    await place(context, await fromScenario(context, title, scenario));
    return null;
  });

export const openConfig: Handler<'open-config'> = (context, { title, config, at = 0 }) =>
  replacing(context, async () => {
    await place(context, await fromHeader(context, title, { config }, [], (t) => (t.nextAt() ?? Infinity) > at, at));
    return null;
  });

/** Opens a file that contains a trace, a scenario or a challenge. A challenge opens as an assignment. */
export const openTrace: Handler<'open-trace'> = (context, { name, text }) =>
  replacing(context, async () => {
    if (isChallenge(text)) {
      await place(context, await fromChallenge(context, name, text));
      return { note: null };
    }
    if (isScenario(text)) {
      await place(context, await fromScenario(context, '', text));
      return { note: null };
    }
    const { made, note } = must(await fromTrace(context, name, text));
    await place(context, made);
    return { note };
  });

export const stopOpening: Handler<'stop-opening'> = (context) => {
  context.openings++;
  return Promise.resolve(null);
};

export const save: Handler<'save'> = (context) =>
  context.queue.run(() => {
    return traceOf(openRun(context).timeline);
  });

/** Serializes a timeline as a trace file. */
export function traceOf(timeline: Timeline): { readonly name: string; readonly text: string } {
  const { run, digests } = tracedRun(timeline);
  return { name: `${fileName(timeline.writing.title)}.synod.json`, text: writeTrace(run, digests) };
}

/** Replays a trace as far as it can be verified. `note` explains any part that could not be. */
export async function fromTrace(
  context: HandlerContext,
  name: string,
  text: string,
): Promise<Result<{ readonly made: NewTimeline; readonly note: string | null }>> {
  const file = readTrace(text);
  if (!file.ok) return file;
  const turn = context.openings;
  const stopped = (): boolean => context.openings !== turn;
  const followed = await followTrace(context.queue, file.value, name, (progress) => context.sender.opening(progress), stopped);
  context.sender.opened();
  if (!followed.ok) return followed;
  const { timeline, watch, note } = followed.value;
  return ok({ made: { timeline, watch, at: timeline.shown.at }, note });
}

export const link: Handler<'link'> = (context) =>
  context.queue.run(() => {
    const { timeline } = openRun(context);
    const { run, digests } = tracedRun(timeline, DIGESTS_IN_LINK);
    return { text: writeTrace(run, digests), event: timeline.shown.event };
  });

/** Opens a challenge at its start, with its question and goals in a bookmark. Throws an error naming the invalid line. */
async function fromChallenge(context: HandlerContext, name: string, text: string): Promise<NewTimeline> {
  const { title, from, ...asked } = must(readChallenge(text, name));
  if (from.kind === 'file')
    throw new Refused(`${name} starts from another file, ${from.name}; expected that text below, or a ready world.`);
  const start = from.kind === 'below' ? from.text : WORLDS.find((w) => w.id === from.id)?.text;
  if (start === undefined)
    throw new Refused(`${name}: found world:${from.kind === 'world' ? from.id : ''}; expected the id of a ready world.`);
  const made = isScenario(start) ? await fromScenario(context, title, start) : must(await fromTrace(context, name, start)).made;
  const { timeline } = made;
  timeline.writing.title = title || timeline.writing.title;
  const words = { title: timeline.writing.title.slice(0, ABOUT_LIMITS.bookmarkTitle), text: printAssignment(asked) };
  must(timeline.putBookmark({ branch: timeline.current.id, event: timeline.shown.event, ...words }));
  return made;
}

/** Executes a scenario up to its first displayed state. Throws an error naming the invalid line. */
export async function fromScenario(context: HandlerContext, title: string, text: string): Promise<NewTimeline> {
  const s = must(readScenario(text));
  return fromHeader(
    context,
    title === '' ? s.title || 'A scenario' : title,
    s.header,
    s.journal,
    (t) => t.tipEvent >= s.startEvent,
    s.startAt,
  );
}

async function fromHeader(
  context: HandlerContext,
  title: string,
  header: RunHeader,
  script: readonly JournalEntry[],
  there: (timeline: Timeline) => boolean,
  at: number,
): Promise<NewTimeline> {
  const watch = new Watch();
  const timeline = new Timeline(header, script, { ...optionsFor(watch), about: onlyTitle(title) });
  const slice = context.queue.slice();
  while (!there(timeline) && timeline.forward() !== null) if (timeline.tipEvent % 256 === 0 && slice.over()) await slice.pause();
  // If the run stopped early, its next event is before `at`.
  return { timeline, watch, at: Math.min(at, timeline.nextAt() ?? at) };
}

/**
 * Makes the timeline the open run, in a new store. The previous run stays in the library. `opened` is an empty store to use instead of
 * creating one.
 */
export async function place(
  context: HandlerContext,
  { timeline, watch, at }: NewTimeline,
  opened?: Opened & { readonly id: string },
): Promise<void> {
  const library = context.library!;
  const { store, id } = opened ?? (await library.create({ ...tells(context), replay: nothingThere }));
  const before = context.run;
  if (before !== null) await noteRun(context);
  const recorder = new Recorder(store, (notice) => context.sender.notice(notice), id);
  await recorder.begin(timeline);
  const run = new LiveRun(timeline, watch, recorder);
  show(context, run, at);
  void store.past.keepWhole(timeline, (branch) => watch.track.of(branch));
  await before?.recorder.store.close();
  await noteRun(context);
  await library.tidy(id);
}

const nothingThere: OpenOptions['replay'] = () => Promise.resolve({ ok: false, why: 'A new store is empty.' });

/** Returns the options common to all stores: keyframe persistence and notification callbacks. */
export const tells = (context: HandlerContext): Omit<OpenOptions, 'replay'> => ({
  pastOf: (table, mayWrite) => new Past(table, mayWrite),
  notice: (notice) => context.sender.notice(notice),
  lost: () => context.deps.post({ type: 'taken' }),
});

/** Updates the open run's entry in the run list. */
export async function noteRun({ run, library }: HandlerContext): Promise<void> {
  if (run === null || run.recorder.readOnly) return;
  const { timeline: t, recorder } = run;
  const { title, author, notes, bookmarks } = t.writing.about();
  const touched = t.acts > 0 || t.branches.size > 1 || author !== '' || notes !== '' || bookmarks.length > 0;
  await library?.note(recorder.id, { title, events: t.tipEvent, at: t.live.at, bytes: recorder.store.bytes(), touched });
}

/** Makes `run` the run that the page displays. */
export function show(context: HandlerContext, run: LiveRun, at: number): void {
  context.run = run;
  context.playhead.set(at);
  context.sender.show(run);
  context.sender.view = { ...context.sender.view, firstSlot: null };
  context.sender.changed(true);
}

// Queues a task that replaces the open run, pausing playback first.
function replacing<T>(context: HandlerContext, task: () => Promise<T>): Promise<T> {
  return context.queue.run(async () => {
    openRun(context);
    await context.pump.pause();
    return task();
  });
}
