// Integration tests of the store with a real simulation: recovery after crashes, data loss and tampering. Uses a fake IndexedDB and
// in-memory files; e2e/ repeats this in a real browser.
import { eachByTier } from '../../base/tier-testing.ts';
import { makeRunAnnotations } from '../../core/history/run-annotations.ts';
import { IDBFactory } from 'fake-indexeddb';
import 'fake-indexeddb/auto';
import { beforeEach, describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../core/sim/config/config.ts';
import type { RunDatabase } from './run-database.ts';
import { StorageFailure } from './failure.ts';
import { makeMemoryFiles, type MemoryFiles } from './files.ts';
import { openIndexedDb } from './indexeddb.ts';
import { durableRowsByNode, replayJournalToEvent, StoreHarness, replayStoredRun } from './testing/store-harness.ts';
import { makeMemoryKeyframeTable, makeFakePresenceMarker } from './testing/memory-fakes.ts';
import { openRunStore, type StoragePlatform } from './open-store.ts';
import { NOOP_TAB_COORDINATOR } from '../tabs/tab-ownership.ts';
import { serializeDiskRow } from './row-codec.ts';
import { corruptRow, deleteDatabase, deleteNodeRows, putRawRecord } from './testing/tampering.ts';
import type { Notice } from '../host/protocol.ts';

const HEADER = { config: { ...DEFAULT_CONFIG, nodes: 3, clients: 3, seed: 7 } };
const name = 'synod';

interface Machine {
  readonly files: MemoryFiles;
  readonly marker: ReturnType<typeof makeFakePresenceMarker>;
  readonly notices: Notice[];
  change: (platform: StoragePlatform) => StoragePlatform;
  start(): Promise<StoreHarness>;
}

let machine: Machine;
beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
  machine = makeMachine();
});

function makeMachine(): Machine {
  const files = makeMemoryFiles();
  const marker = makeFakePresenceMarker();
  const notices: Notice[] = [];
  const platform: StoragePlatform = {
    durable: () => openIndexedDb({ name }),
    files: () => Promise.resolve(files),
    marker,
    moments: () => Promise.resolve(makeMemoryKeyframeTable()),
    tabs: NOOP_TAB_COORDINATOR,
  };
  const created: Machine = {
    files,
    marker,
    notices,
    change: (p) => p,
    start: () =>
      StoreHarness.start(HEADER, (options) => openRunStore(created.change(platform), { ...options, notice: (n) => notices.push(n) })),
  };
  return created;
}

/** Executes a run with several kinds of inputs and closes its store. */
async function runAndClose(events = 500): Promise<StoreHarness> {
  const lab = await machine.start();
  await lab.run(events);
  await lab.applyInput({ kind: 'command', operation: { op: 'put', key: 'x', value: 'mine' } });
  await lab.run(200);
  await lab.applyInput({ kind: 'crash', node: 1 });
  await lab.run(300);
  await lab.applyInput({ kind: 'restart', node: 1 });
  await lab.run(300);
  await lab.store.close();
  return lab;
}

const texts = (lab: StoreHarness): readonly string[][] => durableRowsByNode(lab.world).map((rows) => rows.map(serializeDiskRow));

/** Asserts that both harnesses hold the same run and that the stored rows match the simulated disks. */
async function expectSameRun(lab: StoreHarness, before: StoreHarness): Promise<void> {
  expect(lab.journal).toEqual(before.journal);
  const lastEvent = Math.max(lab.world.events, before.world.events);
  const [a, b] = [replayJournalToEvent(lab.header, lab.journal, lastEvent), replayJournalToEvent(before.header, before.journal, lastEvent)];
  expect(a.digest()).toBe(b.digest());
  await expectStoreMatchesDisks(lab);
}

async function expectStoreMatchesDisks(lab: StoreHarness): Promise<void> {
  for (const [node, rows] of texts(lab).entries()) {
    const stored = await lab.store.rows(node + 1, 0, 1e6);
    expect(stored.map((r) => r.text)).toEqual(rows);
  }
}

const ids = (lab: StoreHarness): readonly string[] => lab.found.notices.map((n) => n.id);

