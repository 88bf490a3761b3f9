// Worker entry point shared by the simulation engine and background jobs, so that their common code is bundled once. The engine is imported
// statically to avoid a chain of requests at startup. A job's worker does not start an engine.
import '../protocols/register/default-protocol.ts';
import { serveEngine } from '../runtime/host/serve-engine.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { serveJobs } from '../runtime/jobs/serve-jobs.ts';
import { openBrowserRunLibrary } from '../runtime/storage/browser.ts';
import { WORKER_JOB_LOADERS, STORAGE_JOB_LOADERS } from './jobs.ts';

if (self.name === JOB_WORKER_NAME) serveJobs({ ...WORKER_JOB_LOADERS, ...STORAGE_JOB_LOADERS });
else serveEngine(openBrowserRunLibrary);
