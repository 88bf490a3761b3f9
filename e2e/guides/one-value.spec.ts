import { expect, test } from '../new-user.ts';

test('Next alone leads through the story of one value, and on to Multi-Paxos', async ({ lab, page }) => {
  await lab.open();
  await lab.choose('Protocol', 'Paxos for one value');
  await expect(lab.button('Protocol: One value')).toBeVisible();
  await lab.pause();
  await lab.nextUntil('one phase is not enough');
  await expect(lab.button(/^Chapter 2/)).toBeVisible();
  await lab.nextUntil('now with both phases');

  await test.step('a detour has a way back', async () => {
    await lab.button('P2 proposes milk').click();
    await lab.button('Back to the story').click();
    await expect(lab.headline()).toContainText('now with both phases');
    await lab.pause();
  });

  await test.step('a setting does not end the story', async () => {
    await lab.button('More acceptors').click();
    await expect(page.locator('.board-picture')).toContainText('A4');
    await lab.pause();
    await lab.nextUntil('crashes');
    await page.getByRole('slider', { name: 'fsync' }).press('End');
    await expect.poll(async () => (await lab.frame()).config.syncMicros).toBe(100_000);
    await expect(lab.headline()).toContainText('crashes');
  });

  await lab.nextUntil('tea stays chosen');
  await lab.nextUntil('That is a livelock');
  await lab.nextUntil('had time to finish');
  await lab.button('Go on to Multi-Paxos').click();
  await expect(lab.button('Crash the leader')).toBeVisible();
  await expect(page.locator('.board-picture')).toContainText('n1');
});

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
