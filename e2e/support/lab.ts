// Shared fixture and page object for the end-to-end tests. Tests act like a user, read state through `window.synod`, and wait for
// conditions, never for a fixed time.
import { readFile } from 'node:fs/promises';
import { expect, test as base, type Locator, type Page } from '@playwright/test';
import { DEFAULT_SCENARIO } from '../../src/core/scenario/built-in-scenarios.ts';
import type { BrowserConsoleApi } from '../../src/app/console.ts';
import type { Frame, NodeViewModel } from '../../src/core/view/frame.ts';
import type { RunViewModel, EngineRequestMessage } from '../../src/runtime/host/protocol.ts';
import { injectPageJitter, MAX_JITTER_MS } from './jitter.ts';
import { SharedPage } from './shared-page.ts';

/** Playwright's `test` with a `lab` fixture. Any uncaught error or console error fails the test. */
export const test = base.extend<{ lab: LabPage }, { sharedPage: SharedPage }>({
  sharedPage: [
    async ({ browser }, use) => {
      const sharedPage = new SharedPage(browser);
      await use(sharedPage);
      await sharedPage.close();
    },
    { scope: 'worker' },
  ],
  page: async ({ context, sharedPage }, use, { tags }) => {
    if (!tags.includes('@shared')) return use(await context.newPage());
    await use(await sharedPage.take());
    await sharedPage.release();
  },
  lab: async ({ page, sharedPage }, use, { tags }) => {
    const errors = watchErrors(page);
    if (MAX_JITTER_MS > 0 && isBlank(page)) await page.context().addInitScript(injectPageJitter, MAX_JITTER_MS);
    await use(new LabPage(page, tags.includes('@shared') ? sharedPage : null));
    expect(errors, 'errors of the page').toEqual([]);
  },
});

const isBlank = (page: Page): boolean => page.url() === 'about:blank';

export { expect };

export function watchErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  return errors;
}

/** Finds text anywhere except in the live region, which repeats it for screen readers. */
export const findPageText = (page: Page, ...text: Parameters<Page['getByText']>): Locator =>
  page.getByText(...text).and(page.locator(':not([data-testid=spoken], [data-testid=spoken] *)'));

/**
 * Reloads once the address names what the page shows. The page writes its address in a zero-delay timer, which `page.reload()` can
 * overtake. Timers with the same delay fire in order.
 */
export async function reloadPage(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve)));
  await page.reload();
}

/** Overrides fields of the next `type` request to the engine worker, so that a test need not depend on wall-clock time. */
const overrideNextEngineRequest = (page: Page, type: EngineRequestMessage['type'], change: Partial<EngineRequestMessage>): Promise<void> =>
  page.evaluate(
    ({ type, change }) => {
      const post = Reflect.get(Worker.prototype, 'postMessage') as (this: Worker, message: unknown) => void;
      Worker.prototype.postMessage = function (message: EngineRequestMessage) {
        if (message.type !== type) return post.call(this, message);
        Worker.prototype.postMessage = post;
        post.call(this, { ...message, ...change });
      };
    },
    { type, change },
  );

/** A healthy three-node cluster led by n1, for tests that inject their own faults. */
export const HEALTHY_SCENARIO = `
title A calm cluster
cluster 3 seed=3 clients=2
timeout n1
run until leader n1
run until acknowledged 2
`;

/** The other drawers open from the command palette. */
const DRAWERS_BY_MENU: Readonly<Record<string, readonly string[]>> = {
  Learn: ['Learning path'],
  Scenarios: ['Scenarios', 'My runs'],
  Tools: ['Cluster', 'Network', 'Disks', 'Clients', 'Break a rule', 'Invariants', 'Metrics'],
  Teach: ['Lecture and notes', 'Write a lesson'],
};

/** The labels of the tabs of Tools > Experiment, by the titles of their drawers. */
export const EXPERIMENT_TABS: Readonly<Record<string, string>> = {
  Cluster: 'Cluster',
  Network: 'Network',
  Disks: 'Disks',
  Clients: 'Clients',
  'Break a rule': 'Rules',
};

/** The menu entries that open a dialog with further commands. */
const CHOOSERS: Readonly<Record<string, readonly string[]>> = {
  Present: ['Present on two screens', 'Present on this screen'],
  Homework: ['Make an assignment', 'Grade submissions', 'Exams and handouts'],
};

const MAX_NEXT_PRESSES = 60;

