import { expect, type Locator } from '@playwright/test';
import { addBookmark, SAMPLE_STOPS } from '../../../../e2e/support/sample-lecture.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';
import { createBranchedRun } from './branched-run.ts';
import { openWithoutIndexedDb } from './storage.ts';

async function openExportDialog(t: PageDriver, format: string): Promise<Locator> {
  await t.world('leader-dies');
  await t.until('filling');
  return t.exportDialog(format);
}

async function openListedFormat(t: PageDriver, entry: 'Slides' | 'For other tools', name: string): Promise<Locator> {
  const dialog = await openExportDialog(t, entry);
  await dialog.getByRole('combobox', { name: entry === 'Slides' ? 'Content' : 'Format' }).click();
  await t.page.getByRole('option', { name }).click();
  return dialog;
}

const scrollToEnd = (dialog: Locator): Promise<void> => dialog.locator('.kit-dialog-body').evaluate((e) => e.scrollTo(0, e.scrollHeight));

const ONE_WRITE_SCENARIO = `
title One write
cluster 3 seed=3 clients=0
timeout n1
run until leader n1
run 40ms
command x=7 to n1
run until sent Accept
`;

/** Loses the Accept to n3, and shows a stop at which the logs differ. */
async function openBranchComparison(t: PageDriver): Promise<void> {
  await t.scenario(ONE_WRITE_SCENARIO.trim());
  const { event, flights } = await t.lab.frame();
  await t.until('acknowledged x=7');
  await t.seek(event);
  await t.act({ kind: 'drop', flight: flights.find(({ type, to }) => type === 'Accept' && to === 3)!.id });
  await t.lab.command('Compare branches');
  await expect(t.page.getByText('Step 1 of')).toBeVisible();
  for (let n = 0; n < 3; n++) await t.key('ArrowRight');
  await expect(t.page.getByText('Step 4 of')).toBeVisible();
}

async function openProtocolComparison(t: PageDriver, tab: string): Promise<void> {
  await t.world('three-regions');
  const dialog = await t.dialog('Shift+R');
  await dialog.getByRole('radio', { name: tab }).click();
  await expect(dialog.getByRole('table').first()).toBeVisible({ timeout: 60_000 });
}

async function openLogTable(t: PageDriver): Promise<Locator> {
  await t.world('leader-dies');
  await (await t.drawer(2)).getByRole('button', { name: 'Start from a table or diagram' }).click();
  return t.page.getByRole('dialog', { name: 'Table of logs' });
}

