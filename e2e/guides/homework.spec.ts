// The full homework workflow: a teacher shares an assignment link, four students submit (correct, partly correct, copied and unreadable),
// and the teacher marks an answer and fills in Moodle's grading worksheet.
import type { Locator } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { dropFiles } from '../support/drop-files.ts';
import { reloadPage, type LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const QUESTION = 'Fill the gap, and bring n5 back. What did the new leader propose in slot 4?';
const ANSWER = 'A no-op, since nobody in its quorum had voted in slot 4.';
const HINT = 'Look at the promises.';
const WORKSHEET = `Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (grade)","Feedback comments"
"Participant 101","Ada Lovelace",ada@example.edu,Submitted,,100.00,Yes,-,
"Participant 102","Ben Müller",ben@example.edu,Submitted,,100.00,Yes,-,
"Participant 103","Cem Kaya",cem@example.edu,Submitted,,100.00,Yes,-,
"Participant 104","Dana Öz",dana@example.edu,Submitted,,100.00,Yes,-,
"Participant 105","Emre Yıldız",emre@example.edu,"No submission",,100.00,Yes,-,
`;
const SECRET = 'The solution is a no-op.';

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
  await dialog.getByLabel('Slot').fill('4');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'Custom condition' }).click();
  await dialog.getByLabel('Condition').fill('applied five');
  await dialog.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('expected a slot');
  await dialog.getByLabel('Condition').fill('up n5 and applied 5 everywhere');
  await page.keyboard.press('Enter');
  await dialog.getByLabel('Points', { exact: true }).last().fill('2');
  await dialog.getByText('More options', { exact: true }).click();
  await dialog.getByLabel('Points for the written answer').fill('2');
  await dialog.getByLabel('Hints').fill(HINT);
  await dialog.getByRole('combobox', { name: 'Student ID to ask for' }).click();
  await page.getByRole('option', { name: 'Login' }).click();
  await expect(dialog.getByText('Students can pass without understanding: press Play, restart every crashed node')).toBeVisible();
  await expect(dialog.getByText('All variants have the same solution.')).toBeVisible();
  await expect(dialog.getByText('A running node knows that slot 4 is filled with a no-op')).toBeVisible();
  const text = (await lab.download(() => dialog.getByRole('button', { name: 'Save as a file' }).click())).text;
  const link = await lab.copyLink(dialog.getByRole('button', { name: 'Copy a link' }));
  await page.keyboard.press('Escape');
  return { text, link };
}

interface Student {
  readonly name: string;
  readonly answer: string;
  readonly id: string;
  readonly solve: (lab: LabPage) => Promise<void>;
}

/** Solves the open assignment and returns the text of the submission. */
async function submitAsStudent(lab: LabPage, { name, answer, id, solve }: Student): Promise<string> {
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
  const file = await lab.download(() => sheet.getByRole('button', { name: 'Save submission' }).click());
  expect(file.name).toBe(`${name} (${id.toLowerCase()}) - Mend the gap.synod.json`);
  return file.text;
}

const reachedGoals = (lab: LabPage): Locator => lab.page.locator('.assignment-goal[data-reached]');

async function solveFully(lab: LabPage): Promise<void> {
  await lab.nextUntil('fills that gap');
  await lab.nextUntil('chosen');
  await expect(reachedGoals(lab)).toHaveCount(1);
  await lab.card(5).click();
  await lab.page.getByRole('menuitem', { name: /^Restart/ }).click();
  await expect(lab.headline()).toContainText('n5 restarts');
  await lab.button('Play').click();
  await expect(lab.page.locator('.assignment-progress')).toHaveText('2 of 2 goals reached');
}

async function solvePartly(lab: LabPage): Promise<void> {
  await lab.page.getByRole('button', { name: 'Show hint 1 of 1' }).click();
  await expect(lab.page.getByText(`Hint 1: ${HINT}`)).toBeVisible();
  // The variant must survive a reload.
  await reloadPage(lab.page);
  await lab.ready();
  await lab.until('no-op 4');
  await expect(reachedGoals(lab)).toHaveCount(1);
}

test('a class goes from the assignment link to the filled gradebook', { tag: '@ci' }, async ({ lab, page, openInNewProfile }) => {
  await lab.open('#world=failover');
  const { event } = await lab.digest();
  // Go past the assignment's starting point, to check that the assignment does not reveal later events.
  await lab.next();
  await lab.button('Back').click();
  await expect(lab.headline()).toHaveText('The leader n5 crashes.');
  const runDrawer = await lab.openDrawer('Lecture and notes');
  await runDrawer.getByRole('textbox', { name: 'Notes' }).fill(SECRET);
  await runDrawer.getByRole('textbox', { name: 'Notes' }).blur();
  await expect.poll(async () => (await lab.run()).notes).toBe(SECRET);
  const { text: assignment, link } = await createAssignment(lab);
  expect(assignment).not.toContain(SECRET);
  expect(assignment).toContain(`"tip":${event}`);

  const ada = await submitAsStudent(await openInNewProfile(link), { name: 'Ada Lovelace', id: 'Ada', answer: ANSWER, solve: solveFully });
  const ben = await submitAsStudent(await openInNewProfile(link), {
    name: 'Ben Müller',
    id: 'ben@example.edu',
    answer: '',
    solve: solvePartly,
  });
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
  await table.getByRole('button', { name: 'Open the run of Cem Kaya' }).click();
  await sheet.getByRole('button', { name: 'Back to grades' }).click();
  await expect(table.getByRole('listitem').filter({ has: page.getByRole('group', { name: 'Mark for Cem Kaya' }) })).toBeFocused();
  const mark = table.getByRole('group', { name: 'Mark for Ada Lovelace' });
  await mark.getByLabel('Mark (of 2)').fill('1,5');
  await mark.getByLabel('Comment').fill('Name the quorum.');
  await page.keyboard.press('Escape');

  await reloadPage(page);
  await lab.ready();
  await dropClass();
  await table.getByRole('radio', { name: 'Gradebook' }).click();
  await expect(table.getByText('Choose “Load assignment file” to fill in the grades.')).toBeVisible();
  await dropFiles(page, [['Mend the gap.synod.json', assignment]]);
  await expect(table.getByRole('region', { name: 'Not filled in' })).toContainText(/Cem Kaya: The run has.*Dana Öz: homework\.synod\.json/);
  await expect(table.getByRole('region', { name: 'In the gradebook, but no submission' })).toContainText('Emre Yıldız');
  const filled = (await lab.download(() => table.getByRole('button', { name: 'Save the filled gradebook' }).click())).text;
  expect(filled).toMatch(
    /ada@example.edu,Submitted,90.00,100.00,Yes,-,"?Points: 4.5 of 5<br>Goal 1: 1 of 1.*answer: 1.5 of 2<br>Name the quorum/,
  );
  expect(filled).toMatch(/ben@example.edu,Submitted,20.00,.*Goal 2: 0 of 2 \(not reached\)/);
  await table.getByRole('radio', { name: /^Submissions/ }).click();
  const csv = (await lab.download(() => table.getByRole('button', { name: 'Save as CSV', exact: true }).click())).text;
  expect(csv).toContain(',ada,verified,,,3,1.5,2,4.5,5,Name the quorum.');
});
