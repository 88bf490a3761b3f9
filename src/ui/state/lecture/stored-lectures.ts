// The lectures that this browser stores. Each is a title and a list of run IDs, so editing a run edits the part.
import { contentItemsOfKind, type ContentItem, type ContentItemMap } from '../content/content-items.ts';
import { contentStore } from '../content/content.ts';
import { currentSite } from '../runs/tab-state.ts';
import { editItem } from '../content/item-access.ts';

export type StoredLecture = ContentItem<'lecture'> & { readonly id: string };

export const formatLectureTitle = ({ title }: Pick<StoredLecture, 'title'>): string => title.trim() || 'Untitled lecture';

/** Lists this site's lectures, the newest first. */
export const listStoredLectures = (items: ContentItemMap = contentStore.items): StoredLecture[] =>
  contentItemsOfKind(items, 'lecture')
    .map(([id, lecture]) => ({ ...lecture, id }))
    .filter(({ site }) => site === currentSite())
    .sort((a, b) => b.created - a.created);

export const findStoredLecture = (id: string | undefined): StoredLecture | undefined =>
  listStoredLectures().find((lecture) => lecture.id === id);

export const listLecturesWithRun = (run: string | undefined, items?: ContentItemMap): StoredLecture[] =>
  listStoredLectures(items).filter(({ parts }) => run !== undefined && parts.includes(run));

/** Synod never deletes or reuses such a run by itself. */
export const isLecturePart = (run: string): boolean => listLecturesWithRun(run).length > 0;

/** Creates or changes a lecture. Null deletes it. */
export function storeLecture(id: string, lecture: Omit<ContentItem<'lecture'>, 'site'> | null): void {
  editItem('lecture', id, () => lecture && { site: currentSite(), title: lecture.title, parts: lecture.parts, created: lecture.created });
}
