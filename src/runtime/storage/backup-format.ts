// File format of the backup journal: append-only lines with checksums. A file starts with a snapshot of the run, then has one line per
// storage transaction that changed inputs or metadata. A torn last line is discarded and cannot corrupt earlier lines.
import * as v from 'valibot';
import { appendAt } from '../../base/index.ts';
import { pickAnnotations, makeRunAnnotations, type RunAnnotations } from '../../core/history/run-annotations.ts';
import type { InputJournalEntry } from '../../core/sim/types.ts';
import { RUN_DATA_LIMITS } from '../../core/trace/value-schemas.ts';
import { annotationsSchema, parseJsonWithSchema, journalEntrySchema } from '../../core/trace/schema.ts';
import { NO_COMMITS, type StorageCommit, type StorageCommitPoint, type StorageCommitCounts, type StoredRun } from './run-database.ts';
import { storageChecksum } from './row-codec.ts';
import {
  branchesSchema,
  commitPointSchema,
  commitCountsSchema,
  storageSessionIdSchema,
  toStoredHeader,
  storedHeaderSchema,
  type StoredHeader,
} from './store-layout.ts';
import type { RunBranch } from '../../core/history/run.ts';

/** The contents of the backup journal: the whole run except its disks, which replay can rebuild. Mutable; do not share. */
export interface BackupJournalContents {
  readonly head: StoredHeader;
  branches: readonly RunBranch[];
  about: RunAnnotations;
  readonly journal: Map<number, InputJournalEntry[]>;
  /** Storage commit counts and commit point recorded by the last line of the backup journal. */
  progress: StorageCommitCounts;
  cut: StorageCommitPoint;
}

/** The changes of one storage transaction, stored as one line of the backup journal. */
export type BackupJournalChange = Pick<StorageCommit, 'journal' | 'branches' | 'cut' | 'about'> & {
  readonly drop: NonNullable<StorageCommit['dropJournal']>;
  readonly progress: StorageCommitCounts;
};

const branchId = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const generationSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
const baseSchema = v.strictObject({
  generation: generationSchema,
  head: storedHeaderSchema,
  branches: branchesSchema,
  about: v.exactOptional(annotationsSchema),
});
const entriesSchema = v.strictObject({
  branch: branchId,
  entries: v.pipe(v.array(journalEntrySchema), v.maxLength(RUN_DATA_LIMITS.inputs)),
});
const readySchema = v.strictObject({ ready: v.literal(true), progress: commitCountsSchema, cut: commitPointSchema });
const changeSchema: v.GenericSchema<unknown, BackupJournalChange> = v.strictObject({
  drop: v.array(v.strictObject({ branch: branchId, from: v.pipe(v.number(), v.safeInteger()) })),
  journal: v.array(v.strictObject({ branch: branchId, entry: journalEntrySchema })),
  branches: v.union([v.pipe(v.array(v.never()), v.length(0)), branchesSchema]) as v.GenericSchema<unknown, RunBranch[]>,
  cut: commitPointSchema,
  progress: commitCountsSchema,
  about: v.exactOptional(annotationsSchema),
});
const bodySchema = v.union([changeSchema, entriesSchema, readySchema]);

/** Maximum journal entries per line of a base snapshot. */
const ENTRIES_PER_LINE = 500;

/** The checksum covers the line's position, so a line from another file or offset fails validation. */
const encodeLine = (position: string, value: unknown): string => {
  const text = JSON.stringify(value);
  return `${storageChecksum(position, text)} ${text}\n`;
};
const positionKey = (generation: number, n: number): string => (n === 0 ? 'second' : `second ${generation} ${n}`);

/** Serializes a base snapshot. Returns its text and line count. */
export function encodeBackupSnapshot(generation: number, copy: BackupJournalContents): { readonly text: string; readonly lines: number } {
  const values: unknown[] = [{ generation, head: copy.head, branches: copy.branches, about: copy.about }];
  for (const [branch, entries] of copy.journal)
    for (let i = 0; i < entries.length; i += ENTRIES_PER_LINE) values.push({ branch, entries: entries.slice(i, i + ENTRIES_PER_LINE) });
  values.push({ ready: true, progress: copy.progress, cut: copy.cut });
  return { text: values.map((value, n) => encodeLine(positionKey(generation, n), value)).join(''), lines: values.length };
}

export const encodeBackupChange = (generation: number, n: number, change: BackupJournalChange): string =>
  encodeLine(positionKey(generation, n), change);

