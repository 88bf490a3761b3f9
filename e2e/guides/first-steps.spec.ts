import { expect, test as base } from '../support/new-user.ts';

// This first visit runs while the offline cache is being filled.
const test = base.extend({ serviceWorkers: 'allow' });

test(
  'a first visit follows the story, experiments, asks why, switches to Raft, and breaks a line',
  { tag: '@ci' },
  async ({ lab, page }) => {
    await lab.open();

    await test.step('the story plays by itself from the election into the write', async () => {
      await expect(lab.button('Pause')).toBeVisible();
      await lab.selectFastestAutomaticSpeed();
      await expect(page.locator('.board-picture')).toContainText('x=1');
      await lab.pause();
      await lab.nextUntil('This is Multi-Paxos');
    });

    await test.step('an experiment changes the run, and can be undone', async () => {
      await lab.button('Partition').click();
      await expect(lab.button('Heal')).toBeVisible();
      await page.keyboard.press('Control+z');
      await expect(lab.button('Heal')).toBeHidden();
    });

    await test.step('a cell explains why it is chosen', async () => {
      await page.getByRole('gridcell', { name: 'Global view, slot 1:' }).click();
      const answer = page.getByRole('region', { name: 'Why?' });
      await expect(answer.getByRole('heading')).toContainText('chosen');
      await expect(answer.getByRole('list', { name: 'What led to this' })).toContainText('n1');
      await page.keyboard.press('Escape');
      await expect(answer).toBeHidden();
    });

    await test.step('the same story opens in Raft', async () => {
      await lab.choose('Protocol', 'Raft');
      await expect(lab.button('Overwrite an entry')).toBeVisible();
    });

    await test.step('a broken line leads to a violation, and the original run is kept', async () => {
      await page.goto('#world=failover');
      await expect(lab.headline()).toHaveText('A leader failover, step by step');
      await lab.nextUntil('adopts');
      await lab.button('Show the rule').click();
      await lab.button(/^Break this line.*propose its value/).click();
      // The search has a time limit. On a slow machine, it offers a stored example instead.
      await lab.button(/^Show (me how|the example)$/).click();
      await expect(lab.button('Back to the original run')).toBeVisible();
      await lab.nextUntil('violated');
      await lab.nextUntil('is absent');
      await lab.button('Back to the original run').click();
      await expect(lab.headline()).toContainText('adopts');
      expect((await lab.frame()).config.switches).toEqual([]);
    });
  },
);
