// Interface of a run's primary storage, implemented in memory and on IndexedDB. Commits are atomic and survive a browser crash once they
// resolve. recover.ts decides how to handle data loss.
import type { EventNumber, Lsn, Micros } from '../../base/index.ts';
import type { RunAnnotations } from '../../core/history/run-annotations.ts';
import type { RunBranch } from '../../core/history/run.ts';
import type { DiskRow, InputJournalEntry, RunHeader } from '../../core/sim/types.ts';

/**
 * The point in the run that the stored disks reflect: on `branch`, after exactly `event` events, at virtual time `at`. The stored rows are
 * all the rows that were durable at that point.
 */
export interface StorageCommitPoint {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** A run loaded from storage. Its rows have passed schema, bounds and checksum validation. */
export interface StoredRun extends RunAnnotations {
  /** ID assigned when the run starts, shared by the database, backup journal and Cache API record. Later runs have higher IDs. */
  readonly session: string;
  readonly header: RunHeader;
  readonly branches: readonly RunBranch[];
  /** Each branch's own journal entries in order, keyed by branch ID. */
  readonly journal: ReadonlyMap<number, readonly InputJournalEntry[]>;
  readonly cut: StorageCommitPoint;
  /** Each node's rows in LSN order, indexed by node ID - 1. An unreadable row has `flaw: 'damaged'` and is reported in `damage`. */
  readonly disks: readonly (readonly DiskRow[])[];
  /** One message for each damaged row or table. */
  readonly damage: readonly string[];
  /** The run was imported without its nodes' disks. Replay rebuilds them when the run is first opened. */
  readonly needsReplay?: true;
}

/** Changes to one node's disk in a commit. Removals are applied before additions. */
export interface DiskChange {
  /** Zero-based node index (node ID - 1). */
  readonly node: number;
  /** Removes all rows with this LSN or higher. 1 removes every row. */
  readonly truncate?: Lsn;
  /** Individual rows to remove. Log truncation (rule D6) removes rows that precede retained rows. */
  readonly remove: readonly Lsn[];
  /** Rows to add or overwrite, in LSN order. Must include every retained row whose predecessor changed. */
  readonly add: readonly DiskRow[];
}

/** The changes written in one storage transaction. */
export interface StorageCommit {
  readonly rows: readonly DiskChange[];
  /** The new number of disks. Omit if unchanged. */
  readonly disks?: number;
  /** Removes journal entries at or after event `from` (an undo). Applied before `journal`. */
  readonly dropJournal?: readonly { readonly branch: number; readonly from: EventNumber }[];
  /** Input journal entries to append. */
  readonly journal: readonly { readonly branch: number; readonly entry: InputJournalEntry }[];
  /** All branches if any branch changed, otherwise empty. Branches missing from a nonempty list are deleted with their inputs. */
  readonly branches: readonly RunBranch[];
  readonly cut: StorageCommitPoint;
  /** The run's metadata, if it changed. */
  readonly about?: RunAnnotations;
}

/** Counts a run's storage transactions, and how many of them changed the input journal, branches or metadata. */
export interface StorageCommitCounts {
  readonly commits: number;
  readonly changes: number;
}

export const NO_COMMITS: StorageCommitCounts = { commits: 0, changes: 0 };

export interface LoadedRun {
  readonly run: StoredRun;
  readonly progress: StorageCommitCounts;
  /** Whether the journal and branches are complete and readable. */
  readonly journalWhole: boolean;
  /** Whether the run's metadata is present and readable. */
  readonly aboutWhole: boolean;
  /** Zero-based indexes of the nodes with missing or unreadable rows. */
  readonly damagedNodes: readonly number[];
}

/** Null if the store is empty, or `unreadable` if the header is corrupt. */
export type RunLoadResult = LoadedRun | { readonly unreadable: string } | null;

export interface RunDatabase {
  readonly kind: 'memory' | 'indexeddb';
  /** Returns the token of the tab that may write, or '' if no tab owns the run. @throws StorageFailure */
  owner(): Promise<string>;
  /** Takes ownership. Later writes by other tabs fail, including tabs that were suspended. @throws StorageFailure */
  claim(token: string): Promise<void>;
  /** Loads the run. With `rows: false`, disk rows may be omitted and `commit` must not be called after. @throws StorageFailure */
  load(options?: { readonly rows: boolean }): Promise<RunLoadResult>;
  /** Resolves once the commit is durable. @throws StorageFailure (quota exceeded, closed by another version, or aborted) */
  commit(commit: StorageCommit, progress: StorageCommitCounts): Promise<void>;
  /** Replaces the store's contents with this run in one transaction. */
  reset(run: StoredRun, progress: StorageCommitCounts): Promise<void>;
  /** Returns up to `count` raw rows of a node, starting at zero-based index `from`. Used by the disk panel. */
  rows(node: number, from: number, count: number): Promise<readonly StoredRow[]>;
  /** Returns the number of stored rows per node, indexed by node ID - 1. */
  counts(): readonly number[];
  close(): void;
}

/** A disk row in its stored form: the serialized record, a link to the previous row, and a checksum over both. */
export interface StoredRow {
  readonly node: number;
  readonly lsn: Lsn;
  /** LSN of the previous row, or 0 for the first. Used to detect missing rows. */
  readonly after: Lsn;
  readonly text: string;
  readonly sum: string;
}
