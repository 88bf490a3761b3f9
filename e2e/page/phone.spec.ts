// Touch interaction and layout on phones and tablets.
import '../../src/protocols/register/all.ts';
import { findLayoutProblems } from '../support/mobile-layout-checks.ts';
import { HEALTHY_SCENARIO, expect, test, findPageText } from '../support/lab.ts';
import { stepUntilVisible } from '../support/lesson-steps.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 });

test('playback, crashes, the log, events, the inspector and drawers work by touch on a phone', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open();
  await expect(page.locator('.shell')).toHaveAttribute('data-mode', 'phone');
  await lab.world(HEALTHY_SCENARIO);
  const widths = await page.evaluate(() => [document.documentElement.scrollWidth, window.innerWidth]);
  expect(widths[0]).toBeLessThanOrEqual(widths[1]!);

  await lab.playButton().tap();
  await expect(lab.button('Pause')).toBeVisible();
  await lab.playButton().tap();
  await lab.waitUntilPaused();

  await test.step('the step button repeats the unit chosen in its menu', async () => {
    const before = (await lab.digest()).event;
    await lab.button('Other step sizes').tap();
    await page.getByRole('menuitem', { name: 'Step one commit' }).tap();
    await expect.poll(async () => (await lab.digest()).event).toBeGreaterThan(before);
    const afterFirstStep = (await lab.digest()).event;
    await lab.button('Step one commit').tap();
    await expect.poll(async () => (await lab.digest()).event).toBeGreaterThan(afterFirstStep);
  });

  await test.step('crash the leader from the action bar', async () => {
    await page.getByRole('group', { name: 'Try it' }).getByRole('button', { name: 'Crash the leader' }).tap();
    await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
    await lab.until('leader n2 or leader n3');
  });

  await test.step('the log and events are in tabs', async () => {
    await expect(page.getByRole('grid', { name: 'Log: slots by nodes' })).toBeVisible();
    await page.getByRole('tab', { name: 'Events' }).tap();
    await expect(lab.event(/^n1 crashes/).first()).toBeVisible();
  });

  await test.step('tapping a node shows its details and actions', async () => {
    await lab.card(1).tap();
    await page.getByRole('tab', { name: 'Selected' }).tap();
    await page.getByRole('button', { name: 'Restart', exact: true }).tap();
    await expect(lab.card(1)).toHaveAttribute('data-status', 'up');
  });

  await test.step('controls open as a sheet', async () => {
    await lab.openDrawer('Cluster');
    await page.getByRole('radio', { name: 'Disks' }).tap();
    await expect(findPageText(page, 'fsync latency').first()).toBeVisible();
    await page.getByRole('radio', { name: 'Clients' }).tap();
    await page.getByRole('button', { name: 'Send' }).tap();
    await expect.poll(async () => (await lab.frame()).clients.some((c) => c.name === 'you')).toBe(true);
    await lab.button('Close Clients').tap();
  });

  await test.step('tapping the timeline seeks', async () => {
    const { event } = await lab.digest();
    const box = (await page.getByRole('slider', { name: 'Playhead' }).boundingBox())!;
    await page.touchscreen.tap(box.x + box.width * 0.3, box.y + box.height / 2);
    await expect.poll(async () => (await lab.digest()).event).toBeLessThan(event);
    await lab.button('Now').tap();
    await expect.poll(async () => (await lab.digest()).event).toBe(event);
  });
});

test('a short phone shows the log rows of up to five nodes without scrolling', async ({ lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.openPaused();
  for (const nodes of [3, 5]) {
    await lab.world(HEALTHY_SCENARIO.replace('cluster 3', `cluster ${nodes}`));
    for (const node of [1, nodes]) await expect(lab.button(`Records of n${node}`)).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('slider', { name: 'Playhead' })).toBeInViewport();
  }
});

test('text typed right after a shortcut reaches a field that is still loading', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { event } = await lab.digest();
  await page.keyboard.type('/promise');
  await expect(page.getByRole('textbox', { name: 'Filter events by text' })).toHaveValue('promise');
  expect((await lab.digest()).event).toBe(event);
});

/** Phones in portrait and landscape, including short ones, and tablets. */
const SCREENS = ['390x844', '390x664', '360x640', '844x390', '667x375', '768x1024', '820x1180', '1024x768'];
const SMALLEST = ['360x640', '667x375'];

