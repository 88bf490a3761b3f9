// Screenshot states for the Records view.
import { expect } from '@playwright/test';
import type { PageDriver, ScreenshotSetups } from '../page-driver.ts';

async function showRecords(t: PageDriver): Promise<void> {
  await t.page.getByRole('group', { name: 'View of the disks' }).getByRole('button', { name: 'Records' }).click();
  await expect(t.page.locator('.board[data-view=records]')).toBeVisible();
}

/** Opens the example of a recovery, and presses Next until the board shows the text. */
async function replayUntil(t: PageDriver, text: string): Promise<void> {
  await t.open('#world=log-replay', { view: 'guided' });
  await showRecords(t);
  const explanation = t.page.getByRole('region', { name: 'Explanation' });
  while (!(await t.page.locator('.board-picture').textContent())!.includes(text)) {
    const before = await explanation.textContent();
    await t.lab.button('Next').click();
    await expect(explanation).not.toHaveText(before!);
    await expect(t.page.locator('.board-picture')).not.toHaveAttribute('data-moving');
  }
}

async function openWithRecords(t: PageDriver, ...lines: readonly string[]): Promise<void> {
  await t.open('', { view: 'guided' });
  await t.lab.world(['title Records', ...lines].join('\n'));
  await showRecords(t);
}

/** n2 crashes before it has synced its last write. */
const crashAmong = (t: PageDriver, cluster: string): Promise<void> =>
  openWithRecords(
    t,
    `cluster ${cluster} clients=0 checkpoint=3`,
    'timeout n1',
    'run until leader n1',
    ...['x=1', 'y=2', 'x=3', 'y=4'].flatMap((write) => [`command ${write}`, 'run 100ms']),
    'command x=5',
    'crash n2 after-write',
  );

export const RECORDS_SCREENSHOTS: ScreenshotSetups = {
  'records-torn': (t) => replayUntil(t, 'half written'),
  'records-replay': (t) => replayUntil(t, 'applied'),
  'records-raft': (t) => crashAmong(t, '5 protocol=raft'),
  'records-nine': (t) => crashAmong(t, '9'),
  'records-one-value': (t) =>
    openWithRecords(t, 'cluster 3 one-value=yes proposers=2', 'propose n4 tea', 'run 100ms', 'propose n5 milk', 'run 15ms'),
  'records-load': (t) => openWithRecords(t, 'cluster 5 window=64 alpha=64 load=open clients=3 rate=200 reads=0%', 'timeout n1', 'run 1s'),
};
