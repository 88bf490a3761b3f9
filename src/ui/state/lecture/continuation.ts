// Takes Next and Back from one run to another: between the parts of a lecture, and between the runs of a presented lesson. Loaded on demand.
import { compareBookmarkPositions, type BookmarkLocation } from '../../../core/history/run-annotations.ts';
import { compareToPlayhead, positionOfStop, toStopPosition } from '../../../core/view/board/sequence.ts';
import { showsPlainState } from '../../../core/history/step-position.ts';
import { seekToEvent, switchBranch } from '../controls/actions.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { frameSource, latestSimFrame } from '../engine/frame-source.ts';
import { useRunState } from '../engine/run-state.ts';
import { reportDisplayError } from '../page/error-reports.ts';
import { pausePlayback } from '../playback/playback.ts';
import { finishMotion } from '../playback/step-motion.ts';
import { moveInSequence, notifyLectureEnd } from '../playback/step-playback.ts';
import { runTransition } from '../playback/transitions.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { markRunSaved } from '../runs/unsaved-changes.ts';
import { useUiState } from '../ui-state.ts';
import { assignedBookmark, currentBranchOf, isOnCurrentBranchPath, lectureOf, startOf } from './bookmark-queries.ts';
import { revealAnswer } from './open-question.ts';
import { getPermissions } from '../page/permissions.ts';

/** The run that comes before or after the open one. */
export interface Continuation {
  /** Says what kind of run it is, such as `Part 3 of 6`. */
  readonly label: string;
  readonly title: string;
  /** Opens the run at any position. */
  readonly open: () => Promise<OpenRunResult>;
}

/** The run's first step, its last step, or the position at which it was left. */
export type RunEntry = 'start' | 'end' | 'as left';

let lastMove = Promise.resolve(true);

const openRun = (): RunViewModel => useRunState.getState().run!;

/** Serializes moves, so that each starts after the previous one has finished or failed. */
export function enqueueMove(move: () => Promise<boolean>): Promise<boolean> {
  lastMove = lastMove.then(move).catch((error: unknown) => (reportDisplayError(error), false));
  return lastMove;
}

/** Opens another run. The picture stays until the run is at `entry`, because the steps on the way could answer a question. */
export const continueIn = ({ open }: Pick<Continuation, 'open'>, entry: RunEntry): Promise<boolean> =>
  runTransition(async () => {
    await pausePlayback();
    // A page without storage would ask the class whether to keep what the teacher has improvised.
    if (!getPermissions().mayAsk) markRunSaved();
    useRunState.setState(({ run, frame }) => ({ held: { run, frame } }));
    try {
      return await frameSource.holdDuring(async () => {
        const { ok } = await open();
        if (ok) await enterOpenRun(entry);
        return ok;
      });
    } finally {
      finishMotion();
      useRunState.setState({ held: undefined });
    }
  });

async function enterOpenRun(entry: RunEntry): Promise<void> {
  if (entry === 'as left') return;
  const run = openRun();
  const target = entry === 'end' ? await findLastStep() : findStart(run);
  const { branch } = lectureOf(run);
  if (branch !== currentBranchOf(run)) await switchBranch(branch);
  // This also clears the step at which the run was left, which a seek to the same event would keep.
  await engine.request('zoom', { to: 'out' });
  await (showsPlainState(target) ? seekToEvent(target.event) : moveInSequence(positionOfStop(target)));
}

const findStart = (run: RunViewModel): BookmarkLocation => assignedBookmark(run) ?? startOf(run);

/** Finding the last step of a long run takes too long to repeat for each press of Next. */
let knownLastStep: { readonly key: string; readonly location: BookmarkLocation } | null = null;

/** The last step is also the run's last slide. */
async function findLastStep(): Promise<BookmarkLocation> {
  const run = openRun();
  const { stops, isSelection, end } = lectureOf(run);
  if (isSelection) return stops.at(-1)!;
  const key = JSON.stringify([run.session, end, stops.at(-1)]);
  if (knownLastStep?.key === key) return knownLastStep.location;
  const { branch, last } = await engine.request('shared-extent', { scope: 'lecture' });
  const [start, lastStep] = [findStart(run), { branch, ...toStopPosition(last) }];
  // A scenario with clients may open after its last step.
  knownLastStep = { key, location: compareBookmarkPositions(lastStep, start) < 0 ? start : lastStep };
  return knownLastStep.location;
}

/** After an action of the user, which forks, Next shows its consequences instead of leaving the run. */
async function isAtEnd(): Promise<boolean> {
  const last = await findLastStep();
  const run = openRun();
  const order = compareToPlayhead(positionOfStop(last), latestSimFrame()!);
  if (!isOnCurrentBranchPath(run, last) || order > 0) return false;
  return order === 0 || lectureOf(run).branch === currentBranchOf(run);
}

function isAtStart(): boolean {
  const start = findStart(openRun());
  const frame = latestSimFrame()!;
  if (!showsPlainState(start) || frame.event !== start.event) return compareToPlayhead(positionOfStop(start), frame) >= 0;
  // A scenario's opening caption comes before all steps of its event.
  return frame.openingCaption !== undefined || frame.board?.earlier.at(-1)?.event !== start.event;
}

function endsWithoutSelection({ run } = useRunState.getState()): boolean {
  const lecture = run && lectureOf(run);
  return lecture?.end !== undefined && !lecture.isSelection;
}

/** A presentation has a notice of its own. */
function stayAtEnd(): false {
  if (useUiState.getState().lecture === 'off') notifyLectureEnd();
  return false;
}

/** Moves to the next step, which after the last one is the start of `next`. Resolves to false if nothing has changed. */
export async function moveForward(next: Continuation | null): Promise<boolean> {
  if (next === null && !endsWithoutSelection()) return moveInSequence('next');
  if (revealAnswer()) return true;
  if (useRunState.getState().playing) await pausePlayback();
  if (next === null) return (await isAtEnd()) ? stayAtEnd() : moveInSequence('next');
  return (!(await isAtEnd()) && (await moveInSequence('next'))) || continueIn(next, 'start');
}

/** Moves to the previous step, which before the first one is the end of `previous`. */
export const moveBackward = (previous: Continuation | null): Promise<boolean> =>
  previous !== null && isAtStart() ? continueIn(previous, 'end') : moveInSequence('previous');
