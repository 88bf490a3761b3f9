// Experiments with slow disks.
import { expect, test } from '../support/new-user.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const story of ['story', 'raft-story'])
  test(
    `in ${story}, one slow disk of three does not delay a write, and two do`,
    { tag: story === 'story' ? '@ci' : [] },
    async ({ lab, page }) => {
      const slowDown = async (node: number): Promise<void> => {
        await lab.card(node).click();
        await page.getByRole('menuitem', { name: /^Slow down its disk/ }).click();
      };
      const effect = page.locator('.fsync-effect');
      await lab.open(`#world=${story}`);
      await lab.nextUntil('waits for commands');

      await slowDown(2);
      await expect(lab.headline()).toHaveText('n2’s fsync now takes 40 ms, but a write still takes about 41 ms.');
      await expect(page.getByRole('region', { name: 'Explanation' })).toContainText('n1 and n3 sync within 1 ms');
      await expect(effect).toHaveText('a write takes 41 ms');

      await slowDown(3);
      await expect(lab.headline()).toHaveText('n3’s fsync now takes 40 ms, so a new write takes about 80 ms instead of 41 ms.');
      await expect(effect).toHaveText('a write takes 80 ms');

      for (const node of [2, 3]) await page.evaluate((id) => window.synod.input({ kind: 'crash', node: id }), node);
      await expect(effect).toHaveText('a write gets no reply');
    },
  );

for (const story of ['story', 'raft-story'])
  test(`in ${story}, a drag of fsync in the middle of a write keeps the chosen value`, async ({ lab, page }) => {
    const readChosen = async (): Promise<unknown[]> => (await lab.frame()).board!.log.truth.map((cell) => cell?.text);
    await lab.open(`#world=${story}&event=0`);
    await lab.nextUntil('You send');
    while (!(await readChosen()).includes('x=1')) await lab.next();
    const { event } = await lab.frame();
    const effect = page.locator('.fsync-effect');
    await expect(effect).toHaveText('a write takes 41 ms');

    const track = (await page.locator('.fsync .kit-slider-root').boundingBox())!;
    const thumb = (await page.getByRole('slider', { name: 'fsync' }).boundingBox())!;
    await page.getByRole('slider', { name: 'fsync' }).hover();
    await page.mouse.down();
    await page.mouse.move(thumb.x + thumb.width / 2, track.y);
    await expect(page.locator('.fsync .kit-slider-value')).toHaveText('1 ms');
    await page.mouse.move(track.x + track.width + 20, track.y, { steps: 5 });
    await expect(effect).toHaveText('a write takes 140 ms');
    await page.mouse.up();

    await expect(lab.headline()).toHaveText('An fsync now takes 100 ms, so a new write takes about 140 ms instead of 41 ms.');
    expect(await readChosen()).toContain('x=1');
    expect((await lab.frame()).event).toBe(event + 1);
    await expect(lab.notice('New branch created')).toHaveCount(0);
    await lab.nextUntil('x=1 is done');
  });

test('a chapter of one value says that fsync has reopened it', async ({ lab, page }) => {
  await lab.open('#world=one-phase');
  await page.getByRole('slider', { name: 'fsync' }).press('End');
  await expect(lab.notice('The chapter was reopened')).toContainText('100 ms');
});

test('load is a detour from the story, which asks to stop it', async ({ lab, page }) => {
  await lab.open();
  await lab.nextUntil('becomes the leader');
  const load = page.getByRole('slider', { name: 'load' });
  await load.press('End');
  await page.getByRole('switch', { name: 'Group commit', checked: true }).click();
  await expect
    .poll(async () => (await lab.frame()).config)
    .toMatchObject({ clients: 3, openPerSecond: 200, syncPolicy: 'each', alpha: 64 });
  await lab.button('Back to the story').click();
  await expect(page.getByRole('dialog')).toContainText('Set the load to 0');
  await lab.button('Repair and continue').click();
  await expect(load).toHaveAttribute('aria-valuetext', '0 writes per second');
  await expect.poll(async () => (await lab.frame()).board?.story?.status).not.toBe('detour');
});

test('switching the protocol of a story keeps the nodes and the fsync latency', async ({ lab, page }) => {
  await lab.open();
  await lab.button('More nodes').click();
  await expect(lab.notice('New cluster of 4 nodes')).toBeVisible();
  await page.getByRole('slider', { name: 'fsync' }).press('End');
  await expect(lab.headline()).toContainText('An fsync now takes 100 ms');
  for (const [entry, mode] of [
    ['Raft', { protocol: 'raft' }],
    ['Paxos for one value', { oneValue: true }],
    ['Multi-Paxos', { protocol: 'multi-paxos', oneValue: false }],
  ] as const) {
    await lab.choose('Protocol', entry);
    await expect.poll(async () => (await lab.frame()).config).toMatchObject({ ...mode, nodes: 4, syncMicros: 100_000 });
  }
});

test('a failover that needs a slow disk shows a warning, whose offer ends the stall', async ({ lab, page }) => {
  await lab.open('#world=raft-story');
  await lab.nextUntil('waits for commands');
  await page.getByRole('slider', { name: 'fsync' }).press('End');
  await expect(lab.headline()).toContainText('An fsync now takes 100 ms');
  await page.evaluate(() => window.synod.input({ kind: 'set-node-sync', node: 3, micros: 400_000 }));
  await expect(lab.button('Increase timeouts')).toHaveCount(0);
  await page.evaluate(() => window.synod.input({ kind: 'crash', node: 1 }));
  await lab.until('event 200');
  expect((await lab.frame()).leader).toBeNull();
  await lab.button('Increase timeouts').click();
  await expect(lab.button('Increase timeouts')).toHaveCount(0);
  await lab.until('leader');
  expect((await lab.frame()).leader).not.toBeNull();
});