export interface DownloadedFile {
  readonly name: string;
  readonly bytes: Buffer;
  readonly text: string;
}

export class LabPage {
  readonly page: Page;
  private readonly sharedPage: SharedPage | null;

  constructor(page: Page, sharedPage: SharedPage | null = null) {
    this.page = page;
    this.sharedPage = sharedPage;
  }

  /** Opens the page and waits for a cluster to be shown. */
  async open(url = ''): Promise<void> {
    await this.page.goto(url);
    await this.ready();
  }

  /** Opens the default scenario paused. Its state is the same on every machine, and a paused page uses no CPU. */
  async openPaused(): Promise<void> {
    if (this.sharedPage !== null) return this.openWorld(DEFAULT_SCENARIO.text);
    await this.openWithoutPlaying();
    await this.pause();
  }

  /** Opens the page with the test's own scenario, paused at the scenario's end. */
  async openWorld(scenario: string): Promise<void> {
    if (this.sharedPage !== null && !isBlank(this.page)) {
      await this.world(scenario);
      // A closing menu can return the focus to its button after the previous test has ended, and some keys do nothing there.
      return this.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    }
    await this.openWithoutPlaying();
    await this.world(scenario);
    await this.sharedPage?.recordInitialState();
  }

  private async openWithoutPlaying(): Promise<void> {
    await this.page.addInitScript(() => {
      if (location.protocol === 'about:') return;
      const { state } = JSON.parse(localStorage.getItem('synod.choices') ?? '{}') as { state?: object };
      localStorage.setItem('synod.choices', JSON.stringify({ state: { view: 'panels', playOnStart: false, ...state }, version: 0 }));
    });
    await this.open();
  }

  async ready(): Promise<void> {
    await this.page.waitForFunction(() => window.synod?.ready());
    await expect(this.playButton()).toBeEnabled();
  }

  /** Loads a scenario into the open page, paused at the scenario's end. */
  async world(scenario: string): Promise<void> {
    await this.pause();
    await overrideNextEngineRequest(this.page, 'play', { type: 'pause' });
    const title = /^title (.*)$/m.exec(scenario)![1]!;
    await this.page.evaluate(
      async ({ title, scenario }) => {
        await window.synod.openScenario(title, scenario);
        await window.synod.pause();
      },
      { title, scenario: scenario.trim() },
    );
    await this.waitUntilPaused();
    await expect.poll(async () => (await this.run()).title).toBe(title);
  }

  /** Waits until playback is paused and the page shows the current event. */
  async waitUntilPaused(): Promise<void> {
    await expect(this.playButton()).toHaveAttribute('aria-label', 'Play');
    await this.waitForFrame();
  }

  /** Waits until the page displays the engine's current event. */
  async waitForFrame(): Promise<void> {
    await expect.poll(() => this.page.evaluate(async () => (await window.synod.digest()).event === window.synod.frame()?.event)).toBe(true);
  }

  async pause(): Promise<void> {
    await this.page.evaluate(() => window.synod.pause());
    await this.waitUntilPaused();
  }

  /** Shortens a test that watches the story play. */
  async selectFastestAutomaticSpeed(): Promise<void> {
    for (const speed of ['auto ×2', 'auto ×4']) {
      await this.page.keyboard.press(']');
      await expect(this.page.locator('.speed-value')).toHaveText(speed);
    }
  }

  /** Waits until `isDone` returns true. Presses Play first if playback is paused, as it is at the end of each chapter of the story. */
  async playUntil(isDone: () => Promise<boolean>): Promise<void> {
    await this.waitForFrame();
    const isPlaying = await this.page.evaluate(() => window.synod.playing());
    if (!isPlaying && !(await isDone())) await this.button('Play').click();
    await expect.poll(isDone).toBe(true);
  }

  /** Runs an action that opens and plays a run, then waits for the play request. Until then, the page may show other events. */
  async waitForPlayAfter(action: () => Promise<void>): Promise<void> {
    const original = await this.page.evaluateHandle(() => Reflect.get(Worker.prototype, 'postMessage'));
    await overrideNextEngineRequest(this.page, 'play', {});
    await action();
    await this.page.waitForFunction((post) => Reflect.get(Worker.prototype, 'postMessage') === post, original);
  }

  /** Runs at full speed until the condition holds, then pauses. */
  async until(condition: string): Promise<void> {
    const reply = await this.page.evaluate((c) => window.synod.runUntil(c), condition);
    expect(reply.reached, condition).toBe(true);
    await this.waitForFrame();
  }

