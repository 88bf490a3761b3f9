// The side-by-side view, with two branches: by mouse, by keyboard, on a phone, on the projector and in a saved web page.
import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { findAxeViolations } from '../../tools/tests/axe.ts';
import { holdScripts } from '../support/hold-scripts.ts';
import { reloadPage, watchErrors, type LabPage } from '../support/lab.ts';
import { findLayoutProblems } from '../support/mobile-layout-checks.ts';
import { expect, test } from '../support/new-user.ts';
import { addBookmark, SAMPLE_STOPS } from '../support/sample-lecture.ts';

const ONE_WRITE_SCENARIO = `
title One write
cluster 3 seed=3 clients=0
timeout n1
run until leader n1
run 40ms
command x=7 to n1
open here
run until acknowledged x=7
run 5ms
`;

const BRANCH_NAME = 'Accept to n3 lost';

const comparisonIn = (page: Page): Locator => page.getByRole('dialog', { name: 'Two branches' });
const captionIn = (page: Page): Locator => page.getByRole('region', { name: 'The difference' });
const positionIn = (page: Page): Locator => page.locator('.comparison-position');

/** Identifies the open run's state, inputs and displayed step. */
const readPlace = (lab: LabPage): Promise<unknown> =>
  lab.page.evaluate(async () => {
    const { acts, branches } = window.synod.run()!;
    return [await window.synod.digest(), acts, branches, window.synod.frame()!.board?.step?.headline, window.synod.playing()];
  });

async function dropAcceptToN3(lab: LabPage): Promise<void> {
  await lab.open();
  await lab.world(ONE_WRITE_SCENARIO);
  await lab.nextUntil('proposes');
  const accept = (await lab.frame()).flights.find(({ type, to }) => type === 'Accept' && to === 3)!;
  await lab.page.locator(`[data-flight="${accept.id}"]`).click();
  await lab.page.getByRole('menuitem', { name: /^Drop/ }).first().click();
  await expect(lab.notice(/^New branch/)).toBeVisible();
  await lab.waitForFrame();
}

async function compareBranches(lab: LabPage): Promise<void> {
  await lab.button('Compare branches').click();
  await expect(positionIn(lab.page)).toContainText('Step 1 of');
}

test('a user drops a message, compares the two branches, and returns to the same step', { tag: '@ci' }, async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  const place = await readPlace(lab);
  await lab.pressInNotice(/^New branch/, 'Compare');
  const [left, right] = [page.getByRole('region', { name: /^Left: / }), page.getByRole('region', { name: `Right: ${BRANCH_NAME}` })];
  await expect(captionIn(page).getByRole('heading')).toContainText(/Right.*Accept.* to n3 is lost/);
  await expect(right.locator('.compared-outlines rect')).toHaveCount(1);
  for (const part of [left, right, captionIn(page), lab.button('Next')]) await expect(part).toBeInViewport({ ratio: 1 });

  await lab.button('Next').dblclick();
  await expect(positionIn(page)).toContainText('Step 3 of');
  await lab.button('Back').click();
  await expect(positionIn(page)).toContainText('Step 2 of');
  await lab.button('End').click();
  await expect(lab.button('Next')).toBeDisabled();
  await lab.button('First difference').click();
  await lab.button('Back').click();
  await expect(positionIn(page)).toContainText('1 step before');
  await expect(page.locator('.compared-outlines rect')).toHaveCount(0);

  await page.goBack();
  await expect(comparisonIn(page)).toHaveCount(0);
  expect(await readPlace(lab)).toEqual(place);
});

test('the keys move only the comparison, and Escape returns the focus', async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  const place = await readPlace(lab);
  await lab.button('Compare branches').press('Enter');
  await expect(positionIn(page)).toContainText('Step 1 of');
  await expect(comparisonIn(page)).toBeFocused();
  for (const key of ['ArrowRight', 'PageDown', 'ArrowRight', 'ArrowLeft', 'x', 'Space', 'Control+z', 'Shift+ArrowRight'])
    await page.keyboard.press(key);
  await expect(positionIn(page)).toContainText('Step 3 of');
  await page.getByRole('slider', { name: 'Position' }).press('ArrowRight');
  await expect(positionIn(page)).toContainText('Step 4 of');
  await page.keyboard.press('End');
  await expect(lab.button('Next')).toBeDisabled();
  await page.keyboard.press('Home');
  await expect(positionIn(page)).toContainText('Step 1 of');
  await page.keyboard.press('Escape');
  await expect(lab.button('Compare branches')).toBeFocused();
  expect(await readPlace(lab)).toEqual(place);
});

