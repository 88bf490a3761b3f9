// Tests persistence: saving before the UI updates, resuming a killed tab, power failure, storage failures and multiple tabs.
import { describe, expect, it, vi } from 'vitest';
import { propertySeed } from '../../../base/seed-testing.ts';
import { makeRandomStream, randomBelow } from '../../../base/prng.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { RunDatabase } from '../../storage/run-database.ts';
import { StorageFailure } from '../../storage/failure.ts';
import { testConfig, FakeBrowserStorage, HostTestPage, PAINT_WAIT_MS, TEST_SCENARIO } from '../testing.ts';
import { LiveRun } from '../live-run.ts';

const LOADED = `title Loaded
about Five nodes, six clients without think time.

cluster n1 n2 n3 n4 n5 seed=8 clients=6
run 1ms
`;
const loaded = { fallback: { title: 'Loaded', scenario: LOADED } };

/** Wraps a database so that storage transactions are applied but never acknowledged. */
const neverAcknowledges = (d: RunDatabase): RunDatabase => ({
  ...d,
  commit: (c, p) => d.commit(c, p).then(() => new Promise(() => undefined)),
});

/** Wraps a database so that it hangs after the given number of storage transactions. */
const hangsAfter =
  (commits: number) =>
  (d: RunDatabase): RunDatabase => {
    let left = commits;
    return { ...d, commit: (c, p) => (left-- > 0 ? d.commit(c, p) : new Promise(() => undefined)) };
  };

const acknowledged = (page: HostTestPage): number => page.frame.frame.counters.acknowledged;
const syncedRecords = ({ nodes }: Frame): number[] => nodes.map((node) => node.disk.synced);

describe('the commit barrier', () => {
  it('never shows synced rows before they are stored', { tags: ['slow'] }, async () => {
    const device = new FakeBrowserStorage();
    let stored = 0;
    device.wrap = (d) => ({
      ...d,
      commit: async (c, p) => {
        await d.commit(c, p);
        stored = d.counts().reduce((sum, n) => sum + n, 0);
      },
    });
    const page = await HostTestPage.open(device, loaded);
    for (let i = 0; i < 400; i++) {
      await page.request('step', { unit: 'event', direction: 1 });
      await page.advance(PAINT_WAIT_MS);
      const synced = page.frame.frame.nodes.reduce((sum, n) => sum + n.disk.synced, 0);
      expect(stored).toBeGreaterThanOrEqual(synced);
    }
    expect((await page.request('digest')).disksMatchStore).toBe(true);
  });

  it('batches syncs that are due together into one transaction', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('play', { speed: 1000 });
    await page.advance(20);
    await page.request('pause');
    const { storage, tipEvent } = page.run;
    if (storage.kind !== 'indexeddb') throw new Error(storage.kind);
    expect(tipEvent).toBeGreaterThan(10_000);
    expect(storage.commits).toBeLessThan(tipEvent / 100);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
  });

  it('does not make playback wait for a commit that a frame has just started', async () => {
    const device = new FakeBrowserStorage();
    const page = new HostTestPage(device);
    device.wrap = (d) => ({ ...d, commit: (c, p) => page.after(90).then(() => d.commit(c, p)) });
    await page.request('start', { fallback: { title: 'A cluster', scenario: TEST_SCENARIO } });
    const step = vi.spyOn(LiveRun.prototype, 'forward');
    void page.request('play', { speed: 1 });
    await page.advance(500);
    for (let i = 0; i < 10; i++) {
      step.mockClear();
      await page.advance(60);
      expect(step).toHaveBeenCalled();
    }
    step.mockRestore();
  });

  it('holds back frames during a commit but still answers the page', { tags: ['slow'] }, async () => {
    const device = new FakeBrowserStorage();
    device.wrap = hangsAfter(3);
    const page = await HostTestPage.open(device, loaded);
    void page.request('play', { speed: 1 });
    await page.advance(500);
    const { event } = page.frame.frame;
    await page.advance(500);
    expect(page.frame.frame.event).toBe(event);
    expect(await page.request('painted')).toBeNull();
  });
});

