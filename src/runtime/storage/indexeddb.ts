// Stores a run in one IndexedDB database with three object stores (meta, journal, rows) and one transaction per commit.
// Durability is 'relaxed'. In measurements, neither mode lost an acknowledged transaction to SIGKILL, and 'strict' cost a third of the
// throughput (2,500-3,500 versus 4,300-4,700 commits per second). The backup journal is flushed, so it covers power failures.
import { openDB, unwrap, type DBSchema, type IDBPDatabase } from 'idb';
import type { RunDatabase, RunLoadResult, StoredRow } from './run-database.ts';
import { StorageFailure, toStorageFailure, retryOn } from './failure.ts';
import { makeRunStoreIndex, planCommit, planRunRewrite, finishLoading, type RunStoreIndex, type TransactionPlan } from './store-index.ts';
import { StoredRunAssembler, type StoredJournalEntry, type StoredMetaRecord } from './store-layout.ts';

/** Record in the `meta` object store that identifies the tab allowed to write. */
interface OwnerRecord {
  readonly key: 'owner';
  readonly token: string;
  /** Folder path of the deployment that owns the run. */
  readonly home: string;
}

interface Tables extends DBSchema {
  meta: { key: string; value: StoredMetaRecord | OwnerRecord };
  journal: { key: [number, number]; value: StoredJournalEntry };
  rows: { key: [number, number]; value: StoredRow };
}
type Database = IDBPDatabase<Tables>;

const VERSION = 1;
const STORES = ['meta', 'journal', 'rows'] as const;
/** Rows per read. A `getAll` of 10,000 rows takes 55 ms, so paging keeps the thread responsive. */
const ROWS_PER_PAGE = 5_000;
/** A database that takes longer to open is treated as blocked. Some browsers never respond. */
const OPEN_TIMEOUT_MS = 5_000;
/** After a browser crash, the files may be damaged or still locked. Opening then fails with UnknownError, but can succeed on retry. */
const MAX_OPEN_ATTEMPTS = 6;
const RETRY_DELAY_MS = 400;

type IndexedRunDatabase = RunDatabase & { home(): Promise<string | null> };

/** `home` is the folder path of the deployment that owns the run. @throws StorageFailure if IndexedDB is unavailable or blocked. */
export async function openIndexedDb({ name, home = '' }: { readonly name: string; readonly home?: string }): Promise<IndexedRunDatabase> {
  const connection = await connect(name);
  const ledger = makeRunStoreIndex();
  let token = '';
  const write = async (plan: TransactionPlan, fresh: boolean): Promise<void> => {
    await executePlan(connection.use(), plan, fresh, { key: 'owner', token, home });
    plan.settle();
  };
  return {
    kind: 'indexeddb',
    owner: () => withStorageErrors(async () => ownerIn(await withTimeout(connection.use().get('meta', 'owner')))),
    home: () =>
      withStorageErrors(async () => {
        const found = await connection.use().get('meta', 'owner');
        return found !== undefined && 'home' in found ? found.home : null;
      }),
    claim: (newToken) =>
      withStorageErrors(async () => {
        await connection.use().put('meta', { key: 'owner', token: newToken, home });
        token = newToken;
      }),
    load: ({ rows } = { rows: true }) => withStorageErrors(() => load(connection.use(), ledger, rows)),
    commit: (commit, progress) => withStorageErrors(() => write(planCommit(ledger, commit, progress), false)),
    reset: (run, progress) => withStorageErrors(() => write(planRunRewrite(ledger, run, progress), true)),
    rows: (node, from, count) => withStorageErrors(() => readRows(connection.use(), ledger, node, from, count)),
    counts: () => ledger.lsns.map((l) => l.length),
    close: connection.close,
  };
}

async function withStorageErrors<T>(operation: () => Promise<T>): Promise<T> {
  try {
    return await operation();
  } catch (thrown) {
    // A failed assertion is a bug, not a storage failure.
    if (thrown instanceof Error && thrown.name === 'AssertionFailure') throw thrown;
    throw toStorageFailure(thrown);
  }
}

interface Connection {
  readonly use: () => Database;
  readonly close: () => void;
}

