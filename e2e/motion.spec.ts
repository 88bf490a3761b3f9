// The motion between steps.
import { expect, test } from './new-user.ts';

test('Next plays the events in order, a second press finishes them, and Back reverses them', async ({ lab, page }) => {
  const [board, note] = [page.locator('.board-picture'), page.locator('.motion-note')];
  const headline = page.getByRole('region', { name: 'Explanation' }).getByRole('heading');
  await lab.open();
  await expect(headline).toHaveText('3 nodes start without a leader.');
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const playUntil = (text: string): Promise<void> =>
    expect(async () => {
      await page.clock.runFor(50);
      expect(await board.textContent()).toContain(text);
    }).toPass({ intervals: [0] });

  await page.keyboard.press('ArrowRight');
  await playUntil('Prepare');
  await playUntil('no votes');
  await expect(board).not.toContainText('leader, ballot 1.n1');
  await expect(note).toBeVisible();
  await expect(headline).toHaveCSS('opacity', '0');

  await page.keyboard.press('ArrowRight');
  await expect(board).toContainText('leader, ballot 1.n1');
  await expect(note).toBeHidden();
  await expect(headline).toContainText('n1 becomes the leader');

  await page.keyboard.press('ArrowLeft');
  await playUntil('candidate 1.n1');
  await playUntil('Prepare');
  await playUntil('nothing promised');
});

test('the notice about a new branch ends with the next step', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await expect(page.getByRole('heading', { name: 'The leader n5 crashes.' })).toBeVisible();
  await lab.button('Back').click();
  await expect(page.getByRole('heading', { name: 'The leader n5 crashes.' })).toBeHidden();
  await lab.button('Send').click();
  await expect(lab.notice('New branch created')).toBeVisible();
  await lab.button('Next').click();
  await expect(lab.notice('New branch created')).toBeHidden();
});
