// Presents the open lesson as a lecture: each run is executed in full, and lesson stops become bookmarks. Loaded on demand.
import * as v from 'valibot';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { lessonToBookmarks } from '../../lessons/model/lesson-to-bookmarks.ts';
import { LESSONS } from '../../lessons/model/index.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { lastLessonStopInRun, lessonRunScenarios } from '../../lessons/model/stop-scenario.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { requestOrShowError } from '../../../../ui/state/controls/actions.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { openLessonRun, parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { readLocalJson, writeLocalJson } from '../../../../ui/state/persistence/local-storage.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';

/** The lesson stop at which a presented lesson continues in a new simulation run. */
export interface LessonResumePoint {
  readonly lesson: Lesson;
  readonly stop: number;
}

const findLesson = (id: string): Lesson | null => LESSONS.find((l) => l.id === id) ?? parseUserLesson(id)?.lesson ?? null;

const PRESENTED_RUNS_KEY = 'synod presented lesson runs';
const MAX_PRESENTED_RUNS = 100;
const presentedRunsSchema = v.array(
  v.object({ session: v.string(), lessonId: v.string(), stop: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
);

/** The latest runs that this browser has made from lessons, newest last. */
const readPresentedRuns = (): v.InferOutput<typeof presentedRunsSchema> =>
  v.parse(v.fallback(presentedRunsSchema, []), readLocalJson(PRESENTED_RUNS_KEY));

export function getActiveLessonStop(): LessonResumePoint | null {
  const { lesson: id, lessonAt, lessons } = useUiState.getState();
  const lesson = findLesson(id);
  return lesson === null ? null : { lesson, stop: Math.min(lessonAt?.stop ?? lessons[id]?.stop ?? 0, lesson.stops.length - 1) };
}

/** After a page reload, finds where a presented lesson continues. */
export function findLessonResumePoint(run: RunViewModel): LessonResumePoint | null {
  const presented = readPresentedRuns().find(({ session }) => session === run.session);
  if (presented === undefined) return inferLessonResumePoint(run);
  const lesson = findLesson(presented.lessonId);
  return lesson?.stops[presented.stop] === undefined ? null : continuationAfter(lesson, lastLessonStopInRun(lesson, presented.stop));
}

/** A run from a file, or from release 0.3.0 or earlier, has only its title and bookmarks to identify its lesson. */
function inferLessonResumePoint({ title, bookmarks }: RunViewModel): LessonResumePoint | null {
  const own = useUserLessons.getState().lessons.flatMap(({ id }) => parseUserLesson(id)?.lesson ?? []);
  const lesson = [...LESSONS, ...own].find((l) => l.title === title);
  if (lesson === undefined) return null;
  const shown = lesson.stops.findLastIndex((s) => bookmarks.some((b) => b.title === s.title));
  return shown < 0 ? null : continuationAfter(lesson, lastLessonStopInRun(lesson, shown));
}

const continuationAfter = (lesson: Lesson, last: number): LessonResumePoint | null =>
  last + 1 < lesson.stops.length ? { lesson, stop: last + 1 } : null;

/** Opens the run that contains the lesson stop as a lecture. Returns where the lesson's next run starts, or null on failure. */
export async function openLessonAsLecture(from: LessonResumePoint): Promise<{ readonly further: LessonResumePoint | null } | null> {
  const { lesson, stop } = from;
  const last = lastLessonStopInRun(lesson, stop);
  const opened = await openLessonRun(lesson, last);
  if (!opened.ok) return null;
  const presented = { session: useRunState.getState().run!.session, lessonId: lesson.id, stop };
  writeLocalJson(PRESENTED_RUNS_KEY, [...readPresentedRuns(), presented].slice(-MAX_PRESENTED_RUNS));
  await requestOrShowError('Could not present the lesson', async () => {
    await loadCodeForText(lessonRunScenarios(lesson));
    for (const bookmark of lessonToBookmarks(lesson, stop).bookmarks)
      await engine.request('put-bookmark', { bookmark: { branch: FIRST_BRANCH, ...bookmark } });
  });
  return { further: continuationAfter(lesson, last) };
}

/** Reopens the stored run that precedes this lesson stop, including the user's actions. Recreates the run if it is not stored. */
export async function reopenPreviousLessonRun({ lesson, stop }: LessonResumePoint, id: string): Promise<boolean> {
  const stored = useRunState.getState().run?.storage.kind === 'indexeddb';
  const runs = stored ? await engine.request('runs').catch(() => []) : [];
  if (!runs.some((r) => r.id === id)) return (await openLessonAsLecture({ lesson, stop: stop - 1 })) !== null;
  return (await openStoredRun(id, lesson.title, { forLesson: true })).ok;
}

const FIRST_BRANCH = 1;
