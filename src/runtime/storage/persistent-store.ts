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
import { type TabCoordinator, makeRandomToken } from '../tabs/tab-ownership.ts';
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
  /** A backup journal that could not be written. It may be the only copy of some changes, until IndexedDB has a later commit. */
  private stoppedBackup: BackupJournal | null = null;
  /** Once the run is in memory: the number of commits that it had then. IndexedDB has more only if another tab has written to it. */
  private commitsAtRetreat: number;

  constructor(deps: RunStoreDeps) {
    this.deps = deps;
    this.commitsAtRetreat = deps.progress.commits;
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
  get session(): string {
    return this.deps.session;
  }
  get past(): KeyframeStore {
    return this.deps.past;
  }
  get hasBackup(): boolean {
    return this.deps.backup !== null;
  }

  /** Replaces the store's contents with this run. The run gets a new session ID even if the write fails. */
  begin(run: NewStoredRun): Promise<void> {
    return this.runExclusive(async () => {
      const session = nextStorageSessionId([this.deps.session]);
      this.deps.past.begin(session);
      this.deps.session = session;
      await this.writeEntireRun({ ...run, session, damage: [] }, NO_COMMITS);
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
      this.acknowledge(next);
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
      await this.writeAgain(run);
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
      this.commitsAtRetreat = deps.progress.commits;
      await this.writeAgain(run);
    });
  }

  /** Moves the run from memory back to IndexedDB, unless that would overwrite other work. On failure, the run stays in memory. */
  leaveMemory(run: NewStoredRun): Promise<void> {
    return this.runExclusive(async () => {
      const { deps } = this;
      const memory = deps.database;
      const database = await deps.reopen();
      try {
        await this.assertReplaceable(database);
        await database.claim(deps.token!);
        deps.database = database;
        await this.writeAgain(run);
        deps.why = null;
      } catch (thrown) {
        database.close();
        deps.database = memory;
        throw thrown;
      }
    });
  }

  private async assertReplaceable(database: RunDatabase): Promise<void> {
    const { token, tabs, session } = this.deps;
    const owner = await database.owner();
    if (owner !== '' && owner !== token && (await tabs.isThere(owner))) throw new StorageFailure('read-only');
    const stored = await database.load({ rows: false });
    if (stored === null) return;
    const isEarlierVersion = 'run' in stored && stored.run.session === session && stored.progress.commits <= this.commitsAtRetreat;
    if (!isEarlierVersion) throw new StorageFailure('diverged');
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

  /** A tab that was asleep when another tab claimed the run has not been told. Closes the store and resolves to true in that case. */
  async closeIfTaken(): Promise<boolean> {
    const { database, token } = this.deps;
    if (token === null || (await database.owner().catch(() => token)) === token) return false;
    this.deps.token = null;
    await this.close();
    return true;
  }

  /** Releases ownership so that any tab can take over the run. */
  async close(): Promise<void> {
    const { database, backup, past, token, tabs } = this.deps;
    this.deps.token = null;
    this.deps.backup = null;
    (backup ?? this.stoppedBackup)?.close();
    this.stoppedBackup = null;
    past.close();
    // A full storage keeps the token. Other tabs can still claim the run, because this tab stops answering them.
    if (token !== null) await tryOrWarn('The run could not be released', () => database.claim(''), undefined);
    tabs.release();
    database.close();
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

  private writeAgain(run: NewStoredRun): Promise<void> {
    const { session, progress } = this.deps;
    return this.writeEntireRun({ ...run, session, damage: [] }, { ...progress, commits: progress.commits + 1 });
  }

  private async writeEntireRun(run: StoredRun, progress: StorageCommitCounts): Promise<void> {
    if (run.session !== this.deps.session) this.deps.past.begin(run.session);
    await this.deps.database.reset(run, progress);
    this.deps.session = run.session;
    this.acknowledge(progress);
    await this.writeBackup(run);
  }

  /** Call after each write to the database. Once IndexedDB is ahead of a stopped backup journal, recovery must not use that journal. */
  private acknowledge(progress: StorageCommitCounts): void {
    this.deps.progress = progress;
    if (this.kind === 'memory') return;
    this.stoppedBackup?.abandon();
    this.stoppedBackup = null;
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
      this.stoppedBackup = deps.backup;
      deps.backup = null;
      if (this.kind === 'indexeddb') deps.notice(STORAGE_NOTICES.backupLost(toStorageFailure(thrown).message));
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
