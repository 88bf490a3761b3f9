// Screenshot states for the cluster diagram's context menus and the page's menus.
import { expect, type Locator } from '@playwright/test';
import type { ScreenshotSetup, ScreenshotSetups, PageDriver } from '../page-driver.ts';

/** Right-clicks the center of an element to open its context menu. */
async function rightClickCenter(t: PageDriver, target: Locator): Promise<void> {
  const { x, y, width, height } = (await target.boundingBox())!;
  await t.page.mouse.click(x + width / 2, y + height / 2, { button: 'right' });
  await expect(t.page.getByRole('menu')).toBeVisible();
}

const HEADER_MENUS = ['Scenarios', 'Learn', 'Teach', 'Tools', 'Protocol'];

const headerMenu =
  (name: string): ScreenshotSetup =>
  async (t) => {
    await t.open();
    await t.lab.menuButton(name).click();
    await expect(t.page.getByRole('menu')).toBeVisible();
  };

const chooser =
  (menu: string, entry: string): ScreenshotSetup =>
  async (t) => {
    await t.open();
    await t.lab.choose(menu, entry);
    await expect(t.page.getByRole('dialog')).toBeVisible();
  };

export const MENU_SCREENSHOTS: ScreenshotSetups = {
  'menu-node': async (t) => {
    await t.world('leader-dies');
    await t.menu(t.lab.card(2));
  },
  'menu-crashed-node': async (t) => {
    await t.world('torn-tail');
    await t.menu(t.lab.card(3));
  },
  'menu-message': async (t) => {
    await t.world('nine-nodes');
    await rightClickCenter(t, t.page.locator('[data-flight]').first());
  },
  'menu-link': async (t) => {
    await t.world('one-way');
    await rightClickCenter(t, t.page.locator('[data-link]').first());
  },
  'menu-cluster': async (t) => {
    await t.world('calm');
    await rightClickCenter(t, t.page.locator('.cluster-body'));
  },
  ...Object.fromEntries(HEADER_MENUS.map((name) => [`menu-${name.toLowerCase()}`, headerMenu(name)])),
  'menu-compare': chooser('Tools', 'Compare'),
  'menu-present': chooser('Teach', 'Present'),
  'menu-homework': chooser('Teach', 'Homework'),
  'menu-appearance': async (t) => {
    await t.open();
    await t.lab.command('Theme, panels and notation…');
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
};
