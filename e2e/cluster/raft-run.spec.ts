// Raft in the app: selection, terminology, persistence, and comparison with Multi-Paxos.
import { HEALTHY_SCENARIO, expect, test } from '../support/lab.ts';

test('a Raft cluster starts, loses its leader, and is unchanged after a reload', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const cluster = await lab.openDrawer('Cluster');
  await cluster.getByRole('radio', { name: 'Raft' }).click();
  await expect(cluster.getByRole('radiogroup', { name: 'Election' })).toHaveCount(0);
  await lab.waitForPlayAfter(() => page.getByRole('button', { name: 'Start the new run' }).click());
  await expect.poll(async () => (await lab.frame()).config.protocol).toBe('raft');
  await lab.pause();
  await lab.until('committed 4');
  const first = (await lab.frame()).leader!;
  await page.keyboard.press('x');
  await expect(lab.card(first.node)).toHaveAttribute('data-status', 'crashed');
  await lab.until('leader');
  expect((await lab.frame()).sentence).toMatch(/^n\d becomes the leader of term \d+, with votes from a majority/);
  await expect(page.locator('.log-picture')).toContainText('Committed');

  const help = await lab.openDrawer('Help');
  const paxosTerms = /ballot|slot|promise|chosen|adopted|a gap/i;
  await expect(help).toContainText('t3 is term 3');
  await expect(help).not.toContainText(paxosTerms);
  await help.getByRole('button', { name: 'Legend' }).click();
  const legend = page.getByRole('dialog', { name: 'Legend' });
  await expect(legend).toContainText('knows that the value is committed');
  await expect(legend).not.toContainText(paxosTerms);
  await page.keyboard.press('Escape');
  await lab.button('Close Help').click();

  await page.getByRole('button', { name: /RE5/ }).last().click();
  await expect(page.getByRole('dialog')).toContainText('A candidate becomes the leader when it has votes from a majority');

  const beforeReload = await lab.digest();
  expect(beforeReload.disksMatchStore).toBe(true);
  await expect(page).toHaveURL(new RegExp(`=${beforeReload.event}\\b`));
  await page.reload();
  await lab.ready();
  await expect.poll(() => lab.digest()).toEqual(beforeReload);
});

test(
  'the same actions replay on both protocols, each with its own terminology, side by side',
  { tag: '@shared' },
  async ({ lab, page }) => {
    await lab.openWorld('title A crash\ncluster 3 clients=2\ntimeout n1\nrun 300ms\ncrash n1\nrun 900ms');
    await page.keyboard.press('Shift+W');
    const dialog = page.getByRole('dialog', { name: 'What if…' });
    await dialog.getByRole('radio', { name: 'Raft' }).click();
    await dialog.getByRole('button', { name: 'Compare' }).click();
    const [left, right] = [
      page.getByRole('region', { name: /^Left: .*Multi-Paxos/ }),
      page.getByRole('region', { name: /^Right: .*Raft/ }),
    ];
    await expect(page.locator('.comparison-outcome')).toContainText(/^Outcome: .+\./);
    await lab.button('End').click();
    for (const side of [left, right]) await expect(side).toContainText('n1, crashed');
    await expect(left).toContainText('ballot');
    await expect(right.locator('.board-picture').getByText('t2', { exact: true }).first()).toBeVisible();
    await expect(page).toHaveURL(/what-if=protocol%3Draft/);
    await lab.button('Open this run').click();
    await expect.poll(async () => (await lab.frame()).config.protocol).toBe('raft');
  },
);
