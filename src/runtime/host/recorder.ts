// Persists the simulated cluster. The simulation runs ahead of the store, but no frame or reply is sent until one IndexedDB transaction has
// written the inputs, the durable disk rows and the commit point. State lost in a browser crash was therefore never displayed, and
// replaying the inputs reproduces it. If the store fails, the full run continues in memory.
import { appendAll, type Lsn } from '../../base/index.ts';
import { toStoredBranch } from '../../core/history/branch.ts';
import { pickAnnotations } from '../../core/history/run-annotations.ts';
import type { DeletedBranches } from '../../core/history/run.ts';
import type { JournaledAction, Timeline } from '../../core/history/timeline.ts';
import type { SimDisk } from '../../core/sim/disk.ts';
import type { AnyEventRecord, AnyProtocol, AnyWorld, DiskRow, SimulationInput } from '../../core/sim/types.ts';
import { toStorageFailure } from '../storage/failure.ts';
import { STORAGE_NOTICES } from '../storage/notices.ts';
import type { NewStoredRun } from '../storage/open-store.ts';
import type { RunStore } from '../storage/persistent-store.ts';
import type { DiskChange, StorageCommit, StorageCommitPoint } from '../storage/run-database.ts';
import type { Notice, StorageState } from './protocol.ts';

const NO_CUT: StorageCommitPoint = { branch: -1, event: -1, at: 0 };
const DISK_REWRITING_INPUTS: readonly SimulationInput['kind'][] = ['crash', 'restart', 'lose-disk', 'damage', 'free-disk'];

export class RunPersister {
  readonly store: RunStore;
  readonly id: string;
  /** The store's session ID for this run. */
  session = '';
  private readonly notify: (notice: Notice) => void;
  private readonly mirror = new PersistedDiskTracker();
  private cut = NO_CUT;
  /** Simulation inputs not yet written to storage. */
  private inputs: StorageCommit['journal'][number][] = [];
  private rowsChanged = false;
  private branchesChanged = false;
  private aboutChanged = false;
  /** The storage transaction in progress, or null. */
  private writing: Promise<void> | null = null;

  constructor(store: RunStore, notify: (notice: Notice) => void, id = '') {
    this.store = store;
    this.id = id;
    this.notify = notify;
  }

  get readOnly(): boolean {
    return this.store.readOnly;
  }

  state(): StorageState {
    const { store } = this;
    if (store.kind === 'memory') return { kind: 'memory', why: store.why ?? 'Browser storage is not available.' };
    const { commits, rows } = store.counts();
    return { kind: 'indexeddb', commits, rows };
  }

  /** Attaches to a stored run whose rows match the timeline's disks at the tip. */
  resume(t: Timeline, session: string): void {
    this.session = session;
    this.capture(t);
  }

  /** Replaces the store's contents with a new run. */
  async begin(t: Timeline): Promise<void> {
    if (this.readOnly) return this.capture(t);
    try {
      this.session = await this.store.begin(this.snapshotRun(t));
    } catch (thrown) {
      await this.fallBackToMemory(t, thrown);
    }
  }

  /** Called for each newly executed event. Tracks whether disk rows became durable and which disks changed other than by appends. */
  observe({ happening }: AnyEventRecord): void {
    if (happening.kind === 'sync') this.rowsChanged = true;
    if (happening.kind !== 'input') return;
    this.rowsChanged = true;
    const { input } = happening;
    if (input.kind === 'power-failure') this.mirror.invalidate();
    else if ('node' in input && DISK_REWRITING_INPUTS.includes(input.kind)) this.mirror.invalidate(input.node);
  }

  recordAction({ entry, branch, forked }: JournaledAction): void {
    this.inputs.push({ branch: branch.id, entry });
    if (forked) this.markBranchesChanged();
  }

  /** Call when a branch is renamed, forked, removed or made current. */
  markBranchesChanged(): void {
    this.branchesChanged = true;
  }

  /** Call when the run's metadata or bookmarks change. */
  markMetadataChanged(): void {
    this.aboutChanged = true;
  }

