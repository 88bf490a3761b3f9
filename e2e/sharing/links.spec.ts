// A link contains the whole run and opens it at the same event. Also covers paste and drop.
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { HEALTHY_SCENARIO, expect, LabPage, test, watchErrors } from '../support/lab.ts';

const OTHER_SCENARIO = HEALTHY_SCENARIO.replace('title A calm cluster', 'title Another cluster').replace('seed=3', 'seed=4');

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Clicks the copy button and returns the URL from the clipboard. */
async function copyLink(lab: LabPage): Promise<string> {
  await lab.shareDisplayedStep('Copy a link');
  await expect(lab.notice('Link copied')).toBeVisible();
  return lab.page.evaluate(() => navigator.clipboard.readText());
}

/** Pastes with Ctrl+V outside any text field. */
async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((t) => navigator.clipboard.writeText(t), text);
  await page.locator('body').press('ControlOrMeta+v');
}

/** A URL fragment that decompresses to `bytes` zero bytes. */
const decompressionBomb = (bytes: number): string => `#trace=${deflateRawSync(Buffer.alloc(bytes)).toString('base64url')}&event=1`;

test('in another profile, a link opens the same run and branches at the same event', async ({ lab, page, browser }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  const tip = await lab.digest();
  await page.evaluate((event) => window.synod.seek(event), tip.event - 40);
  await page.evaluate(() => window.synod.input({ kind: 'isolate', node: 3 }));
  await lab.until('acknowledged 4');
  const forkTip = await lab.digest();
  await page.evaluate((event) => window.synod.seek(event), forkTip.event - 7);
  await lab.waitForFrame();
  const shown = await lab.digest();
  const link = await copyLink(lab);
  expect(link.length).toBeLessThan(2_000);
  expect(link).toMatch(/#trace=[\w-]+&event=\d+$/);

  const profile = await browser.newContext();
  const recipient = new LabPage(await profile.newPage());
  const errors = watchErrors(recipient.page);
  await recipient.open(link);
  await recipient.waitUntilPaused();
  await expect.poll(async () => (await recipient.run()).title).toBe('A calm cluster');
  expect(await recipient.digest()).toMatchObject({ digest: shown.digest, event: shown.event });
  await expect(recipient.notice(/not opened|partly opened/)).toHaveCount(0);

  await test.step('the trace is removed from the URL, so that a reload resumes the run', async () => {
    await expect
      .poll(() => new URL(recipient.page.url()).hash)
      .toMatch(new RegExp(`^#world=a-calm-cluster&run=\\w+&event=${shown.event}$`));
    await recipient.page.reload();
    await recipient.ready();
    expect(await recipient.digest()).toMatchObject({ digest: shown.digest, event: shown.event });
  });

  await test.step('the tip and the other branch match the original', async () => {
    await recipient.page.keyboard.press('End');
    await expect.poll(async () => (await recipient.digest()).digest).toBe(forkTip.digest);
    await recipient.page
      .getByRole('list', { name: 'Branches' })
      .getByRole('button', { name: /^Switch to the branch/ })
      .click();
    await expect.poll(async () => (await recipient.digest()).event).toBe(tip.event);
    expect((await recipient.digest()).digest).toBe(tip.digest);
  });
  expect(errors).toEqual([]);
  await profile.close();
});

test('a link opened by URL or paste creates a new run and keeps the previous one', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const first = await lab.digest();
  const link = await copyLink(lab);
  await lab.world(OTHER_SCENARIO);
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  const mine = await lab.digest();
  for (const how of ['by the address', 'by paste'])
    await test.step(how, async () => {
      if (how === 'by paste') await paste(page, `Have a look: ${link}`);
      else await page.evaluate((hash) => (location.hash = hash), new URL(link).hash);
      await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster');
      await expect.poll(async () => (await lab.digest()).digest).toBe(first.digest);
      const runs = await lab.openDrawer('My runs');
      await runs.getByRole('button', { name: /^Another cluster/ }).click();
      await expect.poll(async () => (await lab.run()).title).toBe('Another cluster');
      expect(await lab.digest()).toEqual(mine);
      await page.keyboard.press('Shift+O');
    });
});

