// An open run store. Writes inputs to the backup journal first, then commits to IndexedDB, then records the commit point. Inputs take
// effect only after that. open.ts handles data loss found at startup.
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/units.ts';
import { failure, toFailure } from './failure.ts';
import type { Commit, Durable, Progress, StoredRow, StoredRun } from './durable.ts';
import type { Marker } from './marker.ts';
import { makeMemoryDurable } from './memory.ts';
import { NOTICES, type StorageNotice } from './notices.ts';
import type { Past } from './past.ts';
import type { Tabs } from './owner.ts';
import type { SecondCopy } from './second-copy.ts';
import type { NewRun, Store } from './store.ts';

/** Dependencies and initial state of a `PersistentStore`. */
export interface StoreParts {
  durable: Durable;
  /** Reason why the run is stored only in memory, or null. */
  why: string | null;
  /** This tab's ownership token, or null if another tab owns the run. */
  token: string | null;
  readonly tabs: Tabs;
  second: SecondCopy | null;
  secondWords: string;
  readonly marker: Marker | null;
  readonly past: Past;
  /** Reopens the database after the connection is lost. */
  readonly reopen: () => Promise<Durable>;
  /** Called when another tab takes over the run. */
  readonly lost: () => void;
  readonly notice: (notice: StorageNotice) => void;
  /** Version of the engine that executes the run. */
  readonly engine: number;
  session: string;
  progress: Progress;
}

/** Estimated size on disk of one row with its checksum. */
const BYTES_OF_ROW = 300;

export const SECOND_KEPT = 'The journal is kept a second time in a file, each input before it takes effect.';

/** Returns a session ID that sorts after all known IDs. */
export function nextSession(known: readonly (string | undefined)[]): string {
  const epoch = Math.max(0, ...known.map((s) => (s === undefined ? 0 : Number.parseInt(s, 10)))) + 1;
  const random = crypto.getRandomValues(new Uint8Array(8));
  return `${String(epoch).padStart(8, '0')}-${[...random].map((b) => b.toString(16).padStart(2, '0')).join('')}`;
}

export class KeptStore implements Store {
  private readonly parts: StoreParts;
  /** True while a commit is in progress. Callers must await each commit. */
  private busy = false;
  private settled: Promise<void> = Promise.resolve();

  constructor(parts: StoreParts) {
    this.parts = parts;
    if (parts.token !== null) parts.tabs.hold(parts.token, () => this.giveUp());
  }

  get kind(): 'memory' | 'indexeddb' {
    return this.parts.durable.kind;
  }
  get why(): string | null {
    return this.parts.why;
  }
  get readOnly(): boolean {
    return this.parts.token === null;
  }
  get token(): string {
    return this.parts.token ?? '';
  }
  get past(): Past {
    return this.parts.past;
  }
  get secondCopy(): { readonly kept: boolean; readonly words: string } {
    return { kept: this.parts.second !== null, words: this.parts.secondWords };
  }

  begin(run: NewRun): Promise<string> {
    return this.alone(async () => {
      const session = nextSession([this.parts.session]);
      await this.writeWhole({ ...run, session, damage: [] }, { commits: 0, changes: 0 });
      return session;
    });
  }

  commit(commit: Commit): Promise<void> {
    return this.alone(async () => {
      const { parts } = this;
      const changes = commit.journal.length + commit.branches.length + (commit.dropJournal?.length ?? 0) > 0 || commit.about !== undefined;
      const next = { commits: parts.progress.commits + 1, changes: parts.progress.changes + (changes ? 1 : 0) };
      if (changes) this.onSecond((second) => second.append(commit, next));
      try {
        await parts.durable.commit(commit, next);
      } catch (thrown) {
        if (changes) this.onSecond((second) => second.retract());
        throw thrown;
      }
      parts.progress = next;
      this.onSecond((second) => second.mark(commit.cut, next));
      if (commit.about !== undefined) await this.mark({ session: parts.session, title: commit.about.title });
    });
  }

