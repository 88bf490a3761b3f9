// @module-tag slow
// Runs random scenarios with all features and faults against a store. A run killed at any storage commit must reopen with the same disks,
// and a run without its journal must continue from its stored disks.
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it } from 'vitest';
import { USES_DEFAULT_SEEDS } from '../../../base/seed-testing.ts';
import { randomBelow, makeRandomStream } from '../../../base/prng.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { Timeline } from '../../../core/history/timeline.ts';
import type { WorldConfig } from '../../../core/sim/config/config.ts';
import type { SimulationInput, RunHeader } from '../../../core/sim/inputs.ts';
import { FaultInjector } from '../../../addons/verification/model/search/fault-injector.ts';
import { randomSearchConfig } from '../../../addons/verification/model/search/random-config.ts';
import type { RunDatabase } from '../../storage/run-database.ts';
import { openIndexedDb } from '../../storage/indexeddb.ts';
import { openRunStore, type StoragePlatform } from '../../storage/open-store.ts';
import { LiveRun, makeTimelineOptions, RunObserver } from '../live-run.ts';
import { RunPersister } from './recorder.ts';
import { testConfig, FakeBrowserStorage, HostTestPage, PAINT_WAIT_MS } from '../testing.ts';
import { applyInputs } from '../actions/apply-action.ts';

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

/** A test device that stores runs in a fake IndexedDB. */
class IndexedDevice extends FakeBrowserStorage {
  override platform(): StoragePlatform {
    return { ...super.platform(), durable: async () => this.wrap(await openIndexedDb({ name: 'chaos' })) };
  }
}

/** Simulates a crash after `commits` storage transactions. The next never resolves, and is written only if `writesLast` is set. */
function crashAtCommit(
  commits: number,
  writesLast: boolean,
): { readonly wrap: (d: RunDatabase) => RunDatabase; readonly dead: Promise<void> } {
  let remaining = commits;
  let die: () => void = () => undefined;
  const dead = new Promise<void>((resolve) => (die = resolve));
  const never = new Promise<never>(() => undefined);
  const wrap = (d: RunDatabase): RunDatabase => ({
    ...d,
    commit: async (c, p) => {
      if (remaining-- > 0) return d.commit(c, p);
      if (writesLast) await d.commit(c, p);
      die();
      return never;
    },
  });
  return { wrap, dead };
}

/** Executes the random run generated from `seed` against a store, until the run ends or reaches `events` events. */
async function live(
  device: FakeBrowserStorage,
  header: RunHeader,
  seed: number,
  events: number,
  isAllowed: (input: SimulationInput) => boolean,
): Promise<LiveRun> {
  const { store } = await openRunStore(device.platform(), { replay: () => Promise.resolve({ ok: false, why: 'There is nothing yet.' }) });
  const watch = new RunObserver();
  const timeline = new Timeline(header, [], makeTimelineOptions(watch));
  const recorder = new RunPersister(store, '', () => 0);
  await recorder.begin(timeline);
  const run = new LiveRun(timeline, watch, recorder);
  const chaos = new FaultInjector(seed);
  const pause = makeRandomStream(seed, 'commits');
  while (timeline.tipEvent < events) {
    const record = run.forward();
    if (record === null) break;
    for (const input of chaos.after(record, timeline.live.world))
      if (isAllowed(input) && run.rejectionReason([input]) === null) applyInputs(run, [input], { at: timeline.live.at });
    if (randomBelow(pause, 8) === 0) await recorder.commit(timeline);
  }
  await recorder.commitAtTip(timeline);
  return run;
}

const allowAll = (): boolean => true;

const runUntilKilled = async (
  device: FakeBrowserStorage,
  seed: number,
  header: RunHeader = { config: randomSearchConfig(seed, []) },
): Promise<void> => {
  const random = makeRandomStream(seed, 'kill');
  const { wrap, dead } = crashAtCommit(3 + randomBelow(random, 400), randomBelow(random, 2) === 0);
  device.wrap = wrap;
  await Promise.race([live(device, header, seed, 1_500, allowAll), dead]);
  device.wrap = (d) => d;
};

