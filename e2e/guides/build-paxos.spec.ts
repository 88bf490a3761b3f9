import { readFile } from 'node:fs/promises';
import { findAxeViolations } from '../../tools/tests/axe.ts';
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { LabPage } from '../support/lab.ts';
import { expect, test } from '../support/new-user.ts';

test('a student passes a level by keyboard alone, and keeps the draft', { tag: '@ci' }, async ({ lab, page, context }) => {
  const keys = new KeyboardPageDriver(lab);
  const code = page.getByRole('textbox', { name: 'Your code' });
  const result = page.getByRole('group', { name: 'Result' });
  await lab.open();
  const firstRun = (await lab.run()).id;
  await keys.press(lab.menuButton('Learn'));
  await page.getByRole('menuitem', { name: /^Build Paxos/ }).press('Enter');

  await test.step('the level fails', async () => {
    await expect(page.getByRole('heading', { name: 'A node is down', exact: true })).toBeFocused();
    await keys.press(lab.button('Watch it fail'));
    await keys.press(lab.button('Harm'));
    await expect(result).toContainText('returned false');
    await keys.press(lab.button('Wrong call'));
    await expect(code.locator('[data-mark=wrong]').last()).toContainText('>= size');
    await keys.press(lab.button('Hint'));
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await expect.poll(() => findAxeViolations(page, '.rule-editor')).toEqual([]);
    }
  });

  await test.step('the repair passes', async () => {
    await keys.press(lab.button('Repair isChosen'));
    await expect(code).toBeFocused();
    const { event } = await lab.frame();
    await page.keyboard.type('\nif (replies.filter((r) => r.bal');
    await expect(page.getByRole('option', { name: 'ballot' })).toBeVisible();
    await page.keyboard.type('lot === ballot).length > size / 2) return true;');
    expect((await lab.frame()).event, 'typing triggers no shortcut').toBe(event);
    await expect(result).toContainText('Outdated');
    await page.keyboard.press('Control+Enter');
    await expect(result).toContainText('Level passed.');
    await keys.press(lab.button('Next level'));
    await expect(page).toHaveURL(/#build=second-proposer$/);
  });

  await test.step('Back leaves the editor, and Forward returns', async () => {
    await page.goBack();
    await expect(code).toHaveCount(0);
    expect((await lab.run()).id).toBe(firstRun);
    await page.goForward();
    await expect(lab.button('Watch it fail')).toBeVisible();
  });

  await test.step('the draft survives a reload, and another tab shares it', async () => {
    await keys.tabTo(code);
    await page.keyboard.type(' // first tab');
    await page.reload();
    await expect(code).toContainText('// first tab');
    await expect(lab.button(/^Level 2 of \d+, 1 passed/)).toBeVisible();
    const other = new LabPage(await context.newPage());
    await other.open(page.url());
    await other.page.getByRole('textbox', { name: 'Your code' }).pressSequentially(', second tab');
    await expect(code).toContainText('// first tab, second tab');
    await other.page.close();
    const download = page.waitForEvent('download');
    await keys.press(lab.button('Download rules.js'));
    expect(await readFile(await (await download).path(), 'utf8')).toContain('> size / 2) return true;');
  });

  await test.step('a later visit returns to the level and the draft', async () => {
    await page.close();
    const later = new LabPage(await context.newPage());
    await later.open();
    await later.command('Edit your code');
    await expect(later.page.getByRole('textbox', { name: 'Your code' })).toContainText('// first tab, second tab');
    await expect(later.button(/^Level 2 of \d+, 1 passed/)).toBeVisible();
  });
});
