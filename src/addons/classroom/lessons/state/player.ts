// The lesson player tracks the student's position and drives the engine, which owns the run. To leave a stop, it recreates the run up to
// the next stop and rewinds it, so the steps in between are the author's, whatever the student did at the stop.
import { create } from 'zustand';
import type { EventNumber } from '../../../../base/index.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { editItem, findItem, watchItems } from '../../../../ui/state/content/item-access.ts';
import { openStoredRun, type OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import type { StepTarget } from '../../../../ui/state/playback/sequence-guide.ts';
import { moveInSequence } from '../../../../ui/state/playback/step-playback.ts';
import { findFinishingStop, turnOf, type Lesson } from '../model/lesson.ts';
import { findBuiltInLesson } from '../model/index.ts';
import { requestOrShowError, seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { selectPhoneLessonTab, selectPhoneTab, useUiState } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import type { LessonPosition, RunPosition } from '../../../../ui/state/persistence/preferences.ts';
import { openLessonRun, parseUserLesson, getLessonStopScenario } from './parse-user-lesson.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { requestLessonFocus } from '../../../../ui/kit/focus.ts';
import {
  EMPTY_LESSON_PROGRESS,
  findReopenedStop,
  findResumeStop,
  hasSkippedTo,
  isAwaitingAnswer,
  withLessonAnswer,
  withLessonStopReached,
} from './progress.ts';
import { frameSource, latestSimFrame } from '../../../../ui/state/engine/frame-source.ts';
import { useLessonQuestion } from '../../../../ui/state/lecture/open-question.ts';
import { choosePassageSteps } from '../model/passage-steps.ts';
import { describeStopQuestion } from './lesson-sequence.ts';
import { compareStepPositions, LAST_STEP_INDEX, positionOf } from '../../../../core/view/board/step.ts';
import { runTransition } from '../../../../ui/state/playback/transitions.ts';
import { chooseSpeed, selectedSpeed, type SpeedChoice } from '../../../../ui/state/playback/speed.ts';
import { playUntil } from '../../../../ui/state/playback/playback.ts';
import { displayedPositionOf } from '../../../../core/view/board/sequence.ts';
import { fetchRunPosition, hasRunChangedSince, identityOf } from './run-position.ts';
import type { LessonState, Passage } from './lesson-state.ts';
import { lessonProgressOf, saveProgress } from './stored-progress.ts';
import { discardRun, recordScratchRun } from '../../../../ui/state/runs/discard-run.ts';
import { isLecturePart } from '../../../../ui/state/lecture/stored-lectures.ts';
import { editCopy, findCopy, listWorkOn } from '../../../../ui/state/documents/copies.ts';

const AT_STOP = { passage: null, step: 0, hasNewAnswer: false, isJustFinished: false } as const;
/** A stretch of this many events without a step plays at the lesson's speed. */
const MIN_PLAYED_EVENTS = 200;

const isLoading = (phase: LessonState['phase']): boolean => phase === 'opening' || phase === 'leaving';

/**
 * `number` identifies the latest move, so that older ones can abort. `speed` is the user's playback speed, which is restored after the
 * lesson. `scenario` leads to the last stop reached. `preview` is the number of the editor's latest move, which is not stored as the
 * student's position.
 */
const transition = { number: 0, preview: -1, speed: null as SpeedChoice | null, scenario: '' };

export const useLesson = create<LessonState>()(restoreLessonState);
// Persist the lesson position across page reloads.
useLesson.subscribe(({ stop, phase, place, left }) => {
  const { run } = useRunState.getState();
  const { lesson, embed } = useUiState.getState();
  const at = { stop, place, left };
  useUiState.setState({ lessonAt: at });
  // Also store the current stop and run per lesson, so that they are kept when the user opens other runs.
  if (
    lesson !== '' &&
    !embed &&
    transition.preview !== transition.number &&
    !isLoading(phase) &&
    place !== null &&
    run?.session === place.session
  )
    editItem('position', lesson, () => ({ run: run.id, at }));
});

// This module may load before the user's lessons and progress, so restore the lesson state when they arrive.
useUserLessons.subscribe((now, before) => {
  if (now.loaded && !before.loaded && useUiState.getState().lesson !== '') useLesson.setState(restoreLessonState());
});

function restoreLessonState(): LessonState {
  const { lesson: id, lessonAt } = useUiState.getState();
  const lesson = findLessonById(id);
  if (lesson === null) return { stop: 0, phase: 'opening', place: null, left: null, ...AT_STOP };
  return toLessonState(lesson, lessonAt ?? { stop: lessonProgressOf(id).stop, place: null, left: null });
}

function toLessonState(lesson: Lesson, { stop, place, left }: LessonPosition): LessonState {
  return { stop: Math.min(stop, lesson.stops.length - 1), phase: left === null ? 'there' : 'running', place, left, ...AT_STOP };
}

export function findLessonById(id: string): Lesson | null {
  return findBuiltInLesson(id) ?? parseUserLesson(id)?.lesson ?? null;
}

// Clean up when the lesson closes, either by its button or because another run was opened.
useUiState.subscribe((now, before) => {
  if (now.lesson !== '' || before.lesson === '') return;
  transition.number++;
  if (transition.speed !== null) void chooseSpeed(transition.speed);
  transition.speed = null;
});

useLesson.subscribe(updateViews);
useUiState.subscribe((now, before) => {
  if (now.lesson !== before.lesson || now.lecture !== before.lecture || now.embed !== before.embed) updateViews();
});
useRunState.subscribe((now, before) => now.run !== before.run && updateViews());
useUserLessons.subscribe(updateViews);
watchItems('progress', updateViews);
updateViews();

// This does not wait for the lesson's panel, because the board would show the answer in the meantime.
function updateViews(): void {
  const { lesson: id, lecture, embed, hidesBallots: hid } = useUiState.getState();
  const lesson = lecture === 'off' && !embed ? findLessonById(id) : null;
  const state = useLesson.getState();
  const isAsking = lesson !== null && isAwaitingAnswer(lesson, lessonProgressOf(id), state.stop);
  useLessonQuestion.setState({ question: isAsking ? describeStopQuestion(lesson.stops[state.stop]!) : null });
  if (hid !== (lesson?.hidesBallots === true)) useUiState.setState({ hidesBallots: !hid });
}

/** Whether the student has changed the lesson's run. */
export function isOnOwnRun({ phase, place, left }: LessonState): boolean {
  const expected = left ?? place;
  return !isLoading(phase) && expected !== null && hasRunChangedSince(expected);
}

/** Scenario text of the most recently reached stop. Later edits to the lesson do not change it. */
export const lastLessonStopScenario = (): string => transition.scenario;

/** Opens the lesson at a stop, executing its run up to that stop without animation. */
export const openLessonStop = async (lesson: Lesson, stop: number): Promise<boolean> => (await tryOpenLessonStop(lesson, stop)).ok;

/** Like `openLessonStop`, but returns the error on failure. The error is '' if a newer request superseded this one. */
export const tryOpenLessonStop = (lesson: Lesson, stop: number, { isPreview = false } = {}): Promise<OpenRunResult> =>
  runTransition(() => frameSource.holdDuring(() => loadStop(lesson, stop, isPreview)));

/**
 * Resumes the lesson, unless the link names a stop. A teacher's link may start a lesson at a later stop, which counts as reached. Returning
 * to a search result's address does not count.
 */
export async function openLinkedLessonStop(lesson: Lesson, linkedStop: number | undefined): Promise<void> {
  // An embedded page looks the same for everyone.
  if (linkedStop === undefined && !useUiState.getState().embed) return resumeLesson(lesson);
  const stop = Math.min(linkedStop ?? 0, lesson.stops.length - 1);
  const hasSkipped = hasSkippedTo(lessonProgressOf(lesson.id), findItem('position', lesson.id)?.at.stop ?? 0);
  const isOpen = await openLessonStop(lesson, stop);
  if (isOpen && !hasSkipped) saveProgress(lesson, withLessonStopReached(lesson, lessonProgressOf(lesson.id), stop));
}

async function loadStop(lesson: Lesson, stop: number, isPreview: boolean): Promise<OpenRunResult> {
  const number = ++transition.number;
  if (isPreview) transition.preview = number;
  const before = useLesson.getState();
  const isJump = useUiState.getState().lesson !== lesson.id || stop !== before.stop + 1;
  useLesson.setState({ stop, phase: 'opening', ...AT_STOP });
  // Read the scenario first, because the lesson text may be edited while the run is being created.
  const scenario = getLessonStopScenario(lesson, stop);
  const opened = await makeRun(lesson, stop);
  if (number !== transition.number) return { ok: false, error: '' };
  if (!opened.ok) {
    useLesson.setState(before);
    return opened;
  }
  showLesson(lesson, isPreview);
  const place = await fetchRunPosition();
  if (place !== null && number === transition.number) await showBoardStep(lesson, stop, place);
  if (number === transition.number) arriveAtStop(lesson, stop, place, { scenario, isJump });
  return opened;
}

async function showBoardStep(lesson: Lesson, stop: number, { event }: RunPosition): Promise<void> {
  const step = lesson.stops[stop]?.boardStep;
  if (step !== undefined) await moveInSequence({ ...step, event });
}

/** Opens the lesson's run, executed up to a stop. Replaces the lesson's previous run unless the user has changed it. */
async function makeRun(lesson: Lesson, stop: number): Promise<OpenRunResult> {
  const { run } = useRunState.getState();
  const isInLesson = run !== null && useUiState.getState().lesson === lesson.id;
  const opened = await openLessonRun(lesson, stop, !isInLesson || run.session !== useLesson.getState().place?.session);
  // Delete the previous run, or each stop would add an entry to the list of stored runs.
  if (opened.ok && isInLesson && findCopy(run.id)?.maker === 'lesson') void discardRun(run.id);
  return opened;
}

/**
 * Lets the continuation of a read-only old run take its place, so that the student can do the stop's task. Between two stops, it counts
 * as the student's own run.
 */
export function adoptContinuedRun(original: RunViewModel): void {
  const { phase, place } = useLesson.getState();
  transition.number++;
  // The original keeps any work that the student has done so far.
  recordScratchRun('lesson');
  void discardRun(original.id);
  if (phase !== 'there' || place === null) return;
  useLesson.setState({ place: { ...identityOf(useRunState.getState().run)!, event: place.event, isContinued: true }, passage: null });
}

function showLesson(lesson: Lesson, isPreview = false): void {
  transition.speed ??= selectedSpeed();
  requestLessonFocus();
  // Keep the editor drawer open next to its lesson, and any drawer that the user has opened while the preview was loading.
  useUiState.setState(({ drawer }) => ({ lesson: lesson.id, drawer: isPreview || drawer === 'writing' ? drawer : null }));
  selectPhoneLessonTab();
}

/** Resumes the lesson where the student left it: in its stored run, or else in a new one. */
export const resumeLesson = (lesson: Lesson): Promise<void> => runTransition(() => reopenLessonRun(lesson));

async function reopenLessonRun(lesson: Lesson): Promise<void> {
  const stored = findItem('position', lesson.id);
  const stop = findResumeStop(lesson, lessonProgressOf(lesson.id), stored);
  // The lesson would add its inputs to a part of a lecture.
  const canResume =
    stored?.at.stop === stop &&
    !isLecturePart(stored.run) &&
    (await engine.request('runs').catch(() => [])).some(({ id }) => id === stored.run);
  const isOpen = canResume && (await openStoredRun(stored.run, lesson.title, { forLesson: true })).ok;
  const { run } = useRunState.getState();
  // A run that another tab has open is read-only, which is of use only if it has the student's own actions.
  if (!isOpen || (run?.readOnly === true && listWorkOn(run).length === 0)) return void (await openLessonStop(lesson, stop));
  transition.number++;
  showLesson(lesson);
  useLesson.setState(toLessonState(lesson, stored.at));
  const { place, left } = stored.at;
  const now = await fetchRunPosition();
  if (left !== null || place === null || now === null || hasRunChangedSince(place) || place.isContinued) return;
  if (now.event !== place.event) await seekToEvent(place.event);
  await showBoardStep(lesson, stored.at.stop, place);
}

/** Does what Next, Back or a marker of the step bar does in the lesson's sequence. Resolves to false at a stop. */
export async function moveInLesson(lesson: Lesson, to: StepTarget): Promise<boolean> {
  const { stop, phase, passage, step } = useLesson.getState();
  if (isLoading(phase)) return false;
  const isJustCompleted = passage?.from === stop - 1 && passage.steps.length > 0;
  const previous =
    phase === 'running'
      ? { event: stop, index: Math.max(0, step - 1) }
      : { event: stop - 1, index: isJustCompleted ? passage.steps.length : 0 };
  const target = to === 'next' ? { event: stop, index: step + 1 } : to === 'previous' ? previous : to;
  if (target.event < 0) return false;
  if (target.index > 0) await (passage?.from === target.event ? showPassageStep(lesson, passage, target.index) : leaveStop(lesson));
  else if (passage?.from === target.event - 1) await completePassage(lesson, passage);
  else await openLessonStop(lesson, target.event);
  return useLesson.getState().phase === 'running';
}

/** Runs the clock up to the next stop, and keeps the step bar at the step that was passed last. */
export async function playInLesson(lesson: Lesson): Promise<void> {
  const { phase, passage: known } = useLesson.getState();
  if ((phase !== 'running' || known === null) && !(await moveInLesson(lesson, 'next'))) return;
  const { passage } = useLesson.getState();
  if (passage === null) return;
  const { number } = transition;
  // The stop's own state may answer its question, so it must not appear before the stop does.
  const end = { event: passage.endEvent - 1, index: LAST_STEP_INDEX };
  if (latestSimFrame()!.event >= end.event) return completePassage(lesson, passage);
  const unsubscribe = frameSource.onFrame(({ frame, playing }) => {
    if (number !== transition.number || hasRunChangedSince(passage.start)) return unsubscribe();
    const position = displayedPositionOf(frame);
    const step = passage.steps.filter((marker) => compareStepPositions(marker, position) <= 0).length;
    if (step !== useLesson.getState().step) useLesson.setState({ step });
    if (!playing && frame.event === end.event) void completePassage(lesson, passage);
  });
  await playUntil(end);
}

async function leaveStop(lesson: Lesson): Promise<void> {
  const { stop, place } = useLesson.getState();
  const next = lesson.stops[stop + 1];
  const progress = lessonProgressOf(lesson.id);
  useLesson.setState({ hasNewAnswer: false });
  if (stop === findFinishingStop(lesson, stop) && hasSkippedTo(progress, stop)) return offerSkippedStops(lesson);
  if (next === undefined || (stop === findFinishingStop(lesson, stop) && !progress.done)) return finishLesson(lesson);
  if (next.scenario !== undefined || place === null) return void (await openLessonStop(lesson, stop + 1));
  const passage = await runTransition(() => frameSource.holdDuring(() => loadPassage(lesson, place.event)));
  if (passage !== null) await showPassageStep(lesson, passage, 1);
}

async function finishLesson(lesson: Lesson): Promise<void> {
  const progress = lessonProgressOf(lesson.id);
  const reopened = findReopenedStop(lesson, progress);
  if (reopened === undefined) {
    useLesson.setState({ isJustFinished: true });
    saveProgress(lesson, { ...progress, done: true });
  } else if (await openLessonStop(lesson, reopened))
    showNotice({ id: 'skipped-steps', title: `Step ${reopened + 1} has an open question`, text: 'Answer it to finish the lesson.' });
}

function offerSkippedStops(lesson: Lesson): void {
  const { stop } = lessonProgressOf(lesson.id);
  const action = { label: `Go to step ${stop + 1}`, run: () => void openLessonStop(lesson, stop) };
  showNotice({ id: 'skipped-steps', title: 'You skipped some steps', text: 'Go through them to finish the lesson.', action });
}

/** Creates the run up to the next stop, and rewinds it to the current one. Returns null on failure, or if a newer move has started. */
async function loadPassage(lesson: Lesson, event: EventNumber): Promise<Passage | null> {
  const before = useLesson.getState();
  const number = ++transition.number;
  useLesson.setState({ phase: 'leaving' });
  const end = (await makeRun(lesson, before.stop + 1)).ok ? await fetchRunPosition() : null;
  const steps = end && (await engine.request('steps-between', { from: event + 1, to: end.event }).catch(() => []));
  // If the next stop is at the same event, the event's last step could answer its question.
  const start = (end?.event === event && lesson.stops[before.stop]!.boardStep) || { index: LAST_STEP_INDEX };
  if (end !== null && number === transition.number) await moveInSequence({ ...start, event });
  if (number !== transition.number) return null;
  if (end === null || steps === null) {
    useLesson.setState(before);
    return null;
  }
  const shownSteps = lesson.skipsSteps ? [] : choosePassageSteps(steps, lesson.hidesBallots === true);
  return { from: before.stop, steps: shownSteps, start: { ...end, event }, endEvent: end.event };
}

async function showPassageStep(lesson: Lesson, passage: Passage, step: number): Promise<void> {
  const { from, steps, start, endEvent } = passage;
  const number = ++transition.number;
  const marker = steps[step - 1];
  const remaining = endEvent - (steps.at(-1) ?? start).event;
  const isPlayed = !lesson.skipsSteps && step === steps.length + 1 && remaining >= (steps.length === 0 ? 1 : MIN_PLAYED_EVENTS);
  if (marker === undefined && !isPlayed) return completePassage(lesson, passage);
  useLesson.setState({ stop: from, phase: 'running', place: start, left: start, passage, step });
  selectPhoneTab('log');
  if (marker !== undefined) return void (await moveInSequence(positionOf(marker)));
  const speed = lesson.stops[from + 1]?.speed ?? lesson.speed;
  const play = () => engine.request('run-until', { condition: `event ${endEvent}`, speed });
  const selected = selectedSpeed();
  const reply = await requestOrShowError('The lesson could not continue', play);
  if (useRunState.getState().speed === speed) useRunState.setState(selected);
  if (reply?.reached === true && number === transition.number && !hasRunChangedSince(start)) await completePassage(lesson, passage);
}

async function completePassage(lesson: Lesson, passage: Passage): Promise<void> {
  const { from, start, endEvent } = passage;
  transition.number++;
  useLesson.setState({ passage });
  requestLessonFocus();
  // The stop's question must hide its answer before the stop's frame arrives.
  arriveAtStop(lesson, Math.min(from + 1, lesson.stops.length - 1), { ...start, event: endEvent });
  await moveInSequence({ ...(lesson.stops[from + 1]?.boardStep ?? { index: LAST_STEP_INDEX }), event: endEvent });
}

export function answerLessonQuestion(lesson: Lesson, option: number): void {
  const { stop } = useLesson.getState();
  useLesson.setState({ hasNewAnswer: true });
  saveProgress(lesson, withLessonAnswer(lessonProgressOf(lesson.id), stop, option));
  const current = lesson.stops[stop];
  // Immediate feedback is in the lesson's panel, and a turn needs the board.
  if (current?.question?.answered !== 'as-it-happens') selectPhoneLessonTab();
  else if (turnOf(current) !== null && !isOnOwnRun(useLesson.getState())) selectPhoneTab('log');
  else void leaveStop(lesson);
}

/** Moves on after the student has reached a turn's goal. The lesson repeats that action, so a run with no other change is not kept. */
export async function completeLessonTurn(lesson: Lesson): Promise<void> {
  const { phase, place } = useLesson.getState();
  if (phase !== 'there' || place === null) return;
  const [run, expected] = [useRunState.getState().run!, { ...place, acts: place.acts + 1 }];
  useLesson.setState({ place: expected });
  const { actions } = run.work;
  if (actions !== undefined && !hasRunChangedSince(expected)) editCopy(run.id, ({ start }) => (start.work['actions'] = actions));
  await leaveStop(lesson);
}

/** Restarts the lesson from its first stop and clears the student's answers. */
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
  showNotice({ id: `answers:${lesson.id}`, title: 'Your answers were cleared', text, action: { label: 'Undo', run: undo } });
}

function arriveAtStop(
  lesson: Lesson,
  stop: number,
  place: RunPosition | null,
  { scenario = getLessonStopScenario(lesson, stop), isJump = false } = {},
): void {
  transition.scenario = scenario;
  useLesson.setState({ stop, phase: 'there', place, left: null, step: 0, hasNewAnswer: false, isJustFinished: false });
  selectPhoneLessonTab();
  const progress = lessonProgressOf(lesson.id);
  const isInOrder = !isJump && stop === progress.stop + 1;
  const isAuthorPreview = useUiState.getState().drawer === 'writing';
  saveProgress(lesson, isInOrder || isAuthorPreview ? withLessonStopReached(lesson, progress, stop) : progress);
}
