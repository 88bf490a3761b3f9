// Lesson player: tracks the current lesson step and drives the engine, which owns the run. `advanceLesson` either applies the next step's
// inputs and plays until its condition holds, opens the next step directly if it starts a new run, or executes the step's script, rewinds
// and plays it. The condition is evaluated from the start of the transition, not from the playhead, so a skipped, resumed or repeated
// transition ends at the same event. If the student changes the run at a step, the run is recreated from the lesson text.
import { create } from 'zustand';
import { FIRST_BRANCH_NAME } from '../../../core/history/run.ts';
import type { Lesson } from '../model/lesson.ts';
import { LESSONS } from '../model/index.ts';
import { requestOrShowError, seekToEvent, setSpeed, type OpenRunResult } from '../../../ui/state/actions.ts';
import { selectPhoneLessonTab, useUiState } from '../../../ui/state/ui-state.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import type { LessonProgress } from '../../../ui/state/content/content-items.ts';
import type { LessonPosition, RunPosition } from '../../../ui/state/preferences.ts';
import { openStoredRun } from '../../../ui/state/run-files.ts';
import { openLessonRun } from './lesson-engine.ts';
import { useUserLessons } from './user-lessons.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { parseUserLesson, getLessonStopScenario } from './parse-user-lesson.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { requestLessonFocus } from '../../../ui/kit/guide-focus.ts';
import { EMPTY_LESSON_PROGRESS, withLessonAnswer, withLessonStopReached } from './progress.ts';

export interface LessonState extends LessonPosition {
  /** `opening`: creating the run. `there`: at a lesson step. `running`: playing to the next step. `strayed`: interrupted. */
  readonly phase: 'opening' | 'there' | 'running' | 'strayed';
}

const ADVANCE_ERROR_TITLE = 'The lesson could not continue';

export const useLesson = create<LessonState>()(restoreLessonState);
// Persist the lesson position across page reloads.
useLesson.subscribe(({ stop, phase, place, left }) => {
  const { run } = useRunState.getState();
  useUiState.setState((c) => {
    c.lessonAt = { stop, place, left };
    // Also store the current lesson step and run per lesson, so that they are kept when the user opens other runs.
    if (c.lesson !== '' && phase !== 'opening' && place !== null && run?.session === place.session)
      c.lessonRuns[c.lesson] = { run: run.id, at: { stop, place, left } };
  });
});

// This module may load before the user's lessons and progress, so restore the lesson state when they arrive.
useUserLessons.subscribe((now, before) => {
  if (now.loaded && !before.loaded && useUiState.getState().lesson !== '') useLesson.setState(restoreLessonState());
});

function restoreLessonState(): LessonState {
  const { lesson: id, lessonAt } = useUiState.getState();
  const lesson = findLessonById(id);
  if (lesson === null) return { stop: 0, phase: 'opening', place: null, left: null };
  const { stop, place, left } = lessonAt ?? { stop: lessonProgressOf(id).stop, place: null, left: null };
  return { stop: Math.min(stop, lesson.stops.length - 1), phase: left === null ? 'there' : 'strayed', place, left };
}

export function findLessonById(id: string): Lesson | null {
  return LESSONS.find((l) => l.id === id) ?? parseUserLesson(id)?.lesson ?? null;
}
function lessonProgressOf(id: string): LessonProgress {
  return useUiState.getState().lessons[id] ?? EMPTY_LESSON_PROGRESS;
}

/**
 * `number` identifies the latest transition between lesson steps, so older ones can abort. `skips`: jump instead of playing. `speed`: the
 * user's playback speed, restored after the lesson. `scenario`: that of the last step reached.
 */
const transition = { number: 0, skips: false, speed: 0, scenario: '' };

// Clean up when the lesson closes, either by its button or because another run was opened.
useUiState.subscribe((now, before) => {
  if (now.lesson !== '' || before.lesson === '') return;
  transition.number++;
  if (transition.speed > 0) void setSpeed(transition.speed);
  transition.speed = 0;
});

/** Scenario text of the most recently reached lesson step. Later edits to the lesson do not change it. */
export const lastLessonStopScenario = (): string => transition.scenario;

/** Opens the lesson at a stop, executing its run up to that stop without animation. */
export const openLessonStop = async (lesson: Lesson, stop: number): Promise<boolean> => (await tryOpenLessonStop(lesson, stop)).ok;

/** Like `openLessonStop`, but returns the error on failure. The error is '' if a newer request superseded this one. */
export async function tryOpenLessonStop(lesson: Lesson, stop: number): Promise<OpenRunResult> {
  const number = ++transition.number;
  const before = useLesson.getState();
  useLesson.setState({ stop, phase: 'opening' });
  // Read the scenario first, because the lesson text may be edited while the run is being created.
  const scenario = getLessonStopScenario(lesson, stop);
  const opened = await makeRun(lesson, stop);
  if (number !== transition.number) return { ok: false, error: '' };
  if (!opened.ok) {
    useLesson.setState({ ...before, phase: before.phase === 'running' ? 'there' : before.phase });
    return opened;
  }
  transition.speed ||= useRunState.getState().speed;
  showLesson(lesson);
  const place = await fetchRunPosition();
  if (number === transition.number) arriveAtStop(lesson, stop, place, scenario);
  return opened;
}