test('a decompression bomb, a truncated link and other bad pastes are rejected, and the run is unchanged', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const before = await lab.digest();
  const link = await copyLink(lab);
  const errorNotice = lab.notice('The linked run was not opened');
  const BAD_LINKS: readonly (readonly [string, RegExp])[] = [
    [`http://x/${decompressionBomb(100_000_000)}`, /limit of 32,000,000 bytes/],
    [link.replace(/.{200}&event/, '&event'), /incomplete or damaged/],
    [link.replace('trace=', 'trace=**'), /invalid characters/],
    [`http://x/#trace=${deflateRawSync(Buffer.from('{"format":"else"}\n')).toString('base64url')}`, /was not recognized/],
  ];
  for (const [text, expectedError] of BAD_LINKS)
    await test.step(String(expectedError), async () => {
      await paste(page, text);
      await expect(errorNotice.locator('p')).toHaveText(expectedError);
      expect(await lab.digest()).toEqual(before);
      await errorNotice.getByRole('button', { name: /^Dismiss/ }).click();
    });
  await page.evaluate((hash) => (location.hash = hash), decompressionBomb(64_000_000));
  await expect(errorNotice.locator('p')).toHaveText(/limit of 32,000,000 bytes/);
  await expect.poll(() => new URL(page.url()).hash).toMatch(/^#world=a-calm-cluster/);

  await paste(page, 'http://x/#world=a&event=12');
  await expect(lab.notice('Nothing was opened').locator('p')).toHaveText(/does not contain the run/);
  await lab
    .notice('Nothing was opened')
    .getByRole('button', { name: /^Dismiss/ })
    .click();
  await test.step("another program's log is drawn in a dialog", async () => {
    await paste(page, 'p1 asks\np1 {"p1":1}\na1 promises\na1 {"a1":1,"p1":1}\n');
    const drawn = page.getByRole('dialog', { name: 'The pasted text' });
    await expect(drawn.getByRole('img')).toContainText('promises');
    // Matching this expression would take years, so only terminating the worker can stop it.
    await drawn.getByText('Regular expressions').click();
    await drawn.getByLabel('Event expression').fill('(?<host>([^!]*)*)(?<clock>!)(?<event>)');
    await drawn.getByRole('button', { name: 'Apply' }).click();
    await expect(drawn.getByRole('alert')).toContainText('stopped after 5 seconds', { timeout: 30_000 });
    await page.keyboard.press('Escape');
    await expect(drawn).toHaveCount(0);
  });
  await paste(page, 'Paxos made simple');
  await expect(lab.notice('Nothing was opened')).toContainText('The text was not recognized');
  expect(await lab.digest()).toEqual(before);
});

test('a run too large for a link shows its size and offers a file instead', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.evaluate(async () => {
    for (let i = 0; i < 12; i++) {
      const value = Array.from(crypto.getRandomValues(new Uint8Array(450)), (b) => b.toString(16).padStart(2, '0')).join('');
      await window.synod.input({ kind: 'command', operation: { op: 'put', key: `k${i}`, value } });
    }
  });
  await page.keyboard.press('Shift+L');
  await expect(lab.shareDialog()).toContainText(/would have [\d,]{5,6} characters, and the limit is 8,000/);
  await expect(lab.button('Copy a link')).toBeDisabled();
  const downloading = page.waitForEvent('download');
  await lab.button('Save as a file').click();
  expect((await downloading).suggestedFilename()).toBe('a-calm-cluster.synod.json');
});

test('a browser without ClipboardItem copies the link as text', async ({ lab, page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'ClipboardItem'));
  await lab.openPaused();
  await page.evaluate(() => navigator.clipboard.writeText(''));
  expect(await copyLink(lab)).toMatch(/#trace=[\w-]+&event=\d+$/);
});

test('without clipboard access, the link is shown selected in a field', async ({ lab, page }) => {
  await page.addInitScript(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException('refused', 'NotAllowedError'));
  });
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.share('Copy a link');
  const field = lab.shareDialog().getByRole('textbox', { name: 'Link' });
  await expect(field).toHaveValue(/#trace=[\w-]+&event=\d+$/);
  await expect
    .poll(() =>
      field.evaluate((f: HTMLInputElement) => f === document.activeElement && f.selectionEnd! - f.selectionStart! === f.value.length),
    )
    .toBe(true);
});

test('dropping a folder, several files or a binary file is rejected', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drop = (files: readonly (readonly [string, readonly number[]])[]): Promise<void> =>
    page.evaluate((entries) => {
      const data = new DataTransfer();
      for (const [name, bytes] of entries) data.items.add(new File([new Uint8Array(bytes)], name));
      const event = { bubbles: true, cancelable: true, dataTransfer: data };
      document.body.dispatchEvent(new DragEvent('dragover', event));
      document.body.dispatchEvent(new DragEvent('drop', event));
    }, files);
  const errorNotice = lab.notice(/opened$/).locator('p');
  await drop([
    ['a.synod.json', [123]],
    ['b.synod.json', [123]],
  ]);
  await expect(errorNotice).toHaveText(/^2 files were selected/);
  await drop([['cat.png', [0x89, 0x50, 0x4e, 0x47, 0xff, 0xd8]]]);
  await expect(errorNotice.last()).toHaveText(/^cat\.png is not UTF-8 text: .* Synod opens saved runs/);
  await drop([]);
  await expect(page.getByTestId('drop-zone')).toHaveCount(0);
});

test('a second tab of the same browser opens the link in a run of its own', async ({ lab, context }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const link = await copyLink(lab);
  await lab.world(OTHER_SCENARIO);
  const second = new LabPage(await context.newPage());
  await second.page.goto(link);
  await second.page.waitForFunction(() => window.synod?.run()?.title === 'A calm cluster');
  expect((await second.run()).readOnly).toBe(false);
  expect(await lab.run()).toMatchObject({ title: 'Another cluster', readOnly: false });
});
