// An in-memory index of a store: row LSNs per node and input event numbers per branch. It lets a transaction be planned as puts and deletes
// without reading the store, and is updated only after it completes.
import { assert, partitionPoint, type EventNumber, type Lsn } from '../../base/index.ts';
import { pickAnnotations } from '../../core/history/run-annotations.ts';
import type { StorageCommit, DiskChange, StorageCommitCounts, StoredRow, StoredRun, RunLoadResult } from './run-database.ts';
import {
  encodeStoredEntry,
  encodeMetaRecord,
  toStoredHeader,
  type StoredJournalEntry,
  type StoredMetaRecord,
  type StoredRunAssembler,
  type StoredCut,
} from './store-layout.ts';
import { encodeStoredRow } from './row-codec.ts';

export interface RunStoreIndex {
  lsns: Lsn[][];
  journal: Map<number, EventNumber[]>;
  /** Checksum of the stored run metadata, or null if there is none. */
  about: string | null;
}

export const makeRunStoreIndex = (): RunStoreIndex => ({ lsns: [], journal: new Map(), about: null });

/** Returns the assembled run, and sets the index to the store's contents. */
export function finishLoading(storeIndex: RunStoreIndex, assembly: StoredRunAssembler): RunLoadResult {
  const found = assembly.finish();
  if (found === null || 'unreadable' in found) return found;
  storeIndex.lsns = assembly.disks.map((rows) => rows.map((row) => row.lsn));
  storeIndex.journal = new Map([...found.run.journal].map(([branch, entries]) => [branch, entries.map((e) => e.event)]));
  storeIndex.about = assembly.texts.find((t) => t.key === 'about')?.sum ?? null;
  return found;
}

/** The deletes and puts of one transaction. Deletes are applied first. */
export interface TransactionPlan {
  /** Inclusive LSN ranges to delete. */
  readonly deleteRows: readonly { readonly node: number; readonly from: Lsn; readonly to: Lsn }[];
  /** Deletes a branch's journal entries from zero-based index `from` onward. */
  readonly deleteJournal: readonly { readonly branch: number; readonly from: number }[];
  readonly rows: readonly StoredRow[];
  readonly journal: readonly StoredJournalEntry[];
  readonly meta: readonly StoredMetaRecord[];
  /** Updates the store's in-memory index. Call after the transaction completes. */
  readonly settle: () => void;
}

interface PlanDraft {
  readonly deleteRows: { node: number; from: Lsn; to: Lsn }[];
  readonly deleteJournal: { branch: number; from: number }[];
  readonly rows: StoredRow[];
  readonly journal: StoredJournalEntry[];
  readonly settle: (() => void)[];
  /** Numbers of disk rows and input journal entries after the transaction. */
  readonly nodes: { count: number; last: Lsn }[];
  readonly journalLengthByBranch: Map<number, number>;
}

/** @throws AssertionFailure if rows or entries are out of order, which is a bug in the caller. */
export function planCommit(storeIndex: RunStoreIndex, commit: StorageCommit, progress: StorageCommitCounts): TransactionPlan {
  const draft = makeDraft(storeIndex);
  assert(new Set(commit.rows.map((c) => c.node)).size === commit.rows.length, 'a commit has one change for each node');
  for (const change of commit.rows) planDisk(storeIndex, change, draft);
  if (commit.disks !== undefined) resizeDisks(commit.disks, draft);
  for (const { branch, from } of commit.dropJournal ?? []) dropEntries(storeIndex, branch, from, draft);
  if (commit.branches.length > 0)
    for (const branch of storeIndex.journal.keys())
      if (!commit.branches.some((b) => b.id === branch)) removeBranch(storeIndex, branch, draft);
  for (const { branch, entry } of commit.journal) {
    const n = draft.journalLengthByBranch.get(branch) ?? 0;
    draft.journal.push(encodeStoredEntry(branch, n, entry));
    draft.journalLengthByBranch.set(branch, n + 1);
    draft.settle.push(() => eventsOf(storeIndex, branch).push(entry.event));
  }
  const about = commit.about === undefined ? null : encodeMetaRecord('about', pickAnnotations(commit.about));
  const aboutSum = about?.sum ?? storeIndex.about;
  const journal = [...draft.journalLengthByBranch].map(([branch, count]) => ({ branch, count }));
  const cut: StoredCut = { cut: commit.cut, progress, nodes: draft.nodes, journal, ...(aboutSum !== null && { about: aboutSum }) };
  const meta = [encodeMetaRecord('cut', cut)];
  if (about !== null) {
    meta.push(about);
    draft.settle.push(() => (storeIndex.about = about.sum));
  }
  if (commit.branches.length > 0) meta.push(encodeMetaRecord('branches', commit.branches));
  return { ...draft, meta, settle: () => draft.settle.forEach((settle) => settle()) };
}

/** Plans the transaction that writes a whole run. The caller must clear the store first. */
export function planRunRewrite(storeIndex: RunStoreIndex, run: StoredRun, progress: StorageCommitCounts): TransactionPlan {
  const fresh = makeRunStoreIndex();
  const plan = planCommit(fresh, toFullCommit(run), progress);
  const settle = (): void => {
    plan.settle();
    Object.assign(storeIndex, fresh);
  };
  const header = encodeMetaRecord('header', { ...toStoredHeader(run), needsReplay: run.needsReplay });
  return { ...plan, meta: [header, ...plan.meta], settle };
}

