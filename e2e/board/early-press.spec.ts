// A press of Next counts even if the page is still busy. The tests hold back scripts or press within one task, so each press is early.
import type { Page } from '@playwright/test';
import { dropFiles } from '../support/drop-files.ts';
import { holdScripts } from '../support/hold-scripts.ts';
import { expect, test } from '../support/new-user.ts';

const LESSON = [
  '# Three clusters',
  ...[3, 5, 7].map((size) => `## ${size} nodes\n\n\`\`\`scenario\ncluster ${size}\n\`\`\`\n\nCount the nodes.`),
].join('\n\n');

/** Clicks Next several times before the engine can reply. */
const clickNextAtOnce = (page: Page, count: number): Promise<void> =>
  page.locator('.step-next').evaluate(async (button: HTMLElement, clicks) => {
    for (let n = 0; n < clicks; n++) {
      button.click();
      await Promise.resolve(); // React renders in a microtask.
    }
  }, count);

test('a key that is pressed before the engine starts applies to the linked run', { tag: '@ci' }, async ({ lab, page }) => {
  const release = await holdScripts(page, 'worker-main-');
  // Presses the key as soon as Next appears, before React's passive effects.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (document.querySelector('.step-next') === null) return;
      observer.disconnect();
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', code: 'ArrowRight', bubbles: true }));
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto('#world=failover', { waitUntil: 'commit' });
  await expect(lab.button('Next')).toBeDisabled();
  await release();
  await expect(lab.headline()).toContainText('no running node knows it yet');
});

test('a click while another run opens applies to that run', async ({ lab, page }) => {
  // The story would otherwise reach the expected step by itself.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open();
  await lab.menuButton('.*Multi-Paxos').click();
  const raft = page.getByRole('menu').getByText('Raft', { exact: true });
  await expect(raft).toBeVisible();
  const release = await holdScripts(page);
  await raft.click();
  await lab.button('Next').click();
  await release();
  await expect(lab.headline()).toContainText('starts term 1');
  await lab.waitUntilPaused();
});

test('a dialog that is chosen while another run opens appears for that run', async ({ lab, page }) => {
  await lab.open('#world=late-proposer');
  const release = await holdScripts(page, 'one-value-runs-');
  await lab.button('New cluster').click();
  await lab.choose('Teach', 'Homework');
  expect((await lab.run()).title).not.toBe('One value: 3 acceptors');
  await release();
  await expect(page).toHaveTitle(/One value: 3 acceptors/);
  await lab.button('Make an assignment…').click();
  await page.getByRole('dialog').getByLabel('Title').fill('Milk');
});

for (const [what, prefix] of [
  ['a dropped lesson is read', ''],
  ['a lesson’s panel loads', 'LessonPlayer-'],
] as const)
  test(`a click while ${what} applies to the lesson`, async ({ lab, page }) => {
    await lab.open();
    const release = await holdScripts(page, prefix);
    await Promise.all([page.waitForRequest(`**/assets/${prefix}*.js`), dropFiles(page, [['clusters.md', LESSON]])]);
    await lab.button('Next').click();
    await release();
    await expect(lab.lessonHeading('5 nodes')).toBeVisible();
  });

test('every click counts while earlier ones wait for the engine', { tag: '@ci' }, async ({ lab, page }) => {
  await lab.open('#world=failover');
  await clickNextAtOnce(page, 6);
  await expect(lab.headline()).toContainText('fills that gap');
});

test('a held key does not queue moves', async ({ lab, page }) => {
  await lab.open('#world=failover');
  await page.evaluate(() => {
    for (let n = 0; n < 9; n++) window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', repeat: n > 0 }));
  });
  await expect(lab.headline()).toContainText('now chosen');
  await lab.button('Back').click();
  await expect(lab.headline()).toHaveText('The leader n5 crashes.');
});

test('every click counts while a lesson opens its next stop, but none passes a question', async ({ lab, page }) => {
  const question = '### Question: How many?\n\n- [ ] Six\n- [x] Seven\n\n## The end\n\nThat is all.';
  await lab.open();
  await dropFiles(page, [['clusters.md', `${LESSON}\n\n${question}`]]);
  await expect(page.locator('.lesson[data-phase="there"]')).toBeVisible();
  await clickNextAtOnce(page, 3);
  await expect(lab.lessonHeading('7 nodes')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Explanation' }).getByRole('heading', { name: 'How many?' })).toBeFocused();
});
