// The interface to the files of the backup journal, and its implementation in memory.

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
