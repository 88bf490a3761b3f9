// Injects each disk fault by keyboard and checks the node card, stored log and event list. Also covers rejoining under a new identity after
// disk loss (rule D8).
import { TEST_SCENARIOS } from '../../src/core/scenario/scenarios-testing.ts';
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { HEALTHY_SCENARIO, expect, test, findPageText, type LabPage } from '../support/lab.ts';

test('a disk is filled, freed and stalled, and its node crashes at a write', { tag: ['@shared', '@ci'] }, async ({ lab }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await user.drawerFromMenu('Tools', 'Disks');
  const faults = drawer.getByRole('list', { name: 'Disk faults for n2' });
  await user.choose(drawer.getByRole('radiogroup', { name: 'Node', exact: true }), 'n2');

  await test.step('a full disk stops the node at its next write, and freeing it brings the node back', async () => {
    await user.press(faults.getByRole('button', { name: 'Fill disk' }));
    await user.runUntil('disk-full n2');
    await expect(lab.card(2)).toHaveAccessibleName(/its disk is full/);
    await user.press(faults.getByRole('button', { name: 'Free disk space' }));
    await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
    await expect(lab.event(/room on n2|n2 comes? back|n2.*disk/).first()).toBeVisible();
  });

  await test.step('a stalled disk delays the sync', async () => {
    await user.runUntil('write n2');
    await user.press(faults.getByRole('button', { name: 'Stall fsync' }));
    await expect(lab.event(/n2’s disk stalls/).first()).toBeVisible();
    await expect(lab.card(2)).toHaveAccessibleName(/written but not synced; an fsync is in progress/);
    expect((await lab.node(2)).disk.sync!.dueAt - (await lab.frame()).at).toBeGreaterThan(400_000);
  });

  await test.step('the node crashes between a write and its sync, and restarts', async () => {
    await lab.until('synced n2');
    await user.press(faults.getByRole('button', { name: 'Crash at a write' }));
    await expect(lab.card(2)).toHaveAccessibleName(/n2, crashed/);
    await expect(lab.event(/n2 crashes and loses its memory/).first()).toBeVisible();
    await user.press(faults.getByRole('button', { name: 'Restart' }));
    await expect(lab.card(2)).toHaveAttribute('data-status', 'up');
  });
});

test('a node with a damaged record stays out of the protocol and rejoins under a new identity', async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(TEST_SCENARIOS['damaged-record']);
  await expect(lab.card(3)).toHaveAccessibleName(/its disk is damaged/);
  await page.keyboard.press('3');
  const details = page.locator('[data-part="inspector"]');
  await expect(details).toContainText(/record \d+ of its log is damaged/);
  await details.getByRole('button', { name: 'Show the records on disk' }).click();
  await expect(page.getByRole('region', { name: 'Records', exact: true })).toContainText(/Vote in slot \d+: [^.]*, ballot 1\.n1, damaged/);
  await rejoin(user, lab, 3);
});

test(
  'a lost disk is detected (D8), and the node rejoins under a new identity, catches up and votes',
  { tag: '@shared' },
  async ({ lab }) => {
    const user = new KeyboardPageDriver(lab);
    await lab.openWorld(HEALTHY_SCENARIO.replace('cluster 3', 'cluster 5'));
    const drawer = await user.drawerFromMenu('Tools', 'Disks');
    await user.choose(drawer.getByRole('radiogroup', { name: 'Node', exact: true }), 'n4');
    const faults = drawer.getByRole('list', { name: 'Disk faults for n4' });
    await user.press(faults.getByRole('button', { name: 'Crash', exact: true }));
    await user.press(faults.getByRole('button', { name: 'Lose disk' }));
    await expect(lab.event(/n4’s disk is wiped/).first()).toBeVisible();
    await user.press(faults.getByRole('button', { name: 'Restart' }));
    await expect(lab.card(4)).toHaveAccessibleName(/its disk is empty: what it had promised is lost/);
    await rejoin(user, lab, 4);
  },
);

