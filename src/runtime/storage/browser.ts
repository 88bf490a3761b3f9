// Browser storage backends: named databases, files and markers. Runs are namespaced by the path that Synod is served from, so that two
// deployments on one host do not overwrite each other.
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { Durable, Progress, StoredRun } from './durable.ts';
import { toFailure } from './failure.ts';
import { openIndexedDb } from './indexeddb.ts';
import { Library, makeMemoryList, type RunEntry, type RunList } from './library.ts';
import { openMarker } from './marker.ts';
import { openMomentTable } from './moments.ts';
import { openWith, type Platform } from './open.ts';
import { openOpfs, snapshotOpfs } from './opfs.ts';
import { newToken, openTabs } from './owner.ts';
import { readRunContent, type RunContent } from './run-content.ts';
import { COPIES, FILES, openSecondCopy } from './second-copy.ts';
import type { Opened, OpenOptions } from './store.ts';

/** Name of the legacy store, which held one run for the whole host. The first deployment to open it owns it. */
const SHARED = 'synod';
const MOMENTS = ' moments';
const MARKER = '-marker';
const NO_COMMITS: Progress = { commits: 0, changes: 0 };

/** `home` is the path of the page's folder. */
export const platformOf = (name: string, home: string): Platform => ({
  durable: () => openIndexedDb({ name, home }),
  files: () => openOpfs(name),
  moments: () => openMomentTable(`${name}${MOMENTS}`),
  marker: openMarker(`${name}${MARKER}`),
  tabs: openTabs(name),
});

/** Opens a run's store by name. */
export const openStore = (name: string, options: OpenOptions): Promise<Opened> => openWith(platformOf(name, ''), options);

export function openLibrary(home: string): Library {
  const own = `synod ${encodeURIComponent(home)}`;
  return new Library({
    list: openList(own),
    stores: () => storesNamed(`${own} `, home),
    open: (id, options) => openWith(platformOf(id, home), options),
    engineOf: (id) => engineOf(id, home),
    read: async (id) => {
      const files = await snapshotOpfs(id, FILES);
      return readRunContent(await openExisting(id), files);
    },
    write,
    isInUse,
    drop,
    acceptsId: (id) => id.startsWith(own) && /^ [\dT-]+ [0-9a-f]{16}$/.test(id.slice(own.length)),
    // IDs sort by creation time, so the newest run can be found if the run list is lost.
    newId: () => `${own} ${new Date().toISOString().slice(0, 23).replace(/[:.]/g, '')} ${newToken()}`,
    now: () => Date.now(),
  });
}

interface Tables extends DBSchema {
  runs: { key: string; value: RunEntry };
}

function openList(name: string): RunList {
  if (typeof indexedDB === 'undefined') return makeMemoryList();
  // Open the database per operation, because a suspended tab with an open connection blocks other tabs.
  const using = async <T>(act: (db: IDBPDatabase<Tables>) => Promise<T>): Promise<T> => {
    const db = await openDB<Tables>(name, 1, { upgrade: (fresh) => void fresh.createObjectStore('runs', { keyPath: 'id' }) });
    try {
      return await act(db);
    } finally {
      db.close();
    }
  };
  return {
    all: () => using((db) => db.getAll('runs')),
    put: (entry) => using(async (db) => void (await db.put('runs', entry))),
    update: (id, change) =>
      using(async (db) => {
        const { store, done } = db.transaction('runs', 'readwrite');
        await Promise.all([store.get(id).then((entry) => entry && store.put({ ...entry, ...change })), done]);
      }),
    remove: (id) => using((db) => db.delete('runs', id)),
  };
}

// Finds stores by any remaining part: a database, a directory or a marker.
async function storesNamed(prefix: string, home: string): Promise<readonly string[]> {
  const found = new Set<string>();
  const see = (name: string | undefined, end = ''): void => {
    if (name?.endsWith(end) === true && (name.startsWith(prefix) || name === SHARED + end))
      found.add(name.slice(0, name.length - end.length));
  };
  const looks = [
    async () => (await databases(SHARED)).filter((name) => !name.endsWith(MOMENTS)).forEach((name) => see(name)),
    async () => {
      const root = (await navigator.storage.getDirectory()) as FileSystemDirectoryHandle & { keys(): AsyncIterable<string> };
      for await (const name of root.keys()) see(name);
    },
    async () => (await caches.keys()).forEach((name) => see(name, MARKER)),
  ];
  // Each API is unavailable in some browsers or over plain HTTP.
  for (const look of looks) await look().catch(() => undefined);
  if (found.has(SHARED) && !(await isOurs(home))) found.delete(SHARED);
  return [...found];
}

