// What a first visitor can cause with one or two clicks while the clock runs, and the README's things to try.
import type { Step } from '../../src/core/view/board/step.ts';
import type { LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

async function openAndHurry(lab: LabPage): Promise<void> {
  await lab.open();
  await lab.selectFastestAutomaticSpeed();
}

/** Waits until the clock has reached a step of this kind that lies after the event `after`. */
async function watchUntil(lab: LabPage, kind: Step['kind'], after = 0): Promise<void> {
  await lab.playUntil(async () => {
    const { earlier, step } = (await lab.frame()).board!;
    return [...earlier, step].some((passed) => passed?.kind === kind && passed.event > after);
  });
}

test('the election and the write play by themselves, and Play starts the next chapter', async ({ lab, page }) => {
  await openAndHurry(lab);
  await expect(page.locator('.story-next')).toContainText('Next starts chapter 3');
  await lab.waitUntilPaused();
  await expect(lab.headline()).toContainText('This is Multi-Paxos');
  await lab.button('Play').click();
  await expect(page.locator('.story-next')).toContainText('Next starts chapter 4');
  await lab.button('Back').click();
  await lab.waitUntilPaused();
});

test('reduced motion and a link to a position start paused', async ({ lab, page, openInNewProfile }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open();
  const linked = await openInNewProfile('#world=story&event=5');
  for (const visit of [lab, linked]) expect(await visit.page.evaluate(() => window.synod.playing())).toBe(false);
  expect([(await lab.frame()).event, (await linked.frame()).event]).toEqual([0, 5]);
});

test('a command in Search demonstrates a checkpoint and its transfer', { tag: '@ci' }, async ({ lab }) => {
  await openAndHurry(lab);
  await lab.command('Take a checkpoint and transfer it');
  await watchUntil(lab, 'checkpoint');
  await watchUntil(lab, 'checkpoint-installed');
});

test('two clicks slow one disk, and one partitions the cluster', async ({ lab, page }) => {
  await lab.open();
  // The test needs a playing run. The story would pause at the end of a chapter, but this run never does.
  await lab.world('title Idle\ncluster 3 clients=0\ntimeout n1\nrun until leader n1');
  await lab.button('Play').click();
  await expect(lab.button('Pause')).toBeVisible();
  await lab.card(2).click();
  await lab.waitUntilPaused();
  await page.getByRole('menuitem', { name: 'Slow down its disk' }).click();
  await expect.poll(async () => (await lab.frame()).config.nodeSyncMicros[1] ?? 0).toBeGreaterThan(10_000);
  await expect(lab.playButton()).toHaveText('Pause');
  await lab.button('Partition').click();
  await expect.poll(async () => (await lab.frame()).sides?.length).toBe(2);
});

const THINGS_TO_TRY: Record<string, (lab: LabPage) => Promise<void>> = {
  'Break it': async (lab) => {
    const { event } = await lab.frame();
    await lab.button('Make a gap').click();
    await watchUntil(lab, 'fill', event);
    await expect(lab.page.locator('.board-picture')).toContainText('no-op');
  },
  'Slow the disks': async (lab) => {
    const { event } = await lab.frame();
    await lab.button('Send a write').click();
    await lab.page.getByRole('slider', { name: 'fsync' }).hover();
    await lab.page.mouse.down();
    await lab.page.mouse.move(1360, 400, { steps: 4 });
    await lab.page.mouse.up();
    await expect.poll(async () => (await lab.frame()).config.syncMicros).toBe(100_000);
    await watchUntil(lab, 'answered', event);
    await expect(lab.page.locator('.fsync-effect')).toContainText(/a write takes 1\d\d ms/);
  },
  'Remove a rule': async (lab) => {
    await lab.button('Send a write').click();
    await lab.pause();
    await lab.nextUntil('fsync');
    await lab.button('Show the rule').click();
    await lab
      .button(/^Break this line/)
      .first()
      .click();
    // The search has a time limit. On a slow machine, it offers a stored example instead.
    await expect(lab.button(/^Show (me how|the example)$/)).toBeVisible();
  },
};

const PLACES = { start: null, middle: 'The leader n1 crashes', end: 'That is the whole story' };

// In CI, load.spec.ts overloads the disks, and the journey of the guided view removes a rule.
for (const [thing, tryIt] of Object.entries(THINGS_TO_TRY))
  for (const [place, headline] of Object.entries(PLACES))
    test(
      `the README's “${thing}” works at the ${place}`,
      { tag: thing === 'Break it' && place === 'start' ? '@ci' : [] },
      async ({ lab }) => {
        await openAndHurry(lab);
        if (headline !== null) {
          await lab.nextUntil(headline);
          await lab.playButton().click();
        }
        await tryIt(lab);
      },
    );
