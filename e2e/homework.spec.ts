// The full homework workflow: a teacher creates an assignment, three students submit (one correct, one wrong, one copied), and a learning
// platform's ZIP is graded in the app and by the CLI.
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, Download, Locator, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { dropFiles } from './drop-files.ts';
import { expect, LabPage, test, watchErrors } from './lab.ts';

const QUESTION = 'Fill the gap, and bring n5 back. What did the new leader propose in slot 8?';
const ANSWER = 'A no-op, since nobody in its quorum had voted in slot 8.';
const SECRET = 'The solution is a no-op.';

const clickAndDownload = async (page: Page, button: Locator): Promise<Download> =>
  (await Promise.all([page.waitForEvent('download'), button.click()]))[0];
const textOf = async (file: Download): Promise<string> => readFile(await file.path(), 'utf8');

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

interface SharedAssignment {
  readonly text: string;
  readonly link: string;
}

/** Creates an assignment from the current state, with a question, a preset goal and a custom goal. */
async function createAssignment(lab: LabPage): Promise<SharedAssignment> {
  const { page } = lab;
  await lab.openDrawer('Lessons');
  await page.getByRole('radio', { name: 'Assignments' }).click();
  await lab.drawer('Assignments').getByRole('button', { name: 'Make an assignment' }).click();
  const dialog = page.getByRole('dialog', { name: 'Make an assignment' });
  await dialog.getByLabel('Title').fill('Mend the gap');
  await dialog.getByLabel('Question').fill(QUESTION);
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'A slot is filled with a no-op' }).click();
  await dialog.getByLabel('Slot').fill('8');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'Custom condition' }).click();
  await dialog.getByLabel('Condition').fill('applied nine');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('expected a slot');
  await dialog.getByLabel('Condition').fill('up n5 and applied 9 everywhere');
  await page.keyboard.press('Enter');
  await expect(dialog.getByText('Slot 8 is filled with a no-op')).toBeVisible();
  const text = await textOf(await clickAndDownload(page, dialog.getByRole('button', { name: 'Save as a file' })));
  await dialog.getByRole('button', { name: 'Copy a link' }).click();
  // The dialog covers the "link is copied" notice, so check the ARIA live region instead.
  await expect(page.getByRole('log')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return { text, link };
}

interface Student {
  readonly name: string;
  readonly answer: string;
  readonly begin: (lab: LabPage) => Promise<void>;
  readonly solve: (lab: LabPage) => Promise<void>;
}

/** Solves the assignment in a new browser profile and returns the text of the submission. */
async function submitAsStudent(browser: Browser, { name, answer, begin, solve }: Student): Promise<string> {
  const profile = await browser.newContext({ acceptDownloads: true });
  try {
    const lab = new LabPage(await profile.newPage());
    const errors = watchErrors(lab.page);
    await begin(lab);
    const sheet = lab.page.getByRole('region', { name: 'Mend the gap' });
    await expect(sheet.getByText(QUESTION)).toBeVisible();
    await expect(sheet.locator('.task-goal[data-reached]')).toHaveCount(0);
    await solve(lab);
    await sheet.getByLabel('Your answer').fill(answer);
    await sheet.getByRole('button', { name: 'Save submission' }).click();
    await expect(sheet.getByRole('alert')).toContainText('Enter your name');
    await sheet.getByLabel('Your name').fill(name);
    const file = await clickAndDownload(lab.page, sheet.getByRole('button', { name: 'Save submission' }));
    expect(file.suggestedFilename()).toBe(`${name} - Mend the gap.synod.json`);
    expect(errors).toEqual([]);
    return await textOf(file);
  } finally {
    await profile.close();
  }
}

const reachedGoals = (lab: LabPage): Locator => lab.page.locator('.task-goal[data-reached]');

async function solveFully(lab: LabPage): Promise<void> {
  await lab.until('no-op 8');
  await expect(reachedGoals(lab)).toHaveCount(1);
  await lab.page.evaluate(() => window.synod.input({ kind: 'restart', node: 5 }));
  await lab.until('applied 9 everywhere');
  await expect(reachedGoals(lab)).toHaveCount(2);
}

async function solvePartly(lab: LabPage): Promise<void> {
  await lab.until('no-op 8');
  await expect(reachedGoals(lab)).toHaveCount(1);
}

interface Grades {
  readonly grades: readonly {
    readonly student: string;
    readonly verdict: string;
    readonly goals: readonly { readonly event: number | null }[];
  }[];
}

