// Worker entry point of the standalone page, which does not use the browser's storage.
import { serveEngine } from '../runtime/host/serve-engine.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { serveJobs } from '../runtime/jobs/serve-jobs.ts';
import { openEphemeralLibrary } from '../runtime/storage/ephemeral-library.ts';
import { JOBS } from './jobs.ts';

if (self.name === JOB_WORKER_NAME) serveJobs(JOBS);
else serveEngine(openEphemeralLibrary);
