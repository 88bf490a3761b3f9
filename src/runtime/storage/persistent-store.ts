// An open run store. Writes inputs to the backup journal, then to IndexedDB, then records the stored position in the run. Inputs take
// effect only after that. open-store.ts handles data loss found at startup.
import { assert, type NodeId } from '../../base/index.ts';
import { StorageFailure, toStorageFailure, tryOrWarn } from './failure.ts';
import {
  NO_COMMITS,
  type StorageCommit,
  type RunDatabase,
  type StorageCommitCounts,
  type StoredRow,
  type StoredRun,
} from './run-database.ts';
import type { RunPresenceMarker } from './marker.ts';
import { makeMemoryDatabase } from './memory-database.ts';
import { STORAGE_NOTICES } from './notices.ts';
import type { KeyframeStore } from './keyframe-store.ts';
import { type TabCoordinator, makeRandomToken } from './tab-ownership.ts';
import type { BackupJournal } from './backup-journal.ts';
import type { NewStoredRun } from './open-store.ts';
import type { Notice } from '../host/protocol.ts';

export interface RunStoreDeps {
  database: RunDatabase;
  /** Reason why the run is stored only in memory, or null. */
  why: string | null;
  /** This tab's ownership token, or null if another tab owns the run. */
  token: string | null;
  readonly tabs: TabCoordinator;
  backup: BackupJournal | null;
  readonly marker: RunPresenceMarker | null;
  readonly past: KeyframeStore;
  /** Reopens the database after the connection is lost. */
  readonly reopen: () => Promise<RunDatabase>;
  /** Called when another tab takes over the run. */
  readonly lost: () => void;
  readonly notice: (notice: Notice) => void;
  session: string;
  progress: StorageCommitCounts;
}

/** Estimated size on disk of one row with its checksum. */
const BYTES_PER_ROW = 300;

/** Returns a session ID that sorts after all known IDs. */
export function nextStorageSessionId(known: readonly (string | undefined)[]): string {
  const epoch = Math.max(0, ...known.map((s) => (s === undefined ? 0 : Number.parseInt(s, 10)))) + 1;
  return `${String(epoch).padStart(8, '0')}-${makeRandomToken()}`;
}

/** Methods that write throw `StorageFailure`. */
export class RunStore {
  private readonly deps: RunStoreDeps;
  /** True while a storage transaction is in progress. */
  private busy = false;
  private settled: Promise<unknown> = Promise.resolve();

  constructor(deps: RunStoreDeps) {
    this.deps = deps;
    if (deps.token !== null) deps.tabs.hold(deps.token, () => this.handOver());
  }

  get kind(): 'memory' | 'indexeddb' {
    return this.deps.database.kind;
  }
  get why(): string | null {
    return this.deps.why;
  }
  /** True if another tab owns the run. Writes then fail. */
  get readOnly(): boolean {
    return this.deps.token === null;
  }
  get token(): string {
    return this.deps.token ?? '';
  }
  get past(): KeyframeStore {
    return this.deps.past;
  }
  get hasBackup(): boolean {
    return this.deps.backup !== null;
  }

  /** Replaces the store's contents with this run. Resolves to its session ID once it is durable. */
  begin(run: NewStoredRun): Promise<string> {
    return this.runExclusive(async () => {
      const session = nextStorageSessionId([this.deps.session]);
      await this.writeEntireRun({ ...run, session, damage: [] }, NO_COMMITS);
      return session;
    });
  }

  /** Resolves once the commit is durable. Await each call before making the next. */
  commit(commit: StorageCommit): Promise<void> {
    return this.runExclusive(async () => {
      const { deps } = this;
      const changes = commit.journal.length + commit.branches.length + (commit.dropJournal?.length ?? 0) > 0 || commit.about !== undefined;
      const next = { commits: deps.progress.commits + 1, changes: deps.progress.changes + (changes ? 1 : 0) };
      if (changes) this.withBackup((backup) => backup.append(commit, next));
      try {
        await deps.database.commit(commit, next);
      } catch (thrown) {
        if (changes) this.withBackup((backup) => backup.retract());
        throw thrown;
      }
      deps.progress = next;
      this.withBackup((backup) => backup.mark(commit.cut, next));
      if (commit.about !== undefined) await this.mark({ session: deps.session, title: commit.about.title });
    });
  }

