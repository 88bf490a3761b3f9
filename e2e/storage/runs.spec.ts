// Managing stored runs, and taking over a run from another tab, including over plain HTTP.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import { chromium } from '@playwright/test';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { elect } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { ASSIGNMENT } from '../support/sample-course.ts';
import { HEALTHY_SCENARIO, expect, LabPage, test, watchErrors, type DownloadedFile } from '../support/lab.ts';
import { APP_PORT, APP_BASE_PATH, CHROMIUM_OPTIONS } from '../playwright-config.ts';

const stability = getBuiltInLesson('stability');

const OTHER_SCENARIO = HEALTHY_SCENARIO.replace('A calm cluster', 'Homework').replace('seed=3', 'seed=4');

test('opening a world keeps the previous run, and each run can be opened, renamed, saved and deleted', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  const calm = await lab.digest();
  await lab.world(OTHER_SCENARIO);
  await page.keyboard.press('Shift+O');
  const runs = lab.drawer('My runs');
  const run = (title: string) => runs.getByRole('listitem').filter({ hasText: title });
  await expect(run('Homework')).toContainText('Open now');
  await expect(run('A calm cluster')).toContainText('Modified, kept');

  await test.step('rename a run while another is open, then open it', async () => {
    await run('A calm cluster').getByRole('button', { name: 'Rename “A calm cluster”' }).click();
    await page.keyboard.type('Lecture 5');
    await page.keyboard.press('Enter');
    await expect(run('A calm cluster')).toHaveCount(0);
    await runs.getByRole('button', { name: /^Lecture 5/ }).click();
    await expect.poll(async () => (await lab.run()).title).toBe('Lecture 5');
    expect(await lab.digest()).toEqual(calm);
    await page.reload();
    await lab.ready();
    expect((await lab.run()).title).toBe('Lecture 5');
    expect(await lab.digest()).toEqual(calm);
  });

  await test.step('save a run without opening it', async () => {
    const downloading = page.waitForEvent('download');
    await run('Homework').getByRole('button', { name: 'Save “Homework” as a file' }).click();
    const file = await downloading;
    expect(file.suggestedFilename()).toBe('homework.synod.json');
    expect(await readFile(await file.path(), 'utf8')).toContain('"title":"Homework"');
  });

  await test.step('deleting needs confirmation and is disabled for the open run', async () => {
    await expect(run('Lecture 5').getByRole('button', { name: /^Delete/ })).toBeDisabled();
    await run('Homework')
      .getByRole('button', { name: /^Delete/ })
      .click();
    await page.getByRole('dialog', { name: 'Delete “Homework”?' }).getByRole('button', { name: 'Delete', exact: true }).click();
    await expect(run('Homework')).toHaveCount(0);
    await expect(run('Lecture 5')).toHaveCount(1);
    await lab.notice('The run was deleted').getByRole('button', { name: 'Undo' }).click();
    await runs.getByRole('button', { name: /^Homework/ }).click();
    await expect.poll(async () => (await lab.run()).title).toBe('Homework');
  });
});

test('returning to a lesson reopens its run', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const card = page.getByRole('button', { name: new RegExp(`^(Start|Continue) ${stability.title}$`) });
  await page.keyboard.press('l');
  await page.locator('.path-more > summary').click();
  await card.click();
  await expect.poll(async () => (await lab.run()).title).toBe(stability.title);
  await expect(page.getByRole('heading', { name: stability.stops[0]!.title })).toBeVisible();
  const { id } = await lab.run();
  const atStop = await lab.digest();
  // Opening another run by URL closes the lesson.
  await page.evaluate(() => (location.hash = '#world=a-calm-cluster'));
  await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster');
  await expect(page.locator('[data-part="lesson"]')).toHaveCount(0);
  await page.keyboard.press('l');
  await card.click();
  await expect.poll(async () => (await lab.run()).id).toBe(id);
  await expect.poll(() => lab.digest()).toEqual(atStop);
});

test('a URL that names a stored run opens it, and an unknown name shows a notice', async ({ lab, context }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { event } = await lab.digest();
  await lab.world(OTHER_SCENARIO);
  const tab = new LabPage(await context.newPage());
  await tab.open(`#world=a-calm-cluster&event=${event - 3}`);
  await expect.poll(async () => (await tab.run()).title).toBe('A calm cluster');
  await expect.poll(async () => (await tab.digest()).event).toBe(event - 3);
  await tab.page.evaluate(() => (location.hash = '#world=homework-of-last-year&event=12'));
  await expect(tab.notice('The linked run is not stored in this browser')).toBeVisible();
  expect((await tab.run()).title).toBe('A calm cluster');
});

