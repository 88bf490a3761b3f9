// A frame that loses its storage only lets the user watch, and offers a tab of its own. external/webkit-frames.spec.ts checks WebKit itself.
import { deflateRawSync } from 'node:zlib';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { formatFragment } from '../../src/base/index.ts';
import { COURSE_FILES } from '../support/course-work.ts';
import { expect, test as base } from '../support/new-user.ts';
import { COURSE_FIXTURES, LESSON, type CourseFixtures } from '../support/sample-course.ts';
import { TestServer } from '../support/test-server.ts';

interface PlatformFixtures {
  /** Opens a page of another origin that embeds `url`. By default, the frame's storage ends with that page. */
  readonly embed: (url: string, attributes?: string) => Promise<FrameLocator>;
}

const test = base.extend<CourseFixtures>(COURSE_FIXTURES).extend<PlatformFixtures>({
  embed: async ({ page }, use) => {
    const platform = await new TestServer(new Map()).start();
    await use(async (url, attributes = 'credentialless') => {
      const html = `<!doctype html><link rel="icon" href="data:,"><iframe ${attributes} src="${url}" width="1300" height="620"></iframe>`;
      platform.files = new Map([['index.html', Buffer.from(html)]]);
      await page.goto(platform.address);
      return page.frameLocator('iframe');
    });
    await platform.stop();
  },
});

const QUESTION = '\n### Question: Who leads?\n\n- [ ] Nobody\n- [x] The first server\n  > Right.\n';

const promptIn = (frame: FrameLocator): Locator => frame.getByRole('dialog', { name: 'Work in a new tab' });

async function openNewTab(page: Page, frame: FrameLocator): Promise<Page> {
  const opening = page.context().waitForEvent('page');
  await promptIn(frame).getByRole('link', { name: 'Open in a new tab' }).click();
  return opening;
}

const watchHere = (frame: FrameLocator): Promise<void> => promptIn(frame).getByRole('button', { name: 'Watch here' }).click();

const readRun = (frame: FrameLocator): Promise<{ readonly acts: number; readonly tipEvent: number }> =>
  frame.locator('body').evaluate(() => window.synod.run()!);

test('an embedded assignment can be watched, and sends all work to a new tab', async ({ page, server, publish, embed }) => {
  await publish({ ...COURSE_FILES, 'course.txt': 'publish homework.txt\n' });
  const url = `${server.address}#course=homework`;
  const frame = await embed(url);
  await expect(promptIn(frame).getByLabel('Address', { exact: true })).toHaveValue(url);
  await watchHere(frame);
  const before = await readRun(frame);
  await frame.getByRole('button', { name: 'Next event' }).click();
  await frame.getByRole('button', { name: 'Next', exact: true }).click();
  await expect.poll(async () => (await readRun(frame)).tipEvent).toBeGreaterThan(before.tipEvent);

  const answer = frame.getByLabel('Your answer');
  const attempts = [
    () => answer.click(),
    () => answer.fill('It has the highest ballot.'),
    () => answer.press('a'),
    () => frame.getByRole('button', { name: 'Save submission' }).click(),
    () => frame.locator('[data-card]').first().click(),
    () => frame.getByRole('button', { name: 'Next', exact: true }).press('x'),
    () => frame.getByRole('button', { name: 'Next', exact: true }).press('b'),
    () => frame.getByRole('button', { name: 'Teach' }).click(),
  ];
  for (const attempt of attempts) {
    await attempt();
    await watchHere(frame);
  }
  await expect(answer).toBeEmpty();
  expect((await readRun(frame)).acts).toBe(before.acts);

  await frame.getByRole('button', { name: 'Watch only' }).click();
  const tab = await openNewTab(page, frame);
  await tab.getByLabel('Your answer').fill('It has the highest ballot.');
  await expect(tab.locator('.shell-storage-warning')).toHaveCount(0);
});

test('a lesson from a link takes no answer, and opens in a new tab', async ({ page, baseURL, embed }) => {
  const frame = await embed(`${baseURL}#${formatFragment({ 'lesson-text': deflateRawSync(LESSON + QUESTION).toString('base64url') })}`);
  await watchHere(frame);
  await frame.locator('.answer').first().click();
  await expect((await openNewTab(page, frame)).locator('.lesson-where')).toContainText('Majorities');
});

test('an assignment of levels opens its editor only in a new tab', async ({ page, server, publish, embed }) => {
  await publish({ 'course.txt': 'publish levels.txt\n', 'levels.txt': 'title Learners\ngoal level late-prepare\n' });
  const frame = await embed(`${server.address}#course=levels`);
  await watchHere(frame);
  await frame.getByRole('button', { name: 'Edit your code' }).click();
  await expect((await openNewTab(page, frame)).getByRole('region', { name: 'Learners' })).toBeVisible();
});

test('a frame that cannot open a tab shows the address, above an exercise', async ({ page, baseURL, embed }) => {
  const url = `${baseURL}#practise=leader`;
  const frame = await embed(url, 'credentialless sandbox="allow-scripts allow-same-origin"');
  await expect(promptIn(frame).getByLabel('Address', { exact: true })).toHaveValue(url);
  await watchHere(frame);
  await expect(frame.getByRole('dialog', { name: /^You are/ })).toBeVisible();
  expect(page.context().pages()).toHaveLength(1);
});

test('a frame that can only be watched shows the records, and does not claim that they are stored', async ({ baseURL, embed }) => {
  const frame = await embed(`${baseURL}#world=failover`);
  await watchHere(frame);
  await frame.getByRole('button', { name: 'Records', exact: true }).click();
  await frame
    .getByRole('gridcell', { name: /^n1, record/ })
    .first()
    .click();
  await expect(frame.getByRole('region', { name: 'Selected record' })).toContainText('Checksum');
  await expect(frame.getByRole('group', { name: 'Board' })).not.toContainText('IndexedDB');
  await frame.getByRole('button', { name: 'Close the record' }).click();
  await frame.getByRole('button', { name: 'Power failure' }).click();
  await expect(promptIn(frame)).toBeVisible();
});

test('an embedded lecture allows experiments, and asks nothing until the user leaves it', async ({ baseURL, embed }) => {
  const frame = await embed(`${baseURL}#world=failover&embed`);
  await frame.getByRole('button', { name: 'Next' }).click();
  await frame.getByRole('button', { name: 'Send a write' }).click();
  await expect.poll(async () => (await readRun(frame)).acts).toBeGreaterThan(0);
  await expect(frame.getByRole('dialog')).toHaveCount(0);
  await frame.locator('body').press('L');
  await expect(promptIn(frame).getByLabel('Address', { exact: true })).toHaveValue(`${baseURL}#world=failover`);
});
