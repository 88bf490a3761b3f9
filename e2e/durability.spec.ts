// Acknowledged commands must survive SIGKILL of the browser (twice in a row, at random times under load) and external damage to storage.
// The tests read the database directly, without the app.
import { expect, test, type Page } from '@playwright/test';
import type {} from '../src/app/console.ts';
import { corruptRow, deleteDatabase, deleteRowsOf, deleteSecondCopy } from '../src/runtime/storage/testing/tampering.ts';
import { textOn } from './lab.ts';
import { BROWSER } from './playwright-config.ts';
import { loseIndexedDb, makeProfile, removeProfile, startBrowser, type RealBrowser } from './real-browser.ts';
import { missing, storedCommands, toldSoFar, type Told } from './stored-facts.ts';

const KILLS = Number(process.env['SYNOD_KILLS'] ?? 2);
const QUORUM = 3;

/** A high-load scenario: eight busy clients, fast disks and occasional message loss. */
const LOADED = [
  'title A loaded run',
  'cluster 5 seed=23 clients=8 think=1ms delay=2ms jitter=1ms sync=1ms loss=1% client-timeout=300ms',
  '',
].join('\n');

test('SIGKILL twice in a row, at random times under load', { tag: '@soak' }, async ({ baseURL }) => {
  const profile = await makeProfile();
  let emptied = 0;
  let browser = await startBrowser(BROWSER.executablePath, profile);
  try {
    await browser.page.goto(baseURL!);
    await ready(browser.page);
    await browser.page.evaluate((text) => window.synod.openScenario('A loaded run', text), LOADED);
    const db = await databaseOf(browser.page);
    let told = await playFor(browser.page, 1_500);
    for (let kill = 0; kill < KILLS; kill++) {
      await browser.kill();
      for (const start of ['first', 'second']) {
        browser = await startBrowser(BROWSER.executablePath, profile);
        emptied += await test.step(`kill ${kill + 1}, ${start} restart`, () => nothingIsLost(browser, baseURL!, told, db));
        if (start === 'first') await browser.kill();
      }
      told = await playFor(browser.page, 200 + Math.random() * 2_000);
    }
    await browser.quit();
    console.log(
      `${KILLS} kills, ${2 * KILLS} starts; IndexedDB was found empty at ${emptied} of them, and rebuilt; ${count(told)} commands acknowledged in all.`,
    );
  } finally {
    await browser.kill();
    await removeProfile(profile);
  }
});

test('SIGKILL, with IndexedDB deleted from the profile before the second restart', async ({ baseURL }) => {
  const profile = await makeProfile();
  let browser = await startBrowser(BROWSER.executablePath, profile);
  try {
    await browser.page.goto(baseURL!);
    await ready(browser.page);
    await browser.page.evaluate((text) => window.synod.openScenario('A loaded run', text), LOADED);
    const db = await databaseOf(browser.page);
    const told = await playFor(browser.page, 2_000);
    await browser.kill();
    browser = await startBrowser(BROWSER.executablePath, profile);
    // The kill itself may have cost the browser its database. Nothing may be lost either way.
    await nothingIsLost(browser, baseURL!, told, db);
    await browser.kill();
    expect(await loseIndexedDb(profile)).toBeGreaterThan(0);
    browser = await startBrowser(BROWSER.executablePath, profile);
    expect(await nothingIsLost(browser, baseURL!, told, db), 'times found empty').toBe(1);
    await browser.quit();
  } finally {
    await browser.kill();
    await removeProfile(profile);
  }
});

/** Name of the current run's database. */
const databaseOf = (page: Page): Promise<string> => page.evaluate(() => window.synod.run()!.id);

const count = (told: Told): number => told.clients.reduce((sum, c) => sum + c.acknowledged, 0);

/** Plays at high speed while polling the acknowledged commands, and returns the last sample. */
async function playFor(page: Page, millis: number): Promise<Told> {
  await page.evaluate(() => window.synod.speed(20).then(() => window.synod.play()));
  const until = Date.now() + millis;
  let told: Told | null = null;
  while (told === null || Date.now() < until) told = (await page.evaluate(toldSoFar)) ?? told;
  return told;
}

