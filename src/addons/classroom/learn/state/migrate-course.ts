// Attaches the work that was stored at this page's path: by release 0.2.0, or before the course had an ID.
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { appBasePath, currentSite, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { restoreWork } from '../../../../features/runs/state/restore-work.ts';
import { collectWork } from '../../../../features/runs/state/site-work.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import type { Course } from '../model/course.ts';
import { attachCourseWork } from './attach-work.ts';
import { findCourseWork, type CourseWork, type WorkSource } from './find-work.ts';
import { claimPath, findPathOwner, listHandledSites, markSitesHandled } from './site-records.ts';

const hasUnclaimedPath = (): boolean =>
  listOtherSites().includes(appBasePath()) &&
  findPathOwner(appBasePath()) === null &&
  !listHandledSites(currentSite()).includes(appBasePath());

export const isCourseMigrated = (): boolean => !hasUnclaimedPath();

/** A failed attempt is repeated when the course is next used. */
export async function migrateCourseWork(course: Course): Promise<void> {
  if (isCourseMigrated() || !(await contentStore.sync())) return;
  try {
    // If some runs cannot be copied, the path's work is offered like that of any other path.
    await copySiteWork(await findCourseWork(course, await readOtherSite(appBasePath())));
    claimPath(appBasePath());
  } catch (error) {
    console.warn('The earlier course work was not migrated:', error);
  }
}

export async function readOtherSite(site: string): Promise<WorkSource> {
  const runs = await runJob('listSiteRuns', { site });
  return { site, storedAt: site, runs: new Map(runs.map((run) => [run.id, run])) };
}

/** Copies all runs and lectures of the work's site to this site, and attaches the work. Returns one message for each run that was not copied. */
export async function copySiteWork(work: CourseWork): Promise<readonly string[]> {
  const collected = await collectWork(work.site);
  const { storedIds, ...restored } = await restoreWork(collected.work);
  const problems = [...collected.problems, ...restored.problems];
  await attachCourseWork(work, storedIds);
  if (problems.length === 0) markSitesHandled([work.site, ...listHandledSites(work.site)]);
  return problems;
}
