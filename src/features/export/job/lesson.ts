// Converts a run with bookmarks to lesson text (docs/reference/lessons.md).
import type { TraceOperationInput } from '../../../runtime/traces/trace-operations.ts';
import { convertRunToLessonText } from '../model/run-to-lesson.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { findLecture, listStops } from '../../../core/history/lecture.ts';
import type { Run } from '../../../core/history/run.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import type { StepRange } from '../../../core/view/board/shared-steps.ts';
import { describeUnaskedQuestions } from '../model/lesson-questions.ts';
import { selectAllSteps } from '../model/select-all-steps.ts';
import { positionOfStop } from '../../../core/view/board/sequence.ts';

const findLessonBranch = (run: Run): number => (run.lectureEnd === undefined ? run.current : findLecture(run).branch);

/** Says which of the trace's questions its lesson cannot ask. Returns '' if there are none. */
export function describeLessonLimits(source: TraceOperationInput): string {
  const { run } = readTraceOrThrow(source);
  return describeUnaskedQuestions(listStops(run, findLessonBranch(run)));
}

/** The lesson has each step of `range`, or else the bookmarks. Throws if the run cannot be converted. */
export function traceToLessonText(source: TraceOperationInput, range: StepRange | null = null): string {
  const { run } = readTraceOrThrow(source);
  const branch = findLessonBranch(run);
  const cursor = makeRunCursor({ ...source, branch });
  const lecture = { ...run, current: branch };
  const selected = range === null ? lecture : selectAllSteps(lecture, range, [...cursor.steps(range.first.event, range.last.event)]);
  const text = convertRunToLessonText(selected, (bookmark) => {
    cursor.to(bookmark.event, () => undefined);
    return { ...cursor.frame(), board: cursor.pictureBoard('log', positionOfStop(bookmark)) };
  });
  if (!text.ok) throw new UserFacingError(text.error);
  return text.value;
}
