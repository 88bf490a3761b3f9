// Finds the stored lessons and runs of a site that are copies of this course's items. Nothing is changed.
import { sameJson } from '../../../../base/index.ts';
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import type { ContentItem } from '../../../../ui/state/content/content-items.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { parseShownLesson } from '../../lessons/model/student-lesson.ts';
import { findRunOrigin } from '../../lessons/state/run-origins.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { findItemOfCopy, versionOf, type Course, type CourseItem } from '../model/course.ts';
import { assignmentProgressId, findCourseOrigin } from './course-origin.ts';

export interface WorkSource {
  /** The site on which the student did the work. */
  readonly site: string;
  /** The site that stores `runs`. It differs from `site` for a backup that was restored elsewhere. */
  readonly storedAt: string;
  /** Keyed by the ID that a run had on `site`, to which origins and lessons refer. */
  readonly runs: ReadonlyMap<string, StoredRunSummary>;
}

interface FoundWork {
  readonly item: CourseItem;
  /** The strongest evidence that this is a copy of the item. Different courses often use the same IDs, and sometimes the same titles. */
  readonly matchedBy: 'content' | 'title' | 'id';
}

export interface FoundLesson extends FoundWork {
  readonly lesson: UserLesson;
}

export interface FoundRun extends FoundWork {
  /** A key of the source's `runs`. */
  readonly run: string;
  readonly origin: ContentItem<'origin'>;
  readonly isDone: boolean;
}

export interface CourseWork {
  readonly site: string;
  readonly lessons: readonly FoundLesson[];
  readonly runs: readonly FoundRun[];
}

export const listFoundWork = ({ lessons, runs }: CourseWork): readonly FoundWork[] => [...lessons, ...runs];

export const isProgressDone = (progressId: string): boolean => findItem('progress', progressId)?.done === true;

export function findCourseWork(course: Course, source: WorkSource): Promise<CourseWork> {
  const lessons = findLessonsByOrigin(course, source);
  const runs = findRunsByOrigin(course, source);
  return Promise.resolve({ site: source.site, lessons, runs });
}

export function compareLessonTexts(first: string, second: string): 'content' | 'title' | null {
  const [a, b] = [parseShownLesson(first).lesson, parseShownLesson(second).lesson];
  if (a === null || b === null) return null;
  if (sameJson(a.stops, b.stops)) return 'content';
  return a.title === b.title ? 'title' : null;
}

function findLessonsByOrigin(course: Course, { site }: WorkSource): FoundLesson[] {
  return useUserLessons.getState().lessons.flatMap((lesson): FoundLesson[] => {
    const origin = findCourseOrigin(lesson.id);
    if (origin?.site !== site) return [];
    const item = findItemOfCopy(course, 'lesson', origin);
    return item === undefined ? [] : [{ item, lesson, matchedBy: compareLessonTexts(lesson.text, item.text) ?? 'id' }];
  });
}

function findRunsByOrigin(course: Course, { runs }: WorkSource): FoundRun[] {
  return [...runs].flatMap(([run, { title }]): FoundRun[] => {
    const origin = findRunOrigin(run);
    if (origin === null) return [];
    const item = findItemOfCopy(course, 'run', origin);
    if (item === undefined) return [];
    // A default title of release 0.3.0 can have a suffix.
    const matchedBy = origin.version === versionOf(item) ? 'content' : title.startsWith(item.title) ? 'title' : 'id';
    return [{ item, run, origin, matchedBy, isDone: isProgressDone(assignmentProgressId(origin.item, origin.site)) }];
  });
}
