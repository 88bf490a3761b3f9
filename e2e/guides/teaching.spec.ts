import '../../src/protocols/register/all.ts';
import type { Locator } from '@playwright/test';
import { parseLesson } from '../../src/addons/classroom/lessons/model/parse-lesson.ts';
import { dropFiles } from '../support/drop-files.ts';
import { answerLessonStop, waitForFirstLessonStop } from '../support/lesson-steps.ts';
import { expect, test } from '../support/new-user.ts';

/** Replaces text in the field and leaves the cursor after it, as typing would. */
async function replaceText(field: Locator, from: string, to: string): Promise<void> {
  const text = await field.inputValue();
  expect(text).toContain(from);
  await field.fill(text.replace(from, to));
  await field.evaluate((f: HTMLTextAreaElement, at) => f.setSelectionRange(at, at), text.indexOf(from) + to.length);
}

test('a teacher writes, saves and shares a lesson, and a student completes it', { tag: '@ci' }, async ({ lab, page, openInNewProfile }) => {
  await lab.open();
  const drawer = await lab.openDrawer('Write a lesson');
  await drawer.getByRole('button', { name: 'Start from an example' }).click();
  const field = drawer.getByRole('textbox', { name: 'Lesson source' });
  const player = page.locator('[data-part="lesson"]');
  await expect(player.getByRole('heading', { name: 'Three nodes, one leader' })).toBeVisible();
  await expect(drawer).toContainText('No errors. 2 steps');

  await test.step('the preview follows the cursor, even when it moves without a key press', async () => {
    await field.press('ControlOrMeta+End');
    await expect(player).toContainText('step 2 of 2');
    await field.evaluate((f: HTMLTextAreaElement) => f.setSelectionRange(0, 0));
    await expect(player).toContainText('step 1 of 2');
  });

  await test.step('edits appear immediately, and each mistake shows its line', async () => {
    await replaceText(field, '## Three nodes, one leader', '## Three copies of one log');
    await expect(player.getByRole('heading', { name: 'Three copies of one log' })).toBeVisible();
    await replaceText(field, 'run until leader n1', 'run untl leader n1');
    const mistakes = drawer.getByRole('region', { name: 'Errors' });
    await expect(mistakes).toContainText('Line 13. Found “untl”');
    await mistakes.getByRole('button').click();
    await expect(field).toBeFocused();
    await replaceText(field, 'run untl leader n1', 'run until leader n1');
    await expect(mistakes).toHaveCount(0);
  });

  await test.step("the cluster reruns when the stop's scenario changes", async () => {
    await replaceText(field, 'command x=1\nrun until acknowledged x=1', 'command y=7\nrun until acknowledged y=7');
    await expect.poll(async () => (await lab.frame()).log.truth[0]?.text).toBe('y=7');
    await replaceText(field, 'run until acknowledged y=7', 'run until acknowledged z=9 within 1s');
    await expect(drawer.getByRole('region', { name: 'Errors' })).toContainText('Line 15. “acknowledged z=9” did not come within 1s');
    await replaceText(field, 'run until acknowledged z=9 within 1s', 'run until acknowledged y=7');
    await expect(drawer).toContainText('No errors.');
  });

  const { name, text } = await lab.download(() => drawer.getByRole('button', { name: 'Save as a file' }).click());
  expect(name).toBe('my-lesson.md');
  const { lesson, errors } = parseLesson(text);
  expect([errors, lesson!.stops[0]!.title]).toEqual([[], 'Three copies of one log']);

  const student = await openInNewProfile(await lab.copyLink(drawer.getByRole('button', { name: 'Copy a link' })));
  const studentPlayer = await waitForFirstLessonStop(student, lesson!);

  await test.step('the student completes the linked lesson', async () => {
    // The ID that the page gives the lesson determines the order of the options.
    const id = await student.page.evaluate(() => JSON.parse(localStorage.getItem('synod.choices')!).state.lesson as string);
    for (const i of lesson!.stops.keys()) await answerLessonStop(studentPlayer, { ...lesson!, id }, i, true);
    await expect(studentPlayer).toContainText('You answered 2 of 2 correctly.');
  });

  await test.step('the saved file opens the same lesson, with the student’s answers', async () => {
    await studentPlayer.getByRole('button', { name: 'Leave the lesson' }).click();
    await dropFiles(student.page, [[name, text]]);
    await expect(studentPlayer).toContainText('You answered 2 of 2 correctly.');
  });
});
