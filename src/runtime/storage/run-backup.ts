// Exports stored runs as JSON records and merges such records back in. Nothing is executed, so this works for runs of every engine.
import * as v from 'valibot';
import { errorMessageOf, jsonChecksum } from '../../base/index.ts';
import { formatRunTitle, ANNOTATION_LIMITS, pickAnnotations } from '../../core/history/run-annotations.ts';
import { annotationsSchema, validateWithSchema, journalEntrySchema } from '../../core/trace/schema.ts';
import type { RunLibrary, StoredRunEntry } from './library.ts';
import { mergeRuns } from './merge-runs.ts';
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

type LibraryRun = RunWithoutDisks & { readonly id: string };

export interface ExportedRuns {
  readonly records: readonly unknown[];
  /** One message for each run that could not be exported. */
  readonly problems: readonly string[];
}

export interface ImportedRuns {
  readonly added: number;
  /** The number of stored runs that got the further events of their records. */
  readonly extended: number;
  /** The stored runs that lack such events, because a tab has them open. */
  readonly inUse: readonly Pick<StoredRunEntry, 'id' | 'title'>[];
  /** Maps each record's ID to that of the stored run with its content, whether the run was added or already there. */
  readonly storedIds: ReadonlyMap<string, string>;
  /** One message for each record that was not imported. */
  readonly problems: readonly string[];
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
  return { records, problems };
}

/** Adds the runs that the library lacks. An existing run changes only by getting the events that its record has played further. */
export async function importRuns(library: RunLibrary, records: readonly unknown[]): Promise<ImportedRuns> {
  const existing = new Map<string, LibraryRun>();
  const ids = new Set((await library.all()).map((entry) => entry.id));
  for (const id of ids) {
    const run = await library.read(id).catch(() => null);
    if (run !== null) existing.set(run.session, { ...run, id });
  }
  let [added, extended] = [0, 0];
  const inUse: LibraryRun[] = [];
  const storedIds = new Map<string, string>();
  const problems: string[] = [];
  for (const [index, found] of records.entries()) {
    const name = v.is(v.object({ about: annotationsSchema }), found) ? `“${found.about.title}”` : `Run ${index + 1}`;
    try {
      const record = parseRecord(found);
      const run = resolveConflict(toContent(record), existing);
      const stored = existing.get(run.session);
      if (stored === undefined) {
        existing.set(run.session, { ...run, id: await library.add(run, record, ids) });
        added++;
      } else if (mergeRuns(stored, run) !== stored) {
        if (await extendRun(library, stored.id, run)) extended++;
        else inUse.push(stored);
      }
      storedIds.set(record.id, existing.get(run.session)!.id);
    } catch (error) {
      problems.push(`${name}: ${errorMessageOf(error)}`);
    }
  }
  return { added, extended, inUse: inUse.map(({ id, title }) => ({ id, title })), storedIds, problems };
}

/** Resolves to false if a tab has the run open, or has just changed it. */
async function extendRun(library: RunLibrary, id: string, backup: RunWithoutDisks): Promise<boolean> {
  const stored = (await library.isInUse(id)) ? null : await library.read(id);
  const merged = stored && mergeRuns(stored, backup);
  if (merged !== null) await library.replace(id, merged);
  return merged !== null;
}

export function parseRecord(found: unknown): RunRecord {
  if (v.is(v.object({ head: v.object({ engine: v.number() }) }), found) && !KNOWN_ENGINES.includes(found.head.engine))
    throw new Error('The run needs a newer version of Synod.');
  const record = validateWithSchema(recordSchema, 'The run', found);
  if (!record.ok) throw new Error(record.error);
  return record.value;
}

const COPY_SUFFIX = ' (from backup)';

/**
 * Returns the run under a session ID that is either unused or has a run with which it merges. A run that conflicts with the stored version
 * becomes a copy, whose session ID is derived from its content so that a second import does not duplicate it.
 */
function resolveConflict(run: RunWithoutDisks, existing: ReadonlyMap<string, RunWithoutDisks>): RunWithoutDisks {
  const stored = existing.get(run.session);
  if (stored === undefined || mergeRuns(stored, run) !== null) return run;
  const content = jsonChecksum([run.session, pickAnnotations(run), run.branches.map((b) => [b.name, run.journal.get(b.id)])]);
  const fits = run.title.length + COPY_SUFFIX.length <= ANNOTATION_LIMITS.title && !run.title.endsWith(COPY_SUFFIX);
  return resolveConflict({ ...run, session: `00000001-00${content}`, title: fits ? run.title + COPY_SUFFIX : run.title }, existing);
}

function toRecord({ id, begun, used, bytes }: StoredRunEntry, run: RunWithoutDisks): RunRecord {
  const journals = run.branches.map((branch) => [...(run.journal.get(branch.id) ?? [])]);
  const annotations = { ...pickAnnotations(run), bookmarks: [...run.bookmarks] } as RunRecord['about'];
  return { id, begun, used, bytes, head: toStoredHeader(run), about: annotations, branches: [...run.branches], journals, cut: run.cut };
}

export function toContent({ head, about, branches, journals, cut }: RunRecord): RunWithoutDisks {
  const journal = new Map(branches.map((b, i) => [b.id, journals[i]!]));
  return { session: head.session, header: toRunHeader({ head, branches, journal }), ...about, branches, journal, cut };
}
