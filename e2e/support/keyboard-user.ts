// Operates the page by keyboard alone: reaches each control with Tab and uses the keys for its role.
import { expect, type Locator, type Page } from '@playwright/test';
import { EXPERIMENT_TABS, type LabPage } from './lab.ts';

/** Maximum number of Tab presses to reach an element. */
const MAX_TAB_STOPS = 160;

export class KeyboardPageDriver {
  private readonly lab: LabPage;
  private readonly page: Page;

  constructor(lab: LabPage) {
    this.lab = lab;
    this.page = lab.page;
  }

  /** Presses Tab or Shift+Tab until the element has focus. */
  async tabTo(element: Locator): Promise<void> {
    await expect(element).toBeVisible();
    for (let n = 0; n < MAX_TAB_STOPS; n++) {
      const where = await element.evaluate((e) => {
        const focused = document.activeElement ?? document.body;
        if (e.contains(focused)) return 'here';
        return e.compareDocumentPosition(focused) & Node.DOCUMENT_POSITION_FOLLOWING ? 'before' : 'after';
      });
      if (where === 'here') return;
      await this.page.keyboard.press(where === 'before' ? 'Shift+Tab' : 'Tab');
    }
    throw new Error(`Tab does not reach ${String(element)}.`);
  }

  async press(element: Locator, key = 'Enter'): Promise<void> {
    await this.tabTo(element);
    await this.page.keyboard.press(key);
  }

  /** Selects an option in a radio group with the arrow keys. */
  async choose(group: Locator, name: string | RegExp): Promise<void> {
    const target = group.getByRole('radio', { name });
    const checked = group.getByRole('radio', { checked: true });
    await this.tabTo((await checked.count()) > 0 ? checked : group.getByRole('radio').first());
    const hasFocus = (): Promise<boolean> => target.evaluate((e) => e === document.activeElement);
    for (let n = 0; n < 12 && !(await hasFocus()); n++) await this.page.keyboard.press('ArrowRight');
    // Arrow keys select every radio button that they pass, and a late update can override the target, so retry.
    await expect(async () => {
      if (!(await target.isChecked())) await this.page.keyboard.press('Space');
      await expect(target).toBeChecked({ timeout: 2_000 });
    }).toPass();
  }

  /** Opens a dropdown and selects an option with the arrow keys. */
  async select(list: Locator, option: string | RegExp): Promise<void> {
    await this.press(list);
    const target = this.page.getByRole('option', { name: option });
    await expect(target).toBeVisible();
    // Focus moves asynchronously, so wait after each key.
    const options = this.page.getByRole('option');
    const at = await target.evaluate((e) => [...document.querySelectorAll('[role="option"]')].indexOf(e));
    await this.page.keyboard.press('Home');
    await expect(options.first()).toBeFocused();
    for (let n = 1; n <= at; n++) {
      await this.page.keyboard.press('ArrowDown');
      await expect(options.nth(n)).toBeFocused();
    }
    await this.page.keyboard.press('Enter');
    await expect(target).toHaveCount(0);
  }

  async slide(slider: Locator, key: string, times = 1): Promise<void> {
    await this.tabTo(slider);
    for (let n = 0; n < times; n++) await this.page.keyboard.press(key);
  }

  /** Opens a drawer with Shift+1 to Shift+9. */
  async drawer(position: number, name: string): Promise<Locator> {
    await this.page.keyboard.press(`Shift+Digit${position}`);
    const drawer = this.lab.drawer(name);
    await expect(drawer).toBeVisible();
    await expect(drawer.locator('.drawer-waiting')).toHaveCount(0);
    return drawer;
  }

  /** Opens a drawer from a header menu. */
  async drawerFromMenu(menu: string, name: string): Promise<Locator> {
    const tab = EXPERIMENT_TABS[name];
    await this.lab.menuButton(menu).press('ArrowDown');
    await this.page.getByRole('menuitem', { name: new RegExp(`^${tab === undefined ? name : 'Experiment'}`) }).press('Enter');
    await expect(this.page.locator('.drawer-body')).toBeFocused();
    if (tab !== undefined) await this.choose(this.page.locator('.drawer-head'), tab);
    const drawer = this.lab.drawer(name);
    await expect(drawer).toBeVisible();
    await expect(drawer.locator('.drawer-waiting')).toHaveCount(0);
    return drawer;
  }

  async closeDrawer(): Promise<void> {
    for (let n = 0; n < 4 && (await this.page.locator('#drawer').count()) > 0; n++) await this.page.keyboard.press('Escape');
    await expect(this.page.locator('#drawer')).toHaveCount(0);
  }

  /** Opens a built-in scenario by searching for its title, and pauses it. */
  async world(title: string): Promise<void> {
    const drawer = await this.drawer(2, 'Scenarios');
    await this.tabTo(drawer.getByRole('textbox', { name: 'Search scenarios' }));
    await this.page.keyboard.type(title);
    await this.press(drawer.locator('.kit-list-card-button').filter({ hasText: title }).first());
    await expect.poll(async () => (await this.lab.run()).title).toBe(title);
    await this.lab.pause();
    await this.closeDrawer();
  }

  /** Expands a collapsed section of a drawer. */
  async expand(drawer: Locator, title: string): Promise<Locator> {
    const section = drawer.locator('details').filter({ has: this.page.getByRole('heading', { name: title }) });
    await this.press(section.locator('summary'));
    await expect(section).toHaveAttribute('open', '');
    return section;
  }

  /** Runs to a custom condition through the "Run until" dialog. */
  async runUntil(condition: string): Promise<void> {
    await this.page.keyboard.press('g');
    const dialog = this.page.getByRole('dialog', { name: 'Run until' });
    await expect(dialog).toBeVisible();
    await this.page.keyboard.press('ArrowUp');
    await this.tabTo(dialog.getByRole('textbox', { name: 'Condition' }));
    await this.page.keyboard.type(condition);
    await this.page.keyboard.press('Enter');
    await expect(dialog).toHaveCount(0);
    await this.lab.waitUntilPaused();
  }
}
