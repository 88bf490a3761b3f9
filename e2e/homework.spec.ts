// The full homework workflow: a teacher shares an assignment link, four students submit (correct, partly correct, copied and unreadable),
// and the teacher marks an answer and fills in Moodle's grading worksheet.
import { readFile } from 'node:fs/promises';
import type { Browser, Download, Locator, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { dropFiles } from './drop-files.ts';
import { expect, LabPage, test, watchErrors } from './lab.ts';

const QUESTION = 'Fill the gap, and bring n5 back. What did the new leader propose in slot 8?';
const ANSWER = 'A no-op, since nobody in its quorum had voted in slot 8.';
const HINT = 'Look at the promises.';
const WORKSHEET = `Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (grade)","Feedback comments"
"Participant 101","Ada Lovelace",ada@example.edu,Submitted,,100.00,Yes,-,
"Participant 102","Ben Müller",ben@example.edu,Submitted,,100.00,Yes,-,
"Participant 103","Cem Kaya",cem@example.edu,Submitted,,100.00,Yes,-,
"Participant 104","Dana Öz",dana@example.edu,Submitted,,100.00,Yes,-,
"Participant 105","Emre Yıldız",emre@example.edu,"No submission",,100.00,Yes,-,
`;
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
  await lab.choose('Teach', 'Make an assignment');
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
  await dialog.getByLabel('Points', { exact: true }).last().fill('2');
  await dialog.getByLabel('Points for the written answer').fill('2');
  await dialog.getByLabel('Hints').fill(HINT);
  await dialog.getByRole('combobox', { name: 'Student ID to ask for' }).click();
  await page.getByRole('option', { name: 'Login' }).click();
  await expect(dialog.getByText('Students can pass without understanding: press Play, restart every crashed node')).toBeVisible();
  await expect(dialog.getByText('All variants have the same solution.')).toBeVisible();
  await expect(dialog.getByText('A running node knows that slot 8 is filled with a no-op')).toBeVisible();
  const text = await textOf(await clickAndDownload(page, dialog.getByRole('button', { name: 'Save as a file' })));
  await dialog.getByRole('button', { name: 'Copy a link' }).click();
  await expect(lab.notice('Link copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return { text, link };
}

interface Student {
  readonly name: string;
  readonly answer: string;
  readonly id: string;
  readonly solve: (lab: LabPage) => Promise<void>;
}

/** Solves the assignment in a new browser profile and returns the text of the submission. */
async function submitAsStudent(browser: Browser, link: string, { name, answer, id, solve }: Student): Promise<string> {
  const profile = await browser.newContext({ acceptDownloads: true });
  try {
    const lab = new LabPage(await profile.newPage());
    const errors = watchErrors(lab.page);
    await lab.open(link);
    const sheet = lab.page.getByRole('region', { name: 'Mend the gap' });
    await sheet.getByLabel('Student ID').fill(id);
    await sheet.getByRole('button', { name: 'Start my variant' }).click();
    await expect(sheet.getByText(`Variant for student ID ${id.toLowerCase()}`)).toBeVisible();
    await expect(sheet.getByText(QUESTION)).toBeVisible();
    await expect(sheet.locator('.assignment-goal[data-reached]')).toHaveCount(0);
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

const reachedGoals = (lab: LabPage): Locator => lab.page.locator('.assignment-goal[data-reached]');

async function solveFully(lab: LabPage): Promise<void> {
  await lab.until('no-op 8');
  await expect(reachedGoals(lab)).toHaveCount(1);
  await lab.page.evaluate(() => window.synod.input({ kind: 'restart', node: 5 }));
  await lab.until('applied 9 everywhere');
  await expect(reachedGoals(lab)).toHaveCount(2);
  await expect(lab.page.locator('.assignment-progress')).toHaveText('2 of 2 goals reached');
}

async function solvePartly(lab: LabPage): Promise<void> {
  await lab.page.getByRole('button', { name: 'Show hint 1 of 1' }).click();
  await expect(lab.page.getByText(`Hint 1: ${HINT}`)).toBeVisible();
  // The variant must survive a reload.
  await lab.page.reload();
  await lab.ready();
  await lab.pause();
  await lab.until('no-op 8');
  await expect(reachedGoals(lab)).toHaveCount(1);
}

test('a class goes from the assignment link to the filled gradebook', { tag: '@soak' }, async ({ lab, page, browser }) => {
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

  const ada = await submitAsStudent(browser, link, { name: 'Ada Lovelace', id: 'Ada', answer: ANSWER, solve: solveFully });
  const ben = await submitAsStudent(browser, link, { name: 'Ben Müller', id: 'ben@example.edu', answer: '', solve: solvePartly });
  const zip = zipSync({
    'Ada Lovelace_101_assignsubmission_file_/Ada Lovelace - Mend the gap.synod.json': strToU8(ada),
    'Ben Müller_102_assignsubmission_file_/Ben Müller - Mend the gap.synod.json': strToU8(ben),
    'Cem Kaya_103_assignsubmission_file_/homework.synod.json': strToU8(ada.replace('"author":"Ada Lovelace"', '"author":"Cem Kaya"')),
    'Dana Öz_104_assignsubmission_file_/homework.synod.json': strToU8(ben.slice(0, 300)),
  });
  const dropClass = (): Promise<void> =>
    dropFiles(page, [
      ['CS-Mend the gap-4711.zip', zip],
      ['Grades.csv', WORKSHEET],
    ]);

  await dropClass();
  const table = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(table.getByText('1 reached every goal, 1 did not, 2 cannot be graded')).toBeVisible();
  await table.getByRole('radio', { name: /^Submissions/ }).click();
  const row = (name: string): Locator => table.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) });
  await expect(row('Ben Müller')).toContainText('1 of 5');
  await expect(row('Ben Müller')).toContainText('The written answer is empty.');
  await expect(row('Cem Kaya')).toContainText('The run has the student ID ada, which belongs to Ada Lovelace.');

  await row('Ada Lovelace')
    .getByRole('button', { name: /no-op: reached/ })
    .click();
  const sheet = page.getByRole('region', { name: 'Mend the gap' });
  await expect(sheet.getByLabel('Student’s answer')).toHaveValue(ANSWER);
  await sheet.getByRole('button', { name: 'Back to grades' }).click();
  await table.getByRole('radio', { name: /Written answers/ }).click();
  const mark = table.getByRole('group', { name: 'Mark for Ada Lovelace' });
  await mark.getByLabel('Mark (of 2)').fill('1,5');
  await mark.getByLabel('Comment').fill('Name the quorum.');
  await page.keyboard.press('Escape');

  await page.reload();
  await lab.ready();
  await dropClass();
  await table.getByRole('radio', { name: 'Gradebook' }).click();
  await expect(table.getByRole('region', { name: 'Not filled in' })).toContainText(/Cem Kaya: The run has.*Dana Öz: homework\.synod\.json/);
  await expect(table.getByRole('region', { name: 'In the gradebook, but no submission' })).toContainText('Emre Yıldız');
  const filled = await textOf(await clickAndDownload(page, table.getByRole('button', { name: 'Save the filled gradebook' })));
  expect(filled).toMatch(
    /ada@example.edu,Submitted,90.00,100.00,Yes,-,"?Points: 4.5 of 5<br>Goal 1: 1 of 1.*answer: 1.5 of 2<br>Name the quorum/,
  );
  expect(filled).toMatch(/ben@example.edu,Submitted,20.00,.*Goal 2: 0 of 2 \(not reached\)/);
  await table.getByRole('radio', { name: /^Submissions/ }).click();
  const csv = await textOf(await clickAndDownload(page, table.getByRole('button', { name: 'Save as CSV', exact: true })));
  expect(csv).toContain(',ada,verified,,,3,1.5,2,4.5,5,Name the quorum.');
});

test('the teacher’s solution gives the variants of a table different nodes', async ({ lab, page }) => {
  await lab.openPaused();
  const table = 'cluster 3 exact election=lazy\nholds n1 promised 1.n1, voted 1 1.n1 x=4\nholds n2 promised 1.n1';
  await dropFiles(page, [['table.txt', `title Table\ngoal leader n3 and crashed n1\nvariants on\nfrom below\n${table}\n`]]);
  await page.getByRole('button', { name: 'Practice without an ID' }).click();
  await page.evaluate(async () => {
    await window.synod.input({ kind: 'crash', node: 1 });
    await window.synod.input({ kind: 'campaign', node: 3 });
  });
  await lab.until('leader n3');
  await page.getByRole('button', { name: 'Back to the start of the assignment' }).click();
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog', { name: 'Make an assignment' });
  // The candidate uses round 1, so it wins only in the arrangements in which its ID is higher than that of the crashed node.
  await expect(dialog.getByText('The variants have 3 arrangements of the nodes')).toBeVisible();
  const file = await textOf(await clickAndDownload(page, dialog.getByRole('button', { name: 'Save as a file' })));
  expect(file).toMatch(/variants nodes:123(,\d{3}){2}/);
  expect(file).not.toContain('campaign');
});

test('a built-in assignment disables a locked setting, and refuses it from the console', async ({ lab, page }) => {
  await lab.open('#world=fill-a-slot-with-a-no-op&assignment');
  await page.getByRole('button', { name: 'Practice without an ID' }).click();
  await expect(page.getByRole('region', { name: 'Fill a slot' })).toContainText('All settings are locked, except “Manual delivery”.');
  const before = await lab.digest();
  const loss = (await lab.openDrawer('Network')).getByRole('slider', { name: 'Loss' });
  await expect(loss).toHaveAttribute('data-disabled');
  await page.evaluate(() => window.synod.input({ kind: 'set', field: 'lossPpm', value: 400_000 }).catch(() => undefined));
  await expect(lab.notice('The action was not applied')).toContainText('does not allow you to change the setting “Loss”');
  await expect(loss).toHaveAttribute('aria-valuenow', '0');
  expect(await lab.digest()).toEqual(before);
  // Screen readers hear the question, but not the hints.
  await expect(page.getByText('Decide which three nodes must promise')).toHaveCount(0);
});

test('a class ZIP is graded, and a student who sent a PDF is listed', async ({ lab, page }) => {
  await lab.openPaused();
  const zip = await readFile(new URL('../src/cli/testdata/grading/moodle-docx-first-stored.zip', import.meta.url));
  await dropFiles(page, [['Homework 1.zip', zip]]);
  const table = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(table.getByText('3 submissions: 1 reached every goal, 1 did not, 1 cannot be graded.')).toBeVisible();
  await expect(table.getByRole('row', { name: 'Cy Probe' })).toContainText('shot.pdf is a PDF');
});
