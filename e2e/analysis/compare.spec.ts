// Tests regions, leader placement and protocol comparisons, and links that repeat a measurement.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import { prepareComparisonReport } from '../../tools/benchmark/measure-protocols.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Opens the link in a fresh page, so that no earlier result is reused. */
async function followLink(lab: LabPage, link: string): Promise<void> {
  await lab.page.goto('about:blank');
  await lab.page.goto(link);
}

test('one click compares leader placements, and the link and the CLI reproduce the result', async ({ lab, page }) => {
  await lab.openPaused();
  await lab.choose('Tools', 'Compare');
  await lab.button(/^Compare regions and protocols/).click();
  const dialog = page.getByRole('dialog', { name: 'Compare' });
  const answer = dialog.getByRole('status');
  await expect(answer).toContainText('Partly. A leader in the central region, East US, commits in');

  await dialog.getByRole('radio', { name: 'n3' }).click();
  await dialog.getByRole('button', { name: 'Move n3 to Japan East' }).click();
  await expect(answer).toContainText('A leader in the central region, West US,');
  const resultText = await answer.innerText();
  const link = await lab.copyLink(dialog.getByRole('button', { name: 'Copy a link' }));
  await followLink(lab, link);
  await expect(answer).toHaveText(resultText);
  const saving = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save as Markdown' }).click();
  expect(prepareComparisonReport(link)()).toEqual({ ok: true, value: await readFile(await (await saving).path(), 'utf8') });

  await dialog.getByRole('button', { name: 'Open the run “Leader in Japan East: Raft, seed 1”' }).click();
  await expect(lab.clusterPicture()).toContainText('Japan East');
  await expect(lab.card(3)).toHaveAttribute('data-role', 'leader');
});

test(
  'the shortcut opens the protocol cost comparison, which has a tab for terms and rules',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(HEALTHY_SCENARIO);
    await page.keyboard.press('Shift+R');
    const dialog = page.getByRole('dialog', { name: 'Compare' });
    await expect(dialog.getByRole('table', { name: /^When the leader crashes/ })).toContainText('Raft');
    await dialog.getByRole('radio', { name: 'Terms and rules' }).click();
    await expect(dialog.getByRole('row', { name: /^ballot term/ })).toBeVisible();
    const { takeOver } = (await lab.frame()).counters.beside!;
    await expect(dialog.getByRole('row', { name: /^An election/ })).toContainText(`for n1’s ballot ${takeOver!.ballot.round}.n1`);
    await dialog.getByRole('button', { name: 'What if this run used Raft?' }).click();
    await expect(page.getByRole('dialog', { name: /^What if/ })).toContainText('Raft');
  },
);

test('a running cluster can be placed in regions with a custom round-trip time', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Network');
  await drawer.getByRole('combobox', { name: 'Deployment' }).click();
  await page.getByRole('option', { name: 'US and Europe' }).click();
  await expect(lab.clusterPicture()).toContainText('East US');
  await drawer.getByText('Table of regions and round-trip times').click();
  const trip = drawer.getByRole('textbox', { name: 'West US – East US' });
  await trip.fill('far');
  await trip.press('Enter');
  await expect(drawer.getByRole('alert')).toContainText('Enter a number from 0.02');
  await trip.fill('400');
  await trip.press('Enter');
  await expect.poll(async () => (await lab.frame()).config.roundTrips).toBe('west-us:east-us:400ms');
  await drawer.getByRole('button', { name: 'Increase timeouts' }).click();
  await expect.poll(async () => (await lab.frame()).config.resendMicros).toBeGreaterThan(400_000);
  await drawer.getByRole('button', { name: 'Where should the leader be?' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('in the central region, West Europe,');
});

test('a link reproduces a sweep', async ({ lab, page }) => {
  const fragment = '#measure=window&values=1,4&warm-up=1s&span=1s&with=protocol=raft+nodes=3+clients=8';
  await page.goto(fragment);
  const dialog = page.getByRole('dialog', { name: 'Measure' });
  await expect(dialog.getByRole('status')).toHaveText('All 2 values are measured.');
  expect(await lab.copyLink(dialog.getByRole('button', { name: 'Copy a link' }))).toContain(fragment);
});

test('a link reproduces an exploration', async ({ lab, page }) => {
  await lab.openWorld('title One candidate\ncluster 3 clients=0 window=1 alpha=1\ntimeout n1');
  await page.keyboard.press('Shift+V');
  const drawer = lab.drawer('Model checker');
  await drawer.getByRole('radiogroup', { name: 'Election timeouts' }).getByRole('radio', { name: '0' }).click();
  await drawer.getByRole('textbox', { name: /^Condition to reach/ }).fill('leader n3');
  await page.keyboard.press('Enter');
  const link = await lab.copyLink(drawer.getByRole('button', { name: 'Copy a link to this exploration' }));
  const found = drawer.getByRole('region', { name: 'Possible outcomes' });
  const resultText = await found.textContent();
  await lab.world(HEALTHY_SCENARIO);
  await followLink(lab, link);
  await expect(found).toHaveText(resultText!);
});
