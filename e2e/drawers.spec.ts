// Opens and uses every drawer, and checks that live controls affect the running world.
import { BUILT_IN_SCENARIOS } from '../src/core/scenario/worlds.ts';
import { HEALTHY_SCENARIO, expect, test, findPageText, type LabPage } from './lab.ts';

/** Mean virtual time from request to acknowledgement over c1's next `commands` commands, in microseconds. */
async function commitLatency(lab: LabPage, commands: number): Promise<number> {
  let sum = 0;
  const acknowledged = async (): Promise<number> => (await lab.frame()).clients.find((c) => c.name === 'c1')!.acknowledged;
  for (let n = 0; n < commands; n++) {
    await lab.until('sent Request c1 -> any');
    const before = await acknowledged();
    const from = (await lab.frame()).at;
    await lab.until('arrival Reply any -> c1');
    expect(await acknowledged()).toBe(before + 1);
    sum += (await lab.frame()).at - from;
  }
  return sum / commands;
}

test('Disks: raising the sync latency slows commits in the running world', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO.replace('clients=2', 'clients=1 jitter=0ms reads=0%'));
  const fast = await commitLatency(lab, 3);
  const drawer = await lab.openDrawer('Disks');
  const { event } = await lab.digest();
  await drawer.getByRole('radio', { name: /^Spinning/ }).click();
  await expect.poll(async () => (await lab.frame()).config.syncMicros).toBeGreaterThan(5_000);
  expect((await lab.digest()).event).toBe(event + 2); // Changing the disk type adds two events: one sets the latency and one sets the throughput.
  await page.keyboard.press('Escape');
  await lab.until('sent Request c1 -> any');
  await lab.until('arrival Reply any -> c1');
  const slow = await commitLatency(lab, 3);
  const { syncMicros } = (await lab.frame()).config;
  expect(slow - fast).toBeGreaterThan(syncMicros * 0.7);
});

test("Disks: one node's latency can be changed by keyboard and reset", async ({ lab }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Disks');
  await drawer.getByRole('radio', { name: 'Each node' }).click();
  const slider = drawer.getByRole('slider', { name: 'n2', exact: true });
  await slider.focus();
  for (let n = 0; n < 10; n++) await slider.press('PageUp');
  await expect.poll(async () => (await lab.node(2)).disk.syncMicros).toBeGreaterThan(2_000);
  expect((await lab.node(3)).disk.syncMicros).toBe(1_000);
  await drawer.getByRole('radio', { name: 'All nodes' }).click();
  await expect.poll(async () => (await lab.node(2)).disk.syncMicros).toBe(1_000);
});

test('Network faults: the leader can be partitioned off and the partition healed', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Network faults');
  await drawer.getByRole('button', { name: 'Leader alone' }).click();
  await drawer.getByRole('button', { name: 'Partition the network' }).click();
  await expect.poll(async () => (await lab.frame()).cuts.length).toBe(4);
  await expect(page.locator('.stage-links [data-cut="both"]')).toHaveCount(2);
  await lab.until('leader n2 or leader n3');
  await drawer.getByRole('button', { name: 'Heal all' }).click();
  await expect.poll(async () => (await lab.frame()).cuts.length).toBe(0);
  await lab.until('step-down n1 or follow n1');
});

test('Network: loss and delay can be changed during a run', async ({ lab }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Network');
  const slider = drawer.getByRole('slider', { name: 'Loss', exact: true });
  await slider.focus();
  for (let n = 0; n < 3; n++) await slider.press('PageUp');
  await expect.poll(async () => (await lab.frame()).config.lossPpm).toBeGreaterThan(0);
  await drawer.getByRole('button', { name: /^Reset Loss/ }).click();
  await expect.poll(async () => (await lab.frame()).config.lossPpm).toBe(0);
});

