// Loads the site's course and opens its items. Every use asks the server, so a republished course is current at once, even in an open tab.
import { create } from 'zustand';
import { errorMessageOf, parseEventNumber, truncateText, type FragmentParams } from '../../../../base/index.ts';
import { requestLessonFocus } from '../../../../ui/kit/focus.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { dismissNotice, showNotice } from '../../../../ui/state/page/notices.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { leaveLesson, useUiState, closeDrawer } from '../../../../ui/state/ui-state.ts';
import { listCopiedItems, findByCourseId, isCourseLecture, type Course, type CourseItem } from '../model/course.ts';
import { announcedCourse, applyCourseNotation } from './announced-course.ts';
import { showAssignment } from './path-progress.ts';
import { afterTransitions, runTransition } from '../../../../ui/state/playback/transitions.ts';
import { useOpenCourseItem } from './open-item.ts';
import { findPartToResume, selectCourseLecture } from './course-lecture.ts';
import { openCourseLesson } from './course-lessons.ts';
import { openCourseRun } from './course-runs.ts';
import { claimWorkOfPath, hasUnclaimedPath } from './other-sites.ts';
import { findLinkedStop } from '../../lessons/state/lesson-links.ts';
import { findUserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { currentSite, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { preferenceAutosave } from '../../../../ui/state/persistence/preferences.ts';
import { showCoursePage, closeCoursePage } from './course-page.ts';
import { findCourseOrigin, findOpenOrigin, originOf } from './course-origin.ts';
import type { RestoredBackup } from '../../../../ui/state/feature-registry.ts';
import { moveWorkFromAliases, withholdCourseWork } from './attach-work.ts';
import { attachRestoredWork, COPIED_WORK_NOTICE_ID, listUnhandledPaths, offerWorkOfOtherPaths } from './earlier-work.ts';
import { fetchOwnCourse } from './fetch-course.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';

export const useCourse = create<{ readonly course: Course | null; readonly error: string }>()(() => ({ course: null, error: '' }));

const followCourseLecture = (): void => selectCourseLecture(useCourse.getState().course);
for (const store of [useCourse, useOpenCourseItem]) store.subscribe(followCourseLecture);
// A part's run is known only once it has opened.
useRunState.subscribe((now, before) => now.run?.id !== before.run?.id && followCourseLecture());

export async function loadCourse(): Promise<Course | null> {
  dismissNotice('course-copy');
  try {
    const course = await fetchOwnCourse(warnOfCachedCourse);
    if (course !== null) {
      applyCourseNotation(course.notation);
      moveWorkFromAliases(course);
    }
    useCourse.setState({ course, error: course === null ? 'This site has no course. Check the address with your teacher.' : '' });
  } catch {
    useCourse.setState({ course: null, error: 'The course could not be loaded. Check the network connection, and reload the page.' });
  }
  return useCourse.getState().course;
}

function warnOfCachedCourse(): void {
  const text = 'The server did not answer, so this is the copy from your last visit.';
  showNotice({ id: 'course-copy', tone: 'warning', title: 'The course may be out of date', text });
}

async function loadCourseAndWork(): Promise<Course | null> {
  const course = await loadCourse();
  if (course !== null) await claimWorkOfPath(course);
  return course;
}

/** Opens `#course=ID`. The front page shows any ID that is not an item's. A run opens at `event`, or else where it was left. */
export async function openCourseLink(id: string, params: FragmentParams = new Map()): Promise<boolean> {
  const course = await runTransition(loadCourseAndWork);
  const item = course === null ? undefined : await runTransition(() => findItemToOpen(course, id));
  if (item !== undefined) return runTransition(() => openCourseItem(item, params)).finally(closeCoursePage);
  if (course !== null || announcedCourse !== null) {
    showCoursePage(id);
    return true;
  }
  const text = useCourse.getState().error;
  showNotice({ id: 'open', tone: 'error', title: `“${truncateText(id, 60) || 'The course'}” was not opened`, text });
  return false;
}

async function findItemToOpen(course: Course, id: string): Promise<CourseItem | undefined> {
  const entry = findByCourseId([...listCopiedItems(course), ...(course.lectures ?? [])], id);
  return entry !== undefined && isCourseLecture(entry) ? findPartToResume(course, entry) : entry;
}

async function openCourseItem(item: CourseItem, params: FragmentParams): Promise<boolean> {
  if (item.kind === 'Lesson') return openCourseLesson(item, findLinkedStop(params));
  if (item.kind === 'Assignment') requestLessonFocus();
  if (!(await openCourseRun(item, parseEventNumber(params.get('event')))).ok) return false;
  if (item.kind === 'Assignment') showAssignment();
  else closeDrawer();
  return true;
}

/**
 * Brings the work that the page resumed at load up to date. `reloaded` is the address of a reloaded page, whose item opens again if the
 * page resumed something else. Returns true if a course item is open.
 */
export async function resumeCourseItem(reloaded: FragmentParams): Promise<boolean> {
  await leaveLessonOfOtherSite();
  if (hasUnclaimedPath()) await loadCourseAndWork();
  const id = reloaded.get('course') ?? '';
  if (id !== '' && id !== useOpenCourseItem.getState().id) await openCourseLink(id, reloaded);
  else await correctOpenItem();
  await resumeCourseLecture();
  // My runs, the Back button and closing the course's front page all show a copy without its address.
  const correctSoon = (): void => void afterTransitions(correctOpenItem);
  useUiState.subscribe((now, before) => now.dialog === null && before.dialog !== null && correctSoon());
  useRunState.subscribe(({ run }, before) => {
    if (run?.id !== before.run?.id && findCopy(run?.id)?.item !== undefined) correctSoon();
  });
  void offerEarlierWork();
  return useOpenCourseItem.getState().id !== null;
}

/** A presentation is not corrected, but it needs the other parts of its lecture. */
export async function resumeCourseLecture(): Promise<void> {
  if (useCourse.getState().course === null && useOpenCourseItem.getState().id !== null) await loadCourse();
}

async function offerEarlierWork(): Promise<void> {
  if (useUiState.getState().embed || listUnhandledPaths().length === 0) return;
  const course = useCourse.getState().course ?? (await loadCourse());
  if (course !== null) await offerWorkOfOtherPaths(course, openCourseLink);
}

export async function attachBackupToCourse(backup: RestoredBackup): Promise<void> {
  const { site, items, storedIds } = backup;
  if (site !== currentSite()) withholdCourseWork({ site, items, ids: storedIds }, storedIds);
  try {
    const course = await loadCourseAndWork();
    if (course === null) throw new Error(useCourse.getState().error);
    await attachRestoredWork(course, backup, openCourseLink);
  } catch (error) {
    const text = `${errorMessageOf(error)} Restore the backup again to retry.`;
    showNotice({ id: COPIED_WORK_NOTICE_ID, tone: 'error', title: 'The restored work was not added to the course', text });
  }
}

/** Returns the open item if the course has another version of it. */
function findCorrection(course: Course | null): CourseItem | undefined {
  const origin = findOpenOrigin();
  const items = course === null ? [] : listCopiedItems(course);
  const item = items.find(({ id, kind }) => id === origin?.item && (kind === 'Lesson') === (useUiState.getState().lesson !== ''));
  return item && originOf(item).version !== origin?.version ? item : undefined;
}

/** Waits for a later call while a dialog or a lecture would hide the announcement. */
async function correctOpenItem(): Promise<void> {
  const [{ dialog, lecture }, { course }] = [useUiState.getState(), useCourse.getState()];
  if (findOpenOrigin() === null || dialog !== null || lecture !== 'off') return;
  if (course !== null && findCorrection(course) === undefined) return;
  await runTransition(async () => {
    // Versions have no order, and another tab may have applied a newer course than this tab has loaded.
    const item = findCorrection(await loadCourse());
    if (item !== undefined) await (item.kind === 'Lesson' ? openCourseLesson(item) : openCourseRun(item));
  });
}

/** The open lesson is a preference, which all sites of an origin share. */
async function leaveLessonOfOtherSite(): Promise<void> {
  const { lesson: id } = useUiState.getState();
  if (findUserLesson(id) === undefined || findCourseOrigin(id)?.site === currentSite() || listOtherSites().length === 0) return;
  if ((await engine.request('runs').catch(() => [])).some((run) => run.id === findItem('position', id)?.run)) return;
  preferenceAutosave.on = false;
  leaveLesson();
  preferenceAutosave.on = true;
}
