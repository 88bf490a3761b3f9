// Acting on the board itself: messages, nodes, repairs, the partition line and the number of nodes.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, hasTouch: true });

const choose = (page: Page, name: RegExp): Promise<void> => page.getByRole('menuitem', { name }).click();

test('a message that has arrived can be dropped, and a node has its menu', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open();
  await lab.nextUntil('becomes the leader');
  const readStepKind = async (): Promise<string | undefined> => (await lab.frame()).board?.step?.kind;
  while ((await readStepKind()) !== 'vote') await lab.next();

  await lab
    .button(/^Accept .*arrived/)
    .first()
    .tap();
  await choose(page, /^Drop it instead/);
  await expect(lab.headline()).toContainText('the Accept from n1');
  await lab.until('acknowledged 1');

  await lab.card(1).press('Enter');
  await page.getByRole('menuitem', { name: 'More', exact: true }).press('Enter');
  await expect(page.getByRole('menuitem', { name: /^Show the records/ })).toBeFocused();
  await choose(page, /^Take a checkpoint/);
  await lab.nextUntil('saves a checkpoint');
});

test('the story goes on with five nodes, and a finger partitions them', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open();
  await lab.button('More nodes').dblclick();
  await expect(lab.notice('New cluster of 5 nodes')).toBeVisible();
  await lab.nextUntil('becomes the leader');
  expect((await lab.frame()).board?.story).toBeDefined();

  const [upper, lower] = [(await lab.card(2).boundingBox())!, (await lab.card(3).boundingBox())!];
  const area = (await page.locator('.partition-surface').boundingBox())!;
  const y = (upper.y + upper.height + lower.y) / 2;
  const browser = await page.context().newCDPSession(page);
  // The finger rests for a second before it lifts. Chromium would take a quick swipe for a fling, and use the next tap to stop it.
  const timestamp = Date.now() / 1000 - 1;
  await browser.send('Input.dispatchTouchEvent', { type: 'touchStart', timestamp, touchPoints: [{ x: area.x + area.width - 5, y }] });
  await browser.send('Input.dispatchTouchEvent', { type: 'touchMove', timestamp, touchPoints: [{ x: area.x + 5, y }] });
  await expect(page.getByText('Release to cut off n3 and n4')).toBeVisible();
  await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(async () => (await lab.frame()).cuts).toHaveLength(12);
  await lab.button('Heal').tap();
  await expect.poll(async () => (await lab.frame()).cuts).toEqual([]);
});

test('Restart and Heal stand in the picture of a phone, with full-size targets, and the keyboard reaches them', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.open();
  await lab.world('title Faults\ncluster 5 clients=0\ntimeout n1\nrun 100ms\ncrash n2\ncrash n3\nisolate n5');
  for (const name of ['Restart n2', 'Restart n3', 'Heal']) {
    const { width, height } = (await lab.button(name).boundingBox())!;
    expect(Math.min(width, height), name).toBeGreaterThanOrEqual(40);
  }
  await lab.button('Restart n2').tap();
  await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
  await lab.button('Restart n3').press('Enter');
  await expect(lab.card(3)).toHaveAttribute('data-status', 'up');
  await expect(lab.card(3)).toBeFocused();
  await lab.button('Heal').press('Enter');
  await expect.poll(async () => (await lab.frame()).cuts).toEqual([]);
  await expect(page.locator('.board-repair')).toHaveCount(0);
});

for (const gesture of ['click', 'tap'] as const) {
  test(`a ${gesture} catches a message during playback, which continues after the action`, async ({ lab, page }) => {
    await lab.open();
    await lab.playButton().click();
    await expect(async () => {
      await page.locator('[data-flight]').last()[gesture]({ force: true });
      await expect(page.getByRole('menu')).toContainText('Duplicate', { timeout: 2_000 });
    }).toPass();
    await expect(lab.playButton()).toHaveAttribute('aria-label', 'Play');
    const { acts } = await lab.run();
    await choose(page, /^Duplicate/);
    await expect.poll(async () => (await lab.run()).acts).toBeGreaterThan(acts);
    await expect(lab.playButton()).toHaveAttribute('aria-label', 'Pause');
  });
}
