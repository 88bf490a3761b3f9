// Test harness that drives a store like the worker does, without playback, views or branching. Runs a real simulation, stores rows before
// each disk sync and inputs before applying them, and can restart from damaged storage.
import { assert } from '../../../base/assert.ts';
import type { Micros } from '../../../base/index.ts';
import type { EventNumber } from '../../../base/units.ts';
import { makeRunAnnotations } from '../../../core/history/run-annotations.ts';
import { collectBranchInputs, FIRST_BRANCH_NAME, type Run } from '../../../core/history/run.ts';
import type { DiskRow, SimulationInput, InputJournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { makeAnyWorld, type AnyWorld } from '../../../core/sim/world.ts';
import type { StorageCommit, DiskChange } from '../run-database.ts';
import { openRunStore, type OpenedStore, type OpenStoreOptions, type StoreRecoveryResult, type StoreReplayResult } from '../open-store.ts';
import { replayJournal } from '../../../core/history/replay-journal.ts';
import { makeBrowserPlatform } from '../browser.ts';
import type { RunStore } from '../persistent-store.ts';

export const durableRowsByNode = (world: AnyWorld): DiskRow[][] =>
  world.nodes.map((n) => Array.from({ length: n.disk.durable }, (_, i) => n.disk.rows.get(i)!));

/** Replays the input journal and returns the simulation state after exactly `events` events. */
export function replayJournalToEvent(header: RunHeader, journal: readonly InputJournalEntry[], events: EventNumber): AnyWorld {
  const world = makeAnyWorld(header);
  for (const _ of replayJournal(
    world,
    journal.filter((e) => e.event >= 0),
    events,
  ));
  return world;
}

export class StoreHarness {
  readonly store: RunStore;
  readonly found: StoreRecoveryResult;
  readonly header: RunHeader;
  world: AnyWorld;
  readonly journal: InputJournalEntry[] = [];
  private stored: DiskRow[][] = [];

  private constructor(opened: OpenedStore, header: RunHeader, world: AnyWorld) {
    this.store = opened.store;
    this.found = opened.found;
    this.header = header;
    this.world = world;
  }

  /** Resumes the stored run, or starts a new run from `header` if there is none. */
  static async start(
    header: RunHeader,
    open: (options: OpenStoreOptions) => Promise<OpenedStore>,
    options: Partial<OpenStoreOptions> = {},
  ): Promise<StoreHarness> {
    const opened = await open({ replay: replayStoredRun, ...options });
    const { found } = opened;
    if (found.kind === 'run') return StoreHarness.resume(opened, found.run.header, found.run);
    const lab = new StoreHarness(opened, header, makeAnyWorld(header));
    lab.stored = durableRowsByNode(lab.world);
    if (!opened.store.readOnly) await lab.begin();
    return lab;
  }

  private static resume(opened: OpenedStore, header: RunHeader, run: Extract<StoreRecoveryResult, { kind: 'run' }>['run']): StoreHarness {
    const journal = collectBranchInputs(run, run.cut.branch);
    const lab = new StoreHarness(opened, header, replayJournalToEvent(header, journal, run.cut.event));
    lab.journal.push(...journal);
    lab.stored = run.disks.map((d) => [...d]);
    lab.applyPendingInputs();
    return lab;
  }

  private async begin(): Promise<void> {
    const branches = [{ id: 0, name: FIRST_BRANCH_NAME, parent: null, forkEvent: 0, tip: 0 }];
    await this.store.begin({
      ...makeRunAnnotations('Lab'),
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

  /** Writes an input to storage and then applies it to the simulation. */
  async applyInput(input: SimulationInput): Promise<void> {
    const entry = { event: this.world.events, at: this.world.now, input };
    await this.store.commit({ rows: [], journal: [{ branch: 0, entry }], branches: [], cut: this.cut(0) });
    this.journal.push(entry);
    this.world.apply(input, entry.at);
  }

  /** Builds the storage transaction for the rows that the next simultaneous disk syncs will make durable. */
  nextCommit(): StorageCommit {
    const ahead = this.world.clone();
    const at = ahead.nextAt();
    while (ahead.nextAt() === at && ahead.nextKind() === 'sync') ahead.step();
    const target = durableRowsByNode(ahead);
    const rows = target.flatMap((to, node) => diffRows(node, this.stored[node] ?? [], to));
    this.stored = target;
    return { rows, journal: [], branches: [], cut: { branch: 0, event: ahead.events, at: ahead.now } };
  }

  private safeAt: number | null = null;

  private async barrier(): Promise<void> {
    this.safeAt = this.world.nextAt();
    await this.store.commit(this.nextCommit());
  }

  private cut(branch: number): { readonly branch: number; readonly event: EventNumber; readonly at: Micros } {
    return { branch, event: this.world.events, at: this.world.now };
  }

  // Applies inputs that were journaled but had not yet taken effect.
  private applyPendingInputs(): void {
    const last = this.journal.at(-1);
    if (last !== undefined && last.event >= this.world.events) this.world = replayJournalToEvent(this.header, this.journal, last.event + 1);
  }
}

function diffRows(node: number, from: readonly DiskRow[], to: readonly DiskRow[]): DiskChange[] {
  let commonLength = 0;
  while (
    commonLength < from.length &&
    commonLength < to.length &&
    from[commonLength]!.lsn === to[commonLength]!.lsn &&
    from[commonLength]!.flaw === to[commonLength]!.flaw
  )
    commonLength++;
  const add = to.slice(commonLength);
  if (commonLength === from.length) return add.length === 0 ? [] : [{ node, remove: [], add }];
  return [{ node, truncate: Math.min(from[commonLength]!.lsn, to[commonLength]?.lsn ?? Infinity), remove: [], add }];
}

/** Replays a run to an event, as the worker does. */
export function replayStoredRun(run: Run, branch: number, event: EventNumber): Promise<StoreReplayResult> {
  const world = replayJournalToEvent(run.header, collectBranchInputs(run, branch), event);
  if (world.events < event) return Promise.resolve({ ok: false, why: `The run ends at event ${world.events}.` });
  return Promise.resolve({ ok: true, engine: world.config.engine, cut: { branch, event, at: world.now }, disks: durableRowsByNode(world) });
}

export const openBrowserStore = (name: string, options: OpenStoreOptions): Promise<OpenedStore> =>
  openRunStore(makeBrowserPlatform(name, ''), options);