test('a screen reader gets each caption and both boards, and axe finds no violation', async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  await compareBranches(lab);
  await lab.button('Next').click();
  await expect(positionIn(page)).toContainText('Step 2 of');
  await expect(page.getByRole('log')).toContainText((await captionIn(page).getByRole('paragraph').textContent())!);
  await expect(comparisonIn(page).getByRole('list', { name: 'The board in sentences' })).toHaveCount(2);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expect(page.locator('html')).not.toHaveAttribute('data-turning');
    expect(await findAxeViolations(page, '[role=dialog]')).toEqual([]);
  }
});

test('Escape cancels a comparison that is loading, and a reload shows the run at the same step', async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  const { event } = await lab.digest();
  const release = await holdScripts(page, 'ComparisonDialog');
  const requested = page.waitForRequest(/ComparisonDialog/);
  await lab.button('Compare branches').click();
  await requested;
  await page.keyboard.press('x');
  await page.keyboard.press('Escape');
  await release();
  await compareBranches(lab);
  await reloadPage(page);
  await lab.ready();
  await expect(comparisonIn(page)).toHaveCount(0);
  await expect.poll(async () => (await lab.frame()).event).toBe(event);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('both clusters or both logs are in view, and the caption names the sides by their places', async ({ lab, page }) => {
    await dropAcceptToN3(lab);
    await lab.pressInNotice(/^New branch/, 'Compare');
    const sides = [page.getByRole('region', { name: /^Top: / }), page.getByRole('region', { name: `Bottom: ${BRANCH_NAME}` })];
    await expect(captionIn(page)).toContainText('Bottom');
    for (const part of [...sides, captionIn(page), lab.button('Next')]) await expect(part).toBeInViewport({ ratio: 1 });
    expect(await findLayoutProblems(page)).toEqual([]);
    await expect(page.getByRole('radio', { name: 'Clusters differ' })).toBeChecked();
    await page.getByRole('radio', { name: 'Logs' }).tap();
    for (const side of sides) await expect(side.locator('svg.board-picture')).toContainText('Chosen');
    await page.setViewportSize({ width: 664, height: 390 });
    await expect(captionIn(page)).toContainText('Right');
    await expect(lab.button('Next')).toBeInViewport({ ratio: 1 });
  });
});

test('the projector follows the comparison, also after its reload, and an open question refuses it', async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  const opening = page.waitForEvent('popup');
  await lab.choose('Teach', 'Present on two screens');
  const audience = await opening;
  const errors = watchErrors(audience);
  await expect(audience.locator('.hall-board .board-picture')).toBeVisible();
  const place = await readPlace(lab);
  await compareBranches(lab);
  const expectSameCaption = async (): Promise<void> => expect(captionIn(audience)).toHaveText((await captionIn(page).textContent())!);
  await expectSameCaption();

  await audience.keyboard.press('PageDown');
  await expect(positionIn(page)).toContainText('Step 2 of');
  await expectSameCaption();
  await audience.reload();
  await expectSameCaption();
  await expect(audience.locator('.compared-side .board-picture')).toHaveCount(2);
  for (const key of ['x', 'Escape']) await audience.keyboard.press(key);
  await expect(audience.locator('.hall-board')).toBeVisible();
  expect(await readPlace(lab)).toEqual(place);

  await addBookmark(page, SAMPLE_STOPS[0]);
  await expect(audience.getByRole('region', { name: 'Question' })).toBeVisible();
  await lab.command('Compare branches');
  await expect(lab.notice('The question comes first')).toBeVisible();
  await expect(comparisonIn(page)).toHaveCount(0);
  await expect(captionIn(audience)).toHaveCount(0);
  expect(errors).toEqual([]);
});

test('on one screen, Escape closes the comparison and not the lecture', async ({ lab, page }) => {
  await dropAcceptToN3(lab);
  await lab.choose('Teach', 'Present on this screen');
  await expect(page.locator('.hall-board .board-picture')).toBeVisible();
  await compareBranches(lab);
  await page.keyboard.press('PageDown');
  await expect(positionIn(page)).toContainText('Step 2 of');
  await page.keyboard.press('Escape');
  await expect(comparisonIn(page)).toHaveCount(0);
  await expect(lab.button('End the lecture')).toBeVisible();
});

test('a saved web page compares its branches offline', async ({ lab, page, context }, testInfo) => {
  await dropAcceptToN3(lab);
  const path = testInfo.outputPath('run.html');
  await writeFile(path, (await lab.download(() => lab.share('Save as a web page'))).bytes);
  await context.setOffline(true);
  await lab.open(pathToFileURL(path).href);
  await compareBranches(lab);
  await expect(captionIn(page)).toContainText('to n3 is lost');
});