/** Opens the lesson's run, executed up to a lesson step. Replaces the lesson's previous run unless the user has changed it. */
async function makeRun(lesson: Lesson, stop: number): Promise<OpenRunResult> {
  const { run } = useRunState.getState();
  const own = useUiState.getState().lesson === lesson.id && run?.title === lesson.title && !run.readOnly;
  const disposable = own && !hasUserChanges(run);
  const opened = await openLessonRun(lesson, stop, !own);
  // Delete the previous run, or each lesson step would add an entry to the list of stored runs.
  if (opened.ok && disposable) engine.request('remove-run', { run: run.id }).catch(() => undefined);
  return opened;
}

function hasUserChanges({ author, notes, bookmarks, branches }: RunViewModel): boolean {
  const { place, left } = useLesson.getState();
  const expected = left ?? place;
  const hasOwnBranch = branches.length > 1 || branches[0]?.name !== FIRST_BRANCH_NAME;
  return expected === null || hasRunChangedSince(expected) || author !== '' || notes !== '' || bookmarks.length > 0 || hasOwnBranch;
}

function showLesson(lesson: Lesson): void {
  requestLessonFocus();
  useUiState.setState((c) => {
    c.lesson = lesson.id;
    // Keep the editor drawer open next to its lesson.
    if (c.drawer !== 'writing') c.drawer = null;
  });
  selectPhoneLessonTab();
}

/** Resumes the lesson in its stored run, or in a new run if that was deleted. */
export async function resumeLesson(lesson: Lesson): Promise<void> {
  const stored = useUiState.getState().lessonRuns[lesson.id];
  const runs = stored === undefined ? [] : await engine.request('runs').catch(() => []);
  if (
    stored === undefined ||
    !runs.some((r) => r.id === stored.run) ||
    !(await openStoredRun(stored.run, lesson.title, { forLesson: true })).ok
  )
    return void (await openLessonStop(lesson, Math.min(lessonProgressOf(lesson.id).stop, lesson.stops.length - 1)));
  transition.number++;
  transition.speed ||= useRunState.getState().speed;
  showLesson(lesson);
  const { stop, place, left } = stored.at;
  useLesson.setState({ stop: Math.min(stop, lesson.stops.length - 1), place, left, phase: left === null ? 'there' : 'strayed' });
  const now = await fetchRunPosition();
  if (left === null && place !== null && now !== null && !hasRunChangedSince(place) && now.event !== place.event)
    await seekToEvent(place.event);
}

/** Advances to the next lesson stop, or resumes interrupted playback. */
export async function advanceLesson(lesson: Lesson): Promise<void> {
  const { stop, phase, left } = useLesson.getState();
  if (phase === 'opening' || phase === 'running') return; // ignore a double click
  const next = lesson.stops[stop + 1];
  if (next === undefined) return saveProgress(lesson, { ...lessonProgressOf(lesson.id), done: true });
  // Engine version 3 lacks the scenario language's `event` condition, which is needed to replay a lesson step's script.
  const cannotReplay = next.script !== undefined && useRunState.getState().earlierEngine === 3;
  if (next.scenario !== undefined || cannotReplay) return void (await openLessonStop(lesson, stop + 1));
  transition.skips = false;
  if (next.script !== undefined) return replayScript(lesson);
  const from = left !== null && !hasRunChangedSince(left) ? left : await applyStopInputs(lesson, next.acts);
  if (from !== null) await playToNextStop(lesson, from);
}

/** Jumps to the next lesson stop without playing the remaining events. */
export async function skipToNextLessonStop(lesson: Lesson): Promise<void> {
  const { stop, left } = useLesson.getState();
  if (lesson.stops[stop + 1]?.script !== undefined) return void (await openLessonStop(lesson, stop + 1));
  transition.skips = true;
  // `left`, the transition's start position, is null while the lesson's inputs are applied; the skip then takes effect later.
  if (left !== null) await playToNextStop(lesson, left);
}

// Applies inputs at the current lesson step. Returns the position where playback starts, or null on failure or cancellation.
async function applyStopInputs(lesson: Lesson, acts: Lesson['stops'][number]['acts']): Promise<RunPosition | null> {
  useLesson.setState({ phase: 'running' });
  if (!(await returnToLessonStop(lesson))) return null;
  const number = ++transition.number;
  useLesson.setState({ phase: 'running', left: null });
  const left = await requestOrShowError(ADVANCE_ERROR_TITLE, async () => {
    for (const input of acts) await engine.request('input', { input });
    return fetchRunPosition();
  });
  if (number !== transition.number) return null;
  if (left === null) useLesson.setState({ phase: 'there' });
  return left;
}