/** Rejoins the node under a new identity from the Cluster drawer (rules D8, M5). */
async function rejoin(user: KeyboardPageDriver, lab: LabPage, node: number): Promise<void> {
  const cluster = await user.drawer(3, 'Cluster');
  await expect(cluster.getByText(/so it cannot participate \(rule D8\)/)).toBeVisible();
  await user.press(cluster.getByRole('button', { name: `Rejoin n${node} under a new identity` }));
  await expect.poll(async () => (await lab.frame()).nodes.length).toBe(6);
  await user.runUntil('member n6');
  const members = [1, 2, 3, 4, 5, 6].filter((n) => n !== node);
  await lab.until(`configuration {${members.map((n) => `n${n}`).join(' ')}} governs`);
  await lab.until('sent Accepted n6 -> any');
  await expect(lab.card(6)).toHaveAccessibleName(/n6, follower/);
}

test('restart truncates a torn tail, manual damage is detected, and I4 catches a failed battery', async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(TEST_SCENARIOS['torn-tail']);
  await page.keyboard.press('3');
  await page.keyboard.press('r');
  await expect(lab.card(3)).toHaveAttribute('data-status', 'up');
  await page.keyboard.press('Escape');
  await expect(lab.event(/torn/).first()).toBeVisible();

  const drawer = await user.drawerFromMenu('Tools', 'Disks');
  await user.choose(drawer.getByRole('radiogroup', { name: 'Node', exact: true }), 'n3');
  const faults = drawer.getByRole('list', { name: 'Disk faults for n3' });
  await user.press(faults.getByRole('button', { name: 'Crash', exact: true }));
  await user.select(faults.getByRole('combobox', { name: 'Record to corrupt' }), /^3: /);
  await user.press(faults.getByRole('button', { name: 'Corrupt record' }));
  await user.press(faults.getByRole('button', { name: 'Restart' }));
  await expect(lab.card(3)).toHaveAccessibleName(/record 3 of its log is damaged/);

  await user.closeDrawer();
  await lab.world(TEST_SCENARIOS['disk-battery']);
  const disks = await user.drawerFromMenu('Tools', 'Disks');
  await user.choose(disks.getByRole('radiogroup', { name: 'Node', exact: true }), 'n2');
  await user.press(disks.getByRole('button', { name: 'Fail battery' }));
  await expect(lab.card(2)).toHaveAccessibleName(/write cache battery has failed/);
  await user.press(disks.getByRole('list', { name: 'Disk faults for n2' }).getByRole('button', { name: 'Crash', exact: true }));
  await expect(findPageText(page, /^Violated at event .*\(I[49]\)/)).toBeVisible();
});

test(
  'devices and sync policies: unsafe settings are flagged, and the cost of a crash is shown',
  { tag: '@shared' },
  async ({ lab, page }) => {
    const user = new KeyboardPageDriver(lab);
    await lab.openWorld(HEALTHY_SCENARIO.replace('clients=2', 'clients=6 think=0'));
    const drawer = await user.drawer(5, 'Disks');
    for (const [name, micros, battery] of [
      [/^NVMe/, 100, false],
      [/^Spinning/, 8000, false],
      [/^Battery/, 8000, true],
    ] as const) {
      await user.choose(drawer.getByRole('radiogroup', { name: 'Device' }), name);
      await expect.poll(async () => (await lab.frame()).config).toMatchObject({ syncMicros: micros, battery });
    }
    await user.choose(drawer.getByRole('radiogroup', { name: 'Device' }), /^Spinning/);
    await expect.poll(async () => (await lab.frame()).config).toMatchObject({ syncMicros: 8000, battery: false });
    await user.slide(drawer.getByRole('slider', { name: 'Default fsync latency' }), 'PageUp', 10);
    await user.select(drawer.getByRole('combobox', { name: 'fsync policy' }), /^Background/);
    await expect(drawer.getByRole('note')).toContainText('This is not Paxos');
    await expect(findPageText(page, 'A rule is off.')).toBeVisible();
    const numbers = await user.drawer(8, 'Metrics');
    await expect(numbers.getByText('If all crash: acknowledged commands lost')).toBeVisible();
    await expect(async () => {
      await lab.until(`acknowledged ${(await lab.frame()).counters.acknowledged + 1}`);
      expect((await lab.frame()).crashCost!.acknowledged).toBeGreaterThan(0);
    }).toPass();
  },
);
