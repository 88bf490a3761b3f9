import type { Page } from '@playwright/test';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test } from '../support/new-user.ts';

const WORDS_OF_A_LOG = /slot|leader|election|heartbeat|client|command|no-op/i;

test('a user builds an example by hand', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#world=one-phase');
  await lab.button('New cluster').click();
  await lab.button('Manual delivery').click();
  await expect(lab.button('Manual delivery')).toHaveAttribute('aria-pressed', 'true');
  await lab.button('More actions').click();
  await page.getByRole('menuitem', { name: 'Propose a value' }).click();
  await page.getByRole('textbox', { name: 'Value' }).fill('two words');
  await expect(lab.button('Propose')).toBeDisabled();
  await page.getByRole('textbox', { name: 'Value' }).fill('cocoa');
  await page.keyboard.press('Enter');
  await page.locator('[data-waiting]').first().click();
  await expect(page.locator('.board-picture')).toContainText('Promise');

  await lab.button('P1 tries again').click();
  await lab.button('Manual delivery').click();
  await lab.nextUntil('chosen');
  await expect(lab.headline()).toContainText('cocoa');

  await page.keyboard.press('x');
  await expect(lab.notice('Not available in this run')).toBeVisible();
  await lab.button('Paste an example').click();
  await expect(page.getByRole('dialog')).toBeVisible();
});

test('an unfinished example can be continued', async ({ lab }) => {
  await lab.open('#world=two-proposers');
  await lab.world('title An example\ncluster 3 exact one-value=yes proposers=1\npropose n4 tea to n1\nrun 1s');
  for (const message of ['Prepare', 'Accept', 'Decided']) {
    await lab.button(`n4 sends ${message}`).click();
    await expect(lab.button('n4 tries again')).toBeVisible();
    while ((await lab.frame()).board!.later.length > 0) await lab.next();
  }
  expect((await lab.node(3)).oneValue?.decision).not.toBeNull();
});

async function runFromPalette(page: Page, command: string): Promise<void> {
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('dialog').getByRole('combobox').fill(command);
  await expect(page.getByRole('option').first()).toContainText(command);
  await page.keyboard.press('Enter');
}

test('texts about other runs do not use the names of the open run', async ({ lab, page }) => {
  await lab.open('#world=late-proposer');
  await lab.choose('Teach', 'Exams and handouts');
  await expect(page.getByRole('dialog')).toContainText('n3');
  await expect(page.getByRole('dialog')).not.toContainText(/A3|P1/);
  await page.keyboard.press('Escape');
  await expect(lab.card(4)).toHaveAccessibleName(/^P1/);

  const scenarios = await lab.openDrawer('Scenarios');
  await scenarios.getByLabel('Search scenarios').fill('requests the missing entries');
  await expect(scenarios).toContainText('n4 was down');

  await runFromPalette(page, 'Random testing');
  await lab.button('Find a violation').click();
  await expect(page.locator('.search-facts')).toContainText(/A1 sent its promise for ballot \d\.P\d/);
  await lab.button('Play the run').click();
  await expect(lab.card(2)).toHaveAccessibleName(/^P1/);
});

test('an assignment is made, solved and graded in its own words', async ({ lab, page }) => {
  await lab.open('#world=late-proposer');
  await lab.button('New cluster').click();
  await expect(lab.button('P2 proposes milk')).toBeVisible();
  await lab.choose('Teach', 'Make an assignment');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Title').fill('Milk');
  await dialog.getByLabel('Question').fill('Get the value of P2 chosen.');
  await dialog.getByLabel('Value', { exact: true }).fill('milk');
  await lab.button('Add').click();
  await dialog.getByRole('combobox', { name: 'Goal type' }).click();
  await page.getByRole('option', { name: 'A node learns the decision' }).click();
  await dialog.getByLabel('Node', { exact: true }).fill('P2');
  await lab.button('Add').click();
  await expect(dialog).toContainText(/Students can pass without understanding: let P\d propose milk/);
  const assignment = await lab.download(() => lab.button('Save as a file').click());
  await expect(dialog).not.toContainText(WORDS_OF_A_LOG);
  await lab.button('Preview').click();

  const sheet = page.getByRole('region', { name: 'Milk' });
  await sheet.getByLabel('Student ID').fill('ann@example.edu');
  await lab.button('Start my variant').click();
  await expect(sheet).toContainText('Variant for student ID');
  await lab.button('P2 proposes milk').click();
  await expect(lab.button('New cluster')).toHaveCount(0);
  await expect(lab.headline()).toContainText('milk');
  await lab.until('chosen 1 on n5');
  await expect(sheet).toContainText('2 of 2 goals reached');
  await expect(sheet).not.toContainText(WORDS_OF_A_LOG);
  await sheet.getByLabel('Your answer').fill('No acceptor had voted.');
  await sheet.getByLabel('Your name').fill('Ann');
  const submission = await lab.download(() => lab.button('Save submission').click());

  await lab.world('title A log\ncluster S1 S2 S3 S4 S5');
  await lab.choose('Teach', 'Grade submissions');
  await expect(dialog).toContainText('Drop the submissions here');
  await dropFiles(page, [
    [assignment.name, assignment.text],
    [submission.name, submission.text],
  ]);
  await expect(dialog).toContainText('1 reached every goal');
  await expect(dialog).toContainText('P2 knows that a value is chosen');
  await expect(dialog).not.toContainText(WORDS_OF_A_LOG);
  const csv = await lab.download(() => lab.button('Save as CSV').click());
  expect(csv.text).toContain('Goal 1: 1 of 1. milk is chosen.');
  expect(csv.text).not.toMatch(WORDS_OF_A_LOG);
});

test('a chapter keeps its captions after renaming and a reload', async ({ lab, page }) => {
  await lab.open('#world=one-phase&event=0');
  await lab.choose('Teach', 'Lecture and notes');
  await page.getByLabel('Title', { exact: true }).fill('Week 3');
  await page.keyboard.press('Tab');
  await expect(page).toHaveTitle(/Week 3/);
  await page.reload();
  await expect(page).toHaveTitle(/Week 3/);
  await expect(page.getByRole('checkbox', { name: 'Tea or milk?' })).toBeVisible();
});

test('a link made at the summary opens there, and its notice is readable', async ({ lab, page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await lab.open('#world=late-proposer');
  while ((await lab.frame()).board!.later.length > 0) await lab.next();
  await expect(page).toHaveURL(/&step-index=/);
  const headline = (await lab.headline().textContent())!;
  await lab.shareDisplayedStep('Copy a link');
  const title = lab.notice('Link copied').getByRole('heading');
  expect(await title.evaluate((h) => h.scrollWidth <= h.clientWidth && h.scrollHeight <= h.clientHeight + 1)).toBe(true);
  await title.click();
  await expect(lab.button('Other ways to share…')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  await lab.open(link);
  await expect(lab.headline()).toHaveText(headline);
});

test('a tooltip ends when the audience view replaces its button', async ({ lab, page }) => {
  await lab.open('#world=late-proposer');
  await runFromPalette(page, 'Present on this screen');
  await expect(page.locator('.shell')).toHaveCount(0);
  await expect(page.locator('.kit-tooltip')).toHaveCount(0);
});
