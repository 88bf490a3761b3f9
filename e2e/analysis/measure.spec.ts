// The Measure dialog, by keyboard: preset and custom sweeps, stopping, and opening a data point as a run.
import '../../src/protocols/register/all.ts';
import type { Locator } from '@playwright/test';
import { drainGenerator } from '../../src/core/history/searching.ts';
import { DEFAULT_CONFIG } from '../../src/core/sim/config/config.ts';
import { measureSweepPoint, type ParameterSweep } from '../../src/addons/experiments/sweep/model/sweep.ts';
import { SATURATING_WORKLOAD } from '../../src/addons/experiments/sweep/model/sweep-options.ts';
import { sweepToCsv } from '../../src/addons/experiments/sweep/ui/csv.ts';
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';
import { readFile } from 'node:fs/promises';

async function openMeasure(lab: LabPage): Promise<Locator> {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.page.keyboard.press('Shift+Q');
  const dialog = lab.page.getByRole('dialog', { name: 'Measure' });
  await expect(dialog.getByText('Nothing has been measured yet')).toBeVisible();
  return dialog;
}

test('a custom sweep gives the same figures as Node, and a row opens its run', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  const dialog = await openMeasure(lab);
  const user = new KeyboardPageDriver(lab);
  const base = { ...(await lab.frame()).config, ...SATURATING_WORKLOAD };
  await user.select(dialog.getByRole('combobox', { name: 'Setting to vary' }), /^Default fsync latency/);
  const values = dialog.getByRole('textbox', { name: 'Values, ms' });
  await user.tabTo(values);
  await values.fill('1, forty');
  await expect(dialog.getByRole('alert')).toContainText('Found “forty”; expected numbers from 0.001 to 5000 ms');
  await expect(dialog.getByRole('button', { name: 'Measure', exact: true })).toBeDisabled();
  await values.fill('40, 1');
  const span = dialog.getByRole('textbox', { name: 'Duration' });
  await user.tabTo(span);
  await span.fill('2000');
  await user.press(dialog.getByRole('button', { name: 'Measure', exact: true }));
  await expect(dialog.getByRole('status')).toHaveText('All 2 values are measured.');
  await expect(dialog.getByRole('img', { name: /^Throughput \(replies\/s\): 1 ms .*; 40 ms / })).toBeVisible();
  await expect(dialog.getByText(/^Throughput falls from .* at 1 ms to .* at 40 ms\./)).toBeVisible();
  await expect(dialog.getByRole('img', { name: /^Messages per command/ })).toBeHidden();
  await user.press(dialog.getByText('6 more charts'));
  await expect(dialog.getByRole('img', { name: /^Messages per command/ })).toBeVisible();
  const sweep: ParameterSweep = {
    base,
    field: 'syncMicros',
    values: [1_000, 40_000],
    warmUpMicros: 2_000_000,
    spanMicros: 2_000_000,
    seeds: 5,
  };
  expect(await downloadCsv(dialog)).toBe(
    sweepToCsv({ sweep, points: sweep.values.map((v) => drainGenerator(measureSweepPoint(sweep, v))) }),
  );
  await user.press(dialog.getByRole('button', { name: 'Open the run with 40 ms' }));
  await expect(dialog).toHaveCount(0);
  await expect.poll(async () => (await lab.run()).title).toBe('Default fsync latency 40 ms');
  const frame = await lab.frame();
  expect(frame.config).toEqual({ ...base, syncMicros: 40_000 });
  expect(await page.evaluate(() => window.synod.time())).toBeGreaterThanOrEqual(2_000_000);
});

async function downloadCsv(dialog: Locator): Promise<string> {
  const downloading = dialog.page().waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save as CSV', exact: true }).press('Enter');
  return readFile(await (await downloading).path(), 'utf8');
}

test('a preset sweep starts with one key, keeps its values when stopped, and the previous sweep is shown for comparison', async ({
  lab,
  page,
}) => {
  const dialog = await openMeasure(lab);
  const user = new KeyboardPageDriver(lab);
  await user.tabTo(dialog.getByRole('textbox', { name: 'Duration' }));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('120000');
  await dialog.getByRole('textbox', { name: 'Seeds' }).fill('1');
  // The unsafe sync policies commit so many commands that simulating two minutes is slow.
  await user.press(dialog.getByRole('button', { name: /^Group commit/ }));
  await expect(dialog.locator('tbody tr')).not.toHaveCount(0);
  await user.press(dialog.getByRole('button', { name: 'Stop' }));
  await expect(dialog.getByRole('status')).toContainText(/^Stopped: [1-3] of 4 values are measured\.$/);
  await user.tabTo(dialog.getByRole('textbox', { name: 'Duration' }));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('500');
  await user.press(dialog.getByRole('button', { name: /^Nodes/ }));
  await expect(dialog.getByRole('status')).toHaveText('All 4 values are measured.');
  await user.choose(dialog.getByRole('radiogroup', { name: 'Clients' }), 'Same as this run');
  await user.press(dialog.getByRole('button', { name: 'Measure', exact: true }));
  await expect(dialog.getByRole('status')).toHaveText('All 4 values are measured.');
  await expect(dialog.getByText(`The faint line is the previous sweep, with Clients ${SATURATING_WORKLOAD.clients}`)).toBeVisible();
  expect((await lab.run()).title).toBe('A calm cluster');
  expect(DEFAULT_CONFIG.clients).toBe((await lab.frame()).config.clients);
});

test('arrow keys move through the time charts bin by bin, and the data is available as a table', { tag: '@shared' }, async ({ lab }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.until('acknowledged 40');
  const user = new KeyboardPageDriver(lab);
  const numbers = await user.drawer(8, 'Metrics');
  const charts = numbers.getByRole('slider', { name: /^Time shown/ });
  const { at } = await lab.frame();
  await user.tabTo(charts);
  await expect(charts).toHaveAttribute('aria-valuetext', /Throughput \(per second\) \d.*Latency .*Messages per command/);
  await lab.page.keyboard.press('ArrowLeft');
  await lab.waitForFrame();
  await expect.poll(async () => (await lab.frame()).at).toBeLessThan(at);
  await lab.page.keyboard.press('Home');
  await expect.poll(async () => (await lab.frame()).at).toBe(0);
  await user.press(numbers.getByText('As a table'));
  const table = numbers.getByRole('table', { name: /^The run over time/ });
  await expect(table.getByRole('row')).not.toHaveCount(0);
  await expect(table.getByRole('row').last()).toContainText('n1');
});
