// Makes restored work the student's copies of this course's items. No answer is overwritten.
import { rootOf } from '../../../../features/runs/model/restore-match.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { editItem, findItem } from '../../../../ui/state/content/item-access.ts';
import { findUserLesson, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { editCopy, findCopy, listCopies, mayHaveWork } from '../../../../ui/state/documents/copies.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { leaveLesson, useUiState } from '../../../../ui/state/ui-state.ts';
import { isEdited, listLessonWork } from '../../lessons/state/lesson-work.ts';
import { removeUserLesson } from '../../lessons/state/lesson-edits.ts';
import type { Course, CourseItem } from '../model/course.ts';
import { assignmentProgressId, listStoredLessons } from './course-origin.ts';
import { findItemOf, listCourseCopies, type CourseWork, type WorkSource } from './find-work.ts';
import { markPathItemDone } from './path-progress.ts';

/** Maps the ID that a run or a lesson had on the work's site to its ID on this site. */
type StoredIds = ReadonlyMap<string, string>;

const isProgressDone = (progressId: string): boolean => findItem('progress', progressId)?.done === true;

/** Whether a restored copy follows no course here, and the user has not made it something else since. */
function isUnattached(id: string | undefined): id is string {
  const [copy, lesson] = [findCopy(id), findUserLesson(id ?? '')];
  return copy !== null && copy.item === undefined && copy.purpose !== 'earlier' && (lesson === undefined || !isEdited(lesson));
}

/** Two courses may publish the same content, so this one must not continue another site's course work until that is attached. */
export function withholdCourseWork(source: WorkSource, storedIds: StoredIds): void {
  for (const id of listCourseCopies(source).map(([from]) => storedIds.get(from)))
    if (isUnattached(id)) editCopy(id, (copy) => (findUserLesson(id) === undefined ? (copy.purpose = 'own') : (copy.site = source.site)));
}

export async function attachCourseWork({ copies }: CourseWork, storedIds: StoredIds): Promise<void> {
  for (const { id: from, copy: theirs, item, isDone } of copies) {
    const id = storedIds.get(from);
    if (isDone && id !== undefined) markPathItemDone({ id: assignmentProgressId(item.id) });
    if (!isUnattached(id)) continue;
    const checksum = findCopy(id)!.document?.checksum === theirs.document?.checksum ? theirs.item.checksum : '';
    editCopy(id, (copy) => Object.assign(copy, { site: currentSite(), purpose: 'received', item: { id: item.id, checksum } }));
  }
  for (const item of new Set(copies.map((found) => found.item)))
    await (item.kind === 'Lesson' ? mergeLessonCopies(item) : detachUntouchedRuns(item, new Set(storedIds.values())));
  if (!(await contentStore.sync())) throw new Error('The lessons and answers could not be stored.');
}

/**
 * An item opens the copy that was used last, so a copy that the student has only looked at on one site would hide the work from the other.
 * An untouched attempt that has come together with the work is one that the student has chosen to start.
 */
async function detachUntouchedRuns(item: CourseItem, restored: ReadonlySet<string>): Promise<void> {
  const runs = (await engine.request('runs')).map(({ id }) => id).filter((id) => findCopy(id)?.item?.id === item.id);
  const withWork: string[] = [];
  for (const run of runs) if (await mayHaveWork(run)) withWork.push(run);
  for (const run of runs)
    if (withWork.length > 0 && withWork.every((other) => restored.has(other) !== restored.has(run)))
      editCopy(run, (copy) => Object.assign(copy, { purpose: 'own', item: undefined }));
}

const hasLessonWork = (lesson: UserLesson): boolean => isProgressDone(lesson.id) || listLessonWork(lesson).length > 0;

/** Keeps the newest copy with work, or else the oldest. A copy whose work is on another version moves to My lessons. */
async function mergeLessonCopies(item: CourseItem): Promise<void> {
  const copies = listStoredLessons(item);
  const kept = copies.findLast(hasLessonWork) ?? copies[0];
  if (kept === undefined) return;
  for (const other of copies.filter((copy) => copy !== kept)) {
    const { id } = other;
    const isSameVersion = findCopy(id)!.document?.checksum === findCopy(kept.id)!.document?.checksum && !isEdited(other);
    if (useUiState.getState().lesson === id) leaveLesson();
    if (hasLessonWork(other) && !isSameVersion) {
      editCopy(id, (copy) => Object.assign(copy, { purpose: 'earlier', item: undefined }));
      continue;
    }
    if (isSameVersion && !(await copyLessonProgress(id, kept.id))) return;
    // A second restore then finds the kept copy.
    editCopy(kept.id, (copy) => (copy.restoredFrom ??= rootOf(id)));
    removeUserLesson(id);
  }
}

function copyLessonProgress(from: string, to: string): Promise<boolean> {
  const items = (['progress', 'position'] as const).map((kind) => [`${kind}/${to}`, findItem(kind, from)] as const);
  return contentStore.import(items.filter(([, value]) => value !== null));
}

/** Moves the work that this site has stored under an alias of an item to the item's ID. */
export function moveWorkFromAliases(course: Course): void {
  for (const [id, { item: stored, ...copy }] of listCopies()) {
    const item = stored && findItemOf(course, { ...copy, item: stored })?.id;
    if (stored === undefined || item === undefined || item === stored.id) continue;
    editCopy(id, (draft) => (draft.item = { ...stored, id: item }));
    if (isProgressDone(assignmentProgressId(stored.id))) markPathItemDone({ id: assignmentProgressId(item) });
    editItem('progress', assignmentProgressId(stored.id), () => null);
  }
}
