// The Records view: its switch, its scrolling, the selected record, the projector, and the power failure in its footer.
import type { Locator, Page } from '@playwright/test';
import { expect, test, watchErrors, type LabPage } from '../support/lab.ts';

const WRITES = 40;
const LONG_LOG_SCENARIO = [
  'title A long log',
  'cluster 3 clients=0',
  'timeout n1',
  'run until leader n1',
  ...Array.from({ length: WRITES }, (_, i) => `command k=${i} to n1\nrun 100ms`),
].join('\n');

const switchButton = (page: Page, name: string): Locator =>
  page.getByRole('group', { name: 'View of the disks' }).getByRole('button', { name, exact: true });
const recordOf = (page: Page, node: number, lsn: number): Locator => page.getByRole('gridcell', { name: `n${node}, record ${lsn}:` });
const detailsOf = (page: Page): Locator => page.getByRole('region', { name: 'Selected record' });

async function openRecords(lab: LabPage): Promise<number> {
  await lab.openWorld(LONG_LOG_SCENARIO);
  await lab.button('Guided view').click();
  await switchButton(lab.page, 'Records').click();
  const last = (await lab.node(2)).disk.written;
  await expect(recordOf(lab.page, 2, last)).toBeVisible();
  return last;
}

test('the switch moves nothing, leaves the arrow keys to the run, and is remembered', async ({ lab, page }) => {
  await openRecords(lab);
  const measure = () => Promise.all([lab.card(1).boundingBox(), page.getByRole('group', { name: 'View of the disks' }).boundingBox()]);
  const boxes = await measure();
  const { event } = await lab.frame();
  await page.keyboard.press('ArrowLeft');
  await expect.poll(async () => (await lab.frame()).event).toBeLessThan(event);
  await expect(page.getByText('IndexedDB has the synced records as of the latest step.')).toBeVisible();
  await page.reload();
  await lab.ready();
  await expect(switchButton(page, 'Records')).toHaveAttribute('aria-pressed', 'true');
  await switchButton(page, 'Slots').press('Enter');
  await expect(lab.button('Records of n2')).toBeVisible();
  await expect(switchButton(page, 'Slots')).toBeFocused();
  expect(await measure()).toEqual(boxes);
  await lab.button('Records of n2').press('Enter');
  await expect(page.getByRole('grid', { name: 'Records on each disk' })).toBeFocused();
});

test('an example opens in its own view, and keeps the user’s choice after a reload', async ({ lab, page }) => {
  await lab.open('#world=log-replay');
  await lab.button('Guided view').click();
  await expect(switchButton(page, 'Records')).toHaveAttribute('aria-pressed', 'true');
  await switchButton(page, 'Slots').click();
  await expect(lab.button('Records of n2')).toBeVisible();
  await page.reload();
  await lab.ready();
  await expect(lab.button('Records of n2')).toBeVisible();
});

test('the keys, the wheel and a finger reach every record, and a record shows its row beside it', async ({ lab, page }) => {
  const last = await openRecords(lab);
  const grid = page.getByRole('grid', { name: 'Records on each disk' });
  const expectActive = (lsn: number) => expect(recordOf(page, 2, lsn)).toHaveAttribute('data-active');
  await grid.press('ArrowDown');
  for (let lsn = last; lsn >= 1; lsn--) {
    await expectActive(lsn);
    await grid.press('ArrowLeft');
  }
  await grid.press('Enter');
  await expect(detailsOf(page)).toContainText('Record 1 of n2, as stored in IndexedDB');
  await expect(detailsOf(page)).toContainText('"type":"identity"');
  const [record, details] = [(await recordOf(page, 2, 1).boundingBox())!, (await detailsOf(page).boundingBox())!];
  expect(details.y >= record.y + record.height || details.y + details.height <= record.y).toBe(true);
  await grid.press('Escape');
  await expect(detailsOf(page)).toBeHidden();
  await grid.press('End');
  await expectActive(last);

  await recordOf(page, 2, last).hover();
  await page.mouse.wheel(0, -200);
  await expect(recordOf(page, 2, last)).toBeHidden();
  const { x, y, width, height } = (await grid.boundingBox())!;
  const devtools = await page.context().newCDPSession(page);
  const touchAt = (share: number) => [{ x: x + width * share, y: y + height / 2 }];
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: touchAt(0.7) });
  await expect(async () => {
    for (const share of [0.5, 0.3, 0]) await devtools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: touchAt(share) });
    await expect(recordOf(page, 2, last)).toBeVisible({ timeout: 1000 });
  }).toPass();
});

