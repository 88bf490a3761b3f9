// The profile of release 0.6.0 opens whole after the browser was killed during its migration. SYNOD_KILLS sets the number of rounds.
import { cp } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { LATEST_MIGRATION } from '../../src/ui/state/documents/migrations/migration.ts';
import { CHROMIUM_OPTIONS } from '../playwright-config.ts';
import { expectHomework, expectLessonAnswer, visit } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { LabPage } from '../support/lab.ts';
import { expect, test as base } from '../support/new-user.ts';
import { startKillableBrowser, type KillableBrowser } from '../support/real-browser.ts';
import { COURSE_FIXTURES, type CourseFixtures } from '../support/sample-course.ts';
import {
  listRecordedCourseFiles,
  noteOn,
  readRecord,
  readRecordedFolder,
  readReleasedStorage,
  RECEIVED,
  RECEIVED_ANSWERS,
  RECORDED_COURSE_ID,
  STUDENTS,
} from './released-work.ts';

const test = base.extend<CourseFixtures>(COURSE_FIXTURES);

const RELEASE = '0.6.0';
const ROUNDS = Number(process.env['SYNOD_KILLS'] ?? LATEST_MIGRATION);
const NUMBER_KEY = `migrated/site /#${RECORDED_COURSE_ID}/`;

/** Runs in the page. Omits the sequence numbers of the tabs. */
async function readContent(): Promise<Record<string, unknown>> {
  const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
  const db = await resultOf(indexedDB.open('synod.content'));
  const rows = (await resultOf(db.transaction('items').objectStore('items').getAll())) as { key: string; value: unknown }[];
  db.close();
  return Object.fromEntries(rows.filter(({ key }) => !key.startsWith('applied/')).map(({ key, value }) => [key, value]));
}

/** Runs in the page. Reports each row that the page is about to write, before its transaction commits. */
function reportWrites(): void {
  const put = Reflect.get(IDBObjectStore.prototype, 'put');
  IDBObjectStore.prototype.put = function (this: IDBObjectStore, row: { key: string; value: unknown }) {
    if (row.key.startsWith('migrated/site')) console.info(`Migration ${String(row.value)}`);
    return put.call(this, row);
  };
}

test('SIGKILL during the migration', async ({ at, server, publish }) => {
  const received = readRecordedFolder(RELEASE, 'received');
  await publish(listRecordedCourseFiles(RECORDED_COURSE_ID, readRecordedFolder(RELEASE, 'published')));
  server.files = new Map([
    ...server.files,
    ['course.json', Buffer.from(readRecord(RELEASE, 'course.json'))],
    ['blank.html', Buffer.from('')],
  ]);

  async function inBrowser<T>(profile: string, use: (browser: KillableBrowser) => Promise<T>): Promise<T> {
    const browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, at(profile));
    return use(browser).finally(() => browser.kill());
  }

  /** After a kill, the browser sometimes cannot open its files at first. */
  async function readStoredContent(page: Page): Promise<Record<string, unknown>> {
    await page.goto(`${server.address}blank.html`);
    let content = {};
    await expect(async () => void (content = await page.evaluate(readContent))).toPass();
    return content;
  }

  const released = await inBrowser('released', async (browser) => {
    await browser.page.context().setStorageState(readReleasedStorage(RELEASE, server.address));
    const content = await readStoredContent(browser.page);
    await browser.quit();
    return content;
  });

  let migrated: object | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    const [profile, migration] = [`round-${round}`, LATEST_MIGRATION - (round % LATEST_MIGRATION)];
    await cp(at('released'), at(profile), { recursive: true });
    await inBrowser(profile, async ({ page }) => {
      await page.addInitScript(reportWrites);
      const written = page.waitForEvent('console', (message) => message.text() === `Migration ${migration}`);
      await page.goto(server.address, { waitUntil: 'commit' });
      await written;
    });

    await inBrowser(profile, async ({ page }) => {
      const left = await readStoredContent(page);
      console.log(`Killed while migration ${migration} was written. The stored number is ${JSON.stringify(left[NUMBER_KEY] ?? 0)}.`);
      expect(left).toMatchObject(released);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const lab = new LabPage(page);
      await lab.open(server.address);
      const content = await page.evaluate(readContent);
      expect(content).toEqual((migrated ??= content));

      await visit(lab, `${server.address}#course=lecture`);
      await expect(lab.headline()).toHaveText('My experiment');
      await visit(lab, `${server.address}#course=homework`);
      await expectHomework(page, '1 of 1');
      await visit(lab, server.address + received[RECEIVED.assignment.link]!.trim());
      await expect(page.getByLabel('Your answer')).toHaveValue(STUDENTS[1].answer);
      await dropFiles(page, [[RECEIVED.fileRun.file, received[RECEIVED.fileRun.file]!]]);
      await expect.poll(async () => (await lab.run()).notes).toBe(noteOn(RECEIVED.fileRun.title));
      await expect(page.locator('.answer[aria-pressed="true"]')).toContainText(RECEIVED_ANSWERS.answers[0]!);
      await visit(lab, `${server.address}#course=lesson`);
      await expectLessonAnswer(page, 'step 2 of 3');
    });
  }
});
