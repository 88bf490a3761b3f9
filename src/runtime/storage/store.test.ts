// Integration tests of the store with a real world: recovery after crashes, data loss and tampering. Uses a fake IndexedDB and in-memory
// files; e2e/ repeats this in a real browser.
import { onlyTitle } from '../../core/history/about.ts';
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../core/sim/config.ts';
import type { Durable } from './durable.ts';
import { failure } from './failure.ts';
import { makeMemoryFiles, type MemoryFiles } from './files.ts';
import { openIndexedDb } from './indexeddb.ts';
import { durableRows, execute, Lab, replay } from './testing/lab.ts';
import { makeMemoryMarker } from './marker.ts';
import { makeMemoryMoments } from './moments.ts';
import { openWith, type Platform } from './open.ts';
import { NOBODY } from './owner.ts';
import { rowText } from './rows.ts';
import type { StorageNotice } from './store.ts';
import { corruptRow, deleteDatabase, deleteRowsOf, putRaw } from './testing/tampering.ts';

const HEADER = { config: { ...DEFAULT_CONFIG, nodes: 3, clients: 3, seed: 7 } };
const name = 'synod';

interface Machine {
  readonly files: MemoryFiles;
  readonly marker: ReturnType<typeof makeMemoryMarker>;
  readonly told: StorageNotice[];
  change: (platform: Platform) => Platform;
  start(): Promise<Lab>;
}

let machine: Machine;
beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  machine = makeMachine();
});

function makeMachine(): Machine {
  const files = makeMemoryFiles();
  const marker = makeMemoryMarker();
  const told: StorageNotice[] = [];
  const platform: Platform = {
    durable: () => openIndexedDb({ name }),
    files: () => Promise.resolve(files),
    marker,
    moments: () => Promise.resolve(makeMemoryMoments()),
    tabs: NOBODY,
  };
  const own: Machine = {
    files,
    marker,
    told,
    change: (p) => p,
    start: () => Lab.start(HEADER, (options) => openWith(own.change(platform), { ...options, notice: (n) => told.push(n) })),
  };
  return own;
}

/** Executes a run with several kinds of inputs and closes its store. */
async function worked(events = 500): Promise<Lab> {
  const lab = await machine.start();
  await lab.run(events);
  await lab.act({ kind: 'command', operation: { op: 'put', key: 'x', value: 'mine' } });
  await lab.run(200);
  await lab.act({ kind: 'crash', node: 1 });
  await lab.run(300);
  await lab.act({ kind: 'restart', node: 1 });
  await lab.run(300);
  await lab.store.close();
  return lab;
}

const texts = (lab: Lab): readonly string[][] => durableRows(lab.world).map((rows) => rows.map(rowText));

/** Asserts that `lab` continues the same run as `before` and that its stored rows match its disks. */
async function sameRun(lab: Lab, before: Lab): Promise<void> {
  expect(lab.journal).toEqual(before.journal);
  const there = Math.max(lab.world.events, before.world.events);
  const [a, b] = [execute(lab.header, lab.journal, there), execute(before.header, before.journal, there)];
  expect(a.digest()).toBe(b.digest());
  await equalsItsStore(lab);
}

async function equalsItsStore(lab: Lab): Promise<void> {
  for (const [node, rows] of texts(lab).entries()) {
    const stored = await lab.store.rows(node + 1, 0, 1e6);
    expect(stored.map((r) => r.text)).toEqual(rows);
  }
}

const ids = (lab: Lab): readonly string[] => lab.found.notices.map((n) => n.id);

describe('reopening a run', () => {
  it('resumes without notices or a rebuild', async () => {
    const before = await worked();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [], lostDisks: [] });
    await sameRun(after, before);
    await after.run(500);
    await equalsItsStore(await restarted(after));
  });

  it('resumes after repeated restarts at arbitrary events', async () => {
    const lab = await machine.start();
    let current = lab;
    for (let kill = 0; kill < 12; kill++) {
      await current.run(37 * (kill + 1));
      if (kill % 3 === 1) await current.act({ kind: 'campaign', node: 2 });
      const next = await restarted(current);
      expect(next.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
      await sameRun(next, current);
      current = next;
    }
  });

  const restarted = async (lab: Lab): Promise<Lab> => {
    await lab.store.close();
    return machine.start();
  };
});

