// Changes cluster settings by keyboard and checks the results. Some settings need a new simulation; the rest apply immediately.
import { KeyboardPageDriver } from '../support/keyboard-user.ts';
import { HEALTHY_SCENARIO, expect, test, findPageText, type LabPage } from '../support/lab.ts';

/** Starts a new simulation with the settings that were edited but not yet applied. */
async function startNewWorld(user: KeyboardPageDriver, lab: LabPage): Promise<void> {
  const offer = lab.page.getByRole('region', {
    name: 'New run',
    exact: true,
  });
  await user.press(offer.getByRole('button', { name: /^Start the/ }));
}

/** Counts the Phase 1 messages sent until the next command is acknowledged. */
async function countPhase1Messages(lab: LabPage): Promise<number> {
  const before = (await lab.frame()).counters;
  await lab.until(`acknowledged ${before.acknowledged + 1}`);
  return (await lab.frame()).counters.phase1 - before.phase1;
}

test('elections: Basic runs Phase 1 for every command, and Lazy waits for the first request', async ({ lab }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(HEALTHY_SCENARIO.replace('clients=2', 'clients=1'));
  expect(await countPhase1Messages(lab)).toBe(0);
  const cluster = await user.drawer(3, 'Cluster');
  await user.choose(cluster.getByRole('radiogroup', { name: 'Election' }), 'Basic');
  await lab.waitForPlayAfter(() => startNewWorld(user, lab));
  await expect.poll(async () => (await lab.frame()).config.election).toBe('basic');
  await lab.pause();
  await lab.until('acknowledged 1');
  expect(await countPhase1Messages(lab)).toBeGreaterThanOrEqual(3);
  await expect(lab.event(/starts an election/).first()).toBeVisible();

  await user.choose(cluster.getByRole('radiogroup', { name: 'Election' }), 'Lazy');
  await user.slide(cluster.getByRole('slider', { name: 'Nodes' }), 'ArrowRight', 2);
  await lab.waitForPlayAfter(() => startNewWorld(user, lab));
  await expect.poll(async () => (await lab.frame()).config.election).toBe('lazy');
  await lab.pause();
  // Rewind to the start, because the election may have begun before playback was paused.
  await lab.page.evaluate(() => window.synod.seek(0));
  await lab.until('candidacy');
  expect((await lab.eventDescriptions()).join(' ')).toMatch(/request/i);
});

test('batching, checkpoint and processor settings can be changed during a run', { tag: '@shared' }, async ({ lab }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(HEALTHY_SCENARIO.replace('clients=2', 'clients=8 think=0 window=2'));
  const cluster = await user.drawer(3, 'Cluster');

  await test.step('batches: several commands in one slot', async () => {
    const batching = await user.expand(cluster, 'Batching');
    await user.slide(batching.getByRole('slider', { name: 'Batch size' }), 'End');
    await expect.poll(async () => (await lab.frame()).config.batchSize).toBeGreaterThan(8);
    const { commands = 0, phase2Rounds = 0 } = (await lab.frame()).counters;
    await lab.until(`acknowledged ${(await lab.frame()).counters.acknowledged + 40}`);
    const after = (await lab.frame()).counters;
    expect((after.commands! - commands) / (after.phase2Rounds! - phase2Rounds)).toBeGreaterThan(1.5);
    await lab.findEarlierCell(lab.page.locator('.log-cell', { hasText: /\+\d/ }));
  });

  await test.step('a slow, coordinated, blocking checkpoint', async () => {
    const checkpoints = await user.expand(cluster, 'Checkpoints');
    await user.choose(checkpoints.getByRole('radiogroup', { name: 'Checkpoint coordination' }), 'Coordinated');
    await user.choose(checkpoints.getByRole('radiogroup', { name: 'Checkpoint mode' }), 'Blocking');
    await user.slide(checkpoints.getByRole('slider', { name: 'Serialization time per KiB' }), 'PageUp', 4);
    await user.slide(checkpoints.getByRole('slider', { name: 'Checkpoint interval' }), 'PageDown', 1);
    await expect
      .poll(async () => (await lab.frame()).config)
      .toMatchObject({
        checkpointPolicy: 'coordinated',
        checkpointMode: 'blocking',
      });
    await lab.until('checkpointing');
    await expect(lab.event(/starts a checkpoint/).first()).toBeVisible();
    await lab.until('truncation');
    await expect(lab.clusterPicture()).toContainText('n1');
    await expect.poll(async () => (await lab.frame()).nodes.some((n) => (n.logFloor ?? 0) > 0)).toBe(true);
    await expect(lab.page.locator('.log-picture')).toContainText('checkpoint');
  });

  await test.step('messages waiting for the processor are counted', async () => {
    const processor = await user.expand(cluster, 'CPU');
    await user.slide(processor.getByRole('slider', { name: 'Receive time per message' }), 'PageUp', 6);
    await expect.poll(async () => (await lab.frame()).config.receiveMicros).toBeGreaterThan(300);
    const numbers = await user.drawer(8, 'Metrics');
    await expect(numbers.getByText('Messages waiting for the CPU')).toBeVisible();
  });
});

