// Acknowledged commands must survive SIGKILL of the browser (twice in a row, at random times under load) and external damage to storage.
// The tests read the database directly, without the app.
import { expect, test, type Page } from '@playwright/test';
import type {} from '../../src/app/console.ts';
import { corruptRow, deleteDatabase, deleteNodeRows, deleteBackupJournal } from '../../src/runtime/storage/testing/tampering.ts';
import type { StoredRow } from '../../src/runtime/storage/run-database.ts';
import { findPageText, LabPage } from '../support/lab.ts';
import { CHROMIUM_OPTIONS } from '../playwright-config.ts';
import {
  deleteProfileIndexedDb,
  makeBrowserProfile,
  removeBrowserProfile,
  startKillableBrowser,
  type KillableBrowser,
} from '../support/real-browser.ts';
import { findLostCommands, readStoredCommands, readStoredRows, readClientAckCounts, type ClientAckCounts } from './durability-probes.ts';

const KILLS = Number(process.env['SYNOD_KILLS'] ?? 2);
const QUORUM = 3;

/** A high-load scenario: eight busy clients, fast disks and occasional message loss. */
const HIGH_LOAD_SCENARIO = [
  'title A loaded run',
  'cluster 5 seed=23 clients=8 think=1ms delay=2ms jitter=1ms sync=1ms loss=1% client-timeout=300ms',
  '',
].join('\n');

/** Ends with a checkpoint on n1, and a damaged record on the crashed n3. */
const FAULTY_DISKS_SCENARIO = [
  'title Faulty disks',
  'cluster 3 clients=0',
  'timeout n1',
  'run until leader n1',
  ...['x=1', 'y=2', 'x=3'].map((write) => `command ${write} to n1\nrun 200ms`),
  'checkpoint n1\nrun 200ms',
  'command z=4 to n1\nrun 200ms',
  'crash n3\ndamage n3 3\nrun 200ms',
].join('\n');

test('SIGKILL twice in a row, at random times under load', async ({ baseURL }) => {
  const profile = await makeBrowserProfile();
  let emptied = 0;
  let browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
  try {
    await browser.page.goto(baseURL!);
    await waitForApp(browser.page);
    await browser.page.evaluate((text) => window.synod.openScenario('A loaded run', text), HIGH_LOAD_SCENARIO);
    const db = await databaseOf(browser.page);
    let acks = await playFor(browser.page, 1_500);
    for (let kill = 0; kill < KILLS; kill++) {
      await browser.kill();
      for (const start of ['first', 'second']) {
        browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
        emptied += await test.step(`kill ${kill + 1}, ${start} restart`, () => expectNothingLost(browser, baseURL!, acks, db));
        if (start === 'first') await browser.kill();
      }
      acks = await playFor(browser.page, 200 + Math.random() * 2_000);
    }
    await browser.quit();
    console.log(
      `${KILLS} kills, ${2 * KILLS} starts; IndexedDB was found empty at ${emptied} of them, and rebuilt; ${countAcknowledged(acks)} commands acknowledged in all.`,
    );
  } finally {
    await browser.kill();
    await removeBrowserProfile(profile);
  }
});

test('SIGKILL, with IndexedDB deleted from the profile before the second restart', { tag: '@ci' }, async ({ baseURL }) => {
  const profile = await makeBrowserProfile();
  let browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
  try {
    await browser.page.goto(baseURL!);
    await waitForApp(browser.page);
    await browser.page.evaluate((text) => window.synod.openScenario('A loaded run', text), HIGH_LOAD_SCENARIO);
    const db = await databaseOf(browser.page);
    const acks = await playFor(browser.page, 2_000);
    await browser.kill();
    browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
    // The stored run must be recoverable whether or not SIGKILL destroyed the browser's IndexedDB database.
    await expectNothingLost(browser, baseURL!, acks, db);
    await browser.kill();
    expect(await deleteProfileIndexedDb(profile)).toBeGreaterThan(0);
    browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
    expect(await expectNothingLost(browser, baseURL!, acks, db), 'times found empty').toBe(1);
    await browser.quit();
  } finally {
    await browser.kill();
    await removeBrowserProfile(profile);
  }
});

