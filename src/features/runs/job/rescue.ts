// Jobs that read and write stored runs without executing them, for backups and for runs that fail to open.
import { errorResult } from '../../../base/index.ts';
import { siteOfRunId, openBrowserRunLibrary, makeBrowserPlatform } from '../../../runtime/storage/browser.ts';
import { toStorageFailure } from '../../../runtime/storage/failure.ts';
import { exportRuns, importRuns, type ExportedRuns, type ImportedRuns } from '../../../runtime/storage/run-backup.ts';
import { recoverRunAsTrace, type RecoveredTraceFile } from './rescue-run.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';

interface StorageRequest {
  /** The page's site (`currentSite`). Each site has its own set of stored runs. */
  readonly home: string;
}

/** Exports a run as a trace file. A null `run` selects the most recently used run. */
export async function exportStoredRunTrace({ home, run }: StorageRequest & { readonly run: string | null }): Promise<RecoveredTraceFile> {
  const rescued = await withStorageErrors(async () => {
    const id = run ?? (await openBrowserRunLibrary(home).all())[0]?.id;
    return id === undefined
      ? errorResult('This browser has no stored run for this page.')
      : recoverRunAsTrace(makeBrowserPlatform(id, home));
  });
  return unwrapOrReject(rescued);
}

/** Exports a run as a backup record. A null `run` selects all runs. */
export const exportRunRecords = ({ home, run }: StorageRequest & { readonly run: string | null }): Promise<ExportedRuns> =>
  withStorageErrors(() => exportRuns(openBrowserRunLibrary(home), run));

interface RestoredRuns extends ImportedRuns {
  /** The site on which the records were exported, or null if their IDs do not name it. */
  readonly sourceSite: string | null;
}

export async function importRunRecords({
  home,
  records,
}: StorageRequest & { readonly records: readonly unknown[] }): Promise<RestoredRuns> {
  const imported = await withStorageErrors(() => importRuns(openBrowserRunLibrary(home), records));
  const [sourceSite = null] = [...imported.storedIds.keys()].flatMap((id) => siteOfRunId(id) ?? []);
  return { ...imported, sourceSite };
}

/** Replaces the browser's storage errors with messages for the user. */
async function withStorageErrors<T>(task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (thrown) {
    throw toStorageFailure(thrown);
  }
}
