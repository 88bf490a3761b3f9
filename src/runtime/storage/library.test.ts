import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { deleteDB } from 'idb';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../../core/sim/config/config.ts';
import { openBrowserRunLibrary } from './browser.ts';
import { openBrowserStore, replayJournalToEvent, StoreHarness, replayStoredRun } from './testing/store-harness.ts';
import type { RunLibrary } from './library.ts';
import { putRawRecord } from './testing/tampering.ts';

const HEADER = { config: { ...DEFAULT_CONFIG, nodes: 3, clients: 2, seed: 4 } };
const facts = { title: 'A run', events: 10, at: 5, bytes: 100, touched: true };

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

/** Creates a run in the library, executes it and closes it. */
async function createRun(library: RunLibrary, title: string, events = 200): Promise<{ id: string; events: number }> {
  let id = '';
  const lab = await StoreHarness.start(HEADER, async (options) => {
    const opened = await library.create(options);
    ({ id } = opened);
    return opened;
  });
  await lab.run(events);
  await library.note(id, { ...facts, title });
  await lab.store.close();
  return { id, events };
}

/** Asserts that the run resumed near its last event with an identical state digest. */
function expectResumedAt(lab: StoreHarness, events: number): void {
  expect(lab.world.events).toBeLessThanOrEqual(events + 1);
  expect(lab.world.events).toBeGreaterThan(events - 50);
  expect(lab.world.digest()).toBe(replayJournalToEvent(HEADER, [], lab.world.events).digest());
}

describe('run library', () => {
  it('opens one run without affecting the others', { tags: ['slow'] }, async () => {
    const library = openBrowserRunLibrary('/a/');
    const first = await createRun(library, 'First', 200);
    const second = await createRun(library, 'Second', 500);
    expect((await library.all()).map((r) => r.title)).toEqual(['Second', 'First']);
    for (const { id, events } of [first, second]) {
      const lab = await StoreHarness.start(HEADER, (options) => library.open(id, options));
      expect(lab.found).toMatchObject({ kind: 'run', rebuilt: false });
      expectResumedAt(lab, events);
      await lab.store.close();
    }
  });

  it('separates runs by the folder that the page is served from', async () => {
    await createRun(openBrowserRunLibrary('/a/'), 'Of a');
    expect(await openBrowserRunLibrary('/b/').all()).toEqual([]);
    expect((await openBrowserRunLibrary('/a/').all()).map((r) => r.title)).toEqual(['Of a']);
  });

  it('completes the list after a kill between a new store and its entry', async () => {
    const library = openBrowserRunLibrary('/a/');
    await (await library.create({ replay: replayStoredRun })).store.close();
    const lab = await StoreHarness.start(HEADER, (options) => library.create(options));
    await lab.run(20);
    await lab.store.close();
    expect(await library.all()).toHaveLength(2);
    expect((await library.reviewed()).map(({ begun }) => begun > 0)).toEqual([true]);
  });

  it('finds runs by their stores when the run list is lost', async () => {
    const library = openBrowserRunLibrary('/a/');
    const { id } = await createRun(library, 'First');
    indexedDB.deleteDatabase('synod %2Fa%2F');
    expect((await library.all()).map((r) => r.id)).toEqual([id]);
  });

  it('knows when a run was created although the run list is lost', async () => {
    const library = openBrowserRunLibrary('/a/');
    const before = Date.now() - 1;
    const { id } = await createRun(library, 'A run', 10);
    await deleteDB('synod %2Fa%2F');
    expect(await library.all()).toMatchObject([{ id, title: '' }]);
    expect(await library.idsCreatedAfter(before)).toEqual([id]);
    expect(await library.idsCreatedAfter(Date.now())).toEqual([]);
  });

  it('loses neither of two simultaneous changes to an entry', async () => {
    const library = openBrowserRunLibrary('/a/');
    const { id } = await createRun(library, 'First');
    await Promise.all([library.note(id, { ...facts, events: 99 }), library.rename(id, 'Homework')]);
    expect(await library.all()).toMatchObject([{ title: 'Homework', events: 99 }]);
  });

  it('renames and removes a run', async () => {
    const library = openBrowserRunLibrary('/a/');
    const { id } = await createRun(library, 'First');
    await library.rename(id, 'Homework');
    expect((await library.all())[0]).toMatchObject({ id, title: 'Homework' });
    await library.remove(id);
    expect(await library.all()).toEqual([]);
    expect((await indexedDB.databases()).map((d) => d.name)).toEqual(['synod %2Fa%2F']);
  });
});

describe('a change during a review of the run list', () => {
  /** Starts a review of an untouched run, and resolves once the review has read that run. `finish` lets the review continue. */
  async function startReview(library: RunLibrary) {
    const { id } = await createRun(library, 'Old');
    await library.note(id, { ...facts, title: 'Old', touched: false });
    const stored = await library.read(id);
    let continueReview: (() => void) | undefined;
    vi.spyOn(library, 'read').mockImplementationOnce(() => new Promise((resolve) => (continueReview = () => resolve(stored))));
    const reviewed = library.reviewed();
    const resume = await vi.waitUntil(() => continueReview, { timeout: 10_000 });
    return { id, finish: () => (resume(), reviewed) };
  }

  it('keeps the title that another tab has given the run', async () => {
    const [library, otherTab] = [openBrowserRunLibrary('/a/'), openBrowserRunLibrary('/a/')];
    const { id, finish } = await startReview(library);
    await otherTab.replace({ id, begun: 0, used: 0, bytes: 0 }, { ...(await otherTab.read(id))!, title: 'New' });
    expect(await finish()).toMatchObject([{ title: 'New', custom: true }]);
    expect(await otherTab.all()).toMatchObject([{ title: 'New', custom: true }]);
  });

  it('lists a new run, and omits a deleted one', async () => {
    const library = openBrowserRunLibrary('/a/');
    const { id, finish } = await startReview(library);
    await library.remove(id);
    await createRun(library, 'New');
    expect(await finish()).toMatchObject([{ title: 'New' }]);
  });
});

describe('legacy single-run store', () => {
  const createLegacyStore = async (): Promise<void> => {
    const lab = await StoreHarness.start(HEADER, (options) => openBrowserStore('synod', options));
    await lab.run(300);
    await lab.store.close();
    await putRawRecord({ name: 'synod', table: 'meta', key: 'owner' }); // The legacy store format had no record of which tab owns the run.
  };

  it('opens intact and belongs to the first deployment that opens it', async () => {
    await createLegacyStore();
    const library = openBrowserRunLibrary('/a/');
    expect((await library.all()).map((r) => r.id)).toEqual(['synod']);
    const lab = await StoreHarness.start(HEADER, (options) => library.open(null, options));
    expect(lab.found.kind).toBe('run');
    expectResumedAt(lab, 300);
    await lab.store.close();
    expect(await openBrowserRunLibrary('/b/').all()).toEqual([]);
    expect((await library.all()).map((r) => r.id)).toEqual(['synod']);
  });
});

describe('a tab whose run was taken over', () => {
  it('is notified and can no longer write', async () => {
    const onLost = vi.fn();
    const first = await StoreHarness.start(HEADER, (options) => openBrowserStore('r', { ...options, lost: onLost }));
    await first.run(100);
    const second = await openBrowserStore('r', { replay: replayStoredRun, take: true });
    expect(second.found.kind).toBe('run');
    await expect(first.run(300)).rejects.toMatchObject({ name: 'StorageFailure' });
    expect(onLost).toHaveBeenCalled();
  });
});
