// Once loaded, the app must open again when its server is down, unresponsive, moved or updated. The first tests use the real app; the rest
// use small pages with the same service worker.
import { type Page } from '@playwright/test';
import { HEALTHY_SCENARIO, expect, test as base, findPageText } from '../support/lab.ts';
import { readBuiltApp, TestServer, makeMinimalSiteFiles, type RequestInterceptor } from '../support/test-server.ts';

const test = base.extend<{ site: TestServer }>({
  site: async ({}, use) => {
    const site = await new TestServer(makeMinimalSiteFiles('1')).start();
    await use(site);
    await site.stop();
  },
});

test.use({ serviceWorkers: 'allow' });

test('after one load, the run, lessons and export work without the server', { tag: '@ci' }, async ({ lab, page, site }) => {
  site.files = await readBuiltApp();
  await lab.open(site.address);
  await lab.world(HEALTHY_SCENARIO);
  await page.getByRole('button', { name: 'Help' }).click();
  await expect(findPageText(page, 'this address opens without a network')).toBeVisible();
  // Git would convert CRLF in a committed site, and the file would then fail its integrity check. A NUL byte marks a binary file.
  expect([...site.files].filter(([, file]) => file.includes('\r\n') && !file.includes(0)).map(([name]) => name)).toEqual([]);
  // The steps below load only some of the files, and the HTTP cache can hide a missing one.
  const assets = [...site.files.keys()].filter((name) => name.startsWith('assets/'));
  expect(assets.length).toBeGreaterThan(0);
  const isCached = await page.evaluate((names) => Promise.all(names.map(async (name) => (await caches.match(name)) !== undefined)), assets);
  expect(assets.filter((_, i) => !isCached[i])).toEqual([]);
  await site.stop();
  const beforeReload = await lab.digest();
  await page.reload();
  await lab.ready();
  await lab.waitForFrame();
  expect(await lab.digest()).toEqual(beforeReload);

  await page.keyboard.press('l');
  await expect(page.locator('.path .kit-list-card').first()).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Shift+S');
  await expect(page.getByRole('dialog', { name: 'Export' })).toBeVisible();
  await page.keyboard.press('Escape');
  await lab.until(`acknowledged ${(await lab.frame()).counters.acknowledged + 1}`);
});

test('an exported web page has the build of its page, offline and right after a redeploy', async ({ lab, page, site }) => {
  const first = await readBuiltApp();
  site.files = first;
  await lab.open(site.address);
  await page.getByRole('button', { name: 'Help' }).click();
  await expect(findPageText(page, 'this address opens without a network')).toBeVisible();
  const version = (await page.locator('meta[name="stand-alone.html"]').getAttribute('data-version'))!;
  const exportPage = async (): Promise<string> => (await lab.download(() => lab.share('Save as a web page'))).text;
  await site.stop();
  expect(await exportPage()).toContain(version);
  // The server keeps serving the first build's service worker, so its cache is not updated.
  const rename = (text: string): string => text.replaceAll(version, 'second-build');
  const changed = [...first].filter(([name]) => name.endsWith('.html'));
  const kept = [...first].filter(([name]) => !name.endsWith('.html'));
  site.files = new Map([...kept, ...changed.map(([name, file]) => [rename(name), Buffer.from(rename(String(file)))] as const)]);
  await site.start();
  await page.reload();
  await lab.ready();
  expect(await exportPage()).toContain('second-build');
});

test("if the site is taken down, the page opens with its run and offers the server's response", async ({ lab, page, site }) => {
  site.files = await readBuiltApp();
  await lab.open(site.address);
  await lab.world(HEALTHY_SCENARIO);
  await cached(page);
  const beforeReload = await lab.digest();
  site.files = new Map();
  await page.reload();
  await lab.ready();
  await lab.waitForFrame();
  expect(await lab.digest()).toEqual(beforeReload);
  await page.getByRole('heading', { name: 'The server did not return this page' }).click();
  await expect(findPageText(page, 'The server responded with status 404.').first()).toBeVisible();

  // This button shows the server's response instead of the cached app, which also lets a user reach a login prompt.
  site.intercept = (_request, response) =>
    Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end('<p>The course is over.</p>'));
  await page.getByRole('button', { name: 'Show the response' }).click();
  await expect(findPageText(page, 'The course is over.')).toBeVisible();
});

