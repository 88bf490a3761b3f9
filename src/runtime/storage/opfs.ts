// Backup journal files in the origin private file system (OPFS). Synchronous access handles hand each write to the operating system before
// returning. They exist only in workers in a secure context.
import { retryOn } from './failure.ts';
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

/** Opens a store's own folder. Returns null if OPFS is unavailable. */
export async function openOpfs(folder: string): Promise<FileDirectory | null> {
  if (typeof navigator === 'undefined' || typeof navigator.storage?.getDirectory !== 'function') return null;
  if (typeof FileSystemFileHandle === 'undefined' || !('createSyncAccessHandle' in FileSystemFileHandle.prototype)) return null;
  // Safari rejects this in a private window.
  const root = await navigator.storage.getDirectory().catch(() => null);
  if (root === null) return null;
  const directory = await root.getDirectoryHandle(folder, { create: true });
  return {
    open: async (name) => {
      const handle = (await directory.getFileHandle(name, { create: true })) as Handle;
      return fileOf(await retryOn('NoModificationAllowedError', MAX_OPEN_ATTEMPTS, RETRY_DELAY_MS, () => handle.createSyncAccessHandle()));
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

function fileOf(handle: AccessHandle): SyncFileHandle {
  return {
    readAll: () => {
      const bytes = new Uint8Array(handle.getSize());
      handle.read(bytes, { at: 0 });
      return bytes;
    },
    write: (bytes, at) => {
      const written = handle.write(bytes, { at });
      if (written !== bytes.length)
        throw new DOMException(`Only ${written} of ${bytes.length} bytes could be written.`, 'QuotaExceededError');
    },
    truncate: (size) => handle.truncate(size),
    flush: () => handle.flush(),
    close: () => handle.close(),
  };
}
