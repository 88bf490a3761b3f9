// Makes a course's lecture the open lecture while a copy of one of its parts is the open run.
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { getOpenPart, useOpenLecture } from '../../../../ui/state/lecture/open-lecture.ts';
import { watchOpenPart } from '../../../../ui/state/lecture/store-lecture-end.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { findLectureOfPart, listLectureParts, type Course, type CourseItem, type CourseLecture } from '../model/course.ts';
import { openCourseRun } from './course-runs.ts';
import { useOpenCourseItem } from './open-item.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';

/** A user who has added the part to a lecture of their own stays in that lecture. */
export function selectCourseLecture(course: Course | null): void {
  const [{ id }, { run }] = [useOpenCourseItem.getState(), useRunState.getState()];
  if (course === null || id === null || run === null || getOpenPart()?.lecture.storedId !== undefined) return;
  const lecture = findLectureOfPart(course, id);
  if (lecture === undefined) return;
  const items = listLectureParts(course, lecture);
  watchOpenPart();
  useOpenLecture.setState({
    lecture: {
      title: lecture.title,
      parts: items.map((item) => ({ title: item.title, run: item.id === id ? run.id : null })),
      openRun: (index) => openCourseRun(items[index]!),
      readTrace: (index) => Promise.resolve(items[index]!.text),
    },
  });
}

/** Returns the part that the student used last, or else the first part. An embedded lecture always starts at its first part. */
export async function findPartToResume(course: Course, lecture: CourseLecture): Promise<CourseItem | undefined> {
  const parts = listLectureParts(course, lecture);
  const runs = useUiState.getState().embed ? [] : await engine.request('runs').catch(() => []);
  return runs.flatMap((run) => parts.find(({ id }) => id === findCopy(run.id)?.item?.id) ?? [])[0] ?? parts[0];
}
