// The step-by-step recovery view (rule D7), including a checkpoint and a torn tail.
import { TEST_SCENARIOS } from '../../src/core/scenario/scenarios-testing.ts';
import { expect, test } from '../support/lab.ts';

test(
  'by keyboard: a node restarts from a checkpoint, and its recovery is stepped through',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(TEST_SCENARIOS.recovery);
    const { keyboard } = page;
    await keyboard.press('2');
    await keyboard.press('r');
    await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
    const inspector = page.locator('[data-part="inspector"]');
    await inspector.getByRole('button', { name: 'Step through the recovery' }).focus();
    await keyboard.press('Enter');
    await expect(inspector.getByRole('heading', { name: 'Recovery of n2' })).toBeVisible();
    const list = inspector.getByRole('group', { name: /^Recovery, step by step/ });
    await expect(list).toBeFocused();
    const currentStep = list.locator('[aria-current="step"]');
    await expect(currentStep).toContainText('this is n2’s own disk');
    const soFar = inspector.locator('.recovery-so-far');
    await expect(soFar).toContainText('promisednothing');
    await keyboard.press('ArrowDown');
    await expect(currentStep).toContainText('the newest checkpoint is loaded. It contains the state after slot 15');
    await expect(soFar).toContainText('applied up toslot 15');
    await keyboard.press('End');
    await expect(currentStep).toContainText('n2 has recovered. It has promised ballot');
    const { node } = await page.evaluate(() => ({ node: window.synod.frame()!.nodes.find((n) => n.id === 2)! }));
    await expect(soFar).toContainText(`promised${node.promised!.text}`);
    await expect(soFar).toContainText(`applied up toslot ${node.appliedIndex}`);
    await keyboard.press('ArrowUp');
    await expect(currentStep).toContainText('is applied again');
    await keyboard.press('Space');
    await expect(lab.button('Pause')).toBeVisible();
  },
);

test('opened from the restart event, recovery first truncates a torn tail', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(TEST_SCENARIOS['torn-tail']);
  await page.keyboard.press('3');
  await page.keyboard.press('r');
  await expect(lab.card(3)).toHaveAttribute('data-status', 'up');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'how n3 recovered' }).first().click();
  const list = page.getByRole('group', { name: /^Recovery, step by step/ });
  await expect(list.getByRole('listitem').first()).toContainText(/^truncatedRecord \d+ \(a vote for .* fails its checksum/);
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(list.locator('[aria-current="step"]')).toContainText('this is n3’s own disk');
  await page.getByRole('button', { name: 'Inspect n3' }).click();
  await expect(page.getByRole('heading', { name: 'Node n3' })).toBeVisible();
});
