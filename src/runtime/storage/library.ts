// The library of runs stored in this browser. Each run has its own store, so opening one never affects another. Runs are found through a
// list, or by scanning the stores if the list is lost.
import type { RunWithoutDisks } from './run-content.ts';
import type { OpenedStore, OpenStoreOptions } from './open-store.ts';
import type { StoredRunSummary } from '../host/protocol.ts';
import { sameJson } from '../../base/index.ts';
import { loadProtocols } from '../engines/load-protocols.ts';
import { tryOrWarn } from './failure.ts';
import { withoutPlaybackInputs } from '../../core/history/run.ts';
import { summarizeContent, summarizeWork } from './summarize-content.ts';

export interface StoredRunEntry extends StoredRunSummary {
  /** Set while `add` writes the run. Such an entry hides the run's store, which may still be empty. */
  readonly isIncomplete?: boolean;
}

/** What the list knows about a run, apart from its content. */
export type RunFacts = Pick<StoredRunEntry, 'id' | 'begun' | 'used' | 'bytes'>;

/** Storage operations that the library needs from the browser or a test double. */
interface RunLibraryBackend {
  readonly list: RunList;
  /** Lists the existing stores, independently of the run list. */
  readonly stores: () => Promise<readonly string[]>;
  readonly open: (id: string, options: OpenStoreOptions) => Promise<OpenedStore>;
  /** Returns null if the store is empty. Throws if the run is damaged. */
  readonly read: (id: string) => Promise<RunWithoutDisks | null>;
  /** Leaves an existing run as it is, unless `replaces` is set. */
  readonly write: (id: string, run: RunWithoutDisks, replaces?: boolean) => Promise<void>;
  /** Whether a live tab has the run open for writing. */
  readonly isInUse: (id: string) => Promise<boolean>;
  /** Empties and deletes the store. */
  readonly drop: (id: string) => Promise<void>;
  readonly newId: () => string;
  /** The time at which `newId` returned this ID, in ms since the Unix epoch. Null if the ID contains no time. */
  readonly createdAt?: (id: string) => number | null;
  readonly now: () => number;
}

export interface RunList {
  all(): Promise<readonly StoredRunEntry[]>;
  /** Reads and writes an entry in one transaction, and resolves to what `change` returns. Nothing is written if that is undefined. */
  update(id: string, change: (entry: StoredRunEntry | undefined) => StoredRunEntry | undefined): Promise<StoredRunEntry | undefined>;
  /** Like `update`, for several entries in one transaction. */
  updateAll(
    ids: readonly string[],
    change: (entry: StoredRunEntry | undefined, index: number) => StoredRunEntry | undefined,
  ): Promise<void>;
  remove(id: string): Promise<void>;
}

/** Maximum stored runs of unchanged built-in scenarios, not counting the open run. */
const MAX_RECREATABLE = 8;

export class RunLibrary {
  private readonly platform: RunLibraryBackend;

  constructor(platform: RunLibraryBackend) {
    this.platform = platform;
  }

  /** Lists all runs, most recently used first. */
  async all({ withIncomplete = false } = {}): Promise<readonly StoredRunEntry[]> {
    const listed = await this.listed();
    const found = (await tryOrDefault(this.platform.stores, [])).filter((id) => !listed.some((e) => e.id === id));
    const shown = listed.filter((entry) => withIncomplete || !entry.isIncomplete);
    return [...shown.sort((a, b) => b.used - a.used), ...[...found].sort().reverse().map(unknownRun)];
  }

  /** Lists the IDs of the runs that were created after a time, even if the run list is lost. */
  async idsCreatedAfter(epochMillis: number): Promise<readonly string[]> {
    const runs = await this.all();
    return runs.filter(({ id, begun }) => (begun || (this.platform.createdAt?.(id) ?? 0)) > epochMillis).map(({ id }) => id);
  }

  /** Opens the requested run. Falls back to the most recently used run, and then to a new empty store. */
  async open(requestedId: string | null, options: OpenStoreOptions): Promise<OpenedStore & { readonly id: string }> {
    const all = await this.all();
    const id = (all.find((e) => e.id === requestedId) ?? all[0])?.id ?? this.platform.newId();
    return { ...(await this.platform.open(id, options)), id };
  }

  reserveId(): string {
    return this.platform.newId();
  }