  async frame(): Promise<Frame> {
    return this.page.evaluate(() => window.synod.frame()!);
  }

  async run(): Promise<RunViewModel> {
    return this.page.evaluate(() => window.synod.run()!);
  }

  async node(id: number): Promise<NodeViewModel> {
    return (await this.frame()).nodes.find((n) => n.id === id)!;
  }

  digest(): ReturnType<BrowserConsoleApi['digest']> {
    return this.page.evaluate(() => window.synod.digest());
  }

  /** Descriptions of all events so far, oldest first. */
  async eventDescriptions(): Promise<string[]> {
    const { event } = await this.digest();
    const events = await this.page.evaluate((count) => window.synod.events(0, count), event);
    return events.map((e) => e.text);
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  playButton(): Locator {
    return this.page.locator('.step-play');
  }

  /** The first sentence of the current step's explanation. */
  headline(): Locator {
    return this.page.getByRole('region', { name: 'Explanation' }).getByRole('heading');
  }

  lessonHeading(name: string): Locator {
    return this.page.locator('[data-part="lesson"]').getByRole('heading', { name });
  }

  /** Presses Next, and waits for the new position. */
  async next(): Promise<void> {
    const readPosition = (): Promise<unknown> =>
      this.page.evaluate(() => {
        const { event, board, openingCaption } = window.synod.frame()!;
        return [event, board?.step?.index, board?.step?.substep, openingCaption];
      });
    const before = await readPosition();
    await this.button('Next').click();
    await expect.poll(readPosition).not.toEqual(before);
  }

  /** Presses Next until the step's headline contains `text`. */
  async nextUntil(text: string): Promise<void> {
    // A run that has just opened gets its steps with a later frame.
    await this.waitForFrame();
    await this.page.waitForFunction(() => window.synod.frame()!.board !== undefined);
    for (let n = 0; n < MAX_NEXT_PRESSES && !(await this.headline().textContent())!.includes(text); n++) await this.next();
    await expect(this.headline()).toContainText(text);
  }

  /** Clicks a button that copies a link, and returns the link. */
  async copyLink(button: Locator): Promise<string> {
    await button.click();
    await expect(this.notice('Link copied')).toBeVisible();
    return this.page.evaluate(() => navigator.clipboard.readText());
  }

  /** Runs an action that saves a file, and returns the file. */
  async download(action: () => Promise<void>): Promise<DownloadedFile> {
    const [file] = await Promise.all([this.page.waitForEvent('download'), action()]);
    const bytes = await readFile(await file.path());
    return { name: file.suggestedFilename(), bytes, text: bytes.toString() };
  }

  shareDialog(): Locator {
    return this.page.getByRole('dialog', { name: /^Share this / });
  }

  /** Opens the Share dialog from the header, or from a phone's menu. */
  async openShare(): Promise<Locator> {
    if (await this.button('Menu').isVisible()) await this.choose('Menu', 'Share…');
    else await this.page.getByRole('banner').getByRole('button', { name: 'Share', exact: true }).click();
    return this.shareDialog();
  }

  /** Presses a button of the Share dialog, such as "Copy a link" or "Slides". */
  async share(button: string, copy?: 'Student copy' | 'Teacher copy'): Promise<void> {
    const dialog = await this.openShare();
    if (copy !== undefined) await dialog.getByRole('radio', { name: copy }).click();
    await dialog.getByRole('button', { name: button, exact: true }).click();
  }

  /** Like `share`, for a copy that opens at the displayed step even if that is the run's end. */
  async shareDisplayedStep(button: 'Copy a link' | 'Save as a web page'): Promise<void> {
    const dialog = await this.openShare();
    await dialog.getByRole('combobox', { name: 'Starting point' }).click();
    await this.page.getByRole('option', { name: 'The displayed step' }).click();
    await dialog.getByRole('button', { name: button }).click();
  }

  /** Chooses a copy in the Share dialog that an action has opened, and completes that action. */
  async chooseCopy(name: 'Student copy' | 'Teacher copy'): Promise<void> {
    await this.shareDialog().getByRole('radio', { name }).click();
    await this.shareDialog().locator('footer [data-first]').click();
  }

  leaderStatus(): Locator {
    return this.page.locator('.cluster-panel .kit-panel-note');
  }

  clusterPicture(): Locator {
    return this.page.locator('.cluster-panel .board-picture');
  }

  card(node: number): Locator {
    return this.page.locator(`[data-card="${node}"]`);
  }

  /** A cell of the log grid. Node 0 selects the global view. */
  cell(node: number, slot: number): Locator {
    return this.page.locator(`.log-cell[data-row="${node}"][data-slot="${slot}"]`);
  }

  /** Pages back through the log grid until `cell` is visible, and then follows the end of the log again. */
  async findEarlierCell(cell: Locator): Promise<void> {
    const [earlier, follow] = [this.button(/^Earlier (slots|entries)$/), this.button('Follow the end of the log')];
    await expect(async () => {
      const isVisible = await cell.first().isVisible();
      if (!isVisible) await earlier.click();
      await this.waitForFrame();
      expect(isVisible).toBe(true);
    }).toPass();
    if ((await follow.getAttribute('aria-pressed')) === 'false') await follow.click();
  }

  notice(title: string | RegExp): Locator {
    return this.page
      .getByRole('region', { name: 'Notices' })
      .locator('article')
      .filter({ has: this.page.getByRole('heading', { name: title }) });
  }

  /** Presses a notice's button. Opens the list of notices first if the header has no room for that button. */
  async pressInNotice(title: string | RegExp, label: string): Promise<void> {
    const notices = this.page.getByRole('region', { name: 'Notices' });
    await expect(notices.getByRole('heading', { name: title, includeHidden: true })).toBeAttached();
    const button = this.notice(title).getByRole('button', { name: label });
    if (!(await button.isVisible())) await notices.getByRole('button', { expanded: false }).click();
    await button.click();
  }

  event(text: string | RegExp): Locator {
    return this.page.locator('.event-text').filter({ hasText: text });
  }

  drawer(name: string): Locator {
    return this.page.getByRole('complementary', { name });
  }

  /** A phone has the entries of all menus under “Menu”. */
  menuButton(menu: string): Locator {
    return this.page
      .locator('.shell-heading, .shell-menus')
      .getByRole('button', { name: new RegExp(`^(${menu}|Menu$)`) })
      .first();
  }

  /** Opens a header menu and clicks the entry that starts with `entry`. Reaches a tab or a command of a chooser through its menu entry. */
  async choose(menu: string, entry: string): Promise<void> {
    const tab = EXPERIMENT_TABS[entry];
    const chooser = Object.keys(CHOOSERS).find((key) => CHOOSERS[key]!.some((label) => entry.startsWith(label)));
    await this.menuButton(menu).click();
    await this.page.getByRole('menuitem', { name: new RegExp(`^${tab === undefined ? (chooser ?? entry) : 'Experiment'}`) }).click();
    if (tab !== undefined) await this.page.locator('.drawer-head').getByRole('radio', { name: tab }).click();
    if (chooser !== undefined) await this.page.getByRole('dialog', { name: chooser }).getByRole('button', { name: entry }).click();
  }

  showAllPanels(): Promise<void> {
    return this.choose('Tools', 'All panels');
  }

  /** Clicks Search or Help, which a phone has in its menu. */
  private async clickHeaderButton(name: 'Search' | 'Help'): Promise<void> {
    const button = this.menuButton(name);
    if ((await button.getAttribute('aria-haspopup')) === 'menu') await this.choose(name, name);
    else await button.click();
  }

  /** Runs any command from the palette, by the title that the palette shows. */
  async command(title: string): Promise<void> {
    await this.clickHeaderButton('Search');
    const palette = this.page.getByRole('dialog', { name: 'Command palette' });
    await palette.getByRole('combobox').fill(title);
    await palette.locator('[role=option][data-kind=Command] .palette-title').getByText(title, { exact: true }).click();
    await expect(palette).toHaveCount(0);
  }

  /** Opens a drawer by its title. */
  async openDrawer(name: string): Promise<Locator> {
    const menu = Object.keys(DRAWERS_BY_MENU).find((key) => DRAWERS_BY_MENU[key]!.includes(name));
    if (name === 'Help') await this.clickHeaderButton(name);
    else if (menu === undefined) await this.command(name);
    else await this.choose(menu, name === 'Scenarios' ? 'Browse scenarios' : name);
    await expect(this.drawer(name)).toBeVisible();
    await expect(this.drawer(name).locator('.drawer-waiting')).toHaveCount(0);
    return this.drawer(name);
  }
}
