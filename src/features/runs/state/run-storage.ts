// Copies runs out of and into storage in a job, which works even when the engine does not start. A failed job is reported as a problem.
import { runJob } from '../../../runtime/jobs/run-job.ts';
import type { JobResult } from '../../../runtime/jobs/job.ts';
import { errorMessageOf } from '../../../ui/state/actions.ts';
import { standalonePage } from '../../../ui/state/standalone.ts';
import { appBasePath } from '../../../ui/state/tab-state.ts';

/** A null `run` selects all runs. */
export const exportStoredRuns = (run: string | null): Promise<JobResult<'exportRuns'>> =>
  runJob('exportRuns', { home: appBasePath(), run }).catch((error: unknown) => ({
    records: [],
    problems: [describeStorageJobError(error)],
  }));

export const importStoredRuns = (records: readonly unknown[]): Promise<JobResult<'importRuns'>> =>
  runJob('importRuns', { home: appBasePath(), records }).catch((error: unknown) => ({
    added: 0,
    problems: [describeStorageJobError(error)],
  }));

/** Storage jobs always fail in a standalone page, whose worker omits them. */
export const describeStorageJobError = (error: unknown): string =>
  standalonePage === null ? errorMessageOf(error) : 'A stand-alone page does not store runs.';
