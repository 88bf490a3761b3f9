// Screenshot states for creating, solving and grading assignments.
import { expect, type Locator } from '@playwright/test';
import { dropFiles } from '../../../e2e/drop-files.ts';
import { LESSONS } from '../../../src/features/lessons/model/index.ts';
import { BUILT_IN_ASSIGNMENTS } from '../../../src/features/homework/model/assignments.ts';
import { writeAnswersFile } from '../../../src/features/lessons/state/answers.ts';
import { makeTestSubmission } from '../../../src/features/homework/job/submission-testing.ts';
import { readGradingAssignment } from '../../../src/features/homework/job/load-assignment.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';

const SAMPLE_ASSIGNMENT = BUILT_IN_ASSIGNMENTS.find((a) => a.id === 'mend-the-gap')!;
const SOLUTION = 'run until no-op 8\nrestart n5\nrun until applied 9 everywhere';

const STUDENTS: readonly (readonly [string, string, string])[] = [
  ['Ada Lovelace', SOLUTION, 'A no-op. None of the nodes in its quorum had voted in slot 8, so no majority can have voted there.'],
  [
    'Barbara Liskov',
    SOLUTION.replace('restart n5', 'run 20ms\nrestart n5'),
    'It proposed a no-op, because its promises reported no vote for slot 8.',
  ],
  ['Cem Kaya', SOLUTION, 'A no-op. None of the nodes in its quorum had voted in slot 8, so no majority can have voted there.'],
  ['Dana Öz', 'run until no-op 8', 'The old command of n5.'],
  ['Emre Yıldız', '', ''],
];

async function startAssignment(t: PageDriver): Promise<void> {
  await t.open();
  await dropFiles(t.page, [['mend-the-gap.txt', SAMPLE_ASSIGNMENT.text]]);
  await expect(t.page.locator('.task-goal')).toHaveCount(2);
}

async function gradeSampleClass(t: PageDriver): Promise<Locator> {
  await t.open();
  const assignment = readGradingAssignment('ready', SAMPLE_ASSIGNMENT.text, (file) => file);
  const files = STUDENTS.map(([author, lines, answer], i) => {
    const name = `${author}_${4711 + i}_assignsubmission_file_${author}.synod.json`;
    return [name, makeTestSubmission(assignment, lines, { author, answer })] as const;
  });
  const lesson = LESSONS.find((l) => l.stops.some((s) => s.question !== null))!;
  const answers = STUDENTS.map(([author], i) => {
    const given = lesson.stops.flatMap(({ question }) =>
      question === null
        ? []
        : [
            {
              question: question.ask,
              options: question.options.map(({ text, right }) => ({ text, right })),
              chosen: (i * 7) % question.options.length,
            },
          ],
    );
    return [`${author}.synod-answers.json`, writeAnswersFile({ author, lesson: lesson.title, answers: given })] as const;
  });
  await dropFiles(t.page, [...files, ['notes.pdf', '%PDF-1.7'], ...answers]);
  const dialog = t.page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(dialog.getByText('reached every goal')).toBeVisible();
  await expect(dialog.getByRole('progressbar')).toHaveCount(0);
  return dialog;
}

export const HOMEWORK_SCREENSHOTS: ScreenshotSetups = {
  'drawer-assignments': async (t) => {
    await t.open();
    await t.drawer(1);
    await t.page.getByRole('radio', { name: 'Assignments' }).click();
    await expect(t.page.locator('.homework-list')).toBeVisible();
  },
  'dialog-assign': async (t) => {
    await t.world('leader-dies');
    await t.drawer(1);
    await t.page.getByRole('radio', { name: 'Assignments' }).click();
    await t.page.getByRole('button', { name: 'Make an assignment' }).click();
    const dialog = t.page.getByRole('dialog');
    await dialog.getByLabel('Command').fill('x=4');
    await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  },
  'assignment-begun': startAssignment,
  'assignment-solved': async (t) => {
    await startAssignment(t);
    await t.until('no-op 8');
    await t.act({ kind: 'restart', node: 5 });
    await t.until('applied 9 everywhere');
    await expect(t.page.locator('.task-goal[data-reached]')).toHaveCount(2);
  },
  'dialog-grades-empty': async (t) => {
    await t.open();
    await t.drawer(1);
    await t.page.getByRole('radio', { name: 'Assignments' }).click();
    await t.page.getByRole('button', { name: 'Grade submissions' }).click();
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
  'dialog-grades': async (t) => void (await gradeSampleClass(t)),
  'dialog-grades-lessons': async (t) => {
    const dialog = await gradeSampleClass(t);
    await dialog.getByRole('radio', { name: /Lesson answers/ }).click();
  },
  'hand-in-opened': async (t) => {
    const dialog = await gradeSampleClass(t);
    await dialog.getByRole('button', { name: /^Dana Öz.*not reached/ }).click();
    await expect(t.page.getByRole('button', { name: 'Back to grades' })).toBeVisible();
  },
};