  /** Creates an empty store for a new run. */
  async create(options: OpenStoreOptions, id = this.reserveId()): Promise<OpenedStore & { readonly id: string }> {
    return { ...(await this.platform.open(id, options)), id };
  }

  /** Updates an open run's entry and its last-used time. */
  async note(id: string, facts: Omit<StoredRunEntry, 'id' | 'begun' | 'used'>): Promise<void> {
    const now = this.platform.now();
    await tryOrDefault(
      () => this.platform.list.update(id, (entry) => ({ ...facts, id, begun: entry?.begun ?? now, used: now })),
      undefined,
    );
  }

  async rename(id: string, title: string): Promise<void> {
    await this.platform.list.update(id, (entry) => ({ ...(entry ?? unknownRun(id)), title }));
  }

  /** The entry is deleted first, so that a kill leaves no entry without a run. Another tab may list the run again until its store is gone. */
  async remove(id: string): Promise<void> {
    await tryOrDefault(() => this.platform.list.remove(id), undefined);
    await this.platform.drop(id);
    await this.platform.list.remove(id);
  }

  /** Reads a stored run without opening it. Returns null if the store is empty. Throws if the run is damaged. */
  read(id: string): Promise<RunWithoutDisks | null> {
    return this.platform.read(id);
  }

  isInUse(id: string): Promise<boolean> {
    return this.platform.isInUse(id);
  }

  /** Stores runs under their IDs, and lists them once they are whole. A store that has a run keeps it. Resolves to the errors by ID. */
  async add(runs: readonly { readonly facts: RunFacts; readonly run: RunWithoutDisks }[]): Promise<Map<string, unknown>> {
    const { write, list } = this.platform;
    const entries: StoredRunEntry[] = [];
    for (const { facts, run } of runs) entries.push({ ...facts, ...summaryOf(run), custom: !(await isRecreatable(run)) });
    const ids = entries.map(({ id }) => id);
    const errors = new Map<string, unknown>();
    await list.updateAll(ids, (entry, i) => entry ?? { ...entries[i]!, isIncomplete: true });
    for (const { facts, run } of runs) await write(facts.id, run).catch((error: unknown) => errors.set(facts.id, error));
    await list.updateAll(ids, (entry, i) => (entry === undefined || errors.has(entry.id) ? undefined : entries[i]));
    return errors;
  }

  /** Replaces the content of a run that no tab has open. */
  async replace({ id, used }: RunFacts, run: RunWithoutDisks): Promise<void> {
    await this.platform.write(id, run, true);
    await this.describe(id, run, used);
  }

  /** Creates or updates the entry of a run that is stored with this content. */
  async describe(id: string, run: RunWithoutDisks, used = 0): Promise<void> {
    const begun = this.platform.createdAt?.(id) || this.platform.now();
    await this.platform.list.update(id, (listed = { ...unknownRun(id), begun, used: begun, custom: true }) => {
      const { isIncomplete: _, ...entry } = listed;
      return { ...entry, ...summaryOf(run), used: Math.max(entry.used, used) };
    });
  }

  /** Like `all`, but entries that look evictable are first checked against their stored runs, since a closed tab leaves a stale entry. */
  async reviewed(openElsewhere: string | null = null): Promise<readonly StoredRunEntry[]> {
    const unwritten = new Map<string, StoredRunEntry>();
    for (const entry of await this.listed()) if (!entry.isIncomplete) await this.confirmEvictable(entry, unwritten);
    // Read the list again, because runs may have been added, renamed or deleted during the checks.
    const entries: StoredRunEntry[] = [];
    for (const entry of await this.all()) {
      const reviewed = entry.begun === 0 ? await this.recoverUnlistedRun(entry) : (unwritten.get(entry.id) ?? entry);
      if (reviewed !== null) entries.push(reviewed);
    }
    // The owner of a run updates its entry only when it lists or leaves the run.
    const run = openElsewhere === null ? null : await tryOrDefault(() => this.read(openElsewhere), null);
    return entries.map((entry) => (run !== null && entry.id === openElsewhere ? { ...entry, ...summaryOf(run) } : entry));
  }

