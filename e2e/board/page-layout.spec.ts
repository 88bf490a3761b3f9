// The page around the board: nothing moves or covers the board, and captions and answers are whole.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] } });

/** Names each caption that is smaller than 14 px, or that is cut without a way to the rest. */
const listUnreadableTexts = (page: Page): Promise<(string | null)[]> =>
  page
    .locator('.explanation .fitted-text')
    .evaluateAll((all) =>
      all
        .filter(
          (e) =>
            [...e.querySelectorAll('h2, p')].some((text) => parseFloat(getComputedStyle(text).fontSize) < 14) ||
            (e.scrollHeight > e.clientHeight && (e.tabIndex !== 0 || !e.hasAttribute('data-continues'))),
        )
        .map((e) => e.textContent),
    );

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]) {
  const isPhone = viewport.width < viewport.height;

  test.describe(`at a width of ${viewport.width}`, () => {
    test.use({ viewport, hasTouch: isPhone, isMobile: isPhone });

    test('the board stays in place for every step of the story and the rule', async ({ lab, page }) => {
      await lab.open('#world=story&event=0');
      const board = page.locator('.board');
      const box = (await board.boundingBox())!;
      expect(box.height).toBeGreaterThan(370);

      while ((await lab.frame()).board?.story?.next !== null || (await lab.frame()).board?.step?.kind !== 'summary') {
        await lab.next();
        expect(await board.boundingBox()).toEqual(box);
        await expect.poll(() => listUnreadableTexts(page)).toEqual([]);
        await expect(page.locator(isPhone ? '.step-markers li' : '.step-episode')).toHaveCount(5);
      }
      await expect(page.locator('.story-controls')).toBeInViewport({ ratio: 1 });

      while ((await lab.frame()).board?.step?.kind !== 'checkpoint') {
        const before = (await lab.frame()).board?.step;
        await lab.button('Back').click();
        await expect.poll(async () => (await lab.frame()).board?.step).not.toEqual(before);
      }
      if (isPhone) await lab.button('More actions').click();
      await page.getByRole(isPhone ? 'menuitem' : 'button', { name: 'Show the rule' }).click();
      await lab
        .button(/^Break this line/)
        .first()
        .click();
      await expect(lab.button(/^Show (me how|the example)$/)).toBeInViewport();
      expect(await board.boundingBox()).toEqual(box);
      // A trial click fails if the rule covers the node.
      for (const node of [1, 2, 3]) await lab.card(node).click({ trial: true });
    });

    test('the fsync slider and a new banner neither move nor cover the board and the caption', async ({ lab, page }) => {
      await lab.open('#world=story&event=0');
      const board = page.locator('.board');
      const box = (await board.boundingBox())!;
      if (isPhone) await lab.button('load, fsync and nodes').tap();
      const caption = (await page.locator('.explanation').boundingBox())!;
      for (const part of await page.locator('.action-settings, .fsync-effect').all()) {
        const { y, height } = (await part.boundingBox())!;
        expect(y).toBeGreaterThanOrEqual(box.y + box.height);
        expect(y + height).toBeLessThanOrEqual(caption.y);
      }
      await page.evaluate(() => window.synod.input({ kind: 'set', field: 'syncPolicy', value: 'early' }));
      const banners = page.getByRole('region', { name: 'Run status' });
      await expect(banners).toContainText('A rule is off');
      const banner = (await banners.boundingBox())!;
      expect(banner.y + banner.height).toBeLessThanOrEqual(box.y);
      expect(await board.boundingBox()).toEqual(box);
    });

    test('no control moves when a load, a fault and their controls appear', async ({ lab, page }) => {
      await lab.open('#world=story&event=0');
      await lab.nextUntil('waits for commands');
      if (isPhone) await lab.button('load, fsync and nodes').tap();
      await expect(page.getByRole('slider')).toHaveCount(2);
      const controls = page.locator('.action-buttons > button, .kit-slider-track, .node-count, .step-buttons > button');
      const listBoxes = (): Promise<unknown> => controls.evaluateAll((all) => all.map((e) => JSON.stringify(e.getBoundingClientRect())));
      const boxes = await listBoxes();
      await page.evaluate(() => window.synod.input({ kind: 'crash', node: 2 }));
      await page.getByRole('slider', { name: 'load' }).press('End');
      await expect(page.getByRole('switch', { name: 'Group commit' })).toBeVisible();
      await expect(lab.button('Pause')).toBeVisible();
      expect(await listBoxes()).toEqual(boxes);
    });

    test('a lesson’s question takes the caption’s place, and moves nothing', async ({ lab, page }) => {
      await lab.open('#lesson=one-log');
      await expect(lab.lessonHeading('Three replicas')).toBeVisible();
      const box = await page.locator('.board').boundingBox();
      await lab.button('Question').click();
      const answers = page.getByRole('region', { name: 'Explanation' }).locator('.answer');
      await expect(answers).toHaveCount(3);
      for (const answer of await answers.all()) await expect(answer).toBeInViewport({ ratio: 1 });
      expect(await page.locator('.board').boundingBox()).toEqual(box);
      await answers.first().click();
      await expect(answers).toHaveCount(0);
      expect(await page.locator('.board').boundingBox()).toEqual(box);
    });
  });
}

test('a caption that is too long keeps its size, ends between two lines, and scrolls by keyboard', async ({ lab, page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await lab.open();
  const board = page.locator('.board');
  await lab.world('title Calm\ncluster 3 clients=0\ntimeout n1\nrun until leader n1');
  const box = await board.boundingBox();
  const caption = page.locator('.explanation-text');
  await caption
    .locator('p')
    .first()
    .evaluate((p) => p.append(' A translation makes the caption longer.'.repeat(12)));
  await expect(caption.locator('.fitted-more')).toBeInViewport({ ratio: 1 });
  expect(await listUnreadableTexts(page)).toEqual([]);
  expect(await board.boundingBox()).toEqual(box);
  const lines = await caption.evaluate((e) => e.clientHeight / parseFloat(getComputedStyle(e.querySelector('h2')!).lineHeight));
  expect(Math.abs(lines - Math.round(lines))).toBeLessThan(0.1);
  await expect(async () => {
    await caption.press('ArrowDown');
    expect(await caption.locator('.fitted-more').isVisible()).toBe(false);
  }).toPass({ intervals: [50] });
});

test('the group commit switch stays while it is off', async ({ lab, page }) => {
  await lab.open();
  await lab.world('title Calm\ncluster 3 clients=0 sync-policy=each\ntimeout n1\nrun until leader n1');
  await page.getByRole('switch', { name: 'Group commit' }).click();
  await expect(page.getByRole('switch', { name: 'Group commit' })).toBeChecked();
});
