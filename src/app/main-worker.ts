// Worker entry point of the served page. The engine and the jobs share it, so that their common code is bundled once. The engine is
// imported statically, so that it starts without a chain of requests, but a job's worker does not start an engine.
import { serveEngine } from '../runtime/host/serve-engine.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { serveJobs } from '../runtime/jobs/serve-jobs.ts';
import { openBrowserLibrary } from '../runtime/storage/browser.ts';
import { JOBS, STORAGE_JOBS } from './jobs.ts';

if (self.name === JOB_WORKER_NAME) serveJobs({ ...JOBS, ...STORAGE_JOBS });
else serveEngine(openBrowserLibrary);
