import { showNotice } from '../../../../ui/state/page/notices.ts';
import { leaveLesson, useUiState } from '../../../../ui/state/ui-state.ts';
import type { ContentItem } from '../../../../ui/state/content/content-items.ts';
import { randomId } from '../../../../ui/state/content/content-store.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findUserLesson } from '../../../../ui/state/content/user-lessons.ts';

/** Returns the new lesson's ID. */
export function addUserLesson(lesson: ContentItem<'lesson'>): string {
  const id = `own-${randomId()}`;
  contentStore.edit(`lesson/${id}`, null, { ...lesson, created: Date.now() });
  return id;
}

export function deleteUserLesson(lessonId: string, title: string): void {
  const own = findUserLesson(lessonId);
  if (own === undefined) return;
  const { id, ...lesson } = own;
  if (useUiState.getState().lesson === id) leaveLesson();
  contentStore.edit(`lesson/${id}`, lesson, null);
  showNotice({
    id: `deleted:${id}`,
    title: 'The lesson was deleted',
    text: `“${title}”.`,
    action: { label: 'Undo', run: () => contentStore.edit(`lesson/${id}`, null, lesson) },
  });
}
