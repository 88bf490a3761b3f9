// The open lesson as an item of the Share dialog.
import { formatFragment } from '../../../../base/index.ts';
import { findUserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import type { LinkedItem } from '../../../../ui/state/sharing/share.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { toSharedLesson } from './authoring.ts';
import { findLessonById } from './player.ts';

/** The link to a built-in lesson only names it. So does the link to a course's lesson, so that corrections reach its recipients. */
export function findSharedLesson(id: string): { readonly title: string; readonly item: LinkedItem } | null {
  const title = findLessonById(id)?.title;
  if (title === undefined) return null;
  const own = findUserLesson(id);
  if (own !== undefined) {
    const item = toSharedLesson(id, own.text);
    const copy = findCopy(id);
    return { title, item: copy?.item !== undefined && copy.site === currentSite() ? toPublishedLesson(item, copy.item.id) : item };
  }
  const description = 'Recipients get the lesson without your answers.';
  return { title, item: { subject: 'lesson', description, build: () => ({ title, fragment: formatFragment({ lesson: id }) }) } };
}

const toPublishedLesson = (item: LinkedItem, courseItem: string): LinkedItem => ({
  ...item,
  async build(copy) {
    const link = await item.build(copy);
    return { ...link, fragment: formatFragment({ course: courseItem }), page: { trace: '', event: null, fragment: link.fragment } };
  },
});
