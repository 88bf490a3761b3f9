// Finds the stored lessons and runs of a site that are copies of this course's items. Nothing is changed.
import { sameJson } from '../../../../base/index.ts';
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import type { ContentItem } from '../../../../ui/state/content/content-items.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import { parseShownLesson } from '../../lessons/model/student-lesson.ts';
import { findRunOrigin } from '../../lessons/state/run-origins.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { listCopiedItems, findItemOfCopy, versionOf, type Course, type CourseItem } from '../model/course.ts';
import { assignmentProgressId, findCourseOrigin } from './course-origin.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import { isEdited } from '../../lessons/state/lesson-work.ts';

export interface WorkSource {
  /** The site on which the student did the work. */
  readonly site: string;
  /** The site that stores `runs`. It differs from `site` for a backup that was restored elsewhere. */
  readonly storedAt: string;
  /** Keyed by the ID that a run had on `site`, to which origins and lessons refer. */
  readonly runs: ReadonlyMap<string, StoredRunSummary>;
  /** True if the work may be from release 0.2.0, which recorded no origins. Its copies are recognized by their title or content. */
  readonly lacksOrigins: boolean;
  /** True if this browser has used no other site, so that all work without an origin is from this one. */
  readonly isOnlySite?: boolean;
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

export async function findCourseWork(course: Course, source: WorkSource): Promise<CourseWork> {
  const lessons = findLessonsByOrigin(course, source);
  const runs = findRunsByOrigin(course, source);
  if (source.lacksOrigins) {
    lessons.push(...recognizeLessons(course, source));
    runs.push(...(await recognizeRuns(course, source)));
  }
  return { site: source.site, lessons, runs };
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

/** All sites shared their lessons, but each had its own runs. A lesson's run therefore identifies its site. */
function recognizeLessons(course: Course, { runs, isOnlySite = false }: WorkSource): FoundLesson[] {
  const candidates = useUserLessons
    .getState()
    .lessons.filter(
      (lesson) => findCopy(lesson.id)?.purpose === 'received' && !isEdited(lesson) && findCourseOrigin(lesson.id) === undefined,
    )
    .filter(({ id }) => isOnlySite || runs.has(findItem('position', id)?.run ?? ''));
  const found: FoundLesson[] = [];
  for (const matchedBy of ['content', 'title'] as const) {
    for (const item of course.items) {
      if (item.kind !== 'Lesson' || found.some((each) => each.item === item)) continue;
      const unmatched = candidates.filter((lesson) => !found.some((each) => each.lesson === lesson));
      const lesson = unmatched.findLast(({ text }) => compareLessonTexts(text, item.text) === matchedBy);
      if (lesson !== undefined) found.push({ item, lesson, matchedBy });
    }
  }
  return found;
}

async function recognizeRuns(course: Course, { site, storedAt, runs }: WorkSource): Promise<FoundRun[]> {
  const keysByStoredId = new Map([...runs].filter(([key]) => findRunOrigin(key) === null).map(([key, { id }]) => [id, key]));
  if (keysByStoredId.size === 0) return [];
  const items = listCopiedItems(course).filter(({ kind }) => kind !== 'Lesson');
  const copies = await runJob('findCourseCopies', { home: storedAt, runs: [...keysByStoredId.keys()], items });
  return copies.map(({ run, item, hasWork, matchedBy }) => ({
    item: items.find(({ id }) => id === item)!,
    run: keysByStoredId.get(run)!,
    origin: { site, item, version: '', trace: '' },
    matchedBy,
    isDone: hasWork && wasDoneWithoutOrigin(item),
  }));
}

/** Release 0.2.0 stored an assignment's progress without its site. */
export const wasDoneWithoutOrigin = (item: string): boolean => isProgressDone(assignmentProgressId(item, ''));