test('clock drift and leases apply in a new world, and disabling a rule needs confirmation', async ({ lab, page }) => {
  const user = new KeyboardPageDriver(lab);
  await lab.openWorld(HEALTHY_SCENARIO);
  const cluster = await user.drawer(3, 'Cluster');
  const clocks = await user.expand(cluster, 'Leases and clocks');
  await user.slide(clocks.getByRole('slider', { name: 'Leader lease' }), 'End');
  await user.slide(clocks.getByRole('slider', { name: 'Clock drift' }), 'PageUp', 6);
  await user.slide(clocks.getByRole('slider', { name: 'Clock offset' }), 'PageUp', 6);
  await lab.waitForPlayAfter(() => startNewWorld(user, lab));
  await expect.poll(async () => (await lab.frame()).config.leaseMicros).toBeGreaterThan(0);
  await lab.pause();
  await lab.until('lease');
  const { nodes, leader } = await lab.frame();
  expect(nodes.some((n) => (n.clock ?? '') !== '')).toBe(true);
  await page.keyboard.press(String(leader!.node));
  const details = page.locator('[data-part="inspector"]');
  await expect(details).toContainText('Clock error');
  await expect(details).toContainText(/Lease as leader.*serves reads locally \(rule Q3\)/);
  await expect(page.getByRole('list', { name: 'The board in sentences' })).toContainText('It may serve reads locally for another');

  const rules = await user.drawerFromMenu('Tools', 'Break a rule');
  await user.press(rules.getByRole('switch', { name: 'No drift bound' }), 'Space');
  await startNewWorld(user, lab);
  const question = page.getByRole('dialog', {
    name: 'Start a run that is not Paxos',
  });
  await expect(question).toContainText('Leases assume that clocks do not drift');
  await user.press(question.getByRole('button', { name: 'Start anyway' }));
  await expect(findPageText(page, 'A rule is off.')).toBeVisible();
  await expect.poll(async () => (await lab.run()).title).toMatch(/^Broken: no-drift-bound/);
});