/** The result's `use` returns the database, and throws `StorageFailure` once the connection is closed. */
async function connect(name: string): Promise<Connection> {
  if (typeof indexedDB === 'undefined') throw new StorageFailure('unavailable');
  let closed = false;
  const open = (): Promise<Database> =>
    openDB<Tables>(name, VERSION, {
      upgrade(fresh) {
        fresh.createObjectStore('meta', { keyPath: 'key' });
        fresh.createObjectStore('journal', { keyPath: ['branch', 'n'] });
        fresh.createObjectStore('rows', { keyPath: ['node', 'lsn'] });
      },
      // Another tab is deleting or upgrading the database. Let it proceed; this tab's next write fails.
      blocking: (_current, _wanted, event) => {
        closed = true;
        (event.target as IDBDatabase).close();
      },
      terminated: () => (closed = true),
    });
  const opening = retryOn('UnknownError', MAX_OPEN_ATTEMPTS, RETRY_DELAY_MS, open);
  const db = await withTimeout(opening).catch((thrown: unknown) => {
    void opening.then((late) => late.close()).catch(toStorageFailure);
    const failed = toStorageFailure(thrown);
    throw failed.reason === 'closed' || failed.reason === 'unknown' ? new StorageFailure('unavailable') : failed;
  });
  const use = (): Database => {
    if (closed) throw new StorageFailure('closed');
    return db;
  };
  const close = (): void => {
    closed = true;
    db.close();
  };
  return { use, close };
}

/** Opening and the first transaction can hang while a suspended tab holds the database. */
export function withTimeout<T>(operation: Promise<T>, millis = OPEN_TIMEOUT_MS): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_, reject) => (timer = setTimeout(() => reject(new StorageFailure('blocked')), millis)));
  return Promise.race([operation, timeout]).finally(() => clearTimeout(timer));
}

// Uses raw requests because a promise per put would double the cost. A failed request aborts the transaction.
async function executePlan(db: Database, plan: TransactionPlan, fresh: boolean, thisOwner: OwnerRecord): Promise<void> {
  const tx = db.transaction(STORES, 'readwrite', { durability: 'relaxed' });
  const done = tx.done;
  try {
    const open = (name: (typeof STORES)[number]): IDBObjectStore => unwrap(tx.objectStore(name)) as unknown as IDBObjectStore;
    const [meta, journal, rows] = [open('meta'), open('journal'), open('rows')];
    // The owner record is read before the IndexedDB transaction can commit, so nothing is written if another tab owns the run.
    let taken = false;
    const owner = meta.get('owner');
    owner.onsuccess = () => {
      if (ownerIn(owner.result as OwnerRecord | undefined) === thisOwner.token) return;
      taken = true;
      tx.abort();
    };
    if (fresh) for (const store of [meta, journal, rows]) store.clear();
    for (const { node, from, to } of plan.deleteRows) rows.delete(IDBKeyRange.bound([node, from], [node, to]));
    for (const { branch, from } of plan.deleteJournal) journal.delete(IDBKeyRange.bound([branch, from], [branch, Infinity]));
    for (const text of plan.meta) meta.put(text);
    for (const entry of plan.journal) journal.put(entry);
    for (const row of plan.rows) rows.put(row);
    if (fresh) meta.put(thisOwner);
    await done.catch((thrown: unknown) => {
      throw taken ? new StorageFailure('taken') : thrown;
    });
  } catch (thrown) {
    // Abort so that no part of the transaction is stored.
    if (thrown instanceof Error && thrown.name === 'DataCloneError') tx.abort();
    await Promise.allSettled([done]);
    throw thrown;
  }
}

const ownerIn = (found: StoredMetaRecord | OwnerRecord | undefined): string => (found !== undefined && 'token' in found ? found.token : '');

// Reads in one transaction to get a consistent snapshot even if another tab is writing.
async function load(db: Database, ledger: RunStoreIndex, withRows: boolean): Promise<RunLoadResult> {
  const tx = db.transaction(STORES, 'readonly');
  const texts = (await tx.objectStore('meta').getAll()).filter((t): t is StoredMetaRecord => t.key !== 'owner');
  const entries = await tx.objectStore('journal').getAll();
  const assembly = new StoredRunAssembler(texts, entries);
  for (let range: IDBKeyRange | null = null; withRows;) {
    const page: StoredRow[] = await tx.objectStore('rows').getAll(range, ROWS_PER_PAGE);
    assembly.addRows(page);
    if (page.length < ROWS_PER_PAGE) break;
    range = IDBKeyRange.lowerBound([page.at(-1)!.node, page.at(-1)!.lsn], true);
  }
  return finishLoading(ledger, assembly);
}

function readRows(db: Database, ledger: RunStoreIndex, node: number, from: number, count: number): Promise<readonly StoredRow[]> {
  const first = ledger.lsns[node]?.[from];
  if (first === undefined || count <= 0) return Promise.resolve([]);
  return db.getAll('rows', IDBKeyRange.bound([node, first], [node, Infinity]), count);
}
