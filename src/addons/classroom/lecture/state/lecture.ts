// Lecture mode. One key goes through the run's steps, and at a bookmark with a question it first reveals the answer. Loaded when a lecture
// starts.
import { create } from 'zustand';
import type { BookmarkLocation } from '../../../../core/history/run-annotations.ts';
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { bookmarksOnBranchPath, currentBranchOf, findUpcomingStop, lectureOf } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { reportDisplayError } from '../../../../ui/state/page/error-reports.ts';
import { dismissNotice, showNotice } from '../../../../ui/state/page/notices.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { getCurrentBookmark, respondToBookmark, revealAnswer, useBookmarkResponses } from '../../../../ui/state/lecture/open-question.ts';
import { frameSource, latestSimFrame } from '../../../../ui/state/engine/frame-source.ts';
import { useSequenceGuide, type StepTarget } from '../../../../ui/state/playback/sequence-guide.ts';
import { goToBookmark, moveInSequence } from '../../../../ui/state/playback/step-playback.ts';
import { leaveLesson, selectPhoneLessonTab, useUiState } from '../../../../ui/state/ui-state.ts';
import type { LessonResumePoint } from './lesson-lecture.ts';
import { goToProjectedPlace, type ProjectedPlace } from './projected-place.ts';
import { afterTransitions } from '../../../../ui/state/playback/transitions.ts';
import { askProjectorToWait, closeProjector, connectProjector, markProjectorOpening, useAudience } from './projector.ts';
import { pausePlayback } from '../../../../ui/state/playback/playback.ts';
import { closeCaptionEditor } from '../../../../ui/state/lecture/lecture-mode.ts';
import { displayedPositionOf, toStopPosition } from '../../../../core/view/board/sequence.ts';

/** A move that skipped steps or changed the branch or the run. Back reverses it as a whole. */
interface Jump {
  readonly from: BookmarkLocation & Pick<LectureState, 'continuation'> & { readonly run: string };
  readonly to: BookmarkLocation;
}

export interface LectureState {
  /** Start time in ms since the Unix epoch. */
  readonly startedAt: number;
  readonly jumps: readonly Jump[];
  /** The stop that starts the presented lesson's next simulation run, or null. */
  readonly continuation: LessonResumePoint | null;
}

const INITIAL_LECTURE_STATE: LectureState = { startedAt: 0, jumps: [], continuation: null };

export const useLecture = create<LectureState>()(() => INITIAL_LECTURE_STATE);

const watch = { stop: (): void => undefined };

/** `opened` is the projector window, or null if there is none or the browser blocked it. */
export async function startLecture(where: 'two' | 'one', opened: Window | null): Promise<void> {
  const { lecture } = useUiState.getState();
  if (where === 'two') markProjectorOpening(opened);
  else closeProjector();
  if (lecture === 'off') initLecture();
  useUiState.setState({ lecture: where === 'two' ? 'desk' : 'hall', drawer: null });
  closeCaptionEditor();
  selectPhoneLessonTab();
  if (lecture === 'off') await enqueueMove(showBeginning);
}

/** A prepared lecture begins at its first bookmark. Any other run begins there or at the playhead, whichever is earlier. */
async function showBeginning(): Promise<boolean> {
  useBookmarkResponses.setState({}, true);
  await pausePlayback();
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return false;
  const lesson = useUiState.getState().lesson !== '' && run.bookmarks.length === 0;
  const stop = lesson ? (await import('./lesson-lecture.ts')).getActiveLessonStop() : null;
  const { branch, stops } = lectureOf(run);
  const [first] = stops;
  if (stop !== null) await presentLessonRun(stop).then(leaveLesson);
  else if (first !== undefined && (run.lecture !== undefined || first.event <= frame.event)) await goToBookmark(first, branch);
  return true;
}

/** Opens one simulation run of a lesson, with a bookmark for each stop, and shows the first. */
const presentLessonRun = (lesson: LessonResumePoint): Promise<void> =>
  withAudienceHidden(async () => {
    const given = await (await import('./lesson-lecture.ts')).openLessonAsLecture(lesson);
    if (given === null) return;
    useLecture.setState({ continuation: given.further });
    const [first] = bookmarksOnBranchPath(useRunState.getState().run!);
    if (first !== undefined) await goToBookmark(first);
  });

async function withAudienceHidden(open: () => Promise<void>): Promise<void> {
  useAudience.setState({ isBlank: true });
  await open().finally(() => useAudience.setState({ isBlank: false }));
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
  closeProjector();
  watch.stop();
  useLecture.setState(INITIAL_LECTURE_STATE);
  useSequenceGuide.setState({ guide: null });
  useUiState.setState({ lecture: 'off' });
}