describe('reopening a run', () => {
  it('resumes without notices or a rebuild', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    const after = await machine.start();
    expect(after.found).toMatchObject({
      kind: 'run',
      rebuilt: false,
      notices: [],
      lostDisks: [],
      verifiedRowCount: texts(after).flat().length,
    });
    await expectSameRun(after, before);
    await after.run(500);
    await expectStoreMatchesDisks(await restarted(after));
  });

  it('resumes after repeated restarts at arbitrary events', { tags: ['slow'] }, async () => {
    const lab = await machine.start();
    let current = lab;
    for (let kill = 0; kill < 12; kill++) {
      await current.run(37 * (kill + 1));
      if (kill % 3 === 1) await current.applyInput({ kind: 'campaign', node: 2 });
      const next = await restarted(current);
      expect(next.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
      await expectSameRun(next, current);
      current = next;
    }
  });

  const restarted = async (lab: StoreHarness): Promise<StoreHarness> => {
    await lab.store.close();
    return machine.start();
  };
});

describe('recovery from data loss', () => {
  it('rebuilds the run exactly from the backup journal when IndexedDB is empty', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: true, verifiedRowCount: null });
    expect(ids(after)).toEqual(['storage-rebuilt']);
    await expectSameRun(after, before);
    await after.store.close();
    const reopened = await machine.start();
    expect(reopened.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
    await expectSameRun(reopened, before);
  });

  it('rebuilds the run when IndexedDB reverted to an earlier state', { tags: ['slow'] }, async () => {
    const lab = await machine.start();
    await lab.run(800);
    await lab.store.close();
    const old = await dump();
    const later = await machine.start();
    await later.run(800);
    await later.applyInput({ kind: 'pause', node: 3 });
    await later.run(400);
    await later.store.close();
    globalThis.indexedDB = new IDBFactory();
    const durable = await openIndexedDb({ name });
    await durable.reset(old.run, old.progress);
    durable.close();
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-rebuilt']);
    await expectSameRun(after, later);
  });

  eachByTier(it, { quick: 1, slow: 'all' }, [
    ['all rows of a node are deleted', () => deleteNodeRows({ name, node: 1 })],
    ['a row in the middle is deleted', () => deleteNodeRows({ name, node: 1, from: 5, only: 1 })],
    ['the last rows are deleted', () => deleteNodeRows({ name, node: 1, from: 9 })],
    ['a row is corrupted', () => corruptRow({ name, node: 1, nth: 4 })],
  ])('rebuilds by replay and names the node when %s', async (_, tamper) => {
    const before = await runAndClose();
    await tamper();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: true, lostDisks: [] });
    expect(after.found.notices.map((n) => n.title)).toEqual(['n2: stored records rebuilt']);
    await expectSameRun(after, before);
  });

  it('rewrites a missing backup journal so that it covers the next loss', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    machine.files.bytes.clear();
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-second-missing']);
    await after.store.close();
    await deleteDatabase({ name });
    const reopened = await machine.start();
    expect(ids(reopened)).toEqual(['storage-rebuilt']);
    await expectSameRun(reopened, before);
  });

  it('rewrites a truncated backup journal when IndexedDB is intact', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    for (const file of ['journal-a', 'journal-b']) machine.files.bytes.set(file, machine.files.bytes.get(file)!.slice(0, -40));
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-second-damaged']);
    await expectSameRun(after, before);
  });

  it('restores a damaged IndexedDB journal from the backup journal', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    await putRawRecord({ name, table: 'journal', key: [0, 1] });
    const after = await machine.start();
    expect(after.found).toMatchObject({ rebuilt: true });
    expect(ids(after)).toEqual(['storage-journal-mended']);
    await expectSameRun(after, before);
  });

  it('reports the loss when only the marker remains', { tags: ['slow'] }, async () => {
    await runAndClose();
    await deleteDatabase({ name });
    machine.files.bytes.clear();
    const after = await machine.start();
    expect(after.found.kind).toBe('nothing');
    expect(ids(after)).toEqual(['storage-both-gone']);
  });
});

