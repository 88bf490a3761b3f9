// Worker entry point of the standalone page, which does not use the browser's storage.
import '../protocols/register/default-protocol.ts';
import { serveEngine } from '../runtime/host/serve-engine.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { serveJobs } from '../runtime/jobs/serve-jobs.ts';
import { openInMemoryRunLibrary } from '../runtime/storage/ephemeral-library.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';

if (self.name === JOB_WORKER_NAME) serveJobs(WORKER_JOB_LOADERS);
else serveEngine(openInMemoryRunLibrary);
