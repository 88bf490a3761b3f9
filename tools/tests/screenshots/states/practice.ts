// Screenshot states for the practice exercises, generated exams and class handouts.
import { expect, type Locator } from '@playwright/test';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';

async function openExercise(t: PageDriver, fragment: string, steps = 0): Promise<Locator> {
  await t.open(`#${fragment}`);
  const dialog = t.page.getByRole('dialog');
  for (let i = 0; i < steps; i++) {
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
    await dialog.getByRole('button', { name: /^(Next|Finish)$/ }).click();
  }
  await expect(dialog).toBeVisible();
  return dialog;
}

export const PRACTICE_SCREENSHOTS: ScreenshotSetups = {
  'practice-begin': async (t) => {
    await t.open();
    await t.dialog('Shift+N');
  },
  'practice-acceptor': async (t) => {
    await openExercise(t, 'practise=acceptor&seed=7&edition=2', 3);
  },
  'practice-wrong': async (t) => {
    await openExercise(t, 'practise=acceptor&seed=7&edition=2');
    for (const key of ['2', '1', '1', 'Enter']) await t.page.keyboard.press(key);
  },
  'practice-follower': async (t) => {
    await openExercise(t, 'practise=follower&seed=7&edition=2', 5);
  },
  'practice-leader': async (t) => {
    const dialog = await openExercise(t, 'practise=leader&seed=7&edition=2', 1);
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
  },
  'practice-finish': async (t) => {
    await openExercise(t, 'practise=node&seed=7&edition=2', 8);
  },
  'practice-question': async (t) => {
    const dialog = await openExercise(t, 'question=raft:elected:hard&seed=7&edition=3');
    await expect(dialog.getByRole('table')).toBeVisible();
  },
  'practice-question-solution': async (t) => {
    const dialog = await openExercise(t, 'question=multi-paxos:chosen:hard&seed=7&edition=3');
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
  },
  'practice-exam': async (t) => {
    await t.open();
    await t.lab.choose('Teach', 'Exams and handouts');
    await t.page.getByRole('radio', { name: 'Generated exam' }).click();
    // The seed is random by default.
    await t.page.getByText('Repeat an earlier exam').click();
    await t.page.getByRole('radio', { name: '3', exact: true }).click();
    await t.page.getByLabel('Seed', { exact: true }).fill('7');
    await t.page.keyboard.press('Enter');
    await t.page.getByText('Repeat an earlier exam').click();
    await t.page.getByRole('radio', { name: 'Generated exam' }).scrollIntoViewIfNeeded();
    await expect(t.page.getByRole('dialog').getByRole('table')).toHaveCount(5);
  },
  'practice-handouts': async (t) => {
    await t.open();
    await t.lab.choose('Teach', 'Exams and handouts');
    await t.page.getByRole('radio', { name: 'Lesson handouts' }).click();
  },
};
