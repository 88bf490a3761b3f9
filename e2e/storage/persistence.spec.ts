// Persistence across reloads, power failures and restarts of the engine, and unavailable storage.
import { chromium } from '@playwright/test';
import { CHROMIUM_OPTIONS } from '../playwright-config.ts';
import { HEALTHY_SCENARIO, expect, LabPage, test, findPageText } from '../support/lab.ts';

test('reloading resumes the run at the same event', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  const before = await lab.digest();
  const { session } = await lab.run();
  await page.reload();
  await lab.ready();
  await lab.waitUntilPaused();
  expect((await lab.run()).session).toBe(session);
  expect(await lab.digest()).toEqual(before);
  expect(before.disksMatchStore).toBe(true);
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await lab.until('acknowledged 6');
});

test('a playing run keeps playing after a reload', async ({ lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open();
  await expect(lab.button('Pause')).toBeVisible();
  const { session } = await lab.run();
  await page.reload();
  await lab.ready();
  await expect(lab.button('Pause')).toBeVisible();
  expect((await lab.run()).session).toBe(session);
});

test('after a power failure, every node recovers from its stored disk alone', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.until('acknowledged 6');
  const applied = (await lab.frame()).log.commitIndex;
  await lab.command('Power failure');
  await expect(lab.event(/power/i).first()).toBeVisible();
  const { nodes, flights } = await lab.frame();
  expect(flights).toEqual([]);
  for (const n of nodes) {
    expect(n).toMatchObject({ status: 'up', role: 'follower' });
    expect(n.disk.synced).toBe(n.disk.written);
  }
  expect((await lab.digest()).disksMatchStore).toBe(true);
  await lab.until(`leader and applied ${applied + 1} everywhere`);
  await page.keyboard.press('Control+z');
  await expect(lab.notice('Undone')).toBeVisible();
});

test('a killed engine restarts from the stored run', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.until('acknowledged 5');
  const before = await lab.digest();
  await page.evaluate(() => window.synod.killEngine());
  await lab.waitUntilPaused();
  expect(await lab.digest()).toEqual(before);
  await lab.button('Play').click();
  await expect.poll(async () => (await lab.frame()).event).toBeGreaterThan(before.event);
});

test('without IndexedDB the run is held in memory, and a notice says so', { tag: '@ci' }, async ({ lab, page }) => {
  await page.route('**/assets/worker-main-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      body: `Object.defineProperty(globalThis, 'indexedDB', { value: undefined });\n${await response.text()}`,
    });
  });
  await lab.open();
  await expect(findPageText(page, 'Not saved', { exact: true })).toBeVisible();
  await expect(lab.notice('Your work is not saved')).toBeVisible();
  await lab.world(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  expect((await lab.run()).storage.kind).toBe('memory');
  await lab.command('Power failure');
  await lab.until('leader');
});

test('the first action requests persistent storage, and a file is offered if Safari denies it', async ({ lab, page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
    navigator.storage.persist = () => {
      document.body.dataset['asked'] = 'yes';
      return Promise.resolve(false);
    };
  });
  await lab.openWorld(HEALTHY_SCENARIO);
  await expect(page.locator('body')).not.toHaveAttribute('data-asked');
  for (const kind of ['crash', 'restart', 'crash', 'restart', 'crash'] as const)
    await page.evaluate((k) => window.synod.input({ kind: k, node: 2 }), kind);
  await expect(page.locator('body')).toHaveAttribute('data-asked');
  const downloading = page.waitForEvent('download');
  await lab.notice('Save this run to keep it').getByRole('button', { name: 'Save the run as a file' }).click();
  expect((await downloading).suggestedFilename()).toBe('a-calm-cluster.synod.json');
});

test('reloads with full storage lose nothing, and show one notice that can store the run again', async ({ baseURL }, info) => {
  // In a private window, the backup journal's files have no reserved space, so the journal stops before IndexedDB does.
  const context = await chromium.launchPersistentContext(info.outputPath('profile'), { ...CHROMIUM_OPTIONS, baseURL: baseURL! });
  const page = await context.newPage();
  const lab = new LabPage(page);
  await lab.openWorld(HEALTHY_SCENARIO);
  const devtools = await page.context().newCDPSession(page);
  const setQuota = (quota: { quotaSize?: number }): Promise<unknown> =>
    devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, ...quota });
  const act = (kind: 'crash' | 'restart'): Promise<unknown> => page.evaluate((k) => window.synod.input({ kind: k, node: 2 }), kind);
  const reload = async (): Promise<void> => {
    await page.reload();
    await lab.ready();
  };
  const notices = page.locator('.kit-notice');
  await setQuota({ quotaSize: 1000 });
  // Chromium caches the free space for 30 seconds.
  test.setTimeout(120_000);
  await expect(async () => {
    await act('crash');
    await act('restart');
    expect((await lab.run()).storage.kind).toBe('memory');
  }).toPass({ timeout: 60_000 });
  await act('crash');
  const { acts } = await lab.run();
  for (let visit = 0; visit < 2; visit++) {
    await expect(notices).toHaveText([/^Your work is not saved/]);
    await reload();
    expect((await lab.run()).acts).toBe(acts);
  }
  await act('restart');
  await lab.pressInNotice(/not saved/, 'Try again');
  await expect(notices).toHaveText([/^Your work is still not saved/]);
  await setQuota({});
  await lab.pressInNotice(/not saved/, 'Try again');
  await expect(notices).toHaveText([/^Your work is saved again/]);
  await reload();
  expect(await lab.run()).toMatchObject({ acts: acts + 1, storage: { kind: 'indexeddb' } });
  await context.close();
});
