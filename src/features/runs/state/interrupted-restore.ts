// Keeps a backup file while it is restored, so that the next start can complete an interrupted restore. A content item records the file's
// name, because every start reads those items anyway, and because a browser that is killed loses its latest writes to localStorage.
import { deleteDB, openDB, type IDBPDatabase } from 'idb';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { openTabCoordinator } from '../../../runtime/tabs/tab-ownership.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { findItem } from '../../../ui/state/content/item-access.ts';
import { refreshPartTitles } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { showNotice } from '../../../ui/state/page/notices.ts';
import { waitForActions } from '../../../ui/state/playback/transitions.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';

const STORE = 'file';
const KEY = 'bytes';
const TOKEN = 'restore';

const databaseName = (): string => `synod.restore ${currentSite()}`;
const tabs = openTabCoordinator(databaseName());

async function withDatabase<T>(task: (db: IDBPDatabase) => Promise<T>): Promise<T> {
  const db = await openDB(databaseName(), 1, { upgrade: (fresh) => void fresh.createObjectStore(STORE) });
  return task(db).finally(() => db.close());
}

/** Stores bytes, because Safari's private windows cannot store a Blob. */
const keepFile = (file: Blob): Promise<unknown> => withDatabase(async (db) => db.put(STORE, await file.arrayBuffer(), KEY));

/** Also removes the file, so that a restore that crashes the tab is repeated only once. */
const takeFile = (): Promise<Blob | null> =>
  withDatabase(async (db) => {
    const { store, done } = db.transaction(STORE, 'readwrite', { durability: 'strict' });
    const [bytes] = await Promise.all([store.get(KEY) as Promise<ArrayBuffer | undefined>, store.clear(), done]);
    return bytes === undefined ? null : new Blob([bytes]);
  });

/** Frees the space of the kept file. Never rejects. */
export const discardKeptFile = (): Promise<void> =>
  Promise.resolve()
    .then(() => deleteDB(databaseName()))
    .catch(() => undefined);

async function readRecord(): Promise<string | null> {
  await contentStore.sync();
  return findItem('restoring', currentSite());
}

const setRecord = (name: string | null): Promise<boolean> =>
  contentStore.editAll([[`restoring/${currentSite()}`, findItem('restoring', currentSite()), name]]);

/** Waits for a restore in another tab. Over plain HTTP, or with blocked storage, there are no locks, and the task runs at once. */
async function withLock(task: () => Promise<void>): Promise<void> {
  let result: Promise<void> | undefined;
  const locks = navigator.locks as LockManager | undefined;
  await locks?.request(databaseName(), () => (result = task())).catch(() => undefined);
  return result ?? task();
}

/**
 * Answers other tabs that ask whether a restore is running. If `restore` resolves to false, the next start repeats it: a page that is being
 * closed or reloaded sees that only as failed steps.
 */
async function runRestore(restore: () => Promise<boolean>): Promise<void> {
  tabs.hold(TOKEN, () => Promise.resolve());
  try {
    if (!(await restore())) return;
    // In the other order, a kill between the two would leave a file that no start deletes.
    await discardKeptFile();
    await setRecord(null);
  } finally {
    tabs.release();
  }
}

/** If the browser has no space for the file, the restore runs without keeping it. */
export const whileRestoring = (file: Blob, name: string, restore: () => Promise<boolean>): Promise<void> =>
  withLock(() =>
    runRestore(async () => {
      await setRecord(name);
      await keepFile(file).catch(() => undefined);
      return restore();
    }),
  );

/** Repeats an interrupted restore. Without its file, asks the user to do so. */
export async function completeInterruptedRestore(restore: (file: Blob, name: string) => Promise<boolean>): Promise<void> {
  await waitForActions();
  await withLock(async () => {
    const findInterrupted = async (): Promise<string | null> => ((await tabs.isThere(TOKEN)) ? null : readRecord());
    const name = await findInterrupted();
    if (name === null) return;
    const file = await takeFile().catch(() => null);
    // Another tab without locks may have taken the file just now.
    if (file === null && (await findInterrupted()) === null) return;
    await runRestore(async () => {
      await runJob('repairRunList', { home: currentSite() }).catch(() => undefined);
      await refreshPartTitles();
      if (file !== null) return restore(file, name);
      const text = `Restore ${name} again to add the rest.`;
      showNotice({ id: 'backup', tone: 'warning', title: 'The backup was not fully restored', text });
      return true;
    });
  });
}