test('after SIGKILL, the drawn records are the rows in IndexedDB', async ({ baseURL }) => {
  const profile = await makeBrowserProfile();
  let browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
  try {
    await browser.page.goto(baseURL!);
    await waitForApp(browser.page);
    const lab = new LabPage(browser.page);
    await lab.world(FAULTY_DISKS_SCENARIO);
    expect((await lab.digest()).disksMatchStore).toBe(true);
    const db = await databaseOf(browser.page);
    await browser.kill();
    browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
    const { page } = browser;
    await openBlankPage(page, baseURL!);
    let found: readonly unknown[] = [];
    await expect(async () => void (found = await page.evaluate(readStoredRows, db))).toPass();
    // The kill may have lost the last writes to localStorage, which say that the run is paused.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(baseURL!);
    await waitForApp(page);
    await page.evaluate(() => window.synod.toTip());
    await page.getByRole('button', { name: 'Records', exact: true }).click();
    const rows = await page.evaluate(readStoredRows, db);
    expect(rows.map(({ text }) => text)).toContainEqual(expect.stringMatching(/ damaged$/));
    // A run that was rebuilt from the backup journal has not been compared.
    const reading = found.length === 0 ? '' : ` On reopening, ${found.length} were read and verified.`;
    await expect(page.locator('.records-footer p')).toHaveText(`The synced records are stored in IndexedDB.${reading}`);
    await expectDrawnRecords(page, rows);
    await browser.quit();
  } finally {
    await browser.kill();
    await removeBrowserProfile(profile);
  }
});

/** Walks through the records of each disk by keyboard, and compares each one's name, row and checksum with the database. */
async function expectDrawnRecords(page: Page, rows: readonly StoredRow[]): Promise<void> {
  const grid = page.getByRole('grid', { name: 'Records on each disk' });
  const active = grid.locator('[data-active]');
  for (const node of [1, 2, 3]) {
    const disk = rows.filter((row) => row.node === node - 1);
    await grid.press('Home');
    for (const { lsn, text, sum } of disk) {
      const { type, slot } = JSON.parse(text.replace(/ (torn|damaged)$/, '')) as { type: string; slot?: number };
      const state = / (torn|damaged)$/.exec(text)?.[1] ?? 'synced';
      const name = new RegExp(`^n${node}, record ${lsn}: ${type}${slot === undefined ? '' : `.* slot ${slot}:`}.*, ${state}$`, 'i');
      await expect(active).toHaveAccessibleName(name);
      await grid.press('Enter');
      await expect(page.getByRole('region', { name: 'Selected record' }).locator('dd')).toHaveText([sum, text]);
      await grid.press('ArrowRight');
    }
    await expect(active, 'no further record is drawn').toHaveAccessibleName(new RegExp(`record ${disk.at(-1)!.lsn}:`));
    await grid.press('ArrowDown');
  }
}

test('the latest run is resumed if a crash loses IndexedDB and the last writes to localStorage', async ({ page, baseURL }) => {
  await page.goto(baseURL!);
  await waitForApp(page);
  const earlierItems = await page.evaluate(() => Object.entries<string>(localStorage));
  await page.evaluate((text) => window.synod.openScenario('A loaded run', text), HIGH_LOAD_SCENARIO);
  const db = await databaseOf(page);
  await openBlankPage(page, baseURL!);
  await page.evaluate((items) => {
    sessionStorage.clear();
    for (const [key, value] of items) localStorage.setItem(key, value);
  }, earlierItems);
  for (const { name } of await page.evaluate(() => indexedDB.databases()))
    await expect(() => page.evaluate(deleteDatabase, { name: name! })).toPass();
  await page.goto(baseURL!);
  await waitForApp(page);
  expect(await databaseOf(page)).toBe(db);
});

/** Name of the current run's database. */
const databaseOf = (page: Page): Promise<string> => page.evaluate(() => window.synod.run()!.id);

const countAcknowledged = (acks: ClientAckCounts): number => acks.clients.reduce((sum, c) => sum + c.acknowledged, 0);

/** Plays at high speed while polling the acknowledged commands, and returns the last sample. */
async function playFor(page: Page, durationMs: number): Promise<ClientAckCounts> {
  await page.evaluate(() => window.synod.speed(20).then(() => window.synod.play()));
  const until = Date.now() + durationMs;
  let acks: ClientAckCounts | null = null;
  while (acks === null || Date.now() < until) acks = (await page.evaluate(readClientAckCounts)) ?? acks;
  return acks;
}

