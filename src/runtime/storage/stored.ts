// Storage layout of a run: four metadata records (header, branches, about, cut), one row per journal entry and one row per disk record.
// Each has a checksum, and the counts in the `cut` record reveal missing rows.
import * as v from 'valibot';
import { aboutOf, onlyTitle, type About } from '../../core/history/about.ts';
import type { Result } from '../../base/result.ts';
import type { DiskRow, JournalEntry, RunHeader } from '../../core/sim/inputs.ts';
import {
  aboutSchema,
  branchSchema,
  checkJson,
  earlierHeaderSchema,
  eventSchema,
  headerSchema,
  journalEntrySchema,
  LIMITS,
  microsSchema,
  titleSchema,
} from '../../core/trace/schema.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import type { Cut, Loaded, Progress, StoredBranch, StoredRow, StoredRun } from './durable.ts';
import { readRow, sumOf } from './rows.ts';

/** A checksummed record in the meta table. */
export interface StoredText {
  readonly key: 'header' | 'branches' | 'about' | 'cut';
  readonly text: string;
  readonly sum: string;
}

export interface StoredEntry {
  readonly branch: number;
  /** Zero-based index in the branch's journal. */
  readonly n: number;
  readonly text: string;
  readonly sum: string;
}

/** Storage format version. Increment it when the layout changes; other versions are rejected. */
const LAYOUT = 1;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(LIMITS.events));
export const sessionSchema = v.pipe(v.string(), v.regex(/^\d{8}-[0-9a-f]{16}$/));
export const branchesSchema: v.GenericSchema<unknown, StoredBranch[]> = v.pipe(
  v.array(branchSchema),
  v.minLength(1),
  v.maxLength(LIMITS.branches),
);
export const cutSchema: v.GenericSchema<unknown, Cut> = v.strictObject({ branch: count, event: eventSchema, at: microsSchema });
export const progressSchema: v.GenericSchema<unknown, Progress> = v.strictObject({ commits: count, changes: count });

export interface StoredHeader {
  readonly layout: number;
  /** Version of the engine that executed the run. */
  readonly engine: number;
  readonly session: string;
  /** The run's title when it was created. */
  readonly title: string;
  readonly header: RunHeader;
  /** See `StoredRun.needsReplay`. */
  readonly needsReplay?: true;
}
const storedWith = (header: typeof headerSchema): v.GenericSchema<unknown, StoredHeader> =>
  v.strictObject({
    layout: v.literal(LAYOUT),
    engine: count,
    session: sessionSchema,
    title: titleSchema,
    header,
    needsReplay: v.exactOptional(v.literal(true)),
  });
const [ofToday, ofEarlier] = [storedWith(headerSchema), storedWith(earlierHeaderSchema)];
const isEarlier = (found: unknown): boolean =>
  typeof found === 'object' && found !== null && 'engine' in found && Number(found.engine) < ENGINE_VERSION;
export const storedHeaderSchema: v.GenericSchema<unknown, StoredHeader> = v.lazy((found) => (isEarlier(found) ? ofEarlier : ofToday));

interface StoredCut {
  readonly cut: Cut;
  readonly progress: Progress;
  /** Row count and last LSN per node, indexed by node ID - 1. */
  readonly nodes: readonly { readonly count: number; readonly last: number }[];
  /** Number of entries in each branch's own journal. */
  readonly journal: readonly { readonly branch: number; readonly count: number }[];
  /** Checksum of the run metadata. Absent in older stores, which have only a title. */
  readonly about?: string;
}
const storedCutSchema: v.GenericSchema<unknown, StoredCut> = v.strictObject({
  cut: cutSchema,
  progress: progressSchema,
  nodes: v.pipe(v.array(v.strictObject({ count, last: count })), v.maxLength(LIMITS.nodes)),
  journal: v.pipe(v.array(v.strictObject({ branch: count, count })), v.maxLength(LIMITS.branches)),
  about: v.exactOptional(v.pipe(v.string(), v.maxLength(14))),
});

