// Storage layout of a run: four records (header, branches, metadata, stored position), one row per input and one per disk record. Each has
// a checksum, and counts kept with the stored position reveal missing rows.
import * as v from 'valibot';
import { makeRunAnnotations, type RunAnnotations } from '../../core/history/run-annotations.ts';
import { errorResult, spellNode, type Result } from '../../base/index.ts';
import { defaultConfigOf, toStoredConfig, type DiskRow, type InputJournalEntry, type RunHeader } from '../../core/sim/index.ts';
import { eventNumberSchema, RUN_DATA_LIMITS, microsSchema } from '../../core/trace/value-schemas.ts';
import {
  annotationsSchema,
  branchSchema,
  journalEntrySchema,
  parseJsonWithSchema,
  runHeaderSchema,
  titleSchema,
  storedStoryIdSchema,
} from '../../core/trace/schema.ts';
import type { StorageCommitPoint, RunLoadResult, StorageCommitCounts, StoredRow, StoredRun } from './run-database.ts';
import { decodeStoredRow, storageChecksum } from './row-codec.ts';
import type { RunBranch } from '../../core/history/run.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { withoutStory } from '../../core/sim/story-id.ts';
import { toStoredStoryField, withStoredStory } from '../../core/trace/story-start.ts';

export interface StoredMetaRecord {
  readonly key: 'header' | 'branches' | 'about' | 'cut';
  readonly text: string;
  readonly sum: string;
}

export interface StoredJournalEntry {
  readonly branch: number;
  /** Zero-based index in the branch's journal. */
  readonly n: number;
  readonly text: string;
  readonly sum: string;
}

/** Storage format version. Increment it when the layout changes; other versions are rejected. */
const LAYOUT_VERSION = 1;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(RUN_DATA_LIMITS.events));
export const storageSessionIdSchema = v.pipe(v.string(), v.regex(/^\d{8}-[0-9a-f]{16}$/));
export const branchesSchema: v.GenericSchema<unknown, RunBranch[]> = v.pipe(
  v.array(branchSchema),
  v.minLength(1),
  v.maxLength(RUN_DATA_LIMITS.branches),
);
export const commitPointSchema: v.GenericSchema<unknown, StorageCommitPoint> = v.strictObject({
  branch: count,
  event: eventNumberSchema,
  at: microsSchema,
});
export const commitCountsSchema: v.GenericSchema<unknown, StorageCommitCounts> = v.strictObject({ commits: count, changes: count });

export const storedHeaderSchema = v.strictObject({
  layout: v.literal(LAYOUT_VERSION),
  /** Version of the engine that executed the run. */
  engine: count,
  session: storageSessionIdSchema,
  /** The run's title when it was created. */
  title: titleSchema,
  header: runHeaderSchema,
  storyId: v.exactOptional(storedStoryIdSchema),
  /** See `StoredRun.needsReplay`. */
  needsReplay: v.exactOptional(v.literal(true)),
});
export type StoredHeader = v.InferOutput<typeof storedHeaderSchema>;

const storedCutSchema = v.strictObject({
  cut: commitPointSchema,
  progress: commitCountsSchema,
  /** Row count and last LSN per node, indexed by node ID - 1. */
  nodes: v.pipe(v.array(v.strictObject({ count, last: count })), v.maxLength(RUN_DATA_LIMITS.nodes)),
  /** Number of entries in each branch's own journal. */
  journal: v.pipe(v.array(v.strictObject({ branch: count, count })), v.maxLength(RUN_DATA_LIMITS.branches)),
  /** Checksum of the run metadata. Absent in older stores, which have only a title. */
  about: v.exactOptional(v.pipe(v.string(), v.maxLength(14))),
});
export type StoredCut = v.InferOutput<typeof storedCutSchema>;

export const encodeMetaRecord = (key: StoredMetaRecord['key'], value: unknown): StoredMetaRecord => {
  const text = JSON.stringify(value);
  return { key, text, sum: storageChecksum(key, text) };
};

