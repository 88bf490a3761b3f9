// Entry point of the what-if worker.
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';
import { makeWhatIfHandler } from './what-if.ts';

serveBackgroundJob(makeWhatIfHandler);
