// The user's work survives a second tab, a closed tab, dropped files and a move to another browser.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { getBuiltInLesson } from '../../src/addons/classroom/lessons/model/built-in-lessons.ts';
import { dropFiles } from '../support/drop-files.ts';
import { HEALTHY_SCENARIO, expect, LabPage, test } from '../support/lab.ts';
import { beginLesson, answerLessonStop } from '../support/lesson-steps.ts';

/** The lesson has a deliberate mistake, so that it opens in the editor. */
const lessonText = (body: string): string => `# Quorums\n\n## One\n\n${body}\n\n\`\`\`\ncluster 3\nrun until leder\n\`\`\`\n`;
const editorOf = ({ page }: LabPage): Locator => page.getByRole('textbox', { name: 'Lesson source' });

test('a lesson and notes survive dropped files and a closed tab, and move to another browser', async ({ lab, page, context, browser }) => {
  await lab.openPaused();
  const prompt = page.getByRole('dialog', { name: 'Update “Quorums”?' });
  for (const body of ['First', 'Corrected']) {
    await dropFiles(page, [['quorums.md', lessonText(body)]]);
    if (body === 'Corrected') await prompt.getByRole('button', { name: 'Update' }).click();
    await expect(editorOf(lab)).toHaveValue(lessonText(body));
  }
  await editorOf(lab).fill(lessonText('Edited'));
  await dropFiles(page, [['quorums.md', lessonText('Third')]]);
  await expect(prompt).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(editorOf(lab)).toHaveValue(lessonText('Edited'));

  const second = new LabPage(await context.newPage());
  await second.page.goto('');
  await editorOf(second).fill(lessonText('Last words'));
  await second.page.close({ runBeforeUnload: true });
  await expect(editorOf(lab)).toHaveValue(lessonText('Last words'));

  await (await lab.openDrawer('Lecture and notes')).getByRole('textbox', { name: 'Notes' }).pressSequentially('Exam');
  await page.reload();
  await lab.ready();
  await expect.poll(async () => (await lab.run()).notes).toBe('Exam');

  const downloading = page.waitForEvent('download');
  await (await lab.openDrawer('My runs')).getByRole('button', { name: 'Back up everything' }).click();
  const backup = await readFile(await (await downloading).path());
  const elsewhere = new LabPage(await browser.newPage());
  await elsewhere.openPaused();
  await dropFiles(elsewhere.page, [['backup.json', backup]]);
  await expect(elsewhere.notice('The backup was restored')).toContainText('Added 1 run and 1 lesson');
  await (await elsewhere.openDrawer('My runs')).getByRole('button', { name: 'Modified, kept' }).click();
  await expect.poll(async () => (await elsewhere.run()).notes).toBe('Exam');
  expect(await elsewhere.digest()).toEqual(await lab.digest());
  await elsewhere.page.close();
});

test('restarting a lesson keeps a run with notes, and clearing the answers can be undone', async ({ lab }) => {
  const lesson = getBuiltInLesson('one-log');
  const player = await beginLesson(lab, lesson);
  await answerLessonStop(player, lesson, 0, true);
  await expect(player).toContainText('step 2 of');
  await (await lab.openDrawer('Lecture and notes')).getByRole('textbox', { name: 'Notes' }).fill('Ask about this');
  await expect.poll(async () => (await lab.run()).notes).toBe('Ask about this');
  await (await lab.openDrawer('Learning path')).getByRole('button', { name: `Restart: ${lesson.title}` }).click();
  await lab.notice('Your answers were cleared').getByRole('button', { name: 'Undo' }).click();
  await expect(player).toContainText('step 2 of');
  await expect(player.locator('.answer').first()).toBeEnabled();
  await expect((await lab.openDrawer('My runs')).getByRole('listitem').filter({ hasText: lesson.title })).toHaveCount(2);
});

test('a backup that was played further extends the open run', { tag: '@ci' }, async ({ lab, browser }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('My runs');
  const backUp = async (): Promise<string> =>
    (await lab.download(() => drawer.getByRole('button', { name: 'Back up everything' }).click())).text;
  const early = await backUp();
  await lab.until('acknowledged 8');
  const [late, { title, tipEvent }] = [await backUp(), await lab.run()];
  const elsewhere = new LabPage(await browser.newPage());
  await elsewhere.openPaused();
  await dropFiles(elsewhere.page, [['early.json', early]]);
  await (await elsewhere.openDrawer('My runs')).locator('.run-open', { hasText: title }).click();
  await expect.poll(async () => (await elsewhere.run()).title).toBe(title);
  await dropFiles(elsewhere.page, [['late.json', late]]);
  await expect(elsewhere.notice('The backup was restored')).toContainText('Updated 1 run.');
  expect(await elsewhere.run()).toMatchObject({ title, tipEvent, readOnly: false });
  await expect(elsewhere.page.locator('.run', { hasText: title })).toHaveCount(1);
  await elsewhere.page.close();
});