export const toStoredHeader = (run: Pick<StoredRun, 'session' | 'title' | 'header'>): StoredHeader => ({
  layout: LAYOUT_VERSION,
  engine: run.header.config.engine,
  session: run.session,
  title: run.title,
  header: {
    ...withoutStory(run.header),
    config: toStoredConfig(run.header.config),
    ...(run.header.subject && { subject: run.header.subject }),
  },
  ...toStoredStoryField(run),
});

/** Adds the engine version and the settings that the run predates. */
const completeHeader = ({ engine, header }: StoredHeader): RunHeader => ({
  ...header,
  config: { ...defaultConfigOf(engine), ...header.config },
});

/** The story of an older store follows from the title in its header, which renaming the run does not change. */
export const toRunHeader = ({
  head,
  branches,
  journal,
}: { readonly head: StoredHeader } & Pick<StoredRun, 'branches' | 'journal'>): RunHeader =>
  withStoredStory({ title: head.title, header: completeHeader(head), branches, journal }, head.storyId);

export function encodeStoredEntry(branch: number, n: number, entry: InputJournalEntry): StoredJournalEntry {
  const text = JSON.stringify(entry);
  return { branch, n, text, sum: storageChecksum(`journal ${branch} ${n}`, text) };
}

/** Reassembles a run from its stored records and reports any damage. Disk rows are added in pages. */
export class StoredRunAssembler {
  private readonly damage: string[] = [];
  private readonly damaged = new Set<number>();
  readonly disks: DiskRow[][] = [];
  private journalWhole = true;
  private aboutWhole = true;
  readonly texts: readonly StoredMetaRecord[];
  private readonly entries: readonly StoredJournalEntry[];

  constructor(texts: readonly StoredMetaRecord[], entries: readonly StoredJournalEntry[]) {
    this.texts = texts;
    this.entries = entries;
  }

  /** Adds one page of rows. Rows must be ordered by node and LSN across all pages. */
  addRows(rows: readonly StoredRow[]): void {
    for (const row of rows) {
      const { node, lsn, after } = row;
      if (!isNodeIndex(node)) {
        this.reportDamage(`There are records for an unknown node, ${String(node)}.`);
        continue;
      }
      while (this.disks.length <= node) this.disks.push([]);
      const before = this.disks[node]!.at(-1)?.lsn ?? 0;
      const read = decodeStoredRow(row);
      if (read.why !== null) this.damageNode(node, read.why);
      else if (after !== before)
        this.damageNode(
          node,
          `${spellNode(node + 1)}’s record ${lsn} follows record ${before || 'none'}; it should follow ${after || 'none'}.`,
        );
      this.disks[node]!.push(read.row);
    }
  }

  /** Returns the assembled run, or null if the store is empty. */
  finish(): RunLoadResult {
    if (this.texts.length === 0 && this.entries.length === 0 && this.disks.length === 0) return null;
    const header = this.read('header', storedHeaderSchema, 'The stored header');
    if (!header.ok) return { unreadable: header.error };
    const cut = this.read('cut', storedCutSchema, 'The stored position');
    if (!cut.ok) return { unreadable: cut.error };
    const branches = this.read('branches', branchesSchema, 'The stored list of branches');
    if (!branches.ok) return { unreadable: branches.error };
    const disks = Math.max(initialNodeCount(completeHeader(header.value).config), cut.value.nodes.length);
    for (let node = 0; node < disks; node++) this.countRows(node, cut.value.nodes[node]);
    const { session, title } = header.value;
    const annotations = this.readAbout(cut.value.about ?? null) ?? makeRunAnnotations(title);
    const journal = this.readJournal(cut.value, branches.value);
    const run: StoredRun = {
      session,
      ...annotations,
      header: toRunHeader({ head: header.value, branches: branches.value, journal }),
      branches: extendBranchToCommitPoint(branches.value, cut.value.cut),
      journal,
      cut: cut.value.cut,
      disks: this.disks.slice(0, disks),
      damage: this.damage,
      ...(header.value.needsReplay === true ? { needsReplay: true } : {}),
    };
    if (!branches.value.some((b) => b.id === run.cut.branch))
      this.damageJournal(`The stored position is on branch ${run.cut.branch}, which is not stored.`);
    return {
      run,
      progress: cut.value.progress,
      journalWhole: this.journalWhole,
      aboutWhole: this.aboutWhole,
      damagedNodes: [...this.damaged].sort(),
    };
  }

