// The way back after the user has left a story, a lesson, an assignment, a lecture, a recorded run or a table of runs.
import { create } from 'zustand';
import { branchPathOf } from '../../../core/history/lecture.ts';
import type { BookmarkLocation, BranchPoint } from '../../../core/history/run-annotations.ts';
import { LAST_STEP_INDEX } from '../../../core/view/board/step.ts';
import { MIN_STORY_NODES } from '../../../core/view/board/story-frame.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { assignedBookmark, currentBranchOf, isOnCurrentBranchPath, lectureOf } from '../lecture/bookmark-queries.ts';
import { scopeToRun } from './run-scope.ts';
import { selectOriginalRun, useRunState, type RunState } from '../engine/run-state.ts';
import { continueStory, restartStory } from '../controls/scripts.ts';
import { useSequenceGuide, type Detour } from '../playback/sequence-guide.ts';
import { hasTooFewNodes } from '../playback/story-hint.ts';
import { goToBookmark } from '../playback/step-playback.ts';
import { useUiState } from '../ui-state.ts';

/** The end of the run as it was opened from a file, a link or a web page. */
let recordedEnd: BranchPoint | null = null;
scopeToRun(() => (recordedEnd = null));

export function rememberRecordedEnd(end?: BranchPoint): void {
  const { run } = useRunState.getState();
  recordedEnd = end ?? (run && { branch: currentBranchOf(run), event: run.tipEvent });
}

const useOfferedWayBack = create<{ readonly offered: Detour | undefined }>()(() => ({ offered: undefined }));
scopeToRun(() => useOfferedWayBack.setState({ offered: undefined }));

/** Offers the way back to the place that has opened the run, for as long as that run is open. */
export const offerWayBack = (offered: Detour): void => useOfferedWayBack.setState({ offered });

export function useDetour(): Detour | undefined {
  const state = useRunState();
  const { guide } = useSequenceGuide();
  const { offered } = useOfferedWayBack();
  const isInLesson = useUiState((ui) => ui.lesson !== '');
  const { run, frame } = state;
  if (run === null || frame === null) return undefined;
  if (isInLesson) return guide?.detour;
  const openOriginal = selectOriginalRun(state)?.open;
  if (openOriginal !== undefined) return { from: 'original run', goBack: () => Promise.resolve(openOriginal()) };
  const assignment = assignedBookmark(run);
  if (assignment !== undefined)
    return isOnCurrentBranchPath(run, assignment) ? undefined : { from: 'assignment', goBack: () => goToBookmark(assignment) };
  const lectureDetour = findLectureDetour(run, frame);
  if (lectureDetour !== undefined || lectureOf(run).end !== undefined) return lectureDetour;
  if (frame.board?.story === undefined) return offered ?? findRecordingDetour(run);
  return guide === null ? findStoryDetour(state, frame) : undefined;
}

function findLectureDetour(run: RunViewModel, frame: Frame): Detour | undefined {
  const { branch, stops, isSelection, end } = lectureOf(run);
  const hasWholeLecture = end === undefined ? branch === currentBranchOf(run) : isOnCurrentBranchPath(run, end);
  if (hasWholeLecture && frame.event <= (end?.event ?? Infinity)) return undefined;
  const reached = stops.filter((stop) => isOnCurrentBranchPath(run, stop));
  const isForkInLecture = !hasWholeLecture && (!isSelection || (run.lecture === 'steps' && reached.length > 0));
  const target = isForkInLecture ? findFork(run, branch) : isSelection ? (reached.at(-1) ?? stops[0]!) : lastStepOf(run, end!);
  return { from: 'lecture', goBack: () => goToBookmark(target, branch) };
}

/** A lecture that ends where its scenario opens has only the scenario's caption. */
const lastStepOf = (run: RunViewModel, end: BranchPoint): BookmarkLocation =>
  end.event === run.introduction?.event ? end : { ...end, step: LAST_STEP_INDEX };

function findRecordingDetour(run: RunViewModel): Detour | undefined {
  const end = recordedEnd;
  if (end === null || !run.branches.some(({ id }) => id === end.branch)) return undefined;
  const fork = findFork(run, end.branch);
  return fork.event < end.event ? { from: 'recorded run', goBack: () => goToBookmark(fork, end.branch) } : undefined;
}

/** Returns the last state that the current branch shares with another one. Its event is infinite if they are the same. */
function findFork(run: RunViewModel, other: number): BookmarkLocation {
  const otherPath = branchPathOf(run.branches, other);
  const [branch, event] = [...branchPathOf(run.branches, currentBranchOf(run))].find(([id]) => otherPath.has(id))!;
  return { branch, event: Math.min(event, otherPath.get(branch)!) };
}

function findStoryDetour(state: RunState, frame: Frame): Detour | undefined {
  const { board } = frame;
  if (hasTooFewNodes(frame))
    return { from: 'story', goBack: () => restartStory(MIN_STORY_NODES), tooltip: `Starts the story again with ${MIN_STORY_NODES} nodes.` };
  // After “Break this line”, the story continues in the original run.
  if (board?.story?.status !== 'detour' || board.story.next === null || selectOriginalRun(state) !== undefined) return undefined;
  return { from: 'story', goBack: continueStory };
}
