// The motion between steps.
import { expect, test } from '../support/new-user.ts';

test('Next shows its caption at once and plays the events in order, and Back reverses them', { tag: '@ci' }, async ({ lab, page }) => {
  const board = page.locator('.board-picture');
  await lab.open('#world=story&event=0');
  await lab.nextUntil('promises ballot 1.n1');
  await expect(board).not.toHaveAttribute('data-moving');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const playUntil = (text: string): Promise<void> =>
    expect(async () => {
      await page.clock.runFor(50);
      expect(await board.textContent()).toContain(text);
    }).toPass({ intervals: [0] });

  await page.keyboard.press('ArrowRight');
  await expect(lab.headline()).toContainText('becomes the leader');
  await playUntil('nothing to report');
  await expect(board).not.toContainText('leader, ballot 1.n1');
  await playUntil('leader, ballot 1.n1');

  await page.keyboard.press('ArrowLeft');
  await playUntil('candidate 1.n1');
  await playUntil('Prepare');
});

test('dragging the bar of episodes pauses the clock and moves through time', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('waits for commands');
  await lab.playButton().click();
  const cells = page.locator('.step-cell');
  await cells.last().hover();
  await page.mouse.down();
  // The cells keep their places only once the drag has begun.
  await cells.nth(3).hover({ force: true });
  const { x, y, width } = (await cells.nth(2).boundingBox())!;
  await page.mouse.move(x + 1, y, { steps: 5 });
  await expect(lab.headline()).toContainText('sends Prepare');
  await expect.poll(async () => (await lab.frame()).board!.step).not.toBeNull();
  const { at } = await lab.frame();
  await page.mouse.move(x + 0.6 * width, y);
  await page.mouse.up();
  await expect.poll(() => page.evaluate(() => window.synod.time())).toBeGreaterThan(at);
  await expect(lab.headline()).toContainText('sends Prepare');
  await lab.waitUntilPaused();
});

test('the bar of episodes follows an action in a busy cluster, and lists its consequences', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await page.evaluate(async () => {
    await window.synod.openScenario('Busy', 'cluster 5 clients=8');
    await window.synod.runUntil('event 2500');
  });
  await lab.button('Crash the leader').click();
  const bar = page.getByRole('list', { name: 'Steps' });
  await expect(bar.locator('[data-current]')).toHaveCount(1);
  await expect.poll(async () => (await lab.frame()).board!.later.map(({ kind }) => kind)).toContain('elected');
  await expect(bar).toContainText((await lab.frame()).board!.later.find(({ kind }) => kind === 'crash' || kind === 'elected')!.episode);
});

test('the notice about a new branch ends with the next step', async ({ lab }) => {
  await lab.open('#world=failover');
  await expect(lab.headline()).toHaveText('A leader failover, step by step');
  await lab.button('Back').click();
  await expect(lab.headline()).not.toHaveText('A leader failover, step by step');
  await lab.button('Send a write').click();
  await expect(lab.notice('New branch created')).toBeVisible();
  await lab.button('Next').click();
  await expect(lab.notice('New branch created')).toBeHidden();
});
