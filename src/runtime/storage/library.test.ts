// The runs of a browser: found, begun, renamed, let go; and whose they are.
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

/** A program that works with one run of the library, and leaves it. */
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

/** The run goes on from its last commit: near its end, and the same to the byte. */
function sameAs(lab: Lab, events: number): void {
  expect(lab.world.events).toBeLessThanOrEqual(events + 1);
  expect(lab.world.events).toBeGreaterThan(events - 50);
  expect(lab.world.digest()).toBe(execute(HEADER, [], lab.world.events).digest());
}

describe('the runs of a browser', () => {
  it('lie beside one another: opening one leaves the others as they are', async () => {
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

  it('belong to the folder that the page is served from', async () => {
    await begun(openLibrary('/a/'), 'Of a');
    expect(await openLibrary('/b/').all()).toEqual([]);
    expect((await openLibrary('/a/').all()).map((r) => r.title)).toEqual(['Of a']);
  });

  it('are found without their list, by their stores', async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    indexedDB.deleteDatabase('synod %2Fa%2F');
    expect((await library.all()).map((r) => r.id)).toEqual([id]);
  });

  it('tell their engine also in a browser that cannot list its databases', async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    Object.assign(indexedDB, { databases: undefined });
    expect(await library.engineOf(id)).toEqual(expect.any(Number));
    await library.remove(id);
    expect(await library.engineOf(id)).toBeNull();
  });

  it('renamed, and let go', async () => {
    const library = openLibrary('/a/');
    const { id } = await begun(library, 'First');
    await library.rename(id, 'Homework');
    expect((await library.all())[0]).toMatchObject({ id, title: 'Homework' });
    await library.remove(id);
    expect(await library.all()).toEqual([]);
    expect((await indexedDB.databases()).map((d) => d.name)).toEqual(['synod %2Fa%2F']);
  });
});

describe('the one run of the time when a browser kept one', () => {
  const before = async (): Promise<void> => {
    const lab = await Lab.start(HEADER, (options) => openStore('synod', options));
    await lab.run(300);
    await lab.store.close();
    await putRaw({ name: 'synod', table: 'meta', key: 'owner' }); // nobody owned it then
  };

  it('is found, opens whole, and belongs to the first page that opens it', async () => {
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

describe('a tab that has lost its run', () => {
  it('writes nothing any more, and is told', async () => {
    const told = vi.fn();
    const first = await Lab.start(HEADER, (options) => openStore('r', { ...options, lost: told }));
    await first.run(100);
    const second = await openStore('r', { replay, take: true });
    expect(second.found.kind).toBe('run');
    await expect(first.run(300)).rejects.toMatchObject({ name: 'StorageFailure' });
    expect(told).toHaveBeenCalled();
  });
});