describe('[D8] unrecoverable loss', () => {
  it(
    'keeps a node out permanently when its rows and both journals are damaged, and restarts the others from their disks',
    { tags: ['slow'] },
    async () => {
      const before = await runAndClose();
      await deleteNodeRows({ name, node: 2, from: 3 });
      await putRawRecord({ name, table: 'journal', key: [0, 0] });
      machine.files.bytes.clear();
      const after = await machine.start();
      expect(after.found).toMatchObject({ kind: 'run', rebuilt: true, lostDisks: [3], verifiedRowCount: null });
      expect(ids(after)).toEqual(['storage-restarted', 'storage-disk-lost']);
      expect(after.world.node(3)).toMatchObject({ status: 'damaged' });
      expect(texts(after)[0]).toEqual(texts(before)[0]);
      await after.run(500);
      expect(after.world.node(3).node.damage).toContain('its disk is empty');
      await after.store.close();
      const reopened = await machine.start();
      expect(reopened.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
      expect(reopened.world.node(3).status).toBe('damaged');
    },
  );

  it('does not overwrite intact rows when the engine behaves differently', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    const lab = await StoreHarness.start(HEADER, (options) =>
      openRunStore(platformOf(machine), {
        ...options,
        replay: async (run, branch, event) => {
          const replayed = await replayStoredRun(run, branch, event);
          return replayed.ok && event > 0 ? { ...replayed, disks: replayed.disks.map((d) => d.slice(0, -1)) } : replayed;
        },
      }),
    );
    expect(lab.found.notices[0]?.id).toBe('storage-restarted');
    expect(texts(lab)).toEqual(texts(before));
  });
});

