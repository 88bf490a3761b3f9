// The browser's Back and Forward buttons, and addresses that are copied to another browser.
import '../../src/protocols/register/all.ts';
import { titleToUrlSlug } from '../../src/base/slug.ts';
import { BUILT_IN_SCENARIOS } from '../../src/core/scenario/built-in-scenarios.ts';
import { BUILT_IN_ASSIGNMENTS } from '../../src/addons/classroom/homework/model/assignments.ts';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { inlineToPlainText } from '../../src/addons/classroom/lessons/model/index.ts';
import { expect, HEALTHY_SCENARIO, LabPage, reloadPage, test } from '../support/lab.ts';
import { beginLesson, stepUntilVisible } from '../support/lesson-steps.ts';
import type { Locator, Page } from '@playwright/test';

const lesson = getBuiltInLesson('leader-dies');

const stepHeading = (page: Page, index: number): Locator =>
  page.locator('[data-part="lesson"]').getByRole('heading', { name: inlineToPlainText(lesson.stops[index]!.title) });

const historyLength = (page: Page): Promise<number> => page.evaluate(() => history.length);

/** Presses a key that opens a dialog or a sheet, and waits for its history entry. */
async function openWithKey(page: Page, key: string): Promise<void> {
  const before = await historyLength(page);
  await page.keyboard.press(key);
  await expect.poll(() => historyLength(page)).toBe(before + 1);
}

test('Back leaves a lesson, and Forward, a reload and the address return to its step', async ({ lab, page, browser }) => {
  const player = await beginLesson(lab, lesson);
  await expect(page).toHaveURL(/#lesson=leader-dies&step=1$/);
  const length = await historyLength(page);
  await player.locator('.answer').first().click();
  await stepUntilVisible(stepHeading(page, 1));
  await expect(page).toHaveURL(/#lesson=leader-dies&step=2$/);
  expect(await historyLength(page)).toBe(length);
  const [address, { id }] = [page.url(), await lab.run()];

  await page.goBack();
  await expect(player).toHaveCount(0);
  expect((await lab.run()).id).not.toBe(id);
  await page.goForward();
  await expect(stepHeading(page, 1)).toBeVisible();
  await reloadPage(page);
  await lab.ready();
  await expect(stepHeading(page, 1)).toBeVisible();
  expect((await lab.run()).id).toBe(id);

  const other = await browser.newPage();
  await other.goto(address);
  await expect(stepHeading(other, 1)).toBeVisible();
  await other.goto(`${address}#lesson=majority`);
  await expect(other).toHaveURL(/#lesson=majority&step=1$/);
  await other.close();
});

test('a reload that loses the history entry keeps the open run, although the address is stale', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { id } = await lab.run();
  await page.addInitScript(() => history.replaceState(null, '', '#world=leader-dies'));
  await reloadPage(page);
  await lab.ready();
  expect((await lab.run()).id).toBe(id);
});

test('Back closes a dialog or a phone sheet, and skips one that is already closed', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await expect(page).toHaveURL(/#world=a-calm-cluster/);
  const dialog = page.getByRole('dialog');
  await openWithKey(page, 'Shift+N');
  await expect(dialog).toBeVisible();
  await page.goBack();
  await expect(dialog).toHaveCount(0);
  await page.goForward();
  await expect(dialog).toBeVisible();
  await page.goBack();
  await expect(dialog).toHaveCount(0);

  await page.setViewportSize({ width: 390, height: 664 });
  const sheet = page.locator('[data-part="drawer"]');
  await page.keyboard.press('l');
  await expect(sheet).toBeVisible();
  await page.goBack();
  await expect(sheet).toHaveCount(0);
  await page.goForward();
  await expect(sheet).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(sheet).toHaveCount(0);
  await page.goBack();
  await expect.poll(async () => (await lab.run()).title).not.toBe('A calm cluster');
});

test('the address of a built-in scenario, assignment or exercise opens it in a browser that does not store it', async ({ page }) => {
  const lab = new LabPage(page);
  const [scenario, assignment] = [BUILT_IN_SCENARIOS.find(({ id }) => id === 'calm')!, BUILT_IN_ASSIGNMENTS[0]!];
  await lab.open(`#world=${titleToUrlSlug(scenario.title)}&event=3000`);
  expect((await lab.run()).title).toBe(scenario.title);
  expect((await lab.digest()).event).toBe(3000);

  await page.goto(`#world=${assignment.id}&assignment&event=9999&now`);
  await expect(page).toHaveURL(/&assignment&event=(?!9999)/);
  await expect.poll(async () => (await lab.run()).title).toBe(assignment.title);
  await page.goto('#practise=acceptor&seed=7&edition=2');
  await expect(page.getByRole('dialog')).toBeVisible();
  await reloadPage(page);
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(page).toHaveURL(/#practise=acceptor&seed=7&edition=2$/);

  await page.goBack();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.goBack();
  await expect.poll(async () => (await lab.run()).title).toBe(scenario.title);
});