export const DIALOG_SCREENSHOTS: ScreenshotSetups = {
  'dialog-table-empty': async (t) => {
    await expect((await openLogTable(t)).getByText('No answers yet')).toBeVisible();
  },
  'dialog-table-answers': async (t) => {
    const dialog = await openLogTable(t);
    await dialog.getByRole('button', { name: 'Examples' }).click();
    await t.page.getByRole('menuitem', { name: /seven different logs/ }).click();
    await dialog.getByText('Who can be elected?').click();
  },
  'dialog-table-pasted': async (t) => {
    const dialog = await openLogTable(t);
    await dialog.getByRole('button', { name: 'Paste a table or diagram' }).click();
    await dialog.getByLabel('Spreadsheet cells').fill('S1 1 1 2 4\nS2 1 1 2\nS3 1 1\nS4 1\nS5 1 1 3');
    await dialog.getByRole('button', { name: 'Replace the table' }).click();
    await expect(dialog.getByText('Can be elected: S1')).toBeVisible();
  },
  'dialog-table-messages': async (t) => {
    const dialog = await openLogTable(t);
    await dialog.getByRole('button', { name: 'Examples' }).click();
    await t.page.getByRole('menuitem', { name: /the messages that each acceptor receives/ }).click();
    await dialog.getByText('Is this sequence possible?').first().click();
  },
  'dialog-protocols-leader': (t) => openProtocolComparison(t, 'Leader and regions'),
  'dialog-protocols-costs': (t) => openProtocolComparison(t, 'Paxos or Raft'),
  'dialog-protocols-outages': (t) => openProtocolComparison(t, 'Partial connectivity'),
  'dialog-protocols-words': (t) => openProtocolComparison(t, 'Terms and rules'),
  'dialog-keys': async (t) => {
    await t.open();
    await t.dialog('?');
  },
  'dialog-legend': async (t) => {
    await t.open();
    await t.page.getByRole('button', { name: 'Legend' }).click();
  },
  'dialog-until': async (t) => {
    await t.open();
    await t.dialog('g');
  },
  'dialog-until-refused': async (t) => {
    await t.open();
    const dialog = await t.dialog('g');
    await dialog.getByRole('radio').last().click();
    await dialog.getByRole('textbox', { name: 'Condition' }).fill('applied 14 everywhere and leder n3');
    await dialog.getByRole('button', { name: 'Jump to there' }).click();
    await expect(dialog.getByText(/leder/)).toBeVisible();
  },
  'dialog-share': async (t) => {
    await t.world('leader-dies');
    await expect((await t.lab.openShare()).getByText('Starting point')).toBeVisible();
  },
  'dialog-share-options': async (t) => {
    await t.world('leader-dies');
    const dialog = await t.lab.openShare();
    await dialog.getByText('More options').click();
    await dialog.getByLabel('Course address').fill('https://example.edu/course/');
    await expect(dialog.getByRole('textbox', { name: 'Embed code' })).toBeVisible();
  },
  'dialog-share-lesson': async (t) => {
    await t.lab.open('#lesson=one-log');
    await expect(t.page.locator('[data-part="lesson"]')).toBeAttached();
    await expect((await t.lab.openShare()).getByRole('radio', { name: 'Lesson' })).toBeChecked();
  },
  'dialog-share-branches': async (t) => {
    await t.world('leader-dies');
    await addBookmark(t.page, SAMPLE_STOPS[0]);
    await t.seek((await t.event()) - 20);
    await t.act({ kind: 'crash', node: 4 });
    await expect((await t.lab.openShare()).getByRole('radio', { name: 'Student copy' })).toBeChecked();
  },
  'dialog-link': async (t) => {
    await t.page.addInitScript(() => {
      navigator.clipboard.write = () => Promise.reject(new DOMException('refused', 'NotAllowedError'));
      navigator.clipboard.writeText = () => Promise.reject(new DOMException('refused', 'NotAllowedError'));
    });
    await t.open();
    await t.dialog('Shift+L');
  },
  'dialog-export-picture': async (t) => void (await openListedFormat(t, 'Slides', 'The current moment')),
  'dialog-export-figure': async (t) => void (await openExportDialog(t, 'Figure for print')),
  'dialog-export-slides': async (t) => void (await openExportDialog(t, 'Slides')),
  'dialog-export-messages': async (t) => void (await openListedFormat(t, 'Slides', 'Each message')),
  'dialog-export-film': async (t) => void (await openExportDialog(t, 'Video')),
  'dialog-export-film-end': async (t) => {
    const dialog = await openExportDialog(t, 'Video');
    await dialog.getByText('More options').click();
    await scrollToEnd(dialog);
  },
  'dialog-export-text': async (t) => void (await openExportDialog(t, 'For other tools')),
  'dialog-export-metrics': async (t) => void (await openListedFormat(t, 'For other tools', 'Metrics')),
  'dialog-export-done': async (t) => {
    const dialog = await openExportDialog(t, 'For other tools');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await expect(dialog.getByRole('status')).toContainText('is in your downloads');
  },
  'dialog-export-refused': async (t) => {
    const dialog = await openListedFormat(t, 'Slides', 'Each message');
    await t.key('Escape');
    await expect(dialog).toHaveCount(0);
    await t.until('acknowledged 140');
    await t.dialog('Shift+S');
    await dialog.getByRole('radio', { name: 'PNG', exact: true }).click();
    await dialog.getByRole('button', { name: 'All steps' }).click();
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await expect(dialog.getByRole('alert')).toBeVisible();
  },
  'dialog-export-working': async (t) => {
    const dialog = await openExportDialog(t, 'Video');
    await t.key('Escape');
    await expect(dialog).toHaveCount(0);
    await t.until('acknowledged 400');
    await t.dialog('Shift+S');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await expect(dialog.getByRole('progressbar')).toBeVisible();
  },
  'export-in-background': async (t) => {
    const dialog = await openExportDialog(t, 'Video');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await expect(dialog.getByRole('progressbar')).toBeVisible();
    await t.key('Escape');
    await expect(t.lab.notice('Exporting')).toBeVisible();
  },
  'dialog-branches': async (t) => {
    await createBranchedRun(t);
    const dialog = await t.dialog('a');
    await expect(dialog.getByRole('treeitem').first()).toBeVisible();
  },
  'dialog-branches-one': async (t) => {
    await t.world('calm');
    await t.dialog('a');
  },
  'dialog-compare': openBranchComparison,
  'dialog-measure': async (t) => {
    await t.world('calm');
    const dialog = await t.dialog('Shift+Q');
    await expect(dialog.getByText('Nothing has been measured yet')).toBeVisible();
  },
  'dialog-measure-refused': async (t) => {
    await t.world('calm');
    const dialog = await t.dialog('Shift+Q');
    await dialog.getByRole('textbox', { name: /^Values/ }).fill('1, forty');
    await expect(dialog.getByRole('alert')).toBeVisible();
  },
  'dialog-measure-done': async (t) => {
    await t.world('calm');
    const dialog = await t.dialog('Shift+Q');
    await dialog.getByRole('button', { name: /^fsync latency/ }).click();
    await expect(dialog.getByRole('status')).toHaveText(/^All \d+ values are measured\.$/, { timeout: 60_000 });
  },
  'dialog-what-if': async (t) => {
    await t.world('leader-dies');
    const dialog = await t.dialog('Shift+W');
    await expect(dialog.getByText('Crash n5, the leader', { exact: true })).toBeVisible();
  },
  'dialog-what-if-raft': async (t) => {
    await t.open();
    await t.page.keyboard.press('Shift+W');
    const dialog = t.page.getByRole('dialog', { name: 'What if…' });
    await dialog.getByRole('radio', { name: 'Raft' }).click();
    await dialog.getByRole('button', { name: 'Compare' }).click();
    await expect(t.page.locator('.compared-side .board-picture text').first()).toBeVisible();
  },
  'dialog-what-if-compared': async (t) => {
    await t.world('leader-dies');
    await t.until('acknowledged 12');
    const dialog = await t.dialog('Shift+W');
    await dialog.getByRole('slider', { name: 'Delay', exact: true }).press('Home');
    await dialog.getByRole('button', { name: 'Compare' }).click();
    await expect(t.page.locator('.compared-side .board-picture text').first()).toBeVisible();
  },
  'dialog-imported-log': async (t) => {
    await t.open();
    const execution = 'a {"a":1} sends Prepare\nb {"a":1,"b":1} promises\na {"a":2,"b":1} becomes the leader\n';
    const buffer = Buffer.from(`=== first ===\n${execution}=== second ===\n${execution}`);
    await t.page.locator('#open-file').setInputFiles({ name: 'paxos.log', mimeType: 'text/plain', buffer });
    const dialog = t.page.getByRole('dialog');
    await dialog.getByText('Regular expressions').click();
    await expect(dialog.getByRole('region', { name: 'Diagram' })).toBeVisible();
  },
  'dialog-replace': async (t) => {
    await openWithoutIndexedDb(t);
    await t.act({ kind: 'crash', node: 2 });
    const drawer = await t.drawer(2);
    await drawer.locator('.scenario-open').first().click();
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
  'dialog-broken-world': async (t) => {
    await t.open();
    const drawer = await t.lab.openDrawer('Break a rule');
    await drawer.getByRole('switch', { name: 'Own value' }).click();
    await drawer.getByRole('button', { name: 'Start the unsafe run' }).click();
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
};