describe.each([
  ['memory', () => new FakeBrowserStorage()],
  ['IndexedDB', () => new IndexedDevice()],
] as const)('a random run in %s, killed at a random commit', (kind, make) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: kind === 'memory' ? 10 : 5, soak: 60 }))
    it(`reopens with every disk matching the store: ${label}`, { tags }, async () => {
      let truncated = 0;
      let added = 0;
      for (const seed of seeds) {
        const device = make();
        if (kind !== 'memory') globalThis.indexedDB = new IDBFactory();
        await runUntilKilled(device, seed);
        const page = await HostTestPage.open(device);
        expect([seed, page.notices]).toEqual([seed, []]);
        expect([seed, (await page.request('digest')).disksMatchStore]).toEqual([seed, true]);
        const { nodes } = page.frame.frame;
        added += nodes.length > randomSearchConfig(seed, []).nodes ? 1 : 0;
        for (const n of nodes) {
          const { rows } = await page.request('stored-rows', { node: n.id, from: 0, count: 2000 });
          if (rows.some((r) => r.text.startsWith('{"type":"checkpoint"'))) truncated++;
        }
      }
      expect(truncated).toBeGreaterThan(5);
      if (USES_DEFAULT_SEEDS) expect(added).toBeGreaterThan(0);
    });
});

describe('the default world, with a checkpoint every 50 slots', () => {
  const busy = (change: Partial<WorldConfig> = {}): WorldConfig => testConfig({ clients: 6, thinkMicros: 0, ...change });

  it("stores the disks' contents and little more than the last checkpoint and later rows", { tags: ['soak'] }, async () => {
    const page = await HostTestPage.open();
    await page.request('open-config', { title: 'Busy', config: busy() });
    await page.request('play', { speed: 100 });
    await page.advance(300);
    await page.request('pause');
    expect(page.frame.frame.counters.acknowledged).toBeGreaterThan(1000);
    expect((await page.request('digest')).disksMatchStore).toBe(true);
    for (const node of [1, 2, 3]) expect((await page.request('stored-rows', { node, from: 0, count: 1 })).total).toBeLessThan(200);
    const digest = await page.request('digest');
    page.kill();
    const reopened = await HostTestPage.open(page.device);
    await reopened.request('input', { input: { kind: 'power-failure' } });
    expect(reopened.notices).toEqual([]);
    await reopened.request('play', { speed: 100 });
    await reopened.advance(100);
    await reopened.request('pause');
    expect(reopened.frame.frame.violation).toBeNull();
    await reopened.request('undo');
    expect(await reopened.request('digest')).toEqual(digest);
  });

  it('changes the number of stored disks when a node is added or a branch predates it', async () => {
    const page = await HostTestPage.open();
    await page.request('open-config', { title: 'Grows', config: busy() });
    await page.request('play', { speed: 10 });
    await page.advance(100);
    await page.request('input', { input: { kind: 'add-node' } });
    await page.request('input', { input: { kind: 'reconfigure', members: [1, 2, 4], policy: 'alpha-window' } });
    await page.request('play', { speed: 10 });
    await page.advance(200);
    await page.request('pause');
    const grown = await page.request('digest');
    await page.advance(PAINT_WAIT_MS);
    expect([page.frame.frame.nodes.length, grown.disksMatchStore]).toEqual([4, true]);
    page.kill();
    const reopened = await HostTestPage.open(page.device);
    expect([await reopened.request('digest'), reopened.notices]).toEqual([grown, []]);
    await reopened.request('seek', { event: 20 });
    await reopened.request('input', { input: { kind: 'crash', node: 1 } });
    const forked = await reopened.request('digest');
    await reopened.advance(PAINT_WAIT_MS);
    expect([reopened.frame.frame.nodes.length, forked.disksMatchStore]).toEqual([3, true]);
    reopened.kill();
    const third = await HostTestPage.open(page.device);
    expect([await third.request('digest'), third.notices]).toEqual([forked, []]);
    await third.request('switch-branch', { branch: third.run.branches[0]!.id });
    expect(await third.request('digest')).toEqual(grown);
  });
});

describe('a run without its journal', () => {
  const nothingLost = ({ kind }: SimulationInput): boolean => kind !== 'lose-disk' && kind !== 'damage';

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 16 }))
    it(`continues from the checkpoints and logs on its disks without violations: ${label}`, { tags }, async () => {
      for (const seed of seeds) {
        const device = new FakeBrowserStorage();
        const header = { config: { ...randomSearchConfig(seed, []), checkpointEvery: 5, battery: false } };
        await live(device, header, seed, 1_200, nothingLost);
        const bare = new FakeBrowserStorage();
        for (const [key, text] of device.tables.meta) bare.tables.meta.set(key, text);
        bare.tables.rows.push(...device.tables.rows);
        const page = await HostTestPage.open(bare);
        expect([seed, page.notices]).toEqual([seed, ['storage-restarted']]);
        await page.request('play', { speed: 300 });
        await page.advance(40);
        await page.request('pause');
        const { violation } = page.frame.frame;
        expect([seed, violation?.says ?? null, page.run.halted]).toEqual([seed, null, null]);
        expect((await page.request('digest')).disksMatchStore).toBe(true);
        const history = await page.request('check-history');
        expect([seed, history.window]).toEqual([seed, null]);
      }
    });
});
