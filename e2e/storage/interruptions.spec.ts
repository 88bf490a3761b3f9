// A new user's run survives a crash of the engine and a second tab.
import { findPageText, LabPage, watchErrors } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

/** Changes a built-in scenario, so that only the stored run can restore its state. */
async function startOwnRun(lab: LabPage): Promise<void> {
  await lab.open('#world=failover');
  await lab.button('Restart n5').click();
  await expect(lab.headline()).toContainText('n5 restarts');
  await lab.nextUntil('n5 has restarted');
}

test(
  'a silent engine is reported as busy, and Restart recovers the run and reports a lost action',
  { tag: '@ci' },
  async ({ lab, page }) => {
    // Capture the worker so that the test can terminate it without the page knowing.
    await page.addInitScript(() => {
      const post = Worker.prototype.postMessage;
      const workers: Worker[] = [];
      Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]) {
        if (!workers.includes(this)) workers.push(this);
        Reflect.apply(post, this, args);
      };
      Object.assign(window, { endWorker: () => workers.at(-1)!.terminate() });
    });
    await startOwnRun(lab);
    const before = await lab.digest();
    await page.evaluate(() => (window as unknown as { endWorker: () => void }).endWorker());
    await lab.button('Send a write').click();
    await lab.notice('The engine is busy').getByRole('button', { name: 'Restart' }).click();
    await expect(lab.notice('The engine was restarted')).toContainText('Your last action may be missing');
    await expect(lab.notice('The engine is busy')).toBeHidden();
    await lab.waitForFrame();
    expect(await lab.digest()).toEqual(before);
    await expect(lab.headline()).toContainText('n5 has restarted');
    await lab.nextUntil('becomes the leader');
  },
);

test('a second tab shows the run read-only and says that it is open elsewhere', { tag: '@ci' }, async ({ lab, context }) => {
  await startOwnRun(lab);
  const before = await lab.digest();
  const page = await context.newPage();
  const errors = watchErrors(page);
  const second = new LabPage(page);
  await page.goto('');
  await page.waitForFunction(() => window.synod?.ready());
  await expect(findPageText(page, 'Open in another tab.', { exact: true })).toBeVisible();
  await expect(second.button('Send a write')).toBeDisabled();
  expect((await second.digest()).digest).toBe(before.digest);
  await page.keyboard.press('2');
  await page.keyboard.press('i');
  await expect(second.notice(/not applied/)).toBeVisible();
  expect((await second.digest()).digest).toBe(before.digest);
  // A read-only browser tab can still step backward through the run.
  await second.button('Back').click();
  await expect.poll(async () => (await second.frame()).board?.step?.substep).toBeGreaterThan(0);
  const drawer = await second.openDrawer('Clients');
  await expect(drawer.getByRole('button', { name: 'Send' })).toBeDisabled();
  await lab.page.bringToFront();
  await lab.next();
  expect((await lab.digest()).event).toBeGreaterThan(before.event);
  expect(errors).toEqual([]);
});
