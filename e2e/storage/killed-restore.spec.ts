// A browser that is killed during a restore completes it at the next start. A second tab leaves a running restore alone.
import { CHROMIUM_OPTIONS } from '../playwright-config.ts';
import { dropFiles } from '../support/drop-files.ts';
import { LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';
import { makeBrowserProfile, removeBrowserProfile, startKillableBrowser } from '../support/real-browser.ts';
import { BACKUP_RUNS, makeBackup } from '../support/sample-backup.ts';

test('SIGKILL during a restore', async ({ baseURL }) => {
  const [profile, files] = [await makeBrowserProfile(), [['backup.json', makeBackup()]] as const];
  let browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
  try {
    await new LabPage(browser.page).open(baseURL);
    await dropFiles(browser.page, files);
    await browser.page.evaluate(async () => {
      while (!(await indexedDB.databases()).some(({ name }) => name?.endsWith('0000000000000004')));
    });
    await browser.kill();

    browser = await startKillableBrowser(CHROMIUM_OPTIONS.executablePath, profile);
    const lab = new LabPage(browser.page);
    await lab.open(baseURL);
    await expect(lab.notice('The backup was restored')).toContainText(/interrupted restore of backup\.json\. Added \d+ runs\./);
    const drawer = await lab.openDrawer('My runs');
    const runs = drawer.locator('.run', { hasText: /Run \d/ });
    await expect(runs).toHaveCount(BACKUP_RUNS);
    await expect(drawer).not.toContainText(/Untitled run|Missing run|from backup/);
  } finally {
    await browser.kill();
    await removeBrowserProfile(profile);
  }
});

for (const hasLocks of [true, false])
  test(`a second tab during a restore, ${hasLocks ? 'with' : 'without'} locks`, async ({ context, page, baseURL }) => {
    if (!hasLocks) await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'));
    const lab = new LabPage(page);
    await lab.open(baseURL);
    // An open connection delays the deletion of the kept file, which is the restore's last step.
    const connection = await page.evaluateHandle(
      () =>
        new Promise<IDBDatabase>((resolve) => {
          const request = indexedDB.open(`synod.restore ${location.pathname}`, 1);
          request.onupgradeneeded = () => request.result.createObjectStore('file');
          request.onsuccess = () => resolve(request.result);
        }),
    );
    await dropFiles(page, [['backup.json', makeBackup()]]);
    await expect(lab.notice('The backup was restored')).toBeVisible();

    const second = new LabPage(await context.newPage());
    await page.evaluate(() => {
      const channel = new BroadcastChannel(`synod.restore ${location.pathname}`);
      channel.onmessage = ({ data }: MessageEvent<object>) => (document.body.dataset['hasReplied'] = String('here' in data));
    });
    await second.open(baseURL);
    const isWaiting = async (): Promise<boolean> =>
      document.body.dataset['hasReplied'] === 'true' ||
      (await (navigator.locks as LockManager | undefined)?.query())?.pending?.length === 1;
    await expect.poll(() => page.evaluate(isWaiting)).toBe(true);
    await connection.evaluate((db) => db.close());
    await expect(lab.notice('Restoring the backup')).toBeHidden();
    await expect((await second.openDrawer('My runs')).locator('.run', { hasText: /Run \d/ })).toHaveCount(BACKUP_RUNS);
    await expect(second.notice('The backup was')).toBeHidden();
  });

test('two tabs without locks restore the same backup at once, and double nothing', async ({ context, page, baseURL }) => {
  await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'));
  const labs = [new LabPage(page), new LabPage(await context.newPage())] as const;
  for (const lab of labs) await lab.open(baseURL);
  await Promise.all(labs.map((lab) => dropFiles(lab.page, [['backup.json', makeBackup()]])));
  for (const lab of labs) await expect(lab.notice('The backup was restored')).toBeVisible();
  await page.reload();
  const drawer = await labs[0].openDrawer('My runs');
  await expect(drawer.locator('.run', { hasText: /Run \d/ })).toHaveCount(BACKUP_RUNS);
  await expect(drawer).not.toContainText(/Untitled run|Missing run|from backup/);
});
