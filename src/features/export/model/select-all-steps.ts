import { listStops } from '../../../core/history/lecture.ts';
import type { Run } from '../../../core/history/run.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { listLectureSteps } from '../../../core/view/board/sequence.ts';
import { isInRange, type StepRange } from '../../../core/view/board/shared-steps.ts';
import { listOpeningStop } from './opening-stop.ts';
import { makeStepBookmark } from '../../bookmarks/model/edit-bookmark.ts';

/** Returns the run with exactly the lecture's steps in the range selected. `steps` are those of its current branch. */
export function selectAllSteps(run: Run, range: StepRange, steps: readonly StepMarker[]): Run {
  const stops = [...listOpeningStop(run), ...listStops(run, run.current)];
  const bookmarks = listLectureSteps(steps, stops, range.last)
    .filter((item) => isInRange(range, item))
    .map(({ step, stop }) => stop ?? makeStepBookmark(run.current, step!));
  return { ...run, bookmarks, lecture: 'bookmarks' };
}