test('Cluster: changing to seven nodes offers a new world', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Cluster');
  const nodes = drawer.getByRole('slider', { name: 'Nodes' });
  await nodes.focus();
  for (let n = 0; n < 4; n++) await nodes.press('ArrowRight');
  const offer = drawer.getByRole('region', { name: 'New run', exact: true });
  await expect(offer).toContainText('7');
  await offer.getByRole('button', { name: 'Start the new run' }).click();
  await expect.poll(async () => (await lab.frame()).nodes.length).toBe(7);
  await expect(page.locator('[data-card]')).toHaveCount(7);
});

test('Break a rule: disabling a rule needs confirmation and shows a warning', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Break a rule');
  await drawer.getByRole('switch', { name: 'Own value' }).click();
  await drawer.getByRole('button', { name: 'Start the unsafe run' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start anyway' }).click();
  await expect(findPageText(page, 'Broken on purpose: this is not Paxos.')).toBeVisible();
});

test('Checks: every check is listed, and a broken world stops at the failing one', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  const drawer = await lab.openDrawer('Invariants');
  for (const id of ['I1', 'I2', 'I3', 'I4', 'I5', 'I6', 'I7', 'I8', 'I9'])
    await expect(drawer.getByText(id, { exact: true })).toBeVisible();
  await lab.world(BUILT_IN_SCENARIOS.find((w) => w.id === 'own-value')!.text);
  await lab.button('Play').click();
  await expect(findPageText(page, /^Violated at event .*\(I5\)/)).toBeVisible();
  await expect(findPageText(page, 'Broken on purpose: this is not Paxos.')).toBeVisible();
  await expect(lab.button('Play')).toBeVisible();
});

test('Worlds: all are listed, and one from each group opens paused and plays', { tag: '@soak' }, async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Scenarios');
  expect(BUILT_IN_SCENARIOS.length).toBeGreaterThanOrEqual(8);
  await expect(drawer.locator('.world-open')).toHaveCount(BUILT_IN_SCENARIOS.length);
  for (const world of BUILT_IN_SCENARIOS.filter((w, i) => BUILT_IN_SCENARIOS.findIndex((other) => other.group === w.group) === i))
    await test.step(world.title, async () => {
      await drawer
        .locator('.world')
        .filter({ has: page.getByText(world.title, { exact: true }) })
        .locator('.world-open')
        .click();
      await expect.poll(async () => (await lab.run()).title).toBe(world.title);
      // The simulation opens paused. Ask the engine for the event number, because the page may still show the previous run.
      const { event } = await lab.digest();
      await drawer.getByRole('button', { name: 'Play the run' }).click();
      const hasAdvanced = async (): Promise<boolean> => {
        const shown = await lab.frame();
        return (shown.event > event || shown.violation !== null) && shown.event <= (await lab.digest()).event;
      };
      await expect.poll(hasAdvanced).toBe(true);
    });
});

test('Help: shows the glossary and links to the keyboard shortcuts', async ({ lab, page }) => {
  await lab.openPaused();
  const drawer = await lab.openDrawer('Help');
  for (const word of ['ballot', 'promise', 'chosen', 'no-op']) await expect(drawer.getByText(word, { exact: true }).first()).toBeVisible();
  await drawer.getByRole('button', { name: 'Keyboard shortcuts' }).click();
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
});

test('Events: can be filtered by text, and link to their causes', async ({ lab, page }) => {
  await lab.openWorld(HEALTHY_SCENARIO);
  await page.keyboard.press('x');
  await lab.until('leader n2 or leader n3');
  await page.keyboard.press('/');
  await page.keyboard.type('promise');
  await expect(page.locator('.events-found')).toBeVisible();
  await expect(page.locator('.event-text mark').first()).toHaveText(/promise/i);
  await page.keyboard.press('Escape');
  await page.getByRole('radio', { name: 'All', exact: true }).click();
  const leads = page
    .locator('.event')
    .filter({ hasText: /becomes the leader of ballot 2\.n\d/ })
    .first();
  const cause = leads.locator('.event-link');
  await expect(cause).toBeVisible();
  const to = Number(await cause.getAttribute('data-cause'));
  await cause.click();
  await expect.poll(async () => (await lab.digest()).event).toBe(to + 1);
});
