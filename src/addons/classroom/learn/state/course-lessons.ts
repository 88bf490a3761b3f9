// Opens a student's copy of a published lesson.
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { closeDrawer } from '../../../../ui/state/ui-state.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { openReceivedLesson, playStoredLesson } from '../../lessons/state/lesson-opener.ts';
import { versionOf, type CourseItem } from '../model/course.ts';

/** Opens the published version at `stop`, or else where the student left the lesson. */
export async function openCourseLesson(item: CourseItem, stop?: number): Promise<boolean> {
  if (parseLesson(item.text).lesson === null) {
    const text = 'This page cannot read the published lesson. Reload the page, and tell your teacher if that does not help.';
    showNotice({ id: 'open', tone: 'error', title: `“${item.title}” was not opened`, text });
    return false;
  }
  // The lesson editor's preview would replace the run.
  closeDrawer();
  const route = { id: item.id, checksum: versionOf(item) };
  return (await openReceivedLesson({ text: item.text, route, show: (id) => playStoredLesson(id, stop) })).ok;
}
