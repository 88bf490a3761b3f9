// Tests the "Be the node" exercise, from opening its link to the final score, and the Moodle export of lesson questions.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, reloadPage, test, findPageText } from '../support/lab.ts';

const MOVES = 8;

test('a student plays one node, sees the rule after a mistake, and gets topics to practice', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#practise=acceptor&seed=7&edition=2');
  const dialog = page.getByRole('dialog', { name: /^You are n\d$/ });
  await expect(dialog.getByText('exercise 7 · move 1')).toBeVisible();

  await test.step('a wrong move entered by keyboard shows the rule that it breaks', async () => {
    await expect(dialog.locator(':focus')).toHaveCount(1);
    await makeWrongMove(page);
    await expect(dialog.getByText(/^Specification: .+ \(rule [AD]\d\)$/)).toBeVisible();
    await dialog.getByRole('button', { name: 'Show the answer' }).click();
    await expect(dialog.getByRole('button', { name: 'Next' })).toBeVisible();
  });

  await test.step('the student can view the whole cluster and return to the exercise', async () => {
    await dialog.getByRole('button', { name: 'See the whole cluster' }).click();
    await expect(dialog).toBeHidden();
    await expect.poll(async () => (await lab.run()).title).toBe('Be the node: acceptor 7');
    await lab.notice('The whole cluster at this move').getByRole('button', { name: 'Back to the exercise' }).click();
    await expect(dialog.getByText('move 1')).toBeVisible();
  });

  await test.step('Enter activates Change level, and a reload keeps the progress', async () => {
    await dialog.getByRole('button', { name: 'Change level' }).press('Enter');
    await page.getByRole('button', { name: 'Continue exercise 7' }).click();
    await expect(dialog.getByRole('button', { name: 'Next' })).toBeVisible();
    await reloadPage(page);
    await expect(dialog.getByRole('button', { name: 'Next' })).toBeVisible();
  });

  await test.step('the final score lists topics to practice', async () => {
    await expect(dialog.locator(':focus')).toHaveCount(1);
    await page.keyboard.press('Enter');
    for (let move = 2; move <= MOVES; move++) {
      await expect(dialog.getByText(`move ${move}`)).toBeVisible();
      await dialog.getByRole('button', { name: 'Show the answer' }).click();
      await dialog.getByRole('button', { name: /^(Next|Finish)$/ }).click();
    }
    const end = page.getByRole('dialog', { name: 'Be the node' });
    await expect(end.getByText(`0 of ${MOVES}`)).toBeVisible();
    await expect(end.getByRole('heading', { name: 'Rules to review' })).toBeVisible();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await end.getByRole('button', { name: 'Copy a link to this exercise' }).click();
    await expect(lab.notice('Link copied')).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/#practise=acceptor&seed=7&edition=2$/);
    await page.keyboard.press('Escape');
  });

  await test.step('a teacher saves a lesson’s questions for Moodle', async () => {
    await lab.choose('Teach', 'Exams and handouts');
    const handoutDialog = page.getByRole('dialog', { name: 'Handouts' });
    await handoutDialog.getByRole('radio', { name: 'Lesson handouts' }).click();
    await handoutDialog.getByRole('combobox').click();
    await page.getByRole('option', { name: 'A gap in the log' }).click();
    await handoutDialog.getByRole('radio', { name: 'Questions for Moodle' }).click();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      handoutDialog.getByRole('button', { name: 'Save as a file' }).click(),
    ]);
    expect(file.suggestedFilename()).toBe('synod-gaps-moodle.xml');
    expect(await readFile(await file.path(), 'utf8')).toMatch(/^<\?xml[^]*<question type="multichoice">[^]*<\/quiz>\n$/);
  });
});

/** Tries several combinations of answers until one violates a protocol rule. */
async function makeWrongMove(page: Page): Promise<void> {
  const wrong = findPageText(page, /^Not correct\./);
  for (const keys of ['111', '212', '312']) {
    for (const key of keys) await page.keyboard.press(key);
    await page.keyboard.press('Enter');
    if (await wrong.isVisible()) return;
  }
}