/** Also continues a lecture in the projector window after the presenter window has closed. */
export function initLecture(): void {
  useLecture.setState({ ...INITIAL_LECTURE_STATE, startedAt: Date.now() });
  watch.stop();
  const unsubscribers = [
    frameSource.onFrame(updateGuide),
    useLecture.subscribe(updateGuide),
    useRunState.subscribe(({ run }, before) => {
      if (run !== before.run) updateGuide();
      if (run?.session === before.run?.session) return;
      // Identical bookmarks mean that the same run was reopened in another window.
      const continues = useAudience.getState().isBlank || JSON.stringify(run?.bookmarks) === JSON.stringify(before.run?.bookmarks);
      if (!continues) useLecture.setState({ jumps: [], continuation: null });
      void restoreContinuation();
    }),
  ];
  watch.stop = () => unsubscribers.forEach((stop) => stop());
  updateGuide();
  void restoreContinuation();
}

/** Next stays available beyond the last step if the lecture continues on another branch or in another run. */
function updateGuide(): void {
  const hasMore = useLecture.getState().continuation !== null || findUpcomingBookmark() !== undefined;
  useSequenceGuide.setState({ guide: { move: moveInLecture, ...(hasMore && { hasNext: true }) } });
}

/** If the open run belongs to a lesson presented earlier, restores the stop at which the lecture continues. */
async function restoreContinuation(): Promise<void> {
  const { run } = useRunState.getState();
  if (run === null || run.bookmarks.length === 0 || useAudience.getState().isBlank) return;
  const further = (await import('./lesson-lecture.ts')).findLessonResumePoint(run);
  if (useRunState.getState().run?.session === run.session && useLecture.getState().continuation === null)
    useLecture.setState({ continuation: further });
}

export function findUpcomingBookmark(): BookmarkViewModel | undefined {
  const { run } = useRunState.getState();
  const frame = latestSimFrame();
  return run === null || frame === null ? undefined : findUpcomingStop(run, frame);
}

let lastMove = Promise.resolve(true);

/** Serializes moves, so that each starts after the previous one has finished or failed. */
function enqueueMove(move: () => Promise<boolean>): Promise<boolean> {
  lastMove = lastMove.then(move).catch((error: unknown) => (reportDisplayError(error), false));
  return lastMove;
}

const moveInLecture = (to: StepTarget): Promise<boolean> =>
  enqueueMove(() => (to === 'next' ? advance() : to === 'previous' ? goBack() : moveInSequence(to)));

async function advance(): Promise<boolean> {
  if (revealAnswer()) return true;
  // A lesson's run ends at its last stop, although the cluster could go on.
  const hasRunEnded = useLecture.getState().continuation !== null && findUpcomingBookmark() === undefined;
  if ((!hasRunEnded && (await moveInSequence('next'))) || (await jumpToNextBookmark())) return true;
  showNotice({ id: 'key', title: 'That was the last step', text: 'Page Up goes back.' });
  return false;
}

/** Skips the steps before the next bookmark, and leaves an open question unanswered. */
export function skipToNextBookmark(): Promise<boolean> {
  return enqueueMove(jumpToNextBookmark);
}

async function jumpToNextBookmark(): Promise<boolean> {
  const next = findUpcomingBookmark();
  const { continuation, jumps } = useLecture.getState();
  if (next === undefined && continuation === null) return false;
  const from = { ...locatePlayhead(), run: useRunState.getState().run!.id, continuation };
  await (next === undefined ? presentLessonRun(continuation!) : goToBookmark(next));
  useLecture.setState({ jumps: [...jumps, { from, to: locatePlayhead() }] });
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
  const { jumps, continuation } = useLecture.getState();
  const jump = jumps.at(-1);
  if (jump === undefined || JSON.stringify(jump.to) !== JSON.stringify(locatePlayhead())) return moveInSequence('previous');
  const { from } = jump;
  if (from.continuation === null || from.continuation === continuation) await goToBookmark(from);
  else
    await withAudienceHidden(async () => {
      const { reopenPreviousLessonRun } = await import('./lesson-lecture.ts');
      if (await reopenPreviousLessonRun(from.continuation!, from.run)) await goToBookmark(from);
    });
  useLecture.setState({ jumps: jumps.slice(0, -1), continuation: from.continuation });
  return true;
}
