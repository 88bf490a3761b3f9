// Stores user content in IndexedDB, one row per item, shared by all tabs.
//
// A closing tab cannot wait for IndexedDB, so each edit first goes to a write-ahead log in localStorage. Any tab may apply logged edits. The
// transaction that applies an edit also records its sequence number, so every edit takes effect exactly once.
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import * as v from 'valibot';
import { jsonChecksum, sameJson } from '../../../base/index.ts';
import { applyContentEdit, applyContentImport, isValidContentItem, type ContentItemMap } from './content-items.ts';
import {
  listLocalKeys,
  localItemLength,
  readLocalJson,
  removeLocalItem,
  toRecordOrEmpty,
  writeLocalJson,
} from '../persistence/local-storage.ts';

// A backup copy of the content rows in localStorage. Chromium may discard a site's IndexedDB after a crash, and this copy then refills it.
const BACKUP_PREFIX = 'synod.mirror.';
/** Leaves room in localStorage for preferences and the write-ahead log. Rows beyond this limit are only in IndexedDB. */
const MAX_BACKUP_CHARACTERS = 1_500_000;

const RowSchema = v.object({ key: v.string(), value: v.unknown(), revision: v.number() });
/** A deleted item keeps a row with the value null, so that other tabs see the deletion. */
type UserContentRow = v.InferOutput<typeof RowSchema>;

const readUserContentBackup = (): readonly UserContentRow[] =>
  listLocalKeys(BACKUP_PREFIX)
    .map((key) => readLocalJson(key))
    .filter((row) => v.is(RowSchema, row));

/** Copies user content rows to localStorage if they are newer than the copies there. Returns whether all of them fit. */
function writeUserContentBackup(rows: readonly UserContentRow[]): boolean {
  if (rows.length === 0) return true;
  let used = listLocalKeys(BACKUP_PREFIX).reduce((sum, key) => sum + localItemLength(key), 0);
  let complete = true;
  for (const row of rows) {
    const copy = readLocalJson(BACKUP_PREFIX + row.key);
    if (v.is(RowSchema, copy) && copy.revision >= row.revision) continue;
    const growth = JSON.stringify(row).length - localItemLength(BACKUP_PREFIX + row.key);
    if (used + growth <= MAX_BACKUP_CHARACTERS && writeLocalJson(BACKUP_PREFIX + row.key, row)) used += growth;
    else complete = false;
  }
  return complete;
}

/** The keys of the rows that say what has been migrated start with this. They are no items, so backups omit them. */
export const MIGRATED_PREFIX = 'migrated/';

const DATABASE = 'synod.content';
const LOG_PREFIX = 'synod.pending.';
/** Some browsers never answer while a sleeping tab holds the database. */
const TIMEOUT_MS = 5_000;

const ChangeSchema = v.object({
  type: v.picklist(['edit', 'import']),
  writer: v.string(),
  /** Increases with each change by the same tab. Based on the clock, so it also orders changes by different tabs. */
  sequence: v.number(),
  key: v.string(),
  before: v.unknown(),
  after: v.unknown(),
});
type ItemChange = v.InferOutput<typeof ChangeSchema>;

/** Sets all rows of `after`, or none if one of them no longer has its value in `before`. */
interface Replacement extends Pick<ItemChange, 'writer' | 'sequence'> {
  readonly type: 'replace';
  readonly before: ContentItemMap;
  readonly after: ContentItemMap;
}

type Change = ItemChange | Replacement;

/** Applies a `Replacement` in one transaction. If that fails, this tab shows the new rows, and each sync tries again. */
export type ReplaceRows = (before: ContentItemMap, after: ContentItemMap) => Promise<unknown>;

interface Tables extends DBSchema {
  items: { key: string; value: UserContentRow; indexes: { revision: number } };
}

export interface ContentListener {
  readonly changed: (items: ContentItemMap) => void;
  /** Called after each edit in this tab. */
  readonly edited?: (key: string, value: unknown) => void;
  /** Called after each attempt to reach the database, with null on success. */
  readonly synced: (error: Error | null) => void;
}

export const randomId = (): string => jsonChecksum([...crypto.getRandomValues(new Uint32Array(4))]);

