// Operates the page by keyboard alone: reaches each control with Tab and uses the keys for its role.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Lab } from './lab.ts';

/** Maximum number of Tab presses to reach an element. */
const MAX_STOPS = 160;

export class Hands {
  private readonly lab: Lab;
  private readonly page: Page;

  constructor(lab: Lab) {
    this.lab = lab;
    this.page = lab.page;
  }

  /** Presses Tab or Shift+Tab until the element has focus. */
  async reach(what: Locator): Promise<void> {
    await expect(what).toBeVisible();
    for (let n = 0; n < MAX_STOPS; n++) {
      const where = await what.evaluate((e) => {
        const focused = document.activeElement ?? document.body;
        if (e.contains(focused)) return 'here';
        return e.compareDocumentPosition(focused) & Node.DOCUMENT_POSITION_FOLLOWING ? 'before' : 'after';
      });
      if (where === 'here') return;
      await this.page.keyboard.press(where === 'before' ? 'Shift+Tab' : 'Tab');
    }
    throw new Error(`Tab does not reach ${String(what)}.`);
  }

  async press(what: Locator, key = 'Enter'): Promise<void> {
    await this.reach(what);
    await this.page.keyboard.press(key);
  }

  /** Selects an option in a radio group with the arrow keys. */
  async choose(group: Locator, name: string | RegExp): Promise<void> {
    const wanted = group.getByRole('radio', { name });
    const checked = group.getByRole('radio', { checked: true });
    await this.reach((await checked.count()) > 0 ? checked : group.getByRole('radio').first());
    const there = (): Promise<boolean> => wanted.evaluate((e) => e === document.activeElement);
    for (let n = 0; n < 12 && !(await there()); n++) await this.page.keyboard.press('ArrowRight');
    // Options passed along the way may take effect late, so retry.
    await expect(async () => {
      if (!(await wanted.isChecked())) await this.page.keyboard.press('Space');
      await expect(wanted).toBeChecked({ timeout: 2_000 });
    }).toPass();
  }

  /** Opens a dropdown and selects an option with the arrow keys. */
  async select(list: Locator, option: string | RegExp): Promise<void> {
    await this.press(list);
    const wanted = this.page.getByRole('option', { name: option });
    await expect(wanted).toBeVisible();
    // Focus moves asynchronously, so wait after each key.
    const options = this.page.getByRole('option');
    const at = await wanted.evaluate((e) => [...document.querySelectorAll('[role="option"]')].indexOf(e));
    await this.page.keyboard.press('Home');
    await expect(options.first()).toBeFocused();
    for (let n = 1; n <= at; n++) {
      await this.page.keyboard.press('ArrowDown');
      await expect(options.nth(n)).toBeFocused();
    }
    await this.page.keyboard.press('Enter');
    await expect(wanted).toHaveCount(0);
  }

  async slide(slider: Locator, key: string, times = 1): Promise<void> {
    await this.reach(slider);
    for (let n = 0; n < times; n++) await this.page.keyboard.press(key);
  }

  /** Opens a drawer by its position in the rail (Shift+1 to Shift+9). */
  async drawer(place: number, name: string): Promise<Locator> {
    await this.page.keyboard.press(`Shift+Digit${place}`);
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
    const drawer = await this.drawer(2, 'Worlds');
    await this.reach(drawer.getByRole('textbox', { name: 'Search the worlds' }));
    await this.page.keyboard.type(title);
    await this.press(drawer.locator('.world-open').filter({ hasText: title }).first());
    await expect.poll(async () => (await this.lab.run()).title).toBe(title);
    await this.lab.pause();
    await this.closeDrawer();
  }

  /** Expands a collapsed section of a drawer. */
  async unfold(drawer: Locator, title: string): Promise<Locator> {
    const part = drawer.locator('details').filter({ has: this.page.getByRole('heading', { name: title }) });
    await this.press(part.locator('summary'));
    await expect(part).toHaveAttribute('open', '');
    return part;
  }

  /** Runs to a custom condition through the "Go on until" dialog. */
  async goOnUntil(condition: string): Promise<void> {
    await this.page.keyboard.press('g');
    const dialog = this.page.getByRole('dialog', { name: 'Go on until' });
    await expect(dialog).toBeVisible();
    await this.page.keyboard.press('ArrowUp');
    await this.reach(dialog.getByRole('textbox', { name: 'Condition' }));
    await this.page.keyboard.type(condition);
    await this.page.keyboard.press('Enter');
    await expect(dialog).toHaveCount(0);
    await this.lab.still();
  }
}
