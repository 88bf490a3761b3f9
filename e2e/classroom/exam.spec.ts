// Practice questions, and questions about custom tables. guides/exams.spec.ts covers generated exams.
import '../../src/protocols/register/all.ts';
import { generatePracticeQuestion } from '../../src/addons/classroom/exam/model/generate-question.ts';
import { describeWrongOption } from '../../src/addons/classroom/exam/model/question.ts';
import { expect, reloadPage, test } from '../support/lab.ts';

test('a student answers a linked question, gets feedback, plays a run and continues', { tag: '@ci' }, async ({ lab, page }) => {
  const { options, correctIndex } = generatePracticeQuestion({ protocol: 'multi-paxos', topic: 'proposed', difficulty: 'medium' }, 7);
  const wrongIndex = (correctIndex + 1) % 4;
  await lab.open('#question=multi-paxos:proposed:medium&seed=7&edition=3');
  const dialog = page.getByRole('dialog', { name: 'Exam questions' });
  await dialog.locator('.answer').nth(wrongIndex).click();
  await dialog.getByRole('button', { name: 'Check' }).click();
  await expect(dialog.getByRole('status')).toHaveText(`Not correct. ${describeWrongOption(options[wrongIndex]!)}`);
  await expect(dialog.getByRole('group', { name: 'Question', exact: true })).toBeFocused();
  await page.keyboard.press('abcd'[correctIndex]!);
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('status')).toHaveText('Correct.');

  await dialog.getByRole('button', { name: 'Play the run' }).first().click();
  await expect(dialog).toBeHidden();
  await expect.poll(async () => (await lab.run()).title).toMatch(/^Practice question: /);
  await lab.pause();
  await lab.button('Back to the question').click();
  await expect(dialog.getByText('0 of 1 correct on the first try')).toBeVisible();
  await dialog.getByRole('button', { name: 'Next question' }).click();
  await expect(dialog.getByRole('button', { name: 'Show the answer' })).toBeEnabled();
  await expect(page).toHaveURL(/#question=multi-paxos:proposed:medium&seed=\d+&edition=3$/);
});

test('a teacher adds the current moment to an exam, edits its table, and keeps it after a reload', async ({ lab, page }) => {
  await lab.openWorld(
    'title One write\ncluster 3 exact election=lazy\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until chosen 1 on n1',
  );
  await lab.choose('Teach', 'Exams and handouts');
  const question = page.getByRole('article', { name: 'Question 6' });
  await lab.button('Add a question').click();
  await page.getByRole('menuitem', { name: 'Current moment' }).click();
  await lab.button('Add to the exam').click();
  await expect(question.getByRole('table')).toBeInViewport();
  await expect(question).toContainText('Answer: Chosen: slot 1 (x=1).');
  await expect(lab.button('Edit the table')).toBeFocused();

  await lab.button('Edit the table').click();
  await lab.button('Clear the table').click();
  await expect(lab.button('Update question 6')).toBeDisabled();
  await lab.button('Cancel').click();
  await lab.button('Edit the table').click();
  await lab.button('Examples').click();
  await page.getByRole('menuitem', { name: 'Raft: an old entry on a majority' }).click();
  await lab.button('Update question 6').click();
  await expect(question).toContainText('A Raft cluster');
  await lab.button('Close').click();
  await reloadPage(page);
  await lab.ready();
  await lab.choose('Teach', 'Exams and handouts');
  await page.getByRole('switch', { name: 'Answers' }).click();
  await expect(question).toContainText('Answer: Committed: index 1 (term 1).');
});
