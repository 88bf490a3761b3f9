// Loads the site's course and opens its items. Every use asks the server, so a republished course is current at once, even in an open tab.
import * as v from 'valibot';
import { create } from 'zustand';
import { parseEventNumber, truncateText, verbatim, type FragmentParams } from '../../../base/index.ts';
import { requestLessonFocus } from '../../../ui/kit/focus.ts';
import { seekToEvent } from '../../../ui/state/actions.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { dismissNotice, showNotice } from '../../../ui/state/notices.ts';
import { openTraceFile } from '../../../ui/state/open-file.ts';
import { openStoredRun } from '../../../ui/state/open-run.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { closeDrawer } from '../../../ui/state/ui-state.ts';
import { parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { resumeLesson } from '../../lessons/state/player.ts';
import { queueLessonImport, useUserLessons, type UserLesson } from '../../lessons/state/user-lessons.ts';
import { COURSE_FILE, CourseSchema, findByCourseId, type Course, type CourseItem } from '../model/course.ts';
import { announcedCourse, applyCourseNotation } from './announced-course.ts';
import { closeCoursePage, showCoursePage } from './course-page.ts';
import { markPathItemDone, showAssignment } from './path-progress.ts';
import { runTransition } from '../../../ui/state/transitions.ts';

/** After this time, the browser's cached copy is used. */
const SERVER_TIMEOUT_MS = 10_000;

export const useCourse = create<{ readonly course: Course | null; readonly error: string }>()(() => ({ course: null, error: '' }));

export async function loadCourse(): Promise<Course | null> {
  dismissNotice('course-copy');
  try {
    const course = await fetchCourse({ cache: 'no-cache', signal: AbortSignal.timeout(SERVER_TIMEOUT_MS) }).catch(fetchCachedCourse);
    if (course !== null) applyCourseNotation(course.notation);
    useCourse.setState({ course, error: course === null ? 'This site has no course. Check the address with your teacher.' : '' });
  } catch {
    useCourse.setState({ course: null, error: 'The course could not be loaded. Check the network connection, and reload the page.' });
  }
  return useCourse.getState().course;
}

/** Returns null if the site has no course. Some servers answer with the page instead of an error. */
async function fetchCourse(options: RequestInit): Promise<Course | null> {
  const response = await fetch(new URL(COURSE_FILE, document.baseURI), options);
  if (response.status === 404 || (response.ok && response.headers.get('content-type')?.startsWith('text/html') === true)) return null;
  return v.parse(CourseSchema, await response.json());
}

async function fetchCachedCourse(): Promise<Course | null> {
  const course = await fetchCourse({ cache: 'force-cache' });
  const text = 'The server did not answer, so this is the copy from your last visit.';
  showNotice({ id: 'course-copy', tone: 'warning', title: 'The course may be out of date', text });
  return course;
}

/** Opens `#course=ID`. The front page shows any ID that is not an item's. A run opens at `event`, or else at its start. */
export async function openCourseLink(id: string, params: FragmentParams = new Map()): Promise<boolean> {
  const course = await runTransition(loadCourse);
  const item = findByCourseId(course?.items ?? [], id);
  if (item !== undefined) return openCourseItem(item, parseEventNumber(params.get('event')) ?? 0).finally(closeCoursePage);
  if (course !== null || announcedCourse !== null) {
    showCoursePage(id);
    return true;
  }
  const text = useCourse.getState().error;
  showNotice({ id: 'open', tone: 'error', title: `“${verbatim(truncateText(id, 60) || 'The course')}” was not opened`, text });
  return false;
}

/** Returns the student's copy of a lesson of the course, if it is the current version. */
export const findStoredLesson = ({ text }: CourseItem): UserLesson | undefined =>
  useUserLessons.getState().lessons.find((lesson) => lesson.text === text);

/** The key of an item's stored progress. A lesson shares it with the student's copy. */
export const progressIdOf = (item: CourseItem): string =>
  item.kind === 'Lesson' ? (findStoredLesson(item)?.id ?? '') : `course:${item.id}`;

/** Does nothing unless the site's course has an assignment with this title. */
export async function markCourseAssignmentDone(title: string): Promise<void> {
  const course = useCourse.getState().course ?? (announcedCourse && (await loadCourse()));
  const item = course?.items.find((each) => each.kind === 'Assignment' && each.title === title);
  if (item !== undefined) markPathItemDone({ id: progressIdOf(item) });
}

async function openCourseItem(item: CourseItem, event: number): Promise<boolean> {
  const { kind, title, text } = item;
  if (kind === 'Lesson') {
    const lesson = parseUserLesson(findStoredLesson(item)?.id ?? '')?.lesson ?? null;
    if (lesson === null) queueLessonImport({ kind: 'text', name: 'The course’s lesson', text, linked: true });
    else await resumeLesson(lesson);
    return true;
  }
  if (kind === 'Assignment') requestLessonFocus();
  if (!(await openTraceFile({ name: title, text })).ok) return false;
  if (kind === 'Assignment') {
    showAssignment();
    await offerEarlierWork();
  } else {
    closeDrawer();
    await seekToEvent(Math.min(event, useRunState.getState().run?.tipEvent ?? 0));
  }
  return true;
}

/** An assignment always opens in its published version. The student's earlier run may belong to an older one, so it is only offered. */
async function offerEarlierWork(): Promise<void> {
  const runs = await engine.request('runs').catch(() => []);
  const { run } = useRunState.getState();
  const earlier = runs.find(({ title, events }) => title === run?.title && events > run.tipEvent);
  if (earlier === undefined) return;
  showNotice({
    id: 'earlier-work',
    title: 'You have worked on this assignment before',
    text: 'This is a new copy. Your earlier work is in My runs.',
    action: { label: 'Continue my earlier work', run: () => void openStoredRun(earlier.id, earlier.title) },
  });
}