describe('recovery from data loss', () => {
  it('rebuilds the run exactly from the backup journal when IndexedDB is empty', async () => {
    const before = await worked();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: true });
    expect(ids(after)).toEqual(['storage-rebuilt']);
    await sameRun(after, before);
    await after.store.close();
    const again = await machine.start();
    expect(again.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
    await sameRun(again, before);
  });

  it('rebuilds the run when IndexedDB reverted to an earlier state', async () => {
    const lab = await machine.start();
    await lab.run(800);
    await lab.store.close();
    const old = await dump();
    const later = await machine.start();
    await later.run(800);
    await later.act({ kind: 'pause', node: 3 });
    await later.run(400);
    await later.store.close();
    globalThis.indexedDB = new IDBFactory();
    const durable = await openIndexedDb({ name });
    await durable.reset(old.run, old.progress);
    durable.close();
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-rebuilt']);
    await sameRun(after, later);
  });

  it.each([
    ['all rows of a node are deleted', () => deleteRowsOf({ name, node: 1 })],
    ['a row in the middle is deleted', () => deleteRowsOf({ name, node: 1, from: 5, only: 1 })],
    ['the last rows are deleted', () => deleteRowsOf({ name, node: 1, from: 9 })],
    ['a row is corrupted', () => corruptRow({ name, node: 1, nth: 4 })],
  ])('rebuilds by replay and names the node when %s', async (_, tamper) => {
    const before = await worked();
    await tamper();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: true, lostDisks: [] });
    expect(after.found.notices.map((n) => n.title)).toEqual(['n2: stored rows rebuilt']);
    await sameRun(after, before);
  });

  it('rewrites a missing backup journal so that it covers the next loss', async () => {
    const before = await worked();
    machine.files.bytes.clear();
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-second-missing']);
    await after.store.close();
    await deleteDatabase({ name });
    const again = await machine.start();
    expect(ids(again)).toEqual(['storage-rebuilt']);
    await sameRun(again, before);
  });

  it('rewrites a truncated backup journal when IndexedDB is intact', async () => {
    const before = await worked();
    for (const file of ['journal-a', 'journal-b']) machine.files.bytes.set(file, machine.files.bytes.get(file)!.slice(0, -40));
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-second-damaged']);
    await sameRun(after, before);
  });

  it('restores a damaged IndexedDB journal from the backup journal', async () => {
    const before = await worked();
    await putRaw({ name, table: 'journal', key: [0, 1] });
    const after = await machine.start();
    expect(after.found).toMatchObject({ rebuilt: true });
    expect(ids(after)).toEqual(['storage-journal-mended']);
    await sameRun(after, before);
  });

  it('reports the loss when only the marker remains', async () => {
    await worked();
    await deleteDatabase({ name });
    machine.files.bytes.clear();
    const after = await machine.start();
    expect(after.found.kind).toBe('nothing');
    expect(ids(after)).toEqual(['storage-both-gone']);
  });
});

describe('[D8] unrecoverable loss', () => {
  it('keeps a node out permanently when its rows and both journals are damaged, and restarts the others from their disks', async () => {
    const before = await worked();
    await deleteRowsOf({ name, node: 2, from: 3 });
    await putRaw({ name, table: 'journal', key: [0, 0] });
    machine.files.bytes.clear();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: true, lostDisks: [3] });
    expect(ids(after)).toEqual(['storage-restarted', 'storage-disk-lost']);
    expect(after.world.node(3)).toMatchObject({ status: 'damaged' });
    expect(texts(after)[0]).toEqual(texts(before)[0]);
    await after.run(500);
    expect(after.world.node(3).node.damage).toContain('its disk is empty');
    await after.store.close();
    const again = await machine.start();
    expect(again.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
    expect(again.world.node(3).status).toBe('damaged');
  });

  it('does not overwrite intact rows when the engine behaves differently', async () => {
    const before = await worked();
    const lab = await Lab.start(HEADER, (options) =>
      openWith(platformOf(machine), {
        ...options,
        replay: async (run, branch, event) => {
          const replayed = await replay(run, branch, event);
          return replayed.ok && event > 0 ? { ...replayed, disks: replayed.disks.map((d) => d.slice(0, -1)) } : replayed;
        },
      }),
    );
    expect(lab.found.notices[0]?.id).toBe('storage-restarted');
    expect(texts(lab)).toEqual(texts(before));
  });
});

