// Notices and late banners stay in the header's row. They move nothing, cover nothing, and end when they no longer apply.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] }, permissions: ['clipboard-read', 'clipboard-write'] });

const SIZES = [
  [1920, 1080],
  [1366, 650],
  [1024, 768],
  [768, 1024],
  [844, 390],
  [390, 664],
  [360, 640],
] as const;

const paste = (page: Page, text: string): Promise<void> =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);

/** Runs in the page. Names each part that a notice or a banner overlaps, and each of their buttons that cannot be pressed. */
function listProblems(): string[] {
  const cards = [...document.querySelectorAll('.kit-notice, .shell-status .band')].filter((card) => card.checkVisibility());
  const parts = document.querySelectorAll('.shell-menus, .shell-protocol, .board, .explanation, .shell-header ~ * main');
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) > Math.max(a.left, b.left) && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top);
  // In a narrow window, All panels hides the logo and the protocol menu while it shows a notice.
  const shown = [...parts].filter((part) => part.checkVisibility({ visibilityProperty: true }));
  const covered = shown.filter((part) => cards.some((card) => overlap(card.getBoundingClientRect(), part.getBoundingClientRect())));
  const buttons = cards.flatMap((card) => [...card.querySelectorAll('button')]).filter((button) => button.checkVisibility());
  const unreachable = buttons.filter((button) => {
    const { x, y, width, height } = button.getBoundingClientRect();
    return !button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  return [...covered, ...unreachable].map((element) => element.className);
}

/** Runs in the page. Compares the main area with its place when the notices and banners are hidden. */
function movesPage(): boolean {
  const measure = (): string => JSON.stringify(document.querySelector('main')!.getBoundingClientRect());
  const shown = measure();
  const style = Object.assign(document.createElement('style'), { textContent: '.notice-bar, .status-row { display: none !important }' });
  document.head.append(style);
  const hidden = measure();
  style.remove();
  return shown !== hidden;
}

for (const [view, address] of [
  ['the guided view', '#world=failover'],
  ['All panels', '#world=failover'],
  ['a lesson', '#lesson=one-log'],
  ['an embed', '#world=failover&embed'],
] as const)
  test(`in ${view}, notices and a late banner move nothing and cover nothing at any size`, async ({ lab, page }) => {
    await lab.open(address);
    if (view === 'All panels') await lab.showAllPanels();
    if (view !== 'a lesson') await page.evaluate(() => window.synod.input({ kind: 'set', field: 'syncPolicy', value: 'early' }));
    if (view !== 'an embed') {
      await lab.share('Copy a link');
      await expect(lab.notice('Link copied')).toBeVisible();
    }
    await paste(page, 'This is no run.');
    const error = lab.notice('Nothing was opened');
    for (const [width, height] of SIZES) {
      await page.setViewportSize({ width, height });
      await expect(error).toBeInViewport({ ratio: 1 });
      expect(await page.evaluate(movesPage), `${width} × ${height}`).toBe(false);
      await expect.poll(() => page.evaluate(listProblems), `${width} × ${height}`).toEqual([]);
    }

    await error.getByRole('button', { expanded: false }).press('Enter');
    await expect(error.getByText(/Start from a table or diagram\.$/)).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(movesPage)).toBe(false);
    await page.keyboard.press('Escape');
    await expect(error.getByRole('button', { expanded: false })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(error).toHaveCount(0);
  });

test('the error of a paste ends when a later paste opens a dialog', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await paste(page, 'This is no run.');
  await expect(lab.notice('Nothing was opened')).toBeVisible();
  await paste(page, 'S1: 1:x 2:y\nS2: 1:x\nS3: 1:x');
  await expect(page.getByRole('dialog')).toBeVisible();
  await expect(page.locator('.kit-notice')).toHaveCount(0);
});

test('a warning about unsaved work stays visible beside a later notice, after Escape, and in the audience view', async ({ lab, page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.route('**/assets/worker-main-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `Object.defineProperty(self, 'indexedDB', { value: undefined });${await response.text()}` });
  });
  await lab.open('#world=failover');
  const warning = lab.notice('Your work is not saved').getByRole('heading');
  await paste(page, 'This is no run.');
  await expect(lab.notice('Nothing was opened')).toBeVisible();
  await expect(warning).toBeInViewport({ ratio: 0.9 });
  expect(await page.evaluate(listProblems)).toEqual([]);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(page.locator('.kit-notice')).toHaveText([/^Your work is not saved/]);

  await page.setViewportSize({ width: 1366, height: 650 });
  await lab.command('Present on this screen');
  await expect(page.locator('.hall .board').first()).toBeVisible();
  await expect(warning).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(listProblems)).toEqual([]);
});

test('switching the protocol and back leads to the earlier run', async ({ lab }) => {
  await lab.open('#world=story&event=0');
  await lab.button('Send a write').click();
  await expect.poll(async () => (await lab.run()).acts).toBeGreaterThan(0);
  const { id } = await lab.run();
  await lab.choose('Protocol', 'Raft');
  await expect(lab.button('Protocol: Raft')).toBeVisible();
  await lab.choose('Protocol', 'Multi-Paxos');
  await lab.pressInNotice('This is a new run', 'Go back to it');
  await expect.poll(async () => (await lab.run()).id).toBe(id);
});
