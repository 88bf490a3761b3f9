// Lesson player: tracks the current stop and drives the engine, which owns the run. `advanceLesson` does one of three things:
// - returns to the stop, applies the next stop's inputs, and runs until its condition at the lesson's pace;
// - opens the next stop directly, if that stop starts its own run;
// - for a scripted transition, executes the whole script, rewinds, and plays it.
// The condition is evaluated from the start of the transition, not from the playhead, so a skipped, resumed or repeated transition ends at
// the same event. If the student changes the run at a stop, the run is recreated from the lesson text.
import { create } from 'zustand';
import { FIRST_BRANCH_NAME } from '../../../core/history/run.ts';
import type { Lesson } from '../model/lesson.ts';
import { LESSONS } from '../model/index.ts';
import { attempt, seek, setSpeed, type Opened } from '../../../ui/state/actions.ts';
import { readOnPhone, useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import type { LessonProgress } from '../state/content-items.ts';
import type { LessonAt, Place } from '../../../ui/state/kept.ts';
import { openKept } from '../../../ui/state/files.ts';
import { openLessonRun } from '../state/lesson-engine.ts';
import { useOwnLessons } from '../state/own-lessons.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { readOwn, scenarioOf } from '../state/read-own.ts';
import type { RunFrame } from '../../../runtime/host/protocol.ts';
import { askForFocus } from './focus.ts';
import { NOTHING_YET, withAnswer, withStop } from './progress.ts';

export interface LessonState extends LessonAt {
  /**
   * `opening`: creating the run. `there`: at the stop. `running`: playing to the next stop. `strayed`: interrupted before the next stop.
   */
  readonly phase: 'opening' | 'there' | 'running' | 'strayed';
}

const CANNOT_GO_ON = 'The lesson could not go on';

export const useLesson = create<LessonState>()(asItWasLeft);
// Persist the lesson position across page reloads.
useLesson.subscribe(({ stop, phase, place, left }) => {
  const { run } = useRunState.getState();
  useChoices.setState((c) => {
    c.lessonAt = { stop, place, left };
    // Also store it per lesson, so that it survives opening other runs.
    if (c.lesson !== '' && phase !== 'opening' && place !== null && run?.session === place.session)
      c.lessonRuns[c.lesson] = { run: run.id, at: { stop, place, left } };
  });
});

// This module may load before the user's lessons and progress do.
useOwnLessons.subscribe((now, before) => {
  if (now.loaded && !before.loaded && useChoices.getState().lesson !== '') useLesson.setState(asItWasLeft());
});

function asItWasLeft(): LessonState {
  const { lesson: id, lessonAt } = useChoices.getState();
  const lesson = lessonNamed(id);
  if (lesson === null) return { stop: 0, phase: 'opening', place: null, left: null };
  const { stop, place, left } = lessonAt ?? { stop: progressOf(id).stop, place: null, left: null };
  return { stop: Math.min(stop, lesson.stops.length - 1), phase: left === null ? 'there' : 'strayed', place, left };
}

export function lessonNamed(id: string): Lesson | null {
  return LESSONS.find((l) => l.id === id) ?? readOwn(id)?.lesson ?? null;
}
export function progressOf(id: string): LessonProgress {
  return useChoices.getState().lessons[id] ?? NOTHING_YET;
}

/**
 * `number` identifies the latest transition, so that superseded transitions can abort. `skips`: jump instead of playing. `speed`: the
 * user's playback speed, restored after the lesson. `scenario`: the scenario of the last stop reached.
 */
const way = { number: 0, skips: false, speed: 0, scenario: '' };

// Clean up when the lesson closes, either by its button or because another run was opened.
useChoices.subscribe((now, before) => {
  if (now.lesson !== '' || before.lesson === '') return;
  way.number++;
  if (way.speed > 0) void setSpeed(way.speed);
  way.speed = 0;
});

/** Scenario text of the last stop reached, as it was at that time. */
export const scenarioShown = (): string => way.scenario;

/** Opens the lesson at a stop, executing its run up to that stop without animation. */
export const openStop = async (lesson: Lesson, stop: number): Promise<boolean> => (await tryStop(lesson, stop)).ok;

/** Like `openLessonStop`, but returns the error on failure. The error is '' if a newer request superseded this one. */
export async function tryStop(lesson: Lesson, stop: number): Promise<Opened> {
  const number = ++way.number;
  const before = useLesson.getState();
  useLesson.setState({ stop, phase: 'opening' });
  // The lesson text may be edited while the run is being created.
  const scenario = scenarioOf(lesson, stop);
  const opened = await makeRun(lesson, stop);
  if (number !== way.number) return { ok: false, error: '' };
  if (!opened.ok) {
    useLesson.setState({ ...before, phase: before.phase === 'running' ? 'there' : before.phase });
    return opened;
  }
  way.speed ||= useRunState.getState().speed;
  showLesson(lesson);
  const place = await here();
  if (number === way.number) arrive(lesson, stop, place, scenario);
  return opened;
}

/** Opens the lesson's run, executed up to a stop. Replaces the lesson's previous run unless the user has changed that run. */
async function makeRun(lesson: Lesson, stop: number): Promise<Opened> {
  const { run } = useRunState.getState();
  const own = useChoices.getState().lesson === lesson.id && run?.title === lesson.title && !run.readOnly;
  const disposable = own && !hasUserChanges(run);
  const opened = await openLessonRun(lesson, stop, !own);
  // Otherwise each stop would leave a run in the list.
  if (opened.ok && disposable) engine.request('remove-run', { run: run.id }).catch(() => undefined);
  return opened;
}

function hasUserChanges({ author, notes, bookmarks, branches }: RunFrame): boolean {
  const { place, left } = useLesson.getState();
  const expected = left ?? place;
  const hasOwnBranch = branches.length > 1 || branches[0]?.name !== FIRST_BRANCH_NAME;
  return expected === null || isOther(expected) || author !== '' || notes !== '' || bookmarks.length > 0 || hasOwnBranch;
}

function showLesson(lesson: Lesson): void {
  askForFocus();
  useChoices.setState((c) => {
    c.lesson = lesson.id;
    // Keep the editor drawer open next to its lesson.
    if (c.drawer !== 'writing') c.drawer = null;
  });
  readOnPhone();
}

/** Resumes the lesson in its stored run, or in a new run if that was deleted. */
export async function comeBack(lesson: Lesson): Promise<void> {
  const kept = useChoices.getState().lessonRuns[lesson.id];
  const runs = kept === undefined ? [] : await engine.request('runs').catch(() => []);
  if (kept === undefined || !runs.some((r) => r.id === kept.run) || !(await openKept(kept.run, lesson.title, { forLesson: true })).ok)
    return void (await openStop(lesson, Math.min(progressOf(lesson.id).stop, lesson.stops.length - 1)));
  way.number++;
  way.speed ||= useRunState.getState().speed;
  showLesson(lesson);
  const { stop, place, left } = kept.at;
  useLesson.setState({ stop: Math.min(stop, lesson.stops.length - 1), place, left, phase: left === null ? 'there' : 'strayed' });
  const now = await here();
  if (left === null && place !== null && now !== null && !isOther(place) && now.event !== place.event) await seek(place.event);
}

/** Advances to the next stop, or resumes an interrupted transition. */
export async function goOn(lesson: Lesson): Promise<void> {
  const { stop, phase, left } = useLesson.getState();
  if (phase === 'opening' || phase === 'running') return; // ignore a double click
  const next = lesson.stops[stop + 1];
  if (next === undefined) return finish(lesson);
  // Engine 3 lacks the `event` condition, which replaying a script needs.
  const cannotReplay = next.script !== undefined && useRunState.getState().earlierEngine === 3;
  if (next.scenario !== undefined || cannotReplay) return void (await openStop(lesson, stop + 1));
  way.skips = false;
  if (next.script !== undefined) return replay(lesson);
  const from = left !== null && !isOther(left) ? left : await leave(lesson, next.acts);
  if (from !== null) await travel(lesson, from);
}

/** Jumps to the next stop without playing the rest of the transition. */
export async function skipAhead(lesson: Lesson): Promise<void> {
  const { stop } = useLesson.getState();
  if (lesson.stops[stop + 1]?.script !== undefined) return void (await openStop(lesson, stop + 1));
  way.skips = true;
  const { left } = useLesson.getState();
  // Null while the lesson's inputs are being applied. In that case `skips` takes effect once they are done.
  if (left !== null) await travel(lesson, left);
}

// Applies the lesson's inputs at the current stop. Returns the start of the transition, or null on failure or cancellation.
async function leave(lesson: Lesson, acts: Lesson['stops'][number]['acts']): Promise<Place | null> {
  useLesson.setState({ phase: 'running' });
  if (!(await backToStop(lesson))) return null;
  const number = ++way.number;
  useLesson.setState({ phase: 'running', left: null });
  const left = await attempt(CANNOT_GO_ON, async () => {
    for (const input of acts) await engine.request('input', { input });
    return here();
  });
  if (number !== way.number) return null;
  if (left === null) useLesson.setState({ phase: 'there' });
  return left;
}

// Executes the whole script first to find its last event, then rewinds and plays it.
async function replay(lesson: Lesson): Promise<void> {
  if (!(await backToStop(lesson))) return;
  const { stop, place } = useLesson.getState();
  const number = ++way.number;
  useLesson.setState({ phase: 'opening' });
  const opened = await makeRun(lesson, stop + 1);
  const end = opened.ok ? await here() : null;
  if (number !== way.number) return;
  if (end === null || place === null) return useLesson.setState({ phase: 'there' });
  const left = { ...end, event: place.event };
  await seek(left.event);
  useLesson.setState({ place: left });
  if (number === way.number) await travel(lesson, left, `event ${end.event}`);
}

async function travel(lesson: Lesson, left: Place, to?: string): Promise<void> {
  const { stop } = useLesson.getState();
  const { until: condition, pace = lesson.pace } = lesson.stops[stop + 1]!;
  const until = to ?? condition;
  const number = ++way.number;
  useLesson.setState({ phase: 'running', left });
  const speed = way.skips ? null : pace;
  const { event: from } = left;
  const reply =
    until === null
      ? { reached: true, event: from }
      : await attempt(CANNOT_GO_ON, () => engine.request('run-until', { condition: until, speed, from }));
  if (number !== way.number) return;
  // If the user changed the run, the next stop's text would not describe it.
  if (reply?.reached === true && !isOther(left)) arrive(lesson, stop + 1, { ...left, event: reply.event });
  else useLesson.setState({ phase: 'strayed' });
}

/** Seeks to the current stop. Recreates the run if it was changed or has left the stop. */
export async function backToStop(lesson: Lesson): Promise<boolean> {
  const { stop, place, left } = useLesson.getState();
  if (place === null || left !== null || isOther(place)) return openStop(lesson, stop);
  if (useRunState.getState().playing || (await here())?.event !== place.event) await seek(place.event);
  return true;
}

/** Whether another run or branch was opened, or the user applied or undid an input, since `place` was recorded. */
export function isOther(place: Place): boolean {
  const now = runNow();
  return now !== null && (now.session !== place.session || now.branch !== place.branch || now.acts !== place.acts);
}

export function answer(lesson: Lesson, option: number): void {
  const { stop } = useLesson.getState();
  keep(lesson, withAnswer(progressOf(lesson.id), stop, option));
  if (lesson.stops[stop]?.question?.answered === 'as-it-happens') void goOn(lesson);
}

function finish(lesson: Lesson): void {
  keep(lesson, { ...progressOf(lesson.id), done: true });
}

/** Restarts the lesson from the first stop and clears its answers. */
export async function takeAgain(lesson: Lesson): Promise<void> {
  if (!(await openStop(lesson, 0))) return;
  const before = progressOf(lesson.id);
  keep(lesson, NOTHING_YET);
  if (Object.keys(before.answers).length === 0 && !before.done) return;
  const undo = (): void => {
    keep(lesson, { ...before, answers: { ...progressOf(lesson.id).answers, ...before.answers } });
    if (useChoices.getState().lesson === lesson.id) void openStop(lesson, Math.min(before.stop, lesson.stops.length - 1));
  };
  const text = `“${lesson.title}” starts from the beginning.`;
  showNotice({ id: `answers:${lesson.id}`, tone: 'info', title: 'Your answers were cleared', text, action: { label: 'Undo', run: undo } });
}

function arrive(lesson: Lesson, stop: number, place: Place | null, scenario = scenarioOf(lesson, stop)): void {
  way.scenario = scenario;
  useLesson.setState({ stop, phase: 'there', place, left: null });
  readOnPhone();
  keep(lesson, withStop(lesson, progressOf(lesson.id), stop));
}

/** Asks the engine for the current position, since the displayed frame may be stale. Null if the engine has crashed. */
async function here(): Promise<Place | null> {
  const shown = await engine.request('digest').catch(() => null);
  const run = runNow();
  return shown === null || run === null ? null : { ...run, event: shown.event };
}

function runNow(): Omit<Place, 'event'> | null {
  const { run } = useRunState.getState();
  return run === null ? null : { session: run.session, branch: run.branches.find((b) => b.current)!.id, acts: run.acts };
}

function keep(lesson: Lesson, progress: LessonProgress): void {
  useChoices.setState((c) => {
    c.lessons[lesson.id] = { ...progress, answers: { ...progress.answers } };
  });
}