/** Lists database names. Firefox before version 126 cannot list them, so only the `expected` names are probed there. */
async function databases(...expected: string[]): Promise<readonly string[]> {
  if (typeof indexedDB.databases === 'function') return (await indexedDB.databases()).map((d) => d.name ?? '');
  const found = await Promise.all(expected.map(exists));
  return expected.filter((_, i) => found[i]);
}

// Checks whether a database exists without creating it.
function exists(name: string): Promise<boolean> {
  return new Promise((resolve) => {
    const request = indexedDB.open(name);
    request.onupgradeneeded = () => request.transaction!.abort();
    request.onsuccess = () => {
      request.result.close();
      resolve(true);
    };
    request.onerror = (event) => {
      event.preventDefault();
      resolve(false);
    };
  });
}

async function openExisting(name: string): Promise<Durable | null> {
  return typeof indexedDB !== 'undefined' && (await exists(name)) ? openIndexedDb({ name }) : null;
}

async function isInUse(name: string): Promise<boolean> {
  const durable = await openExisting(name);
  const owner = (await durable?.owner().finally(durable.close)) ?? '';
  return owner !== '' && openTabs(name).isThere(owner);
}

async function write(name: string, content: RunContent): Promise<void> {
  const run: StoredRun = { ...content, disks: [], damage: [], needsReplay: true };
  const durable = await openIndexedDb({ name });
  try {
    // Another tab may be restoring the same file.
    if ((await durable.load({ rows: false })) !== null) return;
    await durable.reset(run, NO_COMMITS);
    await writeSecondCopy(name, run).catch((thrown: unknown) => console.warn('The restored run has no second copy:', thrown));
  } catch (thrown) {
    // An empty database would be listed as an untitled run.
    if (toFailure(thrown).reason === 'quota') indexedDB.deleteDatabase(name);
    throw thrown;
  } finally {
    durable.close();
  }
}

async function writeSecondCopy(name: string, run: StoredRun): Promise<void> {
  const files = await openOpfs(name);
  if (files === null) return;
  const second = await openSecondCopy(files);
  try {
    second.begin(run, NO_COMMITS);
  } finally {
    second.close();
  }
}

async function isOurs(home: string): Promise<boolean> {
  if (!(await databases(SHARED)).includes(SHARED)) return true;
  const durable = await openIndexedDb({ name: SHARED, home });
  try {
    return (await durable.home()) === null || (await durable.home()) === home;
  } finally {
    durable.close();
  }
}

// Reads the engine version from the database, or else from the header line of the backup journal.
async function engineOf(name: string, home: string): Promise<number | null> {
  if ((await databases(name)).includes(name)) {
    const durable = await openIndexedDb({ name, home });
    const engine = await durable.engine().finally(durable.close);
    if (engine !== null) return engine;
  }
  if (typeof navigator === 'undefined' || typeof navigator.storage?.getDirectory !== 'function') return null;
  const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle(name);
  for (const file of COPIES) {
    const [, engine] = /"engine":(\d+)/.exec(await (await (await folder.getFileHandle(file)).getFile()).slice(0, 500).text()) ?? [];
    if (engine !== undefined) return Number(engine);
  }
  return null;
}

// Clear each database first, because a suspended tab can hold it open and delay its deletion.
async function drop(name: string): Promise<void> {
  if (typeof indexedDB !== 'undefined') {
    for (const db of [name, `${name}${MOMENTS}`]) {
      if ((await databases(db)).includes(db)) await emptied(db);
      indexedDB.deleteDatabase(db);
    }
  }
  if (typeof navigator !== 'undefined' && typeof navigator.storage?.getDirectory === 'function')
    await (await navigator.storage.getDirectory()).removeEntry(name, { recursive: true }).catch(() => undefined);
  if (typeof caches !== 'undefined') await caches.delete(`${name}${MARKER}`);
}

async function emptied(name: string): Promise<void> {
  const db = await openDB(name);
  const stores = [...db.objectStoreNames];
  if (stores.length > 0) {
    const tx = db.transaction(stores, 'readwrite');
    await Promise.all([...stores.map((store) => tx.objectStore(store).clear()), tx.done]);
  }
  db.close();
}
