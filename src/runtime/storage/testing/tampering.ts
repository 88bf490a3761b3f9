// Helpers that corrupt a stored run, for unit and end-to-end tests. Each function is self-contained so that it can be passed to
// `page.evaluate`. The app must not be running, because its worker locks the files.

export interface StoredDiskLocator {
  readonly name: string;
  /** Zero-based node index. */
  readonly node: number;
}

export function deleteDatabase({ name }: { readonly name: string }): Promise<string> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.deleteDatabase(name);
    request.onsuccess = () => resolve('deleted');
    request.onblocked = () => reject(new Error('Another page holds the database open.'));
    request.onerror = () => reject(new Error(String(request.error)));
  });
}

/** Deletes a node's rows: all by default, or `only` rows starting at index `from`. Returns the number deleted. */
export function deleteNodeRows({
  name,
  node,
  from = 0,
  only = 1e9,
}: StoredDiskLocator & { readonly from?: number; readonly only?: number }): Promise<number> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(name);
    opening.onerror = () => reject(new Error(String(opening.error)));
    opening.onsuccess = () => {
      const tx = opening.result.transaction('rows', 'readwrite');
      const keys = tx.objectStore('rows').getAllKeys(IDBKeyRange.bound([node, 0], [node, Infinity]));
      let deletedCount = 0;
      keys.onsuccess = () => {
        for (const key of keys.result.slice(from, from + only)) {
          tx.objectStore('rows').delete(key);
          deletedCount++;
        }
      };
      tx.oncomplete = () => {
        opening.result.close();
        resolve(deletedCount);
      };
      tx.onabort = () => reject(new Error(String(tx.error)));
    };
  });
}

/** Writes a raw value to a table, or deletes it if `value` is undefined. To corrupt a disk row, use `corruptRow`. */
export function putRawRecord({
  name,
  table,
  key,
  value,
}: {
  readonly name: string;
  readonly table: string;
  readonly key: IDBValidKey;
  readonly value?: unknown;
}): Promise<void> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(name);
    opening.onerror = () => reject(new Error(String(opening.error)));
    opening.onsuccess = () => {
      const tx = opening.result.transaction(table, 'readwrite');
      if (value === undefined) tx.objectStore(table).delete(key);
      else tx.objectStore(table).put(value);
      tx.oncomplete = () => {
        opening.result.close();
        resolve();
      };
      tx.onabort = () => reject(new Error(String(tx.error)));
    };
  });
}

/** Changes one character in a node's `nth` row without updating its checksum. Returns the row's LSN. */
export function corruptRow({ name, node, nth }: StoredDiskLocator & { readonly nth: number }): Promise<number> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(name);
    opening.onerror = () => reject(new Error(String(opening.error)));
    opening.onsuccess = () => {
      const tx = opening.result.transaction('rows', 'readwrite');
      const rows = tx.objectStore('rows').getAll(IDBKeyRange.bound([node, 0], [node, Infinity]));
      let lsn = 0;
      rows.onsuccess = () => {
        const row = rows.result.at(nth) as { lsn: number; text: string };
        lsn = row.lsn;
        tx.objectStore('rows').put({ ...row, text: row.text.replace(/\d(?=\D*$)/, (digit) => String((Number(digit) + 1) % 10)) });
      };
      tx.oncomplete = () => {
        opening.result.close();
        resolve(lsn);
      };
      tx.onabort = () => reject(new Error(String(tx.error)));
    };
  });
}

export async function deleteBackupJournal({ name }: { readonly name: string }): Promise<string> {
  const root = await navigator.storage.getDirectory();
  await root.removeEntry(name, { recursive: true });
  return 'deleted';
}

/** Removes the last `bytes` bytes from each backup journal file. Returns the remaining sizes. */
export async function truncateBackupJournal({
  name,
  bytes,
}: {
  readonly name: string;
  readonly bytes: number;
}): Promise<readonly number[]> {
  const directory = await (await navigator.storage.getDirectory()).getDirectoryHandle(name);
  const remainingSizes: number[] = [];
  for (const file of ['journal-a', 'journal-b']) {
    const handle = await directory.getFileHandle(file, { create: true });
    const size = Math.max(0, (await handle.getFile()).size - bytes);
    const writable = await handle.createWritable({ keepExistingData: true });
    await writable.truncate(size);
    await writable.close();
    remainingSizes.push(size);
  }
  return remainingSizes;
}

/** Deletes the Cache API record that a run exists, as clearing the site's data would. */
export async function deleteRunPresenceMarker({ name }: { readonly name: string }): Promise<boolean> {
  return caches.delete(`${name}-marker`);
}