  private read<T>(key: StoredMetaRecord['key'], schema: v.GenericSchema<unknown, T>, label: string): Result<T> {
    const found = this.texts.find((t) => t.key === key);
    if (found === undefined) return errorResult(`${label} is missing.`);
    if (found.sum !== storageChecksum(key, String(found.text))) return errorResult(`${label} has a wrong checksum.`);
    return parseJsonWithSchema(schema, label, found.text);
  }

  private readAbout(sum: string | null): RunAnnotations | null {
    if (sum === null) return null;
    const label = 'The run’s metadata';
    const read = this.read('about', annotationsSchema, label);
    if (read.ok && this.texts.find((t) => t.key === 'about')!.sum === sum) return read.value;
    this.aboutWhole = false;
    this.reportDamage(read.ok ? `${label} is out of sync with the rest of the run.` : read.error);
    return null;
  }

  private countRows(node: number, required = { count: 0, last: 0 }): void {
    const rows = (this.disks[node] ??= []);
    if (rows.length !== required.count)
      this.damageNode(node, `${spellNode(node + 1)} has ${rows.length} of its ${required.count} records.`);
    else if ((rows.at(-1)?.lsn ?? 0) !== required.last)
      this.damageNode(node, `${spellNode(node + 1)}’s last record is not record ${required.last}.`);
  }

  private readJournal(cut: StoredCut, branches: readonly RunBranch[]): Map<number, readonly InputJournalEntry[]> {
    const journal = new Map<number, InputJournalEntry[]>(branches.map((b) => [b.id, []]));
    for (const entry of this.entries) {
      const branchEntries = journal.get(entry.branch);
      if (branchEntries === undefined || entry.n !== branchEntries.length) {
        this.damageJournal(`Entry ${entry.n + 1} of the journal of branch ${entry.branch} is out of sequence.`);
        continue;
      }
      const read = readEntry(entry);
      if (read.ok) branchEntries.push(read.value);
      else this.damageJournal(read.error);
    }
    for (const { branch, count: required } of cut.journal) {
      const found = journal.get(branch)?.length ?? 0;
      if (found !== required) this.damageJournal(`The journal of branch ${branch} has ${found} of its ${required} entries.`);
    }
    return journal;
  }

  private damageNode(node: number, why: string): void {
    this.damaged.add(node);
    this.reportDamage(why);
  }

  private damageJournal(why: string): void {
    this.journalWhole = false;
    this.reportDamage(why);
  }

  // Caps the number of messages, since a long list does not help the user.
  private reportDamage(why: string): void {
    if (this.damage.length < MAX_DAMAGE_MESSAGES) this.damage.push(why);
    else if (this.damage.length === MAX_DAMAGE_MESSAGES) this.damage.push('Further damage is not listed.');
  }
}

const MAX_DAMAGE_MESSAGES = 20;

/** Whether the value is a valid zero-based node index. */
const isNodeIndex = (node: unknown): node is number =>
  Number.isInteger(node) && (node as number) >= 0 && (node as number) < RUN_DATA_LIMITS.nodes;

function readEntry(entry: StoredJournalEntry): Result<InputJournalEntry> {
  const label = `Entry ${entry.n + 1} of the journal of branch ${entry.branch}`;
  if (entry.sum !== storageChecksum(`journal ${entry.branch} ${entry.n}`, String(entry.text)))
    return errorResult(`${label} has a wrong checksum.`);
  return parseJsonWithSchema(journalEntrySchema, label, entry.text);
}

/** Advances the tip of the branch that `cut` names to at least `cut.event`, the last stored position in the run. */
export const extendBranchToCommitPoint = (branches: readonly RunBranch[], cut: StorageCommitPoint): RunBranch[] =>
  branches.map((b) => (b.id === cut.branch && b.tip < cut.event ? { ...b, tip: cut.event } : b));