export class ContentStore {
  /** The stored items with the pending changes applied. */
  items: ContentItemMap = new Map();
  /** False until the database has been read. Until then, a missing item may exist. */
  isLoaded = false;
  /** Whether the latest sync has failed for lack of space. */
  isDiskFull = false;
  private stored: ContentItemMap = new Map();
  private revision = 0;
  /** Changes that may not be in IndexedDB yet, indexed by their write-ahead log key. */
  private readonly pending = new Map<string, Change>();
  /** Keys of pending edits that are missing from the write-ahead log and exist only in this tab's memory. */
  private readonly unlogged = new Set<string>();
  private readonly editsToLog: string[] = [];
  private readonly writer = randomId();
  private sequence = 0;
  private queue: Promise<boolean> = Promise.resolve(true);
  private mirrorChecked = false;
  private isMirrorComplete = true;
  private syncQueued = false;
  private readonly listener: ContentListener;
  private readonly persistent: boolean;

  constructor(listener: ContentListener, persistent = true) {
    this.listener = listener;
    this.persistent = persistent;
  }

  /** Whether closing the tab now would lose an edit. */
  get hasUnsavedEdits(): boolean {
    return this.unlogged.size > 0;
  }

  /** Changes an item from `before` to `after`. Null means "no item". */
  edit(key: string, before: unknown, after: unknown): void {
    const change: Change = { type: 'edit', writer: this.writer, sequence: this.nextSequence(), key, before, after };
    if (this.editsToLog.push(this.enqueue(change)) === 1) queueMicrotask(() => this.logEdits());
    this.publish();
    this.listener.edited?.(key, after);
    void this.sync();
  }

  /** Edits that are made together share one entry, under the key of the last one, so a killed browser has all or none of them. */
  private logEdits(): void {
    const logKeys = this.editsToLog.splice(0).filter((logKey) => this.pending.has(logKey));
    const changes = logKeys.map((logKey) => this.pending.get(logKey));
    // The write-ahead log must have no gaps: applying a later edit would mark the missing edit as applied.
    if (changes.length === 0 || (!this.hasUnsavedEdits && writeLocalJson(logKeys.at(-1)!, changes))) return;
    for (const logKey of logKeys) this.unlogged.add(logKey);
  }

  /** Makes many edits in one transaction, without the write-ahead log. Resolves to whether they were stored. */
  editAll(edits: Iterable<readonly [key: string, before: unknown, after: unknown]>): Promise<boolean> {
    for (const [key, before, after] of edits)
      this.enqueue({ type: 'edit', writer: `${this.writer}-import`, sequence: this.nextSequence(), key, before, after });
    return this.sync();
  }

  /** Merges items from a backup. Resolves to whether they were stored. */
  import(items: Iterable<readonly [string, unknown]>): Promise<boolean> {
    for (const [key, after] of items)
      this.enqueue({ type: 'import', writer: `${this.writer}-import`, sequence: this.nextSequence(), key, before: null, after });
    return this.sync();
  }

  /** Writes the pending changes of all tabs and reads the items that other tabs changed. Resolves to whether it succeeded. */
  sync(): Promise<boolean> {
    if (this.syncQueued) return this.queue;
    this.syncQueued = true;
    this.queue = this.queue.then(() => {
      this.syncQueued = false;
      return this.syncNow();
    });
    return this.queue;
  }

  /** Runs a task after the earlier syncs. Later syncs wait for it, so it must neither reject nor wait for one. */
  runExclusively(task: (replace: ReplaceRows) => Promise<void>): Promise<boolean> {
    this.queue = this.queue.then(async (isSynced) => {
      await task(async (before, after) => {
        this.enqueue({ type: 'replace', writer: `${this.writer}-replace`, sequence: this.nextSequence(), before, after });
        isSynced = await this.syncNow();
      });
      return isSynced;
    });
    return this.queue;
  }

  private async syncNow(): Promise<boolean> {
    const error = await withTimeout(this.flush()).then(
      () => null,
      (thrown: unknown) => (thrown instanceof Error ? thrown : new Error(String(thrown))),
    );
    this.isDiskFull = error?.name === 'QuotaExceededError';
    this.publish();
    this.listener.synced(error);
    return error === null;
  }

  private async flush(): Promise<void> {
    for (const logKey of listLocalKeys(LOG_PREFIX)) {
      // Releases up to 0.6.0 logged single edits.
      const changes = this.pending.has(logKey) ? [] : [readLocalJson(logKey)].flat();
      for (const change of changes.filter(isChange)) this.enqueue(change);
    }
    const batch = new Map(this.pending);
    if (this.persistent) {
      // Opened for each use, because an open connection keeps a page out of the back/forward cache.
      const db = await openDB<Tables>(DATABASE, 1, {
        upgrade: (fresh) => void fresh.createObjectStore('items', { keyPath: 'key' }).createIndex('revision', 'revision'),
      });
      await this.commit(db, batch).finally(() => db.close());
    } else this.stored = applyChanges(this.stored, batch);
    for (const logKey of batch.keys()) {
      this.pending.delete(logKey);
      this.unlogged.delete(logKey);
      removeLocalItem(logKey);
    }
  }