export const toBackupContents = (run: StoredRun, progress: StorageCommitCounts): BackupJournalContents => ({
  head: toStoredHeader(run),
  branches: run.branches,
  about: pickAnnotations(run),
  journal: new Map([...run.journal].map(([branch, entries]) => [branch, [...entries]])),
  progress,
  cut: run.cut,
});

export function applyBackupChange(copy: BackupJournalContents, change: BackupJournalChange): void {
  for (const { branch, from } of change.drop)
    copy.journal.set(
      branch,
      (copy.journal.get(branch) ?? []).filter((e) => e.event < from),
    );
  if (change.branches.length > 0) {
    copy.branches = change.branches;
    for (const branch of copy.journal.keys()) if (!change.branches.some((b) => b.id === branch)) copy.journal.delete(branch);
  }
  for (const { branch, entry } of change.journal) appendAt(copy.journal, branch, entry);
  if (change.about !== undefined) copy.about = change.about;
  copy.progress = change.progress;
  copy.cut = change.cut;
}

export interface ParsedBackupFile {
  readonly generation: number;
  readonly copy: BackupJournalContents;
  /** Number of valid lines in the backup journal file. */
  readonly lines: number;
  /** Message set if a corrupt line precedes valid lines, which are then ignored. Otherwise null. */
  readonly damage: string | null;
}

/** Parses a backup journal file. Returns null if it has no complete base snapshot. */
export function parseBackupFile(text: string): ParsedBackupFile | null {
  const lines = text.split('\n');
  const base = readLine(lines[0] ?? '', 'second', baseSchema);
  if (base === null) return null;
  const { generation, head, branches, about = makeRunAnnotations(head.title) } = base;
  const copy: BackupJournalContents = {
    head,
    branches,
    about,
    journal: new Map(),
    progress: NO_COMMITS,
    cut: { branch: 0, event: 0, at: 0 },
  };
  let ready = false;
  let n = 1;
  for (; n < lines.length; n++) {
    const body = readLine(lines[n]!, positionKey(generation, n), bodySchema);
    if (body === null) break;
    if ('entries' in body) copy.journal.set(body.branch, [...(copy.journal.get(body.branch) ?? []), ...body.entries]);
    else if ('ready' in body) {
      ready = true;
      copy.progress = body.progress;
      copy.cut = body.cut;
    } else applyBackupChange(copy, body);
  }
  if (!ready) return null;
  return { generation, copy, lines: n, damage: damageAfter(lines, n, generation) };
}

// A bad last line is a torn append. A bad line followed by valid lines is corruption.
function damageAfter(lines: readonly string[], n: number, generation: number): string | null {
  for (let later = n + 1; later < lines.length; later++)
    if (hasValidChecksum(lines[later]!, positionKey(generation, later)))
      return `Line ${n + 1} of the backup journal has a wrong checksum, so the later lines cannot be used.`;
  return null;
}

const hasValidChecksum = (rawLine: string, position: string): boolean =>
  rawLine.length > 15 && rawLine.slice(0, 14) === storageChecksum(position, rawLine.slice(15));

function readLine<T>(rawLine: string, position: string, schema: v.GenericSchema<unknown, T>): T | null {
  if (!hasValidChecksum(rawLine, position)) return null;
  const checked = parseJsonWithSchema(schema, 'line', rawLine.slice(15));
  return checked.ok ? checked.value : null;
}

const commitRecordSchema = v.strictObject({ session: storageSessionIdSchema, progress: commitCountsSchema, cut: commitPointSchema });
/** Records the last acknowledged storage transaction. Written to two file slots alternately, so one copy is always intact. */
export type CommitRecord = v.InferOutput<typeof commitRecordSchema>;

export const COMMIT_RECORD_BYTES = 256;

export const encodeCommitRecord = (record: CommitRecord): string => encodeLine('mark', record).padEnd(COMMIT_RECORD_BYTES - 1) + '\n';

/** Returns the newest valid record of an acknowledged storage transaction, or null if no file slot is valid. */
export function readLatestCommitRecord(slots: readonly string[]): CommitRecord | null {
  let best: CommitRecord | null = null;
  for (const slot of slots) {
    const record = readLine(slot.split('\n')[0] ?? '', 'mark', commitRecordSchema);
    if (record !== null && (best === null || isLater(record, best))) best = record;
  }
  return best;
}

const isLater = (a: CommitRecord, b: CommitRecord): boolean =>
  a.session > b.session || (a.session === b.session && a.progress.commits > b.progress.commits);
