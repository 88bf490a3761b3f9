// The backup journal: a copy of a run's header, inputs, branches and metadata in files outside IndexedDB. Each change is appended and
// flushed before it takes effect; a separate file records the last acknowledged storage transaction. Two files alternate. A new snapshot is
// complete before the old file is emptied, so any crash leaves one intact copy.
import { assert, sameJson } from '../../base/index.ts';
import type { StorageCommit, StorageCommitPoint, StorageCommitCounts, StoredRun } from './run-database.ts';
import type { SyncFileHandle, FileDirectory } from './files.ts';
import {
  applyBackupChange,
  COMMIT_RECORD_BYTES,
  encodeBackupChange,
  encodeBackupSnapshot,
  encodeCommitRecord,
  parseBackupFile,
  readLatestCommitRecord,
  toBackupContents,
  type BackupJournalChange,
  type BackupJournalContents,
  type CommitRecord,
  type ParsedBackupFile,
} from './backup-format.ts';

export interface LoadedBackupJournal {
  readonly copy: BackupJournalContents;
  /** Transaction counters as of the last storage transaction known to have been acknowledged. */
  readonly acknowledged: StorageCommitCounts;
  /** Whether the backup journal contains the changes of every acknowledged storage transaction. */
  readonly whole: boolean;
  /** The last acknowledged position in the run if the backup journal is complete; otherwise the last before any missing change. */
  readonly cut: StorageCommitPoint;
  readonly damage: readonly string[];
}

/** The two journal files, used alternately. */
const BACKUP_JOURNAL_FILES = ['journal-a', 'journal-b'] as const;
export const ALL_BACKUP_FILES = [...BACKUP_JOURNAL_FILES, 'mark'] as const;
/** A file is compacted when it exceeds twice its base size plus this many bytes. */
const COMPACTION_SLACK_BYTES = 1_000_000;
/** Maximum number of storage transactions recorded as acknowledged between flushes to disk. */
const COMMITS_PER_FLUSH = 256;

/** Opens and reads the backup files. Platform errors propagate. */
export async function openBackupJournal(files: FileDirectory): Promise<BackupJournal> {
  const opened: SyncFileHandle[] = [];
  try {
    for (const name of ALL_BACKUP_FILES) opened.push(await files.open(name));
    return new BackupJournal(opened as [SyncFileHandle, SyncFileHandle, SyncFileHandle]);
  } catch (thrown) {
    for (const file of opened) file.close();
    throw thrown;
  }
}

export class BackupJournal {
  /** Contents of the files when they were opened. */
  readonly found: LoadedBackupJournal | null;
  /** The journal file in use, and the empty one that receives the next snapshot. */
  private current: SyncFileHandle;
  private spare: SyncFileHandle;
  private readonly markFile: SyncFileHandle;
  private generation: number;
  private lines = 0;
  private size = 0;
  private baseSize = 0;
  /** The backup's current contents, from which the next base snapshot is written. */
  private copy: BackupJournalContents | null = null;
  private marks = 0;
  /** The state before the last append, kept until that storage transaction is acknowledged. */
  private before: { readonly size: number; readonly copy: BackupJournalContents } | null = null;

  constructor([a, b, markFile]: readonly [SyncFileHandle, SyncFileHandle, SyncFileHandle]) {
    const [inA, inB] = [parseBackupFile(textOf(a)), parseBackupFile(textOf(b))];
    const isBNewer = (inB?.generation ?? 0) > (inA?.generation ?? 0);
    const newest = isBNewer ? inB : inA;
    [this.current, this.spare] = isBNewer ? [b, a] : [a, b];
    this.markFile = markFile;
    this.generation = newest?.generation ?? 0;
    this.found = newest === null ? null : checkCompleteness(newest, readLatestCommitRecord(slotsOf(markFile)));
  }

  /** Replaces the backup journal's contents with this run. */
  begin(run: StoredRun, progress: StorageCommitCounts): void {
    const contents = toBackupContents(run, progress);
    try {
      this.writeBase(contents);
    } catch (thrown) {
      if (!sameJson(this.copy?.head, contents.head)) throw thrown;
      // When the storage is full, the file in use often still has space, because browsers reserve it in large blocks.
      this.spare.truncate(0);
      this.append(toReplacingCommit(contents), progress);
    }
    this.mark(run.cut, progress);
    this.markFile.flush();
  }

