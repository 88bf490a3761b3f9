// Screenshot states for the timeline, branches, bookmarks, storage notices, and the standalone and embedded pages.
import { expect } from '@playwright/test';
import { LabPage } from '../../../../e2e/support/lab.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';
import { createBranchedRun } from './branched-run.ts';
import { addBookmark } from '../../../../e2e/support/sample-lecture.ts';

async function addSampleBookmarks(t: PageDriver): Promise<void> {
  await t.world('leader-dies');
  await addBookmark(t.page, { title: 'Three slots are open', notes: 'Which of them may have been chosen already? Who can know it?' });
  await t.until('candidacy');
  await addBookmark(t.page, { title: 'An election starts', notes: '' });
  await t.until('filling');
  await addBookmark(t.page, {
    title: 'A gap is filled with a no-op',
    notes: 'Why may the new leader write here what it likes?\nWhat would have to be on a disk for it to be bound?',
  });
}

async function seekIntoPast(t: PageDriver): Promise<void> {
  await t.world('leader-dies');
  await t.until('acknowledged 12');
  await t.seek((await t.event()) - 150);
}

/** Deletes all IndexedDB databases from another page of the same origin, then reopens the app. */
async function wipeIndexedDb(t: PageDriver): Promise<void> {
  await t.world('leader-dies');
  await t.until('filling');
  const blankPage = '<!doctype html><meta name="viewport" content="width=device-width" /><title>Beside the app</title>';
  await t.page.route('**/beside.html', (route) => route.fulfill({ contentType: 'text/html', body: blankPage }));
  await t.page.goto('beside.html');
  await t.page.evaluate(async () => {
    for (const { name } of await indexedDB.databases())
      await new Promise((done, failed) => {
        const request = indexedDB.deleteDatabase(name!);
        request.onsuccess = done;
        request.onerror = failed;
      });
  });
  await t.lab.open();
  await expect(t.lab.notice(/rebuilt/)).toBeVisible();
}

export async function openWithoutIndexedDb(t: PageDriver): Promise<void> {
  await t.page.route('**/assets/worker-main-*.js', async (route) => {
    const response = await route.fetch();
    const body = `Object.defineProperty(globalThis, 'indexedDB', { value: undefined });\n${await response.text()}`;
    await route.fulfill({ response, body });
  });
  await t.open();
  await expect(t.lab.notice('Your work is not saved')).toBeVisible();
}

/** Opens the app in a second, read-only tab. */
async function openSecondTab(t: PageDriver): Promise<void> {
  await t.world('leader-dies');
  const page = await t.context.newPage();
  t.lab = new LabPage(page);
  await page.goto('');
  await page.waitForFunction(() => Boolean(window.synod?.run()?.readOnly && window.synod.frame()));
  await expect(page.getByText('Open in another tab.', { exact: true })).toBeVisible();
}

/** Exports a standalone page and opens it in the same browser context. */
async function openStandalonePage(t: PageDriver, embed: boolean): Promise<void> {
  await addSampleBookmarks(t);
  const html = await t.page.evaluate((e) => window.synod.standAlone({ event: window.synod.frame()!.event, embed: e }), embed);
  const page = await t.context.newPage();
  await page.route('**/alone.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  t.lab = new LabPage(page);
  await page.goto('alone.html');
  await t.lab.ready();
  if (t.screen === 'hall') await t.key('f');
}

async function openBranchMenu(t: PageDriver): Promise<void> {
  await createBranchedRun(t);
  const buttons = t.page.getByRole('list', { name: 'Branches' }).getByRole('button', { name: /^Actions for/ });
  await buttons.first().click();
}

const jsonFile = (name: string, text: string): { name: string; mimeType: string; buffer: Buffer } => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(text),
});

export const STORAGE_SCREENSHOTS: ScreenshotSetups = {
  'time-past': seekIntoPast,
  'time-branches': createBranchedRun,
  'time-rename': async (t) => {
    await openBranchMenu(t);
    await t.page.getByRole('menuitem', { name: 'Rename' }).click();
    await expect(t.page.getByRole('textbox', { name: /^New name of the branch/ })).toBeVisible();
  },
  'time-branch-menu': async (t) => {
    await openBranchMenu(t);
    await expect(t.page.getByRole('menu')).toBeVisible();
  },
  'time-zoomed': async (t) => {
    await t.world('leader-dies');
    await t.until('acknowledged 30');
    await t.page.locator('.timeline').hover();
    for (let n = 0; n < 3; n++)
      await t.page
        .getByRole('button', { name: /zoom in|closer/i })
        .first()
        .press('Enter');
  },
  'notes-bookmark': addSampleBookmarks,
  'notes-drawer': async (t) => {
    await addSampleBookmarks(t);
    const drawer = await t.drawer(9);
    await drawer.getByLabel('Author').fill('Ada');
    await drawer.getByRole('textbox', { name: 'Notes' }).fill('For the second hour.\nAsk first, then go on.');
  },
  'notice-forked': async (t) => {
    await seekIntoPast(t);
    await t.act({ kind: 'crash', node: 4 });
    await expect(t.lab.notice('New branch created')).toBeVisible();
  },
  'notice-several': async (t) => {
    await t.world('calm');
    await t.key('s');
    await expect(t.lab.notice(/^Saved as/)).toBeVisible();
    await t.key('d', 'k', 'Control+z');
    await expect(t.lab.notice('Nothing to undo')).toBeVisible();
  },
  'notice-not-opened': async (t) => {
    await t.open();
    await t.page.setInputFiles('input[type=file]', jsonFile('run.synod.json', '{"format":"something-else","version":1}\n'));
    await expect(t.lab.notice(/was not opened/)).toBeVisible();
  },
  'notice-link-copied': async (t) => {
    await t.context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await t.open();
    await t.key('Shift+L');
    await expect(t.lab.notice('Link copied')).toBeVisible();
  },
  'notice-power': async (t) => {
    await t.world('leader-dies');
    await t.until('acknowledged 9');
    await t.lab.command('Power failure');
    await expect(t.lab.notice('The power failed')).toBeVisible();
    await t.key('Escape');
  },
  'notice-rebuilt': wipeIndexedDb,
  'notice-memory': openWithoutIndexedDb,
  'notice-read-only': openSecondTab,
  'drop-zone': async (t) => {
    await t.open();
    await t.page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['{}'], 'run.synod.json'));
      for (const kind of ['dragenter', 'dragover'])
        document.body.dispatchEvent(new DragEvent(kind, { bubbles: true, cancelable: true, dataTransfer }));
    });
    await expect(t.page.getByTestId('drop-zone')).toBeVisible();
  },
  'alone-page': (t) => openStandalonePage(t, false),
  'alone-embed': (t) => openStandalonePage(t, true),
  'embed-served': async (t) => {
    await t.open('#embed');
    await t.until('filling');
  },
};
