// Backup journal files in the origin private file system (OPFS). Synchronous access handles hand each write to the operating system before
// returning. They exist only in workers in a secure context.
import { retryOn, StorageFailure } from './failure.ts';
import { makeMemoryFiles, type FileDirectory, type SyncFileHandle } from './files.ts';

/** `FileSystemSyncAccessHandle`, which TypeScript's DOM library omits. */
interface AccessHandle {
  getSize(): number;
  read(into: Uint8Array, options: { at: number }): number;
  write(bytes: Uint8Array, options: { at: number }): number;
  truncate(size: number): void;
  flush(): void;
  close(): void;
}
type Handle = FileSystemFileHandle & { createSyncAccessHandle(): Promise<AccessHandle> };

/** A terminated worker may hold its file locks briefly, so opening is retried. */
const MAX_OPEN_ATTEMPTS = 15;
const RETRY_DELAY_MS = 100;
/** In a private window, Chromium discards all files after ten minutes without a file operation, even files that are open. */
const KEEP_ALIVE_INTERVAL_MS = 60_000;

/** Opens a store's own folder. Returns null if OPFS is unavailable. */
export async function openOpfs(folder: string): Promise<FileDirectory | null> {
  if (typeof navigator === 'undefined' || typeof navigator.storage?.getDirectory !== 'function') return null;
  if (typeof FileSystemFileHandle === 'undefined' || !('createSyncAccessHandle' in FileSystemFileHandle.prototype)) return null;
  // Safari rejects this in a private window.
  const root = await navigator.storage.getDirectory().catch(() => null);
  if (root === null) return null;
  const directory = await root.getDirectoryHandle(folder, { create: true });
  const openHandle = async (name: string): Promise<AccessHandle> => {
    const handle = (await directory.getFileHandle(name, { create: true })) as Handle;
    return retryOn('NoModificationAllowedError', MAX_OPEN_ATTEMPTS, RETRY_DELAY_MS, () => handle.createSyncAccessHandle());
  };
  return {
    open: async (name) => {
      const handle = await openHandle(name);
      if (isAccessible(handle)) return fileOf(handle);
      // A discarded file stays in its folder until its size is requested. Opening it again then creates an empty file.
      handle.close();
      return fileOf(await openHandle(name));
    },
  };
}

/** An in-memory copy of the files, read without locking them. Null if they are missing or unreadable. */
export async function snapshotOpfs(folder: string, names: readonly string[]): Promise<FileDirectory | null> {
  try {
    const directory = await (await navigator.storage.getDirectory()).getDirectoryHandle(folder);
    const files = makeMemoryFiles();
    for (const name of names) {
      const file = await (await directory.getFileHandle(name)).getFile();
      files.bytes.set(name, new Uint8Array(await file.arrayBuffer()));
    }
    return files;
  } catch {
    return null;
  }
}

/** Chromium's `base::File::FILE_ERROR_NO_SPACE`, as `write` returns it. */
const NO_SPACE_CODE = 2 ** 32 - 8;

const makeAccessFailure = (): StorageFailure =>
  new StorageFailure('unknown', 'The browser no longer gives access to the file. This can happen in a private window.');

/** In a private window, Chromium does not throw an error. It returns the negative error code, converted to an unsigned integer. */
function checkByteCount(count: number, max = Number.MAX_SAFE_INTEGER): number {
  if (count === NO_SPACE_CODE) throw new StorageFailure('quota');
  if (count > max) throw makeAccessFailure();
  return count;
}

function isAccessible(handle: AccessHandle): boolean {
  try {
    checkByteCount(handle.getSize());
    return true;
  } catch {
    return false;
  }
}

function fileOf(handle: AccessHandle): SyncFileHandle {
  const keepAliveTimer = setInterval(() => isAccessible(handle), KEEP_ALIVE_INTERVAL_MS);
  return {
    readAll: () => {
      const bytes = new Uint8Array(checkByteCount(handle.getSize()));
      // Unread bytes would look like a damaged journal, which recovery overwrites.
      if (handle.read(bytes, { at: 0 }) !== bytes.length) throw makeAccessFailure();
      return bytes;
    },
    write: (bytes, at) => {
      const written = checkByteCount(handle.write(bytes, { at }), bytes.length);
      if (written !== bytes.length)
        throw new DOMException(`Only ${written} of ${bytes.length} bytes could be written.`, 'QuotaExceededError');
    },
    truncate: (size) => handle.truncate(size),
    flush: () => handle.flush(),
    close: () => {
      clearInterval(keepAliveTimer);
      handle.close();
    },
  };
}
