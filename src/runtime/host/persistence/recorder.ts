// Persists the simulated cluster. The simulation runs ahead of the store, but no frame or reply is sent until one IndexedDB transaction has
// written the inputs, the durable disk rows and the commit point. State lost in a browser crash was therefore never displayed, and
// replaying the inputs reproduces it. If the store fails, the full run continues in memory.
import { toStoredBranch } from '../../../core/history/branch.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import type { DeletedBranches, RunBranch } from '../../../core/history/run.ts';
import type { JournaledAction, Timeline } from '../../../core/history/timeline.ts';
import type { AnyEventRecord } from '../../../core/sim/types.ts';
import { toStorageFailure } from '../../storage/failure.ts';
import type { NewStoredRun, StoreRecoveryResult } from '../../storage/open-store.ts';
import type { RunStore } from '../../storage/persistent-store.ts';
import type { StorageCommit, StorageCommitPoint } from '../../storage/run-database.ts';
import { PersistedDiskTracker } from './disk-mirror.ts';
import type { StorageState } from '../protocol.ts';
import { isFaultOrRepairOf } from '../../../core/sim/input-kinds.ts';

const NO_CUT: StorageCommitPoint = { branch: -1, event: -1, at: 0 };

export class RunPersister {
  readonly store: RunStore;
  readonly id: string;
  /** The store's session ID for this run. */
  session = '';
  private readonly now: () => number;
  private readonly mirror = new PersistedDiskTracker();
  /** The stored position. In a read-only tab, it is the one that the tab has read. */
  cut = NO_CUT;
  private verifiedRowCount: number | null = null;
  /** Simulation inputs not yet written to storage. */
  private inputs: StorageCommit['journal'][number][] = [];
  /** Pending inputs that the next transaction removes before it adds `inputs`. */
  private replacedInputs: NonNullable<StorageCommit['dropJournal']>[number][] = [];
  private rowsChanged = false;
  private branchesChanged = false;
  private aboutChanged = false;
  /** The storage transaction in progress, or null. */
  private writing: Promise<void> | null = null;
  private writeStartedAtMs = Number.NEGATIVE_INFINITY;

  constructor(store: RunStore, id: string, now: () => number) {
    this.store = store;
    this.id = id;
    this.now = now;
  }

  get readOnly(): boolean {
    return this.store.readOnly;
  }

  state(): StorageState {
    const { store } = this;
    if (store.kind === 'memory') return { kind: 'memory', why: store.why ?? 'Browser storage is not available.' };
    const { commits, rows } = store.counts();
    return { kind: 'indexeddb', commits, rows, verifiedRowCount: this.verifiedRowCount };
  }

  /** Attaches to a stored run whose rows match the timeline's disks at the tip. */
  resume(t: Timeline, found: StoreRecoveryResult): void {
    this.session = found.kind === 'run' ? found.run.session : '';
    this.verifiedRowCount = found.kind === 'run' ? found.verifiedRowCount : null;
    this.capture(t);
  }

  /** Replaces the store's contents with a new run. */
  async begin(t: Timeline): Promise<void> {
    if (this.readOnly) return this.capture(t);
    try {
      await this.store.begin(this.snapshotRun(t));
    } catch (thrown) {
      await this.fallBackToMemory(t, thrown);
    }
    this.session = this.store.session;
  }

  /** Stores a run that is in memory in IndexedDB again. @throws StorageFailure, and leaves the run in memory */
  async leaveMemory(t: Timeline): Promise<void> {
    while (this.writing !== null || !this.isSafe) await this.commit(t);
    if (this.store.kind !== 'memory') return;
    const moved = this.store.leaveMemory(this.snapshotRun(t));
    this.writing = moved.catch(() => undefined).finally(() => (this.writing = null));
    await moved;
  }

  /** Called for each newly executed event. Tracks whether disk rows became durable and which disks changed other than by appends. */
  observe({ happening }: AnyEventRecord): void {
    if (happening.kind === 'sync') this.rowsChanged = true;
    if (happening.kind !== 'input') return;
    this.rowsChanged = true;
    const { input } = happening;
    if (isFaultOrRepairOf(input, 'node', 'disk')) this.mirror.invalidate('node' in input ? input.node : undefined);
  }

  recordAction({ entries, branch: { id: branch }, forked, replacedFrom }: JournaledAction): void {
    if (replacedFrom !== null) {
      this.inputs = this.inputs.filter((input) => input.branch !== branch || input.entry.event < replacedFrom);
      this.replacedInputs.push({ branch, from: replacedFrom });
    }
    for (const entry of entries) this.inputs.push({ branch, entry });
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

  /** The real time since the latest storage transaction started. */
  get millisSinceWriteStart(): number {
    return this.now() - this.writeStartedAtMs;
  }

  /** Resolves once the storage transaction in progress has ended. Starts no further one. */
  async waitForWrite(): Promise<void> {
    await this.writing;
  }

  private write(t: Timeline): Promise<void> {
    this.writeStartedAtMs = this.now();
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
      dropJournal: this.replacedInputs,
      journal: this.inputs,
      branches: this.branchesChanged ? branchesOf(t) : [],
      cut: { branch, event, at },
      ...(this.aboutChanged ? { about: t.annotations.toAnnotations() } : {}),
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
    this.replacedInputs = [];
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

  private fallBackToMemory(t: Timeline, thrown: unknown): Promise<void> {
    return this.store.retreat(this.snapshotRun(t), toStorageFailure(thrown).message);
  }

  private snapshotRun(t: Timeline): NewStoredRun {
    this.capture(t);
    const { header, journal, ...rest } = t.run();
    return { ...pickAnnotations(rest), header, branches: branchesOf(t), journal, cut: this.cut, disks: this.mirror.rows() };
  }
}

const branchesOf = (t: Timeline): RunBranch[] => [...t.branches.all()].map(toStoredBranch);