  recordRestoredBranches({ journal, bookmarks }: DeletedBranches): void {
    this.branchesChanged = true;
    this.aboutChanged ||= bookmarks.length > 0;
    for (const [branch, entries] of journal) for (const entry of entries) this.inputs.push({ branch, entry });
  }

  /** True if all changes are stored, so the branch's latest state may be displayed. */
  get isSafe(): boolean {
    return this.readOnly || !(this.rowsChanged || this.branchesChanged || this.aboutChanged || this.inputs.length > 0);
  }

  /** Resolves once all changes up to the tip are stored. Commits run one at a time. */
  async commit(t: Timeline): Promise<void> {
    while (this.writing !== null) await this.writing;
    if (!this.isSafe) await this.write(t);
  }

  /** Like `commit`, but also records the branch tip as the stored position, so that the run reopens exactly there. */
  async commitAtTip(t: Timeline): Promise<void> {
    while (this.writing !== null) await this.writing;
    const { branch, event } = this.cut;
    if (!this.isSafe || (!this.readOnly && (branch !== t.current.id || event !== t.live.event))) await this.write(t);
  }

  /** True while a storage transaction is in progress. */
  get busy(): boolean {
    return this.writing !== null;
  }

  private write(t: Timeline): Promise<void> {
    const commit = this.next(t);
    this.writing = this.store
      .commit(commit)
      .catch((thrown: unknown) => this.retryWrite(t, thrown))
      .finally(() => (this.writing = null));
    return this.writing;
  }

  /** Collects all unstored changes up to the branch tip into a storage transaction, and marks them as stored. */
  private next(t: Timeline): StorageCommit {
    const branch = t.current.id;
    const { event, at, world } = t.live;
    if (branch !== this.cut.branch || event < this.cut.event) this.mirror.invalidate();
    const commit: StorageCommit = {
      rows: this.mirror.sync(world),
      disks: world.nodes.length,
      journal: this.inputs,
      branches: this.branchesChanged ? branchesOf(t) : [],
      cut: { branch, event, at },
      ...(this.aboutChanged ? { about: t.annotations.about() } : {}),
    };
    this.settle(commit.cut);
    return commit;
  }

  private capture(t: Timeline): void {
    this.mirror.reset(t.live.world);
    this.settle({ branch: t.current.id, event: t.live.event, at: t.live.at });
  }

  private settle(cut: StorageCommitPoint): void {
    this.cut = cut;
    this.inputs = [];
    this.rowsChanged = false;
    this.branchesChanged = false;
    this.aboutChanged = false;
  }

  // Reopens a lost database connection once. On any other failure, the run continues in memory.
  private async retryWrite(t: Timeline, thrown: unknown): Promise<void> {
    const { reason } = toStorageFailure(thrown);
    // Another tab owns the run. Never resolve, so nothing more is shown or answered; the page restarts from that tab's data.
    if (reason === 'taken') return new Promise(() => this.store.lost());
    if (reason !== 'closed' && reason !== 'aborted') return this.fallBackToMemory(t, thrown);
    try {
      await this.store.rewrite(this.snapshotRun(t));
    } catch (again) {
      await this.fallBackToMemory(t, again);
    }
  }

  private async fallBackToMemory(t: Timeline, thrown: unknown): Promise<void> {
    const why = toStorageFailure(thrown).message;
    await this.store.retreat(this.snapshotRun(t), why);
    this.notify({ ...STORAGE_NOTICES.inMemory(why), title: 'The run continues in memory only' });
  }

  private snapshotRun(t: Timeline): NewStoredRun {
    this.capture(t);
    const { header, journal, ...rest } = t.run();
    return { ...pickAnnotations(rest), header, branches: branchesOf(t), journal, cut: this.cut, disks: this.mirror.rows() };
  }
}

const branchesOf = (t: Timeline): ReturnType<typeof toStoredBranch>[] => [...t.branches.all()].map(toStoredBranch);

/** Returns the durable rows of each disk, in node order. */
export const durableDiskRows = (world: AnyWorld): DiskRow[][] =>
  world.nodes.map((n) => Array.from({ length: n.disk.durable }, (_, i) => n.disk.rows.get(i)!));

