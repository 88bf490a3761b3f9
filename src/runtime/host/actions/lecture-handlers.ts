// Handlers that edit the open run's lecture. Nothing else changes a lecture's branch or its stored end.
import { findLecture, findStoredEnd, isOnBranchPath, listStops, type Lecture } from '../../../core/history/lecture.ts';
import { bookmarkKeyOf, type LectureEnd } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { HandlerContext, RequestHandlerMap } from '../handler-context.ts';
import type { LiveRun } from '../live-run.ts';
import { unwrapOrReject } from '../rejected-error.ts';
import { findLectureEnd } from '../runs/shared-extent.ts';
import { updateMetadata } from './update-metadata.ts';

export const lectureHandlers = {
  lecture: (context, { lecture, bookmarks = [] }) =>
    editLecture(context, (timeline) => {
      for (const bookmark of bookmarks) unwrapOrReject(timeline.putBookmark(bookmark));
      timeline.annotations.lecture = lecture;
    }),

  'put-bookmark': (context, { bookmark }) => editLecture(context, (timeline) => unwrapOrReject(timeline.putBookmark(bookmark))),

  'remove-bookmark': (context, location) => editLecture(context, ({ annotations }) => unwrapOrReject(annotations.remove(location))),

  'move-lecture': (context, { to }) =>
    updateMetadata(context, (run) => tieLecture(run, to ?? { branch: run.timeline.current.id }, isDraft(run.timeline.run()))),

  /** Does nothing if another run has opened since the page sent the request. */
  'store-lecture-end': (context, { session }) =>
    updateMetadata(context, (run) => {
      if (run.recorder.session === session && isDraft(run.timeline.run())) run.timeline.annotations.lectureEnd = findLectureEnd(run);
    }),
} satisfies Partial<RequestHandlerMap>;

const isDraft = (run: Run): boolean => findStoredEnd(run)?.event === undefined;

function editLecture<T>(context: HandlerContext, edit: (timeline: Timeline) => T): Promise<T> {
  return updateMetadata(context, (run) => {
    const before = run.timeline.run();
    const result = edit(run.timeline);
    if (!run.isAssignment) tieLecture(run, findAnchorAfterEdit(before, run.timeline.run()), isDraft(before));
    return result;
  });
}

/** Stores the branch of the lecture that `anchor` identifies, and also its end unless it is a draft. */
function tieLecture(run: LiveRun, anchor: LectureEnd, staysDraft: boolean): void {
  const { timeline } = run;
  timeline.annotations.lectureEnd = anchor;
  const { branch, stops } = findLecture(timeline.run());
  if (!staysDraft) timeline.annotations.lectureEnd = findLectureEnd(run);
  else timeline.annotations.lectureEnd = stops.length === 0 ? undefined : { branch };
}

/**
 * The lecture stays where it was. It continues on the current branch only if that branch has all of it, and if the edit has added a
 * step there or has deselected the last step. An anchor without an event lets the end be found again.
 */
function findAnchorAfterEdit(before: Run, after: Run): LectureEnd {
  const lecture = findLecture(before);
  const anchor = lecture.end ?? { branch: lecture.branch };
  const edited = findLecture({ ...after, lectureEnd: anchor });
  if (edited.isSelection) return anchor;
  const knownKeys = new Set([...listStops(before, before.current), ...edited.stops].map(bookmarkKeyOf));
  const needsNewEnd = lecture.isSelection || listStops(after, after.current).some((stop) => !knownKeys.has(bookmarkKeyOf(stop)));
  if (needsNewEnd && isOnCurrentBranch(after, lecture)) return { branch: after.current };
  return lecture.isSelection ? { branch: lecture.branch } : anchor;
}

const isOnCurrentBranch = ({ branches, current }: Run, { stops, end }: Lecture): boolean =>
  [...stops, ...(end === undefined ? [] : [end])].every((point) => isOnBranchPath(branches, current, point));
