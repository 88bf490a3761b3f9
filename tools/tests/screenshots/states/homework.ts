// Screenshot states for creating, solving and grading assignments.
import { expect, type Locator } from '@playwright/test';
import { dropFiles } from '../../../../e2e/support/drop-files.ts';
import { listBuiltInLessons } from '../../../../src/addons/classroom/lessons/model/index.ts';
import { BUILT_IN_ASSIGNMENTS } from '../../../../src/addons/classroom/homework/model/assignments.ts';
import { writeAnswersFile } from '../../../../src/addons/classroom/lessons/state/answers.ts';
import { makeTestSubmission } from '../../../../src/addons/classroom/homework/job/submission-testing.ts';
import { readGradingAssignment } from '../../../../src/addons/classroom/homework/job/load-assignment.ts';
import type { ScreenshotSetups, PageDriver } from '../page-driver.ts';

const SAMPLE_ASSIGNMENT = BUILT_IN_ASSIGNMENTS.find((a) => a.id === 'cut-off-leader')!;
const ASSIGNMENT = readGradingAssignment('ready', SAMPLE_ASSIGNMENT.text, (file) => file);
const FIRST_GOAL = 'timeout n3\nrun until leader n3\ncommand y=9 to n3\nrun 100ms';
const SOLUTION = `${FIRST_GOAL}\nheal\nrun 300ms`;
const ANSWER = 'The command is never chosen in slot 2. The old leader steps down when it sees the higher ballot.';

const STUDENTS: readonly (readonly [author: string, student: string, lines: string, answer: string])[] = [
  ['Ada Lovelace', 'ada', SOLUTION, ANSWER],
  ['Barbara Liskov', 'barbara', SOLUTION, 'Its votes are replaced, because two votes are not a quorum.'],
  ['Cem Kaya', 'ada', SOLUTION, ANSWER],
  ['Dana Öz', 'dana', FIRST_GOAL, 'It is lost.'],
  ['Emre Yıldız', 'emre', '', ''],
];

const GRADEBOOK = `Student,ID,SIS Login ID,Section,Quiz (7),${SAMPLE_ASSIGNMENT.title} (8)
    Points Possible,,,,5.00,10.00
"Lovelace, Ada",1,ada,A,4.00,
"Liskov, Barbara",2,barbara,A,5.00,
"Kaya, Cem",3,cem,A,,
"Öz, Dana",4,dana,A,,EX
"Hopper, Grace",5,grace,A,,
`;

async function openAssignment(t: PageDriver): Promise<void> {
  await t.open();
  await dropFiles(t.page, [['assignment.txt', SAMPLE_ASSIGNMENT.text]]);
  await expect(t.page.getByLabel('Student ID')).toBeVisible();
}

async function startAssignment(t: PageDriver): Promise<void> {
  await openAssignment(t);
  await t.page.getByLabel('Student ID').fill('ada');
  await t.page.getByRole('button', { name: 'Start my variant' }).click();
  await t.page.getByRole('button', { name: /^Show hint/ }).click();
}

async function gradeSampleClass(t: PageDriver): Promise<Locator> {
  await t.open();
  const files = STUDENTS.map(([author, student, lines, answer], i) => {
    const name = `${author}_${4711 + i}_assignsubmission_file_${author}.synod.json`;
    return [name, makeTestSubmission(ASSIGNMENT, lines, { author, answer, student })] as const;
  });
  const lesson = listBuiltInLessons().find((l) => l.stops.some((s) => s.question !== null))!;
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
  await dropFiles(t.page, [
    ['assignment.txt', SAMPLE_ASSIGNMENT.text],
    ...files,
    ['notes.pdf', '%PDF-1.7'],
    ...answers,
    ['Grades.csv', GRADEBOOK],
  ]);
  const dialog = t.page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(dialog.getByText('reached every goal')).toBeVisible();
  await expect(dialog.getByRole('progressbar')).toHaveCount(0);
  await dialog.getByRole('radio', { name: /^Submissions/ }).click();
  return dialog;
}

/** Opens the editor for an assignment whose nodes can be renamed, with or without a solution in the run. */
async function editTableAssignment(t: PageDriver, isSolved: boolean): Promise<Locator> {
  await t.open();
  const table = 'cluster 3 exact election=lazy\nholds n1 promised 1.n1, voted 1 1.n1 x=4\nholds n2 promised 1.n1';
  await dropFiles(t.page, [['table.txt', `title Replace n1\ngoal leader n3 and crashed n1\nvariants on\nfrom below\n${table}\n`]]);
  await t.page.getByRole('button', { name: 'Practice without an ID' }).click();
  if (isSolved) {
    await t.act({ kind: 'crash', node: 1 }, { kind: 'campaign', node: 3 });
    await t.until('leader n3');
    await t.page.getByRole('button', { name: 'Back to the start of the assignment' }).click();
  }
  await t.lab.choose('Teach', 'Make an assignment');
  await t.page.getByRole('button', { name: 'Make new variants' }).click();
  return t.page.getByRole('dialog');
}

export const HOMEWORK_SCREENSHOTS: ScreenshotSetups = {
  'dialog-assign': async (t) => {
    await t.world('leader-dies');
    await t.lab.choose('Teach', 'Make an assignment');
    const dialog = t.page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Command' }).fill('x=4');
    await dialog.getByRole('button', { name: 'Add', exact: true }).click();
    await expect(dialog.getByText('Trying blind strategies')).toHaveCount(0);
  },
  'dialog-assign-unsolved': async (t) => {
    await expect((await editTableAssignment(t, false)).getByText('come back to the draft')).toBeVisible();
  },
  'dialog-assign-solved': async (t) => {
    await expect((await editTableAssignment(t, true)).getByText('arrangements of the nodes')).toBeVisible({ timeout: 60_000 });
  },
  'dialog-assign-options': async (t) => {
    const dialog = await editTableAssignment(t, false);
    await expect(dialog.getByText('come back to the draft')).toBeVisible();
    await dialog.getByText('More options', { exact: true }).click();
    await dialog.getByRole('switch', { name: 'Warm-up' }).scrollIntoViewIfNeeded();
  },
  'assignment-student-id': openAssignment,
  'assignment-begun': startAssignment,
  'assignment-solved': async (t) => {
    await t.open();
    await dropFiles(t.page, [['ada.synod.json', makeTestSubmission(ASSIGNMENT, SOLUTION, { student: 'ada' })]]);
    await expect(t.page.locator('.assignment-goal[data-reached]')).toHaveCount(2);
  },
  'dialog-grades-empty': async (t) => {
    await t.open();
    await t.lab.choose('Teach', 'Grade submissions');
    await expect(t.page.getByRole('dialog')).toBeVisible();
  },
  'dialog-grades': async (t) => void (await gradeSampleClass(t)),
  'dialog-grades-marks': async (t) => (await gradeSampleClass(t)).getByRole('radio', { name: /Written answers/ }).click(),
  'dialog-grades-gradebook': async (t) => (await gradeSampleClass(t)).getByRole('radio', { name: 'Gradebook' }).click(),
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
