// Entry point of the model checker worker.
import { makeExploreHandler } from './explore.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';

serveBackgroundJob(makeExploreHandler);
