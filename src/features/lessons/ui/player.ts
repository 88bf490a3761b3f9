// The lesson under way: which stop, where its run stands, and the way on. The run is the engine's; here is only what is asked of it:
//   goOn → (back to the stop) → acts of the next stop → run-until its condition, at the lesson's pace → there
//   goOn → a stop that begins a run of its own: opened there
//   goOn → a way that is more than acts and one condition: made as a whole, gone back, and played
// The way is judged from where it began, not from where the run stands: skipped, stopped and gone on with, or asked for twice, it ends at the
// same moment. The student may act at any stop. Then the run is no longer the lesson's, and is begun anew from the lesson's own text.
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
  /** opening: the run is made · there: at the stop · running: on the way to the next · strayed: something else stopped it on the way. */
  readonly phase: 'opening' | 'there' | 'running' | 'strayed';
}

const CANNOT_GO_ON = 'The lesson could not go on';

export const useLesson = create<LessonState>()(asItWasLeft);
// After the page is loaded again the lesson is where it was.
useLesson.subscribe(({ stop, phase, place, left }) => {
  const { run } = useRunState.getState();
  useChoices.setState((c) => {
    c.lessonAt = { stop, place, left };
    // And after other runs were opened meanwhile.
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
 * Each way on is numbered: one that was overtaken by another says nothing any more. `skips`: gone at once. `speed`: the person's own, to be had
 * again after the lesson. `scenario`: what led to the stop reached last.
 */
const way = { number: 0, skips: false, speed: 0, scenario: '' };

// Left: by its button, or since another run was opened.
useChoices.subscribe((now, before) => {
  if (now.lesson !== '' || before.lesson === '') return;
  way.number++;
  if (way.speed > 0) void setSpeed(way.speed);
  way.speed = 0;
});

/** What led to the stop that was reached last, as it was written then. */
export const scenarioShown = (): string => way.scenario;

/** Opens the lesson at a stop: its run is executed up to there at once. */
export const openStop = async (lesson: Lesson, stop: number): Promise<boolean> => (await tryStop(lesson, stop)).ok;

/** The same; where it was not opened, with the reason, or '' where something newer has overtaken it. */
export async function tryStop(lesson: Lesson, stop: number): Promise<Opened> {
  const number = ++way.number;
  const before = useLesson.getState();
  useLesson.setState({ stop, phase: 'opening' });
  // The text may be changed while the run is being made.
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

/** The lesson’s run, executed up to a stop. It replaces the lesson’s previous run, unless the user has changed that run. */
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
    // The text that is being written stays beside its lesson.
    if (c.drawer !== 'writing') c.drawer = null;
  });
  readOnPhone();
}

/** Back to the lesson where it was left, in its own run; where that is gone, in a new one. */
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

/** From the stop to the next; after a stop on the way, the rest of it. */
export async function goOn(lesson: Lesson): Promise<void> {
  const { stop, phase, left } = useLesson.getState();
  if (phase === 'opening' || phase === 'running') return; // pressed twice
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

/** The rest of the way to the next stop, at once. */
export async function skipAhead(lesson: Lesson): Promise<void> {
  const { stop } = useLesson.getState();
  if (lesson.stops[stop + 1]?.script !== undefined) return void (await openStop(lesson, stop + 1));
  way.skips = true;
  const { left } = useLesson.getState();
  // Null while the lesson's own acts are being made: the way that follows them is skipped then.
  if (left !== null) await travel(lesson, left);
}

// Does at the stop what the lesson does there. Where the way begins, or null where it does not.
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

// The whole way is made first, so that it is known where it ends.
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
  // Reached by a run in which the person had a hand, the next stop's text would not be true of it.
  if (reply?.reached === true && !isOther(left)) arrive(lesson, stop + 1, { ...left, event: reply.event });
  else useLesson.setState({ phase: 'strayed' });
}

/** To the moment of the stop. Where the run is no longer the lesson's, or has left the stop, it is made anew. */
export async function backToStop(lesson: Lesson): Promise<boolean> {
  const { stop, place, left } = useLesson.getState();
  if (place === null || left !== null || isOther(place)) return openStop(lesson, stop);
  if (useRunState.getState().playing || (await here())?.event !== place.event) await seek(place.event);
  return true;
}

/** Whether the run is no longer that of the place: another was opened, or the person has acted or undone since. */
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

/** From the first stop, with no answers. */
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

/** Where the run stands, by the engine's own word: the frame on the screen may be older. Null: the engine has died. */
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
