// The steps of a recovery on the board (rule D7), and the links to them from All panels.
import { TEST_SCENARIOS } from '../../src/core/scenario/scenarios-testing.ts';
import { expect, test } from '../support/lab.ts';

test(
  'by keyboard: the inspector leads to the steps of a recovery from a checkpoint',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(TEST_SCENARIOS.recovery);
    const { keyboard } = page;
    await keyboard.press('2');
    await keyboard.press('r');
    await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
    await lab.button('Step through the recovery').focus();
    await keyboard.press('Enter');
    await expect(page.getByText('n2 restarts, and loads its checkpoint.').first()).toBeVisible();
    expect(await page.evaluate(() => window.synod.frame()!.board!.view)).toBe('records');
    await keyboard.press('ArrowRight');
    await expect(page.getByText('n2 restores its promise').first()).toBeVisible();
  },
);

test('opened from the restart event, recovery first cuts off a torn record', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(TEST_SCENARIOS['torn-tail']);
  await page.keyboard.press('3');
  await page.keyboard.press('r');
  await expect(lab.card(3)).toHaveAttribute('data-status', 'up');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'step through the recovery' }).first().click();
  await expect(page.getByText('n3 restarts, and cuts off a torn record.').first()).toBeVisible();
});

test('a run about recovery opens in Records, also after a reload, and the next run does not', async ({ lab, page }) => {
  const shownView = (): Promise<string | undefined> => page.evaluate(() => window.synod.frame()?.board?.view);
  await lab.open('#world=log-replay');
  await expect.poll(shownView).toBe('records');
  await lab.digest();
  await page.goto('about:blank');
  await lab.open();
  await expect.poll(shownView).toBe('records');
  await page.evaluate(() => (location.hash = 'world=failover'));
  await expect(page.getByText('A leader failover, step by step').first()).toBeVisible();
  await expect.poll(shownView).not.toBe('records');
});
