import { expect, test } from './new-user.ts';

test('a user builds an example by hand', async ({ lab, page }) => {
  await lab.open('#world=one-phase');
  await lab.button('New cluster').click();
  await lab.button('Deliver by hand').click();
  await expect(lab.button('Deliver by hand')).toHaveAttribute('aria-pressed', 'true');
  await lab.button('More actions').click();
  await page.getByRole('menuitem', { name: 'Propose a value' }).click();
  await page.getByRole('textbox', { name: 'Value' }).fill('two words');
  await expect(lab.button('Propose')).toBeDisabled();
  await page.getByRole('textbox', { name: 'Value' }).fill('cocoa');
  await page.keyboard.press('Enter');
  await page.locator('[data-waiting]').first().click();
  await expect(page.locator('.board-picture')).toContainText('Promise');

  await lab.button('P1 tries again').click();
  await lab.button('Deliver by hand').click();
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
