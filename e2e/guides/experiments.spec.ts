import { expect, test } from '../support/new-user.ts';

test(
  'a phantom write is compared with the rule on, each tool gives a result, and a link repeats a measurement',
  { tag: '@ci' },
  async ({ lab, page, openInNewProfile }) => {
    const dialog = page.getByRole('dialog');
    const openTool = async (name: RegExp): Promise<void> => {
      await lab.choose('Tools', 'Compare');
      await lab.button(name).click();
    };
    await lab.open('#world=phantom-write');

    await test.step('Next leads to the harm, which the same actions do not cause with the rule on', async () => {
      await expect(page.getByRole('region', { name: 'Run status' })).toContainText('A rule is off');
      await lab.nextUntil('got nothing');
      await lab.button('Compare with the rule on').click();
      await dialog.getByRole('button', { name: 'End', exact: true }).click();
      await expect(dialog.getByRole('region', { name: /^Left: / })).toContainText('done, but lost');
      await expect(dialog.getByRole('region', { name: 'Right: With the rule' })).not.toContainText('done, but lost');
      await page.keyboard.press('Escape');
      await expect(lab.headline()).toContainText('got nothing');
    });

    await test.step('What if replays a crash with another window', async () => {
      await page.goto('#world=failover');
      await expect.poll(async () => (await lab.run()).title).toBe('A leader failover, step by step');
      await openTool(/^What if/);
      await dialog.getByRole('slider', { name: 'Window' }).press('Home');
      await dialog.getByRole('button', { name: 'Compare' }).click();
      await expect(dialog.locator('.comparison-outcome')).toContainText(/^Outcome: .+\./);
      await expect(dialog.locator('.board-picture')).toHaveCount(2);
      await dialog.getByRole('button', { name: 'Open this run' }).click();
      await expect.poll(async () => (await lab.frame()).config.window).toBe(1);
    });

    await test.step('Measure gives a reader of the link the same figures', async () => {
      await openTool(/^Measure/);
      await dialog.getByRole('combobox', { name: 'Setting to vary' }).click();
      await page.getByRole('option', { name: /^Default fsync latency/ }).click();
      await dialog.getByRole('textbox', { name: 'Values, ms' }).fill('10, 40');
      await dialog.getByRole('button', { name: 'Measure', exact: true }).click();
      await expect(dialog.getByRole('status')).toHaveText('All 2 values are measured.');
      const csv = await lab.download(() => lab.button('Save as CSV').click());
      const reader = await openInNewProfile(await lab.copyLink(dialog.getByRole('button', { name: 'Copy a link' })));
      await expect(reader.page.getByRole('dialog').getByRole('status')).toHaveText('All 2 values are measured.');
      expect((await reader.download(() => reader.button('Save as CSV').click())).text).toBe(csv.text);
      await dialog.getByRole('button', { name: 'Open the run with 40 ms' }).click();
      await expect.poll(async () => (await lab.frame()).config.syncMicros).toBe(40_000);
    });

    await test.step('the comparison of regions says where to place the leader, and opens a measured run', async () => {
      await openTool(/^Compare regions and protocols/);
      await expect(dialog.getByRole('status')).toContainText('A leader in the central region, East US, commits in');
      await dialog.getByRole('button', { name: 'Open the run “Leader in East US: Raft, seed 1”' }).click();
      await expect(page.locator('.board-picture')).toContainText('East US');
      await expect(page.getByRole('banner')).toContainText('Raft');
    });
  },
);
