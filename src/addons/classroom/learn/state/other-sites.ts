// Reads and copies the work that this browser has stored under another site of the origin. That site keeps its work.
import { restoreWork } from '../../../../features/runs/state/restore-work.ts';
import { collectWork } from '../../../../features/runs/state/site-work.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { contentItemsOfKind } from '../../../../ui/state/content/content-items.ts';
import { readItemsOfSite, syncMigratedContent } from '../../../../ui/state/content/content.ts';
import { editItem } from '../../../../ui/state/content/item-access.ts';
import { appBasePath, currentSite, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import type { Course } from '../model/course.ts';
import { attachCourseWork } from './attach-work.ts';
import { findCourseWork, listCourseCopies, type WorkSource } from './find-work.ts';
import { claimPath, findPathOwner, listHandledSites, markSitesHandled } from './site-records.ts';

/** `lastUse` is in ms since the Unix epoch. */
export async function readOtherSite(site: string): Promise<WorkSource & { readonly lastUse: number }> {
  const [runs, items] = [await runJob('listSiteRuns', { site }), await readItemsOfSite(site)];
  const ids = new Set([...runs.map(({ id }) => id), ...contentItemsOfKind(items, 'lesson').map(([id]) => id)]);
  return { site, items, ids, lastUse: Math.max(0, ...runs.map(({ used }) => used)) };
}

/** Restores all work of a site here, as if from its backup, and attaches it. Returns one message for each part that was not copied. */
export async function copySiteWork(course: Course, site: string): Promise<readonly string[]> {
  const { work, problems: unread } = await collectWork(site);
  const items = new Map(work.items);
  // A site that has not been migrated yet has no record that a lesson is its own, and the restore would take that lesson away from it.
  for (const [id, copy] of listCourseCopies({ site, items, ids: { has: (each) => items.has(`lesson/${each}`) } }))
    editItem('copy', id, (stored) => (stored?.item === undefined ? copy : stored));
  const { storedIds, problems } = await restoreWork(work);
  await attachCourseWork(await findCourseWork(course, { site, items, ids: storedIds }), storedIds);
  if (unread.length + problems.length === 0) markSitesHandled([site, ...listHandledSites(site)]);
  return [...unread, ...problems];
}

/** Whether this page's path has work from before its course had an ID. */
export const hasUnclaimedPath = (): boolean =>
  listOtherSites().includes(appBasePath()) &&
  findPathOwner(appBasePath()) === null &&
  !listHandledSites(currentSite()).includes(appBasePath());

/** A failure is repeated when the course is next used. */
export async function claimWorkOfPath(course: Course): Promise<void> {
  if (!hasUnclaimedPath() || !(await syncMigratedContent())) return;
  try {
    // If some runs cannot be copied, the path's work is offered like that of any other path.
    await copySiteWork(course, appBasePath());
    claimPath(appBasePath());
  } catch (error) {
    console.warn('The earlier course work was not copied:', error);
  }
}
