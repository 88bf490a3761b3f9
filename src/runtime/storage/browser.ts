// Browser storage backends: databases, files and Cache API records. Runs are namespaced by their site, which is a URL path or a course's
// ID, so two deployments on one host do not overwrite each other.
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { openOpfs, snapshotOpfs } from './opfs.ts';
import { NO_COMMITS, type RunDatabase, type StorageCommitCounts, type StoredRun } from './run-database.ts';
import { tryOrWarn } from './failure.ts';
import { openIndexedDb } from './indexeddb.ts';
import { RunLibrary, makeMemoryRunList, type StoredRunEntry, type RunList } from './library.ts';
import { openRunPresenceMarker } from './marker.ts';
import { openKeyframeTable } from './keyframe-table.ts';
import { openRunStore, type StoragePlatform } from './open-store.ts';
import { makeRandomToken, openTabCoordinator } from '../tabs/tab-ownership.ts';
import { readRunWithoutDisks, type RunWithoutDisks } from './run-content.ts';
import { ALL_BACKUP_FILES, openBackupJournal } from './backup-journal.ts';
import { LEGACY_STORE_NAME, libraryNameOf, listDirectories, MARKER_SUFFIX } from './store-names.ts';

const KEYFRAME_DB_SUFFIX = ' moments';

/** `home` is the page's site. */
export const makeBrowserPlatform = (name: string, home: string): StoragePlatform => ({
  durable: () => openIndexedDb({ name, home }),
  files: () => openOpfs(name),
  moments: () => openKeyframeTable(`${name}${KEYFRAME_DB_SUFFIX}`),
  marker: openRunPresenceMarker(`${name}${MARKER_SUFFIX}`),
  tabs: openTabCoordinator(name),
});

export function openBrowserRunLibrary(home: string): RunLibrary {
  const libraryName = libraryNameOf(home);
  return new RunLibrary({
    list: openList(libraryName),
    stores: () => storesNamed(`${libraryName} `, home),
    open: (id, options) => openRunStore(makeBrowserPlatform(id, home), options),
    read: async (id) => {
      const files = await snapshotOpfs(id, ALL_BACKUP_FILES);
      return readRunWithoutDisks(await openExisting(id), files);
    },
    write: (id, run, replaces) => writeRestoredRun(id, home, run, replaces),
    isInUse,
    drop: deleteStore,
    // IDs sort by creation time, so the newest run can be found if the run list is lost.
    newId: () => `${libraryName} ${new Date().toISOString().slice(0, 23).replace(/[:.]/g, '')} ${makeRandomToken()}`,
    createdAt: (id) => {
      const time = / ([\d-]{10}T\d\d)(\d\d)(\d\d)(\d{3}) \w+$/.exec(id);
      return time && Date.parse(`${time[1]}:${time[2]}:${time[3]}.${time[4]}Z`);
    },
    now: () => Date.now(),
  });
}

interface Tables extends DBSchema {
  runs: { key: string; value: StoredRunEntry };
}

function openList(name: string): RunList {
  if (typeof indexedDB === 'undefined') return makeMemoryRunList();
  // Open the database per operation, because a suspended tab with an open connection blocks other tabs.
  const withDatabase = async <T>(operation: (db: IDBPDatabase<Tables>) => Promise<T>): Promise<T> => {
    const db = await openDB<Tables>(name, 1, { upgrade: (fresh) => void fresh.createObjectStore('runs', { keyPath: 'id' }) });
    try {
      return await operation(db);
    } finally {
      db.close();
    }
  };
  return {
    all: () => withDatabase((db) => db.getAll('runs')),
    update: (id, change) =>
      withDatabase(async (db) => {
        const { store, done } = db.transaction('runs', 'readwrite');
        const changed = store.get(id).then(change);
        await Promise.all([changed.then((entry) => entry && store.put(entry)), done]);
        return changed;
      }),
    updateAll: (ids, change) =>
      withDatabase(async (db) => {
        const { store, done } = db.transaction('runs', 'readwrite');
        const changes = ids.map(async (id, index) => change(await store.get(id), index));
        await Promise.all([...changes.map((changed) => changed.then((entry) => entry && store.put(entry))), done]);
      }),
    remove: (id) => withDatabase((db) => db.delete('runs', id)),
  };
}

