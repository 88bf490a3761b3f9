// The files of the backup journal, in the origin private file system (OPFS) or in memory. OPFS's synchronous access handles hand each write
// to the operating system before returning. They exist only in workers in a secure context.
import { retryOn } from './failure.ts';

/**
 * An exclusively opened file. Writes reach the operating system immediately and the disk on `flush`. Any method may throw a platform error.
 */
export interface SyncFileHandle {
  readAll(): Uint8Array;
  write(bytes: Uint8Array, at: number): void;
  truncate(size: number): void;
  flush(): void;
  close(): void;
}

export interface FileDirectory {
  /** Opens a file, creating it if necessary. */
  open(name: string): Promise<SyncFileHandle>;
}

/** In-memory files keyed by name. Setting `failing` makes every write throw. */
export interface MemoryFiles extends FileDirectory {
  readonly bytes: Map<string, Uint8Array>;
  /** Contents at the last flush, which would survive a power failure. */
  readonly flushed: Map<string, Uint8Array>;
  failing: boolean;
}

export function makeMemoryFiles(): MemoryFiles {
  const bytes = new Map<string, Uint8Array>();
  const files: MemoryFiles = { bytes, flushed: new Map(), failing: false, open: (name) => Promise.resolve(openMemory(files, name)) };
  return files;
}

function openMemory(files: MemoryFiles, name: string): SyncFileHandle {
  const { bytes } = files;
  const contents = (): Uint8Array => bytes.get(name) ?? new Uint8Array();
  const replaceContents = (next: Uint8Array): void => {
    if (files.failing) throw new DOMException('No space is left.', 'QuotaExceededError');
    bytes.set(name, next);
  };
  if (!bytes.has(name)) bytes.set(name, new Uint8Array());
  return {
    readAll: contents,
    write: (part, at) => {
      const next = new Uint8Array(Math.max(contents().length, at + part.length));
      next.set(contents());
      next.set(part, at);
      replaceContents(next);
    },
    truncate: (size) => replaceContents(contents().slice(0, size)),
    flush: () => void files.flushed.set(name, contents()),
    close: () => undefined,
  };
}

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
