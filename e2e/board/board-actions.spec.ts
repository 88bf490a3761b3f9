// Each action on the board works by keyboard and by touch.
import type { Locator } from '@playwright/test';
import { expect, HEALTHY_SCENARIO, test, type LabPage } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1366, height: 650 } });

type Gesture = (target: Locator) => Promise<void>;

const pressEnter: Gesture = (target) => target.press('Enter');
const tap: Gesture = (target) => target.tap();

/** In this order, each action is available after the previous one. */
const NODE_ACTIONS = [
  'Slow down its disk',
  'Reset its disk speed',
  'Start an election',
  'Send it a write',
  'Send it a read',
  'More > Isolate',
  'Heal all links',
  'More > Stall fsync',
  'More > Pause',
  'Resume',
  'Crash',
  'Restart',
];
const MESSAGE_ACTIONS = ['Delay', 'Duplicate', 'Drop'];

class BoardUser {
  private readonly lab: LabPage;
  private readonly activate: Gesture;

  constructor(lab: LabPage, activate: Gesture) {
    this.lab = lab;
    this.activate = activate;
  }

  /** Expects the action to change the number of inputs or, if a script replaces pending inputs, the steps ahead. */
  async apply(name: string, action: () => Promise<void>): Promise<void> {
    const readPlan = (): Promise<unknown> => this.lab.page.evaluate(() => [window.synod.run()!.acts, window.synod.frame()!.board?.later]);
    const before = await readPlan();
    await action();
    await expect.poll(readPlan, name).not.toEqual(before);
    await this.lab.waitForFrame();
  }

  press(name: string): Promise<void> {
    // An episode of the step bar can have the same name.
    return this.apply(name, () => this.activate(this.lab.button(name).and(this.lab.page.locator('.kit-button'))));
  }

  choose(target: Locator, path: string): Promise<void> {
    return this.apply(path, async () => {
      await this.activate(target);
      for (const name of path.split(' > '))
        await this.activate(this.lab.page.getByRole('menuitem', { name: new RegExp(`^${name}`) }).first());
      await expect(this.lab.page.getByRole('menu')).toBeHidden();
    });
  }

  async tryMenus(): Promise<void> {
    const { nodes } = await this.lab.frame();
    const follower = this.lab.card(nodes.find(({ role, status }) => role === 'follower' && status === 'up')!.id);
    await this.press('Send a write');
    for (const path of MESSAGE_ACTIONS) {
      const request = (await this.lab.frame()).flights.findLast(({ type }) => type === 'Request')!;
      await this.choose(this.lab.page.locator(`[data-flight="${request.id}"]`), path);
    }
    for (const path of NODE_ACTIONS) await this.choose(follower, path);
  }
}

test('the keyboard reaches each action', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#world=calm');
  await lab.until('leader');
  await lab.next();
  const user = new BoardUser(lab, pressEnter);
  await user.press('Crash the leader');
  await lab.until('leader');
  await user.tryMenus();
  await user.press('Partition');
  await user.apply('fsync', () => page.getByRole('slider', { name: 'fsync' }).press('PageUp'));
  await pressEnter(lab.button('Make a gap'));
  await user.press('Repair and continue');
  await lab.until('leader');
  await user.choose(lab.button('More nodes'), 'Add n');
  await expect(lab.button('More nodes')).toBeFocused();
  await pressEnter(lab.button('More nodes'));
  await pressEnter(page.getByRole('menuitem', { name: /^Start again/ }));
  await expect(lab.notice('New cluster of')).toBeVisible();
});

test('an action says why it starts with another event, until it comes to its point', async ({ lab }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('waits for commands');
  await lab.command('Take a checkpoint and transfer it');
  await expect(lab.notice('A follower crashes first')).toBeVisible();
  await lab.nextUntil('asked to take a checkpoint');
  expect((await lab.frame()).board!.step!.episode).toBe('Checkpoint');
  await expect(lab.notice('A follower crashes first')).toBeHidden();
});

test('the clock waits while a disk is open', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('waits for commands');
  await lab.playButton().click();
  await expect.poll(() => page.evaluate(() => window.synod.playing())).toBe(true);
  await lab.button('Records of n2').press('Enter');
  await lab.button('Disk of n2').press('Enter');
  await lab.waitUntilPaused();
  await page.getByRole('dialog', { name: 'Disk of n2' }).press('Escape');
  await expect.poll(() => page.evaluate(() => window.synod.playing())).toBe(true);
});

test('an early action says that it waits for a leader, and the key that a node’s menu shows acts on that node', async ({ lab, page }) => {
  await lab.open();
  await lab.button('Crash the leader').click();
  await expect(lab.notice('An election comes first')).toBeVisible();
  await expect(lab.button('Back to the story')).toHaveAttribute('data-look', 'link');
  await lab.card(2).click();
  await page.locator('[role=menuitem][data-command=crash]').click();
  await expect(lab.card(2)).toHaveAttribute('data-status', 'crashed');
  await lab.card(2).click();
  await page.getByRole('menu').press('r');
  await expect(lab.card(2)).not.toHaveAttribute('data-status', 'crashed');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('a finger reaches each action', async ({ lab, page }) => {
    await lab.open();
    await lab.nextUntil('This is Multi-Paxos');
    const user = new BoardUser(lab, tap);
    await user.choose(lab.card(1), 'Take a checkpoint');
    await user.tryMenus();
    for (const name of ['Make a gap', 'Partition']) await user.choose(lab.button('More actions'), name);
    await user.press('Crash the leader');
    await tap(lab.button('load, fsync and nodes'));
    await user.apply('fsync', () => tap(page.locator('.fsync .kit-slider-root')));
    await tap(lab.button('More nodes'));
    await tap(page.getByRole('menuitem', { name: /^Start again with 4 nodes/ }));
    await expect(lab.notice('New cluster of 4 nodes')).toBeVisible();
  });

  test('a swipe scrolls the log in both directions, and opens nothing', async ({ lab, page }) => {
    await lab.open();
    await lab.world(`${HEALTHY_SCENARIO}run until acknowledged 30`);
    await page.evaluate(() => window.synod.toTip());
    const cell = page.getByRole('gridcell', { name: /^n2, slot/ }).first();
    await lab.button('Records of n2').press('Home');
    const readSlot = async (): Promise<number> => Number(/(?<=slot )\d+/.exec((await cell.getAttribute('aria-label'))!)![0]);
    await expect.poll(readSlot).toBe(1);
    const y = (await cell.boundingBox())!.y + 10;
    const browser = await page.context().newCDPSession(page);
    const swipe = async (...xs: number[]): Promise<void> => {
      for (const [i, x] of xs.entries())
        await browser.send('Input.dispatchTouchEvent', { type: i === 0 ? 'touchStart' : 'touchMove', touchPoints: [{ x, y }] });
      await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    await swipe(290, 240, 190, 140, 90, 40);
    await expect.poll(readSlot).toBe(6);
    await swipe(160, 210, 260);
    await expect.poll(readSlot).toBe(4);
    await expect(lab.headline()).toBeVisible();
    await expect(page.getByRole('dialog')).toBeHidden();
  });
});
