// Jobs that read and write stored runs without executing them, for backups and for runs that fail to open.
import { errorResult } from '../../../base/index.ts';
import { openBrowserRunLibrary, makeBrowserPlatform } from '../../../runtime/storage/browser.ts';
import { toStorageFailure } from '../../../runtime/storage/failure.ts';
import {
  exportRuns,
  readAndRepairRuns,
  writeRuns,
  type ExportedRuns,
  type FailedWrite,
  type RunWrite,
} from '../../../runtime/storage/run-backup.ts';
import { planRestore, type RestorePlan, type RestoreRequest } from './plan-restore.ts';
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

export const planRunRestore = (request: RestoreRequest): Promise<RestorePlan> =>
  withStorageErrors(async () => planRestore(request, await readAndRepairRuns(openBrowserRunLibrary(request.home))));

export const writeRestoredRuns = ({
  home,
  writes,
}: StorageRequest & { readonly writes: readonly RunWrite[] }): Promise<readonly FailedWrite[]> =>
  withStorageErrors(() => writeRuns(openBrowserRunLibrary(home), writes));

/** Adds the runs that an interrupted restore has stored to the list of runs. */
export const repairRunList = ({ home }: StorageRequest): Promise<void> =>
  withStorageErrors(async () => void (await readAndRepairRuns(openBrowserRunLibrary(home))));

/** Replaces the browser's storage errors with messages for the user. */
async function withStorageErrors<T>(task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (thrown) {
    throw toStorageFailure(thrown);
  }
}