test('redirects to a moved site are followed, and the cached copy stays reachable', async ({ page, site }) => {
  const elsewhere = await new TestServer(makeMinimalSiteFiles('moved')).start();
  try {
    await open(page, site);
    await cached(page);
    for (const status of [301, 302, 307, 308]) {
      site.intercept = (_request, response) => Boolean(response.writeHead(status, { location: elsewhere.address }).end());
      await page.goto('about:blank');
      await page.goto(`${site.address}#event=7`);
      await expect(page.getByText('build moved')).toBeVisible();
      expect(page.url()).toBe(`${elsewhere.address}#event=7`);
    }
    await page.goto(`${site.address}?from=copy`);
    await expect(page.getByText('build 1')).toBeVisible();
  } finally {
    await elsewhere.stop();
  }
});

test('a server that redirects only navigations shows its login page', async ({ page, site }) => {
  await open(page, site);
  await cached(page);
  site.intercept = (request, response, name) => {
    if (name === '/login') response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Sign in</p>');
    else response.writeHead(request.headers['sec-fetch-mode'] === 'navigate' ? 302 : 401, { location: '/login' }).end();
    return true;
  };
  await page.goto('about:blank');
  await page.goto(site.address);
  await expect(page.getByText('Sign in')).toBeVisible();
});

test('the cached page opens if the server hangs, stalls, disconnects or returns an error', async ({ page, site }) => {
  await open(page, site);
  await cached(page);
  const failureModes: Readonly<Record<string, RequestInterceptor>> = {
    'never answers': () => true,
    'stops halfway': (_request, response) => response.writeHead(200, { 'content-length': '1000' }).write('<!doctype html>') || true,
    'hangs up': (request) => Boolean(request.socket.destroy()),
    'is out of order': (_request, response) => Boolean(response.writeHead(503).end('Back soon.')),
  };
  for (const [failureMode, handler] of Object.entries(failureModes)) {
    site.intercept = handler;
    await open(page, site);
    expect(await page.evaluate(() => document.documentElement.dataset['refusal']), failureMode).toBeUndefined();
  }
});

test('with a slow server, the cached page opens and the new build is used next time', async ({ page, site }) => {
  await open(page, site);
  await cached(page);
  site.files = makeMinimalSiteFiles('2');
  site.intercept = (request) => request.headers.accept?.includes('text/html') === true;
  await open(page, site);
  await cached(page, '2');
  await page.reload();
  await expect(page.getByText('build 2')).toBeVisible();
});

test(
  'after a deploy, an open page keeps its files and the next load gets the new build, even offline',
  { tag: '@ci' },
  async ({ page, site, context }) => {
    await open(page, site);
    await cached(page);
    site.files = makeMinimalSiteFiles('2');
    const other = await context.newPage();
    await other.goto(site.address);
    await expect(other.getByText('build 2')).toBeVisible();
    await expect.poll(() => countCachedBuilds(other)).toBe(2);
    // The second cache exists as soon as the new worker starts installing, so also wait until that worker has taken over.
    const newestWorkerState = async () => {
      const { installing, waiting, active } = await navigator.serviceWorker.ready;
      return (installing ?? waiting ?? active)?.state;
    };
    await expect.poll(() => other.evaluate(newestWorkerState)).toBe('activated');
    expect(await page.evaluate('late()')).toBe('late 1');

    await site.stop();
    await page.reload();
    await expect(page.getByText('build 2')).toBeVisible();
    expect(await page.evaluate('late()')).toBe('late 2');

    // The old build is evicted once no page uses it.
    await other.close();
    // On the first visit, the browser may still count the closed page as a client of the service worker.
    await expect(async () => {
      await page.goto('about:blank');
      await page.goto(site.address);
      expect(await countCachedBuilds(page)).toBe(1);
    }).toPass();
    expect(await page.evaluate('late()')).toBe('late 2');
  },
);

test('a page in the HTTP cache from an old build is not mistaken for the new one', async ({ page, site }) => {
  site.intercept = (_request, response, name) => {
    if (name === 'index.html') response.setHeader('cache-control', 'max-age=3600');
    return false;
  };
  await open(page, site);
  await cached(page);
  site.files = makeMinimalSiteFiles('2');
  await page.goto('about:blank');
  await page.goto(site.address);
  await expect(page.getByText('build 2')).toBeVisible();
});

