import { findAxeViolations } from '../../tools/tests/axe.ts';
import { expect, test } from '../support/new-user.ts';

test('a listener hears every headline of Play, reads the log, and causes no fault by accident', { tag: '@ci' }, async ({ lab, page }) => {
  const spoken = page.getByRole('log');
  await lab.open();

  await test.step('Play announces the election, and the title stays the same', async () => {
    await expect(page.getByText('Pause to read the board in sentences.')).toBeAttached();
    await expect(page).not.toHaveTitle(/event/);
    await page.waitForFunction(() => window.synod.frame()!.leader !== null);
    await page.keyboard.press('Space');
    await expect(lab.playButton()).toHaveAccessibleName('Play');
    const { earlier } = (await lab.frame()).board!;
    expect(earlier.length).toBeGreaterThan(2);
    for (const { headline } of earlier) await expect(spoken).toContainText(headline);
    await expect(spoken).toHaveAccessibleName('');
    await expect(page.getByRole('list', { name: 'The board in sentences' })).toContainText('Disk of n1');
    await expect(page).toHaveURL(new RegExp(`event=${(await lab.frame()).event}\\b`));
  });

  await test.step('a cell names its content', async () => {
    await lab.nextUntil('chosen');
    await page.getByRole('gridcell', { name: 'n1, slot 1: x=1, ballot 1.n1' }).press('ArrowDown');
    await expect(page.getByRole('gridcell', { name: 'n2, slot 1: x=1, ballot 1.n1' })).toBeFocused();
    expect(await findAxeViolations(page, '[role=grid]')).toEqual([]);
  });

  await test.step('a letter causes no fault on a grid, slider, node or menu', async () => {
    const before = await lab.digest();
    for (const target of [page.getByRole('gridcell').first(), page.getByRole('slider').first(), lab.card(2)]) await target.press('x');
    await expect(lab.notice('X does nothing here')).toBeVisible();
    await page.keyboard.press('Enter');
    await page.getByRole('menu').press('k');
    await page.keyboard.press('Escape');
    await expect(lab.card(2)).toBeFocused();
    expect(await lab.digest()).toEqual(before);
    await lab.playButton().press('x');
    await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  });

  await test.step('a lesson announces its question, and begins the feedback with the verdict', async () => {
    await page.goto('./#lesson=one-log&step=2');
    const question = await page.locator('.question-ask').innerText();
    await expect(spoken).toContainText(`Question: ${question}`);
    await page.getByRole('group', { name: question }).getByRole('button').last().press('Enter');
    await expect(spoken.getByText(/^Incorrect\. .*Correct answer: /)).toBeAttached();
  });
});
