// Violation search: disable a protocol rule, search for a safety violation, and play the run up to that violation.
import '../../src/protocols/register/all.ts';
import { readFile } from 'node:fs/promises';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { HEALTHY_SCENARIO, expect, test, type LabPage } from '../support/lab.ts';

const resultRegion = (lab: LabPage) => lab.drawer('Random testing').getByRole('region', { name: /is violated in seed/ });

test('by keyboard: a rule is disabled, and a violation is found, shrunk, played and flagged', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const { keyboard } = page;
  await keyboard.press('v');
  const drawer = lab.drawer('Random testing');
  const begin = drawer.getByRole('button', {
    name: 'Find a violation',
    exact: true,
  });
  await expect(begin).toBeFocused();

  await test.step('choose the rule from the list', async () => {
    for (const _ of ['last seed', 'first seed', 'rule']) await keyboard.press('Shift+Tab');
    await expect(drawer.getByRole('combobox', { name: 'Bug', exact: true })).toBeFocused();
    await keyboard.press('Enter');
    await expect(page.getByRole('option', { name: /^Promise before sync/ })).toBeFocused();
    await keyboard.press('Home');
    await expect(page.getByRole('option', { name: /^None/ })).toBeFocused();
    await keyboard.type('promise');
    await expect(page.getByRole('option', { name: /^Promise before sync/ })).toBeFocused();
    await keyboard.press('Enter');
    await expect(drawer.getByText('An acceptor sends its promise before syncing it to disk (rule D2 off).')).toBeVisible();
  });

  await test.step('the search finds a violation and shrinks it', async () => {
    for (const _ of ['first seed', 'last seed', 'begin']) await keyboard.press('Tab');
    await expect(begin).toBeFocused();
    await keyboard.press('Enter');
    await expect(resultRegion(lab)).toBeVisible();
    await expect(drawer.getByRole('status')).toContainText('Testing has finished.');
    await expect(resultRegion(lab).getByRole('row', { name: /^Events/ })).toBeVisible();
    await expect(begin).toBeFocused();
  });

  await test.step('the run plays up to the violation', async () => {
    await keyboard.press('Tab');
    await expect(resultRegion(lab).getByRole('button', { name: 'Play the run' })).toBeFocused();
    await lab.waitForPlayAfter(() => keyboard.press('Enter'));
    await expect
      .poll(async () => (await lab.run()).title)
      .toMatch(/^I\d+ is violated without a rule \(promise-before-sync\): seed \d+, minimized$/);
    const state = page.getByRole('region', { name: 'Run status' });
    await expect(state.getByText('A rule is off.')).toBeVisible();
    await expect(state.getByText(/^Violated at event .*\(I\d+\)/)).toBeVisible();
    await expect(lab.button('Play')).toBeVisible();
    await expect.poll(() => lab.frame().then(({ violation, event }) => violation?.event === event - 1)).toBe(true);
  });

  await test.step('the result survives closing and reopening the drawer', async () => {
    await keyboard.press('v');
    await expect(drawer).toHaveCount(0);
    await expect(lab.card(1)).toBeVisible();
    await keyboard.press('v');
    await expect(resultRegion(lab)).toBeVisible();
  });
});

test('the result can be saved as a scenario that reproduces the violation', { tag: '@shared' }, async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('v');
  const drawer = lab.drawer('Random testing');
  await drawer.getByRole('combobox', { name: 'Bug', exact: true }).click();
  await page.getByRole('option', { name: /^Reply early/ }).click();
  await drawer.getByRole('button', { name: 'Find a violation', exact: true }).click();
  await expect(resultRegion(lab)).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), resultRegion(lab).getByRole('button', { name: 'Save' }).click()]);
  expect(download.suggestedFilename()).toMatch(/^seed-\d+-I9\.scenario\.txt$/);
  const opened = loadAndSetUpScenario(await readFile(await download.path(), 'utf8'));
  expect(opened.ok && opened.value.violation?.invariant).toBe('I9');
  await resultRegion(lab).locator('summary', { hasText: 'Scenario' }).click();
  await expect(resultRegion(lab).locator('pre')).toContainText('break=reply-early');
});

test(
  'with all rules on, the search reports no violation; it can be stopped, and rejects an invalid seed range',
  { tag: '@shared' },
  async ({ lab, page }) => {
    await lab.openWorld(HEALTHY_SCENARIO);
    const checks = await lab.openDrawer('Invariants');
    await checks.getByRole('radio', { name: 'Random testing' }).click();
    const drawer = lab.drawer('Random testing');
    await drawer.getByRole('combobox', { name: 'Bug', exact: true }).click();
    await page.getByRole('option', { name: /^None/ }).click();
    const begin = drawer.getByRole('button', {
      name: 'Find a violation',
      exact: true,
    });
    const last = drawer.getByRole('textbox', { name: 'Last seed' });
    await last.fill('0');
    await expect(drawer.getByText(/^“0” is not valid\. Enter a whole number/)).toBeVisible();
    await expect(begin).toBeDisabled();
    await last.fill('5');
    await begin.click();
    await expect(drawer.getByText(/^No invariant was violated in 5 seeds: [\d,]+ events, [\d,]+ faults and other inputs\.$/)).toBeVisible();
    await last.fill('1000000');
    await begin.click();
    await drawer.getByRole('button', { name: 'Stop' }).click();
    await expect(drawer.getByText(/^No invariant was violated in [\d,]+ seeds?: .* Testing was stopped early\.$/)).toBeVisible();
    await expect.poll(async () => (await lab.run()).title).toBe('A calm cluster');
  },
);

test('in the guided view, the search starts from the rule that is off, and its run plays to the violation', async ({ lab, page }) => {
  await lab.openWorld('title Broken\ncluster 3 break=own-value');
  await page.getByRole('button', { name: 'Guided view' }).click();
  await lab.command('Random testing');
  const drawer = lab.drawer('Random testing');
  await expect(drawer.getByRole('combobox', { name: 'Bug', exact: true })).toContainText('Own value');
  await drawer.getByRole('button', { name: 'Find a violation', exact: true }).click();
  await lab.waitForPlayAfter(() => drawer.getByRole('button', { name: 'Play the run' }).click());
  await lab.selectFastestAutomaticSpeed();
  await expect.poll(async () => (await lab.frame()).violation?.invariant).toBe('I5');
  expect((await lab.frame()).config.switches).toEqual(['own-value']);
});