/** Grades the same files with `synod grade`. */
async function gradeWithCli(assignment: string, zip: Uint8Array): Promise<Grades> {
  const folder = await mkdtemp(join(tmpdir(), 'synod-homework-'));
  try {
    await writeFile(join(folder, 'assignment.synod.json'), assignment);
    await writeFile(join(folder, 'all.zip'), zip);
    const root = fileURLToPath(new URL('../', import.meta.url));
    const args = [
      'node_modules/tsx/dist/cli.mjs',
      'tools/synod.ts',
      'grade',
      join(folder, 'assignment.synod.json'),
      join(folder, 'all.zip'),
      '--json',
    ];
    return await new Promise((resolve, reject) => {
      execFile(process.execPath, args, { cwd: root, maxBuffer: 1 << 24 }, (_, out, err) =>
        out === '' ? reject(new Error(err)) : resolve(JSON.parse(out) as Grades),
      );
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}

test('an assignment is made, solved by three students, and graded from a ZIP', { tag: '@soak' }, async ({ lab, page, browser }) => {
  await lab.openPaused();
  const { event } = await lab.digest();
  await lab.until('no-op 8'); // Run past the assignment's starting point, to check that the assignment does not reveal later events.
  await page.evaluate((to) => window.synod.seek(to), event);
  await lab.waitForFrame();
  const runDrawer = await lab.openDrawer('Notes and bookmarks');
  await runDrawer.getByRole('textbox', { name: 'Notes' }).fill(SECRET);
  await runDrawer.getByRole('textbox', { name: 'Notes' }).blur();
  await expect.poll(async () => (await lab.run()).notes).toBe(SECRET);
  const { text: assignment, link } = await createAssignment(lab);
  expect(assignment).not.toContain(SECRET);
  expect(assignment).toContain(`"tip":${event}`);

  const drop = async (studentLab: LabPage): Promise<void> => {
    await studentLab.openPaused();
    await dropFiles(studentLab.page, [['mend-the-gap.synod.json', assignment]]);
  };
  const follow = (studentLab: LabPage): Promise<void> => studentLab.open(link);
  const ada = await submitAsStudent(browser, { name: 'Ada Lovelace', answer: ANSWER, begin: drop, solve: solveFully });
  const ben = await submitAsStudent(browser, {
    name: 'Ben Müller',
    answer: 'The command of the old leader.',
    begin: follow,
    solve: solvePartly,
  });
  const zip = zipSync({
    'Ada Lovelace_101_assignsubmission_file_/Ada Lovelace - Mend the gap.synod.json': strToU8(ada),
    'Ben Müller_102_assignsubmission_file_/Ben Müller - Mend the gap.synod.json': strToU8(ben),
    'Cem Kaya_103_assignsubmission_file_/homework.synod.json': strToU8(ada.replace('"author":"Ada Lovelace"', '"author":"Cem Kaya"')),
  });

  await dropFiles(page, [['CS-Mend the gap-4711.zip', zip]]);
  const table = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(table.getByText('2 reached every goal, 1 did not')).toBeVisible();
  const row = (name: string): Locator => table.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });
  await expect(row('Ben Müller').locator('[data-reached=false]')).toHaveCount(1);
  await expect(row('Cem Kaya')).toContainText('Same run as Ada Lovelace');
  await expect(row('Cem Kaya')).toContainText('Same answer as Ada Lovelace');
  await expect(row('Ben Müller')).not.toContainText('Same');

  // Clicking a cell of the grade table opens the student's run at the event where that goal was decided.
  await row('Ada Lovelace')
    .getByRole('button', { name: /no-op: reached/ })
    .click();
  await expect(table).toHaveCount(0);
  const sheet = page.getByRole('region', { name: 'Mend the gap' });
  await expect(sheet.getByLabel('Student’s answer')).toHaveValue(ANSWER);
  const { grades } = await gradeWithCli(assignment, zip);
  await expect.poll(async () => (await lab.digest()).event).toBe(grades[0]!.goals[0]!.event! + 1);
  await sheet.getByRole('button', { name: 'Back to grades' }).click();
  await table.getByRole('radio', { name: /Written answers/ }).click();
  await expect(table.getByText('The command of the old leader.')).toBeVisible();

  const csv = await textOf(await clickAndDownload(page, table.getByRole('button', { name: 'Save as CSV', exact: true })));
  expect(csv.startsWith('\uFEFFstudent,')).toBe(true);
  expect(csv).toContain('Ben Müller');
  expect(grades.map((g) => [g.student, g.verdict])).toEqual([
    ['Ada Lovelace', 'passed'],
    ['Ben Müller', 'failed'],
    ['Cem Kaya', 'passed'],
  ]);
});

test('a class ZIP is graded, and a student who sent a PDF is listed', { tag: '@smoke' }, async ({ lab, page }) => {
  await lab.openPaused();
  const zip = await readFile(new URL('../src/cli/testdata/grading/moodle-docx-first-stored.zip', import.meta.url));
  await dropFiles(page, [['Homework 1.zip', zip]]);
  const table = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(table.getByText('3 submissions: 1 reached every goal, 1 did not, 1 cannot be graded.')).toBeVisible();
  await expect(table.getByRole('row', { name: 'Cy Probe' })).toContainText('shot.pdf is a PDF');
});
