// The header and its menus.
import { HEALTHY_SCENARIO, expect, test } from '../support/lab.ts';

test('on small laptops, the title, every header control and the whole Tools menu are visible', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.button('Guided view').click();
  const buttons = page.getByRole('banner').getByRole('button');
  await expect(buttons).toHaveText(['Multi-Paxos', 'Scenarios', 'Learn', 'Teach', 'Tools', '', '', 'Share']);
  for (const size of [
    { width: 1366, height: 650 },
    { width: 1024, height: 650 },
  ]) {
    await page.setViewportSize(size);
    for (const button of await buttons.all()) await expect(button).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.shell-run-title')).toBeInViewport({ ratio: 1 });
    await lab.menuButton('Tools').click();
    await expect(page.getByRole('menuitem').last()).toHaveText(/^All panels/);
    await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
  }
});

test('Compare leads to five comparisons, and focus returns to the menu', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.choose('Tools', 'Compare');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveCount(5);
  await lab.button(/^All branches/).click();
  await expect(page.getByRole('dialog', { name: /branches/i }).and(page.locator(':focus-within'))).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(lab.menuButton('Tools')).toBeFocused();
});

test('the keys of commands that no header menu lists still work', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  for (const [i, name] of ['Cluster', 'Network', 'Disks', 'Clients'].entries()) {
    await page.keyboard.press(`Shift+Digit${i + 3}`);
    await expect(lab.drawer(name)).toBeVisible();
  }
  const [projector] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('Shift+F')]);
  await expect(projector.locator('.board')).toBeVisible();
});

test.describe('on a short phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the menu stays on screen with a node selected or a lesson open', async ({ lab, page }) => {
    await lab.openWorld(HEALTHY_SCENARIO);
    await lab.card(2).tap();
    await expect(page.locator('.inspector')).toBeVisible();
    await expect(page.locator('.shell-time')).toBeInViewport({ ratio: 1 });
    await expect(lab.menuButton('Teach')).toBeInViewport({ ratio: 1 });
    await page.goto('#lesson=leader-dies');
    await expect(page.locator('.lesson-body')).toBeVisible();
    await expect(lab.menuButton('Teach')).toBeInViewport({ ratio: 1 });
    await expect((await lab.openDrawer('Metrics')).locator('.drawer-body')).toBeFocused();
  });
});