// Finds run stores even if only one part survives: the database, the backup journal directory or the Cache API record.
async function storesNamed(prefix: string, home: string): Promise<readonly string[]> {
  const found = new Set<string>();
  const addName = (name: string | undefined, end = ''): void => {
    if (name?.endsWith(end) === true && (name.startsWith(prefix) || name === LEGACY_STORE_NAME + end))
      found.add(name.slice(0, name.length - end.length));
  };
  const scans = [
    async () => (await databases(LEGACY_STORE_NAME)).filter((name) => !name.endsWith(KEYFRAME_DB_SUFFIX)).forEach((name) => addName(name)),
    async () => (await listDirectories()).forEach((name) => addName(name)),
    async () => (await caches.keys()).forEach((name) => addName(name, MARKER_SUFFIX)),
  ];
  // Each API is unavailable in some browsers or over plain HTTP.
  await Promise.allSettled(scans.map((scan) => scan()));
  if (found.has(LEGACY_STORE_NAME) && !(await ownsLegacyStore(home))) found.delete(LEGACY_STORE_NAME);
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

async function openExisting(name: string): Promise<RunDatabase | null> {
  return typeof indexedDB !== 'undefined' && (await exists(name)) ? openIndexedDb({ name }) : null;
}

async function isInUse(name: string): Promise<boolean> {
  const durable = await openExisting(name);
  const owner = (await durable?.owner().finally(durable.close)) ?? '';
  return owner !== '' && openTabCoordinator(name).isThere(owner);
}

async function writeRestoredRun(name: string, home: string, content: RunWithoutDisks, replaces = false): Promise<void> {
  const run: StoredRun = { ...content, disks: [], damage: [], needsReplay: true };
  const durable = await openIndexedDb({ name, home });
  try {
    const stored = await durable.load({ rows: false });
    // Another tab may be importing the same backup file.
    if (stored !== null && !replaces) return;
    // A backup journal that cannot be rewritten must not seem newer than this write.
    const progress = stored !== null && 'run' in stored ? { ...stored.progress, commits: stored.progress.commits + 1 } : NO_COMMITS;
    if (replaces) await durable.claim('');
    await durable.reset(run, progress);
    await tryOrWarn('The restored run has no backup journal', () => writeBackupJournal(name, run, progress), undefined);
  } finally {
    durable.close();
  }
}

async function writeBackupJournal(name: string, run: StoredRun, progress: StorageCommitCounts): Promise<void> {
  const files = await openOpfs(name);
  if (files === null) return;
  const backup = await openBackupJournal(files);
  try {
    backup.begin(run, progress);
  } finally {
    backup.close();
  }
}

async function ownsLegacyStore(home: string): Promise<boolean> {
  if (!(await databases(LEGACY_STORE_NAME)).includes(LEGACY_STORE_NAME)) return true;
  const durable = await openIndexedDb({ name: LEGACY_STORE_NAME, home });
  return ((await durable.home().finally(durable.close)) ?? home) === home;
}

// Clear each database first, because a suspended tab can hold it open and delay its deletion.
async function deleteStore(name: string): Promise<void> {
  if (typeof indexedDB !== 'undefined') {
    for (const db of [name, `${name}${KEYFRAME_DB_SUFFIX}`]) {
      if ((await databases(db)).includes(db)) await clearDatabase(db);
      indexedDB.deleteDatabase(db);
    }
  }
  if (typeof navigator !== 'undefined' && typeof navigator.storage?.getDirectory === 'function')
    await (await navigator.storage.getDirectory()).removeEntry(name, { recursive: true }).catch(() => undefined);
  if (typeof caches !== 'undefined') await caches.delete(`${name}${MARKER_SUFFIX}`);
}

async function clearDatabase(name: string): Promise<void> {
  const db = await openDB(name);
  const stores = [...db.objectStoreNames];
  if (stores.length > 0) {
    const tx = db.transaction(stores, 'readwrite');
    await Promise.all([...stores.map((store) => tx.objectStore(store).clear()), tx.done]);
  }
  db.close();
}