test('a power failure after Back forks a branch there, and can be undone', async ({ lab, page }) => {
  await openRecords(lab);
  const { tipEvent } = await lab.run();
  for (let i = 0; i < 3; i++) await lab.button('Back').click();
  await expect.poll(async () => (await lab.frame()).event).toBeLessThan(tipEvent);
  await lab.waitForFrame();
  const before = await lab.digest();
  await lab.button('Power failure').click();
  await expect(lab.notice('New branch created')).toBeVisible();
  expect((await lab.run()).branches).toMatchObject([{ tipEvent }, { forkEvent: before.event, current: true }]);
  await page.keyboard.press('Control+z');
  await expect(lab.notice('Undone')).toBeVisible();
  expect(await lab.notice('New branch created').count()).toBe(0);
  expect(await lab.digest()).toEqual(before);
});

test('a crash during a write and a power failure both tear the unsynced record', async ({ lab, page }) => {
  await lab.openWorld('title A write\ncluster 3 exact\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until voted 1 on n2');
  await lab.button('Guided view').click();
  await switchButton(page, 'Records').click();
  await lab.card(2).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Crash during this write' }).click();
  await expect(recordOf(page, 2, 3)).toHaveAccessibleName(/, torn$/);
  await page.keyboard.press('Control+z');
  await expect(recordOf(page, 2, 3)).toHaveAccessibleName(/, not synced$/);
  await lab.button('Power failure').click();
  await expect(recordOf(page, 2, 3)).toHaveAccessibleName(/, torn$/);
  await lab.button('Next').click();
  await expect(page.getByText('n2 cuts off a torn record.').first()).toBeVisible();
});

test('the projector follows the switch, the scrolling and the selected record', async ({ lab, page }) => {
  await openRecords(lab);
  await switchButton(page, 'Slots').click();
  const [audience] = await Promise.all([page.waitForEvent('popup'), lab.choose('Teach', 'Present on two screens')]);
  const errors = watchErrors(audience);
  const board = audience.getByRole('group', { name: 'Board' });
  await expect(board).toHaveAttribute('data-view', 'both');
  await switchButton(page, 'Records').click();
  await expect(board).toHaveAttribute('data-view', 'records');
  await page.getByRole('grid', { name: 'Records on each disk' }).press('Home');
  await recordOf(page, 1, 1).click();
  await expect(detailsOf(audience)).toContainText(/as stored in IndexedDB.*"type":"identity"/s);
  await expect(audience.getByRole('button', { name: 'Power failure' })).toBeHidden();
  expect(errors).toEqual([]);
});

test('the switch works while presenting on one screen', async ({ lab, page }) => {
  await openRecords(lab);
  await lab.choose('Teach', 'Present on this screen');
  await expect(page.locator('.hall').getByRole('button', { name: 'Power failure' })).toBeVisible();
  await switchButton(page, 'Slots').click();
  await expect(page.getByRole('group', { name: 'Board' })).toHaveAttribute('data-view', 'both');
});

test('All panels shows the records in the place of the log', async ({ lab, page }) => {
  await lab.openWorld(LONG_LOG_SCENARIO);
  const last = (await lab.node(2)).disk.written;
  await lab.command('Show the records on disk');
  await expect(recordOf(page, 2, last)).toBeVisible();
  await page.getByRole('radio', { name: 'Records' }).press('ArrowLeft', { delay: 50 });
  await expect(lab.cell(2, WRITES)).toBeVisible();
  await expect(page.getByRole('radio', { name: 'Log' })).toBeFocused();
});