const stored = (key: StoredText['key'], value: unknown): StoredText => {
  const text = JSON.stringify(value);
  return { key, text, sum: sumOf(key, text) };
};

export const storedHeader = (run: Pick<StoredRun, 'session' | 'title' | 'header' | 'engine'>): StoredHeader => ({
  layout: LAYOUT,
  engine: run.engine ?? ENGINE_VERSION,
  session: run.session,
  title: run.title,
  header: run.header,
});
export const headerText = (run: StoredRun): StoredText => stored('header', { ...storedHeader(run), needsReplay: run.needsReplay });
export const aboutText = (about: About): StoredText => stored('about', aboutOf(about));
export const branchesText = (branches: readonly StoredBranch[]): StoredText => stored('branches', branches);
export const cutText = (
  cut: Cut,
  progress: Progress,
  nodes: StoredCut['nodes'],
  journal: ReadonlyMap<number, number>,
  about: string | null,
): StoredText =>
  stored('cut', {
    cut,
    progress,
    nodes,
    journal: [...journal].map(([branch, n]) => ({ branch, count: n })),
    ...(about === null ? {} : { about }),
  });

export function storeEntry(branch: number, n: number, entry: JournalEntry): StoredEntry {
  const text = JSON.stringify(entry);
  return { branch, n, text, sum: sumOf(`journal ${branch} ${n}`, text) };
}

/** Reassembles a run from its stored records and reports any damage. Disk rows are added in pages. */
export class Assembly {
  private readonly damage: string[] = [];
  private readonly damaged = new Set<number>();
  private readonly disks: DiskRow[][] = [];
  private readonly last: number[] = [];
  private journalWhole = true;
  private aboutWhole = true;
  private readonly texts: readonly StoredText[];
  private readonly entries: readonly StoredEntry[];

  constructor(texts: readonly StoredText[], entries: readonly StoredEntry[]) {
    this.texts = texts;
    this.entries = entries;
  }

  /** Adds one page of rows. Rows must be ordered by node and LSN across all pages. */
  addRows(rows: readonly StoredRow[]): void {
    for (const row of rows) {
      const { node, lsn, after } = row;
      if (!isNode(node)) {
        this.say(`There are records of a node ${String(node)}, which no cluster has.`);
        continue;
      }
      while (this.disks.length <= node) this.disks.push([]);
      const before = this.last[node] ?? 0;
      const read = readRow(row);
      if (read.why !== null) this.damageNode(node, read.why);
      else if (after !== before)
        this.damageNode(node, `n${node + 1}’s record ${lsn} follows record ${before || 'none'}; it should follow ${after || 'none'}.`);
      this.disks[node]!.push(read.row);
      this.last[node] = lsn;
    }
  }

  /** Returns the assembled run, or null if the store is empty. */
  finish(): Loaded | { readonly unreadable: string } | null {
    if (this.texts.length === 0 && this.entries.length === 0 && this.disks.length === 0) return null;
    const header = this.read('header', storedHeaderSchema, 'The stored header');
    if (!header.ok) return { unreadable: header.error };
    const cut = this.read('cut', storedCutSchema, 'The stored cut');
    if (!cut.ok) return { unreadable: cut.error };
    const branches = this.read('branches', branchesSchema, 'The stored list of branches');
    if (!branches.ok) return { unreadable: branches.error };
    const disks = Math.max(header.value.header.config.nodes, cut.value.nodes.length);
    for (let node = 0; node < disks; node++) this.countRows(node, cut.value.nodes[node]);
    const { session, title } = header.value;
    const about = this.readAbout(cut.value.about ?? null) ?? onlyTitle(title);
    const journal = this.readJournal(cut.value, branches.value);
    const run: StoredRun = {
      session,
      engine: header.value.engine,
      ...about,
      header: header.value.header,
      branches: tipsReach(branches.value, cut.value.cut),
      journal,
      cut: cut.value.cut,
      disks: this.disks.slice(0, disks),
      damage: this.damage,
      ...(header.value.needsReplay === true ? { needsReplay: true } : {}),
    };
    if (!branches.value.some((b) => b.id === run.cut.branch))
      this.damageJournal(`The stored cut is on branch ${run.cut.branch}, which is not stored.`);
    return {
      run,
      progress: cut.value.progress,
      journalWhole: this.journalWhole,
      aboutWhole: this.aboutWhole,
      damagedNodes: [...this.damaged].sort(),
    };
  }

