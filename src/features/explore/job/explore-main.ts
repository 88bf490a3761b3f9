// Entry point of the model checker worker.
import { makeExploreHandler } from './explore.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-beside.ts';

serveBackgroundJob(makeExploreHandler);
