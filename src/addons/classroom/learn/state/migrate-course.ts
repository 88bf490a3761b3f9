// Attaches the work that was stored at this page's path: by release 0.2.0, or before the course had an ID.
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { appBasePath, currentSite, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { listLecturesToRestore } from '../../../../features/runs/state/restore-lectures.ts';
import { contentItemsOfKind } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import type { Course } from '../model/course.ts';
import { attachCourseWork } from './attach-work.ts';
import { assignmentProgressId } from './course-origin.ts';
import { findCourseWork, wasDoneWithoutOrigin, type CourseWork, type WorkSource } from './find-work.ts';
import { markPathItemDone } from './path-progress.ts';
import { claimPath, findPathOwner, isSiteMigrated, listHandledSites, markSiteMigrated, markSitesHandled } from './site-records.ts';

const hasUnclaimedPath = (): boolean =>
  listOtherSites().includes(appBasePath()) &&
  findPathOwner(appBasePath()) === null &&
  !listHandledSites(currentSite()).includes(appBasePath());

export const isCourseMigrated = (): boolean => isSiteMigrated(currentSite()) && !hasUnclaimedPath();

/** A failed migration is repeated when the course is next used. */
export async function migrateCourseWork(course: Course): Promise<void> {
  if (isCourseMigrated() || !(await contentStore.sync())) return;
  try {
    if (currentSite() === appBasePath()) {
      const source = await readOwnSite();
      await attachCourseWork(await findWorkAtOwnPath(course, source), new Map([...source.runs.keys()].map((id) => [id, id])));
    } else if (hasUnclaimedPath()) {
      // If some runs cannot be copied, the path's work is offered like that of any other path.
      await copySiteWork(await findWorkAtOwnPath(course, await readOtherSite(appBasePath())));
      claimPath(appBasePath());
    }
    migrateProgress(course);
    markSiteMigrated();
  } catch (error) {
    console.warn('The earlier course work was not migrated:', error);
  }
}

async function readOwnSite(): Promise<WorkSource> {
  const runs = (await engine.request('runs')).filter(({ begun }) => begun < performance.timeOrigin);
  return { site: currentSite(), storedAt: currentSite(), runs: new Map(runs.map((run) => [run.id, run])), lacksOrigins: true };
}

export async function readOtherSite(site: string): Promise<WorkSource> {
  const runs = await runJob('listSiteRuns', { site });
  return { site, storedAt: site, runs: new Map(runs.map((run) => [run.id, run])), lacksOrigins: !isSiteMigrated(site) };
}

const isOnlyPath = (): boolean => listOtherSites().every((site) => site === appBasePath());

const findWorkAtOwnPath = (course: Course, source: WorkSource): Promise<CourseWork> =>
  findCourseWork(course, { ...source, isOnlySite: isOnlyPath() });

/** An assignment stays done even if the student has deleted its run. */
function migrateProgress({ items }: Course): void {
  if (isSiteMigrated(appBasePath()) || !isOnlyPath()) return;
  for (const { id } of items) if (wasDoneWithoutOrigin(id)) markPathItemDone({ id: assignmentProgressId(id) });
}

/** Copies all runs and lectures of the work's site to this site, and attaches the work. Returns one message for each run that was not copied. */
export async function copySiteWork(work: CourseWork): Promise<readonly string[]> {
  const { storedIds, problems } = await runJob('copySiteRuns', { from: work.site, to: currentSite() });
  const lectures = contentItemsOfKind(contentStore.items, 'lecture').filter(([, { site }]) => site === work.site);
  await contentStore.import(listLecturesToRestore(lectures, storedIds));
  await attachCourseWork(work, storedIds);
  if (problems.length === 0) markSitesHandled([work.site, ...listHandledSites(work.site)]);
  return problems;
}
