// Presents the open lesson as a lecture: each run is executed in full, and lesson stops become bookmarks. Loaded on demand.
import * as v from 'valibot';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { lessonToBookmarks, type PresentedStops } from '../../lessons/model/lesson-to-bookmarks.ts';
import { findBuiltInLesson, listBuiltInLessons } from '../../lessons/model/index.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { firstLessonStopInRun, lastLessonStopInRun, lessonRunScenarios } from '../../lessons/model/stop-scenario.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { requestOrShowError } from '../../../../ui/state/controls/actions.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { loadBuiltInLessons } from '../../lessons/state/load-built-in-lessons.ts';
import { openLessonRun, parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { readLocalJson, writeLocalJson } from '../../../../ui/state/persistence/local-storage.ts';
import { sleep } from '../../../../runtime/host/sleep.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';

/** A lesson's stop, by its index. */
export interface LessonPlace {
  readonly lesson: Lesson;
  readonly stop: number;
}

/** A simulation run that presents some of a lesson's stops. */
export interface PresentedRun extends PresentedStops, Pick<RunViewModel, 'id' | 'session'> {
  readonly lesson: Lesson;
}

const findLesson = (id: string): Lesson | null => findBuiltInLesson(id) ?? parseUserLesson(id)?.lesson ?? null;

const PRESENTED_RUNS_KEY = 'synod presented lesson runs';
const MAX_PRESENTED_RUNS = 100;
const stopSchema = v.pipe(v.number(), v.integer(), v.minValue(0));
/** `stop` and `last` are the run's first and last stop. Release 0.5.0 stored only one of its stops. */
const presentedRunsSchema = v.array(
  v.object({ session: v.string(), lessonId: v.string(), stop: stopSchema, last: v.optional(stopSchema) }),
);

/** The latest runs that this browser has made from lessons, newest last. */
const readPresentedRuns = (): v.InferOutput<typeof presentedRunsSchema> =>
  v.parse(v.fallback(presentedRunsSchema, []), readLocalJson(PRESENTED_RUNS_KEY));

export function getActiveLessonStop(): LessonPlace | null {
  const { lesson: id, lessonAt } = useUiState.getState();
  const lesson = findLesson(id);
  return lesson === null
    ? null
    : { lesson, stop: Math.min(lessonAt?.stop ?? findItem('progress', id)?.stop ?? 0, lesson.stops.length - 1) };
}

/** Recognizes a run that was made from a lesson earlier, such as before a reload. */
export async function findPresentedRun(run: RunViewModel): Promise<PresentedRun | null> {
  const { id, session } = run;
  const presented = readPresentedRuns().find((each) => each.session === session);
  if (presented === undefined) return loadBuiltInLessons().then(() => inferPresentedRun(run));
  const { lessonId, stop, last } = presented;
  const lesson = findLesson(lessonId);
  if (lesson?.stops[last ?? stop] === undefined) return null;
  if (last !== undefined) return { id, session, lesson, first: stop, last };
  return { id, session, lesson, first: firstLessonStopInRun(lesson, stop), last: lastLessonStopInRun(lesson, stop) };
}

/** A run from a file, or from release 0.3.0 or earlier, has only its title and bookmarks to identify its lesson. */
function inferPresentedRun({ id, session, title, bookmarks }: RunViewModel): PresentedRun | null {
  const own = useUserLessons.getState().lessons.flatMap((each) => parseUserLesson(each.id)?.lesson ?? []);
  const lesson = [...listBuiltInLessons(), ...own].find((l) => l.title === title);
  const shown = lesson?.stops.flatMap((stop, i) => (bookmarks.some((b) => b.title === stop.title) ? i : [])) ?? [];
  if (lesson === undefined || shown.length === 0) return null;
  // The stops between the last bookmark and this one are in that bookmark's notes.
  const next = lesson.stops.findIndex(({ scenario, question }, i) => i > shown.at(-1)! && (scenario !== undefined || question !== null));
  return { id, session, lesson, first: shown[0]!, last: (next === -1 ? lesson.stops.length : next) - 1 };
}

/** Runs a generator to its end, and lets the page handle input after each `yield`. Resolves to null if `signal` aborts first. */
async function drainWithoutBlocking<T>(work: Generator<void, T>, signal?: AbortSignal): Promise<T | null> {
  while (signal?.aborted !== true) {
    const { done, value } = work.next();
    if (done === true) return value;
    await sleep(0);
  }
  return null;
}

/** Opens a new run for presenting the lesson at its step number `stop`. Resolves to null if that fails or is canceled. */
async function openLessonAsLecture({ lesson, stop }: LessonPlace, signal?: AbortSignal): Promise<PresentedRun | null> {
  return requestOrShowError('Could not present the lesson', async () => {
    await loadCodeForText(lessonRunScenarios(lesson));
    const converted = await drainWithoutBlocking(lessonToBookmarks(lesson, stop), signal);
    if (converted === null) return null;
    const { bookmarks, first, last } = converted;
    if (!(await openLessonRun(lesson, last)).ok) return null;
    const { id, session } = useRunState.getState().run!;
    const presented = { session, lessonId: lesson.id, stop: first, last };
    writeLocalJson(PRESENTED_RUNS_KEY, [...readPresentedRuns(), presented].slice(-MAX_PRESENTED_RUNS));
    await engine.request('lecture', { lecture: 'steps', bookmarks: bookmarks.map((bookmark) => ({ branch: FIRST_BRANCH, ...bookmark })) });
    return { id, session, lesson, first, last };
  });
}

/** Reopens the run among `presented` that has the lesson stop, including the user's actions. Makes a new run if it is not stored. */
export async function openPresentedStop(
  place: LessonPlace,
  presented: readonly PresentedRun[],
  signal?: AbortSignal,
): Promise<PresentedRun | null> {
  const { lesson, stop } = place;
  const earlier = presented.findLast((run) => run.lesson === lesson && run.first <= stop && stop <= run.last);
  const canReopen = earlier !== undefined && getPermissions().mayReopenRun;
  const runs = canReopen ? await engine.request('runs').catch(() => []) : [];
  if (earlier === undefined || !runs.some(({ id }) => id === earlier.id)) return openLessonAsLecture(place, signal);
  return (await openStoredRun(earlier.id, lesson.title, { forLesson: true })).ok ? earlier : null;
}

const FIRST_BRANCH = 1;
