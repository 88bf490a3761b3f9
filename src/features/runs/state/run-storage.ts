// Exports and imports stored runs in a worker job, which works even if the engine fails to start. Errors are returned in `problems`.
import { errorMessageOf } from '../../../base/index.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import type { JobResult } from '../../../runtime/jobs/job.ts';
import { standalonePageData } from '../../../ui/state/sharing/standalone.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';

/** Exports the stored run with ID `run`, or all stored runs if `run` is null. */
export const exportStoredRuns = (run: string | null, signal?: AbortSignal): Promise<JobResult<'exportRuns'>> =>
  runJob('exportRuns', { home: currentSite(), run }, signal && { signal }).catch((error: unknown) => ({
    records: [],
    problems: [describeStorageJobError(error)],
  }));

export const importStoredRuns = (records: readonly unknown[]): Promise<JobResult<'importRuns'>> =>
  runJob('importRuns', { home: currentSite(), records }).catch((error: unknown) => ({
    added: 0,
    extended: 0,
    inUse: [],
    storedIds: new Map(),
    sourceSite: null,
    problems: [describeStorageJobError(error)],
  }));

/** An exported standalone page cannot store runs: its worker omits the storage jobs, so they always fail. */
export const describeStorageJobError = (error: unknown): string =>
  standalonePageData === null ? errorMessageOf(error) : 'A saved web page does not store runs.';
