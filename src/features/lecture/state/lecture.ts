// Lecture mode. One key reveals the pending answer or shows the next step, and another restores the previous view exactly. Loaded when a
// lecture starts.
import { create } from 'zustand';
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { requestOrShowError, pausePlayback } from '../../../ui/state/actions.ts';
import { goToBookmark } from '../../../ui/state/go-to-bookmark.ts';
import { leaveLesson, selectPhoneLessonTab, useUiState, type UiState } from '../../../ui/state/ui-state.ts';
import {
  LOADING_AUDIENCE_CONTENT,
  buildAudienceContent,
  findNextLectureStep,
  findCurrentLectureStep,
  lectureStepKey,
  EMPTY_AUDIENCE_CONTENT,
  type AudienceContent,
} from './cues.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import type { LessonResumePoint } from './lesson-lecture.ts';
import { frameSource, latestSimFrame, virtualNow } from '../../../ui/state/frame-source.ts';
import { closeProjector, connectProjector, markProjectorOpening } from './projector.ts';
import { dismissNotice, showNotice, useRunState, reportDisplayError } from '../../../ui/state/run-state.ts';
import { showStep, stopStepPlayback } from '../../../ui/state/step-playback.ts';

/** Snapshot of the view before the lecture advances, restored when the lecturer goes back. */
interface LectureSnapshot extends Pick<UiState, 'selection' | 'logFirst'>, Pick<LectureState, 'revealed' | 'cueBranch' | 'continuation'> {
  readonly run: string;
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

export interface LectureState {
  /** Start time in ms since the Unix epoch. */
  readonly startedAt: number;
  /** Branch whose lecture steps are presented, even if the lecturer has since forked another branch. */
  readonly cueBranch: number | null;
  /** Keys of the lecture steps whose answers have been revealed. */
  readonly revealed: readonly string[];
  readonly history: readonly LectureSnapshot[];
  /** The lesson step that starts the presented lesson's next simulation run, or null. */
  readonly continuation: LessonResumePoint | null;
  /** True while another run of the lesson is being opened. */
  readonly opening: boolean;
}

const INITIAL_LECTURE_STATE: LectureState = {
  startedAt: 0,
  cueBranch: null,
  revealed: [],
  history: [],
  continuation: null,
  opening: false,
};

export const useLecture = create<LectureState>()(() => INITIAL_LECTURE_STATE);

/** Content shown to the audience, computed from this window's lecture or received from the presenter window. */
export const useAudienceContent = create<AudienceContent>()(() => EMPTY_AUDIENCE_CONTENT);

const watch = { stop: (): void => undefined };

/** `opened` is the projector window, or null if there is none or the browser blocked it. */
export async function startLecture(where: 'two' | 'one', opened: Window | null): Promise<void> {
  const { lecture } = useUiState.getState();
  if (where === 'two') markProjectorOpening(opened);
  else closeProjector();
  if (lecture === 'off') initLecture();
  useUiState.setState({ lecture: where === 'two' ? 'desk' : 'hall', drawer: null });
  selectPhoneLessonTab();
  if (lecture === 'off') await enqueueStep(showFirstCue);
}

async function showFirstCue(): Promise<void> {
  await pausePlayback();
  if (useUiState.getState().lesson !== '' && useRunState.getState().run?.bookmarks.length === 0) {
    const open = (await import('./lesson-lecture.ts')).getActiveLessonStop();
    if (open !== null) return presentLessonRun(open).then(leaveLesson); // The bookmarks now hold the lesson's steps.
  }
  const first = firstCue();
  if (first !== undefined) await showCue(first);
}

function firstCue(): BookmarkViewModel | undefined {
  const { run } = useRunState.getState();
  return run === null ? undefined : findNextLectureStep(run, -1, null);
}

/** Opens one simulation run of a lesson as a lecture, with one lecture step per lesson step, and shows the first step. */
const presentLessonRun = (lesson: LessonResumePoint, left: readonly LectureSnapshot[] = []): Promise<void> =>
  withAudienceHidden(async () => {
    const given = await (await import('./lesson-lecture.ts')).openLessonAsLecture(lesson);
    if (given === null) return;
    useLecture.setState({ continuation: given.further, revealed: [], history: left });
    // The run opens at its last event, so jump to the first lecture step without adding to the navigation history.
    const first = firstCue();
    if (first !== undefined) await goToBookmark(first);
  });

/** Hides the cluster diagram from the audience while a run opens at its last event, which would reveal the answers. */
async function withAudienceHidden(open: () => Promise<void>): Promise<void> {
  useLecture.setState({ opening: true });
  await open().finally(() => useLecture.setState({ opening: false }));
}

/** Connects to a projector window, either newly opened or left open across a reload of this page. */
export function attachProjectorWindow(window: Window): void {
  if (useUiState.getState().lecture === 'off') initLecture();
  useUiState.setState({ lecture: 'desk' });
  connectProjector(window, useAudienceContent.getState, (changed) => useAudienceContent.subscribe(changed));
}

/** Continues the lecture in the projector window, with its own engine, after the presenter window has closed. */
export function resumeLectureInProjector(revealed: boolean): void {
  initLecture();
  const { run, frame } = useRunState.getState();
  const cue = run === null || frame === null ? undefined : findCurrentLectureStep(run, frame.event);
  if (revealed && cue !== undefined) useLecture.setState({ revealed: [lectureStepKey(cue)] });
}

export function endLecture(): void {
  closeProjector();
  stopStepPlayback();
  watch.stop();
  useLecture.setState(INITIAL_LECTURE_STATE);
  useUiState.setState({ lecture: 'off' });
}

function initLecture(): void {
  const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id ?? null;
  useLecture.setState({ ...INITIAL_LECTURE_STATE, startedAt: Date.now(), cueBranch: branch });
  watch.stop();
  const updateAudienceView = (): void => {
    const { run } = useRunState.getState();
    const frame = latestSimFrame();
    const { opening, revealed } = useLecture.getState();
    const view = opening
      ? LOADING_AUDIENCE_CONTENT
      : run === null || frame === null
        ? EMPTY_AUDIENCE_CONTENT
        : buildAudienceContent(run, frame.event, revealed);
    if (JSON.stringify(view) !== JSON.stringify(useAudienceContent.getState())) useAudienceContent.setState(view, true);
  };
  const unsubscribers = [
    frameSource.onFrame(updateAudienceView),
    useLecture.subscribe(updateAudienceView),
    useRunState.subscribe((now, before) => now.run !== before.run && updateAudienceView()),
    useRunState.subscribe(({ run }, before) => {
      if (run?.session === before.run?.session) return;
      // Reset progress if the lecture steps differ. Identical steps mean that the same run was reopened in another window.
      const same = JSON.stringify(run?.bookmarks) === JSON.stringify(before.run?.bookmarks);
      useLecture.setState({
        cueBranch: run?.branches.find((b) => b.current)?.id ?? null,
        ...(same ? {} : { revealed: [], history: [], continuation: null }),
      });
      void restoreContinuation();
    }),
  ];
  watch.stop = () => unsubscribers.forEach((stop) => stop());
  updateAudienceView();
  void restoreContinuation();
}

/** If the open run belongs to a lesson presented earlier, restores the lesson step at which the lecture continues. */
async function restoreContinuation(): Promise<void> {
  const { run } = useRunState.getState();
  if (run === null || run.bookmarks.length === 0 || useLecture.getState().opening) return;
  const further = (await import('./lesson-lecture.ts')).findLessonResumePoint(run);
  if (useRunState.getState().run?.session === run.session && useLecture.getState().continuation === null)
    useLecture.setState({ continuation: further });
}

const stepQueue = { last: Promise.resolve(), waiting: 0 };
/** Maximum number of queued lecture navigation commands. Further key presses are dropped. */
const MAX_QUEUED_STEPS = 3;

/** Serializes navigation steps, so that each starts after the previous one has finished or failed. */
function enqueueStep(step: () => Promise<void>): Promise<void> {
  if (stepQueue.waiting >= MAX_QUEUED_STEPS) return stepQueue.last;
  stepQueue.waiting++;
  stepQueue.last = stepQueue.last
    .then(step)
    .catch(reportDisplayError)
    .finally(() => stepQueue.waiting--);
  return stepQueue.last;
}

/** A run without bookmarks needs no preparation: the lecture follows its steps. */
const isPresentedBySteps = (): boolean => useRunState.getState().run?.bookmarks.length === 0;

/** Reveals the answer to the current question or, if none is pending, shows the next lecture step. */
export const advanceLecture = (): Promise<void> =>
  enqueueStep(async () => {
    const { due, next } = getLectureStepStatus();
    if (due !== undefined) return revealNow(due);
    if (next !== undefined) return showCue(next);
    const { continuation: further } = useLecture.getState();
    if (further !== null) return presentLessonRun(further, historyWithCurrentView());
    const hasMoved = isPresentedBySteps() && (await showStep('next'));
    if (!hasMoved)
      showNotice({
        id: 'key',
        tone: 'info',
        title: `That was the last ${isPresentedBySteps() ? 'step' : 'bookmark'}`,
        text: 'Page Up goes back.',
      });
  });

/** Shows the next lecture step without revealing the current question's answer. */
export const skipToNextLectureStep = (): Promise<void> =>
  enqueueStep(async () => {
    const { next } = getLectureStepStatus();
    if (next !== undefined) await showCue(next);
  });

export const revealLectureAnswer = (): Promise<void> =>
  enqueueStep(async () => {
    const { due } = getLectureStepStatus();
    if (due !== undefined) revealNow(due);
  });

/** Undoes the last forward navigation, or goes to the previous lecture step if the navigation history is empty. */
export const stepLectureBack = (): Promise<void> =>
  enqueueStep(async () => {
    dismissNotice('key');
    if (isPresentedBySteps()) return void (await showStep('previous'));
    const { history: left, continuation: further } = useLecture.getState();
    const view = left.at(-1);
    if (view === undefined) {
      const { run } = useRunState.getState();
      const frame = latestSimFrame();
      const before = run === null || frame === null ? undefined : findCurrentLectureStep(run, frame.event - 1);
      if (before !== undefined) await goToBookmark(before);
      return;
    }
    const { continuation: after } = view;
    if (after === null || after === further) return restoreSnapshot(view, left.slice(0, -1));
    // The view to restore belongs to the lesson's previous simulation run, so reopen that run first.
    await withAudienceHidden(async () => {
      const { reopenPreviousLessonRun } = await import('./lesson-lecture.ts');
      if (await reopenPreviousLessonRun(after, view.run)) await restoreSnapshot(view, left.slice(0, -1));
    });
  });

async function restoreSnapshot(view: LectureSnapshot, history: readonly LectureSnapshot[]): Promise<void> {
  const { branch, event, at, revealed, cueBranch, continuation, selection, logFirst } = view;
  useLecture.setState({ history, revealed, cueBranch, continuation });
  await requestOrShowError('That view cannot be shown again', async () => {
    if (useRunState.getState().run?.branches.find((b) => b.current)?.id !== branch) await engine.request('switch-branch', { branch });
    await engine.request('seek', { event, at });
  });
  useUiState.setState({ selection, logFirst });
}

interface CueStatus {
  /** The current lecture step, if its answer has not been revealed yet. */
  readonly due: BookmarkViewModel | undefined;
  readonly next: BookmarkViewModel | undefined;
}

/** Returns the current lecture step (if its answer is still hidden) and the next step. */
export function getLectureStepStatus(event = latestSimFrame()?.event, { revealed, cueBranch: planned } = useLecture.getState()): CueStatus {
  const { run } = useRunState.getState();
  if (run === null || event === undefined) return { due: undefined, next: undefined };
  const cue = findCurrentLectureStep(run, event);
  const due = cue?.question !== undefined && !revealed.includes(lectureStepKey(cue)) ? cue : undefined;
  return { due, next: findNextLectureStep(run, event, planned) };
}

function revealNow(cue: BookmarkViewModel): void {
  pushHistory();
  useLecture.setState(({ revealed }) => ({ revealed: [...revealed, lectureStepKey(cue)] }));
}

async function showCue(cue: BookmarkViewModel): Promise<void> {
  pushHistory();
  await goToBookmark(cue);
}

const pushHistory = (): void => useLecture.setState({ history: historyWithCurrentView() });

function historyWithCurrentView(): readonly LectureSnapshot[] {
  const { history, revealed, cueBranch, continuation } = useLecture.getState();
  const frame = latestSimFrame();
  const { run } = useRunState.getState();
  if (frame === null || run === null) return history;
  const branch = run.branches.find((b) => b.current)!.id;
  const { selection, logFirst } = useUiState.getState();
  const at = Math.floor(virtualNow());
  return [...history, { run: run.id, branch, event: frame.event, at, revealed, cueBranch, continuation, selection, logFirst }];
}
