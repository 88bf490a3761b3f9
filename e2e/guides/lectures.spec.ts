import { dropFiles } from '../drop-files.ts';
import { watchErrors } from '../lab.ts';
import { expect, test } from '../new-user.ts';
import { addBookmark } from '../sample-lecture.ts';

const CRASH = {
  title: 'The leader is gone',
  notes: 'Let them vote by hand.',
  ask: 'Who can lead next?',
  answers: ['Any node that a majority promises', 'Nobody'],
  why: 'A candidate needs promises from a majority.',
};
const TIMEOUT = { title: 'An election begins', notes: 'Point at the timers.' };

test('a lecture is prepared and saved, and then presented in two windows with a question', async ({ lab, page, openInNewProfile }) => {
  await lab.open('#world=failover');
  await addBookmark(page, CRASH);
  await lab.button('Reveal').click();
  await lab.nextUntil('times out');
  await addBookmark(page, TIMEOUT);
  await (await lab.openDrawer('Lecture and notes')).getByLabel('Title').fill('Lecture 5');
  await page.getByRole('switch', { name: 'Skip the other steps' }).click();
  await expect.poll(async () => (await lab.run()).lecture).toBe('bookmarks');
  await lab.choose('Share', 'Save the run as a file');
  const file = await lab.download(() => lab.chooseCopy('Teacher copy'));
  expect(file.name).toBe('lecture-5.synod.json');

  const lecturer = await openInNewProfile();
  await dropFiles(lecturer.page, [[file.name, file.bytes]]);
  await expect(lecturer.page.getByRole('region', { name: 'Bookmark', exact: true })).toContainText(CRASH.ask);
  const [projector] = await Promise.all([lecturer.page.waitForEvent('popup'), lecturer.choose('Teach', 'Present on two screens')]);
  const errors = watchErrors(projector);
  const notes = lecturer.page.getByRole('region', { name: 'Lecture', exact: true });
  const caption = projector.locator('.hall-sentence');
  const question = projector.getByRole('region', { name: 'Question' });

  await test.step('the class sees the question, and only the lecturer sees the notes', async () => {
    await expect(caption).toHaveText(CRASH.title);
    await expect(question).toContainText(CRASH.ask);
    await expect(notes).toContainText(CRASH.notes);
    await expect(notes.getByRole('region', { name: 'Next' })).toContainText(TIMEOUT.title);
    for (const hidden of [CRASH.notes, CRASH.why, TIMEOUT.title]) await expect(projector.locator('body')).not.toContainText(hidden);
  });

  await test.step('the remote reveals the answer and moves between the selected steps, in either window', async () => {
    await lecturer.page.keyboard.press('PageDown');
    await expect(question.locator('[data-verdict="right"]')).toContainText(CRASH.answers[0]!);
    await projector.keyboard.press('PageDown');
    await expect(caption).toHaveText(TIMEOUT.title);
    await projector.keyboard.press('PageUp');
    await expect(question).toContainText(CRASH.why);
  });

  await test.step('after an experiment, the lecture returns to the prepared run', async () => {
    await lecturer.button(/^Restart n/).click();
    await expect(caption).toContainText('n5 restarts');
    await notes.getByRole('button', { name: 'Skip to the next bookmark' }).click();
    await expect(caption).toHaveText(TIMEOUT.title);
    await expect(projector.locator('[data-card="5"]')).toHaveAccessibleName(/crashed/);
  });
  expect(errors).toEqual([]);
});
