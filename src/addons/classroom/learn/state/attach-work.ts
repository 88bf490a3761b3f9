// Makes earlier work the student's copies of this course's items. Another site keeps its own copies, and no answer is overwritten.
import { jsonChecksum } from '../../../../base/index.ts';
import { editItem, findItem, getItems } from '../../../../ui/state/content/item-access.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { leaveLesson, useUiState } from '../../../../ui/state/ui-state.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findRunOrigin, setRunOrigin } from '../../lessons/state/run-origins.ts';
import { findUserLesson, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { findItemOfCopy, versionOf, type Course, type CourseItem } from '../model/course.ts';
import { assignmentProgressId, findCourseOrigin, listStoredLessons } from './course-origin.ts';
import { compareLessonTexts, isProgressDone, type CourseWork, type FoundLesson, type FoundRun } from './find-work.ts';
import { copyLectureAnswers } from './lecture-answers.ts';
import { markPathItemDone } from './path-progress.ts';
import { editCopy, findCopy, listCopies, mayHaveWork, setCopy } from '../../../../ui/state/documents/copies.ts';

/** Maps the ID that a run had on the work's site to its ID on this site. */
type StoredRunIds = ReadonlyMap<string, string>;

export async function attachCourseWork({ site, lessons, runs }: CourseWork, storedIds: StoredRunIds): Promise<void> {
  await attachRuns(
    runs.filter(({ run }) => storedIds.has(run)),
    storedIds,
  );
  for (const found of lessons) await attachLesson(found, site);
  for (const item of new Set(lessons.map((found) => found.item))) await mergeLessonCopies(item);
  redirectLessonPositions(storedIds);
  if (!(await contentStore.sync())) throw new Error('The lessons and answers could not be stored.');
}

async function attachRuns(runs: readonly FoundRun[], storedIds: StoredRunIds): Promise<void> {
  for (const { item, run, origin, isDone } of runs) {
    const id = storedIds.get(run)!;
    if (findRunOrigin(id) === null) setRunOrigin(id, { ...origin, site: currentSite(), item: item.id });
    if (isDone) markPathItemDone({ id: assignmentProgressId(item.id) });
    copyLectureAnswers(origin, item.id);
  }
  for (const item of new Set(runs.map((found) => found.item))) await detachUntouchedRuns(item);
}

/** An item opens the copy that was used last, so a copy that the student has only looked at would hide one with work. */
async function detachUntouchedRuns(item: CourseItem): Promise<void> {
  const stored = await engine.request('runs');
  const runs = stored.map(({ id }) => id).filter((id) => findRunOrigin(id)?.item === item.id);
  if (runs.length < 2) return;
  const untouched: string[] = [];
  for (const run of runs) if (!(await mayHaveWork(run))) untouched.push(run);
  if (untouched.length < runs.length) for (const run of untouched) setRunOrigin(run, null);
}

async function attachLesson({ item, lesson }: FoundLesson, site: string): Promise<void> {
  const { id, ...stored } = lesson;
  const courseItem = { id: item.id, checksum: versionOf(lesson) };
  if (findCourseOrigin(id) === undefined) editCopy(id, (copy) => Object.assign(copy, { site, item: courseItem }));
  if (site === currentSite()) return;
  // With a derived ID, attaching the same work again adds no second copy.
  const copyId = `own-${jsonChecksum([currentSite(), id])}`;
  if (findUserLesson(copyId) === undefined) {
    setCopy(copyId, { ...findCopy(id)!, item: courseItem, shared: undefined });
    contentStore.edit(`lesson/${copyId}`, null, { ...stored, copy: undefined });
  }
  if (findUserLesson(copyId)?.text === lesson.text) await copyLessonProgress(id, copyId);
}

async function copyLessonProgress(from: string, to: string): Promise<void> {
  const items = ['progress', 'position'].map((kind) => [`${kind}/${to}`, contentStore.items.get(`${kind}/${from}`) ?? null] as const);
  await contentStore.import(items.filter(([, value]) => value !== null));
}

function hasAnswers({ id }: UserLesson): boolean {
  return isProgressDone(id) || Object.keys(findItem('progress', id)?.answers ?? {}).length > 0;
}

/** Keeps the newest copy with answers, or else the oldest. A copy whose answers are for another version moves to My lessons. */
async function mergeLessonCopies(item: CourseItem): Promise<void> {
  const copies = listStoredLessons(item);
  const kept = copies.findLast(hasAnswers) ?? copies[0];
  if (kept === undefined) return;
  for (const other of copies.filter((copy) => copy !== kept)) {
    const { id, ...stored } = other;
    const hasSameSteps = compareLessonTexts(kept.text, other.text) === 'content';
    if (hasSameSteps) await copyLessonProgress(id, kept.id);
    if (useUiState.getState().lesson === id) leaveLesson();
    if (hasAnswers(other) && !hasSameSteps) editCopy(id, (copy) => Object.assign(copy, { purpose: 'earlier', item: undefined }));
    else contentStore.edit(`lesson/${id}`, stored, null);
  }
}

/** Lets each lesson resume in this site's copy of its run, unless the lesson belongs to another site. */
function redirectLessonPositions(storedIds: StoredRunIds): void {
  for (const [lesson, { run, at }] of Object.entries(getItems('position'))) {
    const site = findCourseOrigin(lesson)?.site ?? currentSite();
    if (site === currentSite()) editItem('position', lesson, () => ({ run: storedIds.get(run) ?? run, at }));
  }
}

/** Moves the work that this site has stored under an alias of an item to the item's ID. */
export function moveWorkFromAliases(course: Course): void {
  for (const [id, { item: stored, document }] of listCopies()) {
    if (stored === undefined) continue;
    const origin = { item: stored.id, version: stored.checksum, documentId: document?.stamp?.id };
    const item = findItemOfCopy(course, document?.kind === 'lesson' ? 'lesson' : 'run', origin)?.id ?? origin.item;
    if (item === origin.item) continue;
    editCopy(id, (copy) => (copy.item = { ...stored, id: item }));
    if (isProgressDone(assignmentProgressId(origin.item))) markPathItemDone({ id: assignmentProgressId(item) });
    editItem('progress', assignmentProgressId(origin.item), () => null);
  }
}