describe('resuming', () => {
  it('resumes at the same event with the same digest', async () => {
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('play', { speed: 1 });
    await page.advance(700);
    await page.request('pause');
    const digest = await page.request('digest');
    page.kill();
    const again = await HostTestPage.open(page.device, loaded);
    expect(await again.request('digest')).toEqual(digest);
    expect([again.run.session, again.run.title, again.notices]).toEqual([page.run.session, 'Loaded', []]);
    await again.advance(PAINT_WAIT_MS);
    expect(again.frame.playing).toBe(false);
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 12 }))
    it(`keeps all acknowledged commands and matching disks after two kills at random commits: ${label}`, { tags }, async () => {
      for (const seed of seeds) {
        const random = makeRandomStream(seed, 'kills');
        const device = new FakeBrowserStorage();
        device.wrap = hangsAfter(5 + randomBelow(random, 120));
        const page = await HostTestPage.open(device, loaded);
        void page.request('play', { speed: 1 + randomBelow(random, 4) * 20 });
        const action = randomBelow(random, 3);
        await page.advance(100 + randomBelow(random, 400));
        if (action > 0) void page.request('input', { input: { kind: 'crash', node: 1 + randomBelow(random, 5) } });
        if (action > 1) void page.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'k', value: String(seed) } } });
        await page.advance(1500);
        const seen = acknowledged(page);
        const shown = page.frame.frame;
        const { tipEvent } = page.run;
        page.kill();

        device.wrap = hangsAfter(randomBelow(random, 4));
        const second = await HostTestPage.open(device, loaded);
        // A reply that was shown after the last commit is not stored, but the synced records and the inputs that produce it are.
        const event = Math.min(shown.event, second.run.tipEvent);
        expect(syncedRecords(await second.request('frame-at', { position: { event, index: 0 }, view: 'cluster' }))).toEqual(
          syncedRecords(shown),
        );
        expect([second.run.session, second.notices]).toEqual([page.run.session, []]);
        void second.request('play', { speed: 5 });
        await second.advance(300);
        second.kill();

        device.wrap = (d) => d;
        const third = await HostTestPage.open(device, loaded);
        expect((await third.request('digest')).disksMatchStore).toBe(true);
        expect(third.notices).toEqual([]);
        // The run is deterministic, so resuming playback repeats every event and acknowledgment from before the tab was killed.
        await third.request('play', { speed: 50 });
        for (let i = 0; i < 100 && (third.run.tipEvent < tipEvent || acknowledged(third) < seen); i++) await third.advance(50);
        await third.request('pause');
        expect(third.run.tipEvent).toBeGreaterThanOrEqual(tipEvent);
        expect(acknowledged(third)).toBeGreaterThanOrEqual(seen);
        expect((await third.request('digest')).disksMatchStore).toBe(true);
      }
    });

  it('applies an input that was stored but not yet executed', async () => {
    const device = new FakeBrowserStorage();
    let stalled = false;
    device.wrap = (d) => ({ ...d, commit: (c, p) => (stalled ? neverAcknowledges(d).commit(c, p) : d.commit(c, p)) });
    const page = await HostTestPage.open(device, loaded);
    await page.request('step', { unit: 'commit', direction: 1 });
    const { event } = await page.request('digest');
    // Kill the tab after the storage transaction is applied but before it is acknowledged.
    stalled = true;
    void page.request('input', { input: { kind: 'crash', node: 2 } });
    await page.advance(PAINT_WAIT_MS);
    page.kill();
    stalled = false;
    const again = await HostTestPage.open(device, loaded);
    const found = await again.request('events', { from: event, count: 1 });
    expect(found[0]!.text).toMatch(/^n2 crashes/);
  });

  it('advances past the stored cut to the last displayed position', async () => {
    const device = new FakeBrowserStorage();
    device.wrap = hangsAfter(8);
    const page = await HostTestPage.open(device, loaded);
    void page.request('play', { speed: 1 });
    await page.advance(400);
    const { session, branches } = page.run;
    page.kill();
    device.wrap = (d) => d;
    const shown = { session, branch: branches[0]!.id, at: 380_000 };
    const again = await HostTestPage.open(device, { ...loaded, shown });
    await again.advance(PAINT_WAIT_MS);
    const { frame } = again.frame;
    expect(frame.at).toBeLessThanOrEqual(shown.at);
    expect(frame.nextAt).toBeGreaterThan(shown.at);
    expect((await again.request('digest')).disksMatchStore).toBe(true);
  });

  it('restores all branches and the current branch', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('play', { speed: 1 });
    await page.advance(600);
    await page.request('seek', { event: 200 });
    await page.request('input', { input: { kind: 'crash', node: 1 } });
    await page.request('step', { unit: 'commit', direction: 1 });
    await page.request('seek', { event: 100 });
    await page.request('input', { input: { kind: 'pause', node: 2 } });
    await page.request('switch-branch', { branch: page.run.branches[1]!.id });
    const digest = await page.request('digest');
    const { branches, marks, leaderSpans } = page.run;
    page.kill();
    const again = await HostTestPage.open(page.device, loaded);
    expect([again.run.branches, again.run.marks, again.run.leaderSpans]).toEqual([branches, marks, leaderSpans]);
    expect(await again.request('digest')).toEqual(digest);
  });
});

