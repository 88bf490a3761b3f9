// Without the offline cache, a new deployment removes the files that an open page has not loaded yet.
import { dropFiles } from '../support/drop-files.ts';
import { expect, LabPage, test } from '../support/lab.ts';

const PAGE_CHUNK = /\/assets\/page-[\w-]{8}\.js$/;

test('a drop offers to reload the page if its code is no longer on the server', async ({ page }) => {
  await page.route('**/drop-and-paste-*.js', (route) => route.fulfill({ status: 404 }));
  // The `lab` fixture would fail the test for the failed import.
  await new LabPage(page).openPaused();
  await dropFiles(page, [['scenario.txt', 'cluster 3']]);
  await expect(page.getByRole('region', { name: 'Notices' }).getByRole('button', { name: 'Reload the page' })).toBeVisible();
});

test('the engine starts although its script failed to load before the page was ready', async ({ page }) => {
  await page.route('**/worker-main-*.js', (route) => route.fulfill({ status: 404 }), { times: 1 });
  const workerFailed = page.waitForResponse('**/worker-main-*.js');
  await page.route(PAGE_CHUNK, (route) => workerFailed.then(() => route.continue()));
  await new LabPage(page).openPaused();
  await expect(page.getByRole('region', { name: 'Opening the run' })).toHaveCount(0);
});

test('a page whose own code fails to load says so', { tag: '@ci' }, async ({ page }) => {
  await page.route(PAGE_CHUNK, (route) => route.fulfill({ status: 404 }));
  await page.goto('.');
  await expect(page.getByText('Synod could not be loaded.')).toBeVisible();
});

test.describe('on a first visit', () => {
  test.use({ storageState: { cookies: [], origins: [] } });

  for (const prefix of ['second-stage', 'worker-second-stage'])
    test(`the story plays without ${prefix}, and a reload fetches it again`, async ({ page }) => {
      await page.route(`**/assets/${prefix}-*.js`, (route) => route.fulfill({ status: 404 }));
      await page.goto('.');
      const reload = page.getByRole('region', { name: 'Notices' }).getByRole('button', { name: 'Reload the page' });
      await expect(reload).toBeVisible();
      await page.getByRole('button', { name: 'Next', exact: true }).click();
      await expect(page.locator('[aria-label="Explanation"] h2')).toContainText('an attempt to lead');
      await page.unrouteAll();
      await Promise.all([page.waitForEvent('load'), reload.click()]);
      await page.getByRole('button', { name: 'More nodes' }).click();
      await expect(page.getByRole('button', { name: /^n4\b/ }).first()).toBeVisible();
      await expect(reload).toHaveCount(0);
    });

  test('the engine says so if Raft fails to load, and keeps the stored run', async ({ page }) => {
    const headline = page.locator('[aria-label="Explanation"] h2');
    await page.goto('./#world=raft-intro');
    await expect(page).toHaveTitle(/Raft/);
    const first = (await headline.textContent())!;
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(headline).not.toHaveText(first);
    await expect(page).toHaveURL(/event=[1-9]|&now/);
    const second = (await headline.textContent())!;

    await page.route('**/worker-second-stage-*.js', (route) => route.fulfill({ status: 404 }));
    await page.reload();
    await expect(page.getByText('A part of the simulator could not be loaded.').first()).toBeVisible();
    await page.unrouteAll();
    await page.reload();
    await expect(headline).toHaveText(second);
  });
});
