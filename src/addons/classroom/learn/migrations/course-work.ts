// Recognizes the course work of release 0.2.0, which recorded no origins, by its content or its title. A run gets the origin that later
// releases recorded, and the next migration converts it.
import { sameJson } from '../../../../base/index.ts';
import { findCopyIn, findReleasedItem, listReleasedItems } from '../../../../core/documents/migrations/released-items.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import type { Conversion, OldData } from '../../../../ui/state/documents/migrations/migration.ts';
import { readLocalJson } from '../../../../ui/state/persistence/local-storage.ts';
import { appBasePath, COURSE_ID_PREFIX, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { parseShownLesson } from '../../lessons/model/student-lesson.ts';
import { listCopiedItems, versionOf, type CourseItem } from '../model/course.ts';
import { announcedCourse } from '../state/announced-course.ts';
import { fetchOwnCourse } from '../state/fetch-course.ts';
import { findSiteOfLessonRun } from './lesson-copies.ts';

type Row = readonly [key: string, value: unknown];

export async function recognizeCourseWork(data: OldData): Promise<Conversion> {
  const course = announcedCourse !== null && mayLackOrigins(data) ? await fetchOwnCourse() : null;
  const published = course === null ? [] : listCopiedItems(course);
  const [lessons, runs] = [published.filter(({ kind }) => kind === 'Lesson'), published.filter(({ kind }) => kind !== 'Lesson')];
  return { items: new Map([...recognizeLessons(data, lessons), ...(runs.length === 0 ? [] : await recognizeRuns(data, runs))]) };
}

/** Courses have had IDs since 0.4.0. Releases 0.3.0 to 0.6.0 did this migration themselves, and marked the site. */
function mayLackOrigins({ site, items, records }: OldData): boolean {
  if (site.startsWith(COURSE_ID_PREFIX)) return false;
  if (records === undefined) return readLocalJson(`synod ${site} course-migrated`) !== true;
  const ofLessons = listReleasedItems(items, 'lesson').map(([, { origin }]) => origin);
  return ![...ofLessons, ...listReleasedItems(items, 'origin').map(([, origin]) => origin)].some((origin) => origin?.site === site);
}

/** If this browser has used no other path, all work without a site is from this one. */
const isOnlySite = ({ site, records }: OldData): boolean =>
  records === undefined && site === appBasePath() && listOtherSites().every((other) => other === site);

function compareLessonTexts(first: string, second: string): 'content' | 'title' | null {
  const [a, b] = [parseShownLesson(first).lesson, parseShownLesson(second).lesson];
  if (a === null || b === null) return null;
  if (sameJson(a.stops, b.stops)) return 'content';
  return a.title === b.title ? 'title' : null;
}

/** Each item that has no copy yet gets the newest lesson with its steps, or else with its title. */
function recognizeLessons(data: OldData, published: readonly CourseItem[]): Row[] {
  const { site, items } = data;
  const stored = listReleasedItems(items, 'lesson')
    .map(([id, lesson]) => ({ ...lesson, id, record: findCopyIn(items, id) }))
    .sort((a, b) => (a.created ?? 0) - (b.created ?? 0));
  const attached = new Set(stored.map(({ record }) => record?.site === site && record.item?.id));
  let candidates = stored
    .filter(({ imported, origin, record }) => imported === true && !origin && record?.purpose === 'received' && record.item === undefined)
    .filter(({ id }) => isOnlySite(data) || findSiteOfLessonRun(items, id) === site);
  const rows: Row[] = [];
  for (const evidence of ['content', 'title'])
    for (const item of published.filter(({ id }) => !attached.has(id))) {
      const lesson = candidates.findLast(({ text }) => compareLessonTexts(text, item.text) === evidence);
      if (lesson === undefined) continue;
      rows.push([`copy/${lesson.id}`, { ...lesson.record, site, item: { id: item.id, checksum: versionOf(lesson) } }]);
      attached.add(item.id);
      candidates = candidates.filter((other) => other !== lesson);
    }
  return rows;
}

async function recognizeRuns(data: OldData, published: readonly CourseItem[]): Promise<Row[]> {
  const { site, items, records } = data;
  const withOrigin = listReleasedItems(items, 'origin').map(([run]) => run);
  const recorded = [...withOrigin, ...[...items.keys()].flatMap((key) => /^copy\/(.+)/.exec(key)?.[1] ?? [])];
  const found = await runJob('findUnrecordedCopies', { site, records, recorded, items: published });
  const origins = found.map(({ run, item, isSameVersion }): Row => {
    const trace = isSameVersion ? published.find(({ id }) => id === item)!.text : '';
    return [`origin/${run}`, { site, item, version: isSameVersion ? versionOf({ text: trace }) : '', trace }];
  });
  // An assignment's progress had no site. If it can only be this site's, it counts even if the student has deleted the run.
  const done = published
    .filter(({ id }) => findReleasedItem(items, 'progress', `course:${id}`)?.done === true)
    .filter(({ id }) => isOnlySite(data) || found.some(({ item, hasWork }) => item === id && hasWork));
  return [...origins, ...done.map(({ id }): Row => [`progress/course:${site}${id}`, items.get(`progress/course:${id}`)])];
}