  /** Reconnects and rewrites the whole run after a failure. */
  rewrite(run: NewStoredRun): Promise<void> {
    return this.runExclusive(async () => {
      const { deps } = this;
      if (deps.database.kind === 'indexeddb') {
        deps.database.close();
        deps.database = await deps.reopen();
        await deps.database.claim(deps.token!);
      }
      await this.writeEntireRun({ ...run, session: deps.session, damage: [] }, { ...deps.progress, commits: deps.progress.commits + 1 });
    });
  }

  /** Switches to in-memory storage after a failure. */
  retreat(run: NewStoredRun, why: string): Promise<void> {
    return this.runExclusive(async () => {
      const { deps } = this;
      deps.database.close();
      deps.database = makeMemoryDatabase();
      await deps.database.claim(deps.token!);
      deps.why = why;
      await this.writeEntireRun({ ...run, session: deps.session, damage: [] }, { ...deps.progress, commits: deps.progress.commits + 1 });
    });
  }

  rows(node: NodeId, from: number, count: number): Promise<readonly StoredRow[]> {
    return this.deps.database.rows(node - 1, from, count);
  }

  counts(): { readonly commits: number; readonly rows: number; readonly rowsOf: readonly number[] } {
    const rowsOf = this.deps.database.counts();
    return { commits: this.deps.progress.commits, rows: rowsOf.reduce((sum, n) => sum + n, 0), rowsOf };
  }

  bytes(): number {
    return this.counts().rows * BYTES_PER_ROW + this.deps.past.bytes;
  }

  lost(): void {
    this.deps.lost();
  }

  /** Releases ownership so that any tab can take over the run. */
  async close(): Promise<void> {
    const { database, backup, past, token } = this.deps;
    this.deps.token = null;
    this.deps.backup = null;
    backup?.close();
    past.close();
    try {
      if (token !== null) await database.claim('');
    } finally {
      database.close();
    }
  }

  // Hands the run to another tab after the write in progress completes.
  private async handOver(): Promise<void> {
    await this.settled;
    await this.close();
    this.deps.lost();
  }

  /** Writes the backup journal for a run that is already in IndexedDB. Used while opening. */
  writeBackup(run: StoredRun): Promise<void> {
    this.withBackup((backup) => backup.begin(run, this.deps.progress));
    return this.mark(run);
  }

  /** Writes the run to IndexedDB and then to the backup journal. Used while opening. */
  async writeRecoveredRun(run: StoredRun): Promise<void> {
    await this.writeEntireRun(run, this.deps.progress);
  }

  private async writeEntireRun(run: StoredRun, progress: StorageCommitCounts): Promise<void> {
    if (run.session !== this.deps.session) this.deps.past.begin(run.session);
    await this.deps.database.reset(run, progress);
    this.deps.session = run.session;
    this.deps.progress = progress;
    await this.writeBackup(run);
  }

  // The run presence marker only helps detect data loss, so a failure to write it is ignored.
  private mark({ session, title }: Pick<StoredRun, 'session' | 'title'>): Promise<void> {
    return tryOrWarn('The marker of the run could not be written', () => this.deps.marker?.write({ session, title }), undefined);
  }

  private withBackup(operation: (backup: BackupJournal) => void): void {
    const { deps } = this;
    if (deps.backup === null) return;
    try {
      operation(deps.backup);
    } catch (thrown) {
      if (thrown instanceof Error && thrown.name === 'AssertionFailure') throw thrown;
      const why = toStorageFailure(thrown).message;
      deps.backup.abandon();
      deps.backup = null;
      deps.notice(STORAGE_NOTICES.backupLost(why));
    }
  }

  private async runExclusive<T>(operation: () => Promise<T>): Promise<T> {
    if (this.deps.token === null) throw new StorageFailure('read-only');
    assert(!this.busy, 'one commit at a time: each is awaited');
    this.busy = true;
    const done = operation();
    this.settled = Promise.allSettled([done]);
    try {
      return await done;
    } finally {
      this.busy = false;
    }
  }
}
