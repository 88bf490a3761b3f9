import { expect, test } from '../new-user.ts';

const STORY_STEPS = 16;

test('a first visit follows the story, experiments, asks why, switches to Raft, and breaks a line', async ({ lab, page }) => {
  await lab.open();
  await expect(lab.headline()).toHaveText('3 nodes start without a leader.');

  await test.step('Next leads through the story', async () => {
    await lab.next();
    await expect(lab.headline()).toContainText('n1 becomes the leader');
    await expect(page.getByRole('region', { name: 'Explanation' })).toContainText('The leader puts all commands in order.');
    for (let step = 1; step < STORY_STEPS; step++) await lab.next();
    await expect(page.getByRole('group', { name: 'What to try next' })).toBeVisible();
  });

  await test.step('an experiment changes the run, and can be undone', async () => {
    await lab.button('Restart n1: does it catch up?').click();
    await expect(lab.headline()).toContainText('n1 restarts');
    await page.keyboard.press('Control+z');
    await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  });

  await test.step('a cell explains why it is chosen', async () => {
    await lab.button('Why? slot 1, global view').click();
    const answer = page.getByRole('region', { name: 'Why?' });
    await expect(answer.getByRole('heading')).toContainText('chosen');
    await expect(answer.getByRole('list', { name: 'What led to this' })).toContainText('n1');
    await page.keyboard.press('Escape');
    await expect(answer).toBeHidden();
  });

  await test.step('the same story opens in Raft', async () => {
    await lab.button('See the same story in Raft').click();
    await lab.button('Next').click();
    await expect(lab.headline()).toContainText('voted for n1 in term 1');
  });

  await test.step('a broken line leads to a violation, and the original run is kept', async () => {
    await page.goto('#world=failover');
    await expect(lab.headline()).toHaveText('The leader n5 crashes.');
    await lab.nextUntil('adopts');
    await lab.button('Show the rule').click();
    await lab.button(/^Break this line.*propose its value/).click();
    // The search has a time limit. On a slow machine, it offers a stored example instead.
    await lab.button(/^Show (me how|the example)$/).click();
    await expect(lab.button('Back to the original run')).toBeVisible();
    await lab.nextUntil('violated');
    await lab.button('Back to the original run').click();
    await expect(lab.headline()).toContainText('adopts');
    expect((await lab.frame()).config.switches).toEqual([]);
  });
});
