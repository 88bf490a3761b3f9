// Reads all runs of a site at once, from this browser's storage or from the records of a backup.
import type { Run } from '../../core/history/run.ts';
import { openBrowserRunLibrary } from './browser.ts';
import { withTimeout } from './indexeddb.ts';
import { parseRunRecord } from './run-backup.ts';
import type { RunWithoutDisks } from './run-content.ts';

export interface SiteRunSource {
  readonly site: string;
  /** The records of a backup. A damaged one is left out, because restoring reports it. */
  readonly records?: readonly unknown[] | undefined;
  /** Limits the stored runs to these IDs. */
  readonly only?: readonly string[] | null;
}

/** `begun` is the time at which the run was first stored, in ISO 8601. */
type DatedRun = Run & { readonly begun: string };

interface SiteRuns {
  readonly runs: ReadonlyMap<string, DatedRun>;
  /** The IDs of the stored runs that could not be read. */
  readonly unread: readonly string[];
}

/** Each run has a database of its own, so most of a read is spent waiting. */
const CONCURRENT_READS = 8;

/** Some browsers never answer while a sleeping tab holds a database. */
const READ_TIMEOUT_MS = 15_000;

const toDatedRun = (run: RunWithoutDisks, begun: number): DatedRun => ({
  ...run,
  current: run.cut.branch,
  begun: new Date(begun).toISOString(),
});

export async function readSiteRuns({ site, records, only }: SiteRunSource): Promise<SiteRuns> {
  if (records !== undefined) return { runs: new Map(records.flatMap(readRecord)), unread: [] };
  const library = openBrowserRunLibrary(site);
  const waiting = (await library.all()).filter(({ id }) => only?.includes(id) ?? true).values();
  const [runs, unread]: [Map<string, DatedRun>, string[]] = [new Map(), []];
  async function readWaiting(): Promise<void> {
    for (const { id, begun } of waiting)
      await withTimeout(library.read(id), READ_TIMEOUT_MS).then(
        (run) => run && runs.set(id, toDatedRun(run, begun)),
        () => unread.push(id),
      );
  }
  await Promise.all(Array.from({ length: CONCURRENT_READS }, readWaiting));
  return { runs, unread: unread.sort() };
}

function readRecord(found: unknown, index: number): [string, DatedRun][] {
  try {
    const { facts, run } = parseRunRecord(found, index);
    return [[facts.id, toDatedRun(run, facts.begun)]];
  } catch {
    return [];
  }
}
