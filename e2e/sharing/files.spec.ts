// A saved run reopens byte for byte. An invalid file is rejected with a message and leaves the open run unchanged.
import { readFile } from 'node:fs/promises';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

const OTHER_SCENARIO = HEALTHY_SCENARIO.replace('title A calm cluster', 'title Another cluster').replace('seed=3', 'seed=4');

/** Clicks Save and returns the downloaded file's name and text. */
async function save(lab: LabPage): Promise<{ readonly name: string; readonly text: string }> {
  const downloading = lab.page.waitForEvent('download');
  await lab.share('Save as a file');
  const download = await downloading;
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
}

/** Opens a file through the file picker. */
async function openViaPicker(lab: LabPage, name: string, text: string): Promise<void> {
  const choosing = lab.page.waitForEvent('filechooser');
  await lab.choose('Scenarios', 'Open a file');
  await (await choosing).setFiles({ name, mimeType: 'application/json', buffer: Buffer.from(text) });
}

test('a run with a crash and a branch has the same digests after saving and reopening', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const early = await lab.digest();
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  const first = await lab.digest();
  await page.evaluate((event) => window.synod.seek(event), early.event);
  await page.evaluate(() => window.synod.input({ kind: 'isolate', node: 3 }));
  await lab.until('acknowledged 6');
  const second = await lab.digest();
  const file = await save(lab);
  expect(file.name).toBe('a-calm-cluster.synod.json');
  await expect(lab.notice(`Saved as ${file.name}`)).toBeVisible();

  await lab.world(OTHER_SCENARIO);
  await openViaPicker(lab, file.name, file.text);
  await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster');
  await lab.waitForFrame();
  expect(await lab.digest()).toEqual(second);
  await expect(lab.notice(/was only partly opened/)).toHaveCount(0);
  await page
    .getByRole('list', { name: 'Branches' })
    .getByRole('button', { name: /^Switch to the branch/ })
    .click();
  await expect.poll(async () => (await lab.digest()).event).toBe(first.event);
  expect((await lab.digest()).digest).toBe(first.digest);
  // Saving the reopened run must produce an identical file.
  await page
    .getByRole('list', { name: 'Branches' })
    .getByRole('button', { name: /^Switch to the branch/ })
    .click();
  await expect.poll(async () => (await lab.digest()).event).toBe(second.event);
  expect((await save(lab)).text).toBe(file.text);
});

interface BadFile {
  readonly name: string;
  readonly corrupt: (text: string) => string;
  readonly expectedError: RegExp;
}

const BAD_FILES: readonly BadFile[] = [
  { name: 'truncated', corrupt: (t) => t.slice(0, Math.floor(t.length * 0.7)), expectedError: /is incomplete|expected|missing/ },
  {
    name: 'of another program',
    corrupt: () => '{"format":"something-else","version":1}\n',
    expectedError: /was not recognized/,
  },
  {
    name: 'with names that every object has',
    corrupt: (t) => t.replace('"title":', '"__proto__":{"polluted":true},"title":'),
    expectedError: /__proto__/,
  },
  {
    name: 'with a cluster of a million nodes',
    corrupt: (t) => t.replace(/"nodes":\d+/, '"nodes":1000000'),
    expectedError: /nodes.*expected|expected.*nodes|1000000|1,000,000/i,
  },
  { name: 'of nothing', corrupt: () => '', expectedError: /empty|expected/ },
  { name: 'of noise', corrupt: () => '\u0000\u0001\u0002 not even JSON', expectedError: /is not UTF-8 text/ },
];

test('an invalid file is rejected with a message, and the open run is unchanged', { tag: ['@shared', '@ci'] }, async ({ lab }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { text } = await save(lab);
  const before = await lab.digest();
  for (const { name, corrupt, expectedError } of BAD_FILES)
    await test.step(name, async () => {
      await openViaPicker(lab, `${name}.synod.json`, corrupt(text));
      const notice = lab.notice(`${name}.synod.json was not opened`);
      await expect(notice).toBeVisible();
      await expect(notice.locator('p')).toHaveText(expectedError);
      await expect(notice.locator('p')).toHaveText(/\.$/);
      expect(await lab.digest()).toEqual(before);
    });
  expect((await lab.run()).title).toBe('A calm cluster');
  await lab.button('Step one event').click();
  await expect.poll(async () => (await lab.digest()).event).toBe(before.event + 1);
});

test('an opened file offers to play from its start', { tag: '@shared' }, async ({ lab }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await openViaPicker(lab, 'other.txt', OTHER_SCENARIO);
  const notice = lab.notice('This run is already under way');
  await expect(notice).toBeVisible();
  const { event } = await lab.digest();
  await notice.getByRole('button', { name: 'Play from the start' }).click();
  await expect.poll(async () => (await lab.digest()).event).toBeLessThan(event);
  await expect(lab.page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await openViaPicker(lab, 'other.txt', OTHER_SCENARIO);
  await lab.notice('You have opened this run before').getByRole('button', { name: 'Open a new copy' }).click();
  await expect(notice).toBeVisible();
  await lab.page.evaluate(() => window.synod.seek(1));
  await expect(notice).toHaveCount(0);
});
