// An input at a past event forks the run. The original events remain as a branch that can be revisited, renamed, removed and restored.
import type { Locator } from '@playwright/test';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

test(
  'an action in the past forks the run, and branches can be revisited, renamed and removed',
  { tag: ['@shared', '@ci'] },
  async ({ lab, page }) => {
    await lab.openWorld(HEALTHY_SCENARIO);
    const early = await lab.digest();
    await lab.until('acknowledged 8');
    const old = await lab.digest();
    await page.evaluate((event) => window.synod.seek(event), early.event);
    await lab.waitForFrame();
    await page.keyboard.press('x');
    await expect(lab.notice('New branch created')).toBeVisible();
    await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
    const branches = page.getByRole('list', { name: 'Branches' });
    await expect(branches.getByRole('listitem')).toHaveCount(1);
    await lab.until('leader n2 or leader n3');
    const other = await lab.digest();

    await test.step('return to the original branch, which is unchanged', async () => {
      await branches.getByRole('button', { name: /^Switch to the branch/ }).click();
      await expect.poll(async () => (await lab.digest()).event).toBe(old.event);
      expect((await lab.digest()).digest).toBe(old.digest);
      await expect(lab.card(1)).toHaveAttribute('data-status', 'up');
    });

    await test.step('rename the other branch', async () => {
      await branches.getByRole('button', { name: /^Actions for/ }).click();
      await page.getByRole('menuitem', { name: 'Rename' }).click();
      const field = page.getByRole('textbox', { name: /^New name of the branch/ });
      await field.fill('without n1');
      await field.press('Enter');
      await expect(branches.getByRole('button', { name: 'Switch to the branch “without n1”' })).toBeVisible();
    });

    await test.step('switch to the renamed branch and back', async () => {
      await branches.getByRole('button', { name: 'Switch to the branch “without n1”' }).click();
      await expect.poll(async () => (await lab.digest()).event).toBe(other.event);
      expect((await lab.digest()).digest).toBe(other.digest);
      await branches.getByRole('button', { name: /^Switch to the branch/ }).click();
      await expect.poll(async () => (await lab.digest()).event).toBe(old.event);
    });

    await test.step('remove the renamed branch', async () => {
      await branches.getByRole('button', { name: 'Actions for “without n1”' }).click();
      await page.getByRole('menuitem', { name: /^Delete/ }).click();
      await expect(branches).toHaveCount(0);
      expect((await lab.digest()).digest).toBe(old.digest);
    });

    await test.step('restore the removed branch', async () => {
      await lab.notice('“without n1” was removed').getByRole('button', { name: 'Restore' }).click();
      await branches.getByRole('button', { name: 'Switch to the branch “without n1”' }).click();
      await expect.poll(async () => (await lab.digest()).digest).toBe(other.digest);
    });
  },
);

test('undo reverts the last action and the events after it', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const before = await lab.digest();
  await page.keyboard.press('2');
  await page.keyboard.press('k');
  await expect(lab.card(2)).toHaveAttribute('data-status', 'crashed');
  await lab.until('acknowledged 6');
  await page.keyboard.press('Control+z');
  await expect(lab.notice('Undone')).toBeVisible();
  await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
  await lab.waitForFrame();
  expect(await lab.digest()).toMatchObject({ digest: before.digest, event: before.event });
  await page.keyboard.press('Control+z');
  await expect(lab.notice('Nothing to undo')).toBeVisible();
});

/** Forks the run into two branches at one event: the leader crashes in the first, and the second has no user inputs. */
async function makeTwoBranches(lab: LabPage): Promise<{ readonly first: number; readonly second: number }> {
  await lab.openWorld(HEALTHY_SCENARIO);
  const fork = (await lab.digest()).event;
  await lab.until('acknowledged 8');
  const first = (await lab.digest()).event;
  await lab.page.evaluate((event) => window.synod.seek(event), fork);
  await lab.waitForFrame();
  await lab.page.keyboard.press('x');
  await expect(lab.card(1)).toHaveAttribute('data-status', 'crashed');
  await lab.until('leader n2 or leader n3');
  return { first, second: (await lab.digest()).event };
}

test('the tree compares two branches side by side, and the comparison leads to the other one', async ({ lab, page }) => {
  const { first } = await makeTwoBranches(lab);
  await page.keyboard.press('a');
  const tree = page.getByRole('dialog', { name: 'Branches', exact: true });
  await expect(tree.getByRole('treeitem', { name: /^Crash n1/ })).toBeFocused();
  await page.keyboard.press('c');
  const compared = page.getByRole('dialog', { name: 'Two branches' });
  await expect(compared.getByRole('region', { name: 'Right: Crash n1' })).toBeVisible();
  await expect(compared.getByRole('region', { name: 'The difference' })).toContainText('n1');
  await compared.getByRole('region', { name: 'Left: First run' }).getByRole('button', { name: 'Go to branch' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(lab.card(1)).toHaveAttribute('data-status', 'up');
  // The branch opens at the compared step, and not at its end.
  await expect.poll(async () => (await lab.digest()).event).toBeLessThan(first);
});

test('the branch tree supports selecting, renaming and removing a subtree by keyboard', { tag: '@shared' }, async ({ lab, page }) => {
  const { second } = await makeTwoBranches(lab);
  await page.evaluate((event) => window.synod.seek(event), second - 10);
  await page.evaluate(() => window.synod.input({ kind: 'isolate', node: 3 }));
  await lab.waitForFrame();
  await page.keyboard.press('a');
  const dialog = page.getByRole('dialog', { name: 'Branches' });
  const row = (name: RegExp): Locator => dialog.getByRole('treeitem', { name });
  await expect(dialog.getByRole('treeitem')).toHaveCount(3);
  await expect(row(/^Isolate n3/)).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await expect(row(/^Crash n1/)).toBeFocused();
  await page.keyboard.press('F2');
  await page.keyboard.type('Without its leader');
  await page.keyboard.press('Enter');
  await expect(row(/^Without its leader/)).toBeVisible();
  await row(/^Without its leader/).focus();
  await page.keyboard.press('Enter');
  await expect(row(/^Without its leader/)).toHaveAttribute('aria-current', 'true');
  expect((await lab.digest()).event).toBe(second);
  await page.keyboard.press('Delete');
  await expect(dialog.getByRole('treeitem')).toHaveCount(1);
  await dialog.getByRole('button', { name: 'Restore' }).click();
  await expect(dialog.getByRole('treeitem')).toHaveCount(3);
  await row(/^Without its leader/).click();
  await page.keyboard.press('Delete');
  await expect(dialog).toContainText('“Without its leader” was deleted.');
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect.poll(async () => (await lab.run()).branches.length).toBe(3);
});