describe('platform failures', () => {
  it('falls back to memory without IndexedDB, and recovers from the backup journal', { tags: ['slow'] }, async () => {
    machine.change = (p) => ({ ...p, durable: () => Promise.reject(new StorageFailure('unavailable')) });
    const lab = await machine.start();
    expect([lab.store.kind, lab.store.why]).toEqual(['memory', new StorageFailure('unavailable').message]);
    expect(ids(lab)).toEqual([]);
    const before = await runAndClose();
    const after = await machine.start();
    expect(ids(after)).toEqual([]);
    await expectSameRun(after, before);
  });

  it('uses only IndexedDB without a file system, with a notice', { tags: ['slow'] }, async () => {
    machine.change = (p) => ({ ...p, files: () => Promise.resolve(null) });
    const before = await runAndClose();
    expect(before.store.hasBackup).toBe(false);
    const after = await machine.start();
    expect(ids(after)).toEqual(['storage-no-second']);
    await expectSameRun(after, before);
  });

  it('supports rewriting and falling back to memory after a quota error', { tags: ['slow'] }, async () => {
    let full = false;
    machine.change = (p) => ({ ...p, durable: async () => failingWhen(await p.durable(), () => full) });
    const lab = await machine.start();
    await lab.run(600);
    full = true;
    await expect(lab.applyInput({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'quota' });
    full = false;
    await lab.applyInput({ kind: 'crash', node: 2 });
    await lab.run(100);
    const run = { ...makeRunAnnotations('Lab'), header: HEADER, branches: [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }] };
    const fullRun = {
      ...run,
      journal: new Map([[0, lab.journal]]),
      cut: { branch: 0, event: lab.world.events, at: lab.world.now },
      disks: durableRowsByNode(lab.world),
    };
    await lab.store.rewrite(fullRun);
    await lab.store.retreat(fullRun, 'The browser’s storage is full.');
    expect([lab.store.kind, lab.store.why]).toEqual(['memory', 'The browser’s storage is full.']);
    await lab.applyInput({ kind: 'restart', node: 2 });
    await lab.store.close();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.journal.map((e) => e.input)).toEqual([
      { kind: 'crash', node: 2 },
      { kind: 'restart', node: 2 },
    ]);
    await expectSameRun(after, lab);
  });

  it('stores an input in neither copy if its commit fails', async () => {
    let full = false;
    machine.change = (p) => ({ ...p, durable: async () => failingWhen(await p.durable(), () => full) });
    const lab = await machine.start();
    await lab.run(300);
    full = true;
    await expect(lab.applyInput({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'quota' });
    full = false;
    await lab.applyInput({ kind: 'pause', node: 2 });
    await lab.store.close();
    await deleteDatabase({ name });
    const after = await machine.start();
    expect(after.journal.map((e) => e.input)).toEqual([{ kind: 'pause', node: 2 }]);
    await expectSameRun(after, lab);
  });

  it('fails a commit on a lost connection and reconnects on rewrite', async () => {
    const lab = await machine.start();
    await lab.run(400);
    await deleteDatabase({ name });
    await expect(lab.applyInput({ kind: 'crash', node: 1 })).rejects.toMatchObject({ reason: 'closed' });
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }];
    const cut = { branch: 0, event: lab.world.events, at: lab.world.now };
    await lab.store.rewrite({
      ...makeRunAnnotations('Lab'),
      header: HEADER,
      branches,
      journal: new Map([[0, lab.journal]]),
      cut,
      disks: durableRowsByNode(lab.world),
    });
    await lab.run(200);
    await lab.store.close();
    const after = await machine.start();
    expect(after.found).toMatchObject({ kind: 'run', rebuilt: false, notices: [] });
    await expectSameRun(after, lab);
  });

  it('abandons an unwritable backup journal with a single notice', async () => {
    const lab = await machine.start();
    await lab.run(400);
    machine.files.failing = true;
    await lab.applyInput({ kind: 'crash', node: 1 });
    await lab.applyInput({ kind: 'restart', node: 1 });
    expect(machine.notices.map((n) => n.id)).toEqual(['storage-second-lost']);
    expect(lab.store.hasBackup).toBe(false);
    await lab.store.close();
    machine.files.failing = false;
    const after = await machine.start();
    await expectSameRun(after, lab);
  });

  it('opens read-only in a second tab', { tags: ['slow'] }, async () => {
    const first = await machine.start();
    await first.run(500);
    machine.change = (p) => ({
      ...p,
      moments: () => Promise.resolve(makeMemoryKeyframeTable()),
      tabs: { ...NOOP_TAB_COORDINATOR, isThere: () => Promise.resolve(true) },
    });
    const second = await machine.start();
    expect([second.store.readOnly, ids(second)]).toEqual([true, ['storage-read-only']]);
    expect(second.found).toMatchObject({ verifiedRowCount: null });
    await expect(second.applyInput({ kind: 'heal' })).rejects.toMatchObject({ reason: 'read-only' });
    await first.run(500);
    await first.store.close();
    machine.change = (p) => p;
    const third = await machine.start();
    expect(third.found).toMatchObject({ rebuilt: false, notices: [] });
    await expectSameRun(third, first);
  });

  it('gives a new run a new session and updates the marker', { tags: ['slow'] }, async () => {
    const before = await runAndClose();
    const marked = machine.marker.marked!;
    expect(marked.title).toBe('Lab');
    const after = await machine.start();
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }];
    await after.store.begin({
      ...makeRunAnnotations('Another'),
      header: HEADER,
      branches,
      journal: new Map([[0, []]]),
      cut: { branch: 0, event: 0, at: 0 },
      disks: durableRowsByNode(replayJournalToEvent(HEADER, [], 0)),
    });
    const { session } = after.store;
    expect(session > marked.session).toBe(true);
    expect(machine.marker.marked).toEqual({ session, title: 'Another' });
    expect(before.journal.length).toBe(3);
    await after.store.close();
    const third = await machine.start();
    expect(third.found).toMatchObject({ kind: 'run', run: { title: 'Another', session } });
  });
});

const platformOf = (m: Machine): StoragePlatform => ({
  durable: () => openIndexedDb({ name }),
  files: () => Promise.resolve(m.files),
  marker: m.marker,
  moments: () => Promise.resolve(makeMemoryKeyframeTable()),
  tabs: NOOP_TAB_COORDINATOR,
});

const failingWhen = (durable: RunDatabase, full: () => boolean): RunDatabase => ({
  ...durable,
  commit: (commit, progress) => (full() ? Promise.reject(new StorageFailure('quota')) : durable.commit(commit, progress)),
});

async function dump() {
  const durable = await openIndexedDb({ name });
  const loaded = await durable.load();
  durable.close();
  if (loaded === null || 'unreadable' in loaded) throw new Error('a run was expected');
  return loaded;
}
