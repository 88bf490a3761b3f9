import { expect, test } from '../support/new-user.ts';

test(
  'in All panels, a leader crashes and recovers, the run is restored, and random testing finds a violation',
  { tag: '@ci' },
  async ({ lab, page }) => {
    await lab.open();
    await lab.showAllPanels();

    await test.step('Search opens a scenario, and the keys step through it', async () => {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog', { name: 'Command palette' }).getByRole('combobox').fill('Three nodes, calm');
      await page.getByRole('option', { name: /^Three nodes, calm/ }).click();
      await expect.poll(async () => (await lab.run()).title).toBe('Three nodes, calm');
      await lab.waitUntilPaused();
      const { commitIndex } = (await lab.frame()).log;
      await page.keyboard.press('c');
      await expect.poll(async () => (await lab.frame()).log.commitIndex).toBeGreaterThan(commitIndex);
    });

    const leader = (await lab.frame()).leader!.node;
    await test.step('another node replaces the crashed leader', async () => {
      await page.keyboard.press('x');
      await expect(lab.card(leader)).toHaveAttribute('data-status', 'crashed');
      await lab.button('Play').click();
      await expect(page.locator('[data-card][data-role="leader"][data-status="up"]')).toBeVisible();
      await lab.button('Pause').click();
      await lab.waitUntilPaused();
    });

    await test.step('the old leader restarts, and the inspector leads to its recovery on the board', async () => {
      await lab.card(leader).click();
      await page.keyboard.press('r');
      await lab.button('Step through the recovery').click();
      await expect(page.getByText(`n${leader} restarts, and`).first()).toBeVisible();
    });

    await test.step('the next visit restores the run', async () => {
      const before = await lab.digest();
      await page.goto('about:blank');
      await lab.open();
      expect(await lab.digest()).toEqual({ ...before, disksMatchStore: true });
    });

    await test.step('without one rule, random testing finds a run that violates an invariant', async () => {
      await page.keyboard.press('v');
      const drawer = lab.drawer('Random testing');
      await drawer.getByRole('button', { name: 'Find a violation', exact: true }).click();
      await expect(drawer.getByRole('status')).toContainText('Testing has finished.');
      await drawer.getByRole('button', { name: 'Play the run' }).click();
      await expect(lab.headline()).toContainText('Invariant violated');
    });
  },
);
