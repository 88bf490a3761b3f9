// Moves through a run's sequence of steps and stops, one at a time.
import { create } from 'zustand';
import type { BookmarkLocation } from '../../../core/history/run-annotations.ts';
import { isPlayedLogDiagram } from '../../../core/sim/config/directed-run.ts';
import type { Violation } from '../../../core/sim/types.ts';
import { positionOfStop, sequenceAround } from '../../../core/view/board/sequence.ts';
import { LAST_STEP_INDEX, positionOf } from '../../../core/view/board/step.ts';
import { requestOrShowError, seekToBranchTip, seekToEvent, switchBranch } from '../controls/actions.ts';
import {
  currentBranchOf,
  findAdjacentBookmark,
  findUpcomingStop,
  lectureOf,
  bookmarksOnBranchPath,
  isOnCurrentBranchPath,
} from '../lecture/bookmark-queries.ts';
import { engine } from '../engine/engine-client.ts';
import { frameSource, latestSimFrame } from '../engine/frame-source.ts';
import { showNotice, dismissNotice } from '../page/notices.ts';
import { revealAnswer } from '../lecture/open-question.ts';
import { showChapterReply } from '../controls/scripts.ts';
import { scopeToRun } from '../runs/run-scope.ts';
import { useRunState } from '../engine/run-state.ts';
import { useSequenceGuide, type StepTarget } from './sequence-guide.ts';
import { afterTransitions } from './transitions.ts';
import { pausePlayback } from './playback.ts';
import { isFollowingSelection, leadsToOtherPart } from '../lecture/lecture-mode.ts';
import { findFollowingChapter, openChapterScenario } from './chapter-scenarios.ts';
import { offerToContinueOldRun, OLD_RUN_END_TITLE } from '../runs/old-run.ts';
import { showsPlainState } from '../../../core/history/step-position.ts';

/** `hasControls` is true while the page shows the step controls, so that the arrow keys move by steps. */
export const useStepPlayback = create<{ readonly hasControls: boolean }>()(() => ({ hasControls: false }));

/** Whether the step's rule is shown as pseudocode. The rule stays open from step to step, and closes when another run opens. */
export const usePseudocodeVisibility = create<{ readonly isShown: boolean }>()(() => ({ isShown: false }));
scopeToRun(() => usePseudocodeVisibility.setState({ isShown: false }));

export const togglePseudocode = (): void => usePseudocodeVisibility.setState(({ isShown }) => ({ isShown: !isShown }));

let lastMove = Promise.resolve(true);

/**
 * Moves to the adjacent step or stop, or to a position, without asking the guide. Resolves to false if there is none.
 * At an open question, 'next' reveals the answer instead.
 */
export async function moveInSequence(to: StepTarget): Promise<boolean> {
  // Each move starts from the frame that the previous one produced, so that fast presses cannot pass a stop.
  lastMove = lastMove.then(async () => (to === 'next' && revealAnswer()) || moveToTarget(to));
  return lastMove;
}

/** A stop that comes before the adjacent step takes precedence. */
async function moveToTarget(to: StepTarget): Promise<boolean> {
  const { run, playing } = useRunState.getState();
  if (typeof to !== 'string' || run === null || run.bookmarks.length === 0) return moveTo(to);
  if (playing) await pausePlayback(); // The frames of a fast run list no steps.
  const frame = latestSimFrame();
  if (frame === null) return moveTo(to);
  if (isFollowingSelection({ run, frame })) {
    const bookmark = to === 'next' ? findUpcomingStop(run, frame) : findAdjacentBookmark(run, frame, -1);
    if (bookmark !== undefined && !isOnCurrentBranchPath(run, bookmark)) await goToBookmark(bookmark, lectureOf(run).branch);
    if (bookmark !== undefined) return moveTo(positionOfStop(bookmark));
    if (to === 'next' && useSequenceGuide.getState().guide === null) notifyLectureEnd();
    return false;
  }
  const { earlier, later } = sequenceAround(frame, bookmarksOnBranchPath(run));
  const item = to === 'next' ? later[0] : earlier.at(-1);
  return moveTo(item?.step === null ? positionOf(item) : to);
}

export function notifyLectureEnd(): void {
  if (offerToContinueOldRun('End of the lecture')) return;
  showNotice({
    id: 'lecture-end',
    title: 'End of the lecture',
    text: 'Try your own action.',
    action: { label: 'Continue the run', run: () => void moveTo('next') },
  });
}

async function moveTo(to: StepTarget): Promise<boolean> {
  const story = latestSimFrame()?.board?.story;
  const reply = await requestOrShowError('Could not show that step', () => engine.request('show-step', { to }), 'info');
  if (reply?.chapter !== undefined) showChapterReply(reply.chapter, story);
  if (to !== 'next' || reply?.moved !== false) return reply?.moved === true;
  const chapter = findFollowingChapter();
  if (chapter !== undefined) return openChapterScenario(chapter, { paused: true });
  if (useSequenceGuide.getState().guide === null) offerToContinueOldRun(OLD_RUN_END_TITLE);
  return false;
}

/** Does what Next, Back or a marker of the step bar does. Resolves to false if there is nowhere to go. */
export function showStep(to: StepTarget): Promise<boolean> {
  dismissNotice('forked');
  dismissNotice('lecture-end');
  return afterTransitions(() => (useSequenceGuide.getState().guide?.move ?? moveUnguided)(to));
}

async function moveUnguided(to: StepTarget): Promise<boolean> {
  if (!leadsToOtherPart(1) && !leadsToOtherPart(-1)) return moveInSequence(to);
  return (await import('../lecture/show-part.ts')).moveThroughParts(to);
}

/** Moves to a bookmark. It switches to `branch` if that is given, and otherwise only if the current branch lacks the bookmark. */
export async function goToBookmark(location: BookmarkLocation, branch?: number): Promise<void> {
  const { run } = useRunState.getState();
  const { event } = location;
  // A seek would keep a selected substep of the event.
  const shown = latestSimFrame()?.board?.step;
  const isPlain = showsPlainState(location) && (shown?.substep === undefined || shown.event !== event);
  const move = async (): Promise<void> => void (await (isPlain ? seekToEvent(event) : moveTo(positionOfStop(location))));
  if (run === null || (branch === undefined ? isOnCurrentBranchPath(run, location) : branch === currentBranchOf(run))) return move();
  // A switch shows the end of the branch, which could answer a question. So would a motion from there, which the seek prevents.
  await frameSource.holdDuring(async () => {
    await switchBranch(branch ?? location.branch);
    await seekToEvent(event);
    await move();
  });
}

/** Goes to the branch's latest event. In a played diagram, the board goes on to the summary, which follows the last arrow. */
export async function goToEnd(): Promise<void> {
  const frame = latestSimFrame();
  if (frame?.board === undefined || !isPlayedLogDiagram(frame.config)) return seekToBranchTip();
  await requestOrShowError('Could not show that step', () => engine.request('show-step', { to: 'last' }), 'info');
}

export function goToViolation({ event }: Violation): Promise<boolean> {
  return moveInSequence({ event: event + 1, index: LAST_STEP_INDEX });
}
