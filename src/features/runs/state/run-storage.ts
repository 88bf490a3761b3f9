// Exports stored runs in a worker job, which works even if the engine fails to start. Errors are returned in `problems`.
import { errorMessageOf } from '../../../base/index.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import type { JobInput, JobResult } from '../../../runtime/jobs/job.ts';
import { standalonePageData } from '../../../ui/state/sharing/standalone.ts';

/** Exports the stored run with the ID `run`, or all runs of the site `home` if `run` is null. */
export const exportStoredRuns = (request: JobInput<'exportRuns'>, signal?: AbortSignal): Promise<JobResult<'exportRuns'>> =>
  runJob('exportRuns', request, signal && { signal }).catch((error: unknown) => ({
    records: [],
    ids: [],
    problems: [describeStorageJobError(error)],
  }));

/** An exported standalone page cannot store runs: its worker omits the storage jobs, so they always fail. */
export const describeStorageJobError = (error: unknown): string =>
  standalonePageData === null ? errorMessageOf(error) : 'A saved web page does not store runs.';
