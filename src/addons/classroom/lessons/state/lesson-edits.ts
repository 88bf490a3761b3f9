import { showNotice } from '../../../../ui/state/page/notices.ts';
import { leaveLesson, useUiState } from '../../../../ui/state/ui-state.ts';
import type { ContentItem } from '../../../../ui/state/content/content-items.ts';
import { randomId } from '../../../../ui/state/content/content-store.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { editItem, findItem } from '../../../../ui/state/content/item-access.ts';
import { findCopy, setCopy, type NewCopy } from '../../../../ui/state/documents/copies.ts';
import type { Lesson } from '../model/lesson.ts';

export const lessonNameOf = (lesson: Lesson | null): string => lesson?.id ?? 'without-a-title';

/** Returns the new lesson's ID. A lesson that the user writes needs no record. */
export function addUserLesson(lesson: ContentItem<'lesson'>, copy: NewCopy | null = null): string {
  const id = `own-${randomId()}`;
  setCopy(id, copy);
  editItem('lesson', id, () => ({ ...lesson, created: Date.now() }));
  return id;
}

export function removeUserLesson(id: string): void {
  editItem('lesson', id, () => null);
  setCopy(id, null);
}

export function deleteUserLesson(id: string, title: string): void {
  const [lesson, copy] = [findItem('lesson', id), findCopy(id)];
  if (lesson === null) return;
  if (useUiState.getState().lesson === id) leaveLesson();
  removeUserLesson(id);
  const undo = (): void => {
    editItem('copy', id, () => copy);
    contentStore.edit(`lesson/${id}`, null, lesson);
  };
  showNotice({ id: `deleted:${id}`, title: 'The lesson was deleted', text: `“${title}”.`, action: { label: 'Undo', run: undo } });
}
