import { stepUntilVisible } from '../support/lesson-steps.ts';
import { expect, test } from '../support/new-user.ts';

test('three gestures overload the disks, one cures it, and a write can be followed', { tag: '@ci' }, async ({ lab, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.open();
  const picture = page.locator('.board-picture');
  const groupCommit = page.getByRole('switch', { name: 'Group commit' });

  await test.step('the load slider zooms the board out', async () => {
    await page.getByRole('slider', { name: 'load' }).press('End');
    await expect(lab.headline()).toHaveText('The cluster keeps up with 600 writes per second.');
    await expect(picture).toContainText('Median latency');
  });

  await test.step('slow disks without group commit are named as the limit', async () => {
    await groupCommit.click();
    await page.getByRole('slider', { name: 'fsync' }).press('PageUp');
    await expect(lab.headline()).toContainText('the disks are the limit');
  });

  await test.step('group commit cures it', async () => {
    await groupCommit.click();
    await expect(lab.headline()).toContainText('The cluster keeps up');
  });

  await test.step('one write is followed on the log’s cells, and the board zooms out again', async () => {
    await lab.pause();
    await lab.button('Follow one write').click();
    await expect(lab.headline()).toContainText('You send');
    await lab.nextUntil('You hear');
    await expect(picture).not.toContainText('Median latency');
    await lab.button('Zoom out').click();
    await expect(picture).toContainText('Median latency');
  });
});

test('where α is the limit, a new run with a larger one keeps up', async ({ lab, page }) => {
  await lab.open('#world=story');
  await page.getByRole('slider', { name: 'load' }).press('End');
  await expect(lab.headline()).toContainText('the window is the limit');
  await expect(page.getByRole('region', { name: 'Explanation' })).toContainText('8 open slots');
  await lab.button('New run with a larger window').click();
  await expect(lab.headline()).toHaveText('The cluster keeps up with 600 writes per second.');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the sliders stay in place under load, and the buttons leave room for the caption', async ({ lab, page }) => {
    await lab.open();
    const settings = lab.button('load, fsync and nodes');
    const fsync = page.getByRole('slider', { name: 'fsync' });
    await settings.click();
    const { y } = (await fsync.boundingBox())!;
    await page.getByRole('slider', { name: 'load' }).press('End');
    await page.getByRole('switch', { name: 'Group commit' }).click();
    await fsync.press('End');
    await expect(lab.headline()).toContainText('the disks are the limit');
    expect((await fsync.boundingBox())!.y).toBe(y);
    const reason = page.locator('.explanation-text p').first();
    await expect(reason).toBeInViewport({ ratio: 1 });
    await settings.click();
    await expect(lab.button('Follow one write')).toBeVisible();
    await expect(reason).toBeInViewport({ ratio: 1 });
  });
});

test('a lesson replaces the previous verdict with the new prediction until its outcome is known', async ({ lab, page }) => {
  await lab.open('#lesson=sync-bottleneck');
  const player = page.locator('[data-part="lesson"]');
  await page.getByRole('button', { name: /About 56/ }).click();
  await stepUntilVisible(player.getByText('Correct.', { exact: true }));
  await page.getByRole('button', { name: /Unchanged/ }).click();
  await expect(player).toContainText('Your prediction: Unchanged');
  await expect(player.locator('.lesson-reply')).toHaveCount(0);
});
