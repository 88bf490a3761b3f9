// The guided view, from an empty profile.
import type { Locator, Page } from '@playwright/test';
import { translatePage } from '../../src/ui/jsx/translator-testing.ts';
import { findAxeViolations } from '../../tools/tests/axe.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, reloadPage, test, type LabPage } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1366, height: 650 } });

const boardText = (page: Page, text: string): Locator => page.locator('.board-picture').getByText(text, { exact: true }).first();

async function next(lab: LabPage, expected: string | RegExp): Promise<void> {
  await lab.button('Next').click();
  await expect(lab.headline()).toContainText(expected);
}

test('pressing only Next shows Prepare, Promise, the gap, the no-op and Accept', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#world=failover');
  await expect(lab.headline()).toHaveText('A leader failover, step by step');
  await expect(page.getByRole('banner')).toContainText('Multi-Paxos');
  await expect(page.getByRole('slider')).toHaveCount(2);
  const controls = page.locator('button, a[href], input:not([type=file]), select, [role=slider]').filter({ visible: true });
  const counted = await controls.evaluateAll((all) => all.filter((e) => e.closest('.board, .step-markers, .shell-skips') === null).length);
  expect(counted).toBeLessThanOrEqual(25);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(lab.button('Next'), 'the first skip link leads to Next').toBeFocused();

  await next(lab, 'no running node knows it yet');
  await next(lab, 'times out');
  await next(lab, 'sends Prepare');
  await expect(boardText(page, 'Prepare 2.n1')).toBeVisible();
  await next(lab, 'becomes the leader');
  await expect(boardText(page, 'Promise 2.n1')).toBeVisible();
  await next(lab, 'adopts');
  await next(lab, 'fills that gap');
  await expect(boardText(page, 'no-op')).toBeVisible();
  await lab.button('Show the rule').click();
  await expect(page.locator('.pseudocode [data-taken]').last()).toContainText(/propose a no-op.*slot 4/);
  expect(await findAxeViolations(page, 'body')).toEqual([]);
  await next(lab, 'sends Accept');
  await expect(boardText(page, 'Accept 2.n1')).toBeVisible();
});

test('the keyboard moves by steps, a screen reader hears them, and translated text stays current', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('spoken')).toContainText('no running node knows it yet.');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('spoken')).toContainText('n1 times out and starts an election');
  await page.evaluate(`(${translatePage.toString()})()`);
  await page.keyboard.press('ArrowRight');
  await expect(lab.headline()).toContainText(/sends Prepare/i);
  await page.evaluate(`(${translatePage.toString()})()`);
  await page.keyboard.press('ArrowLeft');
  await expect(lab.headline()).toContainText(/times out/i);
  await page.keyboard.press('Space');
  await expect(lab.headline()).not.toContainText(/times out/i);
  await page.keyboard.press('Space');
  await expect(lab.playButton()).toHaveAttribute('aria-label', 'Play');
  await lab.card(5).press('Enter');
  await page.getByRole('menuitem', { name: /Restart/ }).press('Enter');
  await expect(lab.headline()).toContainText(/n5 restarts/i);
});

test('a scenario opens at its mark with its description, and keeps its suggestions', async ({ lab, page }) => {
  await lab.open('#world=split-brain');
  await expect(page.locator('.explanation-text')).toContainText('A partition is about to leave the leader');
  await expect(page.getByTestId('spoken')).toContainText('A partition is about to leave the leader');
  await next(lab, 'The network is partitioned');
  await reloadPage(page);
  await lab.ready();
  await lab.nextUntil('There are two leaders');
  const suggestions = page.getByRole('group', { name: 'Things to try' });
  await suggestions.getByRole('button', { name: /^Suggestion/ }).click();
  await expect(suggestions).toContainText('select slots 1 and 2');
  await lab.showAllPanels();
  await expect(suggestions).toContainText('compare slot 1');
});

test('Make a gap works while there is no leader', async ({ lab }) => {
  await lab.open('#world=failover');
  await expect(lab.headline()).toHaveText('A leader failover, step by step');
  await lab.button('Make a gap').click();
  await expect(lab.headline()).not.toHaveText('A leader failover, step by step');
  await lab.nextUntil('crashes');
  await lab.nextUntil('fills that gap');
});

test('a run that waits for the user offers an election at its first step', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await dropFiles(page, [['table.txt', 'cluster 3 exact election=lazy\nholds n2 promised 1.n1, voted 1 1.n1 x=4\n']]);
  await expect(lab.headline()).toHaveText('3 nodes start without a leader.');
  await expect(lab.button('Start an election on n1')).toBeVisible();
  await lab.nextUntil('The run has settled');
  await expect(page.getByRole('group', { name: 'What to try next' })).toHaveCount(0);
  await lab.button('Start an election on n1').click();
  await expect(lab.card(1)).toHaveAccessibleName(/candidate/);
});

test('the choice of all panels is remembered, and so is the guided view', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await next(lab, 'now chosen');
  await reloadPage(page);
  await lab.ready();
  await lab.showAllPanels();
  await expect(page.locator('.log-cell').first()).toBeVisible();
  await reloadPage(page);
  await lab.ready();
  await expect(page.locator('.log-cell').first()).toBeVisible();
  await lab.button('Guided view').click();
  await expect(lab.headline()).toBeVisible();
});

test('a run without bookmarks is presented by its steps', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await lab.button('Teach').click();
  await page.getByRole('menuitem', { name: /^Present/ }).click();
  await lab.button(/^Present on this screen/).click();
  const caption = page.locator('.hall-sentence');
  await expect(caption).toBeVisible();
  await expect(page.getByRole('group', { name: 'Things to try' })).toHaveCount(0);
  for (const text of ['A leader failover', 'now chosen', 'times out', 'sends Prepare', 'becomes the leader', 'adopts']) {
    await expect(caption).toContainText(text);
    await page.keyboard.press('PageDown');
  }
  await expect(caption).toContainText('fills that gap');
  await expect(boardText(page, 'no-op')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(caption).toContainText('adopts');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the steps and a lesson fit without scrolling the page', async ({ lab, page }) => {
    await lab.open('#world=failover');
    await next(lab, 'now chosen');
    for (const part of [lab.headline(), lab.button('Next'), lab.button('Menu'), boardText(page, 'slot 4')])
      await expect(part).toBeInViewport({ ratio: 1 });
    await page.evaluate(() => (location.hash = '#lesson=one-log'));
    await expect(page.locator('.answer').first()).toBeAttached();
    for (const part of [page.locator('.board'), lab.button('Question'), lab.button('Menu')])
      await expect(part).toBeInViewport({ ratio: 1 });
  });
});
