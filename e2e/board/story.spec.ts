// The story for a visitor who never presses Next.
import { expect, test } from '../support/new-user.ts';

test('Play pauses after each chapter and starts the next, and the story survives a detour and a reload', async ({ lab, page }) => {
  const waitForChapter = async (chapter: string): Promise<void> => {
    await expect(page.locator('.story-next')).toHaveText(`Next starts chapter ${chapter}`);
    await lab.waitUntilPaused();
    await expect(page.locator('[data-look=primary]')).toHaveText(['Next']);
  };
  await lab.open();
  await expect(lab.button('Pause')).toBeVisible();
  await lab.button('auto speed').click();
  await page.getByRole('menuitem', { name: 'auto ×4' }).click();
  for (const chapter of ['2: Send a command', '3: Crash the leader']) {
    await waitForChapter(chapter);
    await lab.playButton().click();
  }
  await waitForChapter('4: Make a gap');
  await lab.button('Partition').click();
  await lab.playButton().click();
  await lab.button('Back to the story').click();
  await lab.waitUntilPaused();
  await lab.button('Repair and continue').click();
  await expect(lab.headline()).toHaveText('The no-op has unblocked the log.');
  await waitForChapter('5: Take a checkpoint');
  await lab.playButton().click();
  await expect(lab.button('See it in Raft')).toBeVisible();
  await expect(lab.button('See it under load')).toBeVisible();
  expect((await lab.run()).branches).toHaveLength(1);

  await page.reload();
  await lab.button('See it in Raft').click();
  await expect.poll(async () => (await lab.run()).title).toBe('Raft: a story in five chapters');
});

test('Share names the unplayed steps of Make a gap, and a link contains them', async ({ lab, page, openInNewProfile }) => {
  await lab.open();
  await lab.choose('Scenarios', 'New run');
  await expect(lab.card(5)).toBeVisible();
  await lab.button('Make a gap').click();
  await lab.button('Share').click();
  await expect(page.getByRole('menu')).toContainText(/Last stepThe run has settled.* ballot 2/);
  await page.getByRole('menuitem', { name: 'Copy a link' }).click();
  await expect(lab.notice(/link copied/i)).toBeVisible();
  const student = await openInNewProfile(await page.evaluate(() => navigator.clipboard.readText()));
  await student.choose('Teach', 'Lecture and notes');
  await expect(student.page.getByRole('list', { name: 'Steps of the lecture' })).toContainText(/loses.*crashes.*no-op/);
});
