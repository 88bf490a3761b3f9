import { expect, test } from '../support/new-user.ts';

test('Next alone leads through the story of one value, and on to Multi-Paxos', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open();
  await lab.choose('Protocol', 'Paxos for one value');
  await expect(lab.button('Protocol: One value')).toBeVisible();
  await lab.pause();
  await lab.nextUntil('one phase is not enough');
  await expect(page.locator('.story-next')).toContainText('Next starts chapter 2');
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