function toFullCommit(run: StoredRun): StorageCommit {
  const journal = [...run.journal].flatMap(([branch, entries]) => entries.map((entry) => ({ branch, entry })));
  const rows = run.disks.map((add, node) => ({ node, add, remove: [] }));
  return { rows, disks: run.disks.length, journal, branches: run.branches, cut: run.cut, about: pickAnnotations(run) };
}

function makeDraft(storeIndex: RunStoreIndex): PlanDraft {
  const nodes = storeIndex.lsns.map((l) => ({ count: l.length, last: l.at(-1) ?? 0 }));
  const journalLengthByBranch = new Map([...storeIndex.journal].map(([branch, events]) => [branch, events.length]));
  return { deleteRows: [], deleteJournal: [], rows: [], journal: [], settle: [], nodes, journalLengthByBranch };
}

// Resizes the disk list. The number of nodes can change on a branch switch or when a node is added.
function resizeDisks(disks: number, { nodes, deleteRows }: PlanDraft): void {
  assert(
    nodes.slice(disks).every((n) => n.count === 0),
    'a disk that is not there has no rows',
    { disks, deleteRows: deleteRows.length },
  );
  nodes.length = Math.min(nodes.length, disks);
  while (nodes.length < disks) nodes.push({ count: 0, last: 0 });
}

function planDisk(storeIndex: RunStoreIndex, change: DiskChange, draft: PlanDraft): void {
  const { node, add } = change;
  const lsns = lsnsOf(storeIndex, node);
  while (draft.nodes.length <= node) draft.nodes.push({ count: 0, last: 0 });
  const last = lsns.at(-1) ?? 0;
  const appendOnly = change.truncate === undefined && change.remove.length === 0 && (add[0]?.lsn ?? Infinity) > last;
  if (!appendOnly) return planRewrite(storeIndex, change, draft);
  let before = last;
  for (const row of add) {
    assert(row.lsn > before, 'rows are in order', { node, lsn: row.lsn, before });
    draft.rows.push(encodeStoredRow(node, before, row));
    before = row.lsn;
  }
  draft.nodes[node] = { count: lsns.length + add.length, last: before };
  draft.settle.push(() => add.forEach((row) => lsns.push(row.lsn)));
}

// Plans removals and overwrites. Each row links to its predecessor, so a row whose predecessor changes must be rewritten.
function planRewrite(storeIndex: RunStoreIndex, change: DiskChange, draft: PlanDraft): void {
  const { node, truncate = Infinity, remove, add } = change;
  const lsns = lsnsOf(storeIndex, node);
  const removed = new Set(remove);
  const isRetained = (lsn: Lsn): boolean => lsn < truncate && !removed.has(lsn);
  const added = new Map(add.map((row) => [row.lsn, row]));
  const after = [...new Set([...lsns.filter(isRetained), ...added.keys()])].sort((a, b) => a - b);
  after.forEach((lsn, i) => {
    const before = after[i - 1] ?? 0;
    const row = added.get(lsn);
    if (row !== undefined) draft.rows.push(encodeStoredRow(node, before, row));
    else assert((lsns[lowerBound(lsns, lsn) - 1] ?? 0) === before, 'a row with a new predecessor is rewritten', { node, lsn, before });
  });
  // Adjacent deleted rows form one range.
  let range: PlanDraft['deleteRows'][number] | null = null;
  for (const lsn of lsns) {
    if (isRetained(lsn) || added.has(lsn)) range = null;
    else if (range !== null) range.to = lsn;
    else draft.deleteRows.push((range = { node, from: lsn, to: lsn }));
  }
  draft.nodes[node] = { count: after.length, last: after.at(-1) ?? 0 };
  draft.settle.push(() => (storeIndex.lsns[node] = after));
}

/** Binary search for the first index whose value is at least `lsn`. */
const lowerBound = (lsns: readonly number[], lsn: number): number => partitionPoint(lsns.length, (i) => lsns[i]! < lsn);

function dropEntries(storeIndex: RunStoreIndex, branch: number, from: EventNumber, draft: PlanDraft): void {
  const events = eventsOf(storeIndex, branch);
  const keep = lowerBound(events, from);
  if (keep === events.length) return;
  draft.deleteJournal.push({ branch, from: keep });
  draft.journalLengthByBranch.set(branch, keep);
  draft.settle.push(() => (events.length = keep));
}

function removeBranch(storeIndex: RunStoreIndex, branch: number, draft: PlanDraft): void {
  draft.deleteJournal.push({ branch, from: 0 });
  draft.journalLengthByBranch.delete(branch);
  draft.settle.push(() => storeIndex.journal.delete(branch));
}

function lsnsOf(storeIndex: RunStoreIndex, node: number): Lsn[] {
  while (storeIndex.lsns.length <= node) storeIndex.lsns.push([]);
  return storeIndex.lsns[node]!;
}

function eventsOf(storeIndex: RunStoreIndex, branch: number): EventNumber[] {
  let events = storeIndex.journal.get(branch);
  if (events === undefined) storeIndex.journal.set(branch, (events = []));
  return events;
}
