// @vitest-environment happy-dom
// @module-tag slow
// The course work of an earlier release follows its course, and joins no other. e2e/classroom/course-moves.spec.ts covers the page.
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';
import { loadReleasedProfile } from './released-profile-testing.ts';
import { readProfile } from './restore-testing.ts';

afterEach(async () => {
  await quitBrowser();
  vi.unstubAllGlobals();
});

/** The recorded profiles and backups of 0.2.0 and 0.3.0 are from `/lab/`. That path has the recorded course if `keepsOldPath` is set. */
async function visit(
  release: string,
  path: string,
  settings: { id?: string; title?: string } = {},
  keepsOldPath = false,
): Promise<Browser> {
  await quitBrowser();
  const course = JSON.parse(readFileSync(`e2e/releases/testdata/${release}/course.json`, 'utf8')) as object;
  history.replaceState(null, '', path);
  document.head.innerHTML = `<meta name="synod-course" content="Course" ${settings.id === undefined ? '' : `data-id="${settings.id}"`}>`;
  vi.stubGlobal('BroadcastChannel', undefined);
  vi.stubGlobal('fetch', async ({ pathname }: URL) => {
    if (pathname.startsWith(path)) return Response.json({ ...course, ...settings });
    return keepsOldPath ? Response.json(course) : new Response('', { status: 404 });
  });
  return restartBrowser();
}

async function readAnswer(browser: Browser): Promise<string> {
  await browser.follow('course=homework');
  return browser.run().notes;
}

/** Lists the answers in each lesson that this site's course keeps up to date. */
const listLessonAnswers = ({ listCopies, contentStore }: Browser): unknown[] =>
  listCopies().flatMap(([id, { item }]) => (item?.id === 'lesson' ? [contentStore.items.get(`progress/${id}`)] : []));

async function expectWork(browser: Browser): Promise<void> {
  expect(await readAnswer(browser)).toBe('It has the highest ballot.');
  expect(browser.contentStore.items.get(`progress/course:${browser.currentSite()}homework`)).toMatchObject({ done: true });
  expect(listLessonAnswers(browser)).toMatchObject([{ answers: { 1: 0 } }]);
  await browser.follow('course=lecture');
  expect(browser.run().bookmarks.map(({ title }) => title)).toContain('My experiment');
}

it('copies the work of release 0.2.0 to the ID that its path has gained, and leaves the originals', async () => {
  resetBrowserProfile();
  await loadReleasedProfile('0.2.0');
  await expectWork(await visit('0.2.0', '/lab/', { id: 'ds' }));
  await expectWork(await visit('0.2.0', '/lab/'));
});

const BACKUP = readFileSync('src/features/runs/state/testdata/backup-0.3.0.json', 'utf8');

it('attaches a backup from another path, so that an untouched copy does not hide it, and only once', async () => {
  resetBrowserProfile();
  const browser = await visit('0.3.0', '/moved/');
  expect(await readAnswer(browser)).toBe('');
  await browser.openFile(BACKUP);
  await expectWork(browser);
  const profile = await readProfile(browser);
  await browser.openFile(BACKUP);
  expect(await readProfile(browser)).toEqual(profile);
});

it('does not continue the backup of another course with the same material', async () => {
  resetBrowserProfile();
  const browser = await visit('0.3.0', '/other/', { title: 'Databases' }, true);
  await browser.openFile(BACKUP);
  expect([await readAnswer(browser), listLessonAnswers(browser)]).toEqual(['', []]);
});
