// If a stored run fails to open, the user can save it as a file, start a new run, or retry.
import type { Page } from '@playwright/test';
import { CALM, expect, test } from './lab.ts';

/** Returns a toggle. While it is on, `start` messages to the engine are dropped. */
async function deafenEngine(page: Page): Promise<(deaf: boolean) => Promise<void>> {
  await page.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (this: Worker, ...given: unknown[]) {
      const [message] = given as [{ readonly type?: string }];
      if (message.type !== 'start' || sessionStorage.getItem('deaf') !== 'yes') Reflect.apply(post, this, given);
    };
  });
  return (deaf) => page.evaluate((yes) => sessionStorage.setItem('deaf', yes ? 'yes' : 'no'), deaf);
}

test('a run that fails to open can be saved and replaced, and its file opens as the same run', async ({ lab, page }, info) => {
  const deafen = await deafenEngine(page);
  await lab.openWorld(CALM);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  const before = await lab.digest();
  await deafen(true);
  await page.reload();
  const ways = page.getByRole('region', { name: 'The run is being opened' });
  await expect(ways).toBeVisible({ timeout: 10_000 });
  const downloading = page.waitForEvent('download');
  await ways.getByRole('button', { name: 'Save the stored run' }).click();
  const file = info.outputPath('a-calm-cluster.synod.json');
  await (await downloading).saveAs(file);

  await deafen(false);
  await ways.getByRole('button', { name: 'Start a new run' }).click();
  await lab.ready();
  await expect(ways).toHaveCount(0);
  expect((await lab.run()).title).not.toBe('A calm cluster');
  await expect((await lab.openDrawer('My runs')).getByRole('button', { name: /^A calm cluster/ })).toBeVisible();

  await page.locator('#open-file').setInputFiles(file);
  await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster');
  await expect.poll(async () => (await lab.digest()).digest).toBe(before.digest);
});

test('retrying opens the run once the engine responds', async ({ lab, page }) => {
  const deafen = await deafenEngine(page);
  await lab.openWorld(CALM);
  const before = await lab.digest();
  await deafen(true);
  await page.reload();
  const again = page.getByRole('button', { name: 'Try again' });
  await expect(again).toBeVisible({ timeout: 10_000 });
  await deafen(false);
  await again.click();
  await lab.ready();
  expect(await lab.digest()).toEqual(before);
});
