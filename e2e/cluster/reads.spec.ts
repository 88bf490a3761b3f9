// Tests every read mode against the linearizability checker, and how a non-linearizable history is displayed.
import { findBuiltInScenario } from '../../src/core/scenario/built-in-scenarios.ts';
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { expect, test, findPageText } from '../support/lab.ts';

const LEASES = `
title Leases for all
cluster 3 seed=3 clients=2 lease=300ms follower-lease=120ms reads=50%
timeout n1
run until leader n1
run until lease
run until acknowledged 4
`;

test('reads in each mode are answered and labeled, and the history is linearizable', { tag: ['@shared', '@ci'] }, async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(LEASES);
  await page.keyboard.press('n');
  const clients = lab.drawer('Clients');
  await user.choose(clients.getByRole('radiogroup', { name: 'Operation' }), 'get');
  const latest = clients.getByRole('list', { name: 'Your latest commands' }).getByRole('listitem').first();
  for (const [mode, label] of [
    [/^Through the log/, null],
    [/^Leader with quorum check/, 'Leader with quorum check'],
    [/^Leader lease/, 'Leader lease'],
    [/^Follower lease/, 'Follower lease'],
    [/^Stale read/, 'Stale read'],
  ] as const)
    await test.step(String(mode), async () => {
      await user.select(clients.getByRole('combobox', { name: 'Read mode', exact: true }), mode);
      if (label === 'Follower lease') await user.select(clients.getByRole('combobox', { name: 'Target node' }), 'to n2');
      await user.press(clients.getByRole('button', { name: 'Send' }));
      await lab.until('answer you');
      await expect(latest).toHaveAttribute('data-state', 'answered');
      if (label !== null) await expect(latest).toContainText(label);
    });

  const numbers = await user.drawer(8, 'Metrics');
  await lab.until('acknowledged 40');
  await expect(numbers.getByRole('table', { name: 'Reads by mode' })).toBeVisible();

  const checks = await user.drawer(7, 'Invariants');
  await user.press(checks.getByRole('button', { name: 'Check linearizability' }));
  await expect(checks.getByText('Linearizable', { exact: true })).toBeVisible();
  await expect(checks.getByText(/\d+ operations on \d+ keys, up to event/)).toBeVisible();
  await expect(checks.getByText(/skipped, because stale reads/)).toBeVisible();
});

test('a read without a quorum violates I10, and the failing window shows the crash and the unknown outcome', async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(findBuiltInScenario('read-asks-nobody')!.text);
  await expect(findPageText(page, 'A rule is off.')).toBeVisible();
  await user.runUntil('violation');
  await expect(findPageText(page, /^Violated at event .*\(I10\)/)).toBeVisible();

  await test.step('the run goes on, and the check stays failed', async () => {
    const { event } = await lab.digest();
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(async () => (await lab.digest()).event).toBe(event + 1);
    await user.runUntil('answer you');
    await expect(lab.button('Go to the violation')).toBeVisible();
  });

  await test.step('three operations, one with an unknown outcome, have no linearization', async () => {
    const checks = await user.drawer(7, 'Invariants');
    await user.press(checks.getByRole('button', { name: 'Check linearizability' }));
    await expect(checks.getByText('Not linearizable', { exact: true })).toBeVisible();
    const lanes = checks.getByRole('img', { name: 'Timeline of the operations on x' });
    await expect(lanes.locator('.window-lane')).toHaveCount(3);
    await expect(lanes).toContainText('x=2 → unknown');
    await expect(lanes.locator('.window-bar[data-open]')).toHaveCount(1);
    await expect(lanes.locator('[data-wrong]')).toContainText('x? → 1');
    await expect(checks.locator('.window-line[data-kind="crash"]')).toHaveCount(1);
    await expect(checks.getByText('No order of the operations explains this reply.')).toBeVisible();
    await expect(page.getByRole('img', { name: 'Not linearizable here' })).toBeVisible();
    await user.press(checks.getByRole('button', { name: 'Show on the timeline' }));
    await expect(page.locator('.timeline[data-zoomed]')).toBeVisible();
  });
});

test('the phantom write is acknowledged but cannot be read', async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(findBuiltInScenario('phantom')!.text);
  await user.runUntil('violation');
  await expect(findPageText(page, /^Violated at event .*\(I9\)/)).toBeVisible();
  await user.runUntil('acknowledged x=7');
  await user.runUntil('election');
  await page.keyboard.press('e');
  await expect.poll(async () => (await lab.frame()).cuts.length).toBe(0);
  await page.keyboard.press('n');
  const clients = lab.drawer('Clients');
  await user.choose(clients.getByRole('radiogroup', { name: 'Operation' }), 'get');
  await user.press(clients.getByRole('button', { name: 'Send' }));
  await lab.until('answer you');
  await expect(clients.getByRole('list', { name: 'Your latest commands' }).getByRole('listitem').first()).toContainText('absent');
});