test(
  'a partly deployed build is not cached, even if the server answers missing files with a fallback page',
  { tag: '@ci' },
  async ({ page, site }) => {
    await open(page, site);
    await cached(page);
    const next = makeMinimalSiteFiles('2');
    site.files = new Map([...makeMinimalSiteFiles('1'), ['offline.js', next.get('offline.js')!]]);
    site.intercept = (_request, response, name) =>
      !site.files.has(name) && Boolean(response.writeHead(200, { 'content-type': 'text/html' }).end(site.files.get('index.html')));
    await open(page, site);
    await expect.poll(() => site.requested.filter((name) => name === 'assets/late-2.js').length).toBeGreaterThan(0);
    await site.stop();
    await open(page, site);
    expect(await page.evaluate('late()')).toBe('late 1');

    site.files = next;
    await site.start();
    await page.reload();
    await expect(page.getByText('build 2')).toBeVisible();
    await cached(page, '2');
  },
);

test('after an interrupted first visit, a retry fetches only the missing files', async ({ page, site }) => {
  site.intercept = (request, _response, name) => name === 'assets/late-1.js' && Boolean(request.socket.destroy());
  await open(page, site);
  await expect.poll(() => site.requested).toContain('assets/late-1.js');
  await expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
  site.intercept = () => false;
  site.requested.length = 0;
  await page.evaluate('keep()');
  await cached(page);
  expect(site.requested).toEqual(['offline.js', 'assets/late-1.js']);
});

test('a cleared cache is refilled on the next visit', async ({ page, site }) => {
  await open(page, site);
  await cached(page);
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await open(page, site);
  await cached(page);
  await site.stop();
  await open(page, site);
});

test('works with any form of the URL, and with Vary headers and redirected assets', async ({ page, site }) => {
  site.intercept = (request, response, name) => {
    response.setHeader('vary', '*');
    const { pathname, search } = new URL(request.url!, site.address);
    if (search !== '' || !name.startsWith('assets/')) return false;
    return Boolean(response.writeHead(302, { location: `${pathname}?again` }).end());
  };
  await page.goto(site.address.slice(0, -1));
  await expect(page.getByText('build 1')).toBeVisible();
  await cached(page);
  await site.stop();
  for (const form of ['', '?lang=en', '#world=calm', 'index.html', 'index.html?a=b#c']) {
    await page.goto('about:blank');
    await page.goto(site.address + form);
    await expect(page.getByText('build 1')).toBeVisible();
    expect(await page.evaluate('late()')).toBe('late 1');
  }
});

test('other files in the folder bypass the service worker', async ({ page, site }) => {
  await open(page, site);
  await cached(page);
  site.intercept = (_request, response, name) => {
    if (name === 'film.bin') response.writeHead(206, { 'content-range': 'bytes 2-3/9' }).end('cd');
    return name === 'film.bin';
  };
  const part = await page.evaluate(async () => {
    const answer = await fetch('film.bin', { headers: { range: 'bytes=2-3' } });
    return [answer.status, await answer.text()];
  });
  expect(part).toEqual([206, 'cd']);
  const notes = await page.goto(`${site.address}notes/`);
  expect(notes!.status()).toBe(404);
  expect(notes!.fromServiceWorker()).toBe(false);
});

async function open(page: Page, site: TestServer): Promise<void> {
  await page.goto('about:blank');
  await page.goto(site.address);
  await expect(page.getByText('build 1')).toBeVisible();
}

/** Waits until the build is fully cached and its service worker is active. */
async function cached(page: Page, build = ''): Promise<void> {
  const isCached = async (title: string): Promise<boolean> => {
    const worker = await navigator.serviceWorker.getRegistration();
    if (!worker?.active || worker.installing || worker.waiting || navigator.serviceWorker.controller?.state !== 'activated') return false;
    const pages = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).match('./')));
    const texts = await Promise.all(pages.map((response) => response?.text()));
    return texts.some((text) => text?.includes(title));
  };
  await expect.poll(() => page.evaluate(isCached, `<title>${build}`)).toBe(true);
}

const countCachedBuilds = (page: Page): Promise<number> => page.evaluate(async () => (await caches.keys()).length);
