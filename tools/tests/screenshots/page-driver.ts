// Drives the page into the state for a screenshot. Built on the end-to-end tests' `LabPage`: every step waits for its result, never for a
// fixed time.
import { expect, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { LabPage } from '../../../e2e/support/lab.ts';
import { findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import type { SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { ScreenPreset } from './variants.ts';
import { TEST_SCENARIOS } from '../../../src/core/scenario/scenarios-testing.ts';

/** Maximum number of in-flight messages to cycle through when looking for a message type. */
const MAX_MESSAGES_SCANNED = 120;

export class PageDriver {
  readonly context: BrowserContext;
  readonly screen: ScreenPreset;
  /** Driver for the page being captured. */
  lab: LabPage;

  constructor(context: BrowserContext, page: Page, screen: ScreenPreset) {
    this.context = context;
    this.screen = screen;
    this.lab = new LabPage(page);
  }

  get page(): Page {
    return this.lab.page;
  }

  get phone(): boolean {
    return this.screen === 'phone';
  }

  /** Opens the page paused, with the given stored preferences. Uses presenter mode for the projector screen. */
  async open(url = '', preferences: Readonly<Record<string, unknown>> = {}): Promise<void> {
    const state = { playOnStart: false, presenter: this.screen === 'hall', ...preferences };
    await this.page.addInitScript((s) => {
      if (localStorage.getItem('synod.choices') === null) localStorage.setItem('synod.choices', JSON.stringify({ state: s, version: 0 }));
    }, state);
    await this.lab.open(url);
    await this.lab.pause();
  }

  /** Opens a built-in scenario or one of `TEST_SCENARIOS` with extra lines appended, and pauses. */
  async world(id: string, ...more: readonly string[]): Promise<void> {
    const text = findBuiltInScenario(id)?.text ?? new Map(Object.entries(TEST_SCENARIOS)).get(id);
    if (text === undefined) throw new Error(`No scenario has the ID ${id}.`);
    await this.scenario(text.trim(), ...more);
  }

  async scenario(text: string, ...more: readonly string[]): Promise<void> {
    await this.open();
    await this.lab.world([text, ...more].join('\n'));
  }

  until(condition: string): Promise<void> {
    return this.lab.until(condition);
  }

  async act(...inputs: readonly SimulationInput[]): Promise<void> {
    for (const input of inputs) await this.page.evaluate((i) => window.synod.input(i), input);
    await this.lab.waitForFrame();
  }

  async step(times: number): Promise<void> {
    for (let i = 0; i < times; i++) await this.page.evaluate(() => window.synod.step('event', 1));
    await this.lab.waitForFrame();
  }

  async seek(event: number): Promise<void> {
    await this.page.evaluate((e) => window.synod.seek(e), event);
    await this.lab.waitForFrame();
  }

  async event(): Promise<number> {
    return (await this.lab.digest()).event;
  }

  /** Presses global shortcuts, removing focus from the active element first. */
  async key(...keys: readonly string[]): Promise<void> {
    for (const key of keys) {
      await this.page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
      await this.page.keyboard.press(key);
    }
  }

  /** Opens a drawer with Shift+1 to Shift+9. */
  async drawer(position: number): Promise<Locator> {
    await this.key(`Shift+Digit${position}`);
    const drawer = this.page.locator('#drawer');
    await expect(drawer).toBeVisible();
    await expect(drawer.locator('.drawer-waiting')).toHaveCount(0);
    return drawer;
  }

  async scrollToTop(target: Locator): Promise<void> {
    await target.evaluate((e) => e.scrollIntoView({ block: 'start' }));
  }

  async dialog(...keys: readonly string[]): Promise<Locator> {
    await this.key(...keys);
    const dialog = this.page.getByRole('dialog');
    await expect(dialog).toBeVisible();
    return dialog;
  }

  async exportDialog(format: string): Promise<Locator> {
    const dialog = await this.dialog('Shift+S');
    if (this.phone) {
      await dialog.getByRole('combobox').first().click();
      const options = this.page.getByRole('option', { name: new RegExp(`^${format}`) });
      await options.first().click();
    } else await dialog.getByRole('radio', { name: format, exact: true }).click();
    return dialog;
  }

  inspector(): Locator {
    return this.page.locator('.inspector');
  }

  /** Selects the first in-flight message of the given type. */
  async message(kind: string): Promise<void> {
    const state = this.inspector().locator('.inspector-state');
    for (let i = 0; i < MAX_MESSAGES_SCANNED; i++) {
      await this.key('.');
      await expect(state).toBeVisible();
      if ((await state.innerText()).trim().startsWith(kind)) return;
    }
    throw new Error(`No ${kind} is under way.`);
  }

  /** Selects a node and waits for its details in the inspector. */
  async node(id: number): Promise<void> {
    await this.key(String(id));
    await expect(this.inspector()).toContainText('Node state');
  }

  async tab(name: string): Promise<void> {
    if (this.phone) await this.page.getByRole('tab', { name }).click();
  }

  async menu(target: Locator): Promise<void> {
    await target.click({ button: 'right' });
    await expect(this.page.getByRole('menu')).toBeVisible();
  }
}

export type ScreenshotSetup = (driver: PageDriver) => Promise<void>;
export type ScreenshotSetups = Readonly<Record<string, ScreenshotSetup>>;