test(
  'the network: a one-way cut, limited bandwidth, heavy-tailed delays, FIFO order, and a paused node',
  { tag: '@shared' },
  async ({ lab, page }) => {
    const user = new KeyboardPageDriver(lab);
    await lab.openWorld(HEALTHY_SCENARIO);
    const network = await user.drawerFromMenu('Tools', 'Network');
    const link = network.getByRole('region', { name: 'One link or one message type' }).or(network);
    await user.press(link.getByRole('button', { name: 'Cut', exact: true }).first());
    await expect(network.getByText('n1 → n2 is cut')).toBeVisible();
    expect((await lab.frame()).cuts).toEqual([[1, 2]]);
    await expect(page.locator('[data-link]:not([data-cuts="0"])')).toHaveCount(1);
    await user.runUntil('sent PreVote n2 -> any');
    await expect(lab.event(/n2 has not heard from n1.* It asks the other nodes whether they would promise/).first()).toBeVisible();
    await user.press(network.getByRole('button', { name: 'Heal n1 to n2' }));
    await expect.poll(async () => (await lab.frame()).cuts.length).toBe(0);

    const order = await user.expand(network, 'Bandwidth and order');
    await user.slide(order.getByRole('slider', { name: 'Link bandwidth (KiB/s)' }), 'PageUp', 2);
    await user.choose(order.getByRole('radiogroup', { name: 'Delay distribution' }), 'Heavy');
    await user.press(order.getByRole('switch', { name: 'In-order delivery' }), 'Space');
    await expect.poll(async () => (await lab.frame()).config).toMatchObject({ delayShape: 'heavy', fifo: true });
    expect((await lab.frame()).config.bandwidthKibPerSecond).toBeGreaterThan(0);
    await user.closeDrawer();

    await lab.playButton().focus(); // On a menu's button, a letter causes no fault.
    await page.keyboard.press('3');
    await page.keyboard.press('z');
    await expect(lab.card(3)).toHaveAccessibleName(/n3, paused/);
    await lab.until(`acknowledged ${(await lab.frame()).counters.acknowledged + 4}`);
    await expect(lab.card(3)).toHaveAccessibleName(/is paused until it is resumed, with \d+ events? queued/);
    await page.keyboard.press('z');
    await expect(lab.card(3)).not.toHaveAccessibleName(/paused/);
  },
);

test(
  'clients: open load beyond disk capacity, reads, keys and timeouts, with measurements next to the model',
  { tag: '@shared' },
  async ({ lab }) => {
    const user = new KeyboardPageDriver(lab);
    await lab.openWorld(HEALTHY_SCENARIO.replace('clients=2', 'clients=2 sync=8ms sync-policy=each'));
    await lab.page.keyboard.press('n');
    const clients = lab.drawer('Clients');
    await expect(clients.getByRole('slider', { name: 'Think time' })).toBeVisible();
    await user.choose(clients.getByRole('radiogroup', { name: 'Load' }), 'Open');
    await expect(clients.getByRole('slider', { name: 'Think time' })).toHaveCount(0);
    await user.slide(clients.getByRole('slider', { name: 'Open load rate (commands/s)' }), 'PageUp', 8);
    await user.slide(clients.getByRole('slider', { name: 'Client timeout' }), 'PageDown', 3);
    const workload = await user.expand(clients, 'Reads and keys');
    await user.slide(workload.getByRole('slider', { name: 'Reads' }), 'Home');
    await user.slide(workload.getByRole('slider', { name: 'Hot key' }), 'End');
    await expect.poll(async () => (await lab.frame()).config).toMatchObject({ load: 'open', readPercent: 0, hotPercent: 100 });
    await user.runUntil('unknown');
    expect((await lab.frame()).clients.some((c) => c.state === 'unknown')).toBe(true);
    await lab.until(`acknowledged ${(await lab.frame()).counters.acknowledged + 20}`);

    const numbers = await user.drawer(8, 'Metrics');
    const speed = numbers.getByRole('table', { name: 'Throughput and latency' });
    await expect(speed.getByRole('row', { name: /^Throughput/ })).toBeVisible();
    await expect(speed.getByRole('columnheader')).toHaveText(['Measured', 'Model']);
    await expect(numbers.getByRole('table', { name: 'Cost per command' }).getByRole('row')).toHaveCount(5);
    await expect(numbers.getByText('Requests waiting for a slot')).toBeVisible();
    await expect(numbers.getByText(/The model predicts .* commands per second/)).toBeVisible();
  },
);
