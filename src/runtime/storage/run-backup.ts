// Exports stored runs as JSON records, and stores such records. Nothing is executed, so this works for runs of every engine.
import * as v from 'valibot';
import { errorMessageOf, jsonChecksum, sameJson } from '../../base/index.ts';
import { fingerprintOf } from '../../core/documents/work.ts';
import { formatRunTitle, pickAnnotations } from '../../core/history/run-annotations.ts';
import { annotationsSchema, validateWithSchema, journalEntrySchema } from '../../core/trace/schema.ts';
import { toStorageFailure } from './failure.ts';
import type { RunFacts, RunLibrary, StoredRunEntry } from './library.ts';
import type { RunWithoutDisks } from './run-content.ts';
import { branchesSchema, commitPointSchema, toRunHeader, toStoredHeader, storedHeaderSchema } from './store-layout.ts';
import { KNOWN_ENGINES } from '../../core/sim/engines.ts';

const MAX_DATE = 8.64e15;
const amount = v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_DATE));

const recordSchema = v.pipe(
  v.object({
    id: v.string(),
    begun: amount,
    used: amount,
    bytes: amount,
    head: storedHeaderSchema,
    about: annotationsSchema,
    branches: branchesSchema,
    /** One input journal per branch, in the order of `branches`. */
    journals: v.array(v.array(journalEntrySchema)),
    cut: commitPointSchema,
  }),
  v.check(
    ({ branches, journals, cut }) => branches.length === journals.length && branches.some((b) => b.id === cut.branch),
    'its branches and journals do not match',
  ),
);
type RunRecord = v.InferOutput<typeof recordSchema>;

export interface LibraryRun {
  readonly facts: RunFacts;
  readonly run: RunWithoutDisks;
}

export interface ExportedRuns {
  readonly records: readonly unknown[];
  /** The IDs of the records. */
  readonly ids: readonly string[];
  /** One message for each run that could not be exported. */
  readonly problems: readonly string[];
}

export interface RunWrite extends LibraryRun {
  /** The `contentChecksumOf` the stored run that is replaced, or null for a new run. */
  readonly replaces: string | null;
}

export interface FailedWrite {
  readonly id: string;
  readonly problem: string;
  readonly isDiskFull: boolean;
}

/** Exports all runs, or only the run with the given ID. */
export async function exportRuns(library: RunLibrary, onlyId: string | null = null): Promise<ExportedRuns> {
  const records: RunRecord[] = [];
  const problems: string[] = [];
  for (const entry of await library.all()) {
    if (onlyId !== null && entry.id !== onlyId) continue;
    try {
      const run = await library.read(entry.id);
      if (run !== null) records.push(toRecord(entry, run));
      else if (entry.title !== '') problems.push(`“${entry.title}”: The run is not in the browser’s storage.`);
    } catch (error) {
      problems.push(`“${formatRunTitle(entry.title)}”: ${errorMessageOf(error)}`);
    }
  }
  return { records, ids: records.map(({ id }) => id), problems };
}

const isOutdated = ({ isIncomplete, title, work }: StoredRunEntry, run: RunWithoutDisks): boolean =>
  isIncomplete === true || title !== run.title || (work !== undefined && !sameJson(work, fingerprintOf(run)));

/** Lists the stored runs by ID, with null for a damaged one. Corrects the entries that an interrupted write has left in the list of runs. */
export async function readAndRepairRuns(library: RunLibrary): Promise<Map<string, LibraryRun | null>> {
  const runs = new Map<string, LibraryRun | null>();
  for (const entry of await library.all({ withIncomplete: true })) {
    const run = await library.read(entry.id).catch(() => undefined);
    if (run === null) continue;
    runs.set(entry.id, run === undefined ? null : { facts: entry, run });
    if (run !== undefined && isOutdated(entry, run)) await library.describe(entry.id, run);
  }
  return runs;
}

export const contentChecksumOf = (run: RunWithoutDisks): string =>
  jsonChecksum([run.session, run.cut.branch, pickAnnotations(run), run.branches.map((each) => [each, run.journal.get(each.id) ?? []])]);

/** Writes each run in one transaction. A run that a tab has open, or that has changed since the write was planned, stays as it is. */
export async function writeRuns(library: RunLibrary, writes: readonly RunWrite[]): Promise<readonly FailedWrite[]> {
  const failures = await library.add(writes.filter(({ replaces }) => replaces === null));
  for (const { facts, run, replaces } of writes) {
    if (replaces === null) continue;
    try {
      if (await library.isInUse(facts.id)) throw new Error('Another tab has it open. Close that tab, and try again.');
      const stored = await library.read(facts.id);
      if (stored === null || contentChecksumOf(stored) !== replaces) throw new Error('It has just been changed. Try again.');
      await library.replace(facts, run);
    } catch (error) {
      failures.set(facts.id, error);
    }
  }
  return writes
    .filter(({ facts }) => failures.has(facts.id))
    .map(({ facts: { id }, run }) => ({
      id,
      problem: `“${formatRunTitle(run.title)}”: ${describeError(failures.get(id))}`,
      isDiskFull: toStorageFailure(failures.get(id)).reason === 'quota',
    }));
}

const describeError = (error: unknown): string => errorMessageOf(error instanceof DOMException ? toStorageFailure(error) : error);

/** @throws an error with a message for the user that names the run. `index` is the position of the record in its file. */
export function parseRunRecord(found: unknown, index: number): LibraryRun {
  const fail = (why: string): never => {
    throw new Error(`${v.is(v.object({ about: annotationsSchema }), found) ? `“${found.about.title}”` : `Run ${index + 1}`}: ${why}`);
  };
  if (v.is(v.object({ head: v.object({ engine: v.number() }) }), found) && !KNOWN_ENGINES.includes(found.head.engine))
    return fail('The run needs a newer version of Synod.');
  const record = validateWithSchema(recordSchema, 'The run', found);
  if (!record.ok) return fail(record.error);
  const { id, begun, used, bytes } = record.value;
  return { facts: { id, begun, used, bytes }, run: toContent(record.value) };
}

function toRecord({ id, begun, used, bytes }: RunFacts, run: RunWithoutDisks): RunRecord {
  const journals = run.branches.map((branch) => [...(run.journal.get(branch.id) ?? [])]);
  const annotations = { ...pickAnnotations(run), bookmarks: [...run.bookmarks] } as RunRecord['about'];
  return { id, begun, used, bytes, head: toStoredHeader(run), about: annotations, branches: [...run.branches], journals, cut: run.cut };
}

function toContent({ head, about, branches, journals, cut }: RunRecord): RunWithoutDisks {
  const journal = new Map(branches.map((b, i) => [b.id, journals[i]!]));
  return { session: head.session, header: toRunHeader({ head, branches, journal }), ...about, branches, journal, cut };
}
