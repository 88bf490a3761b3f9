// Previewing, correcting, continuing and sharing an assignment.
import type { Locator } from '@playwright/test';
import { dropFiles } from '../support/drop-files.ts';
import { reloadPage, type LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

const TABLE = 'cluster 3 exact election=lazy\nholds n1 promised 1.n1, voted 1 1.n1 x=4\nholds n2 promised 1.n1\n';
const ASSIGNMENT = `title Table\nquestion n1 has voted for x=4.\ngoal leader n3 and crashed n1\nvariants nodes:123,213\nfrom below\n${TABLE}`;

const editorOf = ({ page }: LabPage): Locator => page.getByRole('dialog', { name: 'Make an assignment' });

const saveDraft = async (lab: LabPage): Promise<string> =>
  (await lab.download(() => editorOf(lab).getByRole('button', { name: 'Save as a file' }).click())).text;

async function enterId({ page }: LabPage, id: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Student ID' }).fill(id);
  await page.getByRole('button', { name: 'Start my variant' }).click();
  await expect(page.getByText(`Variant for student ID ${id}`)).toBeVisible();
}

/** Crashes the node that the goal names, which depends on the variant. */
async function solve(lab: LabPage): Promise<void> {
  const crashed = Number(/n(\d) is down/.exec(await lab.page.locator('.assignment-goal').innerText())![1]);
  await lab.page.evaluate(async (node) => {
    await window.synod.input({ kind: 'crash', node });
    await window.synod.input({ kind: 'campaign', node: 3 });
  }, crashed);
  await lab.until('leader n3');
  await expect(lab.page.locator('.assignment-goal[data-reached]')).toHaveCount(1);
}

for (const id of ['prof', null])
  test(`a solved preview ${id === null ? 'without' : 'with'} an ID leads back to the unchanged draft`, async ({ lab, page }) => {
    await lab.openPaused();
    await dropFiles(page, [['table.txt', ASSIGNMENT]]);
    await page.getByRole('button', { name: 'Edit', exact: true }).click();
    const editor = editorOf(lab);
    await editor.getByText('More options', { exact: true }).click();
    await editor.getByLabel('Time limit').pressSequentially('900.5');
    await expect(editor.getByText('To check that your changes can be solved in each')).toBeVisible();
    await editor.getByRole('button', { name: 'Preview' }).click();
    if (id === null) await page.getByRole('button', { name: 'Practice without an ID' }).click();
    else await enterId(lab, id);
    await solve(lab);
    await reloadPage(page);
    await lab.ready();
    await page.getByRole('button', { name: 'Back to the draft' }).click();
    await expect(editor.getByText('2 arrangements of the nodes, and each has a verified solution')).toBeVisible();
    await expect(editor.getByText('Earlier submissions still count.')).toBeVisible();
    const saved = await saveDraft(lab);
    expect(saved).toContain(
      String.raw`n1 has voted for x=4.\n\ngoal leader n3 and crashed n1\nby 900500us\nallow commands elections crashes partitions messages\nsolvers off\nvariants nodes:123,213"`,
    );
    expect(saved).toContain('"tip":0');
    expect(saved).toContain('"value":"4"');
  });

test('a shared assignment can be corrected after its run has moved on, and keeps its document ID', async ({ lab, page }) => {
  const documentIdOf = (file: string): string => /"document":\{"id":"(\w+)"/.exec(file)![1]!;
  await lab.openPaused();
  await dropFiles(page, [['table.txt', ASSIGNMENT]]);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  const shared = await saveDraft(lab);
  await lab.world('title Another run\ncluster 3');
  await lab.choose('Teach', 'Make an assignment');
  await expect(editorOf(lab).getByText('This is a new assignment.')).toBeVisible();
  await reloadPage(page);
  await lab.ready();
  await lab.choose('Teach', 'Make an assignment');
  await editorOf(lab).getByRole('button', { name: 'Correct “Table” instead' }).click();
  await expect(editorOf(lab).getByText('Earlier submissions still count.')).toBeVisible();
  await editorOf(lab).getByLabel('Title').fill('Corrected');
  expect(documentIdOf(await saveDraft(lab))).toBe(documentIdOf(shared));
});

test('a draft whose start has moved says so, and goes back', async ({ lab, page }) => {
  await lab.openPaused();
  await dropFiles(page, [['table.txt', ASSIGNMENT]]);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await editorOf(lab).getByLabel('Title').fill('Corrected');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Practice without an ID' }).click();
  await solve(lab);
  await lab.choose('Teach', 'Make an assignment');
  await expect(editorOf(lab).getByText('Earlier submissions stop counting, because the start has changed.')).toBeVisible();
  await editorOf(lab).getByRole('button', { name: 'Back to the earlier start' }).click();
  await expect(editorOf(lab).getByText('Earlier submissions still count.')).toBeVisible();
  expect(await saveDraft(lab)).toMatch(/"tip":0[^]*variants nodes:123,213/);
});

test(
  'students who share a computer keep their attempts, and a link has none of them',
  { tag: '@ci' },
  async ({ lab, page, openInNewProfile }) => {
    await lab.openPaused();
    await dropFiles(page, [['table.txt', ASSIGNMENT]]);
    await enterId(lab, 'ada');
    await solve(lab);
    await page.getByLabel('Your answer').fill('Promises decide.');
    await page.getByLabel('Your name').fill('Ada Lovelace');
    await page.getByLabel('Your name').blur();
    await expect(page.getByText('Work of Ada Lovelace')).toBeVisible();

    await lab.openShare();
    const link = await lab.copyLink(page.getByRole('button', { name: 'Copy a link' }));
    const other = await openInNewProfile(link);
    await expect(other.page.getByLabel('Student ID')).toHaveValue('');
    expect(await other.run()).toMatchObject({ author: '', notes: '', acts: 0 });

    await page.getByRole('button', { name: 'Change ID' }).click();
    await enterId(lab, 'ben');
    await expect(page.getByLabel('Your answer')).toHaveValue('');
    await page.getByRole('button', { name: 'Change ID' }).click();
    await enterId(lab, 'ada');
    await expect(page.getByLabel('Your answer')).toHaveValue('Promises decide.');

    await page.getByRole('button', { name: 'Start again' }).click();
    await expect(page.getByLabel('Your answer')).toHaveValue('');
    expect(await lab.run()).toMatchObject({ student: 'ada', acts: 0 });
    await page.getByRole('button', { name: 'Back to that attempt' }).click();
    await expect(page.getByLabel('Your answer')).toHaveValue('Promises decide.');
  },
);
