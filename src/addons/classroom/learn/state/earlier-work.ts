// Offers the work that another path or a backup has for this course. Only the student knows whether a similar course is the same one.
import { errorMessageOf, formatWordList } from '../../../../base/index.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import type { RestoredBackup } from '../../../../ui/state/feature-registry.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { appBasePath, COURSE_ID_PREFIX, currentSite, listOtherSites } from '../../../../ui/state/runs/tab-state.ts';
import { runTransition } from '../../../../ui/state/playback/transitions.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { listCopiedItems, findByCourseId, type Course } from '../model/course.ts';
import { attachCourseWork } from './attach-work.ts';
import { fetchCourse } from './fetch-course.ts';
import { findCourseWork, type CourseWork } from './find-work.ts';
import { copySiteWork, readOtherSite } from './other-sites.ts';
import { useOpenCourseItem } from './open-item.ts';
import { findPathOwner, listHandledSites, markSitesHandled } from './site-records.ts';

export const EARLIER_WORK_NOTICE_ID = 'course-work';
export const COPIED_WORK_NOTICE_ID = 'copied-work';
const OTHER_PATH_TIMEOUT_MS = 3_000;
const MAX_TITLES_SHOWN = 3;

type OpenItem = (id: string) => Promise<unknown>;

/** Attaches work, and returns one message for each part that failed. */
type WorkTransfer = () => Promise<readonly string[]>;

const belongsToOtherId = (site: string): boolean =>
  (site.startsWith(COURSE_ID_PREFIX) ? site : (findPathOwner(site) ?? currentSite())) !== currentSite();

export const listUnhandledPaths = (): readonly string[] =>
  listOtherSites().filter((site) => !belongsToOtherId(site) && !listHandledSites(currentSite()).includes(site));

/** The work's path may still publish a course, which then decides. Otherwise the work must share more than an ID with an item. */
async function mayBelongToCourse(work: CourseWork, course: Course): Promise<boolean> {
  const found = work.copies;
  if (found.length === 0) return false;
  const other = await fetchCourse(work.site, { cache: 'no-cache', signal: AbortSignal.timeout(OTHER_PATH_TIMEOUT_MS) }).catch(() => null);
  if (other === null) return found.some(({ matchedBy }) => matchedBy !== 'id');
  if (other.id !== undefined) return other.id === course.id;
  const hasSameItems = listCopiedItems(other).every(({ id, title }) => findByCourseId(course.items, id)?.title === title);
  return other.title === course.title && (hasSameItems || found.some(({ matchedBy }) => matchedBy === 'content'));
}

/** Offers the most recently used path first, and the next one after the student has decided. */
export async function offerWorkOfOtherPaths(course: Course, openItem: OpenItem): Promise<void> {
  const offerNext = (): void => void offerWorkOfOtherPaths(course, openItem);
  try {
    const sources: Awaited<ReturnType<typeof readOtherSite>>[] = [];
    for (const path of listUnhandledPaths()) sources.push(await readOtherSite(path));
    for (const source of sources.sort((a, b) => b.lastUse - a.lastUse)) {
      const work = await findCourseWork(course, source);
      if (!(await mayBelongToCourse(work, course))) continue;
      const transfer: WorkTransfer = () => copySiteWork(course, work.site);
      return showOffer(work, {
        accept: () => void acceptOffer(transfer, openItem).then((isComplete) => isComplete && offerNext()),
        decline: () => {
          markSitesHandled([work.site, ...listHandledSites(work.site)]);
          offerNext();
        },
      });
    }
  } catch (error) {
    console.warn('The work of other paths could not be read:', error);
  }
}

/** Attaches a backup's work if it is from this site or clearly has this course's items. Work that is only similar is offered. */
export async function attachRestoredWork(course: Course, backup: RestoredBackup, openItem: OpenItem): Promise<void> {
  const { site, items, storedIds } = backup;
  if (site !== currentSite() && belongsToOtherId(site)) return;
  const work = await findCourseWork(course, { site, items, ids: storedIds });
  const transfer: WorkTransfer = () => attachCourseWork(work, storedIds).then(() => []);
  const isFromThisSite = [currentSite(), appBasePath()].includes(site);
  if (!isFromThisSite && !(await mayBelongToCourse(work, course))) return;
  const evidence = work.copies.map(({ matchedBy }) => matchedBy);
  if (isFromThisSite || (evidence.includes('content') && !evidence.includes('id'))) await transferAndReopen(transfer, openItem);
  else showOffer(work, { accept: () => void acceptOffer(transfer, openItem), decline: () => undefined });
}

function showOffer(work: CourseWork, { accept, decline }: Readonly<Record<'accept' | 'decline', () => void>>): void {
  const titles = [...new Set(work.copies.map(({ item }) => `“${item.title}”`))];
  const shown =
    titles.length > MAX_TITLES_SHOWN ? [...titles.slice(0, MAX_TITLES_SHOWN), `${titles.length - MAX_TITLES_SHOWN} more`] : titles;
  showNotice({
    id: EARLIER_WORK_NOTICE_ID,
    tone: 'warning',
    title: 'You have work from another address',
    text: `You opened ${formatWordList(shown)} at ${work.site}. If that was this course, copy your work to continue it here.`,
    action: { label: 'Copy my work here', run: accept },
    otherActions: [{ label: 'That was another course', run: decline }],
  });
}

async function acceptOffer(transfer: WorkTransfer, openItem: OpenItem): Promise<boolean> {
  if (!(await transferAndReopen(transfer, openItem))) return false;
  const text = 'Nothing was overwritten. If you worked on a run at both addresses, both copies are in My runs.';
  showNotice({ id: COPIED_WORK_NOTICE_ID, title: 'Your work was copied', text });
  return true;
}

/** Opens the open item again, because it may now have another copy. Returns whether all work was attached. */
function transferAndReopen(transfer: WorkTransfer, openItem: OpenItem): Promise<boolean> {
  return runTransition(async () => {
    const { id } = useOpenCourseItem.getState();
    // The engine replies only after it has stored the open run, which must not be taken for an untouched copy.
    await engine.request('digest').catch(() => null);
    const [problem] = await transfer().catch((error: unknown) => [errorMessageOf(error)]);
    if (id !== null && useUiState.getState().dialog === null) await openItem(id);
    if (problem !== undefined)
      showNotice({ id: COPIED_WORK_NOTICE_ID, tone: 'error', title: 'Some of your earlier work was not copied', text: problem });
    return problem === undefined;
  });
}
