// Screenshot states for the guided view.
import { expect } from '@playwright/test';
import type { PageDriver, ScreenshotSetups } from '../page-driver.ts';

/** Opens the failover scenario and presses Next once for each headline. */
async function stepThrough(t: PageDriver, ...headlines: readonly string[]): Promise<void> {
  await t.open('#world=failover', { view: 'guided' });
  for (const headline of headlines) {
    await t.lab.button('Next').click();
    await expect(t.page.getByRole('region', { name: 'Explanation' })).toContainText(headline);
  }
}

const TO_THE_GAP = ['now chosen', 'times out', 'sends Prepare', 'becomes the leader', 'adopts', 'fills that gap'];

export const GUIDED_SCREENSHOTS: ScreenshotSetups = {
  'guided-first': (t) => t.open('', { view: 'guided' }),
  'guided-prepare': (t) => stepThrough(t, ...TO_THE_GAP.slice(0, 3)),
  'guided-gap': (t) => stepThrough(t, ...TO_THE_GAP),
  'guided-why': async (t) => {
    await stepThrough(t, ...TO_THE_GAP, 'sends Accept');
    await t.page.getByRole('gridcell', { name: 'n1, slot 4:' }).click();
    await expect(t.page.getByRole('region', { name: 'Why?' })).toContainText('no-op');
  },
  'guided-lesson': async (t) => {
    await t.open('#lesson=leader-dies', { view: 'guided' });
    await t.lab.button('Question').click();
    await expect(t.page.locator('.answer').first()).toBeVisible();
  },
  'guided-link-copied': async (t) => {
    await t.context.grantPermissions(['clipboard-write']);
    await stepThrough(t);
    await t.key('Shift+L');
    await expect(t.lab.button('Other ways to share…')).toBeVisible();
  },
  'dialog-export-diagram': async (t) => {
    await stepThrough(t, ...TO_THE_GAP.slice(0, 4));
    const dialog = await t.exportDialog('Figure for print');
    await dialog.getByRole('combobox', { name: 'View' }).click();
    await t.page.getByRole('option', { name: /Space–time/ }).click();
    await expect(dialog.getByRole('img', { name: /space–time diagram/ }).first()).toBeVisible();
  },
  'dialog-my-runs': async (t) => {
    await stepThrough(t);
    await t.lab.world('title A slow disk\ncluster 3\nrun until acknowledged 20');
    await t.lab.choose('Scenarios', 'My runs');
    await expect(t.page.locator('#drawer').getByText('A slow disk').first()).toBeVisible();
    // The closed menu leaves the pointer over a log entry.
    await t.page.mouse.move(0, 0);
  },
  'guided-one-value': async (t) => {
    await stepThrough(t);
    await t.lab.choose('Protocol', 'Paxos for one value');
    await expect.poll(async () => (await t.lab.frame()).config.oneValue).toBe(true);
    await t.lab.nextUntil('must give up');
  },
  'guided-build-paxos': async (t) => {
    await t.open('#build=late-accept', { view: 'guided' });
    await t.lab.button('Wrong call').click();
    await expect(t.lab.headline()).toContainText('onAccept');
  },
  'guided-assignment': async (t) => {
    await t.open('#world=fill-a-slot-with-a-no-op&assignment', { view: 'guided' });
    await t.lab.button('Practice without an ID').click();
    await expect(t.page.locator('.assignment-goal').first()).toBeVisible();
  },
  'guided-rule': async (t) => {
    await stepThrough(t, ...TO_THE_GAP);
    if (t.phone) {
      await t.lab.button('More actions').click();
      await t.page.getByRole('menuitem', { name: 'Show the rule' }).click();
    } else await t.lab.button('Show the rule').click();
    await expect(t.page.locator('.pseudocode').first()).toBeVisible();
  },
};
