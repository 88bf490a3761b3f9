// Gives an origin to the course work that release 0.2.0 stored. The migration runs once per site, and deletes nothing.
import { sameJson } from '../../../base/index.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { readLocalJson, writeLocalJson } from '../../../ui/state/local-storage.ts';
import { appBasePath, hasVisitedOtherSite } from '../../../ui/state/tab-state.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { lessonContentStore } from '../../lessons/state/content.ts';
import { findRunOrigin, setRunOrigin } from '../../lessons/state/run-origins.ts';
import { useUserLessons } from '../../lessons/state/user-lessons.ts';
import type { Course, CourseItem } from '../model/course.ts';
import { findStoredLesson, originOf, progressIdOf } from './course-origin.ts';
import { markPathItemDone } from './path-progress.ts';

const markerKey = (): string => `synod ${appBasePath()} course-migrated`;

export const isCourseMigrated = (): boolean => readLocalJson(markerKey()) === true;

/** A failed migration is repeated when the course is next used. */
export async function migrateCourseWork({ items }: Course): Promise<void> {
  if (isCourseMigrated() || !(await lessonContentStore.sync())) return;
  try {
    const earlierRuns = (await engine.request('runs')).filter(({ begun }) => begun < performance.timeOrigin);
    const runs = earlierRuns.map(({ id }) => id).filter((id) => findRunOrigin(id) === null);
    for (const item of items) if (item.kind === 'Lesson') adoptLesson(item, runs);
    const traces = items.filter(({ kind }) => kind === 'Run' || kind === 'Assignment');
    const copies = runs.length === 0 ? [] : await runJob('findCourseCopies', { home: appBasePath(), runs, items: traces });
    for (const { run, item } of copies) setRunOrigin(run, { site: appBasePath(), item, version: '', trace: '' });
    for (const item of traces) {
      const isFromThisSite = !hasVisitedOtherSite() || copies.some((copy) => copy.item === item.id && copy.hasWork);
      if (isFromThisSite && useUiState.getState().lessons[`course:${item.id}`]?.done === true) markPathItemDone({ id: progressIdOf(item) });
    }
    writeLocalJson(markerKey(), true);
  } catch (error) {
    console.warn('The earlier course work was not migrated:', error);
  }
}

/** All sites shared their lessons, but each had its own runs. A lesson's run therefore identifies its site. */
function adoptLesson(item: CourseItem, runs: readonly string[]): void {
  const { lessonRuns } = useUiState.getState();
  const candidates = useUserLessons
    .getState()
    .lessons.filter(({ imported, origin }) => imported === true && origin === undefined)
    .filter(({ id }) => !hasVisitedOtherSite() || runs.includes(lessonRuns[id]?.run ?? ''));
  const published = candidates.length === 0 ? null : parseLesson(item.text).lesson;
  if (published === null || findStoredLesson(item) !== undefined) return;
  const found =
    candidates.findLast(({ text }) => sameJson(parseLesson(text).lesson?.stops, published.stops)) ??
    candidates.findLast(({ text }) => parseLesson(text).lesson?.title === published.title);
  if (found === undefined) return;
  const { id, ...stored } = found;
  lessonContentStore.edit(`lesson/${id}`, stored, { ...stored, copy: undefined, origin: originOf({ ...item, text: stored.text }) });
}