async function handOverBetweenTabs(first: LabPage, second: LabPage, url: string): Promise<void> {
  await first.open(url);
  await first.world(HEALTHY_SCENARIO);
  await first.until('acknowledged 5');
  const before = await first.digest();
  await second.page.goto(url);
  await second.page.waitForFunction(() => window.synod?.ready());
  const banner = (target: LabPage) => target.page.getByRole('region', { name: 'Run status' });
  await expect(banner(second)).toContainText('Open in another tab.');
  await banner(second).getByRole('button', { name: 'Continue here' }).click();
  await expect.poll(async () => (await second.run()).readOnly).toBe(false);
  expect((await second.digest()).digest).toBe(before.digest);
  await expect(banner(first)).toContainText('Another tab took over this run.');
  await second.until('acknowledged 8');
  const later = await second.digest();
  expect(later.disksMatchStore).toBe(true);
  await second.page.close({ runBeforeUnload: true });
  await expect(banner(first)).toContainText('The other tab was closed.');
  await banner(first).getByRole('button', { name: 'Continue here' }).click();
  await expect.poll(async () => (await first.run()).readOnly).toBe(false);
  expect((await first.digest()).digest).toBe(later.digest);
  await first.until('acknowledged 10');
}

test(
  'a run open in another tab can be taken over, both while that tab is open and after it closes',
  { tag: '@ci' },
  async ({ lab, context }) => {
    await handOverBetweenTabs(lab, new LabPage(await context.newPage()), '');
  },
);

test('two tabs share a run safely over plain HTTP, where locks and the file system are unavailable', async () => {
  const browser = await chromium.launch({
    ...CHROMIUM_OPTIONS,
    args: [...CHROMIUM_OPTIONS.args, '--host-resolver-rules=MAP school.test 127.0.0.1'],
  });
  try {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    const [first, second] = [new LabPage(await context.newPage()), new LabPage(await context.newPage())];
    const errors = [watchErrors(first.page), watchErrors(second.page)];
    await handOverBetweenTabs(first, second, `http://school.test:${APP_PORT}${APP_BASE_PATH}`);
    expect(await first.page.evaluate(() => [isSecureContext, 'locks' in navigator, 'storage' in navigator])).toEqual([false, false, false]);
    expect(errors).toEqual([[], []]);
  } finally {
    await browser.close();
  }
});

test('a read-only tab says that its run was deleted, and offers to save it', async ({ lab, page, context }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { title } = await lab.run();
  const second = new LabPage(await context.newPage());
  await second.page.goto('');
  await second.ready();
  await second.command('My runs');
  await expect(second.button(`Rename “${title}”`)).toBeDisabled();
  await lab.world(OTHER_SCENARIO);
  await lab.command('My runs');
  await expect(page.locator('.run', { hasText: title })).toContainText('in another tab');
  await lab.button(`Delete “${title}”`).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete', exact: true }).click();
  const banner = second.page.getByRole('region', { name: 'Run status' });
  await expect(banner).toContainText('This run was deleted.');
  const downloading = second.page.waitForEvent('download');
  await banner.getByRole('button', { name: 'Save the run' }).click();
  expect((await downloading).suggestedFilename()).toBe('a-calm-cluster.synod.json');
  await lab.notice('The run was deleted').getByRole('button', { name: 'Undo' }).click();
  await banner.getByRole('button', { name: 'Continue here' }).click();
  await expect.poll(() => second.run()).toMatchObject({ title, readOnly: false });
  expect((await lab.run()).readOnly).toBe(false);
});

test('a second tab, and a tab that has lost its run, save the stored run', async ({ lab, page, context }) => {
  const crash = (tab: LabPage, node: number): Promise<unknown> =>
    tab.page.evaluate((n) => window.synod.input({ kind: 'crash', node: n }), node);
  const listCrashes = ({ text }: DownloadedFile): string[] => [...text.matchAll(/"kind":"crash","node":(\d)/g)].map(([, node]) => node!);
  await lab.openWorld('title Two tabs\ncluster 5 exact\ntimeout n1\nrun until leader n1');
  const second = new LabPage(await context.newPage());
  await second.open();
  await expect.poll(async () => (await second.run()).readOnly).toBe(true);

  await crash(lab, 1);
  expect(listCrashes(await second.download(() => second.page.locator('body').press('s')))).toEqual(['1']);
  await lab.button('Back').click();
  await crash(lab, 2);
  expect(listCrashes(await second.download(() => second.share('Save as a file')))).toEqual(['1', '2']);
  expect((await second.run()).branches).toEqual((await lab.run()).branches);

  await second.button('Continue here').click();
  await expect.poll(async () => (await lab.run()).readOnly).toBe(true);
  await second.ready();
  await crash(second, 3);
  expect(listCrashes(await lab.download(() => page.locator('body').press('s')))).toEqual(['1', '2', '3']);
});

test('a second tab submits the best branch of the stored run', async ({ lab, page, context }) => {
  await lab.openPaused();
  await dropFiles(page, [['homework.txt', ASSIGNMENT]]);
  await page.getByLabel('Your name').fill('Ada');
  await expect.poll(async () => (await lab.run()).author).toBe('Ada');
  const { tipEvent: start } = await lab.run();
  const second = new LabPage(await context.newPage());
  await second.open();
  await expect(second.page.getByLabel('Your name')).toHaveValue('Ada');

  await elect(lab, 5);
  await page.evaluate((event) => window.synod.seek(event), start);
  await elect(lab, 4);
  await page.getByLabel('Your name').fill('Ada King');
  const submit = (tab: LabPage): Promise<DownloadedFile> => tab.download(() => tab.button('Save submission').click());
  expect(await submit(lab)).toEqual(await submit(second));
  await expect(second.notice('Saved your best branch')).toBeVisible();
});
