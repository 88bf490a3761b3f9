// A run's title, notes and bookmarks survive a reload and are saved with its file.
import { readFile } from 'node:fs/promises';
import { inflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { makeMarkedSubmission, WORK_MARKERS } from '../../src/addons/classroom/homework/job/marked-submission-testing.ts';
import '../../src/protocols/register/all.ts';
import { findMarkers, LESSON_MARKERS, makeMarkedLecture, MARKED_LESSON, RUN_MARKERS } from '../../src/runtime/traces/marker-testing.ts';
import { dropFiles } from '../support/drop-files.ts';
import { HEALTHY_SCENARIO, expect, LabPage, test, watchErrors } from '../support/lab.ts';
import { addBookmark } from '../support/sample-lecture.ts';

const card = (page: Page) => page.getByRole('region', { name: 'Lecture step', exact: true });
const titles = async (lab: LabPage): Promise<string[]> => (await lab.run()).bookmarks.map((b) => b.title);

/** Creates a run with notes and two bookmarks, and leaves the playhead at the second. */
async function annotateRun(lab: LabPage): Promise<void> {
  const { page } = lab;
  await lab.world(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Lecture and notes');
  await expect(drawer.getByText('The lecture has all these steps.')).toBeVisible();
  await drawer.getByLabel('Author').fill('Ada');
  await drawer.getByRole('textbox', { name: 'Notes' }).fill('For the second hour.\nAsk first.');
  await expect.poll(async () => (await lab.run()).notes).toBe('For the second hour.\nAsk first.');
  await drawer.getByRole('textbox', { name: 'Notes' }).blur();
  await addBookmark(page, { title: 'Two answers', notes: 'What did they cost?' });
  await lab.until('acknowledged 6');
  await addBookmark(page, { title: 'Six <b>answers</b>', notes: '' });
  await expect.poll(() => titles(lab)).toEqual(['Two answers', 'Six <b>answers</b>']);
}

test('bookmarks can be named, navigated, edited, removed and restored, and survive a reload', async ({ lab, page }) => {
  await lab.openPaused();
  await annotateRun(lab);
  await expect(card(page)).toContainText('Six <b>answers</b>');
  await page.locator('body').press('Shift+J');
  await expect(card(page)).toContainText('What did they cost?');
  await page.reload();
  await lab.ready();
  expect([(await lab.run()).author, await titles(lab)]).toEqual(['Ada', ['Two answers', 'Six <b>answers</b>']]);
  const list = page.getByRole('list', { name: 'Steps of the lecture' });
  await list.getByRole('button', { name: /^Two answers/ }).click();
  await expect(page.getByRole('textbox', { name: 'Private note' })).toHaveValue('What did they cost?');
  await page.getByRole('region', { name: 'Edit this step' }).getByLabel('Caption').fill('Two are done');
  await page.keyboard.press('Enter');
  await expect(card(page)).toContainText('Two are done');
  await lab.button('Edit this lecture step').click();
  await lab.button('Remove from the lecture').click();
  await lab.button('Done').click();
  await expect.poll(() => titles(lab)).toEqual(['Six <b>answers</b>']);
  await lab.notice('The lecture step was removed').getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => titles(lab)).toEqual(['Two are done', 'Six <b>answers</b>']);
  await page.locator('body').press('j');
  await expect(card(page)).toContainText('Six <b>answers</b>');
});

test('the author and bookmarks are saved in the file and appear when it is opened', async ({ lab, page, browser }) => {
  await lab.openPaused();
  await annotateRun(lab);
  const downloading = page.waitForEvent('download');
  await lab.share('Save as a file', 'Teacher copy');
  const text = await readFile(await (await downloading).path(), 'utf8');

  const student = new LabPage(await browser.newPage({ viewport: { width: 390, height: 844 } }));
  const errors = watchErrors(student.page);
  await student.openPaused();
  const choosing = student.page.waitForEvent('filechooser');
  await student.page.locator('body').press('o');
  await (await choosing).setFiles({ name: 'run.synod.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await expect.poll(async () => (await student.run()).author).toBe('Ada');
  expect(await titles(student)).toEqual(['Two answers', 'Six <b>answers</b>']);
  await student.page.locator('body').press('j');
  await expect(card(student.page)).toContainText('What did they cost?');
  expect((await student.digest()).event).toBe((await student.run()).bookmarks[0]!.event);
  expect(errors).toEqual([]);
  await student.page.close();
});

test('a link and a standalone page have private notes only in the teacher’s copy', { tag: '@ci' }, async ({ lab, page, context }) => {
  const NOTES = 'What did they cost?';
  const linkedTrace = async (): Promise<string> => {
    const link = await page.evaluate(() => navigator.clipboard.readText());
    return inflateRawSync(Buffer.from(/#trace=([\w-]+)/.exec(link)![1]!, 'base64url')).toString();
  };
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.openPaused();
  await annotateRun(lab);
  await lab.share('Copy a link', 'Student copy');
  await expect(lab.notice('Link copied')).toContainText('The student copy leaves out your private notes.');
  expect(await linkedTrace()).toContain('Two answers');
  expect(await linkedTrace()).not.toContain(NOTES);
  await lab.share('Copy a link', 'Teacher copy');
  await expect.poll(linkedTrace).toContain(NOTES);
  expect(await page.evaluate(() => window.synod.standAlone())).not.toContain(NOTES);
  expect(await page.evaluate(() => window.synod.standAlone({ teacherCopy: true }))).toContain(NOTES);
});

test('a backup keeps every private field', async ({ lab, page }) => {
  await lab.openPaused();
  await dropFiles(page, [['lecture.synod.json', makeMarkedLecture()]]);
  await expect.poll(async () => (await lab.run()).title).toBe('Lecture');
  await dropFiles(page, [['work.synod.json', makeMarkedSubmission()]]);
  await expect.poll(async () => (await lab.run()).title).toBe('Elect n3');
  await dropFiles(page, [['quorums.md', MARKED_LESSON]]);
  await expect(lab.lessonHeading('One leader')).toBeVisible();
  await lab.openDrawer('My runs');
  const { bytes } = await lab.download(() => lab.button('Back up everything').click());
  expect(findMarkers(bytes)).toEqual([...new Set([...RUN_MARKERS, ...WORK_MARKERS, ...LESSON_MARKERS])].sort());
});
