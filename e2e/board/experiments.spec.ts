// A student's first experiments, with the board's own controls. Slow disks are in slow-disks.spec.ts.
import { expect, test, type LabPage } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1366, height: 650 } });

const captionOf = (lab: LabPage) => lab.page.locator('.explanation-text');

async function chooseOnNode(lab: LabPage, node: number, action: string, headline: string): Promise<void> {
  await lab.card(node).click();
  await lab.page.getByRole('menuitem', { name: new RegExp(`^${action}(?! during)`) }).click();
  await expect(lab.headline()).toContainText(headline);
}

for (const world of ['story', 'raft-story']) {
  test.describe(world, () => {
    test.beforeEach(async ({ lab }) => {
      await lab.open(`#world=${world}&event=0`);
      await lab.nextUntil('waits for commands');
    });

    test(
      'a write waits without a majority, until the student restarts a node',
      { tag: world === 'story' ? '@ci' : [] },
      async ({ lab, page }) => {
        for (const node of [2, 3]) await chooseOnNode(lab, node, 'Crash', `n${node} crashes`);
        await lab.button('Send a write').click();
        await expect(captionOf(lab)).toContainText(/You send x=1 to n1.*cannot complete a write/);
        await lab.nextUntil('has settled');
        await expect(captionOf(lab)).toContainText('x=1 still has no reply');

        await expect(lab.button('Next')).toBeDisabled();
        await lab.button('Back to the story').click();
        await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText(['Restart n2.']);
        await lab.button('Keep my changes').click();
        for (const node of [2, 3]) await expect(lab.card(node)).toHaveAttribute('data-status', 'crashed');

        await chooseOnNode(lab, 3, 'Restart', 'n3 restarts');
        await lab.nextUntil('x=1 is done');
        await expect(lab.card(2)).toHaveAttribute('data-status', 'crashed');
      },
    );

    test('only the majority’s side of a partition completes a write, and Heal joins the logs', async ({ lab }) => {
      await lab.button('Partition').click();
      await expect(captionOf(lab)).toContainText('After the election, write to each side');
      await lab.nextUntil('becomes the leader');
      const leader = (await lab.frame()).leader!.node;
      await chooseOnNode(lab, 1, 'Send it a write', 'You send x=1 to n1');
      await chooseOnNode(lab, leader, 'Send it a write', `You send y=2 to n${leader}`);
      await lab.nextUntil('is done');
      await expect(lab.headline()).toContainText(`from n${leader} that y=2 is done`);
      expect((await lab.frame()).log.truth.map((cell) => cell?.text)).not.toContain('x=1');

      await lab.button('Heal').click();
      await lab.nextUntil('has settled');
      await expect(captionOf(lab)).toContainText(/n1, n2 and n3 have applied.*x=1 and y=2/);
      await chooseOnNode(lab, 1, 'Send it a read', 'a read of y');
      await lab.nextUntil('y is 2');
    });

    test('Checkpoint acts while a follower is down, and its restart leads to a transfer', async ({ lab }) => {
      const name = world === 'story' ? 'checkpoint' : 'snapshot';
      const button = lab.page.getByRole('group', { name: 'Try it' }).getByRole('button', { name });
      await chooseOnNode(lab, 2, 'Crash', 'n2 crashes');
      await lab.button('Send a write').click();
      await lab.nextUntil('x=1 is done');
      await button.click();
      await expect(captionOf(lab)).toContainText(`To see a transfer, restart n2 after the ${name} is saved.`);
      await lab.nextUntil(`n1 saves a ${name}`);
      await expect(lab.card(2)).toHaveAttribute('data-status', 'crashed');
      await button.click();
      await expect(lab.notice('n1 has nothing new to save')).toContainText('Send a write');

      await lab.button('Restart n2').click();
      await lab.nextUntil(`n2 installs the ${name}`);
      await chooseOnNode(lab, 1, 'Crash', 'n1 crashes');
      await button.click();
      await expect(lab.notice('There is no leader')).toContainText('wait for an election');
    });

    test('a crash between a write and its fsync loses that copy, and the write still completes', async ({ lab }) => {
      await lab.button('Send a write').click();
      await lab.nextUntil('for fsync');
      await chooseOnNode(lab, 2, 'Crash', 'n2 crashes');
      await expect(captionOf(lab)).toContainText(/loses x=1/);
      await lab.nextUntil('x=1 is done');
      await chooseOnNode(lab, 2, 'Restart', 'n2 restarts');
      await lab.nextUntil('n2 has restarted');
      await expect(captionOf(lab)).toContainText('n2 is behind');
    });
  });
}

test('the suggestions after a checkpoint lead to its transfer', async ({ lab, page }) => {
  await lab.openWorld('title One write\ncluster 3 clients=0\ntimeout n1\nrun 200ms\ncommand x=1 to n1\nrun 200ms');
  await lab.button('Guided view').click();
  await lab.button('Checkpoint').click();
  for (const name of ['Crash n3', 'Write without n3', 'Take a checkpoint', 'Bring n3 back']) {
    await expect(lab.headline()).not.toContainText('has settled');
    await lab.nextUntil('has settled');
    const suggestion = page.getByRole('group', { name: 'What to try next' }).getByRole('button').first();
    await expect(suggestion).toHaveText(name);
    await suggestion.click();
  }
  await lab.nextUntil('n3 installs the checkpoint');
});

test('after Next, the caption is dimmed until the picture has arrived', async ({ lab, page }) => {
  await lab.open('#world=story&event=0');
  await lab.nextUntil('promises ballot');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const states = await captionOf(lab).evaluateHandle((caption) => {
    const seen = new Set<string>();
    new MutationObserver(() =>
      seen.add(`${caption.hasAttribute('data-dimmed')} ${caption.textContent.includes('becomes the leader')}`),
    ).observe(caption, { attributes: true, childList: true, subtree: true });
    return seen;
  });
  await lab.button('Next').click();
  await expect.poll(() => states.evaluate((seen) => [...seen])).toEqual(['true true', 'false true']);
});
