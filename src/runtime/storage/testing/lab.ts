// Test harness that drives a store like the worker does, without playback, frames or branching. Runs a real world with the sync barrier,
// journals inputs before applying them, and can restart from damaged storage.
import { assert } from '../../../base/assert.ts';
import type { EventNumber } from '../../../base/units.ts';
import { onlyTitle } from '../../../core/history/about.ts';
import { journalOf, type Run } from '../../../core/history/run.ts';
import type { DiskRow, Input, JournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { makeAnyWorld, type AnyWorld } from '../../../core/sim/world.ts';
import type { Commit, DiskChange } from '../durable.ts';
import { type Found, type Opened, type OpenOptions, type Replayed, type Store } from '../store.ts';

/** Returns each node's durable rows. */
export const durableRows = (world: AnyWorld): DiskRow[][] =>
  world.nodes.map((n) => Array.from({ length: n.disk.durable }, (_, i) => n.disk.rows.get(i)!));

/** Replays the journal and returns the world after exactly `events` events. */
export function execute(header: RunHeader, journal: readonly JournalEntry[], events: EventNumber): AnyWorld {
  const world = makeAnyWorld(header);
  let next = journal.findIndex((e) => e.event >= 0);
  while (world.events < events) {
    const entry = next < 0 ? undefined : journal[next];
    if (entry?.event === world.events) {
      world.apply(entry.input, entry.at);
      next++;
    } else if (world.step() === null) break;
  }
  return world;
}

export class Lab {
  readonly store: Store;
  readonly found: Found;
  readonly header: RunHeader;
  world: AnyWorld;
  readonly journal: JournalEntry[] = [];
  private stored: DiskRow[][] = [];

  private constructor(opened: Opened, header: RunHeader, world: AnyWorld) {
    this.store = opened.store;
    this.found = opened.found;
    this.header = header;
    this.world = world;
  }

  /** Resumes the stored run, or starts a new run from `header` if there is none. */
  static async start(header: RunHeader, open: (options: OpenOptions) => Promise<Opened>, options: Partial<OpenOptions> = {}): Promise<Lab> {
    const opened = await open({ replay, ...options });
    const { found } = opened;
    if (found.kind === 'run') return Lab.resume(opened, found.run.header, found.run);
    const lab = new Lab(opened, header, makeAnyWorld(header));
    lab.stored = durableRows(lab.world);
    if (!opened.store.readOnly) await lab.begin();
    return lab;
  }

  private static resume(opened: Opened, header: RunHeader, run: Extract<Found, { kind: 'run' }>['run']): Lab {
    const journal = journalOf(run, run.cut.branch);
    const lab = new Lab(opened, header, execute(header, journal, run.cut.event));
    lab.journal.push(...journal);
    lab.stored = run.disks.map((d) => [...d]);
    lab.goThroughJournal();
    return lab;
  }

  private async begin(): Promise<void> {
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }];
    await this.store.begin({
      ...onlyTitle('Lab'),
      header: this.header,
      branches,
      journal: new Map([[0, []]]),
      cut: this.cut(0),
      disks: this.stored,
    });
  }

  /** Executes `events` events, committing to storage before each disk sync. */
  async run(events: number): Promise<void> {
    for (let n = 0; n < events; n++) {
      if (this.world.nextKind() === 'sync' && this.world.nextAt() !== this.safeAt) await this.barrier();
      assert(this.world.step() !== null, 'the world goes on');
    }
  }

  /** Commits an input and then applies it. */
  async act(input: Input): Promise<void> {
    const entry = { event: this.world.events, at: this.world.now, input };
    await this.store.commit({ rows: [], journal: [{ branch: 0, entry }], branches: [], cut: this.cut(0) });
    this.journal.push(entry);
    this.world.apply(input, entry.at);
  }

  /** Builds the commit for all rows that the syncs at the next instant make durable. */
  nextCommit(): Commit {
    const ahead = this.world.clone();
    const at = ahead.nextAt();
    while (ahead.nextAt() === at && ahead.nextKind() === 'sync') ahead.step();
    const target = durableRows(ahead);
    const rows = target.flatMap((to, node) => changeOf(node, this.stored[node] ?? [], to));
    this.stored = target;
    return { rows, journal: [], branches: [], cut: { branch: 0, event: ahead.events, at: ahead.now } };
  }

  private safeAt: number | null = null;

  private async barrier(): Promise<void> {
    this.safeAt = this.world.nextAt();
    await this.store.commit(this.nextCommit());
  }

  private cut(branch: number) {
    return { branch, event: this.world.events, at: this.world.now };
  }

  // Applies inputs that were journaled but had not yet taken effect.
  private goThroughJournal(): void {
    const last = this.journal.at(-1);
    if (last !== undefined && last.event >= this.world.events) this.world = execute(this.header, this.journal, last.event + 1);
  }
}

function changeOf(node: number, from: readonly DiskRow[], to: readonly DiskRow[]): DiskChange[] {
  let same = 0;
  while (same < from.length && same < to.length && from[same]!.lsn === to[same]!.lsn && from[same]!.flaw === to[same]!.flaw) same++;
  const add = to.slice(same);
  if (same === from.length) return add.length === 0 ? [] : [{ node, remove: [], add }];
  return [{ node, truncate: Math.min(from[same]!.lsn, to[same]?.lsn ?? Infinity), remove: [], add }];
}

/** Replays a run to an event, as the worker does. */
export function replay(run: Run, branch: number, event: EventNumber): Promise<Replayed> {
  const world = execute(run.header, journalOf(run, branch), event);
  if (world.events < event) return Promise.resolve({ ok: false, why: `The run ends at event ${world.events}.` });
  return Promise.resolve({ ok: true, cut: { branch, event, at: world.now }, disks: durableRows(world) });
}
