// The story for a visitor who never presses Next.
import { reloadPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

test('Play pauses after each later chapter and starts the next, and the story survives a detour and a reload', async ({ lab, page }) => {
  const waitForChapter = async (chapter: string): Promise<void> => {
    await expect(page.locator('.story-next')).toHaveText(`Next starts chapter ${chapter}`);
    await lab.waitUntilPaused();
    await expect(page.locator('[data-look=primary]')).toHaveText(['Next']);
  };
  const readChapterWidths = (): Promise<number[]> =>
    page.locator('.step-markers li').evaluateAll((parts) => parts.map((part) => Math.round(part.getBoundingClientRect().width)));
  await lab.open();
  await expect(lab.button('Pause')).toBeVisible();
  await expect(page.locator('.step-markers li')).toHaveCount(5);
  const widths = await readChapterWidths();
  await lab.button('auto speed').click();
  await page.getByRole('menuitem', { name: 'auto ×4' }).click();
  await waitForChapter('3: The leader crashes');
  expect(await readChapterWidths()).toEqual(widths);
  await lab.playButton().click();
  await waitForChapter('4: A gap and a no-op');
  expect(await readChapterWidths()).toEqual(widths);
  await lab.button('Partition').click();
  await lab.playButton().click();
  await lab.button('Back to the story').click();
  await lab.waitUntilPaused();
  await lab.button('Repair and continue').click();
  await expect(lab.headline()).toHaveText('The no-op has unblocked the log.');
  await waitForChapter('5: A checkpoint');
  await lab.playButton().click();
  await expect(lab.button('See it in Raft')).toBeVisible();
  await expect(lab.button('See it under load')).toBeVisible();
  expect((await lab.run()).branches).toHaveLength(1);

  await reloadPage(page);
  await lab.button('See it in Raft').click();
  await expect.poll(async () => (await lab.run()).title).toBe('Raft: a story in five chapters');
});

test('a double click crashes one leader, even at a high speed, and sends two writes', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('This is Multi-Paxos');
  const { acts } = await lab.run();
  await lab.button('Send a write').dblclick();
  await expect.poll(async () => (await lab.run()).acts).toBe(acts + 2);
  await page.evaluate(() => window.synod.play(10));
  await lab.button('Crash the leader').dblclick({ delay: 100 });
  await expect.poll(async () => (await lab.frame()).leader?.node ?? 1).not.toBe(1);
  expect((await lab.run()).acts).toBe(acts + 3);
  await expect(lab.notice('not possible')).toBeHidden();
});

test('Next stops after an experiment, and a line names the chapter that follows', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('This is Multi-Paxos');
  await lab.command('Power failure');
  await lab.nextUntil('The run has settled');
  await expect(page.locator('.story-next')).toHaveText('The story waits at chapter 3: The leader crashes');
  await expect(lab.button('Next')).toBeDisabled();
  await lab.button('Back to the story').click();
  await expect(lab.headline()).toContainText('crashes');
});

test('Next does not clear the board after a proposal of the user’s', async ({ lab, page }) => {
  await lab.open('#world=late-proposer&event=0');
  await lab.button('P2 proposes milk').click();
  await expect(lab.button('Back to the story')).toBeVisible();
  while ((await lab.frame()).board!.later.length > 0) await lab.next();
  await expect(page.locator('.story-next')).toHaveText('The story waits at chapter 2: A late proposer');
  await expect(lab.button('Next')).toBeDisabled();
  const { session } = await lab.run();
  await page.keyboard.press('ArrowRight');
  await lab.button('Back').click();
  await expect(page.locator('.story-next')).toBeHidden();
  expect((await lab.run()).session).toBe(session);
});

test('with two nodes, the story says why it needs three, and starts again with them', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.button('Fewer nodes').click();
  await expect(lab.notice('New cluster of 2 nodes')).toBeVisible();
  await lab.pause();
  await lab.nextUntil('This is Multi-Paxos');
  await expect(page.locator('.story-next')).toHaveText('The story needs 3 nodes: with fewer, one crash leaves no majority.');
  await expect(lab.button('Next')).toBeDisabled();
  await lab.button('Back to the story').click();
  await expect(lab.card(3)).toBeVisible();
});

test('a link contains the unplayed steps of Make a gap', async ({ lab, page, openInNewProfile }) => {
  await lab.open();
  await lab.choose('Scenarios', 'New run');
  await expect(lab.card(5)).toBeVisible();
  await lab.button('Make a gap').click();
  await lab.share('Copy a link');
  await expect(lab.notice(/link copied/i)).toBeVisible();
  const student = await openInNewProfile(await page.evaluate(() => navigator.clipboard.readText()));
  await student.choose('Teach', 'Lecture and notes');
  await expect(student.page.getByRole('list', { name: 'Steps of the lecture' })).toContainText(/loses.*crashes.*no-op/);
});
