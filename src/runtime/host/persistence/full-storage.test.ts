// Storage that stays full, or cannot be reached, across restarts.
import { describe, expect, it, vi } from 'vitest';
import { StorageFailure } from '../../storage/failure.ts';
import type { SyncFileHandle } from '../../storage/files.ts';
import type { RunDatabase } from '../../storage/run-database.ts';
import { FakeBrowserStorage, HostTestPage } from '../testing.ts';

const refuse = (): Promise<never> => Promise.reject(new StorageFailure('quota'));

const FULL_DATABASES: Readonly<Record<string, (database: RunDatabase) => RunDatabase>> = {
  'refuses the rows': (database) => ({ ...database, commit: refuse, reset: refuse }),
  'refuses even the claim': (database) => ({ ...database, commit: refuse, reset: refuse, claim: refuse }),
};

/** As in a browser, a full file system refuses writes, but still truncates. With a reserve, a file that is not empty can grow. */
function makeDevice(): { readonly device: FakeBrowserStorage; readonly files: { isFull: boolean; hasReserve: boolean } } {
  const [device, files] = [new FakeBrowserStorage(), { isFull: false, hasReserve: false }];
  const open = device.files.open.bind(device.files);
  device.files.open = async (name): Promise<SyncFileHandle> => {
    const file = await open(name);
    const write: SyncFileHandle['write'] = (bytes, at) => {
      if (files.isFull && !(files.hasReserve && file.readAll().length > 0)) throw new StorageFailure('quota');
      file.write(bytes, at);
    };
    return { ...file, write };
  };
  return { device, files };
}

const crash = (page: HostTestPage, node: number): Promise<unknown> => page.request('input', { input: { kind: 'crash', node } });

function reload(page: HostTestPage): Promise<HostTestPage> {
  page.kill();
  return HostTestPage.open(page.device);
}

describe.each(Object.entries(FULL_DATABASES))('a database that %s', (_, fill) => {
  /** Returns a page with one action in IndexedDB and another only in the backup journal. */
  async function openWithJournalAhead(device: FakeBrowserStorage): Promise<HostTestPage> {
    const first = await HostTestPage.open(device);
    await crash(first, 1);
    device.wrap = fill;
    const page = await reload(first);
    await crash(page, 2);
    expect([page.run.acts, page.run.storage.kind]).toEqual([2, 'memory']);
    return page;
  }

  it('lists the open run with its work, even if neither the run nor its entry can be written', async () => {
    const { device, files } = makeDevice();
    const first = await HostTestPage.open(device);
    files.isFull = true;
    device.wrap = fill;
    const page = await reload(first);
    vi.spyOn(device.library, 'note').mockResolvedValue();
    await crash(page, 1);
    expect(await page.request('runs')).toMatchObject([{ touched: true, work: page.run.work }]);
  });

  it('keeps a journal that is ahead of it through reloads with full files', async () => {
    const { device, files } = makeDevice();
    let page = await openWithJournalAhead(device);
    const digest = await page.request('digest');
    files.isFull = true;
    for (let reloads = 0; reloads < 3; reloads++) {
      page = await reload(page);
      expect([await page.request('digest'), page.run.storage.kind, page.notices]).toEqual([digest, 'memory', []]);
    }
    await crash(page, 3);
    files.isFull = false;
    device.wrap = (database) => database;
    page = await reload(page);
    expect([await page.request('digest'), page.run.storage.kind]).toEqual([digest, 'indexeddb']);
  });

  it('continues the journal in the space that its file has reserved', async () => {
    const { device, files } = makeDevice();
    let isFull = false;
    device.wrap = (database) => ({ ...database, commit: (...commit) => (isFull ? fill(database) : database).commit(...commit) });
    const page = await HostTestPage.open(device);
    await crash(page, 1);
    isFull = files.isFull = files.hasReserve = true;
    await crash(page, 2);
    await crash(page, 3);
    device.wrap = fill;
    expect((await reload(page)).run).toMatchObject({ acts: 3, storage: { kind: 'memory' } });
  });

  it('opens its run without a backup journal', async () => {
    const { device, files } = makeDevice();
    const first = await HostTestPage.open(device);
    await crash(first, 1);
    device.files.bytes.clear();
    files.isFull = true;
    device.wrap = fill;
    expect((await reload(first)).run).toMatchObject({ session: first.run.session, acts: 1 });
  });

  it('stores everything on a retry, once there is space', async () => {
    const { device, files } = makeDevice();
    const page = await openWithJournalAhead(device);
    files.isFull = true;
    await crash(page, 3);
    await expect(page.request('retry-storage')).rejects.toThrow(/is full/);
    expect([page.run.storage.kind, (await page.request('digest')).disksMatchStore]).toEqual(['memory', true]);
    device.wrap = (database) => database;
    await page.request('retry-storage');
    expect(page.run.storage.kind).toBe('indexeddb');
    await page.request('input', { input: { kind: 'restart', node: 1 } });
    const digest = await page.request('digest');
    expect(await (await reload(page)).request('digest')).toEqual(digest);
  });
});

it('discards a stopped journal once IndexedDB is ahead of it', async () => {
  const { device, files } = makeDevice();
  const page = await HostTestPage.open(device);
  files.isFull = true;
  await crash(page, 1);
  expect(page.notices).toEqual(['storage-second-lost']);
  expect([...device.files.bytes.values()].map(({ length }) => length)).toEqual([0, 0, 0]);
});

it('never replaces a run that cannot be reached with the run that starts in its place', async () => {
  const { device } = makeDevice();
  const first = await HostTestPage.open(device);
  await crash(first, 1);
  device.files.bytes.clear();
  device.wrap = (database) => ({ ...database, owner: () => Promise.reject(new StorageFailure('blocked')) });
  const other = await reload(first);
  expect(other.notices).toEqual(['storage-out-of-reach']);
  device.wrap = (database) => database;
  await expect(other.request('retry-storage')).rejects.toThrow(/other work/);
  expect((await reload(other)).run).toMatchObject({ session: first.run.session, acts: 1 });
});