  private async commit(db: IDBPDatabase<Tables>, batch: ReadonlyMap<string, Change>): Promise<void> {
    const mirrored = this.mirrorChecked ? [] : readUserContentBackup();
    const tx = db.transaction('items', batch.size + mirrored.length === 0 ? 'readonly' : 'readwrite', { durability: 'strict' });
    const erased = new Set<string>();
    const exchange = async (): Promise<readonly UserContentRow[]> => {
      const read = await tx.store.index('revision').getAll(IDBKeyRange.lowerBound(this.revision, true));
      // The rows stay readable if the write fails, as it does on a full disk.
      this.remember(read);
      this.isLoaded = true;
      const { stored } = this;
      const revision = Math.max(this.revision + 1, Date.now());
      const next = applyChanges(new Map([...mirrored.map(toEntry), ...stored]), batch);
      const written = [...next].filter(([key, value]) => stored.get(key) !== value).map(([key, value]) => ({ key, value, revision }));
      for (const { key, value } of written) if (value === null && isScratchRecord(stored.get(key))) erased.add(key);
      try {
        for (const row of written) await (erased.has(row.key) ? tx.store.delete!(row.key) : tx.store.put!(row));
      } catch (error) {
        if (tx.error === null) tx.abort();
        throw error;
      }
      return [...read, ...written];
    };
    const [rows] = await Promise.all([exchange(), tx.done]);
    this.remember(rows);
    this.mirrorChecked = true;
    for (const key of erased) removeLocalItem(BACKUP_PREFIX + key);
    const mirroredRevisions = new Map(mirrored.map(({ key, revision }) => [key, revision]));
    this.mirror(
      rows.filter(({ key, revision }) => !key.startsWith('applied/') && !erased.has(key) && mirroredRevisions.get(key) !== revision),
    );
  }

  private mirror(rows: readonly UserContentRow[]): void {
    const isMigrationRow = ({ key }: UserContentRow): boolean => key.startsWith(MIGRATED_PREFIX);
    if (!writeUserContentBackup(rows.filter((row) => !isMigrationRow(row)))) this.isMirrorComplete = false;
    // If the database is discarded and the results of a migration are lost, the migration must run again.
    if (this.isMirrorComplete) writeUserContentBackup(rows.filter(isMigrationRow));
  }

  /** `rows` must be sorted by ascending revision. */
  private remember(rows: readonly UserContentRow[]): void {
    this.stored = new Map([...this.stored, ...rows.map(toEntry)]);
    this.revision = rows.at(-1)?.revision ?? this.revision;
  }

  private enqueue(change: Change): string {
    const logKey = `${LOG_PREFIX}${change.writer}.${change.sequence}`;
    this.pending.set(logKey, change);
    this.sequence = Math.max(this.sequence, change.sequence);
    return logKey;
  }

  private nextSequence(): number {
    return Math.max(this.sequence + 1, Date.now());
  }

  private publish(): void {
    this.items = applyChanges(this.stored, this.pending);
    this.listener.changed(this.items);
  }
}

/** Each step of a lesson deletes such a record, so it keeps no row. Other tabs miss the deletion, but ignore a record without a run. */
const isScratchRecord = (value: unknown): boolean => toRecordOrEmpty(value)['purpose'] === 'scratch';

const toEntry = ({ key, value }: UserContentRow): readonly [string, unknown] => [key, value];

const isChange = (found: unknown): found is ItemChange =>
  v.is(ChangeSchema, found) && [found.before, found.after].every((value) => value === null || isValidContentItem(found.key, value));

function applyChanges(items: ContentItemMap, changes: ReadonlyMap<string, Change>): ContentItemMap {
  const next = new Map(items);
  for (const change of [...changes.values()].sort((a, b) => a.sequence - b.sequence)) {
    if (change.sequence <= Number(next.get(`applied/${change.writer}`) ?? 0)) continue;
    if (change.type === 'replace') applyReplacement(next, change);
    else if (change.type === 'edit') applyContentEdit(next, change.key, change.before, change.after);
    else applyContentImport(next, change.key, change.after);
    next.set(`applied/${change.writer}`, change.sequence);
  }
  return next;
}

function applyReplacement(items: Map<string, unknown>, { before, after }: Replacement): void {
  if ([...after.keys()].every((key) => sameJson(items.get(key) ?? null, before.get(key) ?? null)))
    for (const [key, value] of after) items.set(key, value);
}

function withTimeout(work: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('The database did not answer.')), TIMEOUT_MS);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
