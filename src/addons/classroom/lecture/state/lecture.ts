// Lecture mode. One key goes through the run's steps, and at a bookmark with a question it first reveals the answer. Loaded when a lecture
// starts.
import { create } from 'zustand';
import { sameJson } from '../../../../base/index.ts';
import { isPlainRun } from '../../../../core/history/lecture.ts';
import type { BookmarkLocation } from '../../../../core/history/run-annotations.ts';
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { currentBranchOf, findUpcomingStop, lectureOf } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { continueIn, enqueueMove, moveBackward, moveForward, type Continuation } from '../../../../ui/state/lecture/continuation.ts';
import { openPart } from '../../../../ui/state/lecture/lecture-parts.ts';
import { getOpenPart, useOpenLecture } from '../../../../ui/state/lecture/open-lecture.ts';
import { findAdjacentPart } from '../../../../ui/state/lecture/show-part.ts';
import { storeLectureEnd } from '../../../../ui/state/lecture/store-lecture-end.ts';
import type { OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import { useAnnouncements } from '../../../../ui/state/page/announcements.ts';
import { dismissNotice, showNotice } from '../../../../ui/state/page/notices.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { getCurrentBookmark } from '../../../../ui/state/lecture/open-question.ts';
import { frameSource, latestSimFrame } from '../../../../ui/state/engine/frame-source.ts';
import { useSequenceGuide, type StepTarget } from '../../../../ui/state/playback/sequence-guide.ts';
import { goToBookmark, moveInSequence } from '../../../../ui/state/playback/step-playback.ts';
import { leaveLesson, selectPhoneLessonTab, useUiState } from '../../../../ui/state/ui-state.ts';
import type { LessonPlace, PresentedRun } from './lesson-lecture.ts';
import { goToProjectedPlace, type ProjectedPlace } from './projected-place.ts';
import { afterTransitions } from '../../../../ui/state/playback/transitions.ts';
import { askProjectorToWait, closeProjector, connectProjector, markProjectorOpening } from './projector.ts';
import { finishMotion } from '../../../../ui/state/playback/step-motion.ts';
import { pausePlayback } from '../../../../ui/state/playback/playback.ts';
import { closeCaptionEditor } from '../../../../ui/state/lecture/lecture-mode.ts';
import { displayedPositionOf, toStopPosition } from '../../../../core/view/board/sequence.ts';
import { respondToBookmark, useGivenResponses } from '../../../../ui/state/lecture/responses.ts';

/** A move that skipped steps or changed the branch. Back reverses it as a whole. */
interface Jump {
  readonly from: BookmarkLocation;
  readonly to: BookmarkLocation;
}

export interface LectureState {
  /** Start time in ms since the Unix epoch. */
  readonly startedAt: number;
  /** True until the first step is shown. The step at which the teacher has left the run could answer a question. */
  readonly isStarting: boolean;
  /** The jumps within the open run. */
  readonly jumps: readonly Jump[];
  /** The runs of lessons that this presentation has shown. */
  readonly lessonRuns: readonly PresentedRun[];
}

const INITIAL_LECTURE_STATE: LectureState = { startedAt: 0, isStarting: false, jumps: [], lessonRuns: [] };

export const useLecture = create<LectureState>()(() => INITIAL_LECTURE_STATE);

const watch = { stop: (): void => undefined };

/** Aborted when the presentation ends, which cancels the preparation of a lesson's run. */
let presentation = new AbortController();

/** `opened` is the projector window, or null if there is none or the browser blocked it. */
export async function startLecture(where: 'two' | 'one', opened: Window | null): Promise<void> {
  const { lecture } = useUiState.getState();
  if (where === 'two') markProjectorOpening(opened);
  else closeProjector();
  if (lecture === 'off') initLecture({ isStarting: true });
  useUiState.setState({ lecture: where === 'two' ? 'desk' : 'hall', drawer: null });
  closeCaptionEditor();
  selectPhoneLessonTab();
  if (lecture !== 'off') return;
  const { signal } = presentation;
  await enqueueMove(() => showBeginning(signal));
  // After Cancel, `isStarting` may already belong to the next presentation.
  if (!signal.aborted) useLecture.setState({ isStarting: false });
}

/** A lecture begins at the start of its first part, like its slides. A plain run begins at the playhead. */
async function showBeginning(signal: AbortSignal): Promise<boolean> {
  useGivenResponses.setState({}, true);
  await pausePlayback();
  const { run } = useRunState.getState();
  if (signal.aborted || run === null) return false;
  const lesson = useUiState.getState().lesson !== '' && run.bookmarks.length === 0;
  const stop = lesson ? (await import('./lesson-lecture.ts')).getActiveLessonStop() : null;
  if (stop !== null) await presentLesson(stop, signal);
  else if (getOpenPart() !== null) await continueIn({ open: () => openPart(0) }, 'start');
  else if (!isPlainRun(lectureOf(run))) await continueIn({ open: () => Promise.resolve({ ok: true }) }, 'start');
  finishMotion();
  return true;
}

/** The lesson stays open if the user cancels before its run is replaced. */
async function presentLesson(place: LessonPlace, signal: AbortSignal): Promise<void> {
  const isOpened = await continueIn({ open: () => openLessonStop(place, signal) }, 'start');
  if (isOpened || !signal.aborted) leaveLesson();
}

/** Opens the run that presents a lesson's stop, with a bookmark for each of its stops. */
async function openLessonStop(place: LessonPlace, signal = presentation.signal): Promise<OpenRunResult> {
  const opened = await (await import('./lesson-lecture.ts')).openPresentedStop(place, useLecture.getState().lessonRuns, signal);
  if (opened === null) return { ok: false, error: 'The lesson’s run was not opened.' };
  addLessonRun(opened);
  return { ok: true };
}

const addLessonRun = (run: PresentedRun): void =>
  useLecture.setState(({ lessonRuns }) => ({ lessonRuns: [...lessonRuns.filter(({ session }) => session !== run.session), run] }));

/** Returns the run that follows (1) or precedes (-1) the open one in the presented lecture or lesson. */
export function findContinuation(direction: 1 | -1): Continuation | null {
  const presented = useLecture.getState().lessonRuns.find(({ session }) => session === useRunState.getState().run?.session);
  if (presented === undefined || getOpenPart() !== null) return findAdjacentPart(direction);
  const { lesson, first, last } = presented;
  const stop = direction === 1 ? last + 1 : first - 1;
  const title = lesson.stops[stop]?.title;
  return title === undefined ? null : { label: `Step ${stop + 1} of the lesson`, title, open: () => openLessonStop({ lesson, stop }) };
}

/**
 * Connects to a projector window, either newly opened or left open across a reload of this page. The window keeps its picture until this
 * page has started and has returned to `place`.
 */
export async function attachProjectorWindow(window: Window, place: ProjectedPlace | null): Promise<void> {
  askProjectorToWait(window);
  const attach = async (): Promise<boolean> => {
    if (window.closed) return false;
    const hasReloaded = useUiState.getState().lecture === 'off';
    if (hasReloaded) initLecture();
    useUiState.setState({ lecture: 'desk' });
    if (hasReloaded) await goToProjectedPlace(place);
    connectProjector(window);
    return true;
  };
  await afterTransitions(() => enqueueMove(attach));
}

export function endLecture(): void {
  presentation.abort();
  closeProjector();
  watch.stop();
  useLecture.setState(INITIAL_LECTURE_STATE);
  useSequenceGuide.setState({ guide: null });
  useUiState.setState({ lecture: 'off' });
}

/** Also continues a lecture after a reload, and in the projector window after the presenter window has closed. */
export function initLecture({ isStarting = false } = {}): void {
  presentation = new AbortController();
  // Earlier announcements may have private notes.
  useAnnouncements.setState({ said: [] });
  useLecture.setState({ ...INITIAL_LECTURE_STATE, isStarting, startedAt: Date.now() });
  watch.stop();
  const unsubscribers = [
    frameSource.onFrame(updateGuide),
    useLecture.subscribe(updateGuide),
    useOpenLecture.subscribe(updateGuide),
    useRunState.subscribe(({ run, held }, before) => {
      if (run !== before.run) updateGuide();
      if (run !== before.run) protectLecture();
      if (run?.session === before.run?.session) return;
      useLecture.setState({ jumps: [] });
      if (held === undefined) void recognizeLessonRun();
    }),
  ];
  watch.stop = () => unsubscribers.forEach((stop) => stop());
  updateGuide();
  protectLecture();
  void recognizeLessonRun();
}

/** A lesson that is about to be presented gets a run of its own. */
function protectLecture(): void {
  const { run } = useRunState.getState();
  if (run !== null && useUiState.getState().lesson === '' && !isPlainRun(lectureOf(run))) storeLectureEnd();
}

/** Next and Back stay available beyond the run's steps if the lecture continues on another branch or in another run. */
function updateGuide(): void {
  const hasNext = findContinuation(1) !== null || findUpcomingBookmark() !== undefined;
  const hasPrevious = findContinuation(-1) !== null;
  useSequenceGuide.setState({ guide: { move: moveInLecture, ...(hasNext && { hasNext }), ...(hasPrevious && { hasPrevious }) } });
}

/** If the open run belongs to a lesson presented earlier, the presentation continues with that lesson's other runs. */
async function recognizeLessonRun(): Promise<void> {
  const { run } = useRunState.getState();
  if (run === null || run.bookmarks.length === 0) return;
  const presented = await (await import('./lesson-lecture.ts')).findPresentedRun(run);
  if (presented !== null && useUiState.getState().lecture !== 'off') addLessonRun(presented);
}

export function findUpcomingBookmark(): BookmarkViewModel | undefined {
  const { run } = useRunState.getState();
  const frame = latestSimFrame();
  return run === null || frame === null ? undefined : findUpcomingStop(run, frame);
}

const moveInLecture = (to: StepTarget): Promise<boolean> =>
  enqueueMove(() => (to === 'next' ? advance() : to === 'previous' ? goBack() : moveInSequence(to)));

async function advance(): Promise<boolean> {
  const next = findContinuation(1);
  // The end of a detour leads to the lecture's next step in this run.
  const hasBookmark = findUpcomingBookmark() !== undefined;
  if ((await moveForward(hasBookmark ? null : next)) || (hasBookmark && (await jumpToNextBookmark()))) return true;
  if (next === null) showNotice({ id: 'key', title: 'That was the last step', text: 'Page Up goes back.' });
  return false;
}

/** Skips the steps before the next bookmark or run, and leaves an open question unanswered. */
export function skipToNextBookmark(): Promise<boolean> {
  return enqueueMove(jumpToNextBookmark);
}

async function jumpToNextBookmark(): Promise<boolean> {
  const next = findUpcomingBookmark();
  if (next === undefined) {
    const continuation = findContinuation(1);
    return continuation !== null && continueIn(continuation, 'start');
  }
  const from = locatePlayhead();
  await goToBookmark(next);
  useLecture.setState(({ jumps }) => ({ jumps: [...jumps, { from, to: locatePlayhead() }] }));
  return true;
}

function locatePlayhead(): BookmarkLocation {
  const frame = latestSimFrame()!;
  return { branch: currentBranchOf(useRunState.getState().run!), ...toStopPosition(displayedPositionOf(frame)) };
}

async function goBack(): Promise<boolean> {
  dismissNotice('key');
  const current = getCurrentBookmark();
  if (current?.response !== undefined) {
    respondToBookmark(current.bookmark, undefined);
    return true;
  }
  const { jumps } = useLecture.getState();
  const jump = jumps.at(-1);
  if (jump === undefined || !sameJson(jump.to, locatePlayhead())) return moveBackward(findContinuation(-1));
  await goToBookmark(jump.from);
  useLecture.setState({ jumps: jumps.slice(0, -1) });
  return true;
}
