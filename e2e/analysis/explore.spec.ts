// With two candidates, either command can be chosen. The model checker finds both outcomes, and each plays as its own branch.
import { expect, test } from '../support/lab.ts';

const DUEL = `
title Two candidates, two commands
cluster 3 clients=0 window=1 alpha=1
timeout n1
timeout n3
command x=1 to n1
command x=2 to n3
`;

test('a student explores the possible outcomes and plays each of them', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  await lab.openWorld(DUEL);
  await page.keyboard.press('Shift+V');
  const drawer = lab.drawer('Model checker');
  const begin = drawer.getByRole('button', { name: 'Try every order' });
  await expect(begin).toBeFocused();
  await drawer.getByRole('radiogroup', { name: 'Election timeouts' }).getByRole('radio', { name: '0' }).click();
  await drawer.getByRole('textbox', { name: /^Condition to reach/ }).fill('leader n3');
  await page.keyboard.press('Enter');

  const found = drawer.getByRole('region', { name: 'Possible outcomes' });
  await expect(found.getByText('No violation found within these bounds')).toBeVisible();
  await found.getByRole('button', { name: 'Raise to 1: Timers were not explored.' }).click();
  await expect(found.getByText('Searching.')).toBeVisible();
  await expect(found.getByText('Slot 1 can still hold')).toBeVisible();
  await expect(found.getByRole('button', { name: 'Play: Slot 1: x=2' })).toBeVisible();
  await expect(found.getByRole('button', { name: 'Play: leader n3' })).toBeVisible();
  await drawer.getByRole('button', { name: 'Stop' }).click();
  await expect(found.getByText('Incomplete: other outcomes may be possible.')).toBeVisible();

  for (const value of ['x=2', 'x=1']) {
    await lab.waitForPlayAfter(() => found.getByRole('button', { name: `Play: Slot 1: ${value}` }).click());
    await expect.poll(async () => (await lab.run()).branches.find((b) => b.current)?.name).toBe(`Slot 1: ${value}`);
    await expect(page.getByRole('region', { name: 'Log' }).getByText(value).first()).toBeVisible();
    await lab.pause();
    await page.keyboard.press('End');
    await expect.poll(async () => (await lab.frame()).event).toBe((await lab.run()).tipEvent);
  }
  expect((await lab.run()).branches.length).toBe(3);
});

test('with a rule off, the suggested bounds and a smaller cluster lead to the violation', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld('title Own value\ncluster 5 break=own-value');
  await page.keyboard.press('Shift+V');
  const drawer = lab.drawer('Model checker');
  await expect(drawer.getByText('These bounds are enough for the bug “Own value”')).toBeVisible();
  await drawer.getByRole('button', { name: 'Try every order' }).click();
  await drawer.getByRole('button', { name: 'Search a new cluster of 3 nodes' }).click();
  await expect(drawer.getByText('An invariant can be violated')).toBeVisible({ timeout: 60_000 });
  expect((await lab.frame()).config).toMatchObject({ nodes: 3, switches: ['own-value'] });
});