  /** Appends a change to the backup journal and flushes it. Call before the change takes effect. */
  append({ dropJournal: drop = [], journal, branches, cut, about }: StorageCommit, progress: StorageCommitCounts): void {
    assert(this.copy !== null, 'a run has been begun before it is changed');
    const change = { drop, journal, branches, cut, progress, ...(about === undefined ? {} : { about }) };
    const bytes = new TextEncoder().encode(encodeBackupChange(this.generation, this.lines, change));
    this.before = { size: this.size, copy: snapshot(this.copy, change) };
    this.current.write(bytes, this.size);
    this.current.flush();
    this.lines++;
    this.size += bytes.length;
    applyBackupChange(this.copy, change);
  }

  /** Undoes the last `append` after the corresponding database transaction failed. */
  retract(): void {
    const { before } = this;
    if (before === null) return;
    this.current.truncate(before.size);
    this.current.flush();
    Object.assign(this, { size: before.size, lines: this.lines - 1, copy: before.copy, before: null });
  }

  /** Records an acknowledged storage transaction. The record survives a browser crash at once, but is flushed only periodically. */
  mark(cut: StorageCommitPoint, progress: StorageCommitCounts): void {
    assert(this.copy !== null, 'a run has been begun before it is marked');
    this.before = null;
    const record = encodeCommitRecord({ session: this.copy.head.session, progress, cut });
    this.markFile.write(new TextEncoder().encode(record), (progress.commits % 2) * COMMIT_RECORD_BYTES);
    if (++this.marks % COMMITS_PER_FLUSH === 0) this.markFile.flush();
    if (this.size > this.baseSize * 2 + COMPACTION_SLACK_BYTES) this.writeBase(this.copy);
  }

  /** Empties and closes the files so that a stale backup is never used. Never throws. */
  abandon(): void {
    [this.spare, this.current, this.markFile].forEach(truncateAndClose);
  }

  close(): void {
    for (const file of [this.current, this.spare, this.markFile]) file.close();
  }

  private writeBase(copy: BackupJournalContents): void {
    const { current: old, spare: file } = this;
    const generation = this.generation + 1;
    const { text, lines } = encodeBackupSnapshot(generation, copy);
    const bytes = new TextEncoder().encode(text);
    file.truncate(0);
    file.write(bytes, 0);
    file.flush();
    Object.assign(this, { current: file, spare: old, generation, lines, size: bytes.length, baseSize: bytes.length, copy, before: null });
    old.truncate(0);
  }
}

const toReplacingCommit = ({ journal, branches, cut, about }: BackupJournalContents): StorageCommit => ({
  rows: [],
  dropJournal: branches.map(({ id }) => ({ branch: id, from: 0 })),
  journal: [...journal].flatMap(([branch, entries]) => entries.map((entry) => ({ branch, entry }))),
  branches,
  cut,
  about,
});

function checkCompleteness(read: ParsedBackupFile, mark: CommitRecord | null): LoadedBackupJournal {
  const { copy, damage } = read;
  const own = mark !== null && mark.session === copy.head.session ? mark : null;
  const missing = own !== null && own.progress.changes > copy.progress.changes;
  const messages = damage === null ? [] : [damage];
  if (missing) messages.push(`The backup journal has only ${copy.progress.changes} of ${own.progress.changes} changes.`);
  const branchExists = own !== null && copy.branches.some((b) => b.id === own.cut.branch);
  const whole = damage === null && !missing;
  const cut = whole && branchExists ? own.cut : copy.cut;
  // Without an acknowledgment record, only the storage transaction before the last line is known to have been acknowledged.
  const acknowledged = own?.progress ?? { ...copy.progress, commits: Math.max(0, copy.progress.commits - 1) };
  return { copy, acknowledged, whole, cut, damage: messages };
}

// Copies only the entry lists that the change affects. The entries themselves are shared.
function snapshot(copy: BackupJournalContents, change: BackupJournalChange): BackupJournalContents {
  const touched = new Set(change.drop.length + change.branches.length > 0 ? copy.journal.keys() : change.journal.map((j) => j.branch));
  const journal = new Map([...copy.journal].map(([branch, own]) => [branch, touched.has(branch) ? own.slice() : own]));
  return { ...copy, journal };
}

// Errors are ignored because the file may already be gone.
function truncateAndClose(file: SyncFileHandle): void {
  for (const step of [() => file.truncate(0), () => file.flush(), () => file.close()]) {
    try {
      step();
    } catch {
      continue;
    }
  }
}

const textOf = (file: SyncFileHandle): string => new TextDecoder().decode(file.readAll());

function slotsOf(file: SyncFileHandle): readonly string[] {
  const bytes = file.readAll();
  return [0, 1].map((n) => new TextDecoder().decode(bytes.slice(n * COMMIT_RECORD_BYTES, (n + 1) * COMMIT_RECORD_BYTES)));
}