  private read<T>(key: StoredText['key'], schema: v.GenericSchema<unknown, T>, what: string): Result<T> {
    const found = this.texts.find((t) => t.key === key);
    if (found === undefined) return { ok: false, error: `${what} is missing.` };
    if (found.sum !== sumOf(key, String(found.text))) return { ok: false, error: `${what} does not fit its checksum.` };
    return checkJson(schema, what, found.text);
  }

  /** Returns null if the metadata is absent or unreadable. */
  private readAbout(sum: string | null): About | null {
    if (sum === null) return null;
    const what = 'What was written about the run';
    const read = this.read('about', aboutSchema, what);
    if (read.ok && this.texts.find((t) => t.key === 'about')!.sum === sum) return read.value;
    this.aboutWhole = false;
    this.say(read.ok ? `${what} is of another moment than the rest.` : read.error);
    return null;
  }

  private countRows(node: number, expected: StoredCut['nodes'][number] | undefined): void {
    while (this.disks.length <= node) this.disks.push([]);
    const found = this.disks[node]!.length;
    const wanted = expected ?? { count: 0, last: 0 };
    if (found !== wanted.count) this.damageNode(node, `n${node + 1} has ${found} of its ${wanted.count} records.`);
    else if ((this.last[node] ?? 0) !== wanted.last) this.damageNode(node, `n${node + 1}’s last record is not record ${wanted.last}.`);
  }

  private readJournal(cut: StoredCut, branches: readonly StoredBranch[]): Map<number, readonly JournalEntry[]> {
    const journal = new Map<number, JournalEntry[]>(branches.map((b) => [b.id, []]));
    for (const entry of this.entries) {
      const own = journal.get(entry.branch);
      if (own === undefined || entry.n !== own.length) {
        this.damageJournal(`The journal of branch ${entry.branch} has an entry ${entry.n + 1} that does not follow the one before it.`);
        continue;
      }
      const read = readEntry(entry);
      if (read.ok) own.push(read.value);
      else this.damageJournal(read.error);
    }
    for (const { branch, count: wanted } of cut.journal) {
      const found = journal.get(branch)?.length ?? 0;
      if (found !== wanted) this.damageJournal(`The journal of branch ${branch} has ${found} of its ${wanted} entries.`);
    }
    return journal;
  }

  private damageNode(node: number, why: string): void {
    this.damaged.add(node);
    this.say(why);
  }

  private damageJournal(why: string): void {
    this.journalWhole = false;
    this.say(why);
  }

  // Caps the number of messages, since a long list does not help the user.
  private say(why: string): void {
    if (this.damage.length < MAX_SENTENCES) this.damage.push(why);
    else if (this.damage.length === MAX_SENTENCES) this.damage.push('More is damaged than is listed here.');
  }
}

const MAX_SENTENCES = 20;

/** Whether the value is a valid zero-based node index. */
export const isNode = (node: unknown): node is number => Number.isInteger(node) && (node as number) >= 0 && (node as number) < LIMITS.nodes;

function readEntry(entry: StoredEntry): Result<JournalEntry> {
  const what = `Entry ${entry.n + 1} of the journal of branch ${entry.branch}`;
  if (entry.sum !== sumOf(`journal ${entry.branch} ${entry.n}`, String(entry.text)))
    return { ok: false, error: `${what} does not fit its checksum.` };
  return checkJson(journalEntrySchema, what, entry.text);
}

/** Advances the tip of the committed branch to at least the commit point. */
export const tipsReach = (branches: readonly StoredBranch[], cut: Cut): StoredBranch[] =>
  branches.map((b) => (b.id === cut.branch && b.tip < cut.event ? { ...b, tip: cut.event } : b));
