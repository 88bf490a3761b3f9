// WebKit discards the storage of a frame whose top-level page has another origin. Its driver uses private windows, which keep nothing at
// all, so these tests check what the page says in each kind of frame.
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { serveFolder } from '../../src/cli/static-server.ts';
import { APP_BASE_PATH } from '../playwright-config.ts';
import { startSeleniumBrowser } from './other-browsers.ts';
import { pollIgnoringErrors, SeleniumPage } from './selenium-page.ts';

const ASSIGNMENT = '#world=fill-a-slot-with-a-no-op&assignment';

interface Sites {
  readonly visit: SeleniumPage;
  /** Two origins of one host. Only the first is used for Synod. */
  readonly app: string;
  readonly platform: string;
}

async function serveApp(): Promise<string> {
  const server = serveFolder(fileURLToPath(new URL('../../dist', import.meta.url)), APP_BASE_PATH).listen(0, '127.0.0.1');
  await once(server, 'listening');
  server.unref();
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}${APP_BASE_PATH}`;
}

const test = base.extend<{ sites: Sites }>({
  sites: async ({}, use) => {
    const [browser, app, platform] = await Promise.all([startSeleniumBrowser('webkit'), serveApp(), serveApp()]);
    await use({ visit: new SeleniumPage(browser.driver, app), app, platform });
    await browser.end();
  },
});

/** Nests the assignment in a page of each site, from the top-level one down. */
async function embedAssignment({ visit, app }: Sites, [top, ...inner]: readonly string[]): Promise<void> {
  await visit.goTo(`${top}licences.txt`);
  for (const site of inner) await visit.enterNewFrame(`${site}licences.txt`);
  await visit.enterNewFrame(app + ASSIGNMENT);
  await pollIgnoringErrors(() => visit.evaluate(() => window.synod.ready())).toBe(true);
}

for (const [place, nesting] of [
  ['a frame of another origin', ['platform']],
  ['its own frame inside another origin', ['platform', 'app']],
] as const)
  test(`in ${place}, an assignment starts with the offer of a new tab`, async ({ sites }) => {
    const { visit, app } = sites;
    await embedAssignment(
      sites,
      nesting.map((name) => sites[name]),
    );
    await pollIgnoringErrors(() => visit.text('[role="dialog"] h2')).toBe('Work in a new tab');
    const findLink = () => visit.evaluate(() => document.querySelector<HTMLAnchorElement>('[role="dialog"] a[target="_blank"]')!.href);
    await pollIgnoringErrors(findLink).toBe(app + ASSIGNMENT);
    expect(await visit.text('.shell-storage-warning')).toBe('Watch only');
  });

test('in a frame of its own origin, an assignment starts without a warning', async ({ sites }) => {
  await embedAssignment(sites, [sites.app]);
  await pollIgnoringErrors(() => sites.visit.text('#assignment-title')).toContain('Fill a slot');
  expect(await sites.visit.text('[role="dialog"], .shell-storage-warning')).toBeNull();
});