describe('platform failures', () => {
  it('falls back to memory without IndexedDB, with a notice, and recovers from the backup journal', async () => {
    machine.change = (p) => ({ ...p, durable: () => Promise.reject(failure('unavailable')) });
    const lab = await machine.start();
    expect([lab.store.kind, lab.store.why]).toEqual(['memory', failure('unavailable').message]);
    expect(ids(lab)).toEqual(['storage-memory']);
    const before = await worked();
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-rebuilt', 'storage-memory']);
    await sameRun(after, before);
  });

  it('uses only IndexedDB without a file system, with a notice', async () => {
    machine.change = (p) => ({ ...p, files: () => Promise.resolve(null) });
    const before = await worked();
    expect(before.store.secondCopy.kept).toBe(false);
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-no-second']);
    await sameRun(after, before);
  });

  it('supports rewriting and falling back to memory after a quota error', async () => {
    let full = false;
    machine.change = (p) => ({ ...p, durable: async () => failingWhen(await p.durable(), () => full) });
    const lab = await machine.start();
    await lab.run(600);
    full = true;
    await expect(lab.act({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'quota' });
    full = false;
    await lab.act({ kind: 'crash', node: 2 });
    await lab.run(100);
    const run = { ...onlyTitle('Lab'), header: HEADER, branches: [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }] };
    const whole = {
      ...run,
      journal: new Map([[0, lab.journal]]),
      cut: { branch: 0, event: lab.world.events, at: lab.world.now },
      disks: durableRows(lab.world),
    };
    await lab.store.rewrite(whole);
    await lab.store.retreat(whole, 'The browser’s storage is full.');
    expect([lab.store.kind, lab.store.why]).toEqual(['memory', 'The browser’s storage is full.']);
    await lab.act({ kind: 'restart', node: 2 });
    await lab.store.close();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.journal.map((e) => e.input)).toEqual([
      { kind: 'crash', node: 2 },
      { kind: 'restart', node: 2 },
    ]);
    await sameRun(after, lab);
  });

  it('stores an input in neither copy if its commit fails', async () => {
    let full = false;
    machine.change = (p) => ({ ...p, durable: async () => failingWhen(await p.durable(), () => full) });
    const lab = await machine.start();
    await lab.run(300);
    full = true;
    await expect(lab.act({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'quota' });
    full = false;
    await lab.act({ kind: 'pause', node: 2 });
    await lab.store.close();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.journal.map((e) => e.input)).toEqual([{ kind: 'pause', node: 2 }]);
    await sameRun(after, lab);
  });

  it('fails a commit on a lost connection and reconnects on rewrite', async () => {
    const lab = await machine.start();
    await lab.run(400);
    await deleteDatabase({ name });
    await expect(lab.act({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'closed' });
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }];
    const cut = { branch: 0, event: lab.world.events, at: lab.world.now };
    await lab.store.rewrite({
      ...onlyTitle('Lab'),
      header: HEADER,
      branches,
      journal: new Map([[0, lab.journal]]),
      cut,
      disks: durableRows(lab.world),
    });
    await lab.run(200);
    await lab.store.close();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
    await sameRun(after, lab);
  });

  it('abandons an unwritable backup journal with a single notice', async () => {
    const lab = await machine.start();
    await lab.run(400);
    machine.files.failing = true;
    await lab.act({ kind: 'crash', node: 1 });
    await lab.act({ kind: 'restart', node: 1 });
    expect(machine.told.map((n) => n.id)).toEqual(['storage-second-lost']);
    expect(lab.store.secondCopy.kept).toBe(false);
    await lab.store.close();
    machine.files.failing = false;
    const after = await machine.start();
    await sameRun(after, lab);
  });

  it('opens read-only in a second tab', async () => {
    const first = await machine.start();
    await first.run(500);
    machine.change = (p) => ({
      ...p,
      moments: () => Promise.resolve(makeMemoryMoments()),
      tabs: { ...NOBODY, isThere: () => Promise.resolve(true) },
    });
    const second = await machine.start();
    expect([second.store.readOnly, ids(second)]).toEqual([true, ['storage-read-only']]);
    await expect(second.act({ kind: 'heal' })).rejects.toMatchObject({ reason: 'read-only' });
    await first.run(500);
    await first.store.close();
    machine.change = (p) => p;
    const third = await machine.start();
    expect(third.found).toMatchObject({ rebuilt: false, notices: [] });
    await sameRun(third, first);
  });

  it('gives a new run a new session and updates the marker', async () => {
    const before = await worked();
    const marked = machine.marker.marked!;
    expect(marked.title).toBe('Lab');
    const after = await machine.start();
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }];
    const session = await after.store.begin({
      ...onlyTitle('Another'),
      header: HEADER,
      branches,
      journal: new Map([[0, []]]),
      cut: { branch: 0, event: 0, at: 0 },
      disks: durableRows(execute(HEADER, [], 0)),
    });
    expect(session > marked.session).toBe(true);
    expect(machine.marker.marked).toEqual({ session, title: 'Another' });
    expect(before.journal.length).toBe(3);
    await after.store.close();
    const third = await machine.start();
    expect(third.found).toMatchObject({ kind: 'run', run: { title: 'Another', session } });
  });
});

const platformOf = (m: Machine): Platform => ({
  durable: () => openIndexedDb({ name }),
  files: () => Promise.resolve(m.files),
  marker: m.marker,
  moments: () => Promise.resolve(makeMemoryMoments()),
  tabs: NOBODY,
});

const failingWhen = (durable: Durable, full: () => boolean): Durable => ({
  ...durable,
  commit: (commit, progress) => (full() ? Promise.reject(failure('quota')) : durable.commit(commit, progress)),
});

async function dump() {
  const durable = await openIndexedDb({ name });
  const loaded = await durable.load();
  durable.close();
  if (loaded === null || 'unreadable' in loaded) throw new Error('a run was expected');
  return loaded;
}