/** Asserts that no acknowledged command was lost. Returns 1 if the database was empty before the app started, otherwise 0. */
async function expectNothingLost({ page }: KillableBrowser, baseURL: string, acks: ClientAckCounts, db: string): Promise<0 | 1> {
  await openBlankPage(page, baseURL);
  // After a kill, the browser sometimes cannot open its files at first. On a retry it either succeeds or starts with an empty database.
  let before: Awaited<ReturnType<typeof readStoredCommands>> = null;
  await expect(async () => void (before = await page.evaluate(readStoredCommands, db))).toPass();
  if (before !== null) expect(findLostCommands(acks, before, QUORUM), 'acknowledged, and not on a quorum of disks').toEqual([]);
  await page.goto(baseURL);
  await waitForApp(page);
  if (before === null) await expect(findPageText(page, 'The run was rebuilt').first()).toBeVisible();
  else await expect(findPageText(page, 'The run was rebuilt')).toHaveCount(0);
  await page.evaluate(() => window.synod.pause());
  const now = (await page.evaluate(readClientAckCounts))!;
  expect(now.session, 'the same run').toBe(acks.session);
  expect((await page.evaluate(() => window.synod.digest())).disksMatchStore, 'every disk equals its stored rows').toBe(true);
  await expect(async () => expect(findLostCommands(acks, (await page.evaluate(readStoredCommands, db))!, QUORUM)).toEqual([])).toPass();
  return before === null ? 1 : 0;
}

async function waitForApp(page: Page): Promise<void> {
  await page.waitForFunction(() => window.synod?.ready());
}

/** Opens a blank page on the app's origin, outside the service worker's scope. */
async function openBlankPage(page: Page, baseURL: string): Promise<void> {
  const url = new URL('/blank-page-for-tests', baseURL).href;
  await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: '<title>Blank</title>' }));
  await page.goto(url);
}

interface StorageLoss {
  readonly name: string;
  readonly lose: (page: Page, name: string) => Promise<unknown>;
  readonly notice: string;
  /** True if this storage loss makes the run unrecoverable, so that the app starts a new run. */
  readonly gone?: boolean;
}

const STORAGE_LOSSES: readonly StorageLoss[] = [
  { name: 'IndexedDB deleted', lose: (page, name) => page.evaluate(deleteDatabase, { name }), notice: 'The run was rebuilt' },
  {
    name: 'one node’s rows deleted',
    lose: (page, name) => page.evaluate(deleteNodeRows, { name, node: 1 }),
    notice: 'n2: stored records rebuilt',
  },
  {
    name: 'one row corrupted',
    lose: (page, name) => page.evaluate(corruptRow, { name, node: 2, nth: 3 }),
    notice: 'n3: stored records rebuilt',
  },
  {
    name: 'second copy deleted',
    lose: (page, name) => page.evaluate(deleteBackupJournal, { name }),
    notice: 'The backup journal was rebuilt',
  },
  {
    name: 'both deleted',
    lose: (page, name) => page.evaluate(deleteDatabase, { name }).then(() => page.evaluate(deleteBackupJournal, { name })),
    notice: 'The stored run is gone',
    gone: true,
  },
];

// Unit tests cover every kind of storage loss, so all but the first browser test run only in the soak suite.
for (const [i, { name, lose, notice, gone }] of STORAGE_LOSSES.entries())
  test(`forced loss: ${name}`, { tag: i === 0 ? '@ci' : [] }, async ({ page, baseURL }) => {
    await page.goto(baseURL!);
    await waitForApp(page);
    await page.evaluate((text) => window.synod.openScenario('A loaded run', text), HIGH_LOAD_SCENARIO);
    const db = await databaseOf(page);
    await playFor(page, 500);
    await page.evaluate(() => window.synod.pause());
    const acks = (await page.evaluate(readClientAckCounts))!;
    await openBlankPage(page, baseURL!);
    // The terminated worker may hold its files open briefly.
    await expect(() => lose(page, db)).toPass();
    await page.goto(baseURL!);
    await waitForApp(page);
    await expect(findPageText(page, notice).first()).toBeVisible();
    const now = (await page.evaluate(readClientAckCounts))!;
    expect(now.session === acks.session).toBe(gone !== true);
    expect((await page.evaluate(() => window.synod.digest())).disksMatchStore).toBe(true);
    if (gone !== true) expect(findLostCommands(acks, (await page.evaluate(readStoredCommands, db))!, QUORUM)).toEqual([]);
  });