  rewrite(run: NewRun): Promise<void> {
    return this.alone(async () => {
      const { parts } = this;
      if (parts.durable.kind === 'indexeddb') {
        parts.durable.close();
        parts.durable = await parts.reopen();
        await parts.durable.claim(parts.token!);
      }
      await this.writeWhole({ ...run, session: parts.session, damage: [] }, { ...parts.progress, commits: parts.progress.commits + 1 });
    });
  }

  retreat(run: NewRun, why: string): Promise<void> {
    return this.alone(async () => {
      const { parts } = this;
      parts.durable.close();
      parts.durable = makeMemoryDurable();
      await parts.durable.claim(parts.token!);
      parts.why = why;
      await this.writeWhole({ ...run, session: parts.session, damage: [] }, { ...parts.progress, commits: parts.progress.commits + 1 });
    });
  }

  rows(node: NodeId, from: number, count: number): Promise<readonly StoredRow[]> {
    return this.parts.durable.rows(node - 1, from, count);
  }

  counts(): { readonly commits: number; readonly rows: number; readonly rowsOf: readonly number[] } {
    const rowsOf = this.parts.durable.counts();
    return { commits: this.parts.progress.commits, rows: rowsOf.reduce((sum, n) => sum + n, 0), rowsOf };
  }

  bytes(): number {
    return this.counts().rows * BYTES_OF_ROW + this.parts.past.bytes;
  }

  lost(): void {
    this.parts.lost();
  }

  /** Releases ownership so that any tab can take over the run. */
  async close(): Promise<void> {
    const { durable, second, past, token } = this.parts;
    this.parts.token = null;
    this.parts.second = null;
    second?.close();
    past.close();
    try {
      if (token !== null) await durable.claim('');
    } finally {
      durable.close();
    }
  }

  // Hands the run to another tab after the write in progress completes.
  private async giveUp(): Promise<void> {
    await this.settled;
    await this.close();
    this.parts.lost();
  }

  /** Writes the backup journal for a run that is already in IndexedDB. Used while opening. */
  writeSecond(run: StoredRun): Promise<void> {
    this.onSecond((second) => second.begin(run, this.parts.progress));
    return this.mark(run);
  }

  /** Writes the run to IndexedDB and then to the backup journal. Used while opening. */
  async place(run: StoredRun): Promise<void> {
    await this.writeWhole(run, this.parts.progress);
  }

  private async writeWhole(found: StoredRun, progress: Progress): Promise<void> {
    const run = { ...found, engine: this.parts.engine };
    if (run.session !== this.parts.session) this.parts.past.begin(run.session);
    await this.parts.durable.reset(run, progress);
    this.parts.session = run.session;
    this.parts.progress = progress;
    await this.writeSecond(run);
  }

  // The marker only helps detect data loss, so a failed write is not an error.
  private async mark({ session, title }: Pick<StoredRun, 'session' | 'title'>): Promise<void> {
    try {
      await this.parts.marker?.write({ session, title });
    } catch (thrown) {
      console.warn(`The marker of the run could not be written: ${toFailure(thrown).message}`);
    }
  }

  private onSecond(act: (second: SecondCopy) => void): void {
    const { parts } = this;
    if (parts.second === null) return;
    try {
      act(parts.second);
    } catch (thrown) {
      if (thrown instanceof Error && thrown.name === 'AssertionFailure') throw thrown;
      const why = toFailure(thrown).message;
      parts.second.abandon();
      parts.second = null;
      parts.secondWords = `There is no second copy: ${why}`;
      parts.notice(NOTICES.secondLost(why));
    }
  }

  private async alone<T>(act: () => Promise<T>): Promise<T> {
    if (this.parts.token === null) throw failure('read-only');
    assert(!this.busy, 'one commit at a time: each is awaited');
    this.busy = true;
    const done = act();
    this.settled = done.then(
      () => undefined,
      () => undefined,
    );
    try {
      return await done;
    } finally {
      this.busy = false;
    }
  }
}
