// Replays a run with a different setting or with the rule on, and compares both runs side by side.
import { HEALTHY_SCENARIO, expect, test } from '../support/lab.ts';

test('the same actions replay with a window of one, side by side, and the URL reopens the comparison', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await lab.until('in flight 1 Accept');
  await page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await lab.until('leader n2 or leader n3');
  await page.keyboard.press('Shift+W');
  const dialog = page.getByRole('dialog', { name: 'What if…' });
  const compare = dialog.getByRole('button', { name: 'Compare' });

  await test.step('the crash has a condition, which can be changed', async () => {
    await expect(dialog.getByText(/^When an Accept for slot \d+ is in flight/)).toBeVisible();
    await expect(compare).toBeDisabled();
    await dialog.getByRole('button', { name: 'Edit the trigger of “Crash n1, the leader”' }).click();
    const when = dialog.getByRole('textbox', { name: 'Trigger of “Crash n1, the leader”' });
    await expect(when).toHaveValue(/in flight 1 Accept/);
    await when.fill('in fight');
    await expect(dialog.getByRole('alert')).toContainText('expected');
    await when.fill('in flight 1 Accept');
    await dialog.getByRole('slider', { name: 'Window' }).press('Home');
    await compare.click();
  });

  const outcome = page.locator('.comparison-outcome');
  await test.step('both runs open side by side, with the verdict and the results of other seeds', async () => {
    await expect(outcome).toContainText(/^Outcome: .+\./);
    await expect(page.getByRole('region', { name: 'Left: This run' })).toBeVisible();
    await lab.button('End').click();
    await expect(page.getByRole('region', { name: 'Right: What if: window 1' })).toContainText('crashed');
    await lab.button('Summary').click();
    await expect(page.getByText(/^Mean and range over \d+ seeds$/)).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('reloading the URL reopens the comparison', async () => {
    const outcomeText = await outcome.textContent();
    await expect(page).toHaveURL(/what-if=window/);
    await page.reload();
    await expect(outcome).toHaveText(outcomeText!);
  });

  await test.step('the form keeps its settings', async () => {
    await lab.button('Change settings').click();
    await expect(page).not.toHaveURL(/what-if=/);
    await expect(dialog.getByRole('textbox', { name: 'Trigger of “Crash n1, the leader”' })).toHaveValue('in flight 1 Accept');
    await compare.click();
  });

  await test.step('the other run can be opened separately', async () => {
    await lab.button('Open this run').click();
    await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster – what if');
    expect((await lab.frame()).config.window).toBe(1);
    await expect(outcome).toHaveCount(0);
  });
});

test('a change that needs a restart applies from the beginning, although a later time was chosen', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('Shift+W');
  const dialog = page.getByRole('dialog', { name: 'What if…' });
  await dialog.getByRole('slider', { name: 'Window' }).press('Home');
  await dialog.getByRole('radio', { name: /^From [\d.,]+ ms on/ }).click();
  await dialog.getByRole('radio', { name: 'Raft' }).click();
  await expect(dialog.getByRole('radio', { name: 'From the beginning' })).toBeChecked();
  await dialog.getByRole('button', { name: 'Compare' }).click();
  await expect(page.getByRole('region', { name: /^Right: What if: .*Raft/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page).not.toHaveURL(/what-if=/);
});

test('with the rule on, the same actions do not lose the phantom write', async ({ lab, page }) => {
  await lab.open('#world=phantom-write');
  await lab.command('Compare with the rule on');
  await expect(page.getByRole('region', { name: 'Left: The leader replies early' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Right: With the rule' })).toBeVisible();
  await lab.button('End').click();
  await expect(page.getByRole('region', { name: 'The difference' })).toContainText(/got nothing.*your read of x got 7/);
});
