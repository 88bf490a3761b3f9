// What stands between the simulated cluster and the store. The run goes on ahead of the store; nothing of it is shown, and no request is answered,
// before one transaction has written the inputs, the rows that are durable at the tip, and the cut:
//   forward() … forward() → a frame is made → commit → IndexedDB `oncomplete` → the frame leaves
// What a killed browser had not stored was never seen, and comes again: a run follows from its inputs. When the store fails, the run goes on in
// memory, whole.
import { aboutOf } from '../../core/history/about.ts';
import { asRunBranch } from '../../core/history/branch.ts';
import type { Moment } from '../../core/history/moment.ts';
import type { Pruned } from '../../core/history/run.ts';
import type { Act, Timeline } from '../../core/history/timeline.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import type { Commit, Cut } from '../storage/durable.ts';
import { toFailure } from '../storage/failure.ts';
import type { NewRun, Store } from '../storage/store.ts';
import { Mirror } from './mirror.ts';
import type { Notice, StorageState } from './protocol.ts';

const NOWHERE: Cut = { branch: -1, event: -1, at: 0 };

export class Recorder {
  readonly store: Store;
  readonly id: string;
  /** The store's name for this run. */
  session = '';
  private readonly say: (notice: Notice) => void;
  private readonly mirror = new Mirror();
  private cut = NOWHERE;
  /** Inputs that no commit has had yet. */
  private inputs: Commit['journal'][number][] = [];
  private rowsChanged = false;
  private branchesChanged = false;
  private aboutChanged = false;
  /** The commit under way. */
  private writing: Promise<void> | null = null;

  /** `id`: the run's, among those that are kept. */
  constructor(store: Store, say: (notice: Notice) => void, id = '') {
    this.store = store;
    this.id = id;
    this.say = say;
  }

  get readOnly(): boolean {
    return this.store.readOnly;
  }

  state(): StorageState {
    const { store } = this;
    if (store.kind === 'memory') return { kind: 'memory', why: store.why ?? 'The browser offers no database here.' };
    const { commits, rows } = store.counts();
    return { kind: 'indexeddb', commits, rows };
  }

  // What is stored ------------------------------------------------------------------------------------------------------

  /** The run was found in the store, which equals its disks at the tip. */
  resume(t: Timeline, session: string): void {
    this.session = session;
    this.capture(t);
  }

  /** A new run replaces what is stored. */
  async begin(t: Timeline): Promise<void> {
    if (this.readOnly) return this.capture(t);
    try {
      this.session = await this.store.begin(this.whole(t));
    } catch (thrown) {
      await this.goOnInMemory(t, thrown);
    }
  }

  // What changes --------------------------------------------------------------------------------------------------------

  /** Sees every live event: whether it made records durable, and which disks it changed otherwise than by adding rows. */
  observe({ happening }: AnyRecord): void {
    if (happening.kind === 'sync') this.rowsChanged = true;
    if (happening.kind !== 'input') return;
    this.rowsChanged = true;
    const { input } = happening;
    if (input.kind === 'power-failure') this.mirror.doubt();
    else if (
      input.kind === 'crash' ||
      input.kind === 'restart' ||
      input.kind === 'lose-disk' ||
      input.kind === 'damage' ||
      input.kind === 'free-disk'
    )
      this.mirror.doubt(input.node);
  }

  /** An input was put into the journal. */
  acted({ entry, branch, forked }: Act): void {
    this.inputs.push({ branch: branch.id, entry });
    if (forked) this.branchesDiffer();
  }

  /** Names, forks, a branch gone, another one current. */
  branchesDiffer(): void {
    this.branchesChanged = true;
  }

  /** Other words about the run. */
  aboutDiffers(): void {
    this.aboutChanged = true;
  }

  /** Branches that were gone are there again, with their journals. */
  branchesBack({ journal, bookmarks }: Pruned): void {
    this.branchesChanged = true;
    this.aboutChanged ||= bookmarks.length > 0;
    for (const [branch, entries] of journal) for (const entry of entries) this.inputs.push({ branch, entry });
  }

  // Commits -------------------------------------------------------------------------------------------------------------

  /** Whether everything up to the tip may be shown. */
  get isSafe(): boolean {
    return this.readOnly || !(this.rowsChanged || this.branchesChanged || this.aboutChanged || this.inputs.length > 0);
  }

  /** Resolves when everything up to the present tip may be shown. One commit after the other. */
  async commit(t: Timeline): Promise<void> {
    while (this.writing !== null) await this.writing;
    if (!this.isSafe) await this.write(t);
  }

  /** The same, and the tip is the cut: the run is found again exactly here. */
  async keep(t: Timeline): Promise<void> {
    while (this.writing !== null) await this.writing;
    const { branch, event } = this.cut;
    if (!this.isSafe || (!this.readOnly && (branch !== t.current.id || event !== t.live.event))) await this.write(t);
  }

  /** A commit is under way. */
  get busy(): boolean {
    return this.writing !== null;
  }

  private write(t: Timeline): Promise<void> {
    const commit = this.next(t);
    this.writing = this.store
      .commit(commit)
      .catch((thrown: unknown) => this.writeAgain(t, thrown))
      .finally(() => (this.writing = null));
    return this.writing;
  }

  /** Everything that the store lacks, up to the tip. It counts as stored. */
  private next(t: Timeline): Commit {
    const branch = t.current.id;
    const { event, at, world } = t.live;
    if (branch !== this.cut.branch || event < this.cut.event) this.mirror.doubt();
    const commit: Commit = {
      rows: this.mirror.bring(world),
      disks: world.nodes.length,
      journal: this.inputs,
      branches: this.branchesChanged ? branchesOf(t) : [],
      cut: { branch, event, at },
      ...(this.aboutChanged ? { about: t.writing.about() } : {}),
    };
    this.settle(commit.cut);
    return commit;
  }

  private capture(t: Timeline): void {
    this.mirror.reset(t.live.world);
    this.settle(cutOf(t, t.live));
  }

  private settle(cut: Cut): void {
    this.cut = cut;
    this.inputs = [];
    this.rowsChanged = false;
    this.branchesChanged = false;
    this.aboutChanged = false;
  }

  // A connection that was lost is opened anew, once; whatever else fails, the run goes on in memory.
  private async writeAgain(t: Timeline, thrown: unknown): Promise<void> {
    const { reason } = toFailure(thrown);
    // Nothing more is shown or answered here: the page starts anew, from what the other tab has stored.
    if (reason === 'taken') return new Promise(() => this.store.lost());
    if (reason !== 'closed' && reason !== 'aborted') return this.goOnInMemory(t, thrown);
    try {
      await this.store.rewrite(this.whole(t));
    } catch (again) {
      await this.goOnInMemory(t, again);
    }
  }

  private async goOnInMemory(t: Timeline, thrown: unknown): Promise<void> {
    const why = toFailure(thrown).message;
    await this.store.retreat(this.whole(t), why);
    this.say({
      id: 'storage-memory',
      tone: 'warning',
      title: 'The run goes on in memory only',
      text: `${why} Nothing is lost as long as this tab is open; save the run as a file to keep it.`,
    });
  }

  private whole(t: Timeline): NewRun {
    this.capture(t);
    const { header, journal, ...rest } = t.run();
    return { ...aboutOf(rest), header, branches: branchesOf(t), journal, cut: this.cut, disks: this.mirror.rows() };
  }
}

const branchesOf = (t: Timeline): ReturnType<typeof asRunBranch>[] => [...t.branches.all()].map(asRunBranch);

const cutOf = (t: Timeline, { event, at }: Moment): Cut => ({ branch: t.current.id, event, at });