/**
 * In-memory copy of the disk rows in browser storage, which computes the changes for each save. Rows are normally only appended. Log
 * compaction, a crash, a corrupted row or a branch switch forces a full comparison.
 */
class PersistedDiskTracker {
  private stored: DiskRow[][] = [];
  private invalidated = new Set<number>();

  rows(): readonly (readonly DiskRow[])[] {
    return this.stored;
  }

  /** Call after all simulated disks have been written to browser storage. */
  reset(world: AnyWorld): void {
    this.stored = durableDiskRows(world);
    this.invalidated.clear();
  }

  /**
   * Forces a full comparison of the node's disk on the next sync, because rows may have changed or been removed. Omit `node` for all disks.
   */
  invalidate(node?: number): void {
    if (node !== undefined) this.invalidated.add(node - 1);
    else this.stored.forEach((_, i) => this.invalidated.add(i));
  }

  /** Returns the changes that make browser storage match the synced rows of the simulated disks, and treats them as applied. */
  sync(world: AnyWorld): DiskChange[] {
    const changes: DiskChange[] = [];
    for (let node = 0; node < Math.max(this.stored.length, world.nodes.length); node++) {
      const change = this.syncDisk(node, world.nodes[node]?.disk);
      if (change !== null) changes.push(change);
    }
    this.stored.length = world.nodes.length;
    this.invalidated.clear();
    return changes;
  }

  // `disk` is undefined if the node exists only on another timeline branch.
  private syncDisk(node: number, disk: SimDisk<AnyProtocol> | undefined): DiskChange | null {
    const mirrored = (this.stored[node] ??= []);
    const durable = disk?.durable ?? 0;
    const rowsFrom = (first: number): DiskRow[] => Array.from({ length: durable - first }, (_, i) => disk!.rows.get(first + i)!);
    if (this.invalidated.has(node) || !isAppendOnly(mirrored, disk)) {
      const target = rowsFrom(0);
      this.stored[node] = target;
      return diffRows(node, mirrored, target);
    }
    if (durable === mirrored.length) return null;
    const add = rowsFrom(mirrored.length);
    appendAll(mirrored, add);
    return { node, remove: [], add };
  }
}

// Returns whether rows were only appended. LSNs increase and are never reused, so any removal displaces the last stored row.
function isAppendOnly(mirrored: readonly DiskRow[], disk: SimDisk<AnyProtocol> | undefined): boolean {
  const last = mirrored.at(-1);
  return (
    last === undefined || (disk !== undefined && mirrored.length <= disk.durable && disk.rows.get(mirrored.length - 1)!.lsn === last.lsn)
  );
}

// Computes the disk rows to delete and to write. A row is written if it is new, has changed or has a different predecessor.
function diffRows(node: number, from: readonly DiskRow[], to: readonly DiskRow[]): DiskChange | null {
  const remove: Lsn[] = [];
  const add: DiskRow[] = [];
  let i = 0;
  to.forEach((row, n) => {
    while (i < from.length && from[i]!.lsn < row.lsn) remove.push(from[i++]!.lsn);
    const previous = from[i]?.lsn === row.lsn ? from[i] : undefined;
    const follows = previous !== undefined && (from[i - 1]?.lsn ?? 0) === (to[n - 1]?.lsn ?? 0);
    if (!follows || !sameRow(previous, row)) add.push(row);
    if (previous !== undefined) i++;
  });
  for (; i < from.length; i++) remove.push(from[i]!.lsn);
  return remove.length + add.length === 0 ? null : { node, remove, add };
}

// Replayed rows are equal but not identical objects, so compare by value, cheapest check first.
function sameRow(a: DiskRow, b: DiskRow): boolean {
  if (a === b) return true;
  if (a.lsn !== b.lsn || a.flaw !== b.flaw || a.record.type !== b.record.type) return false;
  return a.record === b.record || JSON.stringify(a.record) === JSON.stringify(b.record);
}
