// A run of an earlier engine whose events differ today opens read-only, can be exported, and continues as a new run.
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { Locator } from '@playwright/test';
import { dropFiles } from '../support/drop-files.ts';
import type { DownloadedFile, LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const TRACE_BY_ENGINE = {
  3: 'lesson-who-counts-run-2',
  4: 'world-raft-figure-8',
  5: 'lesson-membership-run-3',
  6: 'multi-paxos-seed-1',
} as const;
const CI_ENGINE = '3';

const bannerOf = ({ page }: LabPage): Locator =>
  page.getByRole('region', { name: 'Run status' }).locator('.band', { hasText: 'This run is read-only' });

async function openOldRun(lab: LabPage, engine: string, name: string): Promise<string> {
  const trace = readFileSync(new URL(`../../src/old-runs/testdata/engine-${engine}/${name}.synod`, import.meta.url), 'utf8');
  await lab.open();
  await dropFiles(lab.page, [['old.synod', Buffer.from(trace)]]);
  await expect(bannerOf(lab)).toBeVisible();
  await lab.waitUntilPaused();
  return trace;
}

async function exportRun(lab: LabPage, ...choices: string[]): Promise<DownloadedFile> {
  const dialog = lab.page.getByRole('dialog', { name: 'Export' });
  await lab.page.keyboard.press('Shift+S');
  for (const name of choices) await dialog.getByRole('radio', { name, exact: true }).click();
  const file = await lab.download(() => dialog.getByRole('button', { name: 'Export', exact: true }).click());
  await lab.page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  return file;
}

for (const [engine, name] of Object.entries(TRACE_BY_ENGINE)) {
  test(
    `a run of engine ${engine} opens read-only, is exported, and continues as a new run`,
    { tag: engine === CI_ENGINE ? '@ci' : [] },
    async ({ lab, page, openInNewProfile }, info) => {
      const trace = await openOldRun(lab, engine, name);
      const { id, tipEvent, title } = await lab.run();
      const expectOriginalEnd = async (other: LabPage): Promise<void> => {
        await expect(bannerOf(other)).toBeVisible();
        await other.page.keyboard.press('End');
        await expect.poll(async () => (await other.digest()).event).toBe(tipEvent);
        expect(trace).toContain(`"digest":"${(await other.digest()).digest}"`);
      };

      await test.step('it has steps, and ends where it was recorded', async () => {
        await page.keyboard.press('Home');
        await expect.poll(async () => (await lab.frame()).event).toBe(0);
        for (let i = 0; i < 3; i++) await lab.next();
        await expectOriginalEnd(lab);
        await lab.playButton().click();
        await expect(lab.notice('End of the recorded run')).toBeVisible();
        await expect(lab.button('Send a write')).toBeDisabled();
        expect((await lab.run()).tipEvent).toBe(tipEvent);
      });

      await test.step('a figure, and a web page that opens offline', async () => {
        expect((await exportRun(lab, 'Figure for print', 'SVG')).text).toContain('<svg');
        const webPage = await lab.download(() => lab.shareDisplayedStep('Save as a web page'));
        await writeFile(info.outputPath(webPage.name), webPage.bytes);
        await expectOriginalEnd(await openInNewProfile(pathToFileURL(info.outputPath(webPage.name)).href));
      });

      await test.step('a reload', async () => {
        await page.reload();
        await lab.ready();
        await expectOriginalEnd(lab);
      });

      await test.step('its continuation takes actions, and the original stays', async () => {
        await bannerOf(lab).getByRole('button', { name: 'Continue on engine 7' }).click();
        await expect(lab.notice('You are now in an editable copy')).toContainText('diverges at event');
        await expect(bannerOf(lab)).toBeHidden();
        const continued = await lab.run();
        expect(continued.id).not.toBe(id);
        await lab.command('Power failure');
        await expect.poll(async () => (await lab.run()).acts).toBe(continued.acts + 1);
        const runs = await lab.openDrawer('My runs');
        for (const each of [title, `${title} (continued)`]) await expect(runs.getByText(each, { exact: true })).toHaveCount(1);
      });
    },
  );
}

test('every export of an old run works', async ({ lab }) => {
  await openOldRun(lab, '3', TRACE_BY_ENGINE[3]);
  for (const choices of [['Slides'], ['Lesson'], ['For other tools'], ['Video', 'GIF']])
    expect((await exportRun(lab, ...choices)).bytes.length, choices[0]).toBeGreaterThan(100);
});

test('a link of the first release opens with its events, and every drawer renders', async ({ lab, page }) => {
  await lab.open(readFileSync(new URL('engine-3-link.txt', import.meta.url), 'utf8').trim());
  // The expected values were recorded with the release that created the link.
  expect(await lab.digest()).toMatchObject({ digest: '19fdfb351c8b2b', event: 4050 });
  await lab.waitUntilPaused();
  for (const name of ['Cluster', 'Network', 'Disks', 'Clients', 'Break a rule', 'Invariants', 'Metrics', 'Lecture and notes']) {
    await lab.openDrawer(name);
    await expect(page.locator('body'), name).not.toContainText(/undefined|NaN|A rule is off/);
  }
});
