// Variants, locked settings and unreadable submissions. guides/homework.spec.ts has the whole workflow.
import { readFile } from 'node:fs/promises';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test } from '../support/lab.ts';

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
  await dialog.getByRole('button', { name: 'Make new variants' }).click();
  await expect(dialog.getByText('Earlier submissions stop counting, because each student gets a new variant.')).toBeVisible();
  // The candidate uses round 1, so it wins only in the arrangements in which its ID is higher than that of the crashed node.
  await expect(dialog.getByText('The variants have 3 arrangements of the nodes')).toBeVisible();
  const file = (await lab.download(() => dialog.getByRole('button', { name: 'Save as a file' }).click())).text;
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
  const zip = await readFile(new URL('../../src/cli/testdata/grading/moodle-docx-first-stored.zip', import.meta.url));
  await dropFiles(page, [['Homework 1.zip', zip]]);
  const table = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(table.getByText('3 submissions: 1 reached every goal, 1 did not, 1 cannot be graded.')).toBeVisible();
  await expect(table.getByRole('row', { name: 'Cy Probe' })).toContainText('shot.pdf is not a Synod run');
});

test('a student sees the time that is left, and hands in the best branch', async ({ lab, page }) => {
  await lab.openPaused();
  const start = 'cluster 3 exact election=lazy\ntimeout n1\nrun until leader n1';
  await dropFiles(page, [['task.txt', `title Takeover\ngoal leader n3\npoints 4\nby 100ms\nfrom below\n${start}\n`]]);
  await expect(page.getByRole('timer')).toHaveText('Time left: 78 ms');
  await page.evaluate(() => window.synod.input({ kind: 'campaign', node: 3 }));
  await lab.until('leader n3');
  await expect(page.getByRole('timer')).toHaveText('Time left: 56 ms');
  await page.getByRole('button', { name: 'Back to the start of the assignment' }).click();
  await expect(page.getByRole('timer')).toHaveText('Time left: 78 ms');
  await page.evaluate(() => window.synod.input({ kind: 'crash', node: 2 }));
  await expect(page.getByText('Not reached yet')).toBeVisible();

  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  const { text } = await lab.download(() => page.getByRole('button', { name: 'Save submission' }).click());
  expect(text).toContain('{"type":"end","current":1,');
  await expect(lab.notice('Saved your best branch')).toContainText('“First run” reaches 1 of 1 goal (4 points).');
  await lab.notice('Saved your best branch').getByRole('button', { name: 'Show that branch' }).click();
  await expect(page.getByText('Reached · 4 points')).toBeVisible();

  await page.setViewportSize({ width: 390, height: 664 });
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(page.getByRole('timer')).toHaveText('Time left: 56 ms');
});
