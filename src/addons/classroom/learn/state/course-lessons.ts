// Opens and corrects a student's copy of a published lesson.
import { sameJson } from '../../../../base/index.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { closeDrawer } from '../../../../ui/state/ui-state.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { hasHiddenText, parseShownLesson } from '../../lessons/model/student-lesson.ts';
import { findLessonById, openLinkedLessonStop } from '../../lessons/state/player.ts';
import { addWithWorkOf, updateUserLesson } from '../../lessons/state/update-lesson.ts';
import type { UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { listSameLessons } from '../../lessons/state/lesson-identity.ts';
import type { PageNotice } from '../../../../ui/state/engine/run-state.ts';
import type { CourseItem } from '../model/course.ts';
import { findStoredLesson, originOf } from './course-origin.ts';

/** Opens the published version at `stop`, or else where the student left the lesson. */
export async function openCourseLesson(item: CourseItem, stop?: number): Promise<boolean> {
  const { lesson } = parseLesson(item.text);
  if (lesson === null) {
    const text = 'This page cannot read the published lesson. Reload the page, and tell your teacher if that does not help.';
    showNotice({ id: 'open', tone: 'error', title: `“${item.title}” was not opened`, text });
    return false;
  }
  // The lesson editor's preview would replace the run.
  closeDrawer();
  // Another tab may have stored or corrected the lesson.
  await contentStore.sync();
  const linked = findStoredLesson(item) === undefined ? await listLinkedCopies(item) : [];
  // Hidden text may be an author's work, which the course's version must not replace.
  const stored = findStoredLesson(item) ?? linked.find(({ text }) => !hasHiddenText(text));
  const id = stored?.id ?? addWithWorkOf(linked[0], { name: lesson.id, text: item.text, imported: true, origin: originOf(item) });
  const notice =
    stored !== undefined && stored.origin?.version !== originOf(item).version ? await correctLesson(stored, item, lesson) : null;
  await openLinkedLessonStop(findLessonById(id)!, stop);
  if (notice !== null) showNotice(notice);
  return true;
}

/** Lists the copies of the lesson that the student has opened on this site from a file or link. */
async function listLinkedCopies({ text }: CourseItem): Promise<readonly UserLesson[]> {
  const runs = await engine.request('runs').catch(() => []);
  const isFromThisSite = ({ id }: UserLesson): boolean =>
    listOtherSites().length === 0 || runs.some((run) => run.id === findItem('position', id)?.run);
  return listSameLessons(text).filter((own) => own.imported === true && own.origin === undefined && isFromThisSite(own));
}

/** Returns null if the student can see no difference. */
async function correctLesson(stored: UserLesson, item: CourseItem, lesson: Lesson): Promise<PageNotice | null> {
  const { id, text, created } = stored;
  const findRun = (): string => findItem('position', id)?.run ?? '';
  const earlierRun = findRun();
  const update = await updateUserLesson(stored, { name: lesson.id, text: item.text, imported: true, created, origin: originOf(item) });
  if (sameJson({ ...parseShownLesson(text).lesson, engine: lesson.engine }, parseShownLesson(item.text).lesson)) return null;
  const sentences = [...update.sentences];
  if (findRun() !== earlierRun && !update.hasReopenedQuestions)
    sentences.push('The lesson’s run has changed. If you acted in the earlier run, it is in My runs.');
  return {
    id: 'correction',
    tone: sentences.length > 0 ? 'warning' : 'info',
    title: update.hasReopenedQuestions ? 'Your teacher changed a question' : 'Your teacher updated this lesson',
    text: sentences.join(' ') || 'Your progress is kept.',
  };
}
