// In-memory run database, used when IndexedDB is unavailable. Its data is lost when the tab closes.
import { appendAt } from '../../base/index.ts';
import type { RunDatabase, RunLoadResult, StoredRow } from './run-database.ts';
import { StorageFailure } from './failure.ts';
import { makeRunStoreIndex, planCommit, planRunRewrite, finishLoading, type TransactionPlan, type RunStoreIndex } from './store-index.ts';
import { StoredRunAssembler, type StoredJournalEntry, type StoredMetaRecord } from './store-layout.ts';

/** The database's contents, exposed so that tests can corrupt them. */
export interface MemoryTables {
  readonly meta: Map<string, StoredMetaRecord>;
  /** Journal entries in order, keyed by branch. */
  readonly journal: Map<number, StoredJournalEntry[]>;
  /** Rows in LSN order, indexed by node. */
  readonly rows: StoredRow[][];
  owner: string;
}

export const makeMemoryTables = (): MemoryTables => ({ meta: new Map(), journal: new Map(), rows: [], owner: '' });

/** Tests pass existing `tables` to simulate reopening the database. `load` rebuilds the in-memory row index from them. */
export function makeMemoryDatabase(tables: MemoryTables = makeMemoryTables()): RunDatabase {
  const ledger = makeRunStoreIndex();
  let token = '';
  const assertOwner = (): void => {
    if (tables.owner !== token) throw new StorageFailure('taken');
  };
  return {
    kind: 'memory',
    owner: () => Promise.resolve(tables.owner),
    claim: async (newToken) => void (tables.owner = token = newToken),
    load: () => Promise.resolve(load(tables, ledger)),
    commit: async (commit, progress) => {
      assertOwner();
      executePlan(tables, planCommit(ledger, commit, progress));
    },
    reset: async (run, progress) => {
      assertOwner();
      const plan = planRunRewrite(ledger, run, progress);
      tables.meta.clear();
      tables.journal.clear();
      tables.rows.length = 0;
      executePlan(tables, plan);
    },
    rows: (node, from, count) => Promise.resolve((tables.rows[node] ?? []).slice(from, from + count)),
    counts: () => ledger.lsns.map((l) => l.length),
    close: () => undefined,
  };
}

function load(tables: MemoryTables, ledger: RunStoreIndex): RunLoadResult {
  const assembly = new StoredRunAssembler([...tables.meta.values()], [...tables.journal.values()].flat());
  for (const rows of tables.rows) assembly.addRows(rows);
  return finishLoading(ledger, assembly);
}

function executePlan(tables: MemoryTables, plan: TransactionPlan): void {
  for (const { node, from, to } of plan.deleteRows) tables.rows[node] = (tables.rows[node] ?? []).filter((r) => r.lsn < from || r.lsn > to);
  for (const { branch, from } of plan.deleteJournal) tables.journal.set(branch, (tables.journal.get(branch) ?? []).slice(0, from));
  for (const text of plan.meta) tables.meta.set(text.key, text);
  for (const entry of plan.journal) appendAt(tables.journal, entry.branch, entry);
  for (const row of plan.rows) putRow(tables, row);
  plan.settle();
}

function putRow(tables: MemoryTables, row: StoredRow): void {
  while (tables.rows.length <= row.node) tables.rows.push([]);
  const rows = tables.rows[row.node]!;
  if (rows.length === 0 || row.lsn > rows.at(-1)!.lsn) rows.push(row);
  else {
    const at = rows.findIndex((r) => r.lsn >= row.lsn);
    rows.splice(at, rows[at]!.lsn === row.lsn ? 1 : 0, row);
  }
}
