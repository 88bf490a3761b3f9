import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../../core/sim/config.ts';
import { openLibrary, openStore } from './browser.ts';
import { execute, Lab, replay } from './testing/lab.ts';
import type { Library } from './library.ts';
import { putRaw } from './testing/tampering.ts';

const HEADER = { config: { ...DEFAULT_CONFIG, nodes: 3, clients: 2, seed: 4 } };
const facts = { title: 'A run', events: 10, at: 5, bytes: 100, touched: true };

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

/** Creates a run in the library, executes it and closes it. */
async function begun(library: Library, title: string, events = 200): Promise<{ id: string; events: number }> {
  let id = '';
  const lab = await Lab.start(HEADER, async (options) => {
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
function sameAs(lab: Lab, events: number): void {
  expect(lab.world.events).toBeLessThanOrEqual(events + 1);
  expect(lab.world.events).toBeGreaterThan(events - 50);
  expect(lab.world.digest()).toBe(execute(HEADER, [], lab.world.events).digest());
}

describe('run library', () => {
  it('opens one run without affecting the others', async () => {
    const library = openLibrary('/a/');
    const first = await begun(library, 'First', 200);
    const second = await begun(library, 'Second', 500);
    expect((await library.all()).map((r) => r.title)).toEqual(['Second', 'First']);
    for (const { id, events } of [first, second]) {
      const lab = await Lab.start(HEADER, (options) => library.open(id, options));
      expect(lab.found).toMatchObject({ kind: 'run', rebuilt: false });
      sameAs(lab, events);
      await lab.store.close();
    }
  });

  it('separates runs by the folder that the page is served from', async () => {
    await begun(openLibrary('/a/'), 'Of a');
    expect(await openLibrary('/b/').all()).toEqual([]);
    expect((await openLibrary('/a/').all()).map((r) => r.title)).toEqual(['Of a']);
  });

  it('finds runs by their stores when the run list is lost', async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    indexedDB.deleteDatabase('synod %2Fa%2F');
    expect((await library.all()).map((r) => r.id)).toEqual([id]);
  });

  it("reads a run's engine version when the browser cannot list databases", async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    Object.assign(indexedDB, { databases: undefined });
    expect(await library.engineOf(id)).toEqual(expect.any(Number));
    await library.remove(id);
    expect(await library.engineOf(id)).toBeNull();
  });

  it('renames and removes a run', async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    await library.rename(id, 'Homework');
    expect((await library.all())[0]).toMatchObject({ id, title: 'Homework' });
    await library.remove(id);
    expect(await library.all()).toEqual([]);
    expect((await indexedDB.databases()).map((d) => d.name)).toEqual(['synod %2Fa%2F']);
  });
});

describe('legacy single-run store', () => {
  const before = async (): Promise<void> => {
    const lab = await Lab.start(HEADER, (options) => openStore('synod', options));
    await lab.run(300);
    await lab.store.close();
    await putRaw({ name: 'synod', table: 'meta', key: 'owner' }); // Legacy stores had no owner record.
  };

  it('opens intact and belongs to the first deployment that opens it', async () => {
    await before();
    const library = openLibrary('/a/');
    expect((await library.all()).map((r) => r.id)).toEqual(['synod']);
    const lab = await Lab.start(HEADER, (options) => library.open(null, options));
    expect(lab.found.kind).toBe('run');
    sameAs(lab, 300);
    await lab.store.close();
    expect(await openLibrary('/b/').all()).toEqual([]);
    expect((await library.all()).map((r) => r.id)).toEqual(['synod']);
  });
});

describe('a tab whose run was taken over', () => {
  it('is notified and can no longer write', async () => {
    const told = vi.fn();
    const first = await Lab.start(HEADER, (options) => openStore('r', { ...options, lost: told }));
    await first.run(100);
    const second = await openStore('r', { replay, take: true });
    expect(second.found.kind).toBe('run');
    await expect(first.run(300)).rejects.toMatchObject({ name: 'StorageFailure' });
    expect(told).toHaveBeenCalled();
  });
});
