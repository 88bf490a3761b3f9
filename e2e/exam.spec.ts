// Generated questions as practice for students. guides/exams.spec.ts covers exams.
import { generatePracticeQuestion } from '../src/features/exam/model/generate-question.ts';
import { describeWrongOption } from '../src/features/exam/model/question.ts';
import { expect, test } from './lab.ts';

test('a student answers a linked question, gets feedback, plays a run and continues', async ({ lab, page }) => {
  const { options, correctIndex } = generatePracticeQuestion({ protocol: 'multi-paxos', topic: 'proposed', difficulty: 'medium' }, 7);
  const wrongIndex = (correctIndex + 1) % 4;
  await lab.open('#question=multi-paxos:proposed:medium&seed=7');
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
  await expect(page).toHaveURL(/#question=multi-paxos:proposed:medium&seed=\d+&edition=2$/);
});