function sizeOf(screen: string): { width: number; height: number } {
  const [width, height] = screen.split('x').map(Number) as [number, number];
  return { width, height };
}

test('on every phone and tablet size, nothing overlaps, overflows or is too small', async ({ lab, page }) => {
  await lab.open();
  const expectGoodLayout = async (label: string, screens = SCREENS): Promise<void> => {
    for (const screen of screens) {
      await page.setViewportSize(sizeOf(screen));
      await expect(page.locator('.board-picture').first()).toBeVisible();
      // A new layout loads and measures its parts asynchronously.
      await expect.poll(() => findLayoutProblems(page), `${label}, ${screen}`).toEqual([]);
    }
  };
  for (const nodes of [3, 5, 6, 8, 9]) {
    await lab.world(`title ${nodes} nodes\ncluster ${nodes} seed=3 clients=3\ntimeout n1\nrun until leader n1\nrun until acknowledged 4`);
    await expectGoodLayout(`${nodes} nodes`);
  }
  await page.goto('#lesson=leader-dies');
  await expect(page.locator('.lesson-body h2')).toBeVisible();
  await expectGoodLayout('a lesson');
  await page.goto('#lesson=phantom');
  await expect(page.getByRole('heading', { name: 'A leader that answers too early' })).toBeVisible();
  await expectGoodLayout('a lesson under a band', SMALLEST);
  await page.locator('.answer').first().tap();
  await stepUntilVisible(page.locator('.lesson-reply'));
  await expectGoodLayout('its second stop, with more buttons', SMALLEST);
  await lab.world(HEALTHY_SCENARIO);
  await page.evaluate(() => window.synod.seek(window.synod.frame()!.event - 1));
  await lab.waitForFrame();
  await expectGoodLayout('the past', ['390x844', '375x667']);
  await page.keyboard.press('x');
  await expect(lab.notice('New branch created')).toBeVisible();
  await expectGoodLayout('a notice', SMALLEST);
  await page.getByRole('tab', { name: 'Events' }).tap();
  await page.getByRole('button', { name: /Topics/ }).tap();
  await expectGoodLayout('events and their topics', SMALLEST);
  await lab.openDrawer('Cluster');
  await expect(lab.drawer('Cluster').getByRole('slider').first()).toBeVisible();
  await expectGoodLayout('controls', SMALLEST);
});

test('What if shows both clusters of nine nodes and Next together, in portrait and landscape', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO.replace('cluster 3', 'cluster 9'));
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await page.keyboard.press('Shift+W');
  const dialog = page.getByRole('dialog', { name: 'What if…' });
  await dialog.getByRole('slider', { name: 'Window' }).press('Home');
  await dialog.getByRole('button', { name: 'Compare' }).tap();
  const boards = page.locator('.compared-side .board-picture');
  await expect(boards).toHaveCount(2);
  for (const screen of ['844x390', ...SMALLEST]) {
    await page.setViewportSize(sizeOf(screen));
    await expect.poll(() => findLayoutProblems(page), screen).toEqual([]);
    for (const part of [boards.first(), boards.last(), lab.button('Next')]) await expect(part, screen).toBeInViewport({ ratio: 0.98 });
  }
});

test('at 400% zoom a lesson can be read and answered, even below a banner', async ({ lab, page }) => {
  await page.setViewportSize({ width: 320, height: 256 });
  await lab.open('#lesson=phantom');
  const option = page.locator('.answer').first();
  await expect(option).toBeEnabled();
  await expect(findPageText(page, 'A rule is off', { exact: true })).toBeVisible();
  await expect.poll(() => page.locator('.lesson-body').evaluate((e) => e.clientHeight)).toBeGreaterThan(128);
  await option.tap();
  await stepUntilVisible(page.locator('.lesson-reply'));
  await (await lab.openDrawer('Help')).getByRole('button', { name: 'Close Help' }).tap();
});

test('a notice is dismissed automatically', async ({ lab, page }) => {
  await page.clock.install();
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.evaluate(() => window.synod.seek(window.synod.frame()!.event - 1));
  await lab.waitForFrame();
  await page.keyboard.press('x');
  const notice = lab.notice('New branch created');
  await expect(notice).toBeVisible();
  await expect.poll(() => page.clock.fastForward(10_000).then(() => notice.count())).toBe(0);
});
