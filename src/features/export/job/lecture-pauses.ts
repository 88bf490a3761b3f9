// Reads the positions at which slides or a video pause from a run: its steps, its bookmarks, or both.
import { pluralize } from '../../../base/index.ts';
import type { Audience } from '../../../core/documents/student-copy.ts';
import type { BoardView, Bookmark } from '../../../core/history/run-annotations.ts';
import { isSteppedStep, wordBesideChart, type Step } from '../../../core/view/board/step.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';
import type { ProgressCallback, RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { listLecturePauses, type LecturePause } from '../model/lecture-slides.ts';
import { isInRange, type StepRange } from '../../../core/view/board/shared-steps.ts';
import { positionOfStop } from '../../../core/view/board/sequence.ts';
import { MAX_EXPORTED_STEPS, TOO_MANY_STEPS_MESSAGE } from '../model/video-timing.ts';
import type { LectureSource } from './export-types.ts';
import { showsPlainState } from '../../../core/history/step-position.ts';

export interface PauseOnBoard extends LecturePause {
  readonly view: BoardView;
  readonly slots: LogViewport | undefined;
}

export class TooManyStepsError extends UserFacingError {}

export function listPauses(source: LectureSource, cursor: RunCursor, audience: Audience): readonly PauseOnBoard[] {
  const bookmarks = 'bookmarks' in source ? source.bookmarks : source.stops?.filter((stop) => isInRange(source, positionOfStop(stop)));
  const steps = 'bookmarks' in source ? readBookmarkedSteps(cursor, source.bookmarks) : readSteps(cursor, source);
  const viewOf = (stop: Bookmark | null | undefined): BoardView => stop?.view ?? source.view ?? 'both';
  const shownSteps = steps.map((step) => wordForView(step, viewOf(bookmarks?.find(({ event }) => event === step.event))));
  const pauses = listLecturePauses(shownSteps, bookmarks ?? [], audience, 'bookmarks' in source);
  if (pauses.length === 0) throw new UserFacingError('bookmarks' in source ? 'No step is selected.' : 'This range has no steps.');
  return pauses.map((pause) => ({
    ...pause,
    view: viewOf(pause.stop),
    slots: source.slots ?? undefined,
  }));
}

/** The view with both parts shows the load chart only under heavy load. */
function wordForView(step: Step, view: BoardView): Step {
  const isHeavy = step.claims.some((claim) => claim.kind === 'load' && !claim.setup.isBackground);
  return view === 'chart' || (view === 'both' && isHeavy) ? wordBesideChart(step) : step;
}

function readBookmarkedSteps(cursor: RunCursor, bookmarks: readonly Bookmark[]): Step[] {
  const events = new Set(bookmarks.filter((bookmark) => !showsPlainState(bookmark)).map(({ event }) => event));
  return [...events].flatMap((event) => [...cursor.steps(event, event)]);
}

function readSteps(cursor: RunCursor, range: StepRange): Step[] {
  const steps: Step[] = [];
  let steppedCount = 0;
  for (const step of cursor.steps(range.first.event, range.last.event)) {
    if (!isInRange(range, step)) continue;
    steps.push(step);
    if (isSteppedStep(step) && ++steppedCount > MAX_EXPORTED_STEPS) throw new TooManyStepsError(TOO_MANY_STEPS_MESSAGE);
  }
  return steps;
}

/** Advances the cursor to the pause, and returns its frame. As on the projector, the plain state keeps the event's step as `recentStep`. */
export function seekToPause(cursor: RunCursor, pause: PauseOnBoard, report: ProgressCallback): Frame {
  cursor.to(pause.event, report);
  const board = cursor.board(pause.view, pause, pause.slots);
  return { ...cursor.frame(), board: pause.stop !== null && showsPlainState(pause.stop) ? { ...board, step: null } : board };
}

export const describePauses = (pauses: readonly LecturePause[]): string => pluralize(pauses.length, 'step');