// Executes the next lesson step's scenario script to find its last event, then rewinds and plays up to that event.
async function replayScript(lesson: Lesson): Promise<void> {
  if (!(await returnToLessonStop(lesson))) return;
  const { stop, place } = useLesson.getState();
  const number = ++transition.number;
  useLesson.setState({ phase: 'opening' });
  const opened = await makeRun(lesson, stop + 1);
  const end = opened.ok ? await fetchRunPosition() : null;
  if (number !== transition.number) return;
  if (end === null || place === null) return useLesson.setState({ phase: 'there' });
  const left = { ...end, event: place.event };
  await seekToEvent(left.event);
  useLesson.setState({ place: left });
  if (number === transition.number) await playToNextStop(lesson, left, `event ${end.event}`);
}

async function playToNextStop(lesson: Lesson, left: RunPosition, to?: string): Promise<void> {
  const { stop } = useLesson.getState();
  const { until: condition, pace = lesson.pace } = lesson.stops[stop + 1]!;
  const until = to ?? condition;
  const number = ++transition.number;
  useLesson.setState({ phase: 'running', left });
  const speed = transition.skips ? null : pace;
  const { event: from } = left;
  const reply =
    until === null
      ? { reached: true, event: from }
      : await requestOrShowError(ADVANCE_ERROR_TITLE, () => engine.request('run-until', { condition: until, speed, from }));
  if (number !== transition.number) return;
  // If the user changed the run, the next lesson step's text would no longer match the run.
  if (reply?.reached === true && !hasRunChangedSince(left)) arriveAtStop(lesson, stop + 1, { ...left, event: reply.event });
  else useLesson.setState({ phase: 'strayed' });
}

/** Seeks to the current lesson step. Recreates the run if the user changed it or a transition to the next step has started. */
export async function returnToLessonStop(lesson: Lesson): Promise<boolean> {
  const { stop, place, left } = useLesson.getState();
  if (place === null || left !== null || hasRunChangedSince(place)) return openLessonStop(lesson, stop);
  if (useRunState.getState().playing || (await fetchRunPosition())?.event !== place.event) await seekToEvent(place.event);
  return true;
}

/** Whether another run or branch was opened, or the user applied or undid an input, since `place` was recorded. */
export function hasRunChangedSince(place: RunPosition): boolean {
  const now = currentRunIdentity();
  return now !== null && (now.session !== place.session || now.branch !== place.branch || now.acts !== place.acts);
}

export function answerLessonQuestion(lesson: Lesson, option: number): void {
  const { stop } = useLesson.getState();
  saveProgress(lesson, withLessonAnswer(lessonProgressOf(lesson.id), stop, option));
  if (lesson.stops[stop]?.question?.answered === 'as-it-happens') void advanceLesson(lesson);
}

/** Restarts the lesson from its first step and clears the student's answers. */
export async function restartLesson(lesson: Lesson): Promise<void> {
  if (!(await openLessonStop(lesson, 0))) return;
  const before = lessonProgressOf(lesson.id);
  saveProgress(lesson, EMPTY_LESSON_PROGRESS);
  if (Object.keys(before.answers).length === 0 && !before.done) return;
  const undo = (): void => {
    saveProgress(lesson, { ...before, answers: { ...lessonProgressOf(lesson.id).answers, ...before.answers } });
    if (useUiState.getState().lesson === lesson.id) void openLessonStop(lesson, Math.min(before.stop, lesson.stops.length - 1));
  };
  const text = `“${lesson.title}” starts from the beginning.`;
  showNotice({ id: `answers:${lesson.id}`, tone: 'info', title: 'Your answers were cleared', text, action: { label: 'Undo', run: undo } });
}

function arriveAtStop(lesson: Lesson, stop: number, place: RunPosition | null, scenario = getLessonStopScenario(lesson, stop)): void {
  transition.scenario = scenario;
  useLesson.setState({ stop, phase: 'there', place, left: null });
  selectPhoneLessonTab();
  saveProgress(lesson, withLessonStopReached(lesson, lessonProgressOf(lesson.id), stop));
}

/** Asks the engine for the position in the run, since the displayed view data may be stale. Null if the engine has crashed. */
async function fetchRunPosition(): Promise<RunPosition | null> {
  const shown = await engine.request('digest').catch(() => null);
  const run = currentRunIdentity();
  return shown === null || run === null ? null : { ...run, event: shown.event };
}

function currentRunIdentity(): Omit<RunPosition, 'event'> | null {
  const { run } = useRunState.getState();
  return run === null ? null : { session: run.session, branch: run.branches.find((b) => b.current)!.id, acts: run.acts };
}

function saveProgress(lesson: Lesson, progress: LessonProgress): void {
  useUiState.setState((c) => {
    c.lessons[lesson.id] = { ...progress, answers: { ...progress.answers } };
  });
}