  /** Adds the list entry that is missing if the browser was killed while storing a run. Resolves to null if the run was not stored. */
  private recoverUnlistedRun(placeholder: StoredRunEntry): Promise<StoredRunEntry | null> {
    return tryOrDefault(async () => {
      const run = await this.read(placeholder.id);
      if (run === null) return null;
      await this.describe(placeholder.id, run);
      return (await this.listed()).find(({ id }) => id === placeholder.id) ?? placeholder;
    }, placeholder);
  }

  /** Evicts the oldest runs of unchanged built-in scenarios, except those in `keep` and those open in other tabs. Returns their IDs. */
  async tidy(keep: readonly string[]): Promise<readonly string[]> {
    const surplus = (entries: readonly StoredRunEntry[]): readonly StoredRunEntry[] =>
      entries.filter((e) => looksEvictable(e) && !keep.includes(e.id)).slice(MAX_RECREATABLE);
    if (surplus(await this.all()).length === 0) return [];
    const evicted: string[] = [];
    for (const entry of surplus(await this.reviewed()))
      await tryOrDefault(async () => {
        // The run may change while checking whether another tab has it open, so read it again afterwards.
        if ((await this.isInUse(entry.id)) || !(await this.confirmEvictable(entry))) return;
        await this.remove(entry.id);
        evicted.push(entry.id);
      }, undefined);
    return evicted;
  }

  private listed(): Promise<readonly StoredRunEntry[]> {
    return tryOrDefault(() => this.platform.list.all(), []);
  }

  /** Whether the run is an unchanged built-in scenario. Corrects an entry that wrongly says so, or adds the correction to `unwritten`. */
  private async confirmEvictable(entry: StoredRunEntry, unwritten?: Map<string, StoredRunEntry>): Promise<boolean> {
    if (!looksEvictable(entry)) return false;
    const run = await tryOrDefault(() => this.read(entry.id), null);
    if (run !== null && (await isRecreatable(run))) return true;
    const corrected = { ...entry, ...(run && summaryOf(run)), custom: true };
    const correctIfUnchanged = (current?: StoredRunEntry): StoredRunEntry | undefined => (sameJson(current, entry) ? corrected : current);
    const stored = await tryOrDefault(() => this.platform.list.update(entry.id, correctIfUnchanged), null);
    if (stored === null) unwritten?.set(entry.id, corrected);
    // If the entry has changed meanwhile, `run` may be outdated too, so the check is repeated.
    return stored !== null && stored !== undefined && this.confirmEvictable(stored, unwritten);
  }
}

/** False if the built-in scenarios cannot be loaded, so that the run is kept. */
const isRecreatable = (run: RunWithoutDisks): Promise<boolean> => tryOrDefault(() => isUnmodifiedBuiltInRun(run), false);

const looksEvictable = (entry: StoredRunEntry): boolean => !entry.touched && entry.custom !== true;

const summaryOf = (run: RunWithoutDisks): Omit<StoredRunEntry, 'id' | 'begun' | 'used' | 'bytes'> => ({
  ...summarizeContent(run),
  events: run.cut.event,
  at: run.cut.at,
});

/** Placeholder entry for a store that is missing from the run list. */
const unknownRun = (id: string): StoredRunEntry => ({ id, title: '', begun: 0, used: 0, events: 0, at: 0, bytes: 0, touched: true });

// Errors are logged and ignored, because runs can be opened without the list.
const tryOrDefault = <T>(operation: () => Promise<T>, fallback: T): Promise<T> => tryOrWarn('The list of runs', operation, fallback);

/** Returns an in-memory run list, for tests and for browsers without IndexedDB. */
export function makeMemoryRunList(): RunList {
  const entries = new Map<string, StoredRunEntry>();
  return {
    all: () => Promise.resolve([...entries.values()]),
    update: async (id, change) => {
      const entry = change(entries.get(id));
      if (entry !== undefined) entries.set(id, entry);
      return entry;
    },
    async updateAll(ids, change) {
      for (const [index, id] of ids.entries()) await this.update(id, (entry) => change(entry, index));
    },
    remove: async (id) => void entries.delete(id),
  };
}

/** Whether opening a built-in scenario and playing it reproduces exactly this run. */
async function isUnmodifiedBuiltInRun(run: RunWithoutDisks): Promise<boolean> {
  if (summarizeWork(run).touched) return false;
  const [{ hasBuiltInSetup }] = await Promise.all([import('./built-in-setup.ts'), loadProtocols()]);
  return hasBuiltInSetup(withoutPlaybackInputs(run));
}