/** Asserts that no acknowledged command was lost. Returns 1 if the database was empty before the app started, otherwise 0. */
async function nothingIsLost({ page }: RealBrowser, baseURL: string, told: Told, db: string): Promise<0 | 1> {
  await blank(page, baseURL);
  // After a kill, the browser sometimes cannot open its files at first. On a retry it either succeeds or starts with an empty database.
  let before: Awaited<ReturnType<typeof storedCommands>> = null;
  await expect(async () => void (before = await page.evaluate(storedCommands, db))).toPass();
  if (before !== null) expect(missing(told, before, QUORUM), 'acknowledged, and not on a quorum of disks').toEqual([]);
  await page.goto(baseURL);
  await ready(page);
  if (before === null) await expect(textOn(page, 'The run was rebuilt').first()).toBeVisible();
  else await expect(textOn(page, 'The run was rebuilt')).toHaveCount(0);
  await page.evaluate(() => window.synod.pause());
  const now = (await page.evaluate(toldSoFar))!;
  expect(now.session, 'the same run').toBe(told.session);
  expect((await page.evaluate(() => window.synod.digest())).disksMatchStore, 'every disk equals its stored rows').toBe(true);
  await expect(async () => expect(missing(told, (await page.evaluate(storedCommands, db))!, QUORUM)).toEqual([])).toPass();
  return before === null ? 1 : 0;
}

async function ready(page: Page): Promise<void> {
  await page.waitForFunction(() => window.synod?.ready());
}

/** Opens a blank page on the app's origin, outside the service worker's scope. */
async function blank(page: Page, baseURL: string): Promise<void> {
  const address = new URL('/blank-page-for-tests', baseURL).href;
  await page.route(address, (route) => route.fulfill({ contentType: 'text/html', body: '<title>Blank</title>' }));
  await page.goto(address);
}

interface Loss {
  readonly name: string;
  readonly lose: (page: Page, name: string) => Promise<unknown>;
  readonly says: string;
  /** True if the run is unrecoverable and a new run starts. */
  readonly gone?: boolean;
}

const LOSSES: readonly Loss[] = [
  { name: 'IndexedDB deleted', lose: (page, name) => page.evaluate(deleteDatabase, { name }), says: 'The run was rebuilt' },
  {
    name: 'one node’s rows deleted',
    lose: (page, name) => page.evaluate(deleteRowsOf, { name, node: 1 }),
    says: 'n2: stored rows rebuilt',
  },
  {
    name: 'one row corrupted',
    lose: (page, name) => page.evaluate(corruptRow, { name, node: 2, nth: 3 }),
    says: 'n3: stored rows rebuilt',
  },
  {
    name: 'second copy deleted',
    lose: (page, name) => page.evaluate(deleteSecondCopy, { name }),
    says: 'The second copy was written anew',
  },
  {
    name: 'both deleted',
    lose: (page, name) => page.evaluate(deleteDatabase, { name }).then(() => page.evaluate(deleteSecondCopy, { name })),
    says: 'The stored run is gone',
    gone: true,
  },
];

// The unit tests cover each kind of loss, so the slow tier repeats only the first kind in a real browser.
for (const [i, { name, lose, says, gone }] of LOSSES.entries())
  test(`forced loss: ${name}`, { tag: i === 0 ? [] : ['@soak'] }, async ({ page, baseURL }) => {
    await page.goto(baseURL!);
    await ready(page);
    await page.evaluate((text) => window.synod.openScenario('A loaded run', text), LOADED);
    const db = await databaseOf(page);
    await playFor(page, 500);
    await page.evaluate(() => window.synod.pause());
    const told = (await page.evaluate(toldSoFar))!;
    await blank(page, baseURL!);
    // The terminated worker may hold its files open briefly.
    await expect(() => lose(page, db)).toPass();
    await page.goto(baseURL!);
    await ready(page);
    await expect(textOn(page, says).first()).toBeVisible();
    const now = (await page.evaluate(toldSoFar))!;
    expect(now.session === told.session).toBe(gone !== true);
    expect((await page.evaluate(() => window.synod.digest())).disksMatchStore).toBe(true);
    if (gone !== true) expect(missing(told, (await page.evaluate(storedCommands, db))!, QUORUM)).toEqual([]);
  });
