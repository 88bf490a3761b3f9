// Finds the copies of this course's items among the records of another site or of a backup. Nothing is changed.
import type { Copy, DocumentVersion } from '../../../../core/documents/copy.ts';
import { contentItemsOfKind, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { identifyLesson } from '../../lessons/model/identify-lesson.ts';
import { findItemOfCopy, versionOf, type Course, type CourseItem } from '../model/course.ts';
import { assignmentProgressId } from './course-origin.ts';

export interface WorkSource {
  /** The site on which the student did the work. */
  readonly site: string;
  readonly items: ContentItemMap;
  /** The IDs of its runs and lessons. */
  readonly ids: Pick<ReadonlySet<string>, 'has'>;
}

/** A copy that a course keeps up to date. */
type CourseCopy = Copy & { readonly item: NonNullable<Copy['item']> };

interface FoundCopy {
  /** The ID on the source's site. */
  readonly id: string;
  readonly copy: CourseCopy;
  readonly item: CourseItem;
  /** The strongest evidence that this is a copy of the item. Different courses often use the same IDs, and sometimes the same titles. */
  readonly matchedBy: 'content' | 'title' | 'id';
  /** Whether the source has marked the assignment as done. */
  readonly isDone: boolean;
}

export interface CourseWork {
  readonly site: string;
  readonly copies: readonly FoundCopy[];
}

export const listCourseCopies = ({ site, items, ids }: WorkSource): (readonly [id: string, copy: CourseCopy])[] =>
  contentItemsOfKind(items, 'copy').flatMap(([id, { item, ...copy }]) =>
    item !== undefined && copy.site === site && ids.has(id) ? [[id, { ...copy, item }] as const] : [],
  );

export const findItemOf = (course: Course, { item, document }: CourseCopy): CourseItem | undefined =>
  findItemOfCopy(course, document?.kind === 'lesson' ? 'lesson' : 'run', {
    item: item.id,
    version: item.checksum,
    documentId: document?.stamp?.id,
  });

export async function findCourseWork(course: Course, source: WorkSource): Promise<CourseWork> {
  const progress = new Map(contentItemsOfKind(source.items, 'progress'));
  const copies: FoundCopy[] = [];
  for (const [id, copy] of listCourseCopies(source)) {
    const item = findItemOf(course, copy);
    const isDone = progress.get(assignmentProgressId(copy.item.id, source.site))?.done === true;
    if (item !== undefined) copies.push({ id, copy, item, matchedBy: await compare(copy, item), isDone });
  }
  return { site: source.site, copies };
}

async function compare({ document, item: { checksum } }: CourseCopy, item: CourseItem): Promise<FoundCopy['matchedBy']> {
  if (checksum === versionOf(item)) return 'content';
  const published = await identifyItem(item).catch(() => null);
  if (document === undefined || published === null) return 'id';
  if (document.checksum === published.checksum) return 'content';
  return document.title === published.title ? 'title' : 'id';
}

const identifyItem = async ({ kind, title, text }: CourseItem): Promise<DocumentVersion> =>
  kind === 'Lesson' ? identifyLesson(text) : (await engine.request('identify-file', { name: title, text })).document;