describe('power failure', () => {
  it('recovers every node from stored rows, keeps acknowledged commands and can be undone', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('play', { speed: 1 });
    await page.advance(900);
    await page.request('pause');
    const before = await page.request('digest');
    const seen = acknowledged(page);
    page.kill();
    const again = await HostTestPage.open(page.device, loaded);
    await again.request('input', { input: { kind: 'power-failure' } });
    await again.advance(PAINT_WAIT_MS);
    const { frame } = again.frame;
    expect(frame.nodes.every((n) => n.role === 'follower' && n.leader === 0 && n.disk.written === n.disk.synced)).toBe(true);
    expect((await again.request('digest')).disksMatchStore).toBe(true);
    const { reached } = await again.request('run-until', { condition: 'leader', speed: null });
    expect(reached).toBe(true);
    await again.request('play', { speed: 10 });
    await again.advance(500);
    await again.request('pause');
    expect(again.frame.frame.violation).toBeNull();
    expect(acknowledged(again)).toBeGreaterThan(seen);
    expect(await again.request('undo')).toEqual({ undone: 'Cut the power' });
    expect(await again.request('digest')).toEqual(before);
  });
});

describe('a store that fails', () => {
  it.each(['quota', 'unavailable', 'unknown'] as const)('%s: continues the full run in memory', { tags: ['slow'] }, async (reason) => {
    const device = new FakeBrowserStorage();
    let left = 20;
    device.wrap = (d) => ({ ...d, commit: (c, p) => (left-- > 0 ? d.commit(c, p) : Promise.reject(new StorageFailure(reason))) });
    const page = await HostTestPage.open(device, loaded);
    await page.request('play', { speed: 1 });
    await page.advance(1500);
    await page.request('pause');
    expect(page.notices).toEqual([]);
    expect(page.run.storage.kind).toBe('memory');
    expect((await page.request('digest')).disksMatchStore).toBe(true);
    expect(acknowledged(page)).toBeGreaterThan(20);
    const plain = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await plain.request('run-until', { condition: 'leader', speed: null });
    await plain.request('play', { speed: 50 });
    await plain.advance(50);
    await plain.request('seek', { event: 500 });
    await page.request('seek', { event: 500 });
    expect((await page.request('digest')).digest).toBe((await plain.request('digest')).digest);
  });

  it('reopens a lost connection without a notice', { tags: ['slow'] }, async () => {
    const device = new FakeBrowserStorage();
    let left = 20;
    device.wrap = (d) => ({ ...d, commit: (c, p) => (left-- === 0 ? Promise.reject(new StorageFailure('closed')) : d.commit(c, p)) });
    const page = await HostTestPage.open(device, loaded);
    await page.request('play', { speed: 1 });
    await page.advance(1500);
    await page.request('pause');
    expect([page.notices, page.run.storage.kind]).toEqual([[], 'indexeddb']);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
    const digest = await page.request('digest');
    page.kill();
    device.wrap = (d) => d;
    expect(await (await HostTestPage.open(device, loaded)).request('digest')).toEqual(digest);
  });
});

