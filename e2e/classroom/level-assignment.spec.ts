// A teacher assigns two levels of Build Paxos, a student repairs one, and the teacher grades the submitted code.
import '../../src/protocols/register/all.ts';
import { REFERENCE_FUNCTIONS } from '../../src/core/rule-code/reference.ts';
import { startingSource } from '../../src/addons/build-paxos/model/ladder/levels.ts';
import { LabPage, reloadPage, type DownloadedFile } from '../support/lab.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test } from '../support/new-user.ts';

const REPAIR = `\n${REFERENCE_FUNCTIONS.isDuplicate} // Repaired by Ada`;

test('levels go from the assignment link to the grades', async ({ lab, page, openInNewProfile }) => {
  await lab.open('#world=failover');
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog', { name: 'Make an assignment' });
  await dialog.getByRole('combobox', { name: 'Task' }).click();
  await page.getByRole('option', { name: /levels of Build Paxos/ }).click();
  await dialog.getByLabel('Title').fill('Learners');
  await dialog.getByRole('switch', { name: /A retry/ }).click();
  await dialog.getByLabel('Points', { exact: true }).fill('3');
  await dialog.getByRole('switch', { name: /A gap in the log/ }).click();
  const link = await lab.copyLink(dialog.getByRole('button', { name: 'Copy a link' }));
  await page.keyboard.press('Escape');

  const student = await openInNewProfile(link);
  const panel = student.page.getByRole('region', { name: 'Learners' });
  await expect(panel.getByText('0 of 2 levels passed.')).toBeVisible();
  await panel.getByLabel('Your name').fill('Ada Lovelace');
  await panel.getByRole('button', { name: 'Edit your code' }).click();
  await expect(student.page.getByRole('button', { name: 'Check', exact: true })).toBeEnabled();
  await student.page.locator('.cm-content').click();
  await student.page.keyboard.press('ControlOrMeta+End');
  await student.page.keyboard.insertText(REPAIR);
  await student.page.getByRole('button', { name: 'Back to the assignment' }).click();
  await expect(panel.getByText('1 of 2 levels passed.')).toBeVisible();
  await expect(panel.getByText('applyThrough: The level’s scenario fails.')).toBeVisible();
  await reloadPage(student.page);
  await expect(panel.getByText('1 of 2 levels passed.')).toBeVisible();
  const readOnlyTab = new LabPage(await student.page.context().newPage());
  await readOnlyTab.open();
  const submit = (tab: LabPage): Promise<DownloadedFile> => tab.download(() => tab.button('Save submission').click());
  const { name, text } = await submit(readOnlyTab);
  expect(await submit(student)).toMatchObject({ name, text });
  expect(text).toContain(JSON.stringify(startingSource(['gap', 'retry']) + REPAIR));

  const endless = text.replace('Ada Lovelace', 'Ben Okri').replace('// Repaired by Ada', 'function isDuplicate() { for (;;); }');
  await dropFiles(page, [
    ['ben.synod.json', endless],
    [name, text],
  ]);
  const grades = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(grades.getByRole('row', { name: /Ben Okri/ })).toContainText('0 of 4');
  await expect(grades.getByRole('row', { name: /Ada Lovelace/ })).toContainText('3 of 4');
  await grades.getByRole('button', { name: /Ada Lovelace: .*not passed/ }).click();
  const review = page.getByRole('region', { name: 'Learners' });
  await expect(review.getByText('// Repaired by Ada')).toBeVisible();
  await expect(review.getByText('A node must not apply past a slot')).toBeVisible();
});

test('a challenge file with level goals needs no starting point', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await dropFiles(page, [['task.txt', 'title Gaps\ngoal level gap\n']]);
  await expect(page.getByRole('region', { name: 'Gaps' }).getByText('0 of 1 level passed.')).toBeVisible();
});
