// Entry point of the violation search worker.
import { makeSearchHandler } from './search.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';

serveBackgroundJob(makeSearchHandler);