describe('stopping', () => {
  it('stops at a violation, restores it after a reload and allows a fork before it', { tags: ['slow'] }, async () => {
    const device = new FakeBrowserStorage();
    const page = await HostTestPage.open(device);
    await page.request('open-config', {
      title: 'Broken',
      config: testConfig({ switches: ['vote-before-sync'], syncMicros: 50_000, clients: 4 }),
    });
    await page.request('play', { speed: 1 });
    await page.advance(1200);
    for (const node of [1, 2, 3, 1, 2, 3]) {
      if (page.frame.frame.violation !== null) break;
      await page.request('input', { input: { kind: 'crash', node } });
      if (!(await page.request('holds', { condition: 'violation' })).holds)
        await page.request('input', { input: { kind: 'restart', node } }).catch(() => undefined);
      await page.advance(700);
    }
    const { violation, event } = page.frame.frame;
    expect(violation).not.toBeNull();
    expect([page.frame.playing, event]).toEqual([false, violation!.event + 1]);
    expect(page.run.marks.at(-1)!.kind).toBe('violation');
    await page.advance(PAINT_WAIT_MS);
    page.kill();
    const again = await HostTestPage.open(device);
    expect(again.frame.frame.violation).toEqual(violation);
    await again.request('seek', { event: violation!.event - 1 });
    await again.request('input', { input: { kind: 'heal' } });
    await again.request('play', { speed: 1 });
    await again.advance(50);
    expect(again.run.branches).toHaveLength(2);
  });

  it('can continue past a violation, and restores that state from storage or a trace', { tags: ['slow'] }, async () => {
    const device = new FakeBrowserStorage();
    const page = await HostTestPage.open(device);
    await page.request('open-config', { title: 'Broken', config: testConfig({ switches: ['reply-early'] }) });
    await page.request('play', { speed: 1 });
    await page.advance(1500);
    const { violation } = page.frame.frame;
    expect(violation?.invariant).toBe('I9');
    await page.request('play', { speed: 1 });
    await page.advance(300);
    await page.request('pause');
    await page.advance(PAINT_WAIT_MS);
    expect(page.frame.frame).toMatchObject({ violation, wentOn: true });
    expect(page.run.tipEvent).toBeGreaterThan(violation!.event + 50);
    const digest = await page.request('digest');
    const { name, text } = await page.request('save');
    page.kill();
    const again = await HostTestPage.open(device);
    expect(await again.request('digest')).toEqual(digest);
    expect(again.frame.frame).toMatchObject({ violation, wentOn: true });
    expect(await again.request('open-trace', { name, text })).toEqual({ note: null });
    expect(await again.request('digest')).toMatchObject({ digest: digest.digest, event: digest.event });
  });
});

describe('another tab', () => {
  it('is read-only, but can open a run of its own', { tags: ['slow'] }, async () => {
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('play', { speed: 1 });
    await page.advance(500);
    await page.request('pause');
    const digest = await page.request('digest');
    page.device.ownsRun = false;
    const other = await HostTestPage.open(page.device, loaded);
    expect([other.run.readOnly, other.notices]).toEqual([true, ['storage-read-only']]);
    expect((await other.request('digest')).digest).toBe(digest.digest);
    await other.request('seek', { event: 10 });
    await other.request('step', { unit: 'message', direction: 1 });
    await other.request('play', { speed: 100 });
    await other.advance(500);
    expect([other.frame.live, other.frame.playing, other.run.tipEvent]).toEqual([true, false, page.run.tipEvent]);
    for (const pending of [
      other.request('input', { input: { kind: 'crash', node: 1 } }),
      other.request('undo'),
      other.request('play', { speed: 1 }),
    ])
      await expect(pending).rejects.toThrow(/open in another tab/);
    page.device.ownsRun = true;
    await other.request('open-config', { title: 'x', config: testConfig() });
    expect([other.run.title, other.run.readOnly]).toEqual(['x', false]);
  });
});

describe('disks', () => {
  it('stores crashes, torn tails, lost and damaged disks, and forks exactly', { tags: ['slow'] }, async () => {
    const random = makeRandomStream(propertySeed(4), 'faults');
    const page = await HostTestPage.open(new FakeBrowserStorage(), loaded);
    await page.request('input', { input: { kind: 'set', field: 'syncMicros', value: 30_000 } });
    for (let i = 0; i < 60; i++) {
      const node = 1 + randomBelow(random, 5);
      const kinds = ['crash', 'crash', 'restart', 'restart', 'lose-disk', 'campaign', 'pause', 'resume'] as const;
      await page.request('input', { input: { kind: kinds[randomBelow(random, kinds.length)]!, node } }).catch(() => undefined);
      if (i % 9 === 0) await page.request('input', { input: { kind: 'damage', node, lsn: 3 } }).catch(() => undefined);
      if (i % 13 === 12) await page.request('seek', { event: Math.floor(page.run.tipEvent / 2) });
      await page.request('play', { speed: 1 });
      await page.advance(60);
      await page.request('pause');
      expect((await page.request('digest')).disksMatchStore).toBe(true);
    }
    expect(page.run.branches.length).toBeGreaterThan(3);
    const digest = await page.request('digest');
    page.kill();
    const again = await HostTestPage.open(page.device, loaded);
    expect([await again.request('digest'), again.notices]).toEqual([digest, []]);
  });
});
